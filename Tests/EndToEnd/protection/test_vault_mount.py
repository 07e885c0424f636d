"""`cairn mount` on a vault, with the real kernel.

Only child processes with a time limit touch a mount, so a mount that hangs fails its test.
"""

import contextlib
import io
import os
import random
import signal
import subprocess
import sys
import uuid
from pathlib import Path

import pytest
from pycryptomator.cryptomator import Vault

from harness.computers import Computer
from harness.machine import mount_disk, needs
from harness.waiting import SECONDS_MAX, eventually

pytestmark = needs("FUSE")

PASSPHRASE = "correct horse battery"
OPERATIONS = f"{sys.executable} {Path(__file__).with_name('file_operations.py')}"
LONG = "long" * 50


class VaultComputer(Computer):
    """A computer with keys of its own, whose mount writes its messages to a file."""

    def __init__(self, home, user, remote):
        super().__init__(home, user, remote)
        (home / "run").mkdir(mode=0o700)
        (home / "passphrase").write_text(PASSPHRASE)
        self.environment |= {"XDG_RUNTIME_DIR": str(home / "run"), "LONG": LONG}

    def spawn(self, words, folder=None, **options):
        if words[:2] != ["cairn", "mount"]:
            return super().spawn(words, folder, **options)
        with open(self.home / "log", "a") as log:
            flags = ["--device", self.name, "--upload-delay", "100ms", "--deletion-delay", "100ms"]
            return super().spawn(words + flags, folder, stderr=log)

    def log(self):
        return (self.home / "log").read_text()

    def unlock(self):
        self.run("cairn vault unlock $REMOTE --passphrase-file passphrase")

    def wait_for(self, script, output):
        """The kernel learns of a remote change shortly after the engine."""
        eventually(lambda: self.run(script, check=False) == output)

    def ciphertext(self):
        """Syncs the vault as it is stored, and opens it with another program."""
        self.sync()
        return Vault(str(self.folder), PASSPHRASE)


@pytest.fixture(scope="module")
def node(single_node):
    single_node.anna = single_node.user("anna")
    return single_node


@pytest.fixture
def new_computer(node, tmp_path):
    remote = f"/vault-{uuid.uuid4().hex[:8]}"
    with contextlib.ExitStack() as cleanup:
        def new_computer(name):
            computer = VaultComputer(tmp_path / name, node.anna, remote)
            cleanup.callback(computer.shut_down)
            return computer

        yield new_computer


@pytest.fixture
def laptop(new_computer):
    laptop = new_computer("laptop")
    laptop.run("cairn vault create $REMOTE --passphrase-file passphrase")
    laptop.mount()
    return laptop


@pytest.fixture
def desktop(new_computer, laptop):
    desktop = new_computer("desktop")
    desktop.unlock()
    desktop.mount()
    return desktop


@pytest.fixture
def outsider(new_computer):
    """A computer that hasn't unlocked the vault."""
    return new_computer("outsider")


@contextlib.contextmanager
def apart(*computers):
    """The computers see each other's changes only afterwards. The first one uploads first."""
    for computer in computers:
        computer.settle()
    for computer in computers:
        computer.settle()
        computer.run("cairn sync pause m")
    yield
    for computer in computers:
        computer.run("cairn sync resume m")
        computer.settle()
    for computer in computers:
        computer.settle()


def decrypted(vault, path):
    content = io.BytesIO()
    content.close = lambda: None
    vault.decryptFile(path, content)
    return content.getvalue()


@pytest.mark.smoke
def test_commands_and_the_mount_read_each_others_files_and_nothing_is_stored_in_plain(node, laptop):
    laptop.run("""
        mkdir -p tree/MARKER-folder; seq -f MARKER-%g 20000 > tree/MARKER-folder/MARKER-$LONG
        ln -s MARKER-target tree/link; touch tree/empty
        cp -a tree m/written; cairn put tree $REMOTE""")
    laptop.settle()
    laptop.wait_for("diff -r --no-dereference tree m/tree", "")
    laptop.run("cairn get $REMOTE/written; diff -r --no-dereference tree written")
    assert laptop.cached_byte_count() > 400_000
    for folder in (node.folder, laptop.state):
        assert laptop.execute(["grep", "-rl", "-D", "skip", "MARKER", folder])[1] == ""


