"""The cold tier, on real S3 stores and behind a proxy that makes them fail."""

import base64
import hashlib
import http.client
import json
import os
import re
import secrets
import shutil
import subprocess
import time

import pytest

from harness import stores
from harness.cluster import TLS
from harness.machine import CAIRN
from harness.proxy import Proxy, Response
from harness.stores import error
from harness.waiting import until_done

TEXT = b"a line that the store must never see\n"


class Site:
    """A cluster with three files, and a bucket for its cold store. Two of the files are large enough to move."""

    def __init__(self, cluster, bucket, endpoint=None):
        self.cluster, self.bucket, self.prefix, self.output = cluster, bucket, secrets.token_hex(4), ""
        self.options = bucket.options(self.prefix, endpoint)[1:]
        self.user = cluster.user("anna")
        self.contents = {"random": os.urandom(300_000), "text": TEXT * 8_000, "small": os.urandom(100_000)}
        self.ids = {name: self.put(name) for name in self.contents}

    def put(self, name):
        return self.user.put("root", name, self.contents[name], "application/octet-stream")

    def admin(self, *words, code=0):
        done = self.cluster.attempt(*words)
        output = done.stdout + done.stderr
        assert code in (None, done.returncode), output
        self.output += output
        return output

    def add(self):
        print(self.admin("cold", "add", *self.options))
        return self

    def json(self, *words):
        return json.loads(self.admin(*words, "--json", code=None))

    def wait(self, condition, *words):
        def check():
            assert condition(found := self.json(*words)), found
        until_done(check)

    def wait_for(self, state):
        self.wait(lambda status: status["state"] == state, "cold", "status")
        print(self.admin("cold", "status", code=None))

    def disk_bytes(self):
        tiers = self.json("storage", "tier", "list")
        return tiers["hot_bytes"] + tiers["warm_bytes"]

    def cool(self, left=256 << 10):
        """Moves the large chunks to the cold store. Later reads leave them on the disks."""
        self.admin("settings", "set", "tier.cold-after", "1s")
        self.wait(lambda tiers: tiers["hot_bytes"] + tiers["warm_bytes"] < left, "storage", "tier", "list", "--now")
        self.admin("settings", "set", "tier.cold-after", "1d")
        self.admin("storage", "tier", "list", "--now")
        return self

    def objects(self):
        return [key for key in self.bucket.keys(self.prefix + "/") if not key.endswith(("/marker", "/"))]

    def check_files(self, user=None):
        expected = {name: hashlib.sha256(content).hexdigest() for name, content in self.contents.items()}
        assert (user or self.user).hashes("root") == expected

    def warm(self, path):
        return json.loads(subprocess.check_output([CAIRN, "file", "warm", path, "--json"], env=os.environ | self.user.login))

    def remove(self):
        self.admin("cold", "remove")
        self.wait_for("none")
        assert self.objects() == []
        self.check_files()


@pytest.fixture
def bucket(request, tmp_path):
    with getattr(request, "param", stores.minio)(tmp_path) as started:
        yield started


@pytest.fixture
def proxy(bucket):
    with Proxy(bucket.endpoint) as started:
        yield started


@pytest.fixture
def site(start_cluster, bucket, proxy):
    return Site(start_cluster(), bucket, proxy.endpoint)


@pytest.mark.smoke
def test_files_move_to_another_cairn_and_back(start_cluster):
    bucket = stores.cairn_bucket(start_cluster())
    site = Site(start_cluster(**bucket.variables), bucket).add().cool()
    assert len(site.objects()) == 2
    assert site.warm("text") == {"files": 1, "warmed_bytes": len(site.contents["text"])}
    assert site.user.api("POST", "files/root/warm")["warmed_bytes"] == len(site.contents["random"])
    site.remove()


