"""The policies of the cluster and of teams."""

import urllib.error
import urllib.request

import pytest

from harness.cluster import PORT, TLS
from harness.waiting import eventually
from teams.members import Member, unique

POLICY = (403, "policy")


def works(link):
    """Whether a guest can use a link. Its page and its download must agree."""
    def get(path):
        try:
            return urllib.request.urlopen(f"https://127.0.0.1:{PORT + 10}/api/v1/{path}", context=TLS).status
        except urllib.error.HTTPError as error:
            return error.code

    code = link["short_code"]
    (status,) = {get(f"links/{code}"), get(f"files/{link['resource_id']}/download?link={code}")}
    return status == 200


@pytest.mark.smoke
@pytest.mark.parametrize("name, strict, lax", [
    ("links.allowed", "false", "true"), ("links.need-password", "true", "false"),
    ("sharing.members-only", "true", "false")])
def test_a_policy_binds_existing_links_and_a_team_cannot_relax_it(anna, team, setting, name, strict, lax):
    file = {"resource_id": anna.put(team["root_folder_id"], "plan.txt", b"plan")}
    link = anna.api("POST", "shares/public", file)
    anna.cairn("team", "policy", team["name"], name, strict, "--dry-run")
    assert works(link)
    anna.cairn("team", "policy", team["name"], name, strict)
    assert not works(link) and anna.refusal("POST", "shares/public", file) == POLICY
    anna.cairn("team", "policy", team["name"], name, "default")
    assert works(link)

    setting(name, strict)
    assert not works(link) and anna.refusal("POST", "shares/public", file) == POLICY
    assert f"blocked by {name}" in anna.cairn("share", f"team:{team['name']}/plan.txt")
    assert name in anna.cairn("team", "policy", team["name"], name, lax, fails=True)


def test_links_end_at_their_maximum_age(anna, setting):
    file = {"resource_id": anna.put("root", "plan.txt", b"plan")}
    link = anna.api("POST", "shares/public", file)
    setting("links.max-age", "7d")
    assert works(link) and anna.api("POST", "shares/public", file)["expires_at"]
    assert anna.refusal("POST", "shares/public", file | {"expiry": "2099-01-01T00:00:00Z"}) == POLICY
    setting("links.max-age", "1s")
    eventually(lambda: not works(link), ignoring=ValueError)  # it may end between the two requests
    setting("links.max-age", "0s")
    assert works(link)


def test_members_only_admits_the_members_of_groups_and_nobody_else(admin, anna, ben, team):
    root, carl = team["root_folder_id"], Member()
    folder = anna.create_folder("plans", root)
    file = anna.put(folder, "plan.txt", b"plan")
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name]})
    reads = [f"files/{file}/download", f"folders/{folder}/contents", f"sync/tree?folder={folder}"]
    assert not any(ben.refusal("GET", path) for path in reads)
    anna.api("PATCH", f"teams/{team['name']}/policies", {"sharing.members-only": True})
    assert all(ben.refusal("GET", path) for path in reads)
    assert "plan.txt" not in ben.cairn("search", "plan")

    share = {"resource_id": file, "share_with": [carl.name], "permission": "write"}
    assert anna.refusal("POST", "shares", share) == POLICY
    name = unique("group")
    group = admin.api("POST", "admin/groups", {"name": name})["group_id"]
    admin.api("PUT", f"admin/groups/{group}/members/{carl.api('GET', 'me')['user_id']}")
    anna.api("POST", "shares", {"resource_id": root, "share_with": [f"group:{name}"]})
    anna.api("POST", "shares", share)
    carl.api("PUT", f"files/{file}/content", b"better")
    assert carl.refusal("PATCH", f"teams/{team['name']}/policies", {"sharing.members-only": None})[0] == 403


def test_the_retention_times_reach_idle_drives(anna, setting):
    file = anna.put("root", "plan.txt", b"one")
    anna.put("root", "plan.txt", b"two")
    anna.api("DELETE", f"files/{anna.put('root', 'old.txt', b'old')}")
    setting("trash.time", "1s")
    setting("versions.time", "1s")
    eventually(lambda: not anna.api("GET", "trash")["items"])
    eventually(lambda: len(anna.api("GET", f"files/{file}/versions")["versions"]) == 1)
    assert anna.api("GET", f"files/{file}/download") == b"two"


@pytest.mark.parametrize("name, value", [
    ("links.allowed", False), ("links.need-password", True), ("sharing.members-only", True),
    ("links.max-age", 86_400), ("trash.time", 86_400), ("versions.time", 86_400)])
def test_an_administrator_sets_one_policy_with_each_request(admin, anna, name, value):
    def policies():
        return anna.api("GET", "policies?resource_id=root")["cluster"]

    def change(settings):
        return admin.refusal("PATCH", "admin/policies", settings)

    before = policies()
    assert change({}) == change(before) == change({"trash.time": 0}) == (400, "bad_field")
    try:
        assert change({name: value}) is None
        assert policies() == before | {name: value}
    finally:
        change({name: None})
    assert policies() == before
