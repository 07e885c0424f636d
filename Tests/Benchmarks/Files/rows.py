"""The rows of the benchmark, and how each is measured."""

import contextlib
import itertools
import json
import os
import random
import statistics
import time
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple

from load import Failure, File, GatewayGenerators, execute, request
from servers import PORT, Cairn, SeaweedFS


class Row(NamedTuple):
    """The targets are `ratio`, the least speed over SeaweedFS's, and `cpu`, the most microseconds per unit."""
    title: str
    action: str
    size: int = 0
    clients: int = 1
    ratio: float = None
    cpu: int = None
    unit: str = "requests"


ROWS = {
    "put1": Row("put 10 KB, 1 client", "put", 10_000, 1, 2, 2000),
    "put16": Row("put 10 KB, 16 clients", "put", 10_000, 16),
    "put": Row("put 10 KB, 64 clients", "put", 10_000, 64, 3.5, 750),
    "get1": Row("get 10 KB, 1 client", "get", 10_000, 1, 1, 600),
    "get16": Row("get 10 KB, 16 clients", "get", 10_000, 16),
    "get": Row("get 10 KB, 64 clients", "get", 10_000, 64, 2.5, 170),
    "stat": Row("stat, 64 clients", "stat", 10_000, 64, 0.6, 140),
    "list": Row("list 50 files, 16 clients", "list", 10_000, 16, 1, 450),
    "put100k": Row("put 100 KB, 16 clients", "put", 100_000, 16, 2.5, 2000),
    "get100k": Row("get 100 KB, 16 clients", "get", 100_000, 16, 1.5, 450),
    "put2m": Row("put 2 MB, 4 clients", "put", 2_000_000, 4),
    "get2m": Row("get 2 MB, 4 clients", "get", 2_000_000, 4, 1, 2500),
    "putlarge": Row("put 1 GiB", "put_large", cpu=7000, unit="MB"),
    "getlarge": Row("get 1 GiB", "get_large", unit="MB"),
    "puttree": Row("put a tree", "put_tree", unit="files"),
    "gettree": Row("get a tree", "get_tree", ratio=2, cpu=600, unit="files"),
}
SMALL_ROWS = [name for name, row in ROWS.items() if row.size == 10_000]
# Reads go to this many files of each size. A peer that can't store them in time reads fewer, which only helps it.
FILE_COUNTS = {10_000: 2500, 100_000: 1000, 2_000_000: 100}
FILL_SECONDS = 4
PAGE = 50
TREE_FILE_COUNT = 2400
# A system is quiet when it uses less than this part of a core for an interval of so many seconds.
QUIET_CPU, INTERVAL = 0.12, 0.25


