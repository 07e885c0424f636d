"""WebDAV, request by request. `test_file_managers` has the real clients."""

import hashlib
import http.client
import random
import urllib.parse

import pytest

from harness.accounts import AWKWARD_NAMES, MIB
from harness.cluster import PORT, cluster
from harness.waiting import eventually

PREFIXES = {"d": "DAV:", "oc": "http://owncloud.org/ns", "nc": "http://nextcloud.org/ns", "x": "urn:x"}
DECLARATIONS = " ".join(f'xmlns:{prefix}="{uri}"' for prefix, uri in PREFIXES.items())
MARCH_2021 = "Thu, 04 Mar 2021 05:06:07 GMT"


def propfind(*names):
    return f"<d:propfind {DECLARATIONS}><d:prop>{''.join(f'<{name}/>' for name in names)}</d:prop></d:propfind>"


def by_status(response):
    """Maps each status to its properties, which it maps from their local names to their elements."""
    return {
        int(group.findtext("d:status", namespaces=PREFIXES).split()[1]): {
            element.tag.split("}")[-1]: element for element in group.find("d:prop", PREFIXES)}
        for group in response.findall("d:propstat", PREFIXES)}


def listing(reply):
    """Maps each decoded URL to the texts of its properties."""
    assert reply.status == 207, reply.body
    assert reply.headers["Content-Type"] == "application/xml; charset=utf-8"
    entries = {
        urllib.parse.unquote(response.findtext("d:href", namespaces=PREFIXES)): {
            name: "".join(element.itertext()) for name, element in by_status(response)[200].items()}
        for response in reply.xml}
    assert len(entries) == len(reply.xml)
    return entries


def properties(user, path, *names, node=1):
    (found,) = listing(user.dav("PROPFIND", path, propfind(*names), {"Depth": "0"}, node)).values()
    return found


def patch(user, path, content):
    body = f"<d:propertyupdate {DECLARATIONS}><d:set><d:prop>{content}</d:prop></d:set></d:propertyupdate>"
    reply = user.dav("PROPPATCH", path, body)
    assert reply.status == 207, reply.body
    return {status: set(names) for status, names in by_status(reply.xml[0]).items()}


def place(user, method, source, target, **headers):
    return user.dav(method, source, headers={"Destination": f"/dav/{urllib.parse.quote(target)}"} | headers)


@pytest.mark.smoke
def test_a_file_has_one_etag_and_id_on_every_node_and_after_a_move(anna):
    sha1 = f"SHA1:{hashlib.sha1(b'hello').hexdigest()}"
    put = anna.dav("PUT", "a.txt", "hello", {"X-OC-Mtime": "1614834367", "OC-Checksum": sha1})
    assert (put.status, put.headers["X-OC-MTime"]) == (201, "accepted")
    moved = place(anna, "MOVE", "a.txt", "b.txt")
    assert (moved.status, moved.headers["ETag"]) == (201, put.headers["ETag"])
    names = "d:getetag", "oc:id", "d:getlastmodified", "oc:checksums", "oc:permissions", "oc:size", "d:getcontenttype"
    assert properties(anna, "b.txt", *names, node=2) == {
        "getetag": put.headers["ETag"], "id": put.headers["OC-FileId"], "getlastmodified": MARCH_2021,
        "checksums": sha1, "permissions": "RGDNVW", "size": "5", "getcontenttype": "text/plain"}
    get = anna.dav("GET", "b.txt", node=3)
    assert [get.body, get.headers["ETag"], get.headers["OC-Checksum"], get.headers["Last-Modified"]] == [
        b"hello", put.headers["ETag"], sha1, MARCH_2021]
    again = anna.dav("PUT", "b.txt", "again", {"If-Match": put.headers["ETag"]})
    assert (again.status, again.headers["OC-FileId"]) == (204, put.headers["OC-FileId"])
    assert place(anna, "COPY", "b.txt", "c.txt").headers["OC-FileId"] != put.headers["OC-FileId"]


