"""Data residency. Node 1 is in the default region, and is the gateway for all requests. Later nodes are in `eu`."""

import contextlib
import hashlib
import json
import os
import random
import re
import shutil
import subprocess
import sys
import time

import pytest

import stores
from local_cluster import ROOT, User, cluster as local

sys.path += [f"{ROOT}/Tests/Clients", f"{ROOT}/Tests/Search"]
from accounts import Account, needs
from documents import outcome, pdf
from searcher import eventually
from signer import Signer

# The scan ignores letter case, and a marker's ending, which the search index stems.
MARKER = re.compile(rb"zebrafinch([a-z]+?)marker")
HAS_RENDERERS = all(map(shutil.which, ["bwrap", "pdftotext", "vipsthumbnail"]))
BINARY = "application/octet-stream"


def marker(feature):
    return f"Zebrafinch{feature}Markers"


def content(feature, size=50_000):
    """Random bytes aren't compressed, so the marker stays visible."""
    return marker(feature).encode() + random.randbytes(size)


def files(folder):
    return [path for path in folder.rglob("*") if path.is_file()]


def found(folder):
    words = set()
    for path in files(folder):
        with contextlib.suppress(FileNotFoundError):
            words |= {word.decode() for word in MARKER.findall((bytes(path) + path.read_bytes().rstrip(b"\0")).lower())}
    return words


def ask(cluster, *words):
    """The JSON output of an admin command, whatever its exit code."""
    run = subprocess.run(
        [f"{ROOT}/cluster/local", "cairn", "admin", *map(str, words), "--json"], env=os.environ | cluster.variables,
        capture_output=True)
    assert run.stdout, run.stderr
    return json.loads(run.stdout)


def refused(text):
    return pytest.raises(AssertionError, match=text)


def in_eu(cluster):
    return cluster.variables | {"LOCAL_REGION": "eu"}


def download(user, file, node=1):
    return user.api("GET", f"files/{file}/download", node=node)


@pytest.fixture
def cluster(start_cluster):
    cluster = start_cluster()
    cluster.admin("settings", "set", "shard.settle-time", "1s")
    cluster.admin("region", "add", "eu")
    with refused("can't hold drives yet"):
        cluster.admin("user", "add", "early", "--region", "eu")
    local("up", "2", **in_eu(cluster))
    eventually(lambda: ask(cluster, "region", "list")[1]["state"] == "ready" or time.sleep(0.5))
    return cluster


@pytest.mark.smoke
def test_a_file_stays_in_its_region(cluster):
    eva, data = User("eva", **in_eu(cluster)), content("chunk")
    assert download(eva, eva.put("root", marker("name"), data, BINARY)) == data
    cluster.user("anna").put("root", "file", content("default"), BINARY)
    assert found(cluster.folder / "1") == {"default"}
    assert found(cluster.folder / "2") == {"name", "chunk"}