def test_random_operations_equal_those_on_a_local_disk(laptop, desktop):
    seed = int(os.environ.get("SEED") or random.randrange(1 << 32))
    print(f"SEED={seed} repeats the random choices.")
    laptop.run(f"mkdir model; {OPERATIONS} {seed} 400 model m")
    # The other computer goes on with files that it hasn't cached.
    model = laptop.home / "model"
    for computer, other, step in ((laptop, desktop, 1), (desktop, laptop, 2)):
        # The deletions may add up to a mass deletion.
        computer.run("cairn sync status --wait m || cairn sync confirm m")
        computer.settle()
        other.settle()
        other.wait_for(f"{OPERATIONS} 0 0 {model} m", "")
        other.run(f"{OPERATIONS} {seed + step} 150 {model} m")
    assert "lost+found" not in laptop.run("ls m")


@needs("git")
def test_git_works_and_its_repository_arrives_whole(laptop, desktop):
    laptop.run("""
        git init -q m/repo; cd m/repo; git config user.name Anna; git config user.email anna@example.org
        for round in 1 2 3; do mkdir $round; seq ${round}0000 | tee $round/a >> log; git add .; git commit -qm $round; done
        git checkout -q HEAD~2; git checkout -q -; git gc -q; git fsck --strict; test -z "$(git status --short)" """)
    laptop.settle()
    desktop.settle()
    desktop.wait_for("cd m/repo; git fsck --strict; git status --short; git log --format=%s", "3\n2\n1")


def test_pycryptomator_and_the_mount_read_each_others_files(laptop, outsider):
    content = random.randbytes(100_000)
    (laptop.home / "content").write_bytes(content)
    laptop.run("""
        mkdir m/new; cp content m/new/a; cp content m/b; mv m/b m/new/$LONG; mv m/new m/$LONG
        truncate -s 40000 m/$LONG/a; echo end >> m/$LONG/a""")
    laptop.settle()
    vault = outsider.ciphertext()
    assert decrypted(vault, f"/{LONG}/{LONG}") == content
    assert decrypted(vault, f"/{LONG}/a") == content[:40000] + b"end\n"
    vault.mkdir("/theirs")
    for name in ("short", LONG):
        vault.encryptFile(str(laptop.home / "content"), f"/theirs/{name}")
    outsider.sync()
    laptop.settle()
    laptop.wait_for("cmp content m/theirs/short; cmp content m/theirs/$LONG", "")


def test_remote_changes_replace_what_the_kernel_has_cached(laptop, desktop):
    laptop.run("mkdir m/d; cd m/d; echo old | tee a gone moved $LONG")
    laptop.settle()
    desktop.wait_for("cd m/d; ls | wc -l; cat * | uniq; test ! -e new", "4\nold")
    laptop.run("cd m/d; echo newer | tee a new $LONG; rm gone; mv moved ../there; chmod 700 .")
    desktop.wait_for(
        "cd m/d; cat a new $LONG ../there; ls | wc -l; stat -c %a .; test ! -e gone -a ! -e moved || echo stale",
        "newer\nnewer\nnewer\nold\n3\n700")


def test_both_spellings_of_a_name_are_one_file(laptop):
    composed, decomposed = "m/\u00e9", "m/e\u0301"
    laptop.run(f"test ! -e {composed}; echo text > {decomposed}")
    laptop.wait_for(f"cat {composed}; ls m", "text\n\u00e9")
    laptop.run(f"cat {decomposed}; rm {composed}")
    laptop.wait_for(f"test -e {decomposed} || echo gone", "gone")


def test_conflicted_copies_have_readable_names(laptop, desktop):
    # The second name is so long that the server shortens it in the copy's name.
    names = f"a.txt {'n' * 140} $LONG"
    laptop.run(f"cd m; echo base | tee {names}")
    with apart(laptop, desktop):
        for computer in (laptop, desktop):
            computer.run(f"cd m; mkdir folder; echo {computer.name} | tee {names} folder/file")
    for computer in (laptop, desktop):
        for pattern in ("a*.txt", "nnnn*", "long*", "folder*/file"):
            computer.wait_for(f"cat m/{pattern} | sort", "desktop\nlaptop")
        assert computer.run("ls m | grep -c '(conflicted copy, '") == "4"
    laptop.run("cd m; mv a\\ *.txt a.txt; mv long*\\) kept; rm nnnn*\\); mv folder\\ * other; rm -r folder")
    desktop.wait_for("cd m; ls | cut -c -5; ls other", "a.txt\nkept\nlongl\nnnnnn\nother\nfile")