@pytest.mark.parametrize("prefix", ["/dav", "/remote.php/webdav", "/remote.php/dav/files/{user}"])
def test_a_listing_begins_with_its_folder_and_has_every_name(anna, prefix):
    folder = f"{prefix.format(user=anna.name)}/Fotos ü"
    names = AWKWARD_NAMES + ["<&>\"'", "control\x01\r\n", "question?"]
    assert anna.request("MKCOL", urllib.parse.quote(folder)).status == 201
    assert anna.request("MKCOL", urllib.parse.quote(f"{folder}/sub")).status == 201
    for name in names:
        assert anna.request("PUT", urllib.parse.quote(f"{folder}/{name}"), name.encode()).status == 201
    entries = listing(anna.request("PROPFIND", urllib.parse.quote(folder)))
    assert next(iter(entries)) == f"{folder}/"
    assert set(entries) == {f"{folder}/{name}" for name in names + ["", "sub/"]}


@pytest.mark.smoke
def test_only_an_app_password_gives_access(anna, ben):
    anna.dav("PUT", "page.html", "<script>alert(1)</script>")
    for headers in {}, {"Authorization": "Basic YTpi"}, {"Cookie": f"cairn_session={anna.token}"}:
        reply = anna.request("GET", "/dav/page.html", headers=headers, signs_in=False)
        assert reply.status == 401 and reply.headers["WWW-Authenticate"].startswith("Basic realm=")
    assert ben.request("GET", f"/remote.php/dav/files/{anna.name}/page.html").status == 403
    page = anna.dav("GET", "page.html").headers
    assert page["Content-Security-Policy"] == "sandbox" and page["Content-Disposition"].startswith("attachment")


def test_a_session_is_told_to_use_an_app_password(anna):
    reply = anna.request("GET", "/dav/", headers={"Authorization": f"Bearer {anna.token}"})
    assert reply.status == 401 and b"cairn token create" in reply.body


def test_a_full_drive_names_the_trash_that_fills_it(anna):
    cluster.admin("user", "set", anna.name, "--quota", "1MB")
    eventually(lambda: anna.api("GET", "me")["quota"]["total"] == 1_000_000)
    assert anna.dav("PUT", "old", bytes(600_000)).status == 201 and anna.dav("DELETE", "old").status == 204
    reply = anna.dav("PUT", "new", bytes(600_000))
    assert reply.status == 507 and b"empty the trash" in reply.body


def test_a_read_only_token_changes_nothing(anna):
    anna.dav("PUT", "a", "a")
    anna.app_password = anna.api("POST", "me/tokens", {"name": "Viewer", "is_read_only": True})["token"]
    for method in "PUT", "MKCOL", "DELETE", "COPY", "MOVE", "PROPPATCH":
        assert place(anna, method, "a", "b").status == 403, method
    assert properties(anna, "a", "oc:permissions") == {"permissions": "G"}


