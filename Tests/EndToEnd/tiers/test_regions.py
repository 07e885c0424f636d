"""Data residency. Node 1 is in the default region, and is the gateway for all requests. Later nodes are in `eu`."""

import contextlib
import hashlib
import gzip
import json
import random
import re
import shutil

import pytest

from harness import stores
from harness.accounts import Account, hashes
from harness.cluster import User
from harness.documents import outcome, pdf
from harness.machine import has, needs
from harness.signer import Signer
from harness.waiting import eventually

# The scan ignores letter case, and a marker's ending, which the search index stems.
MARKER = re.compile(rb"zebrafinch([a-z]+?)marker")
HAS_RENDERERS = all(map(has, ["bwrap", "pdftotext", "vipsthumbnail"]))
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
    run = cluster.attempt(*words, "--json")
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
    cluster.admin("region", "create", "eu", "--yes")
    with refused("can't hold drives yet"):
        cluster.admin("user", "create", "early", "--region", "eu")
    cluster.run("up", "2", **in_eu(cluster))
    eventually(lambda: ask(cluster, "region", "list")[1]["state"] == "ready")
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
    cluster.run("restart", "1", CAIRN_CACHE_DISK=str(cluster.folder / "1/cache"), CAIRN_CACHE_SIZE="1GB")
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
        eventually(lambda: any(hit["score"] is not None for hit in user.api("GET", f"search?q={marker('small')}")["results"]))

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
    cluster.run("up", "5", **in_eu(cluster))
    eventually(lambda: (shards := ask(cluster, "status")["shards"])["count"] == 3 and shards["settled"])
    assert [shard["slots"] for shard in ask(cluster, "shard", "list")] == [3840, 128, 128]
    cluster.run("remove", 2)

    def is_condemned(chunk, region):
        replicas = ask(cluster, "chunk", "locate", hashlib.sha256(chunk).hexdigest(), "--region", region)["replicas"]
        return any(replica["condemned_until"] for replica in replicas if replica["is_owner"])

    eventually(lambda: is_condemned(both, "eu"))
    assert not is_condemned(both, "default") and not is_condemned(data, "eu")
    assert (download(eva, kept), download(anna, twin, node=3)) == (data, both)
    assert found(cluster.folder / "1") == {"both"}


@needs("minio")
def test_a_region_has_its_own_code_and_cold_store(cluster, tmp_path):
    cluster.run("up", "4", **in_eu(cluster))
    eva, data = User("eva", **in_eu(cluster)), content("tiers", 600_000)
    file = eva.put("root", "file", data, BINARY)
    cluster.user("anna").put("root", "file", content("default", 600_000), BINARY)

    def is_only(tier, region):
        tiers = ask(cluster, "storage", "tier", "list", "--now", "--region", region)
        return [name for name in ("hot", "warm", "cold") if tiers[f"{name}_bytes"]] == [tier]

    cluster.admin("storage", "repair")
    cluster.admin("storage", "coding", "set", "4+2", "--accept-less", "--region", "eu")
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
        cluster.admin("backup", "export", "--backups", tmp_path / region, "--to", tmp_path / f"{region}-files")
        assert found(tmp_path / region) == found(tmp_path / f"{region}-files") == {region}
        shutil.rmtree(cluster.data(1))
        restored = ask(cluster, "backup", "restore", "--backups", tmp_path / region, "--data", cluster.data(1))
        (cluster.folder / "token").write_text(restored["token"])
        cluster.run("up", 1)
        assert download(cluster.user(user.name), ids[region]) == data[region]
        other, = (other for other in users.values() if other is not user)
        assert ask(cluster, "user", "show", other.name)["status"] == "disabled"
        cluster.admin("user", "enable", other.name)
        other = cluster.user(other.name)
        assert download(other, other.put("root", "new", data[region], BINARY)) == data[region]
        assert other.names("root") == ["new"]
        cluster.run("down")


