"""Archives of backups in folders and in real S3 stores, plain and encrypted."""

import email.utils
import hashlib
import json
import os
import random
import re
import shutil
import signal
import subprocess
import threading
import time
import uuid

import pytest

from harness import stores
from harness.cluster import Cluster
from harness.machine import CAIRN, temporary_folder
from harness.proxy import Proxy, Response
from harness.stores import error

MARKER = "aubergine-ledger"


def cairn(*words, variables={}, code=0):
    done = subprocess.run(
        [CAIRN, *map(str, words)], capture_output=True, text=True, env=os.environ | variables, timeout=900)
    assert done.returncode == code, done.stdout + done.stderr
    return done


def new_key(path):
    cairn("admin", "key", "create", path)
    return path


class Site:
    """A cluster with one user, and the hashes of that user's files."""

    def __init__(self, cluster):
        self.cluster, self.anna, self.hashes = cluster, cluster.user("anna"), {}
        self.variables = {"CAIRN_ADDRESS": f"127.0.0.1:{self.anna.port + 12}",
                          "CAIRN_ADMIN_TOKEN": (cluster.folder / "token").read_text().strip()}

    def save(self, *sizes):
        for size in sizes:
            name = f"{MARKER}-{len(self.hashes)}"
            content = MARKER.encode() + random.randbytes(size)
            self.anna.put("root", name, content, "application/octet-stream")
            self.hashes[name] = hashlib.sha256(content).hexdigest()


class Archive:
    def __init__(self, site, options, variables={}):
        self.site, self.options, self.variables = site, options, site.variables | variables

    def run(self, *words, code=0):
        # A short timeout also shortens the pauses between the attempts of a command that will fail.
        timeout = ["--store-timeout", "5s"] * (code != 0)
        return cairn("admin", "backup", *words, *self.options, *timeout, variables=self.variables, code=code)

    def json(self, *words):
        return json.loads(self.run(*words, "--json").stdout)

    def fails(self, *words):
        return self.run(*words, code=1).stderr

    def names(self):
        return [backup["backup"] for backup in self.json("list")]

    def require_all_files(self, folder):
        cairn("admin", "backup", "export", "--to", folder, *self.options, variables=self.variables)
        found = {path.name: hashlib.sha256(path.read_bytes()).hexdigest() for path in (folder / "anna").iterdir()}
        assert found == self.site.hashes


@pytest.fixture(scope="module")
def site(single_node):
    site = Site(single_node)
    site.save(100, 40_000, 5_000_000)
    return site


@pytest.fixture(scope="module")
def minio():
    with temporary_folder() as folder, stores.minio(folder) as bucket:
        yield bucket


@pytest.fixture(scope="module")
def garage():
    with temporary_folder() as folder, stores.garage(folder) as bucket:
        yield bucket


@pytest.fixture
def proxy(minio):
    with Proxy(minio.endpoint) as proxy:
        yield proxy


@pytest.fixture
def remote(site, minio, proxy, tmp_path):
    """An encrypted archive behind the proxy, with one backup. The site has a newer file."""
    prefix = uuid.uuid4().hex
    archive = Archive(site, [*minio.options(prefix, proxy.endpoint), "--key-file", new_key(tmp_path / "key")])
    archive.run("create", "--new")
    site.save(30_000)
    archive.keys = lambda folder: set(minio.keys(f"{prefix}/{folder}/"))
    archive.prefix = prefix
    return archive


def reveals(objects, site):
    """Whether names or contents have the marker, or the hash of a file's only chunk."""
    text = b"".join(name.encode() + content for name, content in objects.items())
    return any(word.encode() in text for word in (MARKER, *site.hashes.values()))


@pytest.mark.smoke
def test_an_encrypted_backup_goes_to_another_cluster_and_comes_back(site, start_cluster, tmp_path):
    bucket = stores.cairn_bucket(start_cluster())
    archive = Archive(site, [*bucket.options("site"), "--key-file", new_key(tmp_path / "key")], bucket.variables)
    archive.run("create", "--new")
    archive.require_all_files(tmp_path / "files")
    objects = bucket.objects("site/")
    assert sum(map(len, objects.values())) > 5_000_000 and not reveals(objects, site)
    # The nonce is always zero, so two objects with one salt would reveal each other's content.
    salts = [content[1:33] for key, content in objects.items() if "/blobs/" in key]
    assert len(set(salts)) == len(salts) > 1