def test_no_feature_leaves_a_marker_on_a_foreign_disk(cluster, tmp_path):
    eva, ben = Account(tmp_path / "eva", **in_eu(cluster)), Account(tmp_path / "ben", **cluster.variables)
    # The first command of a restarted gateway must not go to the first shard.
    cluster.run("kill", 1)
    local("restart", "1", CAIRN_CACHE_DISK=str(cluster.folder / "1/cache"), CAIRN_CACHE_SIZE="1GB", **cluster.variables)
    folder = eva.create_folder(marker("folder"))
    shared = eva.create_folder(marker("outwards"))
    for item, user in (folder, User("emil", **in_eu(cluster))), (shared, ben):
        eva.api("POST", "shares", {"resource_id": item, "share_with": [user.name], "permission": "write"})
        eventually(lambda: user.api("GET", "shared-with-me")["items"])
    note = eva.put(shared, marker("name") + ".txt", marker("small").encode())
    eva.api("POST", f"files/{note}/comments", {"text": marker("comment")})
    data = content("editor", 5 << 20)
    file = ben.put(shared, "from-ben", data, BINARY)
    for _ in range(3):
        assert download(ben, file) == data
    for user in eva, ben:
        eventually(lambda: any("score" in hit for hit in user.api("GET", f"search?q={marker('small')}")["results"]))

    assert eva.dav("PUT", "dav", content("dav")).status == 201
    assert Signer(eva).request("PUT", "bucket").status == 200
    assert Signer(eva).request("PUT", "bucket/key", content("object")).status == 200
    (eva.home / "synced").mkdir()
    (eva.home / "synced/small").write_bytes(content("sync"))
    (eva.home / "synced/large").write_bytes(content("resumable", 9 << 20))
    eva.cairn("sync", "synced", "--remote", "/synced", "--once")
    anna = cluster.user("anna")
    team = anna.api("POST", "teams", {"name": "legal", "region": "eu"})
    anna.put(team["root_folder_id"], marker("team"), content("team"), BINARY)
    expected = set("folder outwards name small comment editor dav object sync resumable team".split())

    if HAS_RENDERERS:
        document = eva.put(shared, "a.pdf", pdf(f"This page has enough words to be no scan.\n{marker('pdf')}"), "application/pdf")
        outcome(eva, document)
        for path in "thumbnail", "pages/1", "pages/1/text":
            assert ben.api("GET", f"files/{document}/{path}")
        assert not files(cluster.data(1) / "pictures")
        assert eva.api("GET", f"files/{document}/thumbnail", node=2) and files(cluster.data(2) / "pictures")
        expected.add("pdf")

    assert found(cluster.folder / "1") == {"outwards"}
    assert found(cluster.folder / "2") == expected
    assert "small" in found(cluster.data(2) / "search")
    eventually(lambda: ask(cluster, "status")["healthy"])


def test_a_copy_sends_its_bytes_and_other_ways_out_are_refused(cluster, tmp_path):
    eva, ben = User("eva", **in_eu(cluster)), Account(tmp_path / "ben", **cluster.variables)
    shared = eva.create_folder("shared")
    eva.api("POST", "shares", {"resource_id": shared, "share_with": [ben.name], "permission": "write"})
    for feature, size in {"tiny": 10, "one": 50_000, "many": 20 << 20}.items():
        eva.put(shared, feature, content(feature, size), BINARY)
    answer = ben.api("POST", f"files/{shared}/copy", {"parent_folder_id": "root"})
    while answer.get("token"):
        answer = ben.api("POST", "transfers/continue", {"token": answer["token"]}, node=2)
    assert ben.hashes(answer.get("item", answer)["file_id"]) == eva.hashes(shared)
    assert found(cluster.data(1) / "chunks") == {"one", "many"}

    cluster.user("anna").api("POST", "teams", {"name": "legal", "region": "eu", "manager": ben.name})
    copy = {"x-amz-copy-source": "shared/many"}
    data = content("inwards")
    assert Signer(ben).request("PUT", "shared/many", data).status == 200
    eventually(lambda: ben.api("GET", "teams")["items"])
    assert Signer(ben).request("PUT", "team--legal/copy", headers=copy).status == 200
    assert Signer(ben).request("GET", "team--legal/copy").body == data

    destination = {"Destination": f"/remote.php/dav/files/{ben.name}/Shared%20with%20me/shared/pieces"}
    reply = ben.request("MKCOL", f"/remote.php/dav/uploads/{ben.name}/1", headers=destination)
    assert reply.status == 403 and b"another region" in reply.body
    field = b'--x\r\nContent-Disposition: form-data; name="%s"%s\r\n\r\n%s\r\n'
    form = field % (b"file", b'; filename="late"', data) + field % (b"parent_folder_id", b"", shared.encode()) + b"--x--\r\n"
    with refused("other_region"):
        ben.api("POST", "files/upload", form, headers={"Content-Type": "multipart/form-data; boundary=x"})
    for words in ("shard", "place", 2, "--on", 1), ("shard", "split", 2, "--to", 1), ("node", "replace", 2, "--by", 1):
        with refused("must stay in region 'eu'"):
            cluster.admin(*words)
    with refused("node of region eu"):
        cluster.admin("node", "drain", 2)


