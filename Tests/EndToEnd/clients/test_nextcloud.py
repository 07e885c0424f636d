"""What the Nextcloud and ownCloud apps use besides plain WebDAV."""

import hashlib
import json
import random
import struct
import urllib.parse
import zlib
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.accounts import MIB
from harness.machine import needs
from harness.waiting import eventually

NAMESPACES = {"d": "DAV:", "oc": "http://owncloud.org/ns", "nc": "http://nextcloud.org/ns"}
DECLARATIONS = " ".join(f'xmlns:{prefix}="{name}"' for prefix, name in NAMESPACES.items())
SHARES = "apps/files_sharing/api/v1/shares"


def url(user, area, path=""):
    return urllib.parse.quote(f"/remote.php/dav/{area}/{user.name}/{path}")


def resources(reply):
    """Maps the decoded URL of each resource to its properties, by their local names."""
    assert reply.status == 207, reply
    return {
        urllib.parse.unquote(response.findtext("d:href", "", NAMESPACES)): {
            element.tag.split("}")[1]: element.text for element in response.find("d:propstat/d:prop", NAMESPACES)}
        for response in reply.xml}


def members(user, target, node=1):
    """Like `resources`, for the members of a folder, by their names."""
    own, *others = resources(user.request("PROPFIND", target, headers={"Depth": "1"}, node=node)).items()
    assert own[0].rstrip("/") == urllib.parse.unquote(target).rstrip("/")
    return {href.removeprefix(own[0]): properties for href, properties in others}


def ocs(user, method, path, /, status=200, **fields):
    form = urllib.parse.urlencode(fields)
    query, body = (f"&{form}", None) if method == "GET" else ("", form)
    reply = user.request(method, f"/ocs/v2.php/{path}?format=json{query}", body, {"OCS-APIRequest": "true"})
    assert reply.status == status, reply
    return json.loads(reply.body)["ocs"]["data"]


def put(user, path, content=b"text", **headers):
    """Returns the file's `oc:fileid`."""
    reply = user.dav("PUT", path, content, {name.replace("_", "-"): value for name, value in headers.items()})
    assert reply.status in (201, 204), reply
    return reply.headers["OC-FileId"].split("oc")[0]


def share(owner, path, user, permissions):
    created = ocs(owner, "POST", SHARES, path=path, shareType=0, shareWith=user.name, permissions=permissions)
    eventually(lambda: user.api("GET", "shared-with-me")["items"])
    return created


# Logging in


@pytest.mark.smoke
def test_an_app_logs_in_through_any_node_and_out_again(anna):
    assert json.loads(anna.request("GET", "/status.php", signs_in=False).body)["productname"] == "Cairn"
    assert anna.request("GET", "/index.php/204", signs_in=False).status == 204
    flow = json.loads(anna.request("POST", "/index.php/login/v2", None, {"User-Agent": "Phone"}, signs_in=False).body)
    endpoint, form = urllib.parse.urlsplit(flow["poll"]["endpoint"]).path, f"token={flow['poll']['token']}"
    assert anna.request("POST", endpoint, form, node=2, signs_in=False).status == 404
    code = {"flow": flow["login"].split("/authorize#")[1]}
    assert anna.api("POST", "login/flow", code, node=3)["app_name"] == "Phone"
    anna.api("POST", "me/login-flows", code, node=2)
    with ThreadPoolExecutor(6) as threads:
        replies = list(threads.map(
            lambda number: anna.request("POST", f"{endpoint}?{form}", node=1 + number % 3, signs_in=False), range(6)))
    assert sorted(reply.status for reply in replies) == [200] + [404] * 5
    login = json.loads(min(replies, key=lambda reply: reply.status).body)
    assert login["loginName"] == anna.name and login["server"].startswith("https://127.0.0.1:")
    anna.app_password = login["appPassword"]
    assert ocs(anna, "GET", "cloud/user")["id"] == anna.name
    ocs(anna, "DELETE", "core/apppassword")
    ocs(anna, "GET", "cloud/user", status=401)


