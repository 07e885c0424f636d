"""The cluster makes, verifies and prunes its backups by itself."""

import hashlib
import json
import os
import ssl
import subprocess
import threading
import time

import pytest

from harness import stores
from harness.machine import CAIRN
from harness.proxy import Proxy
from harness.waiting import eventually, until_done


def configure(cluster, **settings):
    for name, value in settings.items():
        cluster.admin("settings", "set", "backup." + name.replace("_", "-"), value)


def schedule(cluster, *words):
    if words:
        return json.loads(cluster.admin("backup", "schedule", *words, "--json"))
    run = cluster.attempt("backup", "schedule", "show", "--json")
    assert '"state"' in run.stdout, run.stderr
    return json.loads(run.stdout)


def wait_for_state(cluster, *states):
    return eventually(lambda: (shown := schedule(cluster))["state"] in states and shown)


def wait_for_backup(cluster):
    """Waits for a backup that has everything up to now. Of two more backups, the second begins after now."""
    for _ in range(2):
        before = schedule(cluster)["last_backup"]
        eventually(lambda: schedule(cluster)["last_backup"] != before)


def upload(user, name):
    user.put("root", name, os.urandom(300_000), "application/octet-stream")


def restored_hashes(cluster, user, *options):
    """Destroys the cluster, restores it as one node, and returns the hashes of the user's files."""
    cluster.run("destroy")
    cluster.data(1).parent.mkdir(parents=True)
    made = json.loads(subprocess.check_output(
        [CAIRN, "admin", "backup", "restore", *map(str, options), "--data", cluster.data(1), "--json"]))
    (cluster.folder / "token").write_text(made["token"])
    authority = ssl.PEM_cert_to_DER_cert((cluster.data(1) / "tls" / "authority.crt").read_text())
    assert made["fingerprint"] == hashlib.sha256(authority).hexdigest()
    cluster.run("up", 1)
    subprocess.run([CAIRN, "admin", "user", "list", "--data", cluster.data(1)], check=True)
    return cluster.user(user.name).hashes("root")


def test_backups_end_with_their_node_and_every_status_says_so(start_cluster, tmp_path):
    cluster = start_cluster(2)
    schedule(cluster, "set", "--backups", tmp_path / "archive", "--new", "--node", 2)
    cluster.run("remove", 2)
    assert "backups have ended" in cluster.attempt("status").stdout
    shown = cluster.attempt("backup", "schedule", "show")
    assert "backups have ended" in shown.stdout and shown.returncode == 1
    assert "backups have ended" in cluster.attempt("backup", "schedule", "run").stderr
    anna = cluster.user("anna")
    eventually(lambda: "backups have ended" in anna.api("GET", "admin/status")["summary"])


@pytest.fixture
def bucket(tmp_path):
    (tmp_path / "store").mkdir()
    with stores.garage(tmp_path / "store") as bucket:
        yield bucket


@pytest.mark.smoke
def test_a_scheduled_backup_restores_every_file_and_the_new_cluster_leaves_the_archive_alone(start_cluster, tmp_path):
    cluster, archive = start_cluster(), tmp_path / "archive"
    assert "Backups: not scheduled" in eventually(lambda: (run := cluster.attempt("status")).returncode == 0 and run.stdout)
    anna = cluster.user("anna")
    upload(anna, "before")
    archive.mkdir()
    assert "--new" in cluster.attempt("backup", "schedule", "set", "--backups", archive).stderr
    assert not os.listdir(archive)
    configure(cluster, interval="1s")
    schedule(cluster, "set", "--backups", archive, "--new")
    eventually(lambda: schedule(cluster)["last_verification"])
    upload(anna, "after")
    wait_for_backup(cluster)
    assert "last good backup 2" in cluster.admin("status")
    hashes = anna.hashes("root")
    assert len(hashes) == 2 and restored_hashes(cluster, anna, "--backups", archive) == hashes
    assert schedule(cluster)["state"] == "off"
    assert "backups of cluster" in cluster.attempt("backup", "schedule", "set", "--backups", archive, "--new").stderr


def test_a_moment_between_two_full_backups_is_restored(start_cluster, tmp_path):
    cluster, archive = start_cluster(), ("--backups", tmp_path / "archive")
    anna = cluster.user("anna")
    cluster.admin("backup", "create", *archive, "--new")
    upload(anna, "new")
    hashes, moment = anna.hashes("root"), time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    time.sleep(1.1)  # The moment lasts until the end of its second.
    upload(anna, "later")
    cluster.admin("backup", "create", *archive)
    assert restored_hashes(cluster, anna, *archive, "--at", moment) == hashes


