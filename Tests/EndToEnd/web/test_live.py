"""Subscribers learn of changes at once, and idle subscribers don't slow other users down."""

import asyncio
import os
import resource
import ssl
import statistics
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.cluster import PORT, User, cluster

WATCHER_COUNT = int(os.environ.get("WATCHERS", 10_000))
TLS = ssl._create_unverified_context()
SOURCE_COUNT = 16  # a node takes a few thousand connections from one address
ACCOUNT_COUNT = 8  # an account gets at most an eighth of a node's connections


def upgrade(token):
    return (
        "GET /api/v1/events HTTP/1.1\r\nHost: cairn\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
        "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
        f"Authorization: Bearer {token}\r\n\r\n"
    ).encode()


class Watcher(asyncio.Protocol):
    """Answers pings, and calls `on_change` for each message."""

    def __init__(self, token, on_change=lambda: None):
        self.token, self.on_change = token, on_change
        self.opened = asyncio.get_running_loop().create_future()

    def connection_made(self, transport):
        self.transport = transport
        transport.write(upgrade(self.token))

    def data_received(self, data):
        if not self.opened.done():
            assert b" 101 " in data.split(b"\r\n", 1)[0], data
            self.opened.set_result(True)
            data = data.partition(b"\r\n\r\n")[2]
        while data:  # frames of less than 126 bytes
            kind, length = data[0] & 15, data[1]
            if kind == 9:
                self.transport.write(bytes([0x8A, 0x80 | length, 0, 0, 0, 0]) + data[2:2 + length])
            elif kind == 1:
                self.on_change()
            data = data[2 + length:]

    def connection_lost(self, problem):
        if not self.opened.done():
            self.opened.set_exception(problem or ConnectionError("refused"))


async def watch(token, node, source=None, on_change=lambda: None):
    _, watcher = await asyncio.get_running_loop().create_connection(
        lambda: Watcher(token, on_change), "127.0.0.1", PORT + 10 * node, ssl=TLS,
        local_addr=source and (source, 0), ssl_handshake_timeout=60)
    await watcher.opened
    return watcher


async def idle(tokens):
    """Opens all connections, prints "open", and holds them until standard input is closed."""
    watchers = []
    for start in range(0, WATCHER_COUNT, 50):
        watchers += await asyncio.gather(*(
            watch(tokens[number % len(tokens)], 1 + number % 3, f"127.0.1.{1 + number // 3 % SOURCE_COUNT}")
            for number in range(start, min(start + 50, WATCHER_COUNT))))
    print("open", flush=True)
    await asyncio.get_running_loop().run_in_executor(None, sys.stdin.read)
    print(sum(not watcher.transport.is_closing() for watcher in watchers), flush=True)
    os._exit(0)


def puts_per_second(user, folder):
    counts, end = [], time.monotonic() + 3

    def put(number):
        count = 0
        while time.monotonic() < end:
            user.api("PUT", f"folders/{folder}/files/{number}-{count}", b"x" * 1000, node=1 + number % 3)
            count += 1
        counts.append(count)

    threads = [threading.Thread(target=put, args=(number,)) for number in range(6)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    return sum(counts) / 3


def delays(user, folder):
    """Returns the milliseconds from a change at one node to its message at another."""
    async def measure():
        loop, heard, delays = asyncio.get_running_loop(), asyncio.Event(), []
        await watch(user.token, 2, on_change=heard.set)
        for number in range(60):
            heard.clear()
            start = time.perf_counter()
            made = loop.run_in_executor(None, user.create_folder, f"{start}", folder)
            await asyncio.wait_for(heard.wait(), 10)
            delays.append(1000 * (time.perf_counter() - start))
            await made
            # A watcher gets at most two messages in 200 ms, so faster changes would measure that limit.
            await asyncio.sleep(0.2)
        return delays

    # Playwright has a loop of its own in this thread.
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(asyncio.run, measure()).result()


@pytest.fixture
def raised_watcher_limit():
    """Lets a few accounts open all the watchers, which stand for those of many accounts."""
    for node in "123":
        cluster.run("restart", node, CAIRN_CLIENT_WATCHERS_MAX=str(WATCHER_COUNT))
    yield
    for node in "123":
        cluster.run("restart", node)


@pytest.mark.timing
def test_idle_watchers_cost_others_nothing(anna, folder, raised_watcher_limit):
    if resource.getrlimit(resource.RLIMIT_NOFILE)[1] < WATCHER_COUNT + 100:
        pytest.skip("too few files may be open here")
    tokens = [User(f"watcher-{number}").token for number in range(ACCOUNT_COUNT)]
    puts_per_second(anna, folder)
    # The rate drifts by a third within a minute, so each turn is compared with its neighbours.
    alone, ratios = [puts_per_second(anna, folder)], []
    for turn in range(5):
        watchers = subprocess.Popen(
            [sys.executable, "-m", "web.test_live", str(PORT), *tokens], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        assert watchers.stdout.readline() == "open\n"
        beside = puts_per_second(anna, folder)
        if turn == 0:
            delay = statistics.median(delays(anna, folder))
        assert watchers.communicate("")[0] == f"{WATCHER_COUNT}\n"  # none was disconnected
        puts_per_second(anna, folder)  # the nodes are still closing connections
        alone.append(puts_per_second(anna, folder))
        ratios.append(beside / statistics.mean(alone[-2:]))
    print(f"puts a second: {statistics.median(alone):.0f} alone, times", *(f"{ratio:.2f}" for ratio in ratios),
          f"beside {WATCHER_COUNT} watchers; milliseconds until a change is seen beside them: {delay:.1f}")
    assert statistics.median(ratios) > 0.75
    assert delay < 50


if __name__ == "__main__":
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    PORT = int(sys.argv[1])
    asyncio.run(idle(sys.argv[2:]))
