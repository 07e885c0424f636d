"""Works out from the measured costs what three large loads need. docs/reference/capacity.md explains the assumptions."""

from math import ceil
from typing import NamedTuple

from report import figures_of, number


class Load(NamedTuple):
    """Requests, uploads and downloads are per second."""
    name: str
    accounts: float
    stored: float
    file_size: float
    requests: float
    uploads: float
    downloads: float


LOADS = [
    Load("Archive", 500e6, 2.5e18, 5e6, 60_000, 500, 2_500),
    Load("Daily use", 500e6, 365 * 125e12, 500e3, 0, 2_900, 5_800),
    Load("Peak", 1e9, 10e18, 2e6, 200_000, 11_500, 34_500),
]
# These are assumptions about a node and a shard.
CORES, NETWORK, DISK, UTILIZATION = 16, 25e9 / 8, 200e12, 0.7
SHARD_SIZE, METADATA_PER_FILE = 100e9, 500
# These are limits and defaults of Cairn, and the memory of the chunk index from `make bench BENCH=chunk-index`.
REPLICAS, NODES_MAX, ACCOUNTS_MAX, CHUNK_SIZE, INDEX_PER_CHUNK = 3, 1_000, 10e6, 4 << 20, 65
# With the code 4+2, a chunk takes 1.5 times its size. This share of the data is old enough for it.
CODED_OVERHEAD, CODED_SHARE, DISK_COUNT = 1.5, 0.9, 10
# Each partition of a lost node gets one new owner.
PARTITIONS = 4096
REPAIR_RATE, REPAIR_RATE_BUSY = 64 << 20, 4 << 20
NEEDED_ROWS = ["stat", "list", "put", "put100k", "get100k", "put2m", "get2m"]


def needs(load, cpu):
    """Returns the lines of one load's column. `cpu` has the seconds of each row."""
    def transfer(action):
        small, large = cpu[f"{action}100k"], cpu[f"{action}2m"]
        return small + (large - small) * (load.file_size - 100e3) / (2e6 - 100e3)

    cores = (load.requests * (0.8 * cpu["stat"] + 0.2 * cpu["list"])
             + load.uploads * transfer("put") + load.downloads * transfer("get"))
    # A node sends each upload to three owners. A download passes from an owner through a gateway.
    traffic = load.file_size * max(REPLICAS * load.uploads + 2 * load.downloads, (REPLICAS + 1) * load.uploads + load.downloads)
    overhead = CODED_SHARE * CODED_OVERHEAD + (1 - CODED_SHARE) * REPLICAS
    nodes = [ceil(need / UTILIZATION) for need in (cores / CORES, traffic / NETWORK, overhead * load.stored / DISK)]
    shards = [ceil(load.uploads * cpu["put"] / REPLICAS / UTILIZATION),
              ceil(load.stored / load.file_size * METADATA_PER_FILE / SHARD_SIZE)]
    clusters = [ceil(max(nodes) / NODES_MAX), ceil(load.accounts / ACCOUNTS_MAX)]
    pieces = CODED_SHARE * 6 + (1 - CODED_SHARE) * REPLICAS
    chunks = pieces * load.stored / max(nodes) / load.file_size * ceil(load.file_size / CHUNK_SIZE)
    heirs = pieces * PARTITIONS / min(max(nodes), NODES_MAX)
    hours = [overhead * load.stored / max(nodes) / heirs / rate / 3600 for rate in (DISK_COUNT * REPAIR_RATE, REPAIR_RATE_BUSY)]
    return {
        "busy cores": number(cores),
        "nodes for their CPU": f"{nodes[0]:,}", "nodes for their network": f"{nodes[1]:,}",
        "nodes for their disks, with three replicas": f"{ceil(REPLICAS * load.stored / DISK / UTILIZATION):,}",
        "nodes for their disks, with erasure coding": f"{nodes[2]:,}", "**nodes**": f"**{max(nodes):,}**",
        "shards for the writes": f"{shards[0]:,}", "shards for the metadata's size": f"{shards[1]:,}",
        "**shards**": f"**{max(shards):,}**",
        f"clusters of {NODES_MAX:,} nodes": f"{clusters[0]:,}", "clusters of ten million accounts": f"{clusters[1]:,}",
        "memory of a node's chunk index": f"{number(chunks * INDEX_PER_CHUNK / 1e9)} GB",
        "repair of a lost node, idle and busy": f"{hours[0]:.0f} h and {hours[1]:.0f} h"}


def table(results):
    """Returns None if a row that it needs is missing."""
    figures = {name: figures_of(results, "Cairn", name) for name in NEEDED_ROWS}
    if not all(figures.values()):
        return None
    columns = [needs(load, {name: each["cpu"] for name, each in figures.items()}) for load in LOADS]
    return [["", *(load.name for load in LOADS)], *([title, *(column[title] for column in columns)] for title in columns[0])]