def test_a_file_in_a_folder_that_another_computer_deletes_is_found(laptop, desktop):
    laptop.run("mkdir m/d; echo old > m/d/old")
    laptop.settle()
    desktop.wait_for("cat m/d/old", "old")
    with apart(laptop, desktop):
        laptop.run("rm -r m/d")
        desktop.run("echo precious > m/d/new")
    for computer in (laptop, desktop):
        computer.wait_for("cat m/lost+found*/*", "precious")
    desktop.run("mv m/lost+found*/* m/saved; rmdir m/lost+found*")
    laptop.wait_for("ls m; cat m/saved", "saved\nprecious")


def test_folders_that_were_moved_into_each_other_are_found(laptop, desktop):
    laptop.run("mkdir m/a m/b; echo one > m/a/1; echo two > m/b/2")
    with apart(laptop, desktop):
        laptop.run("mv m/a m/b")
        desktop.wait_for("ls m", "a\nb")
        desktop.run("mv m/b m/a")
    laptop.wait_for("find m/lost+found* -type f -exec cat {} + 2> /dev/null | sort", "one\ntwo")


def test_damage_is_an_error_with_a_reason(laptop, outsider):
    laptop.run("""
        seq 20000 > content; for name in flipped header cut swapped good; do cp content m/$name; done
        echo text > m/renamed; mkdir -p m/outer/loop m/garbage m/dangling""")
    laptop.settle()
    vault = outsider.ciphertext()

    def change(name, how):
        file = Path(vault.getInfo(name).contentsC9)
        file.write_bytes(how(file.read_bytes()))

    def id_file(name):
        return Path(vault.getInfo(name).dirC9)

    sealed = 32768 + 28
    change("/flipped", lambda old: old[:70000] + bytes([old[70000] ^ 1]) + old[70001:])
    change("/header", lambda old: bytes(68) + old[68:])
    change("/cut", lambda old: old[:68 + sealed + 5])
    change("/swapped", lambda old: old[:68] + old[68 + sealed:68 + 2 * sealed] + old[68:68 + sealed])
    id_file("/outer/loop").write_bytes(id_file("/outer").read_bytes())
    id_file("/garbage").write_bytes(b"\xff" * 100_000)
    id_file("/dangling").write_text(str(uuid.uuid4()))
    renamed = Path(vault.getInfo("/renamed").contentsC9)
    renamed.rename(renamed.with_name("AAAA.c9r"))
    outsider.sync()
    laptop.settle()
    laptop.stop()
    laptop.mount()

    for name in ("flipped", "header", "cut", "swapped"):
        assert "Input/output error" in laptop.run(f"! cat m/{name} > out")
        laptop.run("cmp -n $(stat -c %s out) out content")
        assert f'"{name}": the file' in laptop.log()
    for name in ("outer/loop", "garbage", "dangling"):
        assert "Input/output error" in laptop.run(f"! ls m/{name}")
        assert f'cannot read "{name}"' in laptop.log()
    assert laptop.run("cmp content m/good; cat m/AAAA.c9r") == "text"
    assert "its name doesn't decrypt" in laptop.log()
    laptop.run("echo new > m/cut; rm m/header; rmdir m/outer/loop m/garbage m/dangling; ls m/outer")
    assert laptop.run("cat m/cut") == "new"


