"""A cluster says which losses it survives, keeps that promise, and doesn't lower it silently."""

import hashlib
import json
import os
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from harness.waiting import eventually, until_done

SCALE = float(os.environ.get("SCALE", "0.04"))


def refusal(cluster, *words):
    run = cluster.attempt(*words)
    assert run.returncode == 1, run.stdout + run.stderr
    return run.stderr


def wait_for_tiers(cluster, condition, *flags):
    def check():
        run = cluster.attempt("storage", "tier", "list", "--json", *flags)
        tiers = json.loads(run.stdout or "{}")
        assert "coding" in tiers and condition(tiers), run.stdout + run.stderr
        return tiers

    return until_done(check)


def test_commands_at_the_same_time_cannot_lower_the_tolerance_together(start_cluster):
    cluster = start_cluster(3)
    with ThreadPoolExecutor() as pool:
        runs = list(pool.map(lambda node: cluster.attempt("node", "set", node, "--zone", "attic"), [1, 2, 3]))
    assert sorted(run.returncode for run in runs) == [0, 1, 1], [run.stderr for run in runs]
    assert sum("--accept-less" in run.stderr for run in runs) == 2


def test_a_command_that_lowers_the_tolerance_needs_its_flag(start_cluster):
    cluster = start_cluster(3)
    for command in ("storage coding set 4+2", "node drain 3", "node remove 3", "node set 3 --weight 0"):
        assert "file data would survive the loss of 1 node, instead of 2" in refusal(cluster, *command.split())
    assert "metadata would survive the loss of no node" in refusal(cluster, "settings", "set", "shard.replicas", 1)
    cluster.admin("node", "set", 1, "--zone", "attic")
    assert "but no zone" in refusal(cluster, "node", "set", 2, "--zone", "attic")
    assert "Usable space" in cluster.admin("storage", "coding", "set", "4+2", "--dry-run")
    assert "coding is off" in cluster.admin("storage", "tier", "list")

    cluster.admin("storage", "coding", "set", "4+2", "--accept-less")
    assert "4+2" in cluster.admin("audit", "list")
    assert "fragments need three" in refusal(cluster, "node", "drain", 3, "--accept-less")


def test_a_returning_node_or_a_move_of_slots_needs_the_flag_to_depend_on_one_zone(start_cluster):
    cluster = start_cluster(4)
    cluster.admin("settings", "set", "shard.auto", "false")
    for node, zone in enumerate("abca", 1):
        cluster.admin("node", "set", node, "--zone", zone, "--accept-less")
    shard = json.loads(cluster.admin("shard", "create", "--json"))["shard"]
    cluster.admin("shard", "place", shard, "--on", "1,2,4", "--accept-less")

    def is_refused(*words):
        assert "but no zone" in refusal(cluster, *words)

    until_done(lambda: is_refused("shard", "move", 0, "--to", shard))
    is_refused("shard", "split", 1, "--to", shard)
    cluster.admin("shard", "move", 0, "--to", shard, "--accept-less")
    cluster.admin("node", "drain", 4)
    is_refused("node", "undrain", 4)
    cluster.admin("node", "undrain", 4, "--accept-less")


def test_a_node_that_misses_the_end_of_its_drain_still_hands_off_its_chunks(start_cluster):
    cluster = start_cluster(4)
    cluster.user("anna").put("root", "a.bin", os.urandom(20 << 20), "application/octet-stream")

    def chunk_count():
        return int(next(line for line in cluster.metrics(4).splitlines() if line.startswith("cairn_storage_chunks ")).split()[1])

    eventually(chunk_count)
    cluster.admin("node", "drain", 4, "--detach")
    cluster.run("kill", 4)
    eventually(lambda: json.loads(cluster.admin("node", "show", 4, "--json"))["state"] == "drained")
    cluster.run("restart", 4, LOCAL_HEALTH="any")
    eventually(lambda: chunk_count() == 0, ignoring=OSError)
    cluster.admin("node", "remove", 4)


