"""Encrypted nodes in the network namespaces of `cluster/lab`, each with a disk and a clock of its own."""

import itertools
import json
import os
import shutil
import subprocess
import time
from pathlib import Path

from nodes import ROOT, run

CAIRN = os.environ.get("CAIRN", f"{ROOT}/.build/release/cairn")
NETWORK = os.environ["LAB_NETWORK"]
LISTENERS = ["client", "node", "admin", "storage", "metrics", "s3"]
PATIENCE = 300
# A small cache, so that a large leak stands out. Its rows and the 32 MiB of `KeyValueHashCache` still fill slowly.
CACHE_SHARE = max(0.0001, (48 << 20) / os.sysconf("SC_PAGE_SIZE") / os.sysconf("SC_PHYS_PAGES"))
# What takes hours to months by default happens here many times.
SETTINGS = {
    "audit.reads": "true", "audit.max-entries": "2000", "backup.interval": "10s", "backup.full-interval": "1m",
    "backup.verify-interval": "5m", "backup.keep-last": "2", "backup.keep-hourly": "0", "backup.keep-daily": "0",
    "gc.interval": "1m", "rewind.time": "1m", "trash.time": "1m", "versions.time": "1m", "scrub.interval": "1h",
    "tier.interval": "1m", "tier.warm-after": "1m", "usage.interval": "1m", "shard.settle-time": "10s",
    "tier.cold-after": "4m", "mail.delay": "10s", "mail.interval": "1m", "repair.bytes-per-second-busy": "16MiB"}


def until(action, what):
    """Returns the first true result."""
    deadline = time.monotonic() + PATIENCE
    while not (result := action()):
        assert time.monotonic() < deadline, f"not within {PATIENCE} s: {what() if callable(what) else what}"
        time.sleep(1)
    return result


class Node:
    def __init__(self, cluster, place):
        self.cluster, self.place, self.host = cluster, place, f"{NETWORK}.{place}"
        self.name, self.program, self.process = f"node-{next(cluster.numbers)}", cluster.program, None
        self.disk, self.key = cluster.folder / self.name, cluster.key
        self.data, self.clock, self.log = self.disk / "data", Path(f"{self.disk}.clock"), Path(f"{self.disk}.log")
        self.disk.mkdir()
        self.clock.write_text("0")
        # Indexing pauses below 768 MiB of free space, which only a fault should cause.
        run("mount", "-t", "tmpfs", "-o", "size=2500m", "tmpfs", self.disk)

    def start(self, *flags):
        listeners = [f"--{name}-listen={self.host}:{7400 + index}" for index, name in enumerate(LISTENERS)]
        if self.program == CAIRN:
            flags += (f"--cache-share={CACHE_SHARE:.2%}",)
        with self.log.open("a") as log:
            self.process = subprocess.Popen(
                ["ip", "netns", "exec", f"cairn-lab-{self.place}", "env", f"LD_PRELOAD={self.cluster.folder}/clock.so",
                 f"CLOCK_OFF_FILE={self.clock}", self.program, "server", "--data", self.data, "--key-file", self.key,
                 "--unsafe-garbage-time=2m", f"--clamd={self.cluster.folder}/clamd", *listeners, *flags],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self.cluster.environment)

    def stop(self, is_killed=False):
        process, self.process = self.process, None
        process.kill() if is_killed else process.terminate()
        process.wait(PATIENCE)

    def discard(self):
        self.stop(is_killed=True)
        run("umount", "--lazy", self.disk)

    def usage(self):
        folder = Path(f"/proc/{self.process.pid}")
        status = dict(line.split(":", 1) for line in (folder / "status").read_text().splitlines())
        return {"memory": int(status["RssAnon"].split()[0]) >> 10, "descriptors": len(os.listdir(folder / "fd")),
                "threads": int(status["Threads"]), "disk": shutil.disk_usage(self.disk).used >> 20}


class Cluster:
    def __init__(self, folder):
        self.folder, self.numbers, self.nodes = folder, itertools.count(1), []
        self.program, self.token = os.environ.get("PREVIOUS", CAIRN), ""
        self.has_wrong_date = False
        self.environment = {"PATH": os.environ["PATH"], "SSL_CERT_FILE": f"{folder}/services.crt"}
        self.key, self.archive_key = self.new_key("nodes"), self.new_key("archive")
        self.archive = ["--backups", folder / "archive", "--key-file", self.archive_key]
        run("cc", "-shared", "-fPIC", "-o", folder / "clock.so", f"{ROOT}/Simulation/Chaos/WrongClock/clock.c")

    def new_key(self, name):
        run(CAIRN, "admin", "key", "create", self.folder / f"{name}.key")
        return self.folder / f"{name}.key"

    def attempt(self, *words):
        variables = {"CAIRN_ADMIN_TOKEN": self.token, "CAIRN_ADDRESS": self.addresses} if self.token else {}
        return subprocess.run([CAIRN, "admin", *map(str, words)], capture_output=True, text=True, env=self.environment | variables)

    def admin(self, *words):
        result = self.attempt(*words, "--json")
        assert result.returncode == 0, (words, result.stdout, result.stderr)
        return json.loads(result.stdout or "null")

    def insist(self, *words):
        until(lambda: self.attempt(*words).returncode == 0, lambda: self.attempt(*words))

    @property
    def addresses(self):
        return ",".join(f"{node.host}:7402" for node in self.nodes)

    def found(self, *words):
        """Starts a cluster of one node, whose folder the command creates."""
        node = Node(self, 1)
        self.token = json.loads(run(self.program, *words, "--data", node.data, "--name", node.name, "--json"))["token"]
        self.nodes = [node]
        node.start()
        self.insist("node", "show", node.name)
        shutil.copy(node.data / "tls/authority.crt", self.folder)

    def join(self, place):
        node = Node(self, place)
        node.start("--join", self.addresses, "--token", self.admin("join-token", "create")["token"], "--name", node.name)
        self.nodes.append(node)

        def is_ready():
            assert node.process.poll() is None, node.log.read_text()[-500:]
            return '"health":"ready"' in self.attempt("node", "show", node.name, "--json").stdout

        until(is_ready, f"{node.name} joins")

    def create(self, count):
        self.found("init", "--key-file", self.key)
        for name, value in SETTINGS.items():
            self.admin("settings", "set", name, value)
        for place in range(2, count + 1):
            self.join(place)
        if count >= 5:
            self.insist("storage", "coding", "set", "2+2")
        self.admin("backup", "schedule", "set", *self.archive, "--new", "--node", "node-1")
        self.heal()

    def heal(self):
        """Waits until the cluster is healthy. Like systemd, it starts the nodes that have exited."""
        def is_healthy():
            for node in self.nodes:
                if (code := node.process.poll()) is not None:
                    assert code > 0, f"{node.name} has crashed with signal {-code}"
                    node.start()
            return all(self.attempt(*words).returncode == 0 for words in (["status"], ["storage", "status"]))

        until(is_healthy, lambda: self.attempt("status").stdout + self.attempt("storage", "status").stdout)

    def restore(self):
        """Makes a last backup, destroys all nodes, and starts one from the archive."""
        self.admin("backup", "schedule", "disable")
        self.admin("backup", "create", *self.archive)
        self.destroy()
        self.found("admin", "backup", "restore", *self.archive, "--node-key-file", self.key)

    def destroy(self):
        while self.nodes:
            if (node := self.nodes.pop()).process:
                node.discard()
