"""The requests of Nextcloud's apps for Android and iOS. The answers are read as the apps read them."""

import json
import re
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

import pytest

from clients.test_nextcloud import DECLARATIONS, NAMESPACES, SHARES, assemble, ocs, put, share, term, upload_pieces, url
from harness.accounts import Account
from harness.cluster import Cluster
from harness.machine import FOLDER
from harness.waiting import eventually


def properties(user, path, names, depth="0"):
    body = f"<d:propfind {DECLARATIONS}><d:prop>{names}</d:prop></d:propfind>"
    return user.request("PROPFIND", url(user, "files", path), body, {"Depth": depth})


def as_ios(reply, tag):
    """iOS matches prefixes, and looks only at the first group of properties."""
    return [found and found[1] for response in reply.body.decode().split("<d:response>")[1:]
            for found in [re.search(f"<{tag}>(.*?)</{tag}>", response.split("</d:propstat>")[0])]]


@pytest.mark.smoke
def test_both_apps_share_a_link_and_mark_what_is_shared(anna, ben):
    for name in "a.txt", "b.txt", "c.txt":
        put(anna, name)
    asked = '<share-permissions xmlns="http://open-collaboration-services.org/ns"/>'
    assert as_ios(properties(anna, "a.txt", asked), "x1:share-permissions") == ["19"]
    link = ocs(anna, "POST", SHARES, path="/a.txt", shareType=3)
    assert share(anna, "/b.txt", ben, 19)["permissions"] == 19
    assert as_ios(properties(ben, "Shared with me/b.txt", asked), "x1:share-permissions") == ["3"]
    # Android asks for the new link again, and takes any share with a `url` for a link.
    assert anna.request("GET", f"/ocs/v2.php/{SHARES}/{link['id']}").xml.findtext("data/element/url") == link["url"]
    assert anna.request("GET", f"/ocs/v2.php/{SHARES}?path=/b.txt").xml.find("data/element/url") is None
    listing = properties(anna, "", "<nc:sharees/><oc:share-types/>", "1")
    assert as_ios(listing, "oc:share-type") == [None, "3", "0", None]
    assert [[kind.text for kind in response.iterfind(".//nc:sharees/nc:sharee/nc:type", NAMESPACES)]
            for response in listing.xml] == [[], ["3"], ["0"], []]
    ocs(anna, "PUT", f"{SHARES}/{link['id']}", status=400, note="This would be lost")


@pytest.mark.parametrize("zone", ["Z", "+00:53:28", "-04:56:02"])
def test_the_media_tab_of_ios_pages_through_all_years(anna, zone):
    names = [f"{number}.{extension}" for number, extension in enumerate("dng heif m4v 3gp jpg".split())]
    for name in [*names, ".hidden.jpg", "notes.txt"]:
        put(anna, name, Content_Type="application/octet-stream", X_OC_Mtime="1700000000")
    body = f"""<d:searchrequest {DECLARATIONS}><d:basicsearch><d:select><d:prop><d:displayname/></d:prop></d:select>
        <d:from><d:scope><d:href>/files/{anna.name}</d:href><d:depth>infinity</d:depth></d:scope></d:from><!-- Media -->
        <d:where><d:and><d:or>{term("like", "d:getcontenttype", "image/%")}{term("like", "d:getcontenttype", "video/%")}</d:or>
        {term("lte", "d:getlastmodified", f"4001-01-01T00:00:00{zone}")}{term("gte", "d:getlastmodified", f"0001-01-01T00:00:00{zone}")}
        </d:and></d:where><d:orderby><d:order><d:prop><d:getlastmodified/></d:prop><d:descending/></d:order>
        <d:order><d:prop><d:displayname/></d:prop><d:descending/></d:order></d:orderby>
        <d:limit><d:nresults>1000000</d:nresults></d:limit></d:basicsearch></d:searchrequest>"""
    pages = [anna.request("SEARCH", "/remote.php/dav", body, {
        "X-NC-Paginate": "true", "X-NC-Paginate-Count": 2, "X-NC-Paginate-Offset": offset}) for offset in (0, 2, 4)]
    assert [as_ios(page, "d:displayname") for page in pages] == [names[:2:-1], names[2:0:-1], names[:1]]
    assert pages[0].headers["X-NC-Paginate"] == "true"


