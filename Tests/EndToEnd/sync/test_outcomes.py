"""The outcomes of concurrent changes, in synced folders, mounts and mounted vaults, for owners and editors.

Two clients play all rows at once, each row in a folder of its own. The desktop is always the owner's.
Mounts run as root only if other users may not open /dev/fuse.
"""

import contextlib
import os
import time
import uuid
from typing import NamedTuple

import pytest

from harness.cluster import User
from harness.computers import Computer
from harness.machine import require, temporary_folder
from harness.waiting import eventually


class Row(NamedTuple):
    """Both devices start with `base`. `other_outcome` is for a desktop that syncs first, if it differs."""

    base: str
    laptop: str
    desktop: str
    outcome: dict
    other_outcome: dict | None = None


FILE = "echo base > a"
LINES = "seq 5 > a"
FOLDER = "mkdir d; echo a > d/a; echo b > d/b"
OLDER = "touch -h -d '1 hour ago'"

ROWS = {
    "both create the same bytes": Row("", "echo x > a", "echo x > a", {"a": "x"}),
    "both write the same bytes": Row(FILE, "echo x > a", "echo x > a", {"a": "x"}),
    "edits of distant lines": Row(LINES, "sed -i s/1/x/ a", "sed -i s/5/y/ a", {"a": "x\n2\n3\n4\ny"}),
    "edits of adjacent lines": Row(
        LINES, "sed -i s/1/x/ a", f"sed -i s/2/y/ a; {OLDER} a",
        {"a": "x\n2\n3\n4\n5", "a (desktop)": "1\ny\n3\n4\n5"}),
    "edits of a binary file": Row(
        r"printf '1\n\0\n3' > a", "sed -i s/1/x/ a", f"sed -i s/3/y/ a; {OLDER} a",
        {"a": "x\n\0\n3", "a (desktop)": "1\n\0\ny"}),
    "edits inside .git": Row(
        "mkdir .git; seq 3 > .git/a", "sed -i s/1/x/ .git/a", f"sed -i s/3/y/ .git/a; {OLDER} .git/a",
        {".git/a": "x\n2\n3", ".git/a (desktop)": "1\n2\ny"}),
    "both create a file": Row(
        "", f"echo x > a.txt; {OLDER} a.txt", "echo y > a.txt", {"a.txt": "y", "a (laptop).txt": "x"}),
    "both create a folder": Row(
        "", "mkdir d; echo x > d/x; echo same > d/a", "mkdir d; echo y > d/y; echo same > d/a",
        {"d/a": "same", "d/x": "x", "d/y": "y"}),
    # A file that yields to a folder is named after the device that has renamed it.
    "a file and a folder": Row(
        "", "echo x > a", "mkdir a; echo y > a/y", {"a/y": "y", "a (desktop)": "x"}, {"a/y": "y", "a (laptop)": "x"}),
    "a symbolic link and a folder": Row(
        "", "ln -s x a", "mkdir a", {"a/": "", "a (desktop)": "-> x"}, {"a/": "", "a (laptop)": "-> x"}),
    "an edit and a move": Row(FILE, "echo x > a", "mv a b", {"b": "x"}),
    "changes in a folder that moves": Row(
        FOLDER, "echo x > d/a; rm d/b; echo c > d/c", "mv d e", {"e/a": "x", "e/c": "c"}),
    "an edit and a deletion": Row(FILE, "echo x > a", "rm a", {"a": "x"}),
    "a new file in a deleted folder": Row(FOLDER, "echo created > d/c", "rm -r d", {"d/c": "created"}),
    "an edit in a deleted folder": Row(FOLDER, "echo edited > d/a", "rm -r d", {"d/a": "edited"}),
    "a move into a deleted folder": Row(f"{FOLDER}; echo moved > c", "mv c d", "rm -r d", {"d/c": "moved"}),
    "a move and a deletion of a file": Row(FILE, "mv a b", "rm a", {"b": "base"}),
    "a move and a deletion of a folder": Row(
        f"{FOLDER}; mkdir d/s; echo s > d/s/s", "mv d e", "rm -r d", {"e/a": "a", "e/b": "b", "e/s/s": "s"}),
    "a move out of a deleted folder": Row(FOLDER, "mv d/a a", "rm -r d", {"a": "a"}),
    "two moves": Row(FILE, "mv a x", "mv a y", {"x": "base"}, {"y": "base"}),
    "two moves of a folder": Row(FOLDER, "mv d x", "mv d y", {"x/a": "a", "x/b": "b"}, {"y/a": "a", "y/b": "b"}),
    "two moves to one name": Row(
        "echo a > a; echo b > b", "mv a c", "mv b c",
        {"c": "a", "c (desktop)": "b"}, {"c": "b", "c (laptop)": "a"}),
    "folders move into each other": Row(
        "mkdir a b; echo one > a/x; echo two > b/y", "mv a b", "mv b a",
        {"b/a/x": "one", "b/y": "two"}, {"a/x": "one", "a/b/y": "two"}),
    "new attributes and a deletion": Row(FILE, f"chmod +x a; {OLDER} a", "rm a", {}),
    "two deletions": Row(FOLDER, "rm -r d", "rm -r d", {}),
}