def test_ocs_has_two_versions_and_two_formats(anna, ben):
    def outcome(version, path, **options):
        reply = anna.request("GET", f"/ocs/v{version}.php/{path}", **options)
        return reply.status, int(reply.xml.findtext("meta/statuscode"))

    assert [outcome(version, "cloud/user") for version in (1, 2)] == [(200, 100), (200, 200)]
    assert [outcome(version, "apps/unknown") for version in (1, 2)] == [(200, 998), (404, 998)]
    assert [outcome(version, "cloud/user", signs_in=False) for version in (1, 2)] == [(401, 997)] * 2
    assert outcome(2, f"cloud/users/{ben.name}") == (403, 403)
    xml = anna.request("GET", "/ocs/v1.php/cloud/capabilities").xml
    assert xml.findtext("data/capabilities/checksums/supportedTypes/element") == "SHA1"
    assert xml.findtext("data/capabilities/files/chunked_upload/max_size") == "50000000"
    put(anna, "file")
    quota = ocs(anna, "GET", f"cloud/users/{anna.name}")["quota"]
    assert quota["used"] == 4 and 0 < quota["free"] < quota["total"]


def test_other_users_and_read_only_tokens_change_nothing(anna, ben):
    file = put(anna, "secret")
    assert anna.request("MKCOL", url(anna, "uploads", "1")).status == 201
    for area, path in ("uploads", "1"), ("trashbin", "trash"), ("versions", f"versions/{file}"):
        assert ben.request("PROPFIND", url(anna, area, path)).status == 403
        assert anna.request("PROPFIND", url(anna, area, path), signs_in=False).status == 401
    for target in url(ben, "uploads", "1"), url(ben, "versions", f"versions/{file}"):
        assert ben.request("PROPFIND", target).status == 404
    assert ben.request("GET", f"/index.php/core/preview?fileId={file}").status == 404
    anna.app_password = anna.api("POST", "me/tokens", {"name": "Reader", "is_read_only": True})["token"]
    for method, area, path in [
            ("MKCOL", "uploads", "2"), ("PUT", "uploads", "1/1"), ("DELETE", "uploads", "1"),
            ("MOVE", "uploads", "1/.file"), ("DELETE", "trashbin", "trash"), ("MOVE", "trashbin", "trash/a.d1"),
            ("MOVE", "versions", f"versions/{file}/1")]:
        assert anna.request(method, url(anna, area, path)).status == 403, (method, area)
    ocs(anna, "POST", SHARES, status=403, path="/secret", shareType=3)


# Uploads in pieces


def upload_pieces(user, folder, pieces):
    assert user.request("MKCOL", url(user, "uploads", folder)).status == 201
    for number, (name, content) in enumerate(pieces.items()):
        reply = user.request("PUT", url(user, "uploads", f"{folder}/{name}"), content, node=1 + number % 3)
        assert reply.status == 201, reply


def assemble(user, folder, path, headers={}):
    headers = {"Destination": url(user, "files", path)} | headers
    return user.request("MOVE", url(user, "uploads", f"{folder}/.file"), headers=headers, node=2)


@pytest.mark.smoke
def test_pieces_arrive_in_any_order_and_become_one_file(anna):
    first, second, third = (random.Random(size).randbytes(size) for size in (5 * MIB, 7, 70_000))
    upload_pieces(anna, "77", {"10": third, "2": b"replaced", "11": b"extra", "1": first})
    assert anna.request("PUT", url(anna, "uploads", "77/2"), second).status == 201
    assert anna.request("DELETE", url(anna, "uploads", "77/11")).status == 204
    assert anna.request("MKCOL", url(anna, "uploads", "77")).status == 405
    assert list(members(anna, url(anna, "uploads"))) == ["77/"]
    listed = members(anna, url(anna, "uploads", "77"), node=3)
    assert {name: int(piece["getcontentlength"]) for name, piece in listed.items()} == {"1": 5 * MIB, "2": 7, "10": 70_000}
    whole = first + second + third
    checksum = f"SHA1:{hashlib.sha1(whole).hexdigest()}"
    saved = assemble(anna, "77", "big ü", {"OC-Total-Length": len(whole), "OC-Checksum": checksum, "X-OC-Mtime": 86400})
    assert saved.status == 201 and saved.headers["X-OC-MTime"] == "accepted", saved
    got = anna.dav("GET", "big ü")
    assert got.body == whole and got.headers["ETag"] == saved.headers["ETag"]
    assert (got.headers["OC-Checksum"], got.headers["Last-Modified"]) == (checksum, "Fri, 02 Jan 1970 00:00:00 GMT")
    assert assemble(anna, "77", "again").status == 404 and members(anna, url(anna, "uploads")) == {}


