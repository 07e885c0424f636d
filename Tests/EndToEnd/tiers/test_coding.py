"""Chunks move between replicas and fragments, and fragments are repaired and rebalanced."""

import hashlib
import json
import os
import shutil
import time

import pytest

from harness.waiting import eventually

SIZE = 400_000


class Coded:
    """A cluster with files of one chunk each, which are old enough to be coded after a second."""

    def __init__(self, cluster, file_count, warm_after="1s"):
        self.cluster, self.user = cluster, cluster.user("anna")
        if warm_after:
            cluster.admin("settings", "set", "tier.warm-after", warm_after)
        self.files = {}
        for _ in range(file_count):
            self.upload(os.urandom(SIZE))

    def upload(self, content):
        self.files[self.user.put("root", os.urandom(8).hex(), content, "application/octet-stream")] = content

    def check_files(self, node=1):
        for file, content in self.files.items():
            assert self.user.api("GET", f"files/{file}/download", node=node) == content

    def storage(self, *words):
        """The output of a command that may report problems with its exit code."""
        return json.loads(self.cluster.attempt("storage", *words, "--json").stdout or "{}")

    def total(self, field):
        return sum(node.get(field, 0) for node in self.storage("list"))

    def convert(self, code, piece_count):
        self.cluster.admin("storage", "coding", "set", code, "--accept-less")
        self.wait_for_pieces(piece_count)

    def wait_for_pieces(self, count):
        eventually(lambda: self.storage("tier", "list", "--now").get("obstacles") == [] and self.total("chunks") == count)

    def erase_fragments(self, node):
        """Empties the chunk store of a stopped node."""
        shutil.rmtree(next(self.cluster.data(node).rglob("fragments-*")).parent)


@pytest.mark.smoke
def test_large_chunks_become_fragments_and_survive_a_node(start_cluster):
    coded = Coded(start_cluster(3), 4)
    coded.upload(os.urandom(100_000))
    coded.convert("4+2", 4 * 6 + 3)
    assert coded.total("bytes") < 1.51 * 4 * SIZE + 3 * 100_000
    assert coded.total("deleted") == 0
    chunk = hashlib.sha256(next(iter(coded.files.values()))).hexdigest()
    assert "stored as fragments" in coded.cluster.admin("chunk", "locate", chunk)
    coded.cluster.run("kill", 3)
    coded.check_files()


def test_chunks_follow_the_code(start_cluster):
    coded = Coded(start_cluster(3), 12)
    for node, (code, piece_count) in enumerate([("4+2", 6), ("2+2", 4), ("off", 3)], 1):
        coded.convert(code, 12 * piece_count)
        coded.check_files(node)
    coded.cluster.admin("storage", "repair")


def test_conversions_that_are_killed_halfway_are_finished(start_cluster):
    coded = Coded(start_cluster(3), 30)
    coded.cluster.admin("settings", "set", "repair.bytes-per-second", 1 << 20)
    time.sleep(2)  # A new code starts one round, which skips the chunks that are too new.
    for victim, code, piece_count in (2, "4+2", 6), (3, "off", 3):
        before = coded.total("chunks")
        coded.cluster.admin("storage", "coding", "set", code, "--accept-less")
        eventually(lambda: coded.total("chunks") != before)
        coded.cluster.run("kill", victim)
        coded.check_files()
        coded.cluster.run("restart", victim)
        coded.wait_for_pieces(30 * piece_count)
        coded.check_files(victim)


def test_damaged_and_erased_fragments_are_rebuilt_and_losses_reported(start_cluster):
    coded = Coded(start_cluster(3), 8)
    cluster = coded.cluster
    coded.convert("4+2", 48)
    with open(next(cluster.data(1).rglob("fragments-*/*.volume")), "r+b") as volume:
        volume.seek(20_000)
        volume.write(bytes(100))
    assert coded.storage("scrub", 1)["damaged"] == 1
    assert coded.storage("scrub", 1)["damaged"] == 0

    cluster.run("kill", 2)
    coded.erase_fragments(2)
    cluster.run("restart", 2)
    cluster.admin("storage", "repair")
    assert coded.total("chunks") == 48
    cluster.run("kill", 3)
    coded.check_files()

    cluster.run("kill", 2)
    for node in 2, 3:
        coded.erase_fragments(node)
    cluster.run("up", 3)
    hashes = sorted(hashlib.sha256(content).hexdigest() for content in coded.files.values())
    eventually(lambda: sorted(coded.storage("status").get("lost", [])) == hashes)
    assert coded.total("chunks") == 16


def test_fragments_move_to_a_new_node_and_leave_a_drained_one(start_cluster):
    coded = Coded(start_cluster(3), 12)
    coded.convert("4+2", 12 * 6)
    coded.cluster.admin("settings", "set", "tier.warm-after", "1h")
    coded.wait_for_pieces(12 * 6)
    # This chunk stays hot.
    coded.upload(os.urandom(SIZE))
    coded.cluster.run("add", 4)
    coded.cluster.admin("storage", "drain", 1)
    eventually(lambda: [node.get("chunks") for node in coded.storage("list")] == [0, 25, 25, 25])
    coded.cluster.admin("storage", "repair")
    coded.cluster.run("kill", 2)
    coded.check_files()