@pytest.mark.parametrize("is_encrypted", [False, True], ids=["plain", "encrypted"])
@pytest.mark.parametrize("store", ["folder", "minio", "garage"])
def test_every_command_works(site, store, is_encrypted, request, tmp_path):
    folder, prefix = tmp_path / "backups", f"a/{uuid.uuid4().hex}"
    bucket = store != "folder" and request.getfixturevalue(store)
    options = bucket.options(prefix) if bucket else ["--backups", folder]
    archive = Archive(site, options + ["--key-file", new_key(tmp_path / "key")] * is_encrypted)

    def objects():
        if bucket:
            return bucket.objects(prefix)
        return {str(path): path.read_bytes() for path in folder.rglob("*") if path.is_file()}

    assert "add --new" in archive.fails("create")
    assert "Dry run" in archive.run("create", "--new", "--dry-run").stdout
    first = archive.json("create", "--new")["backup"]
    site.save(50_000)
    second = archive.json("create", "--log-only")
    assert second["chunks_new"] == 1
    assert archive.names() == [first, second["backup"]]
    archive.require_all_files(tmp_path / "after the log")
    assert reveals(objects(), site) != is_encrypted

    # The largest object is a chunk. Damage to it is found, and the next backup repairs it.
    name, content = max(objects().items(), key=lambda item: len(item[1]))
    damaged = content[:-1] + bytes([content[-1] ^ 1])
    if bucket:
        bucket.request("PUT", name, damaged)
    else:
        (folder / name).write_bytes(damaged)
    assert "wrong checksum" in archive.run("verify", code=1).stdout
    assert name + ".damaged" in objects()
    assert archive.json("create", "--log-only")["chunks_new"] == 1
    assert archive.json("verify")["intact"]

    archive.run("delete", first)
    assert name + ".damaged" not in objects()
    last = archive.json("create", "--keep", 1)
    assert archive.names() == [last["backup"]] and last["blobs_pruned"] > 0
    assert archive.json("verify")["intact"]
    assert not [name for name in objects() if "/locks/" in name]

    with Cluster(tmp_path / "restored") as restored:
        (restored.folder / "1").mkdir(parents=True)
        (restored.folder / "token").write_text(archive.json("restore", "--data", restored.data(1))["token"])
        restored.run("up", 1)
        assert restored.user("anna").hashes("root") == site.hashes


def test_a_wrong_or_missing_key_is_named_and_changes_nothing(site, tmp_path):
    folder, old, new = tmp_path / "backups", new_key(tmp_path / "old"), new_key(tmp_path / "new")
    right, wrong, keyless = (
        Archive(site, ["--backups", folder, *key]) for key in (["--key-file", old], ["--key-file", new], []))
    right.run("create", "--new")
    files = sorted(folder.rglob("*"))
    for words in ["list"], ["verify"], ["create", "--new"], ["restore", "--data", tmp_path / "data"]:
        assert "wrong key" in wrong.fails(*words)
        assert "are encrypted; add --key-file" in keyless.fails(*words)
    assert sorted(folder.rglob("*")) == files

    ids = [key["id"] for key in right.json("key", "add", "--new-key-file", new)]
    assert "another key" in right.run("key", "remove", ids[0], code=64).stderr
    wrong.run("key", "remove", ids[0])
    assert [key["id"] for key in keyless.json("key", "list")] == ids[1:]
    assert "wrong key" in right.fails("list")
    wrong.require_all_files(tmp_path / "files")

    # One copy of the keyring is enough, and it doesn't bring the removed key back.
    (folder / "keyring").write_bytes(b"rot")
    assert "wrong key" in right.fails("list")
    assert "keyring was damaged" in wrong.run("verify").stderr
    assert (folder / "keyring").read_bytes() == (folder / "keyring.copy").read_bytes()

    # The store's owner can't obtain plain backups by removing the keyring, or everything.
    for name in "keyring", "keyring.copy":
        (folder / name).unlink()
    assert "no keyring" in wrong.fails("create", "--new")
    shutil.rmtree(folder)
    assert "add --new" in wrong.fails("create")
    assert [path.name for path in folder.iterdir()] == ["LOCK"]