class Session:
    """The measurements of one running system."""

    def __init__(self, server, generator, seconds, scale):
        self.server, self.generator, self.seconds, self.scale = server, generator, seconds, scale
        self.seeds, self.stored, self.large, self.tree = itertools.count(1), {}, None, None

    def scaled(self, count, least=1):
        return max(least, round(count * self.scale))

    def send(self, requests, clients, **options):
        self.generator.prepare(requests)
        return self.generator.run(self.server.ports, clients, **options)

    def new_file(self, folder, size):
        seed = next(self.seeds)
        return File(folder, f"file-{seed:08}.bin", size, seed)

    def settle(self, seconds_min=0):
        """Waits for deferred work, such as flushes and the last replica, and returns its CPU seconds by process.

        The CPU that the system uses all the time isn't deferred work, so the level of a quiet interval is subtracted.
        """
        quiet, start = INTERVAL * QUIET_CPU * max(1, len(self.server.ports) / 3), time.monotonic()
        before, intervals = self.server.cpu(), []
        os.sync()
        while len(intervals) < 15 / INTERVAL:
            time.sleep(INTERVAL)
            after = self.server.cpu()
            intervals.append([end - begin for begin, end in zip(before, after)])
            before = after
            if sum(intervals[-1]) < quiet and time.monotonic() - start >= seconds_min:
                break
        calm = [interval for interval in intervals if sum(interval) < quiet] or [[0] * len(before)]
        levels = map(statistics.median, zip(*calm))
        return [max(0, sum(used) - level * len(used)) for used, level in zip(zip(*intervals), levels)]

    def deferral(self, size):
        """Larger files leave so little metadata behind that its flush isn't awaited."""
        return self.server.deferral * min(1, self.scale * 10) if size <= 100_000 else 0

    def measure(self, work, written=None):
        """`work` returns a `count` and its `seconds`. If it writes files of the size `written`, deferred work counts."""
        threads, before = self.server.thread_cpu(), self.server.cpu()
        figures = work()
        cpu = [end - start for start, end in zip(before, self.server.cpu())]
        if written:
            cpu = list(map(sum, zip(cpu, self.settle(self.deferral(written)))))
        count = figures.pop("count")
        figures |= {"rate": count / figures.pop("seconds"), "cpu": sum(cpu) / count, "count": count,
                    "busiest_node": max(cpu) * len(cpu) / sum(cpu)}
        if isinstance(self.server, Cairn) and not written:
            figures["thread_share"], figures["thread"] = max(
                ((seconds - threads.get(key, 0)) / cpu[key[0]], key[2])
                for key, seconds in self.server.thread_cpu().items())
        return figures

    def writes(self, drives, size, clients):
        """Puts new files into a new folder of each drive, and then reads a sample back."""
        folders = [drive.make_folder(f"puts-{next(self.seeds)}") for drive in drives]
        # These are more than any system takes. If they run out, the row merely ends early.
        count = round(self.seconds * min(15_000, 2e9 / size)) + clients
        files = [self.new_file(folders[number % len(drives)], size) for number in range(count)]
        self.generator.prepare(drive.put(file) for drive, file in zip(itertools.cycle(drives), files))
        figures = self.measure(lambda: self.generator.run(self.server.ports, clients, self.seconds), size)
        checks = []
        for number, drive in enumerate(drives):
            saved = files[number:figures.get("unsent", figures["count"]):len(drives)]
            sample = random.sample(saved, min(len(saved), 5 if size > 1e6 or len(drives) > 1 else 50))
            checks += map(drive.get, drive.identify(sample))
        self.send(checks, 4)
        return figures

    def reads(self, requests, clients):
        self.send(random.sample(requests, len(requests)), clients, seconds=min(0.3, self.seconds), repeats=True)
        # The warm-up must not have cached just the files that come first.
        self.generator.prepare(random.sample(requests, len(requests)))
        figures = self.measure(lambda: self.generator.run(self.server.ports, clients, self.seconds, repeats=True))
        return figures | {"distinct": len(requests)}

    def files(self, size):
        """Returns the files that reads of this size go to. Each folder has one page of them."""
        if size not in self.stored:
            count = self.scaled(FILE_COUNTS[size], PAGE if size == 10_000 else 4)
            folders = [self.server.make_folder(f"reads-{next(self.seeds)}") for _ in range(-(-count // PAGE))]
            files = [self.new_file(folders[number // PAGE], size) for number in range(count)]
            seconds = 3600 if isinstance(self.server, Cairn) else FILL_SECONDS
            clients = {10_000: 64, 100_000: 16}.get(size, 4)
            count = self.send(map(self.server.put, files), clients, seconds=seconds)["count"]
            self.stored[size] = self.server.identify(files[:count])
            self.settle(self.deferral(size) if size == 10_000 else 0)
        return self.stored[size]

    # Each of the following methods is the action of some rows.

    def put(self, row):
        return self.writes([self.server], row.size, row.clients)

    def get(self, row):
        return self.reads([self.server.get(file) for file in self.files(row.size)], row.clients)

    def stat(self, row):
        return self.reads([self.server.stat(file) for file in self.files(row.size)], row.clients)

    def list(self, row):
        files = self.files(row.size)
        pages = [files[start:start + PAGE] for start in range(0, len(files) - PAGE + 1, PAGE)]
        return self.reads([self.server.list(page[0].folder, [file.name for file in page]) for page in pages], row.clients)

    def transfer(self, file, action, written=None):
        def work():
            return {"count": file.size / 1e6, "seconds": self.send([action(file)], 1)["seconds"]}
        return self.measure(work, written)

    def put_large(self, _):
        file = self.new_file(self.server.make_folder("large"), self.scaled((1 << 30) * self.server.share))
        figures = self.transfer(file, self.server.put, file.size)
        self.large, = self.server.identify([file])
        return figures

    def get_large(self, row):
        if not self.large:
            self.put_large(row)
        return self.transfer(self.large, self.server.get)

    def copy(self, action, folder, written=None):
        def work():
            start = time.monotonic()
            action(folder)
            return {"count": self.scaled(TREE_FILE_COUNT * self.server.share), "seconds": time.monotonic() - start}
        return self.measure(work, written)

    def put_tree(self, _):
        """The sizes resemble source code: the median is 8 KB, and the mean 23 KB."""
        tree, generator = self.server.folder / "tree", random.Random(1)
        for number in range(self.scaled(TREE_FILE_COUNT * self.server.share)):
            path = tree / f"{number // 200}/{number // 20}/file-{number}.bin"
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(generator.randbytes(min(1_000_000, round(generator.lognormvariate(9, 1.45)))))
        self.server.prepare_trees()
        self.settle()
        figures = self.copy(self.server.put_tree, tree, written=23_000)
        self.tree = tree
        return figures

    def get_tree(self, row):
        if not self.tree:
            self.put_tree(row)
        copy = self.server.folder / "copy"
        copy.mkdir()
        figures = self.copy(self.server.get_tree, copy)
        execute("diff", "-rq", self.tree, copy)
        return figures

    def idle(self):
        """Returns the highest resident memory and the highest part of a core among the nodes."""
        # Raft groups become quiescent five seconds after their last flush.
        time.sleep(12)
        before, start = self.server.cpu(), time.monotonic()
        time.sleep(5 * self.seconds)
        cpu = max(end - begin for begin, end in zip(before, self.server.cpu())) / (time.monotonic() - start)
        return {"memory": max(self.server.memory()[0]), "cpu": cpu}


def in_turns(sessions, measure):
    """Measures each session three times, alternately, so that a drifting machine favours none. Returns the medians."""
    turns = [{name: measure(name, session) for name, session in sessions.items()} for _ in range(3)]
    return {name: sorted((turn[name] for turn in turns), key=lambda figures: figures["cpu"])[1] for name in sessions}


def measure_nodes(generator, seconds, scale):
    """Measures puts and gets on three nodes and on nine, with users and clients in proportion."""
    def client_count(session):
        return 21 * len(session.server.ports)

    def put(_, session):
        drives = session.server.drives
        return session.writes(drives, 10_000, client_count(session)) | {"users": len(drives)}

    def stored_files(session):
        requests = []
        for drive in session.server.drives:
            folder = drive.make_folder("reads")
            files = [session.new_file(folder, 10_000) for _ in range(PAGE)]
            session.send(map(drive.put, files), 16)
            requests += map(drive.get, drive.identify(files))
        session.settle(session.server.deferral)
        # Otherwise only the smaller cluster would have read all its files before.
        session.send(requests, client_count(session))
        return requests

    user_count, generator = max(1, round(21 * min(1, scale))), GatewayGenerators(generator)
    with Cairn(3, user_count, base=PORT + 100) as three, Cairn(9, 3 * user_count) as nine:
        sessions = {"3": Session(three, generator, 3 * seconds, scale), "9": Session(nine, generator, 3 * seconds, scale)}
        for session in sessions.values():
            for drive, port in zip(session.server.drives, itertools.cycle(session.server.ports)):
                drive.choose_gateway(port)
        reads = {name: stored_files(session) for name, session in sessions.items()}
        gets = in_turns(sessions, lambda name, session: session.reads(reads[name], client_count(session)))
        return {name: figures | {"get": gets[name]} for name, figures in in_turns(sessions, put).items()}


def measure_cold(generator, seconds, scale):
    """Reads each file and folder once, after a restart and with nothing in the page cache. The disk may have a cache."""
    def fill(session):
        server = session.server
        folders = [server.make_folder(f"cold-{number}") for number in range(session.scaled(400, 3))]
        files = [session.new_file(folder, 10_000) for folder in folders for _ in range(PAGE)]
        session.send(map(server.put, files), 64)
        files = server.identify(files)
        return [files[start:start + PAGE] for start in range(0, len(files), PAGE)]

    def read(name, session):
        server, (first, *rest) = session.server, pages[name]
        # Listings and gets go to different folders, so that neither warms the other.
        lists = [server.list(page[0].folder, [file.name for file in page]) for page in rest[::2]]
        gets = [server.get(file) for page in rest[1::2] for file in page]
        server.restart()
        server.retry(lambda: session.send(map(server.get, first), 4))
        session.settle()
        figures = {}
        for action, requests in ("list", lists), ("get", gets):
            server.drop_page_cache()
            generator.prepare(random.sample(requests, len(requests)))
            figures[action] = session.measure(lambda: generator.run(server.ports, 16, seconds))
        return figures | {"cpu": figures["get"]["cpu"]}

    with Cairn() as cairn, SeaweedFS() as peer:
        sessions = {server.name: Session(server, generator, seconds, scale) for server in (cairn, peer)}
        pages = {name: fill(session) for name, session in sessions.items()}
        return in_turns(sessions, read)


def fill_folder(drive, number, folder=None):
    """Stores 1,000 files whose content is their name, and returns them."""
    folder = folder or drive.make_folder(f"tiny-{number}")
    names = [f"{number:05}-{index:03}.bin" for index in range(1000)]
    body = "".join(json.dumps({"name": name, "size": len(name), "parent_folder_id": folder}) + f"\n{name}" for name in names)
    results = drive.api("POST", "files/batch", body.encode())["results"]
    with contextlib.suppress(KeyError):
        return [File(folder, name, len(name), 0, result["id"]) for name, result in zip(names, results, strict=True)]
    raise Failure(f"a batch has failed: {next(result for result in results if 'id' not in result)}")


def measure_million(generator, seconds, scale):
    """Measures a drive of ten thousand files beside one of a million, each on a node of its own.

    One node fills three times as fast as three, and no work of replication hides the cost of the drive's size.
    """
    def fill(session, folder_count):
        with ThreadPoolExecutor(3) as threads:
            folders = list(threads.map(lambda number: fill_folder(session.server.drives[0], number), range(folder_count)))
        session.settle(session.server.deferral)
        return [file for folder in folders for file in folder]

    def measure(row, files, session):
        drive = session.server.drives[0]
        if row == "put":
            return session.writes([drive], 100, 16)
        if row == "list":
            pages = [files[start:start + PAGE] for start in range(0, len(files), 1000)]
            return session.reads([drive.list(page[0].folder, [file.name for file in page]) for page in pages], 16)
        # Each turn draws its own sample, which is larger than the number of its requests if the drive allows.
        sample = random.sample(files, min(len(files), round(50_000 * seconds)))
        if row == "stat":
            return session.reads([drive.stat(file) for file in sample], 16)
        return session.reads([request("t", "GET", f"/api/v1/files/{file.id}/download", drive.headers, file.size,
                                      texts=[file.name]) for file in sample], 16)

    with Cairn(1, base=PORT + 100) as small, Cairn(1) as large:
        few, many = (Session(cairn, generator, seconds, scale) for cairn in (small, large))
        files = {"few": fill(few, few.scaled(10)), "many": fill(many, many.scaled(1000, 2))}
        rows = {row: in_turns({"few": few, "many": many}, lambda name, session: measure(row, files[name], session))
                for row in ("get", "stat", "list", "put")}
    return {name: {"files": len(files[name])} | {row: rows[row][name] for row in rows} for name in files}
