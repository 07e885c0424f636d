"""The user's tree through WebDAV: folder ETags, shares, and saving by way of a temporary file."""


import pytest

from clients.test_webdav import place, properties
from harness.accounts import MIB
from harness.waiting import eventually

SHARE = "Shared with me/Plans"


def share_plans(owner, user):
    assert owner.dav("MKCOL", "Plans").status == 201
    owner.cairn("share", "/Plans", "--with", user.name, "--permission", "editor")
    eventually(lambda: user.api("GET", "shared-with-me")["items"])


def test_folder_etags_follow_a_change_in_a_share_and_survive_a_restart(anna, ben, kill):
    share_plans(ben, anna)
    for user, path in (ben, "Plans/inner"), (ben, "Plans/other"), (anna, "own"):
        assert user.dav("MKCOL", path).status == 201
    paths = ["", "Shared with me", SHARE, f"{SHARE}/inner", f"{SHARE}/other", "own"]

    def etags(node):
        return [properties(anna, path, "d:getetag", node=node)["getetag"] for path in paths]

    before = etags(1)
    assert ben.dav("PUT", "private", "a").status == 201
    assert etags(2) == before
    assert ben.dav("PUT", "Plans/inner/a", "abc").status == 201
    after = etags(3)
    assert [old != new for old, new in zip(before, after)] == [True] * 4 + [False] * 2
    assert properties(anna, SHARE, "oc:size") == {"size": "3"}
    kill(3)
    kill.revive()
    assert etags(3) == after
    statuses = [anna.dav("DELETE", f"{SHARE}/inner", headers={"If-Match": etag}).status for etag in (before[3], after[3])]
    assert statuses == [412, 204]


@pytest.mark.parametrize("temporary", [f"{SHARE}/.report.tmp", "draft"])
@pytest.mark.parametrize("size", [10, 33 * MIB])
def test_saving_through_a_temporary_file_keeps_the_id_and_the_history(anna, ben, temporary, size):
    share_plans(ben, anna)
    assert ben.dav("PUT", "Plans/report", "first").status == 201
    identity = properties(ben, "Plans/report", "oc:id")
    assert anna.dav("PUT", temporary, b"x" * size).status == 201
    assert place(anna, "MOVE", temporary, f"{SHARE}/report").status == 204
    assert properties(ben, "Plans/report", "oc:id") == identity
    assert ben.dav("GET", "Plans/report").body == b"x" * size
    assert (set(ben.stored()), anna.stored(), ben.api("GET", "trash")["items"]) == ({"Plans/report"}, {}, [])
    (item,) = ben.items(ben.items("root")[0]["id"])
    assert len(ben.api("GET", f"files/{item['id']}/versions")["items"]) == 2