@pytest.mark.parametrize("bucket", [stores.minio, stores.garage], indirect=True)
def test_coded_files_go_cold_and_survive_a_restart_and_a_new_node(start_cluster, bucket):
    site = Site(start_cluster(3), bucket)
    site.contents["large"] = os.urandom(20 << 20)
    large = site.put("large")
    site.admin("storage", "coding", "set", "4+2", "--accept-less")
    site.admin("settings", "set", "tier.warm-after", "1s")
    site.wait(lambda tiers: tiers["warm_bytes"] > 19 << 20, "storage", "tier", "list", "--now")
    site.add().cool(left=360_000)
    count = len(site.objects())
    site.wait(lambda status: status["objects"] == count and status["bytes_stored"] < status["bytes"], "cold", "status")
    stored = bucket.objects(site.prefix)
    assert not any(TEXT in content or site.contents["random"][:32] in content for content in stored.values())
    assert hashlib.sha256(site.contents["random"]).hexdigest()[:16] not in "".join(stored)

    # Names that aren't Cairn's fill several pages of the listing, and are left alone.
    folder = f"{site.prefix}/{site.json('cold', 'status')['folder']}"
    foreign = [f"{folder}/{number * 3:03x}" for number in range(1100)]
    for key in foreign:
        bucket.request("PUT", key, b"")
    site.cluster.run("down")
    site.cluster.run("up", 4)
    site.wait(lambda status: status["healthy"], "status")
    result = site.json("cold", "verify")["verification"]
    assert (result["read"], result["lost"]) == (count, 0)
    assert site.disk_bytes() < 500_000
    part = site.user.api("GET", f"files/{large}/download", node=4, headers={"Range": "bytes=9000000-9000099"})
    assert part == site.contents["large"][9_000_000:9_000_100]
    site.admin("cold", "remove")
    site.wait_for("none")
    assert site.objects() == foreign
    site.check_files()


def test_a_read_brings_a_file_back_and_the_next_move_replaces_its_object(site):
    older = site.add().cool().objects()
    site.check_files()
    site.wait(lambda tiers: tiers["hot_bytes"] > 690_000, "storage", "tier", "list")
    assert site.objects() == older and site.warm("/") == {"files": 3, "warmed_bytes": 0}
    newer = site.cool().objects()
    assert len(newer) == 2 and not set(newer) & set(older)
    site.user.api("POST", f"files/{site.ids['random']}/copy", {"name": "copy", "parent_folder_id": "root"})
    site.contents["copy"] = site.contents["random"]
    site.check_files()


def without_objects(method, target, forward):
    response = forward()
    return Response(response.status, re.sub(rb"<Contents>.*</Contents>|<KeyCount>\d+</KeyCount>", b"", response.body))


def test_an_unfit_store_is_refused(site, proxy):
    site.admin("cold", "add", *site.options, "--dry-run")
    assert "needs no restore" in site.admin("cold", "add", *site.options, "--class", "GLACIER", code=64)
    assert proxy.requests == []
    for words, proxy.fault in {
        "doesn't list it": without_objects,
        "check the credentials": lambda *_: error(403, "AccessDenied"),
        "that was deleted": lambda method, target, forward: Response(204) if method == "DELETE" else forward(),
        "needs no restore": lambda method, target, forward:
            error(403, "InvalidObjectState") if method == "GET" and "?" not in target else forward(),
    }.items():
        assert words in site.admin("cold", "add", *site.options, code=1)
    site.wait_for("none")
    proxy.fault = None
    site.admin("cold", "add", *site.options, "--class", "REDUCED_REDUNDANCY")
    assert "already" in site.admin("cold", "add", *site.options, code=1)
    site.cool()
    assert site.bucket.request("GET", prefix=site.prefix).count(b"REDUCED_REDUNDANCY") == 2


