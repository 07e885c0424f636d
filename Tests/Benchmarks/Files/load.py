"""Prepares requests for the load generator, `load.c`, and runs it."""

import copy
import json
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple


class Failure(Exception):
    """A server has given a wrong answer, or none."""


class File(NamedTuple):
    """The seed determines the content. `folder` and `id` are the server's names for the folder and the file."""
    folder: str
    name: str
    size: int
    seed: int
    id: str = ""


def request(kind, method, target, headers, size=0, seed=0, texts=()):
    """Returns one request in the format that `load.c` describes."""
    length = f"Content-Length: {size}\r\n" if method == "PUT" else ""
    head = f"{method} {target} HTTP/1.1\r\n{headers}{length}\r\n"
    return "\0".join([kind, str(size), str(seed), head, "\n".join(texts), ""])


def execute(*words, **options):
    result = subprocess.run(
        list(map(str, words)), stdin=subprocess.DEVNULL, capture_output=True, text=True, errors="replace", **options)
    if result.returncode:
        raise Failure(f"{Path(words[0]).name}: {result.stderr.strip()[-600:]}")
    return result.stdout


class Generator:
    def __init__(self, folder):
        self.program, self.path = folder / "load", folder / "requests"
        execute("clang", "-O2", "-march=native", "-Wall", "-o", self.program, Path(__file__).with_name("load.c"))

    def prepare(self, requests):
        self.path.write_bytes("".join(requests).encode())

    def run(self, ports, clients, seconds=3600, repeats=False):
        """Sends the prepared requests in their order. Returns their `count`, the `seconds`, `p50` and `p99`."""
        return json.loads(execute(self.program, self.path, clients, seconds, "repeat" if repeats else "once", *ports))


class GatewayGenerators:
    """Runs a generator for each port in the requests' Host headers. Shared clients would all end up at the slowest one."""

    def __init__(self, generator):
        self.generator = generator

    def prepare(self, requests):
        requests, self.indexes = list(requests), {}
        for index, text in enumerate(requests):
            self.indexes.setdefault(re.search(r"Host: [\d.]+:(\d+)", text)[1], []).append(index)
        self.count, self.generators = len(requests), {port: copy.copy(self.generator) for port in self.indexes}
        for port, generator in self.generators.items():
            generator.path = generator.path.with_suffix(f".{port}")
            generator.prepare(requests[index] for index in self.indexes[port])

    def run(self, _, clients, *arguments, **options):
        """`unsent` is the index of the first request that was not sent."""
        def run(port):
            share = max(1, round(clients * len(self.indexes[port]) / self.count))
            figures = self.generators[port].run([port], share, *arguments, **options)
            return figures["count"], figures["seconds"], min(self.indexes[port][figures["count"]:], default=self.count)

        with ThreadPoolExecutor(len(self.indexes)) as threads:
            counts, seconds, unsent = zip(*threads.map(run, self.indexes))
        return {"count": sum(counts), "seconds": max(seconds), "unsent": min(unsent)}