# Nothing in a vault is merged.
IN_VAULTS = {
    "both create the same bytes": {"a": "x", "a (laptop)": "x"},
    "both write the same bytes": {"a": "x", "a (laptop)": "x"},
    "edits of distant lines": {"a": "1\n2\n3\n4\ny", "a (laptop)": "x\n2\n3\n4\n5"},
    "a symbolic link and a folder": {"a/": "", "a (2)": "-> x"},
    "both create a folder": {"d/a": "same", "d/y": "y", "d (laptop)/a": "same", "d (laptop)/x": "x"},
}
# In a vault, the files of these rows survive in lost+found.
LOST_IN_VAULTS = {
    "a new file in a deleted folder", "an edit in a deleted folder", "a move into a deleted folder",
    "folders move into each other"}
FOLDERS = {name: name.replace(" ", "-") for name in ROWS}
NAMES = "laptop", "desktop"
REPAIR_SECONDS_MAX = 30


class Devices:
    def __init__(self, kind, laptop, desktop):
        self.kind, self.laptop, self.desktop = kind, laptop, desktop

    def settle(self, *computers):
        """A row that doesn't sync must fail only its own test."""
        for computer in computers:
            path = computer.synced_path
            wait = f"cairn sync status --wait {path}"
            print(computer.run(f"{wait} || {{ cairn sync confirm {path} && {wait}; }}", check=False))

    def work(self, computer, first, column):
        computer.run("\n".join(
            f"mkdir -p {first}/{FOLDERS[name]}; (cd {first}/{FOLDERS[name]}; {getattr(row, column) or ':'})"
            for name, row in ROWS.items()), folder=computer.home / computer.synced_path)

    def play(self, first):
        order = [self.laptop, self.desktop][::1 if first == "laptop" else -1]
        self.work(self.laptop, first, "base")
        self.settle(self.laptop, self.desktop)
        # The kernel learns of a remote change shortly after the engine.
        time.sleep(1)
        for computer in (self.laptop, self.desktop):
            # Without their content, files can be revived only from the server.
            if self.kind != "sync":
                computer.run("cairn mount keep m online")
            computer.run(f"cairn sync pause {computer.synced_path}")
            self.work(computer, first, computer.name)
        for computer in order:
            computer.run(f"cairn sync resume {computer.synced_path}")
            self.settle(computer)
        self.settle(*order, *order)
        self.deadline = time.monotonic() + REPAIR_SECONDS_MAX

    def files(self, computer, pattern):
        """Only a child process touches a mount. Its errors are part of the result."""
        errors = computer.run(
            f"rm -rf copy; mkdir copy; cp -a --backup=numbered {computer.synced_path}/{pattern} copy", check=False)
        return computer.files(computer.home / "copy") | ({"errors": errors} if errors else {})


@pytest.fixture(scope="module")
def ben():
    return User("ben")


@pytest.fixture(scope="module", params=[
    f"{kind}-{role}" for kind in ("sync", "mount", "vault") for role in ("owner", "editor")])
def devices(request, anna, ben):
    kind, role = request.param.split("-")
    if kind != "sync":
        require("FUSE")
    name = f"test-{uuid.uuid4().hex[:8]}"
    folder, user, remote = anna.create_folder(name), anna, f"/{name}/folder"
    if role == "editor":
        anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name], "permission": "write"})
        user, remote = ben, f"anna:{name}/folder"
    with temporary_folder() as homes, contextlib.ExitStack() as cleanup:
        computers = [Computer(homes / "laptop", user, remote), Computer(homes / "desktop", anna, f"/{name}/folder")]
        for computer in computers:
            cleanup.callback(computer.shut_down)
            computer.environment["XDG_RUNTIME_DIR"] = str(computer.home / "run")
            computer.run("mkdir -m 700 run; echo correct horse battery > passphrase")
            if kind == "sync" or os.stat("/dev/fuse").st_mode & 0o006 == 0o006:
                computer.drop_privileges()
            # A share reaches this list asynchronously.
            eventually(lambda: computer.environment["REMOTE"][0] == "/" or name in computer.run("cairn share list"))
            if kind == "vault":
                verb = "create" if computer.name == "laptop" else "unlock"
                computer.run(f"cairn vault {verb} $REMOTE --passphrase-file passphrase")
            elif computer.name == "laptop":
                computer.run("cairn mkdir $REMOTE")
            if kind == "sync":
                computer.watch()
            else:
                computer.mount("--device", computer.name)
        devices = Devices(kind, *computers)
        for first in NAMES:
            devices.play(first)
        yield devices


@pytest.mark.parametrize("first", NAMES)
@pytest.mark.parametrize("name", ROWS)
def test_concurrent_changes_have_the_documented_outcome(devices, name, first):
    row, folder = ROWS[name], f"{first}/{FOLDERS[name]}"
    outcome, lost = first == "desktop" and row.other_outcome or row.outcome, set()
    if devices.kind == "vault":
        outcome = IN_VAULTS.get(name, outcome)
        if name in LOST_IN_VAULTS:
            outcome, lost = {}, set(outcome.values())

    def check():
        for computer in (devices.laptop, devices.desktop):
            assert devices.files(computer, f"{folder}/.") == outcome, computer.name
            assert not lost or lost <= set(devices.files(computer, "lost+found*").values())
        listing = devices.laptop.run(f"cairn ls -R $REMOTE/{folder}", check=False)
        assert "damaged or tampered" not in listing
        assert all(os.path.basename(path) in listing for path in outcome if "(" not in path)

    # A mount repairs a vault after it has been quiet for some seconds.
    while time.monotonic() < devices.deadline:
        with contextlib.suppress(AssertionError):
            return check()
        time.sleep(0.5)
    check()