def test_a_player_streams_without_credentials_until_the_app_logs_out(anna, ben):
    file = put(anna, "film.mp4", b"0123456789" * 10_000)
    other = anna.put("root", "other.mp4", b"other")
    ocs(ben, "POST", "apps/dav/api/v1/direct", status=404, fileId=file)
    target = urllib.parse.urlsplit(ocs(anna, "POST", "apps/dav/api/v1/direct", fileId=file)["url"]).path
    reply = anna.request("GET", target, headers={"Range": "bytes=0-1"}, node=2, signs_in=False)
    assert (reply.status, reply.headers["Content-Type"], reply.body) == (206, "video/mp4", b"01")
    assert anna.request("GET", target.replace(target.split("/")[3], other), signs_in=False).status == 403
    assert anna.request("PUT", target, b"x", signs_in=False).status == 404
    ocs(anna, "DELETE", "core/apppassword")
    assert anna.request("GET", target, signs_in=False).status == 401


def test_a_camera_upload_keeps_its_time_and_its_pair_and_makes_its_folders(anna):
    assert anna.dav("PUT", "Photos/2026/a.heic", b"x").status == 409
    assert anna.dav("PUT", "Shared with me/Revoked/a.heic", b"x", {"X-NC-WebDAV-Auto-Mkcol": "1"}).status == 409
    with ThreadPoolExecutor() as threads:
        photo, video = threads.map(lambda name: put(
            anna, f"Photos/2026/{name}", X_NC_WebDAV_Auto_Mkcol="1", X_OC_CTime="1700000000.123"), ["a.heic", "a.mov"])
    upload_pieces(anna, "1", {"1": b"piece"})
    assert assemble(anna, "1", "Photos/2026/b.mov", {"X-OC-Ctime": "1600000000"}).status == 201
    live = "nc:metadata-files-live-photo"
    for name, partner in ("a.mov", photo), ("a.heic", video), ("b.mov", photo), ("b.mov", ""):
        body = f"<d:propertyupdate {DECLARATIONS}><d:set><d:prop><{live}>{partner}</{live}></d:prop></d:set></d:propertyupdate>"
        assert b"200 OK" in anna.dav("PROPPATCH", f"Photos/2026/{name}", body).body
    listing = properties(anna, "Photos/2026", f"<nc:creation_time/><{live}/>", "1")
    assert as_ios(listing, "nc:creation_time")[1:] == ["1700000000", "1700000000", "1600000000"]
    assert as_ios(listing, live)[1:] == [str(int(video)), str(int(photo)), None]


def test_the_search_field_finds_content_and_the_server_is_not_outdated(anna):
    put(anna, "notes.txt", b"The lighthouse keeper")
    eventually(lambda: [entry["title"] for entry in ocs(
        anna, "GET", "search/providers/files/search", term="lighthouse")["entries"]] == ["notes.txt"])
    assert json.loads(anna.request("GET", "/status.php").body)["extendedSupport"]


def test_the_pages_of_a_search_go_beyond_the_limit_of_one_request(tmp_path):
    with Cluster(FOLDER / "pages") as site:
        site.run("up", 1)
        site.admin("settings", "set", "search.enabled", "false")
        user = Account(tmp_path, **site.variables)
        for start in range(0, 5_100, 850):
            user.put_many("root", {f"{number}.bin": b"x" for number in range(start, start + 850)})
        body = f"""<d:searchrequest {DECLARATIONS}><d:basicsearch><d:select><d:prop><d:getetag/></d:prop></d:select>
            <d:from><d:scope><d:href>/files/{user.name}</d:href></d:scope></d:from>
            <d:where>{term("eq", "oc:size", "1")}</d:where></d:basicsearch></d:searchrequest>"""
        headers = {"X-NC-Paginate": "true", "X-NC-Paginate-Count": 500, "X-NC-Paginate-Offset": 5_000}
        assert len(user.request("SEARCH", "/remote.php/dav", body, headers).xml) == 100
