"""Folders with many listeners and readers."""

import contextlib
import json
import socket
import time
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.cluster import PORT, TLS
from harness.waiting import eventually
from teams.members import Member, admin_command


def share(owner, item, user, permission="read"):
    return owner.api("POST", "shares", {"resource_id": item, "share_with": [user.name], "permission": permission})


@pytest.fixture
def listen():
    def listen(user):
        stream = stack.enter_context(TLS.wrap_socket(socket.create_connection(("127.0.0.1", PORT + 10), 30)))
        stream.sendall(
            "GET /api/v1/events HTTP/1.1\r\nHost: cairn\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
            f"Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: {'A' * 22}==\r\n"
            f"Authorization: Bearer {user.token}\r\n\r\n".encode())
        assert b" 101 " in stream.recv(4096)
        return stream

    with contextlib.ExitStack() as stack:
        yield listen


def event(stream, seconds=10):
    stream.settimeout(seconds)
    with contextlib.suppress(TimeoutError):
        frame = stream.recv(4096)
        return "change" if b"change" in frame else "closed" if frame[:1] == b"\x88" else frame


def test_a_crowd_hears_only_of_what_it_may_see_and_only_while_logged_in(anna, ben, listen):
    carl, folder = Member(), anna.create_folder("news")
    for user in ben, carl:
        share(anna, folder, user)
        eventually(lambda: user.api("GET", "shared-with-me")["items"])
    early = listen(carl)
    eventually(lambda: event(early, 3) is None)  # the jobs of new drives cause events too
    crowd, leaver = [listen(ben) for _ in range(40)], listen(carl)
    cursor = ben.api("GET", f"sync/tree?folder={folder}")["cursor"]
    with ThreadPoolExecutor() as threads:
        poll = threads.submit(ben.api, "GET", f"sync/changes?folder={folder}&cursor={cursor}&wait=25")
        time.sleep(1)
        anna.create_folder("private")
        assert event(leaver, 2) is None and not poll.done()
        anna.create_folder("first", folder)
        assert {event(stream) for stream in crowd + [leaver]} == {"change"}
        assert [item["name"] for item in poll.result(10)["items"]] == ["first"]
    carl.api("POST", "logout")
    anna.create_folder("second", folder)
    assert {event(stream) for stream in crowd} == {"change"}
    assert event(leaver) == "closed"


@pytest.mark.smoke
def test_a_cached_page_follows_each_change_and_revocation_at_once(anna, ben):
    folder = anna.create_folder("news")
    files = [anna.create_folder(name, folder) for name in "abcd"]
    grant = share(anna, folder, ben)
    link = anna.api("POST", "shares/public", {"resource_id": folder})
    path = f"folders/{folder}/contents?limit=3"

    def as_guest(path):
        url = f"https://127.0.0.1:{PORT + 20}/api/v1/{path}&link={link['short_code']}"
        return json.load(urllib.request.urlopen(url, context=TLS))

    def check():
        for get in as_guest, lambda path: ben.api("GET", path, node=2):
            pages = [get(path) for _ in range(3)]
            uncached = get(path + "&page=1")
            assert all(page | {"cursor": uncached["cursor"], "page": 1} == uncached for page in pages)
            assert [item["name"] for item in get(f"{path}&cursor={pages[2]['cursor']}")["items"]] == ["d"]

    check()
    anna.api("PATCH", f"files/{files[0]}", {"name": "a2"})
    check()
    ben.api("PATCH", f"files/{files[1]}", {"starred": True})
    check()
    share(anna, files[2], ben, "none")
    check()
    for revoked in grant, link:
        anna.api("DELETE", f"shares/{revoked['share_id']}")
    assert ben.refusal("GET", path, node=2) == (404, "no_item")
    with pytest.raises(OSError, match="404"):
        as_guest(path)


def test_the_busiest_drive_is_listed(anna):
    def is_listed():
        for _ in range(200):
            anna.api("GET", "files/root")
        return anna.name in admin_command("shard", "top")

    eventually(is_listed)
