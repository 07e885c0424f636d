"""The commands for a user's own account, trash and links."""

import json

import pytest

from teams.members import Member

pytestmark = pytest.mark.smoke


def test_a_changed_password_replaces_the_old_one(anna):
    old, new = anna.password, "a quite different password"
    assert anna.cairn("account", "change-password", "--password", "not the password", "--new-password", new, fails=True)
    anna.cairn("account", "change-password", "--password", old, "--new-password", new)
    assert anna.name in anna.cairn("account", "show")
    assert anna.refusal("POST", "login", {"name": anna.name, "password": old})[0] == 401
    assert anna.refusal("POST", "login", {"name": anna.name, "password": new}) is None


def test_the_lists_show_sizes_links_and_the_trash(anna):
    anna.put("root", "kept", b"x" * 3_000_000)
    anna.put("root", "gone", b"x")
    anna.cairn("link", "kept")
    anna.cairn("rm", "gone")
    assert "3.0 MB" in anna.cairn("ls", "-lh")
    link = anna.cairn("link", "list").splitlines()[1].split()
    assert link[0] == "kept"
    anna.cairn("link", "revoke", link[-1])
    assert json.loads(anna.cairn("link", "list", "--json"))["items"] == []
    trash = anna.cairn("trash", "list")
    assert "gone" in trash and "kept" not in trash


def test_a_login_by_address_knows_its_name_and_can_log_out_of_an_ended_session(start_cluster):
    # In the shared cluster, mail about the reset would reach the mailbox of another test.
    cluster = start_cluster()
    anna = Member(**cluster.variables)
    address = f"{anna.name}@example.org"
    cluster.admin("user", "set", anna.name, "--email", address)
    del anna.environment["CAIRN_TOKEN"]
    assert f"as {anna.name}." in anna.cairn("login", anna.login["CAIRN_URL"], "--user", address, "--password", anna.password)
    cluster.admin("user", "reset-password", anna.name)
    assert "Logged out" in anna.cairn("logout")
