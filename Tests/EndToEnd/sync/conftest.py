"""The fixtures of the sync tests. Each test has computers and a remote folder of its own."""

import contextlib
import os
import random
import subprocess
import tempfile
import uuid
from pathlib import Path

import pytest

pytest.register_assert_rewrite("computers")

from computers import Computer
from local_cluster import User
from proxy import Proxy


@pytest.fixture(scope="session")
def anna():
    return User("anna")


@pytest.fixture
def new_user():
    """An account whose quota or sessions the test may change."""
    return User(f"user-{uuid.uuid4().hex[:8]}")


@pytest.fixture
def remote():
    return f"/test-{uuid.uuid4().hex[:8]}"


@pytest.fixture
def scratch():
    """A temporary folder that, unlike `tmp_path`, other users can enter."""
    with tempfile.TemporaryDirectory(prefix="cairn-sync-") as folder:
        os.chmod(folder, 0o755)
        yield Path(folder).resolve()


@pytest.fixture
def new_computer(scratch, anna, remote):
    with contextlib.ExitStack() as cleanup:
        def new_computer(name, user=anna, remote=remote):
            computer = Computer(scratch / name, user, remote)
            cleanup.callback(computer.shut_down)
            return computer

        yield new_computer


@pytest.fixture
def laptop(new_computer):
    return new_computer("laptop")


@pytest.fixture
def desktop(new_computer):
    return new_computer("desktop")


@pytest.fixture
def proxy(desktop):
    """A proxy between the desktop and the cluster."""
    with Proxy() as proxy:
        desktop.environment["CAIRN_URL"] = proxy.url
        yield proxy


@pytest.fixture
def mount_disk(scratch):
    """Returns a function that mounts a small, empty disk on a folder."""
    def mount_disk(folder, size):
        folder.mkdir(parents=True, exist_ok=True)
        if subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={size}", "tmpfs", folder]).returncode != 0:
            pytest.skip("mounting a tmpfs needs root")

    yield mount_disk
    mounts = [line.split()[1] for line in Path("/proc/mounts").read_text().splitlines() if line.startswith("tmpfs ")]
    for folder in reversed(mounts):
        if folder.startswith(f"{scratch}/"):
            subprocess.run(["umount", "--lazy", folder], check=True)


@pytest.fixture
def dice():
    seed = int(os.environ.get("SEED") or random.randrange(1 << 32))
    print(f"SEED={seed} repeats the random choices.")
    return random.Random(seed)
