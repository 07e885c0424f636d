"""A single server survives damage to its chunks, their index and their disk."""

import hashlib
import random
import re
import shutil

import pytest

from harness.waiting import eventually
from survival.servers import Server, contents, damage_content, flip_bit


@pytest.mark.smoke
def test_damage_outlasts_a_restart_and_an_upload_of_the_same_bytes_heals_it(server):
    user, film = server.user, server.user.home / "film"
    server.files["original"] = server.files["copy"] = random.randbytes(6 << 20)
    film.write_bytes(server.files["copy"])
    user.cairn("put", film, "original")
    damage_content(server.data / "chunks/volumes", server.files["copy"])
    scrub = server.cluster.attempt("storage", "scrub")
    assert scrub.returncode == 1 and "no intact replica" in scrub.stdout

    server.cluster.run("kill", 1)
    assert not server.start()
    assert server.status().returncode == 1 and server.lost() == ["/original"]
    user.cairn("put", film, "copy")
    assert server.is_readable("copy") and server.is_readable("original")
    assert server.lost() == []


@pytest.mark.parametrize("command", ["put", "append", "sync"])
def test_an_upload_does_not_rely_on_an_only_replica_that_nobody_has_found_damaged(server, command):
    user, folder = server.user, server.user.home / "folder"
    folder.mkdir()
    content = random.randbytes(9 << 20)
    (folder / "film").write_bytes(content)
    user.cairn("put", folder / "film", "first")
    for part in content[:1 << 20], content, content[-1 << 20:]:
        damage_content(server.data / "chunks/volumes", part)
    if command == "sync":
        user.cairn("sync", folder, "--remote", "/synced", "--once")
    else:
        content += b"more" * (command == "append")
        (folder / "film").write_bytes(content)
        user.cairn("put", folder / "film", "second")
    user.cairn("get", "synced/film" if command == "sync" else "second", "back")
    assert (user.home / "back").read_bytes() == content


@pytest.mark.smoke
def test_an_upload_does_not_go_into_a_volume_that_was_deleted_while_it_is_open(server):
    server.put("before", 300_000)
    for volume in (server.data / "chunks/volumes").iterdir():
        volume.unlink()
    eventually(lambda: server.put("after", 300_000), ignoring=AssertionError)
    server.cluster.run("kill", 1)
    assert not server.start()
    assert server.is_readable("after")


def test_a_chunk_that_can_be_read_again_is_no_longer_lost(server):
    content = server.put("photo", 300_000)
    volume = next((server.data / "chunks/volumes").iterdir())
    offset = volume.read_bytes().index(content[1000:1064])
    flip_bit(volume, offset)
    assert not server.is_readable("photo") and server.lost() == ["/photo"]
    flip_bit(volume, offset)
    server.cluster.admin("storage", "scrub")
    assert server.is_readable("photo") and server.lost() == []


@pytest.mark.smoke
def test_scheduled_backups_bring_lost_chunks_back_and_newer_files_are_named(server, tmp_path):
    earlier = server.put("report", 200_000)
    server.put("report", 200_000)
    server.cluster.admin("settings", "set", "backup.interval", "1h")
    server.schedule_backups(tmp_path / "archive")
    # Chunks are restored in the order of their hashes. The one that the archive lacks comes first.
    newer = min((random.randbytes(20_000) for _ in range(1_000)), key=lambda content: hashlib.sha256(content).digest())
    server.user.put("root", "newer", newer)
    for content in earlier, server.files["report"], newer:
        damage_content(server.data / "chunks/volumes", content)
    server.cluster.attempt("storage", "scrub")
    eventually(lambda: server.lost() == ["/newer"])
    assert server.is_readable("report")
    assert server.user.api("GET", f"files/{server.ids['report']}/download?version=1") == earlier


def test_owners_hear_of_lost_files_and_a_backup_goes_on_without_them(server, tmp_path):
    for name, size in ("photo", 200_000), ("film", 70 << 20):
        damage_content(server.data / "chunks/volumes", server.put(name, size))
    server.put("intact", 200_000)
    server.cluster.attempt("storage", "scrub")
    eventually(lambda: sorted(text.split('"')[1] for text in server.notices()) == ["film", "photo"])
    assert f"lost: {server.user.name}: /photo" in server.follow("Chunks are lost")[0].stdout

    backup = server.cluster.attempt("backup", "create", "--backups", tmp_path / "archive", "--new")
    assert backup.returncode == 1, backup
    export = server.cluster.attempt("backup", "export", "--backups", tmp_path / "archive", "--to", tmp_path / "out")
    assert "/photo: " in export.stderr and "/film: " in export.stderr
    assert contents(tmp_path / "out" / server.user.name) == {"intact": server.files["intact"]}


def test_each_owner_hears_of_a_loss_that_is_larger_than_a_report(server):
    others = [Server(server.cluster, server.user.home) for _ in range(4)]
    for number in range(600):
        server.put(str(number), 20_000)
    for other in others:
        other.put("photo", 20_000)
    server.cluster.run("down")
    server.cluster.replace_chunk_disk()
    assert not server.start()
    eventually(lambda: all('"photo"' in str(other.notices()) for other in others))


