"""The fixtures of the sync tests. Each test has computers and a remote folder of its own."""

import contextlib
import os
import random
import uuid

import pytest

from harness.cluster import User
from harness.computers import Computer
from harness.proxy import Proxy


@pytest.fixture(scope="module")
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
def new_computer(tmp_path, anna, remote):
    with contextlib.ExitStack() as cleanup:
        def new_computer(name, user=anna, remote=remote):
            computer = Computer(tmp_path / name, user, remote)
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
    with Proxy(desktop.environment["CAIRN_URL"]) as proxy:
        desktop.environment["CAIRN_URL"] = proxy.endpoint
        yield proxy


@pytest.fixture
def dice():
    seed = int(os.environ.get("SEED") or random.randrange(1 << 32))
    print(f"SEED={seed} repeats the random choices.")
    return random.Random(seed)