def test_an_encrypted_cluster_needs_consent_for_a_plain_archive(start_cluster, tmp_path):
    site = Site(start_cluster(LOCAL_KEY_FILE=str(tmp_path / "key")))
    archive = Archive(site, ["--backups", tmp_path / "backups"])
    assert "--plain" in archive.fails("create", "--new")
    assert not (tmp_path / "backups").exists()
    archive.run("create", "--new", "--plain")


def test_a_listing_of_several_pages_is_read_to_its_end(site, garage, minio, tmp_path):
    for bucket in garage, minio:
        prefix = uuid.uuid4().hex
        archive = Archive(site, bucket.options(prefix))
        for number in range(1100):
            bucket.request("PUT", f"{prefix}/blobs/00/{number:064x}", b"x")
        assert archive.json("create", "--new")["blobs_pruned"] == 1100
        assert archive.json("verify")["intact"]


def is_listing(target, folder):
    return f"{folder}%2F" in target


def on_blobs(method, respond):
    return lambda verb, target, forward: respond(forward) if verb == method and "/blobs/" in target else forward()


def on_listings(folder, change):
    return lambda verb, target, forward: Response(200, change(forward().body)) if is_listing(target, folder) else forward()


def without_first_entry(listing):
    """The result is well-formed, so only a second source can show that it is wrong."""
    return re.sub(rb"<KeyCount>.*?</KeyCount>", b"", re.sub(rb"<Contents>.*?</Contents>", b"", listing, count=1))


def cut(forward, is_length_kept):
    response = forward()
    return Response(response.status, response.body[:-9], len(response.body) if is_length_kept else None)


FAULTS = {
    "down": (lambda *request: None, "no answer"),
    "stalled": (on_blobs("PUT", lambda forward: time.sleep(60)), "no answer"),
    "busy": (on_blobs("PUT", lambda forward: error(503, "SlowDown")), "503 SlowDown"),
    "forbidden": (on_blobs("PUT", lambda forward: error(403, "AccessDenied")), "check the credentials"),
    "no bucket": (lambda *request: error(404, "NoSuchBucket"), "create the bucket"),
    "not stored": (on_blobs("PUT", lambda forward: Response(200)), "doesn't have it"),
    "error inside 200": (on_blobs("PUT", lambda forward: error(200, "InternalError")), "200 InternalError"),
    "manifest not stored": (
        lambda verb, target, forward: Response(200) if verb == "PUT" and target.count("/backups/") == 2 else forward(),
        "doesn't have it"),
    "cut listing": (on_listings("blobs", lambda body: body[:-30]), "not with what was asked for"),
    "lagging listing": (on_listings("locks", without_first_entry), "don't lag"),
}


@pytest.mark.parametrize("name", FAULTS)
def test_a_faulty_store_fails_the_backup_and_loses_nothing(remote, proxy, name, tmp_path):
    backups, blobs = remote.keys("backups"), remote.keys("blobs")
    proxy.fault, reason = FAULTS[name]
    assert reason in remote.fails("create", "--keep", 1, "--skip-verify")
    proxy.fault = None
    assert remote.keys("backups") == backups and remote.keys("blobs") >= blobs
    remote.run("create")
    remote.require_all_files(tmp_path / "files")


@pytest.mark.parametrize("respond", [
    lambda forward: None, lambda forward: cut(forward, True), lambda forward: Response(404, b"<html></html>"),
    lambda forward: error(404, "NoSuchBucket"), lambda forward: error(403, "AccessDenied"),
], ids=["no answer", "cut body", "404 of a proxy", "no bucket", "forbidden"])
def test_a_failed_read_is_never_taken_for_damage(remote, proxy, respond, tmp_path):
    blobs = remote.keys("blobs")
    proxy.fault = on_blobs("GET", respond)
    for words in ["verify"], ["restore", "--data", tmp_path / "data"]:
        done = remote.run(*words, code=1)
        assert "cannot read s3://" in done.stderr and "damaged" not in done.stdout + done.stderr
    assert remote.keys("blobs") == blobs


def test_blobs_that_were_set_aside_after_wrong_answers_still_restore(remote, proxy, tmp_path):
    remote.run("create")
    proxy.fault = on_blobs("GET", lambda forward: cut(forward, False))
    assert "is damaged" in remote.run("verify", code=1).stdout
    proxy.fault = None
    assert any(key.endswith(".damaged") for key in remote.keys("blobs"))
    remote.require_all_files(tmp_path / "files")