def test_a_store_that_is_down_empty_or_slow_has_lost_nothing(site, proxy):
    user, own = site.user, stores.cairn_bucket(site.cluster)
    own.request("PUT", "file", os.urandom(300_000))
    site.admin("settings", "set", "tier.interval", "1s")
    objects = site.add().cool().objects()
    for proxy.fault in lambda *_: None, lambda *_: error(404, "NoSuchBucket"), without_objects:
        with pytest.raises(AssertionError, match="503.*cold_store_unavailable") as refusal:
            user.api("GET", f"files/{site.ids['random']}/download")
        assert "127.0.0.1" not in str(refusal.value)
        with pytest.raises(AssertionError, match="503.*ServiceUnavailable.*cold store"):
            own.request("GET", "file")
        token = user.api("POST", "me/tokens", {"name": secrets.token_hex(4)})["token"]
        dav = http.client.HTTPSConnection("127.0.0.1", user.port + 10, context=TLS)
        dav.request("GET", "/dav/random", headers={"Authorization": b"Basic " + base64.b64encode(f"anna:{token}".encode())})
        response = dav.getresponse()
        assert response.status == 503 and b"cold store" in response.read()
        assert user.api("GET", f"files/{site.ids['small']}/download") == site.contents["small"]
        site.wait_for("unavailable")
        assert "the cold store is unavailable" in site.admin("status", code=1)
    proxy.fault = lambda method, target, forward: time.sleep(2.5) or forward()
    site.wait_for("slow")
    assert "the cold store is slow" in site.admin("status", code=1)
    site.check_files()
    proxy.fault = None
    site.wait_for("healthy")
    assert site.objects() == objects


def test_replicas_stay_while_the_store_drops_or_refuses_writes(site, proxy):
    site.add().admin("settings", "set", "tier.interval", "1s")
    for words, response in {"doesn't list it": Response(200), "QuotaExceeded": error(403, "QuotaExceeded")}.items():
        proxy.fault = lambda method, target, forward: response if method == "PUT" else forward()
        site.admin("settings", "set", "tier.cold-after", "1s")
        site.wait(lambda status: words in str(status["problems"]), "cold", "status")
        site.check_files()
    proxy.fault = None
    site.cool().wait_for("healthy")


def test_a_lost_object_stops_the_moves_until_its_file_is_back(site):
    gone, damaged = site.add().cool().objects()
    site.bucket.request("DELETE", gone)
    site.bucket.request("PUT", damaged, site.bucket.request("GET", damaged)[:-1])
    assert "1 lost" in site.admin("cold", "verify", "--read-percent", 0, code=1)
    assert "2 lost" in site.admin("cold", "verify", code=1)
    site.wait_for("damaged")
    print(status := site.admin("status", code=1))
    assert "cold verify" in status
    assert hashlib.sha256(site.contents["random"]).hexdigest() in site.admin("storage", "status", code=1)
    assert site.admin("storage", "lost-file", "list", code=1) == "lost: anna: /random\nlost: anna: /text\n"
    for name in "random", "text":
        site.put(name)
    site.admin("settings", "set", "tier.cold-after", "1s")
    time.sleep(2)
    site.admin("storage", "tier", "list", "--now", code=None)
    assert site.objects() == [damaged]
    assert "1 repaired, 0 lost" in site.admin("cold", "verify")
    site.cool().wait_for("healthy")
    site.check_files()


def test_only_a_removal_that_is_stuck_can_be_forced(site, proxy):
    site.add().cool()
    assert "without --accept-loss" in site.admin("cold", "remove", "--accept-loss", code=1)
    proxy.fault = lambda method, target, forward: forward() if "?" in target else error(403, "AccessDenied")
    site.admin("cold", "remove")
    assert "readable data" in site.admin("cold", "remove", "--accept-loss", code=1)
    assert not site.json("cold", "remove", "--cancel")["removing"]
    proxy.fault = lambda *_: error(404, "NoSuchBucket")
    until_done(lambda: site.admin("cold", "remove"))
    until_done(lambda: site.admin("cold", "remove", "--accept-loss"))
    assert "permanently loses up to" in site.output
    site.wait_for("none")
    assert len(site.objects()) == 2


