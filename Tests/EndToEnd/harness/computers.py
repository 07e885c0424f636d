"""A user's computers, each with a home folder of its own, and the checks that compare them."""

import hashlib
import json
import os
import re
import signal
import subprocess
from pathlib import Path

from harness.machine import CAIRN
from harness.waiting import SECONDS_MAX, eventually

MIB = 1 << 20
NOBODY = 65534


def summary(content):
    """Short text stands for itself, and other content is hashed."""
    if len(content) < 200 and content.isascii():
        return content.decode().rstrip("\n")
    return hashlib.sha256(content).hexdigest()


class Computer:
    """A home folder, in which `Cairn` is the synced folder and `m` the mount point.

    Scripts find `cairn` on their path, and the remote folder in $REMOTE.
    """

    def __init__(self, home, user, remote):
        self.home, self.folder, self.state = home, home / "Cairn", home / ".local/state/cairn"
        self.name, self.user, self.identity = home.name, user, {}
        self.process, self.synced_path = None, None
        self.environment = {
            **user.login, "PATH": f"{home}/bin:{os.environ['PATH']}", "HOME": str(home),
            "REMOTE": remote, "LC_ALL": "C.UTF-8"}
        self.folder.mkdir(parents=True)
        (home / "bin").mkdir()
        (home / "bin/cairn").symlink_to(CAIRN)

    def drop_privileges(self):
        """Makes file permissions apply to this computer's processes, even if the tests run as root."""
        if os.geteuid() != 0:
            return
        # The originals may be in a folder that only root can enter.
        self.run(f"cp --remove-destination {CAIRN} bin/; cp $CAIRN_CA ca.crt; chown -R {NOBODY}:{NOBODY} .")
        self.environment["CAIRN_CA"] = str(self.home / "ca.crt")
        self.identity = {"user": NOBODY, "group": NOBODY, "extra_groups": []}

    def log_in(self, user):
        """Uses `cairn login` instead of the variables. A running client follows such a login."""
        for name in user.login:
            self.environment.pop(name, None)
        self.run(f"""
            ca=$(mktemp -p "$HOME"); cp {user.login['CAIRN_CA']} $ca
            cairn login {user.login['CAIRN_URL']} --ca $ca --user {user.name} --password {user.password}""")

    # Programs

    def spawn(self, words, folder=None, **options):
        return subprocess.Popen(
            words, cwd=folder or self.home, env=self.environment, umask=0o022, text=True,
            errors="replace", stdin=subprocess.DEVNULL, **self.identity, **options)

    def execute(self, words, folder=None, stderr=subprocess.STDOUT):
        process = self.spawn(words, folder, stdout=subprocess.PIPE, stderr=stderr)
        try:
            output = process.communicate(timeout=SECONDS_MAX)[0].strip()
        finally:
            process.kill()
        return process.returncode, output

    def run(self, script, check=True, folder=None):
        """Runs a script in the home folder, and returns its output."""
        code, output = self.execute(["bash", "-eo", "pipefail", "-c", script], folder)
        assert not check or code == 0, output
        return output

    def work(self, script):
        """Runs a script in the synced folder."""
        return self.run(script, folder=self.folder)

    # Syncing

    def sync_command(self, *flags):
        return ["cairn", "sync", "Cairn", "--remote", self.environment["REMOTE"], "--device", self.name, *flags]

    def sync(self, *flags, code=0):
        """Runs `cairn sync --once`, checks its exit code, and returns its output."""
        actual, output = self.execute(self.sync_command("--once", *flags))
        print(f"{self.name}: {output[-2000:]}")
        assert actual == code, output
        return output

    def totals(self, *flags):
        """Syncs once, and returns the counters that aren't zero."""
        code, output = self.execute(self.sync_command("--once", "--json", "--quiet", *flags), stderr=None)
        assert code == 0, output
        return {name: count for name, count in json.loads(output)["totals"].items() if count}

    def start(self, *flags):
        self.synced_path = "Cairn"
        self.process = self.spawn(self.sync_command("--quiet", *flags))

    def watch(self, *flags):
        self.start(*flags)
        eventually(lambda: self.process.poll() is not None or self.status().get("running"))
        self.settle()

    def status(self, *flags, path="Cairn"):
        output = self.execute(["cairn", "sync", "status", path, "--json", *flags], stderr=subprocess.DEVNULL)[1]
        return json.loads(output or "{}")

    def problems(self):
        """Maps each unsynced path to its reason and remedy."""
        return {item["path"]: f"{item['reason']}. {item['remedy']}" for item in self.status()["problems"]}

    def settle(self):
        """Waits until the running client is up to date."""
        self.run(f"cairn sync status --wait {self.synced_path}")
        assert self.process.poll() is None

    def stop(self, how=signal.SIGTERM):
        self.process.send_signal(how)
        return self.process.wait(SECONDS_MAX)

    # Mounting

    def is_mounted(self):
        return f" {self.home}/m " in Path("/proc/mounts").read_text()

    def mount(self, *flags):
        self.synced_path = "m"
        self.process = self.spawn(["cairn", "mount", "m", "--quiet", "--remote", self.environment["REMOTE"], *flags])
        eventually(lambda: self.process.poll() is not None or "fuse" in self.run("stat -f -c %T m", check=False))
        assert self.process.poll() is None

    def cached_byte_count(self):
        return sum(file.stat().st_blocks * 512 for file in self.state.glob("**/cache/*"))

    def shut_down(self):
        """Ends the client, and fails if it has crashed."""
        code = self.stop(signal.SIGKILL) if self.process else 0
        if self.is_mounted():
            self.run("fusermount3 -uz m")
        assert code in (0, -signal.SIGKILL)

    # The synced folder

    def paths(self, top=None):
        for parent, folders, files in os.walk(top or self.folder):
            if parent == str(self.folder) and ".cairn" in folders:
                folders.remove(".cairn")
            for name in folders + files:
                yield Path(parent, name)

    def files(self, top=None):
        """Maps paths to contents. Empty folders end in a slash, and conflicted copies are `a (DEVICE)`."""
        files = {}
        for path in self.paths(top):
            name = str(path.relative_to(top or self.folder))
            name = re.sub(r"conflicted copy, ([a-z]+), \d{4}-\d\d-\d\d", r"\1", name)
            if path.is_symlink():
                files[name] = f"-> {os.readlink(path)}"
            elif path.is_file():
                files[name] = summary(path.read_bytes())
            elif not any(path.iterdir()):
                files[f"{name}/"] = ""
        return files

    def attributes(self):
        return {
            str(path.relative_to(self.folder)): (oct(path.stat().st_mode), path.is_file() and path.stat().st_mtime_ns)
            for path in self.paths() if not path.is_symlink()}

    def has(self, name, text):
        try:
            return summary((self.folder / name).read_bytes()) == text
        except FileNotFoundError:
            return False


def assert_equal(*computers):
    """Checks that all folders have the same files with the same attributes, and returns the files."""
    files, attributes = computers[0].files(), computers[0].attributes()
    for computer in computers[1:]:
        assert computer.files() == files
        assert computer.attributes() == attributes
    return files


def converge(*computers):
    """Syncs two rounds, checks that a further run changes nothing, and returns the files."""
    for computer in computers * 2:
        computer.sync()
    for computer in computers:
        assert computer.totals().keys() <= {"hashed_files"}
        assert os.listdir(computer.folder / ".cairn") == ["marker"]
    return assert_equal(*computers)


def settle(*computers):
    """Like `converge`, for computers that are watching."""
    for computer in computers * 2:
        computer.settle()
    return assert_equal(*computers)
