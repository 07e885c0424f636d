"""An operator can learn which files need a lost chunk."""

import json
import os
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.waiting import eventually
from survival.servers import damage_content
from tiers.test_coding import Coded


def lose_all_chunks(cluster):
    cluster.run("down")
    cluster.replace_chunk_disk()
    cluster.run("up", 1)
    eventually(lambda: "haven't finished their search" not in cluster.attempt("storage", "lost-file", "list").stdout)


def put(user, name, size=50_000, folder="root"):
    return user.put(folder, name, os.urandom(size), "application/octet-stream")


def test_the_list_has_versions_large_files_and_the_trash_of_all_drives(start_cluster):
    cluster = start_cluster()
    anna, ben = cluster.user("anna"), cluster.user("ben")
    put(anna, "film", 40 << 20, anna.create_folder("b", anna.create_folder("a")))
    # These files are stored in their rows, which fill several pages of the shard's export.
    for number in range(700):
        put(anna, f"tiny-{number}", 3_000)
    put(anna, "replaced")
    ben.api("DELETE", f"files/{put(ben, 'trashed')}")
    assert "No lost files" in cluster.admin("storage", "lost-file", "list", "--check-all")
    lose_all_chunks(cluster)
    put(anna, "replaced")
    for flags in [], ["--check-all"]:
        run = cluster.attempt("storage", "lost-file", "list", *flags)
        assert (run.returncode, sorted(run.stdout.splitlines())) == (1, [
            "lost: anna: /a/b/film", "lost: anna: /replaced (earlier version 1)", "lost: ben: /trashed (in the trash)"])
    assert "storage lost" in cluster.attempt("status").stdout


def test_an_incomplete_list_says_so(start_cluster):
    cluster = start_cluster()
    anna = cluster.user("anna")
    for number in range(110):
        put(anna, str(number))
    lose_all_chunks(cluster)
    for flags, expected in {"": (100, False), "--check-all": (110, True), "--check-all --limit 5": (5, False)}.items():
        found = json.loads(cluster.attempt("storage", "lost-file", "list", "--json", *flags.split()).stdout)
        assert (len(found["files"]), found["complete"]) == expected


def test_a_damaged_chunk_of_a_deleted_file_fails_no_backup_of_a_cluster_with_tiers(start_cluster, tmp_path):
    cluster = start_cluster(3)
    coded = Coded(cluster, 1, warm_after=None)
    coded.convert("2+2", 3)
    (file, content), = coded.files.items()
    cluster.run("down")
    for node in 1, 2, 3:
        damage_content(cluster.data(node) / "chunks/volumes", content)
    cluster.run("up", 3)
    coded.user.api("DELETE", f"files/{file}?permanent=true")
    cluster.back_up(tmp_path / "archive")


def restart(cluster, nodes, erasing):
    """Stops all nodes first, so that none repairs another."""
    cluster.run("down")
    for node in erasing:
        cluster.replace_chunk_disk(node)
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda node: cluster.run("restart", node), nodes))


def search(cluster, *flags):
    """The states of the listed files, and whether the list is complete."""
    found = json.loads(cluster.attempt("storage", "lost-file", "list", "--json", *flags).stdout)
    return [file["state"] for file in found["files"]], found["complete"]


@pytest.mark.parametrize("code, piece_count, erased", [(None, 3, [1, 2]), ("4+2", 6, [1])])
def test_no_file_is_lost_while_an_unreachable_node_may_have_it(start_cluster, code, piece_count, erased):
    cluster = start_cluster(3)
    coded = Coded(cluster, 2)
    if code:
        coded.convert(code, 2 * piece_count)
    eventually(lambda: coded.total("chunks") == 2 * piece_count)

    restart(cluster, [1, 2], erasing=[])
    assert search(cluster, "--check-all") == ([], True)
    restart(cluster, [1, 2], erasing=erased)
    assert search(cluster) == ([], False)
    assert search(cluster, "--check-all") == (["unavailable"] * 2, True)

    cluster.run("restart", 3)
    eventually(lambda: search(cluster, "--check-all") == ([], True))
    coded.check_files()

    restart(cluster, [1, 2, 3], erasing=[1, 2, 3])
    for flags in ["--check-all"], []:
        eventually(lambda: search(cluster, *flags) == (["lost"] * 2, True))
