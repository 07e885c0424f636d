"""Runs users and faults side by side, and judges the outcome."""

import contextlib
import random
import shutil
import signal
import statistics
import sys
import tempfile
import threading
import time
import traceback
from pathlib import Path

from yearlong import faults
from yearlong.cluster import Cluster
from yearlong.services import Services
from yearlong.users import REST, S3, Manager, Mount, Sync, Unavailable, WebDAV, counts

# From the third quarter of the run to the last, a figure may grow by a tenth and this much. Sizes are in MiB.
SLACK = {"memory": 15, "descriptors": 30, "threads": 8, "disk": 80}


class Year:
    def __init__(self, count, minutes, seed):
        self.count, self.seconds, self.dice = count, minutes * 60, random.Random(seed)
        self.folder = Path(tempfile.mkdtemp(prefix="cairn-year-", dir="/var/tmp"))
        self.cluster, self.users, self.samples = Cluster(self.folder), [], []
        self.services = Services(self.folder)
        self.is_over, self.has_failed = threading.Event(), False
        self.say(f"SEED={seed} NODES={count} MINUTES={minutes:g}")

    def say(self, text):
        print(f"{time.strftime('%T', time.gmtime())} {text}", flush=True)

    @contextlib.contextmanager
    def judged(self):
        try:
            yield
        except Exception:
            if not self.has_failed:
                self.say(f"FAILED: {traceback.format_exc()}")
            self.has_failed = True
            self.is_over.set()

    def work(self, user):
        with self.judged():
            while not self.is_over.wait(user.dice.uniform(0, 1.5)):
                try:
                    user.step()
                except Unavailable:
                    counts["requests without an answer"] += 1

    def prepare(self):
        self.services.start()
        self.cluster.create(self.count)
        self.services.connect(self.cluster, self.dice)
        for number, kind in enumerate([Sync, Mount, WebDAV, S3, REST] * 2):
            self.users.append(kind(self.cluster, f"{kind.__name__.lower()}-{number}", self.dice))
        self.users.append(manager := Manager(self.cluster, "manager", self.dice))
        for user in self.users:
            user.start()
        manager.members = self.users[:-1]

    def suffer(self):
        end = time.monotonic() + self.seconds
        for fault in faults.schedule(self.count, self.dice):
            if self.is_over.wait(5) or time.monotonic() > end:
                return
            self.say(f"{fault.__name__.replace('_', ' '):<18}{self.samples[-1] if self.samples else ''}")
            fault(self.cluster, self.dice)
            self.cluster.heal()
            counts["faults"] += 1
            self.samples.append(self.cluster.nodes[0].usage())

    def check_growth(self):
        quarter = len(self.samples) // 4
        if quarter < 4:
            return self.say("skipped: the run is too short to show whether the use of resources levels off")
        for name, slack in SLACK.items():
            levels = [statistics.median(sample[name] for sample in self.samples[::-1][index * quarter:][:quarter])
                      for index in (3, 2, 1, 0)]
            self.say(f"{name} of the first node, by quarter: {levels}")
            assert levels[3] <= 1.1 * levels[2] + slack, f"{name} keeps growing"

    def audit(self):
        self.cluster.admin("check")
        for user in self.users:
            user.audit()

    def live(self):
        self.prepare()
        threads = [threading.Thread(target=self.work, args=[user], daemon=True) for user in self.users]
        for thread in threads:
            thread.start()
        with self.judged():
            self.suffer()
        self.is_over.set()
        if self.has_failed:
            return
        for thread, user in zip(threads, self.users):
            thread.join()
            user.stop()
        self.audit()
        print(self.cluster.attempt("storage", "tier", "list").stdout)
        self.say("restore")
        self.cluster.restore()
        for user in self.users:
            user.insist(user.log_in)
        self.audit()
        self.check_growth()

    def run(self):
        """Returns the exit code."""
        signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
        try:
            with self.judged():
                self.live()
        finally:
            self.is_over.set()
            for user in self.users:
                user.stop()
            self.cluster.destroy()
            self.services.close()
        self.say(", ".join(f"{count} {name}" for name, count in sorted(counts.items())))
        if self.has_failed:
            self.say(f"The trial has failed. The logs are in {self.folder}.")
            return 1
        shutil.rmtree(self.folder)
        self.say("All promises have held.")
        return 0
