"""WebDAV locks and the `If` header, across nodes, users and protocols. litmus has the basic cases."""

import concurrent.futures

import pytest

from harness.waiting import eventually

D = "{DAV:}"
DISCOVERY = '<propfind xmlns="DAV:"><prop><lockdiscovery/><supportedlock/></prop></propfind>'


def lock(account, path, scope="exclusive", owner="tests", node=1, **headers):
    body = (f'<lockinfo xmlns="DAV:"><lockscope><{scope}/></lockscope><locktype><write/></locktype>'
            f"<owner>{owner}</owner></lockinfo>")
    return account.dav("LOCK", path, body, headers, node)


def token_of(reply):
    assert reply.status in (200, 201), reply
    return reply.headers["Lock-Token"]


def active_locks(account, path, depth="0"):
    """Maps the href of each listed item to its locks."""
    reply = account.dav("PROPFIND", path, DISCOVERY, {"Depth": depth})
    assert reply.status == 207, reply
    return {each.findtext(D + "href"): each.findall(f".//{D}activelock") for each in reply.xml}


def href(active, name):
    return active.findtext(f"{D}{name}/{D}href")


@pytest.mark.smoke
def test_a_lock_holds_on_every_node_until_its_owner_breaks_it(anna):
    reply = lock(anna, "plan.txt")
    assert reply.status == 201
    held = {"If": f"({token_of(reply)})"}
    assert anna.dav("GET", "plan.txt").body == b""
    for node in (1, 2, 3):
        assert anna.dav("PUT", "plan.txt", "other", node=node).status == 423
        assert anna.dav("PUT", "plan.txt", "mine", held, node).status == 204
    assert "locked 'plan.txt'" in anna.cairn("rm", "plan.txt", check=False).stdout
    anna.cairn("file", "unlock", "/")
    assert anna.dav("PUT", "plan.txt", "late", held).status == 412
    assert anna.dav("GET", "plan.txt").body == b"mine"
    anna.cairn("rm", "plan.txt")


def test_one_of_many_concurrent_clients_gets_the_lock_on_a_free_name(anna):
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        replies = pool.map(lambda number: lock(anna, "new", node=1 + number % 3), range(6))
        assert sorted(reply.status for reply in replies) == [201] + [423] * 5


def test_a_lock_survives_the_death_of_a_node(anna, kill):
    token = token_of(lock(anna, "file"))
    kill(1)
    assert anna.dav("PUT", "file", "other", node=2).status == 423
    kill.revive()
    assert anna.dav("UNLOCK", "file", headers={"Lock-Token": token}).status == 204
    assert anna.dav("UNLOCK", "file", headers={"Lock-Token": token}).status == 409


def test_a_lock_expires_and_never_lasts_over_an_hour(anna):
    reply = lock(anna, "file", Timeout="Infinite")
    assert reply.xml.findtext(f".//{D}timeout") == "Second-3600"
    refresh = {"If": f"({token_of(reply)})", "Timeout": "Second-1"}
    assert anna.dav("LOCK", "file", headers=refresh).xml.findtext(f".//{D}timeout") == "Second-1"
    eventually(lambda: anna.dav("PUT", "file", "other").status != 423)
    assert anna.dav("LOCK", "file", headers=refresh).status == 412


def test_a_listing_shows_own_and_inherited_locks(anna):
    anna.dav("MKCOL", "d")
    anna.dav("PUT", "d/plain", "text")
    inner = token_of(lock(anna, "d/ü", "shared", '<x:who xmlns:x="urn:x">A &amp; B</x:who>'))
    outer = token_of(lock(anna, "d/", "shared"))
    found = active_locks(anna, "d/", "1")
    assert {path: [(f"<{href(each, 'locktoken')}>", href(each, "lockroot")) for each in locks]
            for path, locks in found.items()} == {
        "/dav/d/": [(outer, "/dav/d/")],
        "/dav/d/plain": [(outer, "/dav/d/")],
        "/dav/d/%C3%BC": [(inner, "/dav/d/%C3%BC"), (outer, "/dav/d/")]}
    assert found["/dav/d/%C3%BC"][0].findtext(f"{D}owner/{{urn:x}}who") == "A & B"
    assert anna.dav("PUT", "d/new", "text").status == 423
    assert anna.dav("PUT", "d/new", "text", {"If": f"({outer})"}).status == 201


def test_locking_changes_no_etag(anna):
    anna.dav("PUT", "file", "text")
    query = '<propfind xmlns="DAV:"><prop><getetag/></prop></propfind>'
    before = anna.dav("PROPFIND", "", query, {"Depth": "1"}).body
    token_of(lock(anna, "file"))
    assert anna.dav("PROPFIND", "", query, {"Depth": "1"}).body == before