@pytest.mark.parametrize("role, letters", [("viewer", "SG"), ("commenter", "SG"), ("editor", "SGDNVW")])
def test_a_share_allows_what_its_role_allows(anna, ben, role, letters):
    ben.put(ben.create_folder("Plans"), "a", b"a")
    ben.cairn("share", "/Plans", "--with", anna.name, "--permission", role)
    eventually(lambda: anna.api("GET", "shared-with-me")["items"])
    share = "Shared with me/Plans"
    assert properties(anna, f"{share}/a", "oc:permissions", "oc:owner-id") == {"permissions": letters}
    assert properties(anna, share, "d:quota-used-bytes") == {}
    assert anna.dav("GET", f"{share}/a").body == b"a"
    assert place(anna, "COPY", f"{share}/a", "mine").status == 201
    assert patch(anna, f"{share}/a", "<oc:favorite>1</oc:favorite>") == {200: {"favorite"}}
    # rclone creates every folder of a path.
    assert [anna.dav("MKCOL", path).status for path in ("Shared with me", share)] == [405, 405]
    for path in "Shared with me", share:
        assert (anna.dav("DELETE", path).status, place(anna, "MOVE", path, "b").status) == (403, 403)
    assert anna.dav("PUT", "Shared with me/new", "a").status == 403

    before = ben.stored()
    body = f"<d:propertyupdate {DECLARATIONS}><d:set><d:prop><x:a/></d:prop></d:set></d:propertyupdate>"
    statuses = [reply.status for reply in (
        anna.dav("PUT", f"{share}/a", "b"), anna.dav("MKCOL", f"{share}/sub"), anna.dav("PROPPATCH", f"{share}/a", body),
        place(anna, "COPY", "mine", f"{share}/b"), place(anna, "MOVE", f"{share}/a", f"{share}/c"),
        place(anna, "MOVE", share + ("/c" if role == "editor" else "/a"), "taken"),
        anna.dav("DELETE", share + ("/b" if role == "editor" else "/a")))]
    if role == "editor":
        assert statuses == [204, 201, 207, 201, 201, 201, 204]
    else:
        assert (statuses, ben.stored(), set(anna.stored())) == ([403] * 7, before, {"mine"})


def test_a_request_that_is_sent_twice_destroys_nothing(anna):
    for statuses, send in [
        ([201, 405], lambda node: anna.dav("MKCOL", "folder", node=node)),
        ([201, 412], lambda node: anna.dav("PUT", "folder/a", "a", {"If-None-Match": "*"}, node)),
        ([201, 204], lambda node: anna.dav("COPY", "folder", None, {"Destination": "/dav/copy"}, node)),
        ([204, 404], lambda node: anna.dav("MOVE", "copy", None, {"Destination": "/dav/folder"}, node)),
        ([201, 404], lambda node: anna.dav("MOVE", "folder/a", None, {"Destination": "/dav/a"}, node)),
        ([204, 404], lambda node: anna.dav("DELETE", "folder", node=node)),
    ]:
        assert [send(node).status for node in (1, 2)] == statuses
    assert anna.stored() == {"a": hashlib.sha256(b"a").hexdigest()}


def test_refusals_have_the_statuses_that_clients_act_on(anna):
    anna.dav("MKCOL", "folder")
    anna.dav("PUT", "file", "old")
    large = bytes(40_000)
    for status, method, path, body, headers in [
        (409, "PUT", "none/a", "a", {}), (409, "PUT", "none/a", large, {}), (409, "PUT", "file/a", "a", {}),
        (405, "PUT", "folder", "a", {}), (405, "PUT", "folder", large, {}), (405, "PUT", "", "a", {}),
        (400, "PUT", "x" * 256, "a", {}), (400, "PUT", "file", "a", {"Content-Range": "bytes 0-0/3"}),
        (400, "PUT", "file", "a", {"OC-Checksum": f"SHA1:{'0' * 40}"}),
        (400, "PUT", "file", large, {"OC-Checksum": f"MD5:{'0' * 32}"}),
        (400, "PUT", "file", "a", {"OC-Total-Length": "2"}), (400, "PUT", "file", "a", {"X-OC-Mtime": "9" * 19}),
        (501, "PUT", "file", "a", {"OC-Chunked": "1"}),
        (412, "PUT", "file", "a", {"If-Match": '"1-1-1"'}), (412, "PUT", "file", "a", {"If-None-Match": "*"}),
        (412, "PUT", "new", "a", {"If-Match": "*"}), (412, "PUT", "file", "a", {"If-Unmodified-Since": MARCH_2021}),
        (412, "DELETE", "file", None, {"If-Match": "unquoted"}), (404, "DELETE", "none", None, {}),
        (403, "DELETE", "", None, {}), (400, "DELETE", "folder", None, {"Depth": "infinity,noroot"}),
        (405, "MKCOL", "", None, {}), (405, "MKCOL", "file", None, {}), (409, "MKCOL", "file/a", None, {}),
        (404, "GET", "file/a", None, {}), (404, "PROPFIND", "file/a", None, {}), (405, "POST", "file", None, {}),
        (403, "PROPFIND", "folder", None, {"Depth": "infinity"}), (207, "PROPFIND", "file", None, {"Depth": "infinity"}),
        (400, "MOVE", "file", None, {}), (403, "MOVE", "file", None, {"Destination": "/dav/file"}),
        (404, "MOVE", "none", None, {"Destination": "/dav/a"}), (409, "MOVE", "file", None, {"Destination": "/dav/a/b"}),
        (502, "MOVE", "file", None, {"Destination": "https://example.org/dav/a"}),
        (403, "MOVE", "file", None, {"Destination": "/remote.php/dav/files/other/a"}),
        (400, "MOVE", "file", None, {"Destination": "/dav/folder%2Fa"}),
        (412, "MOVE", "file", None, {"Destination": "/dav/a", "If-Match": '"1-1-1"'}),
        (412, "COPY", "folder", None, {"Destination": "/dav/file", "Overwrite": "F"}),
    ]:
        reply = anna.dav(method, path, body, headers)
        assert (reply.status, reply.xml is not None) == (status, True), (method, path, headers, reply.body)
    assert anna.stored() == {"file": hashlib.sha256(b"old").hexdigest()}


