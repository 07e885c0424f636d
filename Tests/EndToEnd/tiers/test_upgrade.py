"""A rolling upgrade from a release without storage tiers. PREVIOUS_RELEASE is the path of that program."""

import hashlib
import os

import pytest
from test_coding import SIZE, Coded

PREVIOUS = os.environ.get("PREVIOUS_RELEASE")
pytestmark = pytest.mark.skipif(not PREVIOUS, reason="set PREVIOUS_RELEASE to a program of format version 6")


def test_an_upgrade_can_be_rolled_back_and_then_codes_the_old_chunks(start_cluster):
    cluster = start_cluster(3, CAIRN=PREVIOUS)
    coded = Coded(cluster, 4, warm_after=None)

    def restart(node, program):
        cluster.variables["CAIRN"] = program
        cluster.run("kill", node)
        cluster.run("restart", node)
        coded.upload(os.urandom(SIZE))
        coded.upload(os.urandom(100) * (SIZE // 100))
        cluster.admin("storage", "repair")
        for gateway in 1, 2, 3:
            coded.check_files(gateway)

    new = os.environ["CAIRN"]
    for node in 1, 2:
        restart(node, new)
    with pytest.raises(AssertionError, match="upgrade is finished"):
        cluster.admin("storage", "coding", "4+2", "--accept-less")
    # A scrub must not compress records that the previous release may have to read.
    cluster.admin("storage", "scrub")
    for node in 1, 2:
        restart(node, PREVIOUS)
    cluster.admin("storage", "scrub")
    assert coded.total("damaged") == 0

    for node in 1, 2, 3:
        restart(node, new)
    coded.wait(lambda: coded.storage("coding", "4+2", "--accept-less", "--dry-run"))
    cluster.admin("settings", "set", "tier.warm-after", "1s")
    coded.convert("4+2", 6 * len(coded.files))
    cluster.run("kill", 3)
    coded.check_files()

    cluster.variables["CAIRN"] = PREVIOUS
    chunk = hashlib.sha256(next(iter(coded.files.values()))).hexdigest()
    assert "Files refer to it" in cluster.admin("chunk", "locate", chunk)