@pytest.mark.parametrize("flood", ["keyring", "listing"])
def test_a_store_cannot_fill_the_memory(flood, tmp_path):
    pages = iter(range(50))

    def answer(method, target, forward):
        if "?" not in target:
            return Response(200, bytes(20 << 20)) if flood == "keyring" else error(404, "NoSuchKey")
        page = next(pages)
        return Response(200, (
            f"<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>{page}</NextContinuationToken>"
            + "".join(f"<Contents><Key>a/backups/{page}-{number}{'x' * 900}</Key></Contents>" for number in range(2000))
            + "</ListBucketResult>").encode())

    bucket = stores.Bucket(tmp_path, None)
    with Proxy(bucket.endpoint) as proxy:
        proxy.fault = answer
        assert "too large" in cairn("admin", "backup", "list", *bucket.options("a", proxy.endpoint), code=1).stderr


def test_occasional_failures_are_retried(remote, proxy, tmp_path):
    counts = {}

    def fail_every_other_attempt(verb, target, forward):
        counts[verb, target] = counts.get((verb, target), 0) + 1
        return error(500, "InternalError") if counts[verb, target] % 2 else forward()

    proxy.fault = fail_every_other_attempt
    remote.run("create", "--keep", 1)
    remote.require_all_files(tmp_path / "files")


def test_a_backup_that_a_listing_leaves_out_keeps_its_blobs(remote, proxy):
    remote.run("create")
    names, blobs = remote.names(), remote.keys("blobs")
    proxy.fault = on_listings("backups", without_first_entry)
    assert remote.names() == names
    remote.run("create")
    assert remote.keys("blobs") >= blobs


def test_chunks_that_only_a_stale_listing_has_are_stored_again(remote, proxy, minio, tmp_path):
    first, = remote.names()
    second = remote.json("create")["backup"]
    stale = minio.request("GET", **{"list-type": 2, "prefix": f"{remote.prefix}/blobs/"})
    log, = set(remote.names()) - {first, second}
    assert all(remote.json("delete", name)["blobs_pruned"] > 0 for name in (second, log))
    proxy.fault = on_listings("blobs", lambda body: stale)
    assert remote.json("create")["chunks_new"] == 1
    remote.require_all_files(tmp_path / "files")


