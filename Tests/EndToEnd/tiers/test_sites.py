"""A cluster in three sites with an edge, in network namespaces. Needs root."""

import json
import os
import subprocess
import sys
import time

import pytest

from harness.machine import ROOT
from harness.waiting import eventually
from tiers.downloads import RandomFile, check_budget
from tiers.wide_area import WideArea

ZONES = {1: "bern", 2: "bern", 3: "oslo", 4: "rome", 5: "edge"}


def address(node):
    return f"{os.environ['LAB_NETWORK']}.{node}:7400"


def status(cluster, *flags):
    """Returns the output even if the cluster is degraded."""
    return cluster.attempt("status", *flags).stdout


def test_a_cluster_spans_sites_and_survives_the_loss_of_one(start_cluster, tmp_path):
    if "LAB_NETWORK" not in os.environ:
        lab = f"{ROOT}/cluster/lab"
        if subprocess.run([lab, "check"]).returncode or not os.path.exists("/dev/net/tun"):
            pytest.skip("needs root, ip, nft, network namespaces and tunnel devices")
        subprocess.run([lab, "within", "5", sys.executable, "-m", "pytest", "-s", __file__], check=True)
        return
    network = WideArea(ZONES, round_trip=0)
    cluster = start_cluster(5)
    user = cluster.user("anna")
    cluster.admin("settings", "set", "shard.auto", "false")
    cluster.variables |= {"CAIRN_CACHE_DISK": str(tmp_path / "cache")}
    cluster.run("restart", 5)

    network.round_trip = 0.12
    for node, zone in ZONES.items():
        cluster.admin("node", "set", node, "--accept-less", "--zone", zone, *(["--weight", 0] if zone == "edge" else []))
    eventually(lambda: "round trip to zone oslo" in status(cluster))
    network.round_trip = 0.05
    eventually(lambda: "round trip" not in status(cluster))
    cluster.admin("storage", "repair")

    def leaders():
        groups = json.loads(cluster.admin("raft", "list", "--json", "--address", address(3)[:-1] + "2"))
        return {group["group"]: ZONES.get(group["leader"]) for group in groups if group["preferred_zone"]}

    shards = {0} | {shard["shard"] for shard in json.loads(cluster.admin("shard", "list", "--json"))}
    for zone in "rome", "bern":
        for shard in shards:
            cluster.admin("raft", "prefer-zone", shard, zone)
        eventually(lambda: leaders() == dict.fromkeys(shards, zone))
    cluster.admin("raft", "balance")
    assert leaders() == dict.fromkeys(shards, "bern")

    def share_from_afar(node):
        before = network.received[node]
        file.check(node)
        return (network.received[node] - before) / file.size

    file = RandomFile(user, address, tmp_path)
    assert share_from_afar(1) < 0.05 and share_from_afar(2) < 0.05
    assert share_from_afar(5) >= 1
    eventually(lambda: share_from_afar(5) < 0.05)
    check_budget("cached against a site with replicas", file.speed(5) / file.speed(3), 0.8)
    check_budget("cached against the leaders' site", file.speed(5) / file.speed(1), 0.8)

    uncached = RandomFile(user, address, tmp_path, mebibytes=16)
    network.lost_zone = "bern"
    eventually(lambda: not {"bern", None} & set(leaders().values()))
    file.check(3)
    uncached.check(5)
    saved_meanwhile = RandomFile(user, address, tmp_path, node=4, mebibytes=4)
    network.lost_zone = None
    eventually(lambda: leaders() == dict.fromkeys(shards, "bern"))
    saved_meanwhile.check(1)

    # The chunks for a lost site must not fill the gateway's memory.
    network.lost_zone = "oslo"
    began = time.monotonic()
    RandomFile(user, address, tmp_path, mebibytes=128)
    assert time.monotonic() - began < 45
