"""The timeline of photos, a drive's language, and the feed as server-sent events."""

import http.client
import io
import json
import statistics
import time
import urllib.parse

import pytest
from PIL import Image

from harness.cluster import PORT, TLS, Cluster
from harness.machine import FOLDER, needs
from harness.waiting import eventually
from search.searcher import Searcher, names


def put_photos(user, folder, times):
    lines = [json.dumps({"name": f"{number} {moment}.png", "size": 1, "parent_folder_id": folder, "modified_at": moment,
                         "mime_type": "image/png"}).encode() + b"\nx" for number, moment in enumerate(times)]
    for start in range(0, len(lines), 1000):
        user.api("POST", "files/batch", b"".join(lines[start:start + 1000]))


def days(user, **parameters):
    found = []
    while True:
        page = user.api("GET", "photos?" + urllib.parse.urlencode(parameters))
        found += [item.get("taken_at", item["modified_at"])[:10] for item in page["items"]]
        if not page["cursor"]:
            return found
        parameters["cursor"] = page["cursor"]


@pytest.mark.smoke
@needs("bwrap", "vipsheader")
def test_a_photo_is_listed_by_the_date_it_was_taken():
    user, content, picture = Searcher(), io.BytesIO(), Image.new("RGB", (60, 40), "teal")
    exif = picture.getexif()
    exif[0x0112] = 6
    exif.get_ifd(0x8769)[0x9003] = "2018:05:04 10:00:00"
    picture.save(content, "JPEG", exif=exif)
    file = user.put("root", "IMG_1.jpg", content.getvalue(), "image/jpeg")
    put_photos(user, "root", ["2020-01-01T00:00:00Z"])
    user.api("GET", f"files/{file}/thumbnail")
    eventually(lambda: days(user) == ["2020-01-01", "2018-05-04"])
    item = user.api("GET", f"files/{file}")
    assert (item["width"], item["height"], item["taken_at"]) == (40, 60, "2018-05-04T10:00:00Z")


def test_the_timeline_merges_what_a_user_may_see_page_by_page():
    anna, ben = Searcher(), Searcher()
    album, private, trashed = (anna.create_folder(name) for name in ("Album", "Private", "Trashed"))
    shared = [f"2021-{month:02}-{day:02}" for month in range(1, 12, 2) for day in range(1, 29, 3)]
    own = [f"2021-{month:02}-{day:02}" for month in range(1, 12, 3) for day in range(1, 29, 2)]
    for user, folder, taken in (anna, album, shared), (ben, "root", own), (anna, private, ["2021-08-08"] * 30), (anna, trashed, ["2020-01-01"]):
        put_photos(user, folder, [f"{day}T00:00:00Z" for day in taken])
    anna.api("DELETE", f"files/{trashed}")
    grant = anna.share(album, ben)
    everything = sorted(shared + own, reverse=True)
    eventually(lambda: days(ben) == everything)
    for limit in 1, 7, 25:
        assert days(ben, limit=limit) == everything
        assert days(ben, limit=limit, order="asc", start="2021-07-01") == sorted(day for day in everything if day >= "2021-07")
        assert days(ben, limit=limit, start="2021-07-01") == [day for day in everything if day < "2021-07"]
        assert days(ben, limit=limit, order="monthly") == sorted({day[:7]: day for day in sorted(everything)}.values(), reverse=True)
    assert days(ben, folder_id=album) == sorted(shared, reverse=True)
    # Whether a full page has a cursor doesn't tell of photos that he can't see.
    assert ben.api("GET", f"photos?folder_id={album}&order=asc&limit={len(shared)}")["cursor"]
    assert days(anna)[-1] == "2021-01-01"
    anna.api("DELETE", f"shares/{grant['share_id']}")
    assert days(ben) == sorted(own, reverse=True)


def test_a_large_library_opens_and_jumps_as_fast_as_a_small_one():
    """Both have photos in each month of ten years. The requests are those of the web page."""
    # The thumbnails of so many photos would keep a shared cluster busy for the following tests.
    with Cluster(FOLDER / "library") as site:
        site.run("up", 1)
        for name in "thumbnails.pregenerate", "search.enabled":
            site.admin("settings", "set", name, "false")
        users = {count: Searcher(**site.variables) for count in (500, 50_000)}
        for count, user in users.items():
            seconds = [1_400_000_000 + number * 7919 % count * (315_000_000 // count) for number in range(count)]
            put_photos(user, user.create_folder("Camera"), [time.strftime("%FT%TZ", time.gmtime(moment)) for moment in seconds])
        for queries in ["order=desc", "order=monthly"], ["order=desc&start=2019-03-01"]:
            def duration(user):
                start = time.perf_counter()
                assert all(len(user.api("GET", f"photos?{query}&limit=200")["items"]) >= 120 for query in queries)
                return time.perf_counter() - start

            small, large = map(statistics.median, zip(*[[duration(user) for user in users.values()] for _ in range(41)]))
            print(f"{queries}: {small * 1000:.1f} ms with 500 photos, {large * 1000:.1f} ms with 50,000")
            assert large <= 1.5 * small


def test_each_drive_has_its_language():
    anna, ben = Searcher(), Searcher()
    anna.share(anna.put("root", "a.txt", "Die Rechnungen sind bezahlt.".encode()), ben)
    ben.put("root", "b.txt", b"The invoices are paid.")
    ben.find("Rechnungen")
    assert names(ben.search("Rechnung")) == []
    anna.api("PUT", "search/language", {"language": "german"})
    assert names(ben.find("Rechnung")) == ["a.txt"]
    assert names(ben.find("invoice")) == ["b.txt"]


def test_the_feed_is_served_as_server_sent_events_until_the_token_is_revoked():
    user = Searcher()
    token = user.api("POST", "me/tokens", {"name": "Events"})

    def events(**headers):
        connection = http.client.HTTPSConnection("127.0.0.1", PORT + 10, context=TLS, timeout=60)
        connection.request("GET", "/api/v1/sync/changes/stream", headers={"Authorization": f"Bearer {token['token']}", **headers})
        response = connection.getresponse()
        assert response.getheader("Content-Type") == "text/event-stream"
        try:
            while cursor := response.readline().decode().removeprefix("id: ").strip():
                yield cursor, [change["name"] for change in json.loads(response.readline().removeprefix(b"data: "))["changes"]]
                response.readline()
        except (OSError, http.client.IncompleteRead):
            return

    stream = events()
    cursor, _ = next(stream)
    user.create_folder("One")
    assert next(stream)[1] == ["One"]
    assert next(events(**{"Last-Event-ID": cursor}))[1] == ["One"]
    user.api("DELETE", f"me/tokens/{token['token_id']}")
    user.create_folder("Two")
    assert [name for _, changed in stream for name in changed] == []
