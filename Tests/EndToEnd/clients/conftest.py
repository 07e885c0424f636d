"""The fixtures of the client tests. Each test has accounts of its own."""

import contextlib

import pytest

from clients.balancer import Balancer
from harness.accounts import Account
from harness.cluster import cluster


@pytest.fixture
def anna(tmp_path):
    return Account(tmp_path / "anna")


@pytest.fixture
def ben(tmp_path):
    return Account(tmp_path / "ben")


@pytest.fixture
def new_balancer():
    with contextlib.ExitStack() as cleanup:
        yield lambda **options: cleanup.enter_context(Balancer(**options))


@pytest.fixture
def gateway(new_balancer):
    """The address of the web page, WebDAV and `/s3`. Its connections take turns on the three nodes."""
    return new_balancer()


@pytest.fixture
def s3_gateway(new_balancer):
    """The address of S3 alone."""
    return new_balancer(offset=5)


@pytest.fixture
def kill():
    """Returns a function that kills a node. `kill.revive()` brings it back, as does the end of the test."""
    dead = []

    def kill(node):
        cluster.run("kill", str(node))
        dead.append(node)

    def revive():
        while dead:
            cluster.run("restart", str(dead.pop()))

    kill.revive, kill.dead = revive, dead
    yield kill
    revive()