def test_the_search_for_an_owners_lost_files_goes_on_after_a_hundred_versions(server):
    user, content = server.user, random.randbytes(20_000)
    for name in "first", "second", "third":
        for _ in range(60):
            user.put("root", name, b"between")
            user.put("root", name, content)
    user.put("root", "last", content)
    damage_content(server.data / "chunks/volumes", content)
    server.cluster.attempt("storage", "scrub")
    eventually(lambda: '"last"' in str(server.notices()))


def test_scheduled_backups_refill_a_replaced_disk(server, tmp_path):
    # A node reports at most a hundred lost chunks.
    for number in range(250):
        server.put(f"photo-{number}", 20_000)
    server.schedule_backups(tmp_path / "archive")
    server.cluster.run("down")
    server.cluster.replace_chunk_disk()
    assert not server.start()
    eventually(lambda: server.status().returncode == 0)
    assert all(map(server.is_readable, server.files))


def test_the_runbook_for_lost_chunks_works_with_a_backup_that_was_made_by_hand(server, tmp_path):
    user, content = server.user, server.put("film", 6 << 20)
    server.cluster.back_up(tmp_path / "archive")
    damage_content(server.data / "chunks/volumes", content)
    assert not server.is_readable("film") and server.lost() == ["/film"]
    server.cluster.admin("backup", "export", "--backups", tmp_path / "archive", "--to", user.home, "--user", user.name)
    user.cairn("put", "--force", f"{user.name}/film")
    assert server.is_readable("film")


@pytest.mark.parametrize("pattern", ["*.sst", "MANIFEST-*"])
def test_a_damaged_index_is_rebuilt(server, pattern):
    server.put("photo", 300_000)
    server.cluster.run("down")
    for path in (server.data / "chunks/index").glob(pattern):
        flip_bit(path, 20)
    assert not server.start()
    assert server.is_readable("photo") and "the chunk index is damaged, and is rebuilt" in server.log()


def test_a_node_does_not_write_into_the_mount_point_of_its_only_disk(server, tmp_path):
    server.put("photo", 300_000)
    server.cluster.run("down")
    chunks = server.data / "chunks"
    chunks.rename(tmp_path / "disk")
    chunks.mkdir()
    assert "cairn admin disk remove" in server.start() and not list(chunks.iterdir())
    shutil.copytree(tmp_path / "disk", chunks, dirs_exist_ok=True)
    (chunks / "cairn-disk").write_text("cluster 0123\nnode 1\ndisk 4567\n")
    assert "another node or cluster" in server.start()
    shutil.rmtree(chunks)
    (tmp_path / "disk").rename(chunks)
    assert not server.start() and server.is_readable("photo")


def test_giving_up_a_lost_file_ends_the_alarm_and_backups_still_repair_deleted_files(server, tmp_path):
    user, saved = server.user, server.put("saved", 200_000)
    server.cluster.admin("settings", "set", "backup.interval", "1h")
    server.schedule_backups(tmp_path / "archive")
    lost = server.put("lost", 200_000)
    moment = user.api("GET", f"files/{user.put('root', 'later', b'')}")["created_at"]
    user.api("DELETE", f"files/{server.ids['saved']}?permanent=true")
    for content in saved, lost:
        damage_content(server.data / "chunks/volumes", content)
    server.cluster.attempt("storage", "scrub")
    eventually(lambda: server.lost() == ["/lost"] and "lost chunks restored" in server.log())
    user.api("DELETE", f"files/{server.ids['lost']}?permanent=true")
    server.cluster.admin("backup", "schedule", "run")
    eventually(lambda: server.status().returncode == 0)

    user.cairn("rewind", "/", "--to", moment, "--yes")
    eventually(lambda: server.lost() == ["/lost"])
    assert server.is_readable("saved")


def test_an_incomplete_backup_replaces_no_complete_one(server, tmp_path):
    archive = "--backups", tmp_path / "archive"
    server.cluster.back_up(tmp_path / "archive")
    first, = set(re.findall(r"\d{8}T[\d.]+Z", server.cluster.admin("backup", "list", *archive)))
    damage_content(server.data / "chunks/volumes", server.put("photo", 200_000))
    assert server.cluster.attempt("backup", "create", *archive, "--keep", 1).returncode == 1
    assert first in server.cluster.admin("backup", "list", *archive)


def test_three_nodes_outlive_the_loss_of_thousands_of_chunks(start_cluster, tmp_path):
    cluster = start_cluster(3)
    server = Server(cluster, tmp_path / "home")
    for first in range(0, 2_100, 300):
        server.user.put_many("root", {str(number): random.randbytes(20_000) for number in range(first, first + 300)})
    other = Server(cluster, server.user.home)
    other.put("photo", 20_000)
    cluster.run("down")
    for node in 1, 2, 3:
        cluster.replace_chunk_disk(node)
    cluster.run("up", 3)
    eventually(lambda: '"photo"' in str(other.notices()))
    assert all(cluster.metrics(node) for node in (1, 2, 3))