def test_reads_honour_ranges_and_conditions(anna):
    data = random.Random(1).randbytes(5 * MIB)
    tag = anna.dav("PUT", "a", iter([data[:1000], data[1000:]])).headers["ETag"]
    modified = anna.dav("HEAD", "a").headers["Last-Modified"]
    for status, body, headers in [
        (206, data[-7:], {"Range": "bytes=-7"}), (206, data[MIB:], {"Range": f"bytes={MIB}-", "If-Range": tag}),
        (200, data, {"Range": "bytes=1-2", "If-Range": '"1-1-1"'}), (416, None, {"Range": f"bytes={len(data)}-"}),
        (304, b"", {"If-None-Match": f'"other", W/{tag}'}), (412, None, {"If-Match": '"1-1-1"'}),
        (304, b"", {"If-Modified-Since": modified}), (200, data, {"If-Modified-Since": MARCH_2021}),
        (412, None, {"If-Unmodified-Since": MARCH_2021}),
    ]:
        reply = anna.dav("GET", "a", headers=headers)
        assert reply.status == status and body in (None, reply.body), headers
    folder = anna.dav("HEAD")
    assert (folder.status, folder.headers["ETag"]) == (200, properties(anna, "", "d:getetag")["getetag"])
    assert anna.request("HEAD", "/remote.php/dav").status == 200


def test_a_destination_may_be_spelled_in_any_way(anna):
    anna.dav("PUT", "a", "a")
    for target in [
            "/dav/raw space?", f"https://127.0.0.1:{PORT + 10}/remote.php/webdav/%c3%bc",
            f"https%3A//127.0.0.1%3A{PORT + 10}/remote.php/dav/files/{anna.name}/whole"]:
        assert anna.dav("COPY", "a", headers={"Destination": target}).status == 201, target
    assert set(anna.stored()) == {"a", "raw space?", "ü", "whole"}


