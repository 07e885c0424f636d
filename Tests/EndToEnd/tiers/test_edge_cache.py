"""The disk cache of a gateway that stores no replicas."""

import re

import pytest

from harness.waiting import eventually
from tiers.downloads import RandomFile


def metric(cluster, name):
    return float(re.search(rf"^cairn_edge_cache_{name} (\S+)", cluster.metrics(2), re.M)[1])


@pytest.mark.smoke
def test_the_cache_survives_a_restart_and_damage_and_is_encrypted_with_its_node(start_cluster, tmp_path):
    cluster, cache = start_cluster(1), tmp_path / "cache"
    cluster.variables |= {"CAIRN_ROLES": "metadata,gateway", "CAIRN_CACHE_DISK": str(cache)}
    cluster.run("up", 2)
    del cluster.variables["CAIRN_ROLES"]
    file = RandomFile(cluster.user("anna"), lambda node: f"127.0.0.1:{cluster.port + 10 * node}", tmp_path, mebibytes=9)
    marker = file.path.read_bytes()[:64]

    def is_served_from_cache():
        before = metric(cluster, "misses_total")
        file.check(2)
        return metric(cluster, "misses_total") == before

    assert not is_served_from_cache()
    eventually(is_served_from_cache)
    cluster.run("restart", 2)
    eventually(lambda: metric(cluster, "bytes") > file.size)
    file.check_ranges(2)
    assert is_served_from_cache() and metric(cluster, "misses_total") == 0

    [volume] = cache.iterdir()
    volume.write_bytes(volume.read_bytes().replace(marker, bytes(64)))
    assert not is_served_from_cache()
    eventually(is_served_from_cache)

    cluster.variables["LOCAL_KEY_FILE"] = str(tmp_path / "key")
    cluster.run("restart", 2)
    eventually(is_served_from_cache)
    assert not any(marker in volume.read_bytes() for volume in cache.iterdir())
