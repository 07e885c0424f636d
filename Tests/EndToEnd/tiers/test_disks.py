"""Nodes with several disks, which are added, filled, unmounted, broken and removed."""

import contextlib
import fcntl
import hashlib
import http.client
import json
import os
import random
import shutil
import signal
import struct
import subprocess
import urllib.request

import pytest

from harness.cluster import TLS
from harness.machine import CAIRN, mount_disk
from harness.waiting import eventually

SECRET = b"ZebrafinchOnEachDisk"
EXT4_IOC_SHUTDOWN, WITHOUT_FLUSH = 0x8004587D, 2


class Node:
    """The first node of a cluster, and the files that a user has uploaded through it."""

    def __init__(self, cluster):
        self.cluster, self.data, self.user, self.hashes = cluster, cluster.data(1), cluster.user("anna"), {}
        self.own = self.data / "chunks"
        cluster.variables["LOCAL_HEALTH"] = "ready|degraded"

    def cairn(self, *words, fails=False):
        key = self.cluster.variables.get("LOCAL_KEY_FILE", os.environ.get("LOCAL_KEY_FILE"))
        run = subprocess.run([CAIRN, *map(str, words), "--data", self.data], capture_output=True, text=True,
                             stdin=subprocess.DEVNULL, env=os.environ | ({"CAIRN_KEY_FILE": key} if key else {}))
        assert fails is None or fails == (run.returncode != 0), run.stdout + run.stderr
        return run.stderr if fails else run.stdout

    def stop(self):
        self.cluster.run("kill", 1)
        with open(self.data / "LOCK") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)

    def start(self):
        self.cluster.run("restart", 1)

    def use(self, hot, warm):
        """Replaces the node's own chunk folder with two disks."""
        self.stop()
        for folder, tier in (hot, "hot"), (warm, "warm"):
            folder.mkdir(exist_ok=True)
            self.cairn("admin", "disk", "add", folder, "--for", tier)
        self.cairn("admin", "disk", "remove", self.own)
        self.start()

    def upload(self, count, size=300_000):
        for _ in range(count):
            content = b"".join(SECRET + random.randbytes(10_000) for _ in range(size // 10_000))
            file = self.user.put("root", f"{len(self.hashes)}.bin", content, "application/octet-stream")
            self.hashes[file] = hashlib.sha256(content).digest()
        return file

    def check_files(self):
        for file, expected in self.hashes.items():
            assert hashlib.sha256(self.user.api("GET", f"files/{file}/download")).digest() == expected

    def disks(self, field):
        report = json.loads(self.cairn("admin", "storage", "list", "--json"))[0]
        return [disk[field] for disk in report.get("disks", [])]

    def storage(self):
        return json.loads(self.cairn("admin", "storage", "status", "--json", fails=None))

    def metric(self, name):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.user.port + 14}/metrics") as response:
            return next(float(line.split()[-1]) for line in response if line.startswith(f"{name} ".encode()))


def unplug(disk):
    """Leaves an empty mount point."""
    disk.rename(disk.with_suffix(".away"))
    disk.mkdir()


def plug(disk):
    disk.rmdir()  # This fails if the node has written into the mount point.
    disk.with_suffix(".away").rename(disk)


@pytest.mark.smoke
def test_a_single_node_loses_nothing_while_a_disk_is_away(start_cluster, tmp_path):
    node, a, b = Node(start_cluster()), tmp_path / "a", tmp_path / "b"
    file = node.upload(3)
    assert "stop the node" in node.cairn("admin", "disk", "add", a, fails=True)
    node.use(a, b)
    assert node.disks("pieces") == [3, 0] and not list(node.own.iterdir())

    node.stop()
    unplug(a)
    assert "--dead" in node.cairn("admin", "disk", "remove", a, fails=True)
    node.start()
    node.upload(2)
    with pytest.raises(AssertionError, match="503"):
        node.user.api("GET", f"files/{file}/download")
    assert node.disks("state") == ["out of service", "in service"]
    assert f"{a} is out of service" in node.cairn("admin", "status", fails=None)
    assert node.metric(f'cairn_storage_disk_in_service{{disk="{a}"}}') == 0
    assert (node.metric("cairn_storage_disk_failed"), node.metric("cairn_storage_chunks_lost")) == (1, 0)

    node.stop()
    plug(a)
    node.start()
    assert node.disks("pieces") == [3, 2]
    node.check_files()


def test_the_commands_refuse_mistakes_and_take_a_forgotten_disk_back(start_cluster, tmp_path):
    node, a, b, c = Node(start_cluster()), tmp_path / "a", tmp_path / "b", tmp_path / "c"
    assert "only disk" in node.cairn("admin", "disk", "remove", node.own, "--dead", "--yes", fails=True)
    node.use(a, b)
    node.upload(3)
    node.stop()
    c.mkdir()
    for words in ("add", c), ("remove", a), ("remove", a, "--dead"):
        node.cairn("admin", "disk", *words, "--dry-run")
    assert not list(c.iterdir()) and len(json.loads(node.cairn("admin", "disk", "list", "--json"))) == 2
    (c / "photo").touch()
    assert "not empty" in node.cairn("admin", "disk", "add", c, fails=True)
    (c / "cairn-disk").write_text((a / "cairn-disk").read_text().replace("node 1", "node 2"))
    assert "another node" in node.cairn("admin", "disk", "add", c, fails=True)
    (c / "cairn-disk").write_text((a / "cairn-disk").read_text())
    assert "is a copy" in node.cairn("admin", "disk", "add", c, fails=True)
    assert "overlaps the disk" in node.cairn("admin", "disk", "add", a / "volumes", fails=True)
    assert "data folder" in node.cairn("admin", "disk", "add", node.data / "replicas", fails=True)
    assert "--yes" in node.cairn("admin", "disk", "remove", a, "--dead", fails=True)

    node.cairn("admin", "disk", "remove", a, "--dead", "--yes")
    node.start()
    eventually(lambda: len(node.storage()["lost"]) == 3)
    node.stop()
    node.cairn("admin", "disk", "add", a)
    node.cairn("admin", "disk", "add", a.rename(tmp_path / "a2"))
    node.start()
    assert node.disks("pieces") == [3, 0]
    node.check_files()


def test_a_full_disk_is_passed_over_and_cannot_take_the_chunks_of_another(start_cluster, tmp_path):
    a, b = tmp_path / "a", tmp_path / "b"
    mount_disk(a, "400m")
    node = Node(start_cluster())
    node.use(a, b)
    node.upload(3)
    assert subprocess.run(["dd", "if=/dev/zero", f"of={a}/filler", "bs=1M"], capture_output=True).returncode
    node.upload(3)
    assert node.disks("pieces") == [3, 3] and node.disks("state") == ["full", "in service"]
    node.check_files()
    node.stop()
    os.truncate(a / "filler", 200 << 20)
    assert "are full" in node.cairn("admin", "disk", "remove", b, fails=True)
    node.cairn("admin", "disk", "remove", a)
    assert os.listdir(a) == ["filler"]
    node.start()
    node.check_files()


def test_repair_replaces_a_failing_disk_which_later_returns(start_cluster, tmp_path):
    a, b, image = tmp_path / "a", tmp_path / "b", tmp_path / "image"
    subprocess.run(["/sbin/mkfs.ext4", "-q", image, "600M"], check=True, capture_output=True)
    mount_disk(a, image=image)
    node = Node(start_cluster(3))
    node.use(a, b)
    node.upload(8)
    eventually(lambda: node.disks("pieces") == [8, 0])
    assert a.is_mount()
    with open(a / "cairn-disk") as file:
        fcntl.ioctl(file, EXT4_IOC_SHUTDOWN, struct.pack("I", WITHOUT_FLUSH))
    node.check_files()
    node.upload(2)
    eventually(lambda: node.disks("state")[0] == "out of service" and node.disks("pieces") == [0, 10])
    assert node.storage()["disks_failed"] == [1] and not node.storage()["lost"]

    node.stop()
    eventually(lambda: subprocess.run(["umount", a]).returncode == 0)
    # Another test's mount namespace may still hold the failed file system, which a mount of its image would reuse.
    subprocess.run(["cp", image, tmp_path / "copy"], check=True)
    subprocess.run(["mount", "-o", "loop", tmp_path / "copy", a], check=True)
    node.start()
    eventually(lambda: node.disks("pieces") == [8, 2] and node.storage()["healthy"])
    node.check_files()


@contextlib.contextmanager
def frozen(disk):
    """Lets all writes to a file system hang."""
    assert disk.is_mount()
    subprocess.run(["/sbin/fsfreeze", "--freeze", disk], check=True)
    try:
        yield
    finally:
        subprocess.run(["/sbin/fsfreeze", "--unfreeze", disk], check=True)


def test_a_disk_that_hangs_stalls_neither_the_node_nor_its_stop(start_cluster, tmp_path):
    a, b, image = tmp_path / "a", tmp_path / "b", tmp_path / "image"
    subprocess.run(["/sbin/mkfs.ext4", "-q", image, "600M"], check=True, capture_output=True)
    mount_disk(a, image=image)
    node = Node(start_cluster(3))
    node.use(a, b)
    node.upload(3)
    log = node.data.parent / "log"
    with frozen(a):
        node.upload(2)
        eventually(lambda: "disk out of service" in log.read_text(), seconds=60)
        assert f"{a} is out of service (it doesn't respond)" in node.cairn("admin", "status", fails=None)
        eventually(lambda: node.disks("pieces") == [0, 5])
        node.check_files()
    eventually(lambda: node.disks("state") == ["in service"] * 2 and sum(node.disks("pieces")) == 5)
    with frozen(a):
        node.upload(1)
        os.kill(int((node.data.parent / "pid").read_text()), signal.SIGTERM)
        eventually(lambda: '"stopped"' in log.read_text(), seconds=25)
    node.start()
    node.check_files()


def test_a_node_whose_data_folder_hangs_is_not_ready(start_cluster, tmp_path):
    image = tmp_path / "image"
    subprocess.run(["/sbin/mkfs.ext4", "-q", image, "600M"], check=True, capture_output=True)
    node = Node(start_cluster())
    node.stop()
    replicas = node.data / "replicas"
    replicas.rename(tmp_path / "replicas")
    mount_disk(replicas, image=image)
    shutil.copytree(tmp_path / "replicas", replicas, dirs_exist_ok=True)

    def readiness():
        connection = http.client.HTTPSConnection("127.0.0.1", node.user.port + 10, context=TLS)
        connection.request("GET", "/health/ready")
        return connection.getresponse().status

    try:
        node.start()
        with frozen(replicas):
            eventually(lambda: readiness() == 503, seconds=90)
        eventually(lambda: readiness() == 200)
        node.upload(1)
        node.check_files()
    finally:
        subprocess.run(["umount", "--lazy", replicas])


def test_a_node_that_falls_silent_with_its_chunks_is_not_removed(start_cluster):
    node = Node(start_cluster(4))
    node.upload(48, size=1_000_000)
    for setting in "repair.bytes-per-second", "repair.bytes-per-second-busy":
        node.cluster.admin("settings", "set", setting, "1MiB")
    words = [CAIRN, "admin", "node", "remove", "4", "--data", node.data]
    with subprocess.Popen(words, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as removal:
        assert any("is moving" in line for line in removal.stdout)
        node.cluster.run("kill", 4)
        assert "may have the last replicas" in removal.stdout.read()
    assert removal.returncode == 1


def test_encryption_covers_fragments_and_waits_for_a_disk_that_is_away(start_cluster, tmp_path):
    node, a, b = Node(start_cluster(3, LOCAL_KEY_FILE="")), tmp_path / "a", tmp_path / "b"
    node.use(a, b)
    node.upload(4)
    node.upload(3, size=50_000)
    node.cluster.admin("storage", "coding", "set", "4+2", "--accept-less")
    for setting in "tier.warm-after", "tier.interval":
        node.cluster.admin("settings", "set", setting, "2s")
    eventually(lambda: node.disks("pieces") == [3, 8])

    def volumes(*disks):
        return {path for disk in disks for path in disk.rglob("*.volume")}

    def is_plain(disk):
        return any(SECRET in path.read_bytes() for path in volumes(disk))

    node.stop()
    assert is_plain(a) and is_plain(b)
    (a / "notes").write_text("The operator's file.")
    before = volumes(a)
    unplug(b)
    node.cluster.variables["LOCAL_KEY_FILE"] = str(tmp_path / "key")
    node.start()
    eventually(lambda: node.disks("pieces") == [11, 0] and not before & volumes(a))
    assert node.metric("cairn_encrypted") == 0
    node.stop()
    plug(b)
    node.start()
    eventually(lambda: node.metric("cairn_encrypted") == 1 and node.disks("pieces") == [3, 8])
    assert not is_plain(a) and not is_plain(b) and (a / "notes").read_text() == "The operator's file."

    node.cairn("admin", "key", "renew")
    node.stop()
    before = volumes(a, b)
    node.start()
    eventually(lambda: node.metric("cairn_encrypted") == 1)
    assert not before & volumes(a, b)

    node.cairn("admin", "key", "renew")
    node.stop()
    assert json.loads(node.cairn("admin", "disk", "remove", b, "--json"))["pieces_moved"] == 8
    assert not is_plain(a)
    node.start()
    node.cluster.run("kill", 3)
    node.check_files()