def test_an_editor_saves_by_moving_a_file_over_its_locked_document(anna):
    token = token_of(lock(anna, "report"))
    anna.dav("PUT", "temporary", "saved")
    move = {"Destination": "/dav/report"}
    assert anna.dav("MOVE", "temporary", headers=move).status == 423
    assert anna.dav("MOVE", "temporary", headers=move | {"If": f"</dav/report> ({token})"}).status == 204
    assert anna.dav("GET", "report").body == b"saved"
    assert anna.dav("UNLOCK", "report", headers={"Lock-Token": token}).status == 204


def test_a_token_is_useless_to_another_user(anna, ben):
    anna.dav("MKCOL", "team")
    anna.api("POST", "shares", {
        "resource_id": anna.api("GET", "files?path=/team")["id"], "share_with": [ben.name], "permission": "write"})
    shared = "Shared with me/team/file"
    eventually(lambda: ben.dav("HEAD", "Shared with me/team/").status == 200)
    token = token_of(lock(ben, shared))
    assert href(active_locks(anna, "team/file")["/dav/team/file"][0], "locktoken") is None
    assert anna.dav("PUT", "team/file", "x", {"If": f"({token}) (Not <DAV:no-lock>)"}).status == 423
    assert anna.dav("DELETE", "team").status == 423
    assert ben.dav("MOVE", shared, headers={"Destination": "/dav/taken"}).status == 423
    assert ben.stored() == {}
    assert ben.dav("PUT", shared, "x", {"If": f"({token})"}).status == 204
    anna.cairn("file", "unlock", "team/file")
    token = token_of(lock(anna, "team/file"))
    assert ben.dav("UNLOCK", shared, headers={"Lock-Token": token}).status == 403
    assert lock(ben, "Shared with me/").status == 403


def test_s3_obeys_locks(anna):
    import botocore.exceptions

    anna.dav("MKCOL", "bucket")
    token_of(lock(anna, "bucket/key"))
    s3 = anna.s3()
    for change in (lambda **key: s3.put_object(Body=b"text", **key), s3.delete_object):
        with pytest.raises(botocore.exceptions.ClientError, match="OperationAborted"):
            change(Bucket="bucket", Key="key")
    assert anna.dav("GET", "bucket/key").body == b""


def test_sync_keeps_an_edit_of_a_locked_file_and_sends_it_later(anna):
    anna.dav("MKCOL", "synced")
    anna.dav("PUT", "synced/file", "old")
    local = anna.home / "local"
    local.mkdir()
    anna.cairn("sync", local, "--remote", "/synced", "--once")
    token = token_of(lock(anna, "synced/file"))
    (local / "file").write_text("edited")
    (local / "free").write_text("new")
    assert "locked" in anna.cairn("sync", local, "--once", check=False).stdout
    assert [anna.dav("GET", f"synced/{name}").body for name in ("file", "free")] == [b"old", b"new"]
    anna.dav("UNLOCK", "synced/file", headers={"Lock-Token": token})
    anna.cairn("sync", local, "--once")
    assert anna.dav("GET", "synced/file").body == b"edited"


def test_the_if_header_names_any_resource(anna):
    tag = anna.dav("PUT", "other", "text").headers["ETag"]
    for header, status in [
        (f"</dav/other> ([{tag}])", 200), (f"([{tag}])", 412), (f"</dav/other> (Not [{tag}])", 412),
        (f"</dav/gone> ([{tag}]) </dav/other> ([W/{tag}])", 200), (f"</dav/gone/too> (Not [{tag}])", 200),
        (f"<https://elsewhere.example/dav/other> ([{tag}])", 412), ("(", 400), ("(Not <a:b>)" * 65, 400),
    ]:
        assert anna.dav("HEAD", "", headers={"If": header}).status == status, header


def test_an_etag_in_the_if_header_is_checked_again_when_the_upload_ends(anna):
    tag = anna.dav("PUT", "file", "first").headers["ETag"]

    def body():
        # This is more than the sockets hold, so the server has begun to read it.
        yield bytes(32 << 20)
        assert anna.dav("PUT", "file", "second", node=2).status == 204
        yield b"end"

    assert anna.dav("PUT", "file", body(), {"If": f"([{tag}])"}).status == 412
    assert anna.dav("GET", "file").body == b"second"


def test_a_refused_lock_creates_nothing(anna):
    assert lock(anna, "missing/file").status == 409
    assert lock(anna, "file", Depth="1").status == 400
    assert lock(anna, "file", scope="other").status == 400
    assert lock(anna, "file", owner="x" * 2000).status == 400
    assert lock(anna, "file", **{"If-Match": "*"}).status == 412
    assert anna.dav("LOCK", "file", "<lockinfo").status == 400
    assert anna.dav("LOCK", "file").status == 400
    assert anna.dav("UNLOCK", "file").status == 400
    root = token_of(lock(anna, ""))
    assert lock(anna, "file", If=f"({root})").status == 423
    assert anna.stored() == {}
