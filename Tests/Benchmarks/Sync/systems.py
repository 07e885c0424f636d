"""Cairn and Syncthing as pairs of devices that watch one folder each, on loopback only."""

import collections
import contextlib
import json
import os
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "Tests/Trials"))
from nodes import Nodes, run  # noqa: E402

CAIRN = os.environ["CAIRN"] = os.path.abspath(os.environ.get("CAIRN", ROOT / ".build/release/cairn"))
PORT = int(os.environ.get("LOCAL_PORT", 7900))
SECONDS_MAX = 900


def wait_for(condition, interval=0.01):
    deadline = time.monotonic() + SECONDS_MAX
    while not condition():
        assert time.monotonic() < deadline, f"not within {SECONDS_MAX} s"
        time.sleep(interval)


def get(url, headers={}):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(urllib.request.Request(url, headers=headers), timeout=60) as answer:
        return answer.read().decode()


def cpu_seconds(pid):
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def memory(pid):
    """Returns the resident bytes of a process, now and at their peak, and those that belong to no file."""
    fields = dict(line.split(":", 1) for line in Path(f"/proc/{pid}/status").read_text().splitlines())
    return tuple(int(fields[name].split()[0]) * 1024 for name in ("VmRSS", "VmHWM", "RssAnon"))


@contextlib.contextmanager
def running(*words, **options):
    process = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, **options)
    try:
        yield process
    finally:
        process.terminate()
        try:
            process.wait(15)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


class Cluster(Nodes):
    def __init__(self, count):
        super().__init__(PORT, count)
        self.pids = [int(Path(self.folder, str(node), "pid").read_text()) for node in range(1, count + 1)]

    def counters(self):
        """Sums up the API's requests, and the bytes of their bodies, over all nodes."""
        sums = collections.Counter(nodes_cpu=sum(map(cpu_seconds, self.pids)))
        names = {"cairn_api_requests_total": "requests", "cairn_api_received_bytes_total": "up",
                 "cairn_api_sent_bytes_total": "down", "cairn_raft_term": "elections"}
        for node in range(1, len(self.pids) + 1):
            for line in get(f"http://127.0.0.1:{self.port + 10 * node + 4}/metrics").splitlines():
                if name := names.get(line.partition(" ")[0].partition("{")[0]):
                    sums[name] += float(line.split()[-1])
        return sums


class Device:
    """A computer with Cairn's client. It syncs `folder` with `remote`."""

    def __init__(self, cluster, folder, remote):
        self.folder, self.flags = folder, ["--remote", remote, "--quiet"]
        folder.mkdir(exist_ok=True)
        self.environment = {
            "PATH": os.environ["PATH"], "HOME": f"{folder}.home", "CAIRN_TOKEN": cluster.token,
            "CAIRN_URL": f"https://127.0.0.1:{cluster.port + 10}",
            "CAIRN_CA": f"{cluster.folder}/1/data/tls/authority.crt"}

    def start(self, command, *flags):
        return running(CAIRN, command, self.folder, *self.flags, *flags, env=self.environment)

    def status(self, *flags):
        words = CAIRN, "sync", "status", self.folder, "--json", *flags
        return json.loads(run(*words, env=self.environment, check=False, timeout=SECONDS_MAX) or "{}")

    def settle(self):
        """Waits until the watcher is up to date, and returns what it has done since its start."""
        wait_for(lambda: (status := self.status("--wait")).get("running") and status["up_to_date"], 0.2)
        return self.status()["totals"]

    @contextlib.contextmanager
    def watching(self):
        with self.start("sync") as process:
            # A status query that came first would take the folder's lock.
            wait_for(lambda: process.poll() is not None or " anon_inode:inotify" in run(
                "ls", "-l", f"/proc/{process.pid}/fd", check=False), 0.1)
            assert process.poll() is None, "cairn sync has ended"
            self.settle()
            yield process


