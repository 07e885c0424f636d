"""Office editing, as the editor sees it: WOPI."""

import json
import os
import re
import time
import urllib.parse

import pytest

from clients.test_rights import BODIES
from harness.accounts import completes
from harness.cluster import cluster
from harness.office import Document, Editor, office_editor
from harness.waiting import eventually

LARGE = b"large" * 20_000


@pytest.fixture(scope="module", autouse=True)
def editor():
    with office_editor(cluster) as editor:
        yield editor


@pytest.fixture
def file(anna):
    return anna.put("root", "Plan.docx", b"first", "application/octet-stream")


def share(owner, file, user, permission):
    owner.api("POST", "shares", {"resource_id": file, "share_with": [user.name], "permission": permission})


def contents(user):
    """The contents of the root's files, with the name of a conflicted copy shortened."""
    return sorted((re.sub(r" \(conflicted.*", " copy", item["name"]), user.api("GET", f"files/{item['id']}/download"))
                  for item in user.items("root"))


@pytest.mark.smoke
def test_two_users_edit_under_one_lock_while_a_node_dies(editor, anna, ben, file, kill):
    share(anna, file, ben, "write")
    hers, his = Document(anna, file), Document(ben, file)
    source = urllib.parse.quote(f"https://127.0.0.1:{anna.port + 10}/wopi/files/{file}", safe="")
    assert hers.session["url"] == his.session["url"] == f"{editor.url}/editor/edit?WOPISrc={source}"
    assert abs(hers.session["access_token_ttl"] / 1000 - time.time() - 36_000) < 600
    info = his.info()
    assert (info["BaseFileName"], info["Size"], info["UserCanWrite"], his.read().body) == ("Plan.docx", 5, True, b"first")
    assert re.fullmatch(r".{19}\.\d{6}Z", info["LastModifiedTime"]) and info["UserId"] != hers.info()["UserId"]
    lock = "<&" * 512
    assert hers.lock(lock).status == his.lock(lock, node=2).status == 200
    assert anna.dav("PUT", "Plan.docx", b"other").status == 423
    assert b"&" not in anna.dav("PROPFIND", "Plan.docx").body.split(b"<d:lockdiscovery>")[1]
    saved = json.loads(hers.save(b"second", lock, info["LastModifiedTime"], node=3).body)
    assert saved["LastModifiedTime"] == his.info()["LastModifiedTime"]
    kill(3)
    # The editor may have missed the answer.
    eventually(lambda: hers.save(b"third", lock, info["LastModifiedTime"]).status == 200)
    assert his.save(LARGE, lock, his.info()["LastModifiedTime"], node=2).status == 200
    assert his.lock(lock, "UNLOCK").status == 200
    assert contents(anna) == [("Plan.docx", LARGE)]


@pytest.mark.parametrize("edit", [b"edit", LARGE], ids=["small", "large"])
def test_saves_that_conflict_are_kept_in_one_copy(anna, file, edit):
    document = Document(anna, file)
    base = document.info()["LastModifiedTime"]
    anna.put("root", "Plan.docx", b"synced")
    assert document.lock("session").status == 200
    for content in b"early", edit:
        reply = document.save(content, "session", base)
        assert (reply.status, json.loads(reply.body)) == (409, {"COOLStatusCode": 1010, "LOOLStatusCode": 1010})
    assert contents(anna) == [("Plan copy", edit), ("Plan.docx", b"synced")]
    assert document.save(edit, "session").status == 200  # The user has chosen to overwrite.


