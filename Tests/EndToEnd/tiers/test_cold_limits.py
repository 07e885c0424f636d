"""What one user can make a gateway download from the cold store."""

import hashlib
import os
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.waiting import eventually
from tiers.test_cold import bucket, proxy, site  # noqa: F401


def slow_down(proxy, seconds):
    """Delays the downloads of objects, and returns the list that records them."""
    downloads = []

    def fault(method, target, forward):
        if method == "GET" and "?" not in target:
            downloads.append(target)
            time.sleep(seconds)
        return forward()

    proxy.fault = fault
    return downloads


def at_once(request, count=16):
    with ThreadPoolExecutor(count) as threads:
        return list(threads.map(request, range(count)))


def reader_of(site, item):
    ben = site.cluster.user("ben")
    site.user.api("POST", "shares", {"resource_id": item, "share_with": ["ben"], "permission": "read"})
    return ben


def test_concurrent_ranges_share_a_download(site, proxy):
    site.add().cool()
    downloads, path = slow_down(proxy, 2), f"files/{site.ids['random']}/download"
    parts = at_once(lambda start: site.user.api("GET", path, headers={"Range": f"bytes={start}-{start}"}))
    assert b"".join(parts) == site.contents["random"][:16]
    assert len(downloads) <= 2


def test_copies_need_quota_first_and_take_turns(site, proxy):
    ben = reader_of(site.add().cool(), site.ids["random"])
    downloads = slow_down(proxy, 2)

    def copy(number):
        return ben.api("POST", f"files/{site.ids['random']}/copy", {"name": str(number), "parent_folder_id": "root"})

    def set_quota(size):
        site.admin("user", "set", "ben", "--quota", size)
        eventually(has_space if size == "1GB" else lambda: not has_space())

    def has_space():
        """A drive learns of its new quota a moment later."""
        try:
            return ben.api("POST", "files/upload/init", {
                "name": os.urandom(4).hex(), "parent_folder_id": "root", "size": 300_000, "chunk_hashes": ["1" * 64]})
        except AssertionError as error:
            assert "quota_exceeded" in str(error)

    set_quota("100kB")
    with pytest.raises(AssertionError, match="quota_exceeded"):
        copy(0)
    assert downloads == []
    set_quota("1GB")
    at_once(copy)
    assert len(downloads) <= 2 and len(ben.names("root")) == 16


def test_a_slow_copy_takes_several_requests(site, proxy):
    anna = site.user
    folder = anna.create_folder("old")
    # The chunks of the longer file don't fit into one command.
    for count in 1, 3, 9:
        chunks = {hashlib.sha256(chunk).hexdigest(): chunk for chunk in map(os.urandom, [300_000] * count)}
        upload = anna.api("POST", "files/upload/init", {
            "name": str(count), "parent_folder_id": folder, "size": 300_000 * count,
            "chunk_hashes": list(chunks), "chunk_sizes": [300_000] * count})["upload_id"]
        for name, chunk in chunks.items():
            anna.api("PUT", f"files/upload/{upload}/chunks/{name}", chunk)
        anna.api("POST", "files/upload/complete", {"upload_id": upload})
    ben = reader_of(site.add().cool(), folder)
    downloads = slow_down(proxy, 1.1)
    path, body = f"files/{folder}/copy", {"parent_folder_id": "root"}
    while True:
        downloads.clear()
        answer = ben.api("POST", path, body)
        assert len(downloads) <= 2
        if not answer.get("token"):
            break
        path, body = "transfers/continue", {"token": answer["token"]}
    assert ben.hashes(answer["item"]["file_id"]) == anna.hashes(folder)
