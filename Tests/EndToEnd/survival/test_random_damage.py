"""A used server with a backup gets one fault in each kind of file in its data folder.

TRIALS=3 repeats each case at that many random places.
"""

import os
import random
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from harness.cluster import Cluster
from harness.machine import ROOT, temporary_folder
from harness.waiting import eventually
from survival.servers import Server, contents, flip_bit

KINDS = [
    "replicas/state/*.sst", "replicas/state/*.blob", "replicas/state/MANIFEST-*", "replicas/state/CURRENT",
    "replicas/snapshots/*.copy", "replicas/identity", "chunks/volumes/*", "chunks/index/*.sst",
    "chunks/index/MANIFEST-*", "chunks/cairn-disk", "chunks/index/CURRENT", "*/*/OPTIONS-*", "*/*/IDENTITY",
    "replicas/journal/*", "node.json", "disks.json", "tls/*.crt", "tls/*.key", "spare/*", "admin-*", "search/**/*.*",
    "pictures/**/*"]


@pytest.fixture(scope="module")
def used():
    with temporary_folder() as folder, Cluster(folder / "cluster") as cluster:
        cluster.run("up", 1)
        server = Server(cluster, folder / "home")
        server.outgrow_the_log()
        for number in range(8):
            server.put(f"photo-{number}", 500_000)
        picture = (ROOT / "docs/images/simulator-timeline.png").read_bytes()
        server.files |= {"picture.png": picture, "words.txt": b"zebra"}
        server.user.put("root", "words.txt", b"zebra")
        server.user.api("GET", f"files/{server.user.put('root', 'picture.png', picture, 'image/png')}/thumbnail")
        eventually(lambda: server.user.api("GET", "search?q=zebra")["results"])
        cluster.admin("settings", "set", "backup.interval", "1h")
        server.schedule_backups(folder / "archive")
        server.put("after the backup", 5_000)
        cluster.run("down")
        subprocess.run(["cp", "-a", server.data, folder / "intact"], check=True)
        yield server, folder / "intact"


def start_as_advised(server, may_need_recovery):
    """A node whose log has lost its end leaves it to the operator to go on."""
    with ThreadPoolExecutor() as pool:
        start = pool.submit(server.start)
        while may_need_recovery and not wait([start], timeout=1).done:
            if "cairn admin quorum recover" in server.status().stdout:
                server.cluster.admin("quorum", "recover", "--accept-loss-of", "none")
        return start.result()


@pytest.mark.parametrize("trial", range(int(os.environ.get("TRIALS", 1))))
@pytest.mark.parametrize("fault", ["bit", "truncation", "deletion"])
@pytest.mark.parametrize("kind", KINDS)
def test_all_files_come_back(used, tmp_path, kind, fault, trial):
    server, intact = used
    server.cluster.run("down")
    subprocess.run(["rm", "-r", server.data], check=True)
    subprocess.run(["cp", "-a", intact, server.data], check=True)
    # Preallocated space has nothing to damage, and neither has a table that RocksDB has only created.
    path = random.choice([path for path in server.data.glob(kind) if path.is_file() and any(path.read_bytes())])
    offset = random.randrange(len(path.read_bytes().rstrip(b"\0")))
    print(f"{fault} at {offset} of {path}")
    {"bit": lambda: flip_bit(path, offset), "truncation": lambda: os.truncate(path, offset), "deletion": path.unlink}[fault]()
    if failure := start_as_advised(server, may_need_recovery=kind == "replicas/journal/*"):
        # The node refuses to run without any journal, because its disk may only be unmounted.
        assert (kind, fault) == ("replicas/journal/*", "deletion") and "cairn admin backup export --data" in failure, failure
        server.cluster.attempt("backup", "export", "--data", server.data, "--to", tmp_path)
        assert contents(tmp_path / server.user.name) == server.files
        return
    server.wait_for_all_files()


def test_the_advice_about_a_truncated_log_is_the_nodes_own(server):
    """So it lasts as long as the damage, and not only while the disk counts as bad."""
    server.put("note", 5_000)
    server.cluster.run("down")
    journal = next((server.data / "replicas/journal").glob("0*"))
    os.truncate(journal, len(journal.read_bytes().rstrip(b"\0")) // 2)
    with ThreadPoolExecutor() as pool:
        start = pool.submit(server.start)
        try:
            eventually(lambda: re.search("node 1: the log of groups .* `cairn admin quorum recover`", server.status().stdout))
        finally:
            server.cluster.admin("quorum", "recover", "--accept-loss-of", "none")
        assert not start.result()
    server.wait_for_all_files()
