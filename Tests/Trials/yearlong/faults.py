"""What happens to the cluster. Each function takes it and the dice, and returns when the fault has ended."""

import contextlib
import os
import random
import signal
import subprocess
import time

from nodes import ROOT, run
from yearlong.cluster import CAIRN
from yearlong.users import counts


def lab(*words):
    run(f"{ROOT}/cluster/lab", *map(str, words))


def last(dice):
    time.sleep(dice.uniform(3, 15))


def victim(cluster, dice):
    """The first of several nodes is spared, so that a leak has time to show in it. It also makes the backups."""
    return dice.choice(cluster.nodes[1:] or cluster.nodes)


def partition(cluster, dice):
    side = dice.sample(cluster.nodes, dice.randint(1, len(cluster.nodes) // 2))
    kind = dice.choice(["cut", "partition"])
    for inside in side:
        for outside in cluster.nodes:
            if outside not in side:
                lab(kind, inside.place, outside.place)
    last(dice)
    lab("heal")


def kill(cluster, dice):
    nodes = {victim(cluster, dice) for _ in range(dice.randint(1, 3))}
    for node in nodes:
        node.stop(is_killed=True)
    last(dice)
    for node in nodes:
        node.start()


def freeze(cluster, dice):
    process = dice.choice(cluster.nodes).process
    process.send_signal(signal.SIGSTOP)
    last(dice)
    process.send_signal(signal.SIGCONT)


def full_disk(cluster, dice):
    filler = victim(cluster, dice).disk / "filler"
    subprocess.run(["dd", "if=/dev/zero", f"of={filler}", "bs=1M"], capture_output=True)
    last(dice)
    filler.unlink()


def damage(node, pattern, dice):
    """Flips a bit in one of the files. A place in a hole, or of a file that has just gone, is drawn again."""
    for _ in range(10_000):
        path = dice.choice(sorted(node.data.glob(pattern)))
        with contextlib.suppress(OSError), path.open("r+b") as file:
            start = dice.randrange(path.stat().st_size + 1)
            if any(byte := os.pread(file.fileno(), 1, start)):
                os.pwrite(file.fileno(), bytes([byte[0] ^ 1]), start)
                counts["flipped bits"] += 1
                return
    assert False, f"{node.name} has no data in {pattern}"


def damaged_metadata(cluster, dice):
    node = victim(cluster, dice)
    node.stop()
    damage(node, "replicas/state/*.sst", dice)
    node.start()
    cluster.heal()
    cluster.insist("check")


def damaged_chunks(cluster, dice):
    node = dice.choice(cluster.nodes)
    for _ in range(5):
        damage(node, "chunks/volumes/**/*.volume", dice)
    last(dice)
    cluster.insist("storage", "scrub", node.name)


def wrong_clock(cluster, dice):
    node = dice.choice(cluster.nodes)
    cluster.has_wrong_date = len(cluster.nodes) == 1
    node.clock.write_text(str(dice.choice([-1, 1]) * dice.choice([600, 86_400, 40 * 86_400])))
    last(dice)
    node.clock.write_text("0")
    if cluster.has_wrong_date:
        time.sleep(3)
        cluster.attempt("clock", "confirm", "--yes")
        time.sleep(3)
        cluster.has_wrong_date = False


def replaced_node(cluster, dice):
    node = victim(cluster, dice)
    cluster.nodes.remove(node)
    node.discard()
    cluster.insist("node", "remove", node.name, "--dead", "--accept-less", "--yes")
    cluster.join(node.place)


def key_rotation(cluster, _):
    cluster.key = cluster.new_key("rotated")
    for node in cluster.nodes:
        old, node.key = node.key, cluster.key
        first, = cluster.admin("key", "list", "--data", node.data, "--key-file", old)["unlock_keys"]
        run(CAIRN, "admin", "key", "add", "--data", node.data, "--key-file", old, "--new-key-file", node.key)
        for words in ["remove", first, "--yes"], ["renew"]:
            run(CAIRN, "admin", "key", *words, "--data", node.data, "--key-file", node.key)
        node.stop()
        node.start()
        cluster.heal()


def rolling_upgrade(cluster, _):
    cluster.program = CAIRN
    for node in cluster.nodes:
        node.stop()
        node.program = CAIRN
        node.start()
        cluster.heal()


def schedule(count, dice):
    """Yields faults for ever. Those that restart all nodes come first."""
    # The number of other draws depends on timing, and must not change the order of later rounds.
    order = random.Random(dice.random())
    yield from (rolling_upgrade, key_rotation)
    passing, restarting = [freeze], [kill, full_disk, damaged_metadata]
    if count >= 3:
        passing += [wrong_clock, partition, partition, damaged_chunks]
        restarting += [replaced_node]
    else:
        # A date that jumps ahead ends the marks on garbage, as a restart does.
        restarting += [wrong_clock] * 6
    while True:
        yield from order.sample(passing + restarting, len(passing + restarting))
        # Garbage collection begins anew after a restart or a new placement. It takes four minutes here, which stand for two days.
        # A single node has no replacement that empties its disk.
        end = time.monotonic() + (270 if count >= 3 else 390)
        while time.monotonic() < end:
            yield dice.choice(passing)