def test_pieces_replace_a_file_only_if_all_is_as_declared(anna):
    stale = anna.dav("PUT", "file", b"old").headers["ETag"]
    current = anna.dav("PUT", "file", b"current").headers["ETag"]
    upload_pieces(anna, "a", {"1": b"n", "2": b"ew"})
    condition = f"<{url(anna, 'files', 'file')}> ([%s])"
    for status, path, headers in [
            (400, "file", {"OC-Total-Length": 4}), (412, "file", {"If": condition % stale}),
            (412, "file", {"If-Match": stale}), (412, "file", {"Overwrite": "F"}), (409, "missing/file", {}),
            (400, "", {})]:
        assert assemble(anna, "a", path, headers).status == status, headers
    upload_pieces(anna, "b", {"1": b"damaged"})
    assert assemble(anna, "b", "file", {"OC-Checksum": "SHA1:" + "0" * 40}).status == 400
    assert anna.dav("GET", "file").body == b"current"
    for name in ".file", "x", "9" * 30:
        assert anna.request("PUT", url(anna, "uploads", f"a/{name}"), b"x").status == 400
    assert anna.request("MKCOL", url(anna, "uploads", "c"), headers={"OC-Total-Length": 1 << 40}).status == 507
    assert anna.request("MKCOL", url(anna, "uploads", "c" * 3000)).status == 400
    assert assemble(anna, "a", "file", {"If": condition % current}).status == 204
    assert anna.dav("GET", "file").body == b"new"


def test_pieces_can_be_assembled_in_a_share(anna, ben):
    ben.create_folder("Team")
    created = share(ben, "/Team", anna, 1)
    upload_pieces(anna, "a", {"1": b"a" * 100_000, "2": b"b"})
    assert assemble(anna, "a", "Shared with me/Team/file").status == 403
    ocs(ben, "PUT", f"{SHARES}/{created['id']}", permissions=15)
    assert assemble(anna, "a", "Shared with me/Team/file").status == 201
    assert ben.dav("GET", "Team/file").body == b"a" * 100_000 + b"b"


# Trash and versions


def test_the_trash_tells_equal_names_apart_and_restores_them(anna):
    anna.dav("MKCOL", "docs")
    for content in b"first", b"second":
        put(anna, "docs/a.d1.txt", content)
        anna.dav("DELETE", "docs/a.d1.txt")
    trash = url(anna, "trashbin", "trash")
    listed = members(anna, trash)
    assert [item["trashbin-original-location"] for item in listed.values()] == ["docs/a.d1.txt"] * 2
    first, second = sorted(listed, key=lambda name: listed[name]["size"])
    assert anna.request("GET", f"{trash}/{first}").body == b"first"
    assert anna.request("MOVE", f"{trash}/{first}", headers={"Destination": "/dav/x"}).status == 403
    restore = {"Destination": url(anna, "trashbin", "restore/x")}
    assert anna.request("MOVE", f"{trash}/{first}", headers=restore).status == 201
    # An app with an outdated listing must not destroy the restored file.
    assert anna.request("DELETE", f"{trash}/{first}").status == 404
    assert anna.dav("GET", "docs/a.d1.txt").body == b"first"
    assert anna.request("DELETE", f"{trash}/{second}").status == 204
    anna.dav("DELETE", "docs")
    [folder] = members(anna, trash)
    assert members(anna, f"{trash}/{folder}")[first]["trashbin-original-location"] == "docs/a.d1.txt"
    assert anna.request("GET", f"{trash}/{folder}{first}").body == b"first"
    assert anna.request("GET", f"{trash}/{folder}x.d{put(anna, 'outside')}").status == 404
    assert anna.request("DELETE", f"{trash}/{folder}{first}").status == 403
    for name in "x", ".d", "x.d1", "x.d2", "x.d3", "x.d" + "9" * 30:
        assert anna.request("DELETE", f"{trash}/{name}").status == 404, name
    assert anna.request("DELETE", trash).status == 204 and members(anna, trash) == {}


def test_a_long_trash_is_listed_whole(anna):
    anna.put_many("root", {f"file-{number}": b"x" for number in range(230)})
    with ThreadPoolExecutor(4) as threads:
        list(threads.map(lambda item: anna.api("DELETE", f"files/{item['file_id']}"), anna.items("root")))
    assert len(members(anna, url(anna, "trashbin", "trash"))) == 230


def test_each_version_has_a_name_and_can_be_restored(anna):
    contents = [b"1", b"22", b"333", b"4444"]
    [file] = {put(anna, "file", content) for content in contents}
    versions = url(anna, "versions", f"versions/{file}")
    names = list(members(anna, versions))
    assert [anna.request("GET", f"{versions}/{name}").body for name in reversed(names)] == contents
    restore = {"Destination": url(anna, "versions", "restore/target")}
    assert anna.request("MOVE", f"{versions}/{names[-1]}", headers=restore).status == 201
    assert anna.dav("GET", "file").body == b"1" and len(members(anna, versions)) == 5
    for name in "1", "1-99", "x":
        assert anna.request("MOVE", f"{versions}/{name}", headers=restore).status == 404


