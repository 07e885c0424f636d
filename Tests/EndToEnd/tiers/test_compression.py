"""Compression on the way to a node, and on its disk."""

import gzip
import hashlib
import os
import subprocess
from pathlib import Path

import pytest

from harness.machine import CAIRN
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
    command = [CAIRN, "put", "--compress", *(tmp_path / name for name in files), "/sent"]
    subprocess.run(command, check=True, env=os.environ | user.login | {"XDG_CONFIG_HOME": str(tmp_path)})
    assert user.hashes(folder) == {name: hashlib.sha256(content).hexdigest() for name, content in files.items()}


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


def test_the_scrub_compresses_replicas(start_cluster):
    cluster = start_cluster()
    user, content = cluster.user("ben"), text(12_000_000)
    file = user.put("root", "log", content, "application/octet-stream")
    cluster.admin("storage", "scrub", 1)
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
