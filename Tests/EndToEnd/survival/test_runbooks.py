"""The runbooks of the manual work as they are written. Those about chunks and clocks are tested with their topics."""

import json

from harness.cluster import Cluster
from harness.waiting import eventually
from survival.servers import Server, contents, damage_content


def three_nodes(start_cluster, tmp_path):
    server = Server(start_cluster(3), tmp_path / "home")
    server.put("photo", 300_000)
    eventually(lambda: "1 node for metadata, 1 node for file data" in server.status().stdout)
    return server


def test_most_nodes_are_lost(start_cluster, tmp_path):
    server = three_nodes(start_cluster, tmp_path)
    for node in 2, 3:
        server.cluster.run("kill", node)
    eventually(lambda: "cairn admin quorum recover" in server.status().stdout)
    address = {"10.0.0.1:7402": f"127.0.0.1:{server.cluster.port + 12}"}
    preview, recovery = server.follow("Most nodes are lost", address)
    assert "--accept-loss-of 2,3" in preview.stdout and recovery.returncode == 0, recovery
    server.wait_for_all_files()


def test_new_addresses_a_failing_disk_and_a_failed_node(start_cluster, tmp_path):
    server = three_nodes(start_cluster, tmp_path)
    server.cluster.run("down")
    with Cluster(server.cluster.folder) as moved:
        moved.run("up", 3)  # This passes --peers.
        server.user.port = moved.port
        damage_content(server.data / "chunks/volumes", server.files["photo"])
        assert moved.attempt("storage", "scrub").stdout.count("no damage found") == 2
        eventually(lambda: moved.attempt("storage", "scrub").stdout.count("no damage found") == 3)
        moved.run("add", 4)
        moved.run("kill", 3)
        eventually(lambda: moved.attempt("node", "remove", 3, "--dead").returncode == 0)
        eventually(lambda: "fully replicated" in moved.attempt("storage", "status").stdout)
        server.wait_for_all_files()


def test_get_the_files_out_without_a_server(server, tmp_path):
    server.put("photo", 300_000)
    server.cluster.run("down")
    places = {"/var/lib/cairn/data": server.data, "/mnt/rescue": tmp_path / "rescue"}
    assert [run.returncode for run in server.follow("Get the files out without a server", places)] == [0]
    assert contents(tmp_path / "rescue" / server.user.name) == server.files


def test_a_user_has_overwritten_or_deleted_a_file(server, tmp_path):
    user, first = server.user, server.put("plan", 300_000)
    user.put("root", "plan", b"overwritten")
    user.cairn("versions", "plan", "--restore", 1)
    user.cairn("rm", "plan")
    user.cairn("trash", "restore", "plan")
    assert server.download("plan") == first

    archive = "--backups", tmp_path / "archive"
    moment = json.loads(server.cluster.admin("backup", "create", *archive, "--new", "--json"))["backup"]
    user.cairn("rm", "plan")
    user.cairn("trash", "empty")
    server.cluster.admin("backup", "create", *archive)
    server.cluster.admin("backup", "export", *archive, "--to", user.home, "--user", user.name, "--at", moment)
    user.cairn("put", f"{user.name}/plan")
    server.ids.clear()
    assert server.download("plan") == first


def test_backups(server, tmp_path):
    anna, archive = server.cluster.user("anna"), tmp_path / "archive"
    anna.put(anna.create_folder("Photos"), "beach", b"sand" * 10_000)
    moment = json.loads(server.cluster.admin("backup", "create", "--backups", archive, "--new", "--json"))["backup"]
    runs = server.follow("Backups", {
        "/mnt/backups": archive, "/mnt/other": tmp_path / "other", "/var/lib/cairn/data": tmp_path / "restored",
        "2026-11-21T20:15:03Z": moment, ".": tmp_path})
    assert [run.returncode for run in runs] == [0] * 5, runs
    assert contents(tmp_path / "anna/Photos") == {"beach": b"sand" * 10_000} and (tmp_path / "restored/node.json").exists()


def test_encrypted_backups(server, tmp_path):
    archive, old, new = (tmp_path / name for name in ("archive", "old.key", "new.key"))
    server.put("photo", 300_000)
    server.cluster.run("cairn", "admin", "key", "create", new)
    runs = server.follow("Encrypted backups", {
        "/mnt/backups": archive, "/media/key/backup.key": old, "old.key": old, "new.key": new,
        "ID": lambda: json.loads(server.cluster.admin("backup", "key", "list", "--backups", archive, "--json"))[0]["id"]})
    assert [run.returncode for run in runs] == [0] * 5, runs
    server.put("later", 300_000)
    server.cluster.admin("backup", "schedule", "run")
    assert "wrong key" in server.cluster.attempt("backup", "list", "--backups", archive, "--key-file", old).stderr
    server.cluster.admin("backup", "export", "--backups", archive, "--key-file", new, "--to", tmp_path / "out")
    assert contents(tmp_path / "out" / server.user.name) == server.files