def test_a_region_grows_replaces_a_node_and_collects_only_its_garbage(cluster):
    cluster.admin("settings", "set", "gc.interval", "1m")
    eva, anna, data, both = User("eva", **in_eu(cluster)), cluster.user("anna"), content("kept"), content("both")
    kept, twin = eva.put("root", marker("name"), data, BINARY), anna.put("root", "twin", both, BINARY)
    eva.api("DELETE", f"files/{eva.put('root', 'twin', both, BINARY)}?permanent=true")
    cluster.admin("user", "purge", "eva", "--yes")
    local("up", "5", **in_eu(cluster))
    eventually(lambda: (shards := ask(cluster, "status")["shards"])["count"] == 3 and shards["settled"] or time.sleep(2))
    assert [shard["slots"] for shard in ask(cluster, "shard", "list")] == [3840, 128, 128]
    cluster.run("remove", 2)

    def is_condemned(chunk, region):
        replicas = ask(cluster, "chunk", "locate", hashlib.sha256(chunk).hexdigest(), "--region", region)["replicas"]
        return any(replica["condemned_until"] for replica in replicas if replica["is_owner"])

    eventually(lambda: is_condemned(both, "eu") or time.sleep(2))
    assert not is_condemned(both, "default") and not is_condemned(data, "eu")
    assert (download(eva, kept), download(anna, twin, node=3)) == (data, both)
    assert found(cluster.folder / "1") == {"both"}


@needs("minio")
def test_a_region_has_its_own_code_and_cold_store(cluster, tmp_path):
    local("up", "4", **in_eu(cluster))
    eva, data = User("eva", **in_eu(cluster)), content("tiers", 600_000)
    file = eva.put("root", "file", data, BINARY)
    cluster.user("anna").put("root", "file", content("default", 600_000), BINARY)

    def is_only(tier, region):
        tiers = ask(cluster, "storage", "tiers", "--now", "--region", region)
        return [name for name in ("hot", "warm", "cold") if tiers[f"{name}_bytes"]] == [tier] or time.sleep(1)

    cluster.admin("storage", "repair")
    cluster.admin("storage", "coding", "4+2", "--accept-less", "--region", "eu")
    with stores.minio(tmp_path) as bucket:
        cluster.admin("cold", "add", *bucket.options("eu")[1:], "--data-region", "eu")
        for tier in "warm", "cold":
            cluster.admin("settings", "set", f"tier.{tier}-after", "1s")
            eventually(lambda: is_only(tier, "eu"))
            assert download(eva, file) == data and is_only("hot", "default")
    assert found(cluster.folder / "1") == {"default"}


def test_each_region_has_its_own_archive_and_is_restored_alone(cluster, tmp_path):
    users = {"default": cluster.user("ben"), "eu": User("eva", **in_eu(cluster))}
    data = {region: content(region) for region in users}
    ids = {region: user.put("root", marker(region), data[region], BINARY) for region, user in users.items()}
    cluster.admin("backup", "create", "--backups", tmp_path / "default", "--new")
    for words in ["create"], ["schedule", "set"]:
        with refused("another region"):
            cluster.admin("backup", *words, "--backups", tmp_path / "default", "--data-region", "eu")
    cluster.admin("backup", "schedule", "set", "--backups", tmp_path / "eu", "--new", "--data-region", "eu")
    cluster.admin("backup", "schedule", "run", "--verify", "--data-region", "eu")
    cluster.run("down")
    shutil.rmtree(cluster.folder / "2")

    for region, user in users.items():
        cluster.admin("export", "--backups", tmp_path / region, "--to", tmp_path / f"{region}-files")
        assert found(tmp_path / region) == found(tmp_path / f"{region}-files") == {region}
        shutil.rmtree(cluster.data(1))
        restored = ask(cluster, "backup", "restore", "--backups", tmp_path / region, "--data", cluster.data(1))
        (cluster.folder / "token").write_text(restored["token"])
        cluster.run("up", 1)
        assert download(cluster.user(user.name), ids[region]) == data[region]
        other, = (other for other in users.values() if other is not user)
        assert ask(cluster, "user", "describe", other.name)["status"] == "disabled"
        cluster.admin("user", "enable", other.name)
        other = cluster.user(other.name)
        assert download(other, other.put("root", "new", data[region], BINARY)) == data[region]
        assert other.names("root") == ["new"]
        cluster.run("down")