@pytest.mark.parametrize("kept, other, way", [("default", "eu", "restore"), ("eu", "default", "promote")])
def test_sync_clients_do_not_refill_other_regions_drives_after_a_restore(cluster, tmp_path, kept, other, way):
    user = Account(tmp_path / "home", **(in_eu(cluster) if other == "eu" else cluster.variables))
    cluster.admin("user", "set", user.name, "--administrator", "--quota", "1GB")
    cluster.admin("settings", "set", "teams.restore-time", "1s")
    roots = {
        name: user.api("POST", "teams", {"name": name, "region": region})["root_folder_id"]
        for name, region in {"legal": other, "unwanted": other, "local": kept}.items()}
    remotes = {"own": "/", "legal": "team:legal"}

    def sync(name):
        return user.cairn("sync", name, "--remote", remotes[name], "--once", check=False)

    for name in remotes:
        (user.home / name).mkdir()
        (user.home / name / "small").write_bytes(content(name, 10))
        (user.home / name / "large").write_bytes(content("large", 600_000))
        assert sync(name).returncode == 0
    before = {name: hashes(user.home / name) for name in remotes}
    cluster.admin("backup", "create", "--backups", tmp_path / "archive", "--new", "--data-region", kept)
    cluster.run("down")
    shutil.rmtree(cluster.folder / "2")
    shutil.rmtree(cluster.data(1))
    places = "--backups", tmp_path / "archive", "--data", cluster.data(1)
    if way == "promote":
        user.cairn("admin", "standby", "follow", "--once", *places)
    output = user.cairn(*(["admin", "standby", "promote", "--yes"] if way == "promote" else ["admin", "backup", "restore"]), *places).stdout
    (cluster.folder / "token").write_text(re.search("CAIRN_ADMIN_TOKEN=(.*)", output)[1])
    cluster.run("up", 1)
    session = cluster.user(user.name)
    user.environment |= session.login

    # Once this team has expired, the leader has checked all accounts.
    session.api("DELETE", "teams/unwanted")
    eventually(lambda: cluster.admin("settings", "set", "account.quota", f"{random.randrange(10, 999)}GB")
               and "unwanted" not in user.cairn("team", "list", "--all").stdout)
    for name in [*remotes] * 2:
        assert sync(name).returncode != 0
        assert hashes(user.home / name) == before[name]
    assert not session.names("root") and not found(cluster.folder / "1")
    assert ask(cluster, "user", "show", "team:legal")["status"] == "active"
    session.put(roots["local"], "new", b"new")
    assert not session.api("GET", "search?q=small")["results"]
    assert "legal" not in user.cairn("team", "list").stdout
    assert "team:local" not in output and ("anna has" in output) == (other == "default")

    user.cairn(*re.search("team:legal is closed: `cairn (.*)`", output)[1].split())
    cluster.admin(*re.search(f"{user.name} has a quota of 0: `cairn admin (.*)`", output)[1].split())
    eventually(lambda: "cairn sync confirm" in sync("legal").stdout)
    assert not session.names(roots["legal"])
    user.cairn("sync", "confirm", "legal")
    for name, root in ("own", "root"), ("legal", roots["legal"]):
        eventually(lambda: sync(name).returncode == 0)
        assert session.hashes(root) == hashes(user.home / name) == before[name]


def test_commands_say_which_regions_a_backup_leaves_out(cluster, tmp_path):
    archive = "--backups", tmp_path / "archive"
    store = "s3://cold/eu", "--endpoint", "http://127.0.0.1:1", "--credentials", "/dev/null"
    for words in ("backup", "create", *archive), ("backup", "schedule", "set", *archive), ("cold", "add", *store):
        with refused("--data-region eu or --data-region default"):
            cluster.admin(*words, "--region", "eu")
    cluster.admin("backup", "create", *archive, "--new", "--region", "eu", "--data-region", "default")
    for words in ("backup", "verify"), ("backup", "restore", "-n", "--data", tmp_path / "new"), ("backup", "export", "--to", tmp_path / "out"):
        run = cluster.attempt(*words, *archive)
        assert run.returncode == 0 and "only the drives of region default, and none of: eu." in run.stderr
    for words in ("backup", "schedule", "set", *archive), ("backup", "schedule", "run"), ("cold", "status"):
        assert "leaves out region eu" in cluster.attempt(*words).stderr
    assert "region eu: no scheduled backup" in cluster.attempt("status").stdout
    for node in 1, 2:
        backups = cluster.user("anna").api("GET", "admin/status", node=node)["region_backups"]
        assert backups["default"]["destination"] and backups["eu"]["state"] == "off"


def test_a_region_that_is_down_holds_up_no_other_account(cluster):
    # Accounts are settled in the order of their numbers, which begin with their region's.
    in_us = cluster.variables | {"LOCAL_REGION": "us"}
    cluster.admin("region", "create", "us", "--yes")
    cluster.run("add", "3", **in_us)
    eventually(lambda: ask(cluster, "region", "list")[2]["state"] == "ready")
    eva, uma = User("eva", **in_eu(cluster)), User("uma", **in_us)
    for user in eva, uma:
        user.put("root", "a", b"a")

    def has_quota(user):
        return user.api("GET", "me")["quota"]["total"] == 5_000_000

    def is_failing():
        return any(re.search(r'background_failures{task="applying accounts to drives"} [1-9]', cluster.metrics(node))
                   for node in (1, 3))

    cluster.run("kill", 2)
    cluster.admin("settings", "set", "account.quota", "5000000")
    eventually(lambda: has_quota(uma))
    eventually(is_failing)
    cluster.run("restart", 2)
    eventually(lambda: has_quota(eva) and not is_failing())


