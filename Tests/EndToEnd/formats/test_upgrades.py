"""The format version rises only when there is a way back. A setting makes this build pretend to be the next release."""

import json
import re
import shutil
import time

import pytest

from formats.test_frozen import VERSION
from harness.stores import cairn_bucket
from harness.waiting import eventually
from survival.servers import Server

OLD, NEW = int(VERSION), int(VERSION) + 1
NEXT = {"CAIRN_FORMAT_VERSION_MAX": str(NEW)}


def upgrade_status(cluster):
    return json.loads(cluster.admin("upgrade", "status", "--json"))


def upgrade(server):
    server.cluster.run("restart", 1, **NEXT)
    eventually(lambda: f"the cluster is at format version {NEW}" in server.log())


def roll_back(server, *flags):
    return server.cluster.execute("cairn", "admin", "upgrade", "rollback", "--data", server.data, *flags, **NEXT)


def data_fingerprint(user):
    """Nextcloud's apps keep their newer files only if this changes."""
    body = '<propfind xmlns="DAV:"><prop><data-fingerprint xmlns="http://owncloud.org/ns"/></prop></propfind>'
    return re.search(rb"fingerprint>(\d+)<", user.request("PROPFIND", "/remote.php/webdav/", body, {"Depth": "0"}).body)[1]


@pytest.fixture
def upgraded(start_cluster, tmp_path):
    """A stopped server with one file from before its upgrade, and its snapshot."""
    server = Server(start_cluster(), tmp_path / "home")
    server.put("kept", 5_000)
    upgrade(server)
    server.user.put("root", "added", b"new")
    server.cluster.run("down")
    return server, *server.data.glob("replicas/upgrade-*")


@pytest.mark.smoke
def test_a_rollback_names_the_later_changes_and_asks_before_it_undoes_them(start_cluster, tmp_path):
    server = Server(start_cluster(LOCAL_KEY_FILE=str(tmp_path / "key")), tmp_path / "home")
    for name in "kept", "changed", "deleted":
        server.put(name, 300_000)
    server.cluster.run("kill", 1)
    upgrade(server)
    for name in "added", "changed":
        server.user.put("root", name, b"new")
    server.user.api("DELETE", f"files/{server.ids['deleted']}?permanent=true")
    fingerprint = data_fingerprint(server.user)
    assert "stop the node first" in roll_back(server, "--yes").stderr
    server.cluster.run("down")
    assert server.start() and "cairn admin upgrade rollback" in server.log()

    changes = [f"{name} {server.user.name}/{name}" for name in ("added", "changed", "deleted")]
    assert roll_back(server, "--dry-run").stdout.splitlines()[:4] == ["Files changed since the upgrade: 3", *changes]
    unconfirmed = roll_back(server)
    assert unconfirmed.returncode == 64 and changes[0] in unconfirmed.stderr and "add --yes" in unconfirmed.stderr
    assert roll_back(server, "--yes").returncode == 0
    assert not server.start()
    server.put("afterwards", 300_000)
    server.wait_for_all_files()
    assert upgrade_status(server.cluster)["format_version"] == OLD and data_fingerprint(server.user) != fingerprint


@pytest.mark.parametrize("stage", ["clearing", "restoring"])
def test_an_interrupted_rollback_keeps_the_node_from_starting_and_can_be_completed(upgraded, stage):
    server, snapshot = upgraded
    snapshot = snapshot.rename(str(snapshot).replace("-complete", f"-{stage}"))
    (aside := snapshot.with_name("set-aside-1")).mkdir()
    for path in {*snapshot.parent.glob("journal" if stage == "clearing" else "*")} - {snapshot, aside}:
        path.rename(aside / path.name)
    if stage == "restoring":
        (snapshot / "state").rename(snapshot.with_name("state"))
    assert server.cluster.execute("restart", 1, **NEXT).returncode != 0 and "a rollback was interrupted" in server.log()
    assert roll_back(server, "--yes").returncode == 0
    assert not server.start()
    server.wait_for_all_files()


def test_a_rollback_needs_an_intact_snapshot_but_no_other_metadata(upgraded):
    server, snapshot = upgraded
    hidden = (snapshot / "journal").rename(server.data / "hidden")
    assert roll_back(server, "--yes").returncode == 1 and not [*snapshot.parent.glob("set-aside-*")]
    hidden.rename(snapshot / "journal")
    for path in snapshot.parent.glob("journal/*"):
        path.unlink()
    result = roll_back(server, "--yes")
    assert result.returncode == 0 and "can't be listed" in result.stderr
    assert not server.start()
    server.wait_for_all_files()


def test_a_snapshot_expires_before_the_deleted_chunks_that_it_needs(upgraded):
    server, snapshot = upgraded
    snapshot.rename(snapshot.with_name(f"upgrade-{OLD}-{time.time_ns() - (7 * 86_400 + 60) * 10**9}-complete"))
    assert "can't be rolled back" in roll_back(server, "--yes").stderr
    server.cluster.run("restart", 1, **NEXT)
    eventually(lambda: not [*snapshot.parent.glob("upgrade-*")])


def test_a_node_that_has_got_peers_is_not_rolled_back(upgraded):
    server, _ = upgraded
    server.cluster.run("up", 2, **NEXT)
    server.cluster.run("down")
    assert "only for a single node" in roll_back(server, "--yes").stderr


def test_a_node_that_has_got_a_cold_store_is_not_rolled_back(upgraded, start_cluster):
    (server, _), bucket = upgraded, cairn_bucket(start_cluster())
    server.cluster.run("restart", 1, **NEXT, **bucket.variables)
    server.cluster.admin("cold", "add", *bucket.options("cold")[1:], **bucket.variables)
    server.cluster.run("down")
    assert "cairn admin cold remove" in roll_back(server, "--yes").stderr


def test_a_node_without_a_snapshot_serves_and_keeps_its_format(start_cluster, tmp_path):
    server = Server(start_cluster(), tmp_path / "home")
    (server.data / "replicas/unreadable").symlink_to("missing")
    server.cluster.run("restart", 1, **NEXT)
    eventually(lambda: "cairn admin upgrade finish" in server.status().stdout)
    server.put("later", 5_000)
    server.cluster.run("restart", 1)
    server.wait_for_all_files()
    assert "the metadata was not copied" in server.log() and not [*server.data.glob("replicas/upgrade-*")]


def test_a_cluster_waits_for_a_backup_from_which_the_previous_release_restores_it(start_cluster, tmp_path):
    cluster = start_cluster(3)
    server = Server(cluster, tmp_path / "home")
    server.put("kept", 300_000)
    for node in 1, 2, 3:
        cluster.run("restart", node, **NEXT)
    eventually(lambda: "cairn admin upgrade finish" in server.status().stdout)
    cluster.admin("backup", "schedule", "set", "--backups", tmp_path / "archive", "--new", "--node", 1)
    eventually(lambda: upgrade_status(cluster)["format_version"] == NEW)
    server.user.put("root", "later", b"new")
    cluster.admin("backup", "schedule", "run")
    first = json.loads(cluster.admin("backup", "list", "--backups", tmp_path / "archive", "--json"))[0]["backup"]
    cluster.run("down")
    for node in "2", "3":
        shutil.rmtree(cluster.folder / node)
    cluster.restore(tmp_path / "archive", "--at", first)
    user = cluster.user(server.user.name)
    assert {name: user.api("GET", f"files/{file}/download") for name, file in user.walk("root")} == server.files
    assert upgrade_status(cluster)["format_version"] == OLD
