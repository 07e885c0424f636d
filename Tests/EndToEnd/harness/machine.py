"""The folders, ports and abilities of the machine, which other workers and other test runs use too."""

import contextlib
import functools
import os
import shutil
import socket
import subprocess
import tempfile
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
CAIRN = os.environ["CAIRN"]
# All files of this worker are below this folder. Its path is short, because that of a socket has 107 bytes at most.
FOLDER = Path(tempfile.gettempdir(), str(os.getpid())).resolve()
# Nodes read this file whenever they connect to an outside service. Tests add their servers to it.
TRUSTED_CERTIFICATES = FOLDER / "trusted.pem"
CLAMD_SOCKET = str(FOLDER / "clamd.socket")

needs = pytest.mark.needs


def reserve_ports():
    """Returns a listener, which reserves the 99 ports after its own until it is closed.

    The ports are below those of `make up`, of the Swift tests, and of outgoing connections.
    """
    rows = [row.split() for table in Path("/proc/net").glob("tcp*") for row in table.read_text().splitlines()]
    taken = {int(row[1][-4:], 16) for row in rows if row[3] == "0A"}  # State 0A is LISTEN.
    for first in range(2100, 7400, 100):
        if taken.isdisjoint(range(first, first + 100)):
            with contextlib.suppress(OSError):
                return socket.create_server(("127.0.0.1", first))
    raise OSError("no range of ports is free")


def unused_ports():
    with contextlib.ExitStack() as reservations:
        while True:
            first = reservations.enter_context(reserve_ports()).getsockname()[1]
            yield from range(first + 1, first + 100)


free_port = functools.partial(next, unused_ports())


def mounts_below(folder):
    """Maps mount points to the types of their file systems."""
    rows = map(str.split, Path("/proc/mounts").read_text().splitlines())
    return {path: kind for _, path, kind, *_ in rows if path.startswith(f"{folder}/")}


@contextlib.contextmanager
def temporary_folder():
    """Other users can enter the folder. Disks that are still mounted in it are unmounted at the end."""
    with tempfile.TemporaryDirectory(dir=FOLDER) as folder:
        os.chmod(folder, 0o755)
        yield Path(folder)
        for path, kind in reversed(mounts_below(folder).items()):
            subprocess.run(["fusermount3", "-uz", path] if kind.startswith("fuse") else ["umount", "--lazy", path])


def succeeds(*words, **options):
    return shutil.which(words[0]) and subprocess.run(words, capture_output=True, **options).returncode == 0


def mount_disk(folder, size=None, image=None):
    """Mounts an empty disk of this size, or an image."""
    folder.mkdir(parents=True, exist_ok=True)
    source = ["-o", "loop", image] if image else ["-t", "tmpfs", "-o", f"size={size}", "tmpfs"]
    if not succeeds("mount", *source, folder):
        pytest.skip("needs root, to mount a disk")


@functools.cache
def has(name):
    """Whether a program, "FUSE" or "root" is usable. Containers often have a program, but forbid its system calls."""
    if name == "root":
        return os.geteuid() == 0
    if name == "bwrap":
        return succeeds("bwrap", "--unshare-all", "--ro-bind", "/", "/", "--dev", "/dev", "true")
    if name == "FUSE":
        ours, theirs = socket.socketpair()
        with temporary_folder() as folder, ours, theirs:
            (folder / "m").mkdir()
            return succeeds("fusermount3", folder / "m", stdin=theirs, env=os.environ | {"_FUSE_COMMFD": "0"})
    return shutil.which(name)


def require(*names):
    for name in names:
        if not has(name):
            pytest.skip("needs bubblewrap and namespaces" if name == "bwrap" else f"needs {name}")