def test_account_numbers_survive_a_parser_with_floating_point(cluster):
    account = User("eva", **in_eu(cluster)).api("GET", "me")["user_id"]
    for words in ("user", "list"), ("user", "show", "eva"), ("audit", "list"):
        numbers, text = [], cluster.attempt(*words, "--json").stdout
        json.loads(text, parse_int=numbers.append)
        assert f'"{account}"' in text and max(map(int, numbers), default=0) < 2**53
    assert [user["name"] for user in ask(cluster, "user", "list") if user["region"] == "eu"] == ["eva"]


def test_the_status_names_the_sites_that_the_cluster_depends_on(cluster):
    assert "can't be renamed" in cluster.attempt("region", "create", "typo", "--dry-run").stdout
    cluster.admin("region", "create", "typo", "--yes")
    with refused("is already used; choose"):
        cluster.admin("region", "create", "typo", "--yes")
    cluster.run("up", "3")
    cluster.admin("node", "set", 1, "--zone", "rome")
    cluster.admin("raft", "prefer-zone", 1, "rome")
    for node, zone in (1, "bern"), (2, "oslo"), (3, "oslo"):
        cluster.admin("node", "set", node, "--zone", zone, "--accept-less")
    eventually(lambda: len(ask(cluster, "status")["groups"][0]["voters"]) == 3)
    cluster.run("kill", 2)
    text = cluster.attempt("status").stdout
    assert re.findall("stops without (.*?),", text) == ["zone oslo", "region default"]
    assert re.search("node-2 .* oslo +eu", text) and "prefers zone rome" in text
    assert "Region eu: degraded" in text and "Region typo: unused" in text and "--region typo" not in text


@pytest.mark.parametrize("is_lost", [pytest.param(True, marks=pytest.mark.smoke), False])
def test_lists_do_without_a_failed_region_and_an_emptied_one_is_deleted(cluster, tmp_path, is_lost):
    def starred():
        response = anna.request("GET", "/api/v1/starred", headers={"Authorization": f"Bearer {anna.token}", "Accept-Encoding": "gzip"})
        body = gzip.decompress(response.body) if response.headers.get("Content-Encoding") else response.body
        return sorted(item["name"] for item in json.loads(body).get("items", [])), response.headers.get("Cairn-Partial")

    # The control group keeps its quorum without the region's node.
    cluster.run("add", "3")
    eventually(lambda: len(ask(cluster, "raft", "list")[0]["voters"]) == 3)
    anna, eva = Account(tmp_path / "anna", **cluster.variables), User("eva", **in_eu(cluster))
    own, foreign = anna.put("root", "own report", b"a"), eva.put("root", "foreign report", b"b")
    eva.api("POST", "shares", {"resource_id": foreign, "share_with": [anna.name]})
    for file in own, foreign:
        anna.api("PATCH", f"files/{file}", {"starred": True})
    eventually(lambda: starred() == (["foreign report", "own report"], None))
    if is_lost:
        cluster.run("kill", 2)
        eventually(lambda: starred() == (["own report"], "region_unavailable"))
        assert [hit["name"] for hit in anna.api("GET", "search?q=report")["results"]] == ["own report"]
        assert anna.api("GET", "recent")["items"] and anna.api("GET", "trash/shared")["items"] == []
        assert [user["used"] for user in ask(cluster, "user", "list") if user["name"] == "eva"] == [None]

    with refused("the drive of 'eva'"):
        cluster.admin("region", "delete", "eu", "--yes")
    cluster.admin("user", "delete", "eva", "--yes")
    shards = [shard["shard"] for shard in ask(cluster, "shard", "list")]
    cluster.admin("region", "delete", "eu", "--dry-run")
    assert [shard["shard"] for shard in ask(cluster, "shard", "list")] == shards
    advice = cluster.admin("region", "delete", "eu", "--yes")
    cluster.admin(*advice.split("cairn admin")[1].split(), "--accept-less")
    eventually(lambda: starred() == (["own report"], None) and ask(cluster, "status")["healthy"])
    with refused("404"):
        download(anna, foreign)
    assert "No problems" in cluster.admin("check")
    # New accounts land in the region's former slots too, and its name is free.
    for number in range(48):
        cluster.admin("user", "create", f"later{number}")
    assert {user["used"] for user in ask(cluster, "user", "list") if user["name"].startswith("later")} == {0}
    cluster.admin("region", "create", "eu", "--yes")