class CairnPair(contextlib.ExitStack):
    def __init__(self, cluster, folder):
        super().__init__()
        self.cluster = cluster
        self.devices = [Device(cluster, folder / name, "/pair") for name in ("cairn-a", "cairn-b")]
        self.folders = [device.folder for device in self.devices]

    def start(self):
        self.pids = [self.enter_context(device.watching()).pid for device in self.devices]

    def settle(self):
        self.totals = [device.settle() for device in self.devices]

    def counters(self):
        counters = self.cluster.counters()
        counters["operations"] = sum(
            count for name, count in self.totals[0].items() if not name.endswith(("_bytes", "_files")))
        return counters


class Syncthing:
    """One instance. It keeps its defaults, except for the network, the watcher's delay and its priority."""

    def __init__(self, folder, port):
        self.folder, self.home, self.port = folder, Path(f"{folder}.syncthing"), port
        # The port that others dial.
        self.address = port
        folder.mkdir(exist_ok=True)
        self.environment = {"HOME": str(self.home), "STMONITORED": "yes", "STNOUPGRADE": "1"}
        run("syncthing", "generate", "--home", self.home, "--no-default-folder", "--skip-port-probing")
        self.id = run("syncthing", "serve", "--device-id", "--home", self.home).strip()

    def configure(self, instances):
        off = ("globalAnnounceEnabled localAnnounceEnabled relaysEnabled natEnabled startBrowser "
               "crashReportingEnabled setLowPriority").split()
        (self.home / "config.xml").write_text(f"""<configuration version="36">
            <folder id="f" path="{self.folder}" rescanIntervalS="3600" fsWatcherEnabled="true" fsWatcherDelayS="1">
                {"".join(f'<device id="{each.id}"/>' for each in instances)}
                <maxConcurrentWrites>2</maxConcurrentWrites><weakHashThresholdPct>25</weakHashThresholdPct>
            </folder>
            {"".join(f'<device id="{each.id}"><address>tcp://127.0.0.1:{each.address}</address></device>'
                     for each in instances)}
            <gui enabled="true"><address>127.0.0.1:{self.port + 1}</address><apikey>{self.id}</apikey></gui>
            <options>
                <listenAddress>tcp://127.0.0.1:{self.port}</listenAddress>
                {"".join(f"<{name}>false</{name}>" for name in off)}
                <urAccepted>-1</urAccepted><autoUpgradeIntervalH>0</autoUpgradeIntervalH>
                <stunKeepaliveStartS>0</stunKeepaliveStartS>
            </options></configuration>""")

    def ask(self, path):
        try:
            return json.loads(get(f"http://127.0.0.1:{self.port + 1}/rest/{path}", {"X-API-Key": self.id}))
        except OSError:
            return {}

    def is_idle(self):
        status = self.ask("db/status?folder=f")
        return status.get("state") == "idle" and status["needTotalItems"] == 0

    @contextlib.contextmanager
    def watching(self):
        with running("/usr/bin/syncthing", "serve", "--home", self.home, env=self.environment) as process:
            # The folder is also idle before its first scan, so the end of the scan is awaited.
            wait_for(lambda: process.poll() is not None or self.has_scanned(), 0.2)
            assert process.poll() is None, "Syncthing has ended"
            wait_for(self.is_idle, 0.2)
            yield process

    def has_scanned(self):
        scanned = self.ask("stats/folder").get("f", {}).get("lastScan", "")
        started = self.ask("system/status").get("startTime", "9")
        return scanned[:19] >= started[:19]


class SyncthingPair(contextlib.ExitStack):
    def __init__(self, folder):
        super().__init__()
        self.instances = [Syncthing(folder / "syncthing-a", PORT + 40), Syncthing(folder / "syncthing-b", PORT + 42)]
        self.folders = [instance.folder for instance in self.instances]

    def start(self):
        for instance in self.instances:
            instance.configure(self.instances)
        self.pids = [self.enter_context(instance.watching()).pid for instance in self.instances]
        first, second = self.instances
        wait_for(lambda: first.ask("system/connections")["connections"][second.id]["connected"], 0.2)

    def settle(self):
        # Its own writes make the receiver scan once more, after the watcher's delay.
        for pause in 1.2, 0:
            wait_for(lambda: all(instance.is_idle() for instance in self.instances), 0.2)
            time.sleep(pause)

    def counters(self):
        sent = self.instances[0].ask("system/connections")["total"]["outBytesTotal"]
        return collections.Counter(up=sent, down=sent)