@pytest.mark.parametrize("edit", [b"edit", LARGE], ids=["small", "large"])
def test_an_editor_whose_lock_was_broken_loses_nothing(anna, ben, file, edit):
    share(anna, file, ben, "write")
    document = Document(anna, file)
    assert document.lock("dead").status == 200
    for override in "LOCK", "UNLOCK", "REFRESH_LOCK":
        reply = document.lock("other", override)
        assert (reply.status, reply.headers["X-WOPI-Lock"]) == (409, "dead")
    ben.api("DELETE", f"files/{file}/locks")
    assert anna.dav("LOCK", "Plan.docx", BODIES["lock"]).status == 200
    reply = document.save(edit, "dead")
    assert (reply.status, reply.headers["X-WOPI-Lock"], document.lock("dead").status) == (409, "", 409)
    assert contents(anna) == [("Plan copy", edit), ("Plan.docx", b"first")]


def test_only_an_empty_file_is_saved_without_a_lock_and_a_users_autosaves_replace_each_other(anna, ben):
    file = anna.put("root", "New.docx", b"")
    document = Document(anna, file)
    assert [document.save(content).status for content in (b"blank", b"unlocked")] == [200, 409]
    document.lock("first")
    assert document.lock("second", WOPI_OldLock="first").status == 200
    for number in range(4):
        assert document.save(b"auto %d" % number, "second", COOL_WOPI_IsAutosave="true").status == 200
    share(anna, file, ben, "write")
    assert Document(ben, file).save(b"x", "second").status == 200
    assert [item["size"] for item in anna.api("GET", f"files/{file}/versions")["items"]] == [1, 6, 5, 0]
    assert document.lock("second", "PUT_RELATIVE").status == 501


@pytest.mark.smoke
def test_a_token_opens_one_file_for_as_long_as_its_user_may(editor, anna, ben, file):
    def statuses(document):
        return [reply.status for reply in (
            document.request("GET"), document.read(node=2), document.lock("lock"), document.save(b"edit", "lock"))]

    share(anna, file, ben, "read")
    document = Document(ben, file)
    assert "/editor/view?" in document.session["url"] and not document.info()["UserCanWrite"]
    assert statuses(document) == [200, 200, 401, 401]
    share(anna, file, ben, "write")
    for _ in range(2):
        ben.token = ben.api("POST", "login/refresh")["token"]
    assert statuses(document) == [200] * 4
    for path in f"files/{file}", f"files/{file}?signature={document.token}":
        headers = {"Authorization": f"Bearer {document.token}"}
        assert ben.request("GET", f"/api/v1/{path}", headers=headers, signs_in=False).status in (401, 403)
    share(anna, file, ben, "none")
    assert statuses(document) == [401] * 4

    own = Document(anna, file)
    other, forged = Document(anna, file), Document(anna, file)
    other.file, forged.token = anna.put("root", "Other.docx", b"other"), own.token[::-1]
    assert statuses(other) == statuses(forged) == [401] * 4
    assert contents(anna) == [("Other.docx", b"other"), ("Plan.docx", b"edit")]
    anna.api("POST", "logout")
    assert statuses(own) == [401] * 4


def test_a_guest_edits_until_the_link_ends(anna, file):
    link = anna.api("POST", "shares/public", {"resource_id": file, "permission": "write"})
    document = Document(anna, file)
    reply = anna.request("POST", f"/api/v1/files/{file}/office?link={link['short_code']}", signs_in=False)
    document.token = json.loads(reply.body)["access_token"]
    assert document.info()["IsAnonymousUser"]
    assert [document.lock("guest").status, document.lock("guest", "REFRESH_LOCK").status] == [200, 200]
    assert [document.save(b"edit", "guest").status, *(document.save(b"lost", "other").status for _ in range(2))] == [200, 409, 409]
    anna.api("PATCH", f"shares/{link['share_id']}", {"download_limit": 5})
    assert anna.request("POST", f"/api/v1/files/{file}/office?link={link['short_code']}", signs_in=False).status == 403
    anna.api("DELETE", f"shares/{link['share_id']}")
    assert document.read().status == document.save(b"late", "guest").status == 401
    assert contents(anna) == [("Plan copy", b"lost"), ("Plan.docx", b"edit")]