# Search, favorites and previews


def term(word, name, literal):
    return f"<d:{word}><d:prop><{name}/></d:prop><d:literal>{literal}</d:literal></d:{word}>"


def search(user, where, scope="", rest=""):
    body = f"""<d:searchrequest {DECLARATIONS}><d:basicsearch>
        <d:select><d:prop><d:getetag/><oc:size/></d:prop></d:select>
        <d:from><d:scope><d:href>/files/{user.name}/{scope}</d:href><d:depth>infinity</d:depth></d:scope></d:from>
        <d:where>{where}</d:where>{rest}</d:basicsearch></d:searchrequest>"""
    return [href.removeprefix(url(user, "files")) for href in resources(user.request("SEARCH", "/remote.php/dav/", body))]


def test_search_finds_names_types_and_ids_in_the_whole_tree(anna, ben):
    ben.create_folder("Trip")
    shared = put(ben, "Trip/Cat.mp4", X_OC_Mtime=2000)
    put(ben, "private cat.jpg")
    share(ben, "/Trip", anna, 1)
    anna.create_folder("My cats")
    for path, second in ("My cats/cat.jpg", 3000), ("dog.jpg", 1000), ("My cats/dog.png", 4000), ("cat.txt", 2500):
        put(anna, path, X_OC_Mtime=second)
    video, named = "Shared with me/Trip/Cat.mp4", term("like", "d:displayname", "%cat%")
    assert sorted(search(anna, named)) == ["My cats/", "My cats/cat.jpg", video, "cat.txt"]
    assert search(anna, named, "My cats") == ["My cats/cat.jpg"]
    assert search(anna, named, "Shared with me") == [video]
    assert search(anna, f"<d:and><d:is-collection/>{named}</d:and>") == ["My cats/"]
    assert search(anna, term("eq", "oc:fileid", shared)) == [video]
    assert search(anna, term("eq", "oc:fileid", 12345)) == search(anna, term("eq", "nc:unknown", 1)) == []
    media = "".join(term("like", "d:getcontenttype", kind) for kind in ("image/%", "video/%"))
    newest = """<d:orderby><d:order><d:prop><d:getlastmodified/></d:prop><d:descending/></d:order></d:orderby>
        <d:limit><d:nresults>2</d:nresults></d:limit>"""
    where = f"<d:and>{term('lt', 'd:getlastmodified', 4000)}<d:or>{media}</d:or></d:and>"
    assert search(anna, where, rest=newest) == ["My cats/cat.jpg", video]


def test_favorites_are_stars(anna):
    anna.create_folder("docs")
    for path in "docs/a", "b", "c":
        put(anna, path)
    star = f"<d:propertyupdate {DECLARATIONS}><d:set><d:prop><oc:favorite>1</oc:favorite></d:prop></d:set></d:propertyupdate>"
    for path in "docs/a", "b":
        assert anna.dav("PROPPATCH", path, star).status == 207
    assert len(anna.api("GET", "starred")["items"]) == 2
    assert sorted(search(anna, term("eq", "oc:favorite", "yes"))) == ["b", "docs/a"]
    report = f"""<oc:filter-files {DECLARATIONS}><d:prop><oc:favorite/></d:prop>
        <oc:filter-rules><oc:favorite>1</oc:favorite></oc:filter-rules></oc:filter-files>"""
    assert resources(anna.dav("REPORT", "docs", report)) == {"/dav/docs/a": {"favorite": "1"}}
    assert anna.dav("REPORT", "", "<other/>").status == 403


PNG = b"\x89PNG\r\n\x1a\n" + b"".join(
    struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk))
    for chunk in (b"IHDR" + struct.pack(">IIBBBBB", 8, 8, 8, 0, 0, 0, 0), b"IDAT" + zlib.compress(bytes(72)), b"IEND"))


@needs("vipsthumbnail")
@needs("bwrap")
def test_an_image_has_a_preview_at_each_address(anna):
    file = put(anna, "a b.png", PNG)
    for target in f"core/preview?fileId={file}&x=64", "core/preview.png?file=/a+b.png", "apps/files/api/v1/thumbnail/64/64/a%20b.png":
        reply = anna.request("GET", f"/index.php/{target}")
        assert reply.body[8:12] == b"WEBP", reply
        assert anna.request("GET", f"/index.php/{target}", headers={"If-None-Match": reply.headers["ETag"]}).status == 304


