"""What an operator checks, limits and is protected from."""

import json
import os
import pty
import subprocess
import time

import pytest

from harness.accounts import Account
from harness.machine import CAIRN, ROOT
from harness.waiting import eventually

pytestmark = pytest.mark.smoke


def test_the_check_finds_a_row_that_does_not_belong(start_cluster):
    cluster = start_cluster(CAIRN=str(ROOT / ".build/release/cairn-with-trap"))
    anna = cluster.user("anna")
    anna.put(anna.create_folder("Photos"), "large", os.urandom(300_000))
    assert cluster.admin("check") == "No problems in 2 groups.\n"
    anna.create_folder("stray-row")
    check = cluster.attempt("check", "--json")
    assert check.returncode == 1
    assert [problem["group"] for problem in json.loads(check.stdout)["problems"]][:1] == [1], check.stdout


def test_a_gateway_without_a_quorum_answers_at_once_and_recovers(start_cluster, tmp_path):
    def list_folder():
        begin = time.monotonic()
        return anna.request("GET", "/api/v1/folders/root/contents", headers=login).status, time.monotonic() - begin

    cluster = start_cluster(3)
    anna = Account(tmp_path / "home", **cluster.variables)
    login = {"Authorization": f"Bearer {anna.token}"}
    eventually(lambda: "1 node for metadata" in cluster.attempt("status").stdout)
    cluster.run("kill", 2)
    cluster.run("kill", 3)
    eventually(lambda: all(f"group {group} has no leader" in (cluster.folder / "1/log").read_text() for group in (0, 1)))
    status, seconds = list_folder()
    # A request that waits for a leader takes ten seconds.
    assert status == 503 and seconds < 3
    assert "not checked" in cluster.attempt("check", "--timeout", "3s").stdout
    cluster.run("restart", 2, LOCAL_HEALTH="ready|degraded")
    eventually(lambda: list_folder()[0] == 200)


def test_an_account_has_its_own_rate_limit_in_every_protocol(single_node, tmp_path):
    def is_limited(user, path):
        return any(user.request("GET", path).status == 429 for _ in range(10))

    anna, ben = (Account(tmp_path / name, **single_node.variables) for name in ("anna", "ben"))
    anna.put("root", "a", b"a")
    single_node.admin("user", "set", anna.name, "--rate-limit", 2)
    eventually(lambda: is_limited(anna, "/dav/a"))
    assert not is_limited(ben, "/dav/a")
    with pytest.raises(AssertionError, match="429"):
        anna.api("GET", "me")
    assert single_node.attempt("user", "set", anna.name, "--rate-limit", 9, "--disable-two-factor").returncode == 64
    single_node.admin("user", "set", anna.name, "--rate-limit", "default")
    eventually(lambda: not is_limited(anna, "/dav/a"))


def test_the_node_refuses_a_setting_that_it_cannot_use(single_node):
    refusal = single_node.attempt("settings", "set", "search.language", "klingon")
    assert refusal.returncode == 64 and "german" in refusal.stderr
    assert single_node.admin("settings", "show", "search.language") == "english\n"


@pytest.mark.parametrize("answer, remains", [("n", True), ("y", False)])
def test_a_terminal_is_asked_before_something_is_destroyed(single_node, answer, remains):
    name = f"family-{answer}"
    single_node.admin("group", "create", name)
    keyboard, terminal = pty.openpty()
    os.write(keyboard, f"{answer}\n".encode())
    words = [CAIRN, "admin", "group", "delete", name, "--data", single_node.data(1)]
    subprocess.run(words, stdin=terminal, stdout=terminal, stderr=terminal)
    assert b"[y/N]" in os.read(keyboard, 10_000)
    assert (name in single_node.admin("group", "list")) == remains