def test_coding_pauses_on_fewer_nodes_and_can_be_turned_off(start_cluster):
    cluster = start_cluster(4)
    anna, content = cluster.user("anna"), os.urandom(1 << 20)
    file = anna.put("root", "a.bin", content, "application/octet-stream")
    cluster.admin("settings", "set", "tier.warm-after", "1s")
    cluster.admin("storage", "coding", "set", "2+2")
    tiers = wait_for_tiers(cluster, lambda tiers: tiers["hot_bytes"] == 0, "--now")
    assert (tiers["file_data_survives"]["nodes"], tiers["survives"]["nodes"]) == (2, 1)
    assert anna.api("GET", "admin/status")["tiers"]["default"]["warm_bytes"] == tiers["warm_bytes"] >= len(content)

    assert "--accept-less" in refusal(cluster, "storage", "drain", 4)
    cluster.run("remove", 4)
    assert "erasure coding is paused" in cluster.attempt("status").stdout
    cluster.admin("storage", "coding", "set", "2+2", "--accept-less")
    assert "erasure coding is paused" not in cluster.attempt("status").stdout

    cluster.admin("storage", "coding", "set", "off")
    wait_for_tiers(cluster, lambda tiers: tiers["warm_bytes"] == 0, "--now")
    cluster.run("remove", 3)
    assert anna.api("GET", f"files/{file}/download") == content


def test_six_nodes_survive_two_losses_and_regain_full_redundancy(start_cluster):
    cluster = start_cluster(6)
    anna, hashes, size = cluster.user("anna"), {}, 4 << 20
    cluster.admin("settings", "set", "shard.auto", "false")
    cluster.admin("settings", "set", "shard.replicas", 5)
    cluster.admin("settings", "set", "tier.warm-after", "1s")
    cluster.admin("storage", "coding", "set", "4+2")

    def upload(size):
        content = os.urandom(size)
        file = anna.put("root", f"{content[:8].hex()}.bin", content, "application/octet-stream")
        hashes[file] = hashlib.sha256(content).digest()

    def read_all(files):
        for file in files:
            assert hashlib.sha256(anna.api("GET", f"files/{file}/download")).digest() == hashes[file]

    def wait_until_redundant():
        wait_for_tiers(cluster, lambda tiers: tiers["hot_bytes"] == 0, "--now")
        return wait_for_tiers(cluster, lambda tiers: tiers["verified"] and tiers["survives"]["nodes"] == 2)

    def keep_uploading():
        while not is_stopped.wait(1):
            try:
                upload(300_000)
            except (AssertionError, OSError):  # two of the chunk's three owners are dead
                pass

    for _ in range(max(1, int(250 * SCALE))):
        upload(size)
    ratio = wait_until_redundant()["warm_bytes_stored"] / (size * len(hashes))
    assert 1.5 <= ratio <= 1.55

    is_stopped, load = threading.Event(), threading.Thread(target=keep_uploading)
    cluster.run("kill", 5)
    cluster.admin("settings", "set", "tier.interval", "10s")
    # Each of these uploads has two replicas on the other nodes, so it survives the second loss.
    count = len(hashes)
    load.start()
    try:
        eventually(lambda: len(hashes) >= count + 2)
        cluster.run("kill", 6)
        for node in (5, 6):
            (cluster.folder / str(node)).rename(cluster.folder.parent / f"dead-{node}")
        wait_for_tiers(cluster, lambda tiers: tiers["survives"]["nodes"] == 0)
        read_all(list(hashes))
        began = time.monotonic()
        for node in (7, 8):
            cluster.run("add", node)
        cluster.admin("node", "remove", "5,6", "--dead")
    finally:
        is_stopped.set()
        load.join()
    wait_for_tiers(cluster, lambda tiers: tiers["verified"] and tiers["survives"]["nodes"] == 2)
    print(f"stored {ratio:.4f} times the data; redundant again after {time.monotonic() - began:.0f} s")

    # Now every warm chunk needs the fragments of both new nodes.
    for node in (3, 4):
        cluster.run("kill", node)
    wait_for_tiers(cluster, lambda tiers: tiers["survives"]["nodes"] == 0)
    read_all(hashes)
