"""A single server's metadata has a second copy, and files come out without a server."""

import shutil

import pytest

from harness.waiting import eventually
from survival.servers import Server, contents, damage_content, fingerprint, flip_bit


@pytest.mark.smoke
def test_a_running_server_rebuilds_damaged_metadata_and_loses_nothing(server):
    server.outgrow_the_log()
    server.cluster.run("down")
    damage_content(server.data / "replicas/state", server.files["small-7"])
    assert not server.start()
    server.put("just before", 5_000)
    server.wait_for_all_files()
    assert "was rebuilt from its second copy" in server.log()
    assert (server.data / "replicas/state-damaged").is_dir()


def test_a_damaged_second_copy_is_written_again(server):
    server.outgrow_the_log()
    server.cluster.run("down")
    copy = server.data / "replicas/snapshots/1.copy"
    copy.unlink()
    assert not server.start()
    eventually(copy.exists)
    server.cluster.run("down")
    (server.data / "replicas/state/CURRENT").unlink()
    assert not server.start()
    server.wait_for_all_files()


def test_a_store_without_a_second_copy_stays_in_place_and_gives_the_other_files(server, tmp_path):
    server.outgrow_the_log()
    server.cluster.run("down")
    damage_content(server.data / "replicas/state", server.files.pop("small-7"))
    flip_bit(server.data / "replicas/snapshots/1.copy", 100_000)
    assert not server.start()
    eventually(lambda: not server.is_readable("small-7") and "cairn admin backup export --data" in server.status().stdout)
    assert server.status().returncode == 1 and not (server.data / "replicas/state-damaged").exists()
    eventually(lambda: server.is_readable("small-8"))

    server.cluster.run("down")
    export = server.cluster.attempt("backup", "export", "--data", server.data, "--to", tmp_path / "out")
    assert export.returncode == 1 and f"{server.user.name}/small-7: " in export.stderr
    assert contents(tmp_path / "out" / server.user.name) == server.files


@pytest.mark.smoke
@pytest.mark.parametrize("node_count, is_encrypted", [(1, True), (3, False)])
def test_an_export_reads_a_killed_node_and_leaves_it_unchanged(start_cluster, tmp_path, node_count, is_encrypted):
    cluster = start_cluster(node_count, **({"LOCAL_KEY_FILE": str(tmp_path / "key")} if is_encrypted else {}))
    server = Server(cluster, tmp_path / "home")
    server.put("damaged", 300_000)
    server.put("film", 9 << 20)
    server.put("note", 100)
    # The node has all three once it can read them without the others.
    eventually(lambda: cluster.attempt("storage", "status").returncode == 0 and server.is_readable("note"))
    assert "stop it" in cluster.attempt("backup", "export", "--data", server.data, "--to", tmp_path / "out").stderr
    cluster.run("kill", 1)
    flip_bit(min((server.data / "chunks/volumes").iterdir()), 100_000)
    (server.data / "chunks/index/CURRENT").unlink()
    flip_bit(server.data / "disks.json", 0)
    (server.data / "node.json").unlink()
    before = fingerprint(server.data)

    export = cluster.attempt("backup", "export", "--data", server.data, "--to", tmp_path / "out")
    assert export.returncode == 1 and export.stderr.startswith(f"{server.user.name}/damaged: "), export.stderr
    del server.files["damaged"]
    assert contents(tmp_path / "out" / server.user.name) == server.files
    assert fingerprint(server.data) == before


def test_an_export_reports_a_damaged_log_even_after_a_start_has_cut_it_short(server, tmp_path):
    state = server.data / "replicas/state"
    server.cluster.run("down")
    shutil.copytree(state, tmp_path / "unflushed")
    assert not server.start()
    content = server.put("note", 200)
    server.cluster.run("down")
    shutil.rmtree(state)
    shutil.copytree(tmp_path / "unflushed", state)
    journal = next((server.data / "replicas/journal").glob("0*"))
    flip_bit(journal, max(journal.read_bytes().find(part) for part in (content[:16], content[-16:])))
    server.cluster.run("restart", 1, LOCAL_HEALTH=".*")
    eventually(lambda: "cairn admin quorum recover" in server.status().stdout)
    server.cluster.run("kill", 1)
    export = server.cluster.attempt("backup", "export", "--data", server.data, "--to", tmp_path / "out")
    assert export.returncode == 1 and "the last changes of group 1 are missing" in export.stderr


def test_an_export_reads_all_disks(server, tmp_path):
    server.put("on the first disk", 300_000)
    server.cluster.run("down")
    (tmp_path / "second").mkdir()
    server.cluster.run("cairn", "admin", "disk", "add", tmp_path / "second", "--data", server.data)
    assert not server.start()
    for number in range(40):
        server.put(str(number), 300_000)
    server.cluster.run("down")
    assert any((tmp_path / "second/volumes").iterdir())
    server.cluster.admin("backup", "export", "--data", server.data, "--to", tmp_path / "out")
    assert contents(tmp_path / "out" / server.user.name) == server.files