def test_properties_are_changed_all_or_nothing(anna):
    anna.dav("PUT", "a", "a")
    assert patch(anna, "a", "<x:one>1</x:one><d:getetag/>") == {403: {"getetag"}, 424: {"one"}}
    assert patch(anna, "a", f"<oc:favorite>1</oc:favorite><x:big>{'x' * 2000}</x:big>") == {
        507: {"big"}, 424: {"favorite"}}
    names = "x:one", "x:big", "oc:favorite"
    assert properties(anna, "a", *names) == {"favorite": "0"}
    content = "<x:one>1<x:in>&lt;2</x:in></x:one><oc:favorite>1</oc:favorite><d:lastmodified>1614834367</d:lastmodified>"
    assert set(patch(anna, "a", content)) == {200}
    assert properties(anna, "a", *names, "d:getlastmodified", node=2) == {
        "one": "1<2", "favorite": "1", "getlastmodified": MARCH_2021}
    assert place(anna, "COPY", "a", "b").status == 201
    assert listing(anna.dav("PROPFIND", "b"))["/dav/b"]["one"] == "1<2"
    found = listing(anna.dav("PROPFIND", "b", f"<d:propfind {DECLARATIONS}><d:propname/></d:propfind>"))["/dav/b"]
    assert found["one"] == found["getetag"] == ""


def test_the_quota_is_shown_and_refuses_an_upload_before_its_body(anna):
    names = "d:quota-used-bytes", "d:quota-available-bytes", "oc:size"
    anna.dav("PUT", "a", bytes(50_000))
    quota, found = anna.api("GET", "me")["quota"], properties(anna, "", *names)
    assert found["quota-used-bytes"] == found["size"] == "50000"
    assert 0 < int(found["quota-available-bytes"]) <= quota["total"] - 50_000
    headers = {"Content-Length": str(quota["total"]), "Expect": "100-continue"}
    assert anna.dav("PUT", "b", headers=headers).status == 507


def test_hostile_xml_is_refused(anna):
    laughs = "".join(f'<!ENTITY e{level + 1} "{f"&e{level};" * 10}">' for level in range(9))
    for status, body in [
        (400, "<d:propfind"), (400, "<propfind/>"), (400, b"\xff\xfe\x00"),
        (400, f'<!DOCTYPE a [<!ENTITY e0 "ha">{laughs}]><a>&e9;</a>'),
        (400, '<!DOCTYPE a [<!ENTITY e SYSTEM "file:///etc/passwd">]><a>&e;</a>'),
        (413, "<a>" * 10_000), (413, propfind(*(f"x:p{number}" for number in range(257)))),
    ]:
        assert anna.dav("PROPFIND", "", body).status == status, body[:50]
    assert anna.dav("PROPPATCH", "", headers={"Content-Length": str(20 * MIB)}).status == 413
    assert anna.dav("PROPFIND", "", iter([b"<a>"] + [b" " * 1000] * 150)).status == 413


def test_a_long_listing_is_whole_or_broken_off(anna):
    folder = anna.create_folder("source")
    anna.put_many(folder, {str(number): b"" for number in range(1000)})
    # These names make the response much larger than the buffers between the server and this test.
    body = propfind("d:getetag", *(f"x:{'p' * 200}{number}" for number in range(120)))
    reply = anna.dav("PROPFIND", "source", body)
    assert reply.headers["Transfer-Encoding"] == "chunked" and len(listing(reply)) == 1001
    with anna.open("PROPFIND", "/dav/source", body) as response:
        anna.api("DELETE", f"files/{folder}?permanent=true")
        with pytest.raises((http.client.IncompleteRead, OSError)):
            response.read()


def test_a_listing_is_whole_if_its_pages_end_early_because_of_large_properties(anna):
    # A shard ends a page after 512 KiB of properties, so these files take three pages.
    names = [f"{number:02}" for number in range(80)]
    assert anna.dav("PUT", "00", "").status == 201
    assert list(patch(anna, "00", "".join(f"<x:p{number}>{'v' * 900}</x:p{number}>" for number in range(15)))) == [200]
    for name in names[1:]:
        assert place(anna, "COPY", "00", name).status == 201
    found = listing(anna.dav("PROPFIND", "", propfind("d:getetag", "x:p0"), {"Depth": "1"}))
    assert list(found) == ["/dav/"] + [f"/dav/{name}" for name in names]