# Sharing


def test_a_share_is_created_listed_changed_and_revoked(anna, ben):
    anna.dav("MKCOL", "a")
    anna.dav("MKCOL", "a/Team")
    found = ocs(anna, "GET", "apps/files_sharing/api/v1/sharees", search=ben.name)
    assert [user["value"] for user in found["exact"]["users"]] == [{"shareType": 0, "shareWith": ben.name}]
    created = share(anna, "/a/Team", ben, 1)
    target = f"{SHARES}/{created['id']}"
    assert (created["share_with"], created["uid_owner"], created["path"]) == (ben.name, anna.name, "/a/Team")
    for fields in {}, {"path": "/a/Team"}, {"path": "/a", "subfiles": "true"}:
        assert ocs(anna, "GET", SHARES, **fields) == ocs(anna, "GET", target) == [created]
    assert ocs(anna, "GET", SHARES, path="/a") == ocs(anna, "GET", SHARES, path="/") == []
    assert [item["path"] for item in ocs(ben, "GET", SHARES, shared_with_me="true")] == ["/Shared with me/Team"]
    ocs(ben, "PUT", target, status=404, permissions=31)
    ocs(anna, "PUT", target, status=400, permissions=5)
    assert ben.dav("PUT", "Shared with me/Team/file", b"x").status == 403
    assert ocs(anna, "PUT", target, permissions=31, expireDate="2099-01-31")["expiration"] == "2099-01-31 00:00:00"
    assert ben.dav("PUT", "Shared with me/Team/file", b"x").status == 201
    ocs(anna, "DELETE", target)
    ocs(anna, "DELETE", target, status=404)
    assert ben.dav("GET", "Shared with me/Team/file").status == 404


def test_a_link_has_its_password_and_needs_the_header_of_ocs(anna):
    put(anna, "file")
    assert anna.request("POST", f"/ocs/v2.php/{SHARES}", "path=/file&shareType=3").status == 403
    ocs(anna, "POST", SHARES, status=400, path="/file", shareType=3, hideDownload="true")
    ocs(anna, "POST", SHARES, status=400, path="/file", shareType=4, shareWith="a@example.org")
    link = ocs(anna, "POST", SHARES, path="/file", shareType=3, password="correct horse")
    assert link["url"].endswith(f"/s/{link['token']}") and "correct horse" not in json.dumps(link)
    assert "file_id" not in anna.api("GET", f"links/{link['token']}")
    assert ocs(anna, "PUT", f"{SHARES}/{link['id']}", password="")["password"] is None
    assert anna.api("GET", f"links/{link['token']}")["name"] == "file"
    assert [item["id"] for item in ocs(anna, "GET", SHARES)] == [link["id"]]


# The desktop app's window


def test_the_default_permissions_enable_the_share_dialog_and_allow_only_viewing(anna, ben):
    default = ocs(anna, "GET", "cloud/capabilities")["capabilities"]["files_sharing"]["default_permissions"]
    put(anna, "a.txt")
    assert default & 16 and share(anna, "/a.txt", ben, default)["permissions"] == 1


def test_the_search_field_and_private_links_lead_to_the_web_page(anna, ben):
    folder = anna.create_folder("Reports")
    file = anna.put(folder, "Annual report.txt", b"text")
    share(anna, "/Reports/Annual report.txt", ben, 1)
    assert [provider["id"] for provider in ocs(anna, "GET", "search/providers")] == ["files"]
    body = f"<d:propfind {DECLARATIONS}><d:prop><oc:privatelink/></d:prop></d:propfind>"
    for user, term, parent, page in [
            (anna, "reports", "/", f"/drive/folder/{folder}"),
            (anna, "ann", "/Reports", f"/drive/folder/{folder}?view={file}"),
            (ben, "ann", "/Shared with me", f"/drive/shared?view={file}")]:
        found, = ocs(user, "GET", "search/providers/files/search", term=term)["entries"]
        assert (found["subline"], found["resourceUrl"]) == (parent, anna.login["CAIRN_URL"] + page)
        own, = resources(user.dav("PROPFIND", found["attributes"]["path"][1:], body, {"Depth": "0"})).values()
        assert own["privatelink"] == found["resourceUrl"]
    assert ocs(anna, "GET", "search/providers/files/search", term="nothing")["entries"] == []