def test_a_full_drive_refuses_a_save_and_tells_the_user(anna, file):
    document = Document(anna, file)
    document.lock("0")
    cluster.admin("user", "set", anna.name, "--quota", "20kB")
    eventually(lambda: anna.dav("PUT", "probe", LARGE).status == 507)
    assert [document.save(LARGE, str(lock)).status for lock in range(3)] == [413] * 3
    texts = [item["text"] for item in anna.api("GET", "notifications")["items"] if item["type"] == "quota"]
    assert texts.count("“Plan.docx” couldn't be saved, because the storage is full") in (1, 2)  # An hour may have ended.


def test_the_operator_learns_which_direction_fails(editor, anna, file):
    def doctor():
        checks = json.loads(cluster.attempt("doctor", "--json").stdout)["checks"]
        return next((check["result"], check["details"]) for check in checks if check["check"] == "office")

    assert doctor()[0] == "ok" and "reaches" in cluster.admin("office", "test")
    editor.access = "WopiHostNotAllowed"
    assert doctor()[0] == "problem" and "can't reach" in cluster.attempt("office", "test").stderr
    editor.access, old = "Ok", Document(anna, file)
    callback = "--callback-url", f"https://127.0.0.1:{anna.port + 10}"
    with Editor() as other:
        cluster.admin("office", "set", other.url, *callback)
    try:
        assert old.read().status == 401 and "doesn't answer" in doctor()[1]
        assert anna.api("GET", "office") == {"edit": [], "view": []}
        assert "doesn't answer" in cluster.attempt("office", "set", other.url, *callback).stderr
    finally:
        cluster.admin("office", "set", editor.url, *callback)
    new = Document(anna, file)
    cluster.admin("office", "set", editor.url, *callback)
    assert (old.read().status, new.read().status) == (401, 200)
    cluster.admin("office", "disable")
    cluster.admin("office", "set", editor.url, *callback)
    assert new.read().status == 401


@pytest.mark.parametrize("is_disabled", [False, True])
def test_disabling_the_editor_ends_its_running_transfers(editor, anna, is_disabled):
    content = os.urandom(30 << 20)
    file = anna.put("root", "Plan.docx", content, "application/octet-stream")
    document = Document(anna, file)
    assert document.lock("lock").status == 200
    target = f"/wopi/files/{file}/contents?access_token={document.token}"
    with anna.open("GET", target, signs_in=False) as download, \
            anna.hold_upload("POST", target, b"late", {"X-WOPI-Lock": "lock"}) as finish:
        try:
            if is_disabled:
                cluster.admin("office", "disable")
            time.sleep(5.5)
            outcome = finish(), completes(download, content), anna.api("GET", f"files/{file}")["size"]
        finally:
            cluster.admin("office", "set", editor.url, "--callback-url", f"https://127.0.0.1:{anna.port + 10}")
    assert outcome == ((401, False, len(content)) if is_disabled else (200, True, 4))


def test_an_older_editor_s_timestamp_counts(anna, file):
    document = Document(anna, file)
    document.lock("lock")
    assert document.save(b"edit", "lock", LOOL_WOPI_Timestamp="2020-01-01T00:00:00.000000Z").status == 409


def test_a_refresh_takes_no_lock(anna, file):
    document = Document(anna, file)
    assert document.lock("lost", "REFRESH_LOCK").status == 409
    assert document.lock(None, "GET_LOCK").headers["X-WOPI-Lock"] == ""


def test_a_sync_client_keeps_its_change_while_the_editor_saves(anna, file, tmp_path):
    (folder := tmp_path / "Cairn").mkdir()
    sync = "sync", "--once", folder
    anna.cairn(*sync)
    document = Document(anna, file)
    assert document.lock("session").status == 200
    (folder / "Plan.docx").write_bytes(b"synced")
    anna.cairn(*sync, check=False)  # The file is locked.
    assert document.save(b"edit", "session").status == document.lock("session", "UNLOCK").status == 200
    anna.cairn(*sync)
    assert sorted(content for _, content in contents(anna)) == [b"edit", b"synced"]