def start(archive, *words):
    return subprocess.Popen(
        [CAIRN, "admin", "backup", *map(str, [*words, *archive.options])], env=os.environ | archive.variables,
        stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def hold_before_manifest(proxy):
    """Holds the next backup when it has written its blobs. Returns the events "it is held" and "it may continue"."""
    is_held, may_continue = threading.Event(), threading.Event()

    def fault(verb, target, forward):
        if verb == "PUT" and target.endswith("/catalog") and not may_continue.is_set():
            is_held.set()
            may_continue.wait(300)
        return forward()

    proxy.fault = fault
    return is_held, may_continue


def test_pruning_waits_for_a_running_backup(remote, proxy, tmp_path):
    first, = remote.names()
    remote.variables["CAIRN_STORE_TIMEOUT"] = "120s"
    is_held, may_continue = hold_before_manifest(proxy)
    with start(remote, "create") as backup:
        assert is_held.wait(300)
        with start(remote, "delete", first) as pruning:
            line = pruning.stderr.readline()
            may_continue.set()
            assert "Waiting for another command" in line
            assert (backup.wait(), pruning.wait()) == (0, 0)
    assert first not in remote.names()
    remote.require_all_files(tmp_path / "files")


def test_a_frozen_writer_loses_the_lock_and_publishes_nothing(remote, proxy):
    first, = remote.names()
    is_held, may_continue = hold_before_manifest(proxy)
    with start(remote, "create", "--store-timeout", "5s") as backup:
        try:
            assert is_held.wait(300)
            backup.send_signal(signal.SIGSTOP)
            may_continue.set()
            remote.run("delete", first)
        finally:
            backup.send_signal(signal.SIGCONT)
        assert "another writer may have the lock" in backup.stderr.read()
    assert backup.returncode == 1 and not remote.keys("backups")


def an_hour_later(response):
    date = email.utils.formatdate(time.time() + 3600, usegmt=True)
    response.headers = [(name, date if name == "Date" else value) for name, value in response.headers]
    return response


@pytest.mark.parametrize("clocks", ["running", "stopped"])
def test_a_frozen_pruning_loses_the_lock_and_spares_the_blobs_of_a_later_backup(remote, minio, proxy, tmp_path, clocks):
    """A paused virtual machine's clocks stop. It finds its lock gone, and the store's clock an hour ahead."""
    first, = remote.names()
    is_held, may_continue = threading.Event(), threading.Event()

    def fault(verb, target, forward):
        # By now, the sweep has decided which blobs are needed.
        if is_listing(target, "blobs") and not is_held.is_set():
            is_held.set()
            may_continue.wait(300)
        return an_hour_later(forward()) if clocks == "stopped" and is_held.is_set() else forward()

    proxy.fault = fault
    with start(remote, "delete", first, "--store-timeout", "5s" if clocks == "running" else "120s") as pruning:
        try:
            assert is_held.wait(300)
            pruning.send_signal(signal.SIGSTOP)
            if clocks == "stopped":
                minio.request("DELETE", *remote.keys("locks"))
            remote.run("create", "--new")
        finally:
            may_continue.set()
            pruning.send_signal(signal.SIGCONT)
        reason = pruning.stderr.read()
    remote.require_all_files(tmp_path / "files")
    assert pruning.returncode == 1 and "another writer may have the lock" in reason


def test_the_next_backup_replaces_what_a_paused_machine_has_removed_too_late(remote, minio, proxy, tmp_path):
    first, = remote.names()
    is_held, may_continue = threading.Event(), threading.Event()
    blobs = minio.objects(f"{remote.prefix}/blobs/")
    chunk = max(blobs, key=lambda key: len(blobs[key]))

    def fault(verb, target, forward):
        if verb == "DELETE" and "/blobs/" in target:
            if not target.endswith(chunk):
                return Response(204)
            is_held.set()
            may_continue.wait(300)
        return an_hour_later(forward()) if is_held.is_set() else forward()

    proxy.fault = fault
    with start(remote, "delete", first, "--store-timeout", "120s") as pruning:
        try:
            assert is_held.wait(300)
            pruning.send_signal(signal.SIGSTOP)
            minio.request("DELETE", *remote.keys("locks"))
            Archive(remote.site, [*minio.options(remote.prefix), *remote.options[-2:]]).run("create", "--new")
        finally:
            may_continue.set()
            pruning.send_signal(signal.SIGCONT)
        reason = pruning.stderr.read()
    assert remote.json("create", "--log-only")["chunks_new"] == 1
    remote.require_all_files(tmp_path / "files")
    assert pruning.returncode == 1 and "another writer may have the lock" in reason


def test_credentials_that_only_read_can_restore(remote, proxy, tmp_path):
    remote.run("create")
    proxy.fault = lambda verb, target, forward: forward() if verb in ("GET", "HEAD") else error(403, "AccessDenied")
    remote.require_all_files(tmp_path / "files")
    assert "403 AccessDenied" in remote.fails("create")


def test_chunks_that_were_announced_and_never_sent_fail_no_backup(site, tmp_path):
    hashes = [random.randbytes(32).hex() for _ in range(1000)]
    upload = {"name": "unsent", "size": len(hashes), "chunk_hashes": hashes, "chunk_sizes": [1] * len(hashes)}
    upload = site.anna.api("POST", "files/upload/init", upload)["upload_id"]
    archive = Archive(site, ["--backups", tmp_path / "backups"])
    archive.run("create", "--new")
    site.anna.api("DELETE", f"uploads/{upload}")
    archive.require_all_files(tmp_path / "files")


def test_requests_to_a_distant_store_overlap_and_a_log_only_backup_lists_no_blobs(remote, proxy):
    remote.site.save(*[20_000] * 32)
    running, counts = [], []

    def delay(forward):
        running.append(None)
        counts.append(len(running))
        time.sleep(0.5)
        running.pop()
        return forward()

    proxy.fault, proxy.requests = on_blobs("PUT", delay), []
    assert remote.json("create", "--log-only")["chunks_new"] == 33
    assert max(counts) > 4
    assert not [target for verb, target in proxy.requests if is_listing(target, "blobs")]
