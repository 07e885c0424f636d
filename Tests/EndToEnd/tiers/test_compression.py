"""Compression on the way to a node, and on its disk."""

import gzip
import hashlib
import json
import os
import subprocess
from pathlib import Path

import pytest

from harness.machine import CAIRN
from harness.proxy import unzstd
from harness.waiting import eventually


def text(byte_count):
    return os.urandom(byte_count // 2).hex().encode()


def declare(user, name, chunks):
    hashes, sizes = [hashlib.sha256(chunk).hexdigest() for chunk in chunks], list(map(len, chunks))
    fields = {"name": name, "size": sum(sizes), "chunk_hashes": hashes, "chunk_sizes": sizes}
    return user.api("POST", "files/upload/init", fields)["upload_id"], hashes


def stored_bytes(cluster, node):
    """Counts the bytes of a node's volumes, without holes and preallocated space."""
    contents = (path.read_bytes() for path in cluster.data(node).rglob("*.volume"))
    return sum(len(content) - content.count(0) for content in contents)


@pytest.mark.smoke
def test_chunk_routes_take_and_give_compressed_bodies(start_cluster, tmp_path):
    user = start_cluster().user("ben")
    chunks = [text(2_000_000), os.urandom(700_000), text(70_000)]
    upload, hashes = declare(user, "mixed", chunks)

    def send(path, body, encoding="gzip"):
        user.api("PUT", f"files/upload/{upload}/{path}", body, headers={"Content-Encoding": encoding})

    last = f"chunks/{hashes[2]}"
    wrong = [gzip.compress(content) for content in (chunks[2] + b"x", chunks[2][1:], bytes(30_000_000))]
    for body in *wrong, gzip.compress(chunks[2])[:-1], chunks[2], b"":
        with pytest.raises(AssertionError, match="400.*bad_encoding"):
            send(last, body)
    with pytest.raises(AssertionError, match="checksum_mismatch"):
        send(last, gzip.compress(text(70_000)))
    for encoding in "br", "gzip, gzip":
        with pytest.raises(AssertionError, match="415"):
            send(last, b"x", encoding)
    send(last, gzip.compress(chunks[2]))
    send("pages/0/chunks?count=2", gzip.compress(chunks[0] + chunks[1]))
    file = user.api("POST", "files/upload/complete", {"upload_id": upload})["file_id"]
    assert user.api("GET", f"files/{file}/download") == b"".join(chunks)

    def fetch(offset, encodings):
        return user.api("GET", f"files/{file}/chunks/{offset}", headers={"Accept-Encoding": encodings})

    assert gzip.decompress(fetch(0, "gzip")) == chunks[0] == fetch(0, "gzip;q=0")
    assert fetch(2_000_000, "zstd") == chunks[1]
    frame = fetch(0, "gzip, zstd")
    assert len(frame) < 1_200_000
    upload, hashes = declare(user, "again", chunks[:1])
    send(f"chunks/{hashes[0]}", frame, "zstd")

    files = {"small": text(100), "medium": text(100_000), "large": text(9_000_000), "random": os.urandom(300_000)}
    folder = user.create_folder("sent")
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    command = [CAIRN, "put", *(tmp_path / name for name in files), "/sent"]
    subprocess.run(command, check=True, env=os.environ | user.login | {"XDG_CONFIG_HOME": str(tmp_path)})
    assert user.hashes(folder) == {name: hashlib.sha256(content).hexdigest() for name, content in files.items()}


@pytest.mark.smoke
def test_batches_and_listings_are_compressed_but_nothing_with_a_credential(start_cluster):
    user, accepted = start_cluster().user("ben"), {"Accept-Encoding": "zstd"}
    secret = text(4_000)
    lines = [{"name": "folder", "type": "folder", "size": 0}, {"name": "folder", "type": "folder", "size": 0}]
    contents = [("a", secret), ("b", secret), ("twice", text(20_000)), ("c", text(20_000)), ("twice", b"2" * 20_000)]
    body = b"".join(json.dumps(line).encode() + b"\n" for line in lines) + b"".join(
        json.dumps({"name": name, "size": len(content)}).encode() + b"\n" + content for name, content in contents)

    def send(body):
        return user.api("POST", "files/batch", body, headers={"Content-Encoding": "gzip", "Prefer": "return=minimal"})

    for wrong in gzip.compress(body + bytes(9 << 20)), gzip.compress(body)[:-1], body:
        with pytest.raises(AssertionError, match="400.*bad_encoding"):
            send(wrong)
    with pytest.raises(AssertionError, match="400.*bad_batch"):
        send(gzip.compress(json.dumps({"size": 0, "x": [0] * 4_000}).encode() + b"\n"))
    made, refused, *files = send(gzip.compress(body))["results"]
    assert refused["error"]["code"] == "name_taken" and user.items(made["file_id"]) == []
    assert [(*file,) for file in files] == [("name", "file_id", "checksum")] * 5
    assert user.hashes("root") == {"folder/": None} | {name: hashlib.sha256(data).hexdigest() for name, data in contents}

    def raw(method, path, body=None):
        connection = next(iter(user.connections.values()))
        connection.request(method, f"/api/v1/{path}", body, accepted | {"Authorization": f"Bearer {user.token}"})
        response = connection.getresponse()
        return response.getheader("Content-Encoding"), response.read()

    # One file can't serve to guess another: equal files take twice the bytes of one.
    ranges = [{"id": file["file_id"], "version": 1, "size": 4_000} for file in files[:2]]
    (_, one), (encoding, both) = (raw("POST", "files/fetch", json.dumps({"ranges": ranges[:n]})) for n in (1, 2))
    assert encoding == "zstd" and len(both) == 2 * len(one) < 5_000 and unzstd(both)[6:4_006] == secret

    user.put_many(made["file_id"], {f"file {n}": b"x" for n in range(30)})
    for item in user.items(made["file_id"]):
        user.api("POST", "shares/public", {"resource_id": item["file_id"]})
    assert raw("GET", f"folders/{made['file_id']}/contents")[0] == "zstd"
    encoding, links = raw("GET", "shared-by-me")
    assert encoding is None and len(links) > 4_096


def test_hostile_bodies_cannot_use_old_zstd_formats(start_cluster):
    user = start_cluster().user("ben")
    upload, [chunk] = declare(user, "old", [b"x" * 20_000])
    frame = bytes.fromhex("27b52ffd 0058 404e20") + b"x" * 20_000 + bytes.fromhex("c00000")  # zstd 0.7
    with pytest.raises(AssertionError, match="400.*bad_encoding"):
        user.api("PUT", f"files/upload/{upload}/chunks/{chunk}", frame, headers={"Content-Encoding": "zstd"})


def test_hostile_bodies_leave_the_hashing_threads_free(start_cluster):
    cluster = start_cluster()
    user, empty = cluster.user("ben"), gzip.compress(b"")
    upload, [chunk] = declare(user, "slow", [bytes(1 << 20)])
    body = empty[:10] + bytes.fromhex("0208208000") * 200_000 + empty[10:]  # 800,000 empty blocks
    with pytest.raises(AssertionError, match="400.*bad_encoding"):
        user.api("PUT", f"files/upload/{upload}/chunks/{chunk}", body, headers={"Content-Encoding": "gzip"})
    pid = int((cluster.folder / "1/pid").read_text())
    threads = [path.read_text().split() for path in Path(f"/proc/{pid}/task").glob("*/stat")]
    assert max(int(fields[13]) for fields in threads if "hashing" in fields[1]) < 3  # ticks of user time


@pytest.mark.parametrize("encoding", ["gzip", "zstd"])
def test_a_body_of_countless_empty_blocks_is_refused(start_cluster, encoding):
    user, content = start_cluster().user("ben"), bytes(4 << 20)
    upload, [chunk] = declare(user, "slow", [content])
    if encoding == "gzip":
        body = gzip.compress(content)
        body = body[:10] + bytes.fromhex("0208208000") * 800_000 + body[10:]
    else:
        zeros = bytes.fromhex("02001000") * 31 + bytes.fromhex("03001000")  # 128 KiB each
        body = bytes.fromhex("28b52ffd 0058") + bytes(3) * 100_000 + zeros
    with pytest.raises(AssertionError, match="400.*bad_encoding"):
        user.api("PUT", f"files/upload/{upload}/chunks/{chunk}", body, headers={"Content-Encoding": encoding})


@pytest.mark.parametrize("restarts", [False, True])
def test_replicas_are_compressed_soon_or_else_by_the_scrub(start_cluster, restarts):
    cluster = start_cluster()
    user, content = cluster.user("ben"), text(12_000_000)
    if restarts:
        for _ in range(20):  # A busy node leaves the compression for later.
            user.api("GET", "me")
    else:
        cluster.admin("storage", "scrub", 1)  # The next one is a minute away.
    file = user.put("root", "log", content, "application/octet-stream")
    if restarts:
        cluster.kill_and_restart(1)
        cluster.admin("storage", "scrub", 1)
    else:
        eventually(lambda: stored_bytes(cluster, 1) < 0.6 * len(content), 30)
    for _ in range(2):
        assert stored_bytes(cluster, 1) < 0.6 * len(content)
        part = user.api("GET", f"files/{file}/download", headers={"Range": "bytes=4100000-4299999"})
        assert part == content[4_100_000:4_300_000]
        assert user.api("GET", f"files/{file}/download") == content
        cluster.run("kill", 1)
        cluster.run("restart", 1)


def test_data_fragments_are_compressed_when_written(start_cluster):
    cluster = start_cluster(3)
    user, content = cluster.user("ben"), text(12_000_000)
    file = user.put("root", "log", content, "application/octet-stream")
    cluster.admin("settings", "set", "tier.warm-after", "1s")
    cluster.admin("storage", "coding", "set", "4+2", "--accept-less")
    eventually(lambda: cluster.admin("storage", "tier", "list", "--now")
               and sum(stored_bytes(cluster, node) for node in (1, 2, 3)) <= 1.15 * len(content))
    cluster.run("kill", 3)
    assert user.api("GET", f"files/{file}/download") == content