def test_mistakes_with_an_archive_get_advice_that_fits(start_cluster, tmp_path):
    cluster, archive = start_cluster(), tmp_path / "archive"
    for name in "right", "wrong":
        subprocess.run([CAIRN, "admin", "key", "create", tmp_path / name], check=True)
    options = "--backups", archive, "--key-file", tmp_path / "right"
    assert "same device" in cluster.attempt("backup", "schedule", "set", *options, "--new", "--data", cluster.data(1)).stderr
    wrong = cluster.attempt("backup", "schedule", "set", "--backups", archive, "--key-file", tmp_path / "wrong").stderr
    assert "wrong key" in wrong and "ReadWritePaths" not in wrong
    assert "ReadWritePaths" in cluster.attempt("backup", "schedule", "set", "--backups", "/proc/archive", "--new").stderr

    configure(cluster, interval="1s")
    wait_for_backup(cluster)
    wait_for_backup(cluster)
    restore = "backup", "restore", *options, "--data", tmp_path / "restored", "--at"
    assert "no backup goes back to" in cluster.attempt(*restore, "2001-01-01T00:00:00Z").stderr
    late = cluster.attempt(*restore, "2100-01-01T00:00:00Z").stderr
    assert "no backup covers" in late and late.count("Z to ") == 1, late


def test_an_unmounted_disk_is_not_written_to_and_administrators_are_told(start_cluster, tmp_path):
    cluster, archive = start_cluster(), tmp_path / "archive"
    anna, ben = cluster.user("anna"), cluster.user("ben")
    configure(cluster, interval="1s")
    schedule(cluster, "set", "--backups", archive, "--new")
    eventually(lambda: schedule(cluster)["last_verification"])
    cluster.run("down")
    archive.rename(tmp_path / "disk")
    archive.mkdir()
    cluster.run("up", 1)
    eventually(lambda: "marker" in str(schedule(cluster)["last_error"]))
    assert schedule(cluster)["state"] == "failing" and not anna.api("GET", "admin/status")["healthy"]
    status = cluster.attempt("status")
    assert status.returncode == 1 and status.stdout.startswith("Degraded: backups are failing")
    assert "the last backup failed" in status.stdout

    configure(cluster, grace_period="1s")
    wait_for_state(cluster, "overdue")
    status = cluster.attempt("status")
    assert status.returncode == 1 and status.stdout.startswith("Degraded: backups are overdue")
    assert json.loads(cluster.attempt("status", "--json").stdout)["backups"]["state"] == "overdue"
    assert not anna.api("GET", "admin/status")["healthy"]
    eventually(lambda: 'cairn_backup_state{state="overdue"} 1' in cluster.metrics())

    def alerts(user):
        return [item for item in user.api("GET", "notifications")["items"] if "Backups" in item["text"]]

    eventually(lambda: alerts(anna))
    assert cluster.attempt("backup", "schedule", "run").returncode == 1
    assert not os.listdir(archive)

    configure(cluster, grace_period="15m")
    (tmp_path / "disk").rename(archive)
    wait_for_state(cluster, "healthy")
    assert len(alerts(anna)) == 1 and not alerts(ben)


def test_a_scheduled_backup_that_finds_a_promotion_makes_the_cluster_read_only(start_cluster, tmp_path):
    cluster, archive = start_cluster(), tmp_path / "archive"
    configure(cluster, interval="1s")
    schedule(cluster, "set", "--backups", archive, "--new")
    wait_for_backup(cluster)
    (archive / f"promoted-{(archive / 'cluster').read_text()}").write_text("2026-11-21T20:15:03Z\n")
    eventually(lambda: "fenced" in str(schedule(cluster)["last_error"]))
    assert cluster.attempt("status").stdout.startswith("Read-only: its standby was promoted")