def test_new_credentials_are_tested_and_never_shown(start_cluster, tmp_path):
    provider = start_cluster()
    bucket = stores.cairn_bucket(provider)
    site = Site(start_cluster(**bucket.variables), bucket).add().cool()
    wrong = stores.Bucket(tmp_path, bucket.endpoint)
    assert "check the credentials" in site.admin("cold", "set-credentials", wrong.credentials, code=1)
    owner = provider.user("store")
    key = owner.api("POST", "me/access-keys", {"name": "New"})
    new = stores.Bucket(tmp_path, bucket.endpoint, key["access_key_id"], key["secret_access_key"])
    site.admin("cold", "set-credentials", new.credentials)
    old = next(token for token in owner.api("GET", "me/tokens")["items"] if token["name"] == "Backups")
    owner.api("DELETE", f"me/tokens/{old['token_id']}")
    until_done(site.check_files)
    assert "coldCredentialsChanged" in site.admin("audit", "list", "--json")
    site.json("status"), site.json("cold", "status")
    shown = site.output + (site.cluster.folder / "1/log").read_text()
    assert not any(secret in shown for secret in (bucket.secret, wrong.secret, new.secret))


def test_a_backup_has_the_cold_chunks_and_its_restore_has_no_cold_store(site, proxy, tmp_path):
    cluster, archive = site.add().cool().cluster, ["--backups", tmp_path / "archive"]
    proxy.fault = lambda *_: error(403, "AccessDenied")
    print(site.admin("backup", "create", *archive, "--new", code=1))
    proxy.fault = None
    site.admin("backup", "create", *archive, "--new")
    assert site.disk_bytes() == 100_000
    cluster.run("down")
    proxy.requests.clear()
    shutil.rmtree(cluster.data(1))
    restored = json.loads(cluster.admin("backup", "restore", *archive, "--data", cluster.data(1), "--json"))
    (cluster.folder / "token").write_text(restored["token"])
    cluster.run("up", 1)
    site.check_files(cluster.user("anna"))
    site.wait_for("none")
    assert proxy.requests == []


def test_locate_follows_a_chunk_through_the_tiers(start_cluster, bucket, proxy):
    site = Site(start_cluster(3), bucket, proxy.endpoint).add()
    locate = "chunk", "locate", hashlib.sha256(site.contents["random"]).hexdigest()
    site.admin("storage", "coding", "set", "4+2", "--accept-less")
    site.admin("settings", "set", "tier.warm-after", "1s")
    site.wait(lambda tiers: tiers["hot_bytes"] < 360_000, "storage", "tier", "list", "--now")
    site.wait(lambda found: sorted(f["node"] for f in found["fragments"] if f["has_fragment"]) == [1, 1, 2, 2, 3, 3], *locate)
    site.cluster.run("kill", 3)
    print(text := site.admin(*locate))
    assert "Found 4 of 6" in text and text.count("unreachable\n") == 3 and "cold store: none" in text
    site.cluster.run("up", 3)
    site.cool(left=360_000).wait(lambda found: found["cold_object"] == "present", *locate)
    proxy.fault = lambda *_: None
    assert site.json(*locate)["cold_object"] == "unavailable"


def test_a_removal_warns_of_a_store_that_is_down(site, proxy):
    site.add().cool().wait(lambda status: status["objects"] == 2, "cold", "status")
    assert "warning" not in site.admin("cold", "remove", "-n")
    proxy.fault = lambda *_: None
    print(plan := site.admin("cold", "remove", "-n"))
    assert "cold store is unavailable" in plan and re.search(r"would lose up to 5\d\d.* in 2 objects", plan)
    assert site.admin("storage", "lost-file", "list", "--check-all", code=1) == "unavailable: anna: /random\nunavailable: anna: /text\n"
    site.cluster.run("down")
    site.cluster.run("up", 1)
    site.wait_for("unavailable")
    assert "an unknown amount" in site.admin("cold", "remove", "-n")


def test_warming_names_the_store_that_is_down_or_slow(site, proxy):
    site.add().cool()
    for code, words, proxy.fault in (
        (1, "is unavailable", lambda *_: None),
        (0, "can take a while", lambda method, target, forward: time.sleep(3) or forward()),
    ):
        done = subprocess.run([CAIRN, "file", "warm", "random"], env=os.environ | site.user.login, capture_output=True, text=True)
        print(done.stderr)
        assert done.returncode == code and words in done.stderr and "cold store" in done.stderr.splitlines()[0]
