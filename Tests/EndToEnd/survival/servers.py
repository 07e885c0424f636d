"""A server with known files, and ways to damage its disk."""

import hashlib
import json
import random
import re
import shlex
import subprocess

from harness.accounts import Account
from harness.machine import ROOT
from harness.waiting import eventually


def flip_bit(path, offset):
    with path.open("r+b") as file:
        file.seek(offset)
        byte = file.read(1)[0]
        file.seek(offset)
        file.write(bytes([byte ^ 4]))


def damage_content(folder, content):
    """Flips a bit in the middle of these bytes, wherever the files below the folder have them."""
    marker = content[len(content) // 2:][:64]
    places = [(path, path.read_bytes().find(marker)) for path in folder.rglob("*") if path.is_file()]
    places = [(path, offset) for path, offset in places if offset >= 0]
    assert places, "the bytes aren't there"
    for path, offset in places:
        flip_bit(path, offset)


class Server:
    """The first node of a cluster, and a user whose acknowledged files are recorded."""

    def __init__(self, cluster, home):
        self.cluster, self.data, self.files = cluster, cluster.data(1), {}
        self.user = Account(home, **cluster.variables)
        self.ids = {}

    def put(self, name, size):
        self.files[name] = random.randbytes(size)
        self.ids[name] = self.user.put("root", name, self.files[name], "application/octet-stream")
        return self.files[name]

    def outgrow_the_log(self):
        """Small files are metadata. With this many, the log no longer reaches back to its beginning."""
        for first in range(0, 1_500, 500):
            small = {f"small-{number}": random.randbytes(15_000) for number in range(first, first + 500)}
            self.user.put_many("root", small)
            self.files |= small
        eventually(lambda: "group 1 has a new second copy" in self.log())
        # The journal records the log's new beginning before this file.
        self.put("after the copy", 5_000)

    def download(self, name):
        if name not in self.ids:
            self.ids = dict(self.user.walk("root"))
        return self.user.api("GET", f"files/{self.ids[name]}/download")

    def is_readable(self, name):
        try:
            content = self.download(name)
        except Exception:
            return False
        assert content == self.files[name], f"{name} has wrong bytes"
        return True

    def wait_for_all_files(self):
        assert eventually(lambda: self.user.names("root"), ignoring=Exception) == sorted(self.files)
        for name in self.files:
            eventually(lambda: self.is_readable(name))

    def start(self):
        """Returns the failure, if the node doesn't start."""
        return self.cluster.execute("restart", 1, LOCAL_HEALTH="ready|degraded").stderr

    def control_clocks(self, node=None):
        """Restarts one node or all, and returns a function that sets by how many seconds their clocks are off."""
        library, offset, draft = (self.user.home / name for name in ("clock.so", "offset", "offset.new"))
        subprocess.run(["gcc", "-shared", "-fPIC", "-o", library, ROOT / "Simulation/Chaos/WrongClock/clock.c"], check=True)
        offset.write_text("0")
        variables = {"LD_PRELOAD": str(library), "CLOCK_OFF_FILE": str(offset)}
        if node:
            self.cluster.run("kill", node)
            self.cluster.run("restart", node, **variables)
        else:
            self.cluster.run("down")
            # Commands run on the same machine, and so have the same clock.
            self.cluster.variables |= variables
            self.cluster.run("up", 1)
        return lambda seconds: draft.write_text(str(seconds)) and draft.rename(offset)

    def follow(self, heading, replacements={}):
        """Runs the commands under a heading of the manual as they are written, and returns their results.

        A replacement for a word may be a function, if earlier commands determine it.
        """
        def replaced(word):
            value = replacements.get(word, word)
            return value() if callable(value) else value

        tasks = "".join(path.read_text() for path in ROOT.glob("docs/tasks/*.md"))
        section, = re.findall(rf"^#+ {heading}\n(.*?)(?=^#|\Z)", tasks, re.S | re.M)
        return [
            self.cluster.execute(*map(replaced, shlex.split(command)))
            for command in re.findall(r"^ *\$ (cairn .*)", section, re.M)]

    def notices(self):
        return [item["text"] for item in self.user.api("GET", "notifications")["items"] if item["type"] == "damaged"]

    def log(self):
        return (self.cluster.folder / "1/log").read_text()

    def status(self):
        return self.cluster.attempt("status")

    def lost(self):
        return [file["path"] for file in json.loads(self.cluster.attempt("storage", "lost-file", "list", "--json").stdout)["files"]]

    def schedule_backups(self, archive):
        """Returns when the archive has all files."""
        self.cluster.admin("backup", "schedule", "set", "--backups", archive, "--new")
        self.cluster.admin("backup", "schedule", "run")


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def fingerprint(folder):
    return {path: hashlib.sha256(path.read_bytes()).digest() for path in folder.rglob("*") if path.is_file()}