def test_damage_is_found_stops_pruning_and_is_repaired(start_cluster, tmp_path):
    cluster, archive = start_cluster(), tmp_path / "archive"
    anna = cluster.user("anna")
    upload(anna, "file")
    configure(cluster, interval="1h", keep_last=2, keep_hourly=0, keep_daily=0)
    schedule(cluster, "set", "--backups", archive, "--new")

    def names():
        return sorted(os.listdir(archive / "backups"))

    # The last verified backup is kept too.
    eventually(lambda: schedule(cluster)["last_verification"])
    first = names()
    made = [schedule(cluster, "run")["last_backup"]["backup"] for _ in range(3)]
    *older, log_before_last, last = names()
    assert [*older, last] == first + made[1:]

    chunk = max((path for path in archive.glob("blobs/*/*")), key=lambda path: path.stat().st_size)
    content = chunk.read_bytes()
    chunk.write_bytes(content[::-1])
    assert "is damaged" in cluster.attempt("backup", "schedule", "run", "--verify").stderr
    assert schedule(cluster)["state"] == "unverified" and cluster.attempt("status").returncode == 1
    before = names()
    schedule(cluster, "run")
    assert chunk.read_bytes() == content and names()[:-2] == before
    assert schedule(cluster, "run", "--verify")["state"] == "healthy"
    schedule(cluster, "run")
    assert len(names()) == 3

    assert schedule(cluster, "disable")["state"] == "off"
    assert "no backups are scheduled" in cluster.attempt("backup", "schedule", "run").stderr


def test_backups_to_a_bucket_survive_the_death_and_the_pause_of_their_node(start_cluster, bucket, tmp_path):
    cluster, key = start_cluster(3), tmp_path / "key"
    anna = cluster.user("anna")
    assert "--node" in cluster.attempt("backup", "schedule", "set", "--backups", tmp_path / "archive", "--new").stderr
    subprocess.run([CAIRN, "admin", "key", "create", key], check=True, capture_output=True)
    options = [*bucket.options("cairn"), "--key-file", key]
    configure(cluster, interval="1s", full_interval="10s", lease_time="10s", keep_last=2, keep_hourly=0, keep_daily=0)
    eventually(lambda: cluster.attempt("status").returncode == 0)
    schedule(cluster, "set", *options, "--new")
    for stop, start in ("kill", "restart"), ("pause", "resume"):
        upload(anna, stop)
        wait_for_backup(cluster)
        node = eventually(lambda: schedule(cluster)["node"])
        cluster.run(stop, node)
        eventually(lambda: (run := cluster.attempt("backup", "schedule", "show", "--json")).returncode == 0
                 and json.loads(run.stdout)["node"] not in (None, node))
        wait_for_backup(cluster)
        until_done(lambda: cluster.run(start, node))
        eventually(lambda: cluster.attempt("status").returncode == 0)
    upload(anna, "last")
    assert until_done(lambda: schedule(cluster, "run", "--verify"))["encrypted"]

    shown = "".join(cluster.admin(*words) for words in (
        ["backup", "schedule", "show"], ["backup", "schedule", "show", "--json"], ["audit", "list"], ["doctor", "--json"]))
    shown += "".join((cluster.folder / node / "log").read_text() for node in "123")
    assert bucket.secret not in shown and key.read_text().split("-")[-2] not in shown
    hashes = anna.hashes("root")
    assert len(hashes) == 3 and restored_hashes(cluster, anna, *options) == hashes


def test_a_store_that_hangs_delays_neither_users_nor_a_shutdown_and_backups_resume(start_cluster, bucket):
    cluster, is_back, has_hung = start_cluster(), threading.Event(), threading.Event()
    anna = cluster.user("anna")

    def hang(*_):
        has_hung.set()
        is_back.wait()

    with Proxy(bucket.endpoint) as proxy:
        options = bucket.options("cairn", proxy.endpoint)
        configure(cluster, interval="1s", lease_time="10s")
        schedule(cluster, "set", *options, "--new")
        eventually(lambda: schedule(cluster)["last_verification"])
        proxy.fault = hang
        assert has_hung.wait(180)
        upload(anna, "meanwhile")
        # This fails unless the node stops within twenty seconds.
        cluster.run("down")
        cluster.run("up", 1)
        proxy.fault = lambda *_: stores.error(503, "ServiceUnavailable")
        is_back.set()
        last = wait_for_state(cluster, "failing")["last_backup"]
        assert cluster.attempt("backup", "schedule", "run").returncode == 1
        assert schedule(cluster)["last_backup"] == last
        proxy.fault = None
        wait_for_backup(cluster)
        hashes = anna.hashes("root")
        assert len(hashes) == 1 and restored_hashes(cluster, anna, *options) == hashes
