"""Commands say what has happened, and what to do next."""

from harness.cluster import cluster
from teams.members import admin_command


def test_rewind_explains_why_it_does_nothing(anna):
    folder = anna.create_folder("work")
    assert "no running rewind" in anna.cairn("rewind", "work", "--cancel")
    anna.api("DELETE", f"files/{folder}")
    for path in "work", f"id:{folder}":
        assert "in the trash" in anna.cairn("rewind", path, "--to", "1s", fails=True)


def test_a_policy_is_shown_in_days_and_audited_under_the_teams_name(anna, team):
    assert " 7d" in anna.cairn("team", "policy", team["name"], "links.max-age", "7d")
    assert "links.max-age" in admin_command("audit", "list", "--drive", team["name"])


def test_a_deleted_team_keeps_its_name(admin, anna, team):
    anna.cairn("team", "empty-trash", team["name"], "--yes")
    admin.cairn("team", "delete", team["name"], "--yes")
    for flags in [], ["--dry-run"]:
        assert "can be restored" in admin.cairn("team", "create", team["name"], *flags, fails=True)


def test_unlinking_says_that_there_is_no_link(anna):
    assert "isn't linked" in cluster.attempt("sso", "unlink", anna.name).stderr


def test_enabling_says_that_a_containment_ends(anna):
    admin_command("user", "contain", anna.name)
    assert "ends its containment" in admin_command("user", "enable", anna.name)
    assert "containment" not in admin_command("user", "enable", anna.name)