def test_a_kill_keeps_what_was_synced_or_closed_even_offline(node, laptop):
    # Each round rewrites the file's start, extends it, and then says so. All that precedes it is durable.
    (laptop.home / "writer.py").write_text("""if True:
        import os, itertools
        file = os.open("m/d/log", os.O_RDWR | os.O_CREAT)
        for round in itertools.count(os.fstat(file).st_size // 50001):
            os.pwrite(file, bytes([round % 251]) * 50001, round * 50001)
            os.pwrite(file, bytes(50001), 0)
            os.fsync(file)
            print(round + 1, flush=True)""")
    laptop.run("mkdir m/d; echo closed > m/d/$LONG")
    node.run("pause", 1)
    try:
        for attempt in range(5):
            writer = laptop.spawn([sys.executable, "writer.py"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
            for _ in range(3 + attempt):
                writer.stdout.readline()
            laptop.run(f"sleep 0.0{random.randrange(10)}")
            synced = int(writer.stdout.readline())
            laptop.stop(signal.SIGKILL)
            synced = int(([synced] + writer.stdout.read().split())[-1])
            writer.wait(SECONDS_MAX)
            laptop.mount()
            assert laptop.run("cp m/d/log log-copy; cat m/d/$LONG") == "closed"
            content = (laptop.home / "log-copy").read_bytes()
            assert len(content) >= synced * 50001
            assert content == b"".join(bytes([round % 251]) * 50001 for round in range(len(content) // 50001))
    finally:
        node.run("resume", 1)
    laptop.settle()
    laptop.run("cairn get $REMOTE/d/log fetched; cmp fetched log-copy")


def test_a_full_disk_damages_no_file(new_computer):
    laptop = new_computer("laptop")
    mount_disk(laptop.state, "12M")
    laptop.run("cairn vault create $REMOTE --passphrase-file passphrase; seq 3000000 > content")
    laptop.mount()
    assert "No space" in laptop.run("! truncate -s 1T m/sparse")
    assert "No space" in laptop.run(f"""
        head -c 2000000 content > {laptop.state}/filler; head -c 1000 content > m/a
        ! tail -c +1001 content >> m/a""")
    laptop.run(f"rm {laptop.state}/filler; cp m/a copy; cmp -n $(stat -c %s copy) copy content")
    assert (laptop.home / "copy").stat().st_size > 1000
    laptop.wait_for("cairn get --overwrite $REMOTE/a fetched &> /dev/null; cmp copy fetched && echo equal", "equal")


def test_keep_makes_a_tree_available_offline(node, laptop, desktop):
    laptop.run("mkdir -p m/kept/sub m/other; echo text | tee m/kept/sub/a m/other/$LONG")
    laptop.settle()
    desktop.settle()
    desktop.wait_for("ls m/kept/sub", "a")
    desktop.run("cairn mount keep m/kept always; cairn mount keep m/other online; ls m/other")
    desktop.stop()
    node.run("pause", 1)
    try:
        desktop.mount()
        assert desktop.run("cat m/kept/sub/a; ls m/other") == f"text\n{LONG}"
        assert "Input/output error" in desktop.run("! cat m/other/$LONG")
    finally:
        node.run("resume", 1)


def test_a_locked_vault_gets_no_plaintext(laptop, outsider):
    assert "is inside the vault" in laptop.run("! cairn mount sub --remote $REMOTE/sub")
    laptop.run("echo last > m/a; cairn vault lock $REMOTE")
    assert laptop.process.wait(SECONDS_MAX) == 0
    assert not laptop.is_mounted()
    assert "is a locked vault" in laptop.run("! cairn mount m")
    assert "is a locked vault" in laptop.run("cairn vault forget $REMOTE; ! cairn mount m")
    laptop.unlock()
    laptop.mount()
    assert laptop.run("cat m/a") == "last"

    # A mount of the whole drive shows the vault as it is stored.
    vault, outsider.environment["REMOTE"] = "m" + outsider.environment["REMOTE"], "/"
    outsider.mount()
    outsider.run("echo text > m/plain")
    for script in (f"touch {vault}/a", f"mkdir {vault}/d/photos", f"mv m/plain {vault}/d/*/*/"):
        assert "Required key not available" in outsider.run(f"! {script}")
    assert "cairn vault unlock" in outsider.log()
    outsider.run(f"cp -r {vault} m/copy; diff -r {vault} m/copy")


def test_a_vault_that_was_replaced_is_not_mounted(laptop, outsider):
    laptop.stop()
    outsider.sync()
    outsider.work("rm -r vault.cryptomator masterkey.cryptomator")
    outsider.sync()
    outsider.work("echo bait > notes")
    outsider.sync()
    laptop.mount()  # It starts from its cache, and never shows the plain file.
    laptop.settle()
    assert laptop.run("ls m") == ""
    laptop.stop()
    assert "cannot open the vault" in laptop.run("! cairn mount m")
