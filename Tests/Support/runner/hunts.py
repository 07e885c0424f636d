"""Runs every hunt of the simulator. Each counts as one test."""

import re
import time

from .part import FAILED, PASSED, RELEASE, tail

SIMULATOR = RELEASE / "cairn-sim"
# The number of fixed seeds, where it isn't ten.
SEED_COUNTS = {"raft": 100, "stores": 100, "shards": 40, "devices": 100}
# Seeds that once found a bug. The hunts of `run` also have plans for that.
REGRESSIONS = {
    "chunks": [57083932140, 59008921223, 1799411044804357, 1799411044804360, 1799411045497047],
    "devices": [19941662789, 1798938458141502, 1799059238362693, 1799059238365366, 1799065425164198,
                1799069670131605, 1799072578474657, 1799081310262373, 1799092643973308, 1799092643973520,
                1799095840347021, 1799095840347322, 1799119839752035, 1799119989343464, 1799120545654052,
                1799120601290959, 1799123266671341, 1799123994254286, 1799419544049064, 1799419544051817,
                1799497903865034],
    "run --scenario backups": [1799498730020962],
    "run --scenario files": [1799121559528984],
    "run --scenario servers": [1799123044153507],
    "run --scenario servers --brief": [38],
    "run --scenario sync": [1799096934157466, 1799503034199419],
    "shards": [131, 261, 863, 900011, 56639823270, 58661745654, 1798958222725755, 1799059165804008,
               1799072519337564, 1799079513732699, 1799121668983551],
    "stores": [57153333281, 87962923389, 1799058567479011, 1799062326668656],
    "tiers": [1799058661205687, 1799122798992558, 1799142512728991, 1799531058305976],
}
# The multiples of the time for new seeds. The bugs of sync have shown once in a thousand seeds.
NEW_SEED_WEIGHTS = {"devices": 10, "run --scenario servers": 10}
# The tasks of a simulated process that was killed are never freed, so a long batch would fill the memory.
BATCH_SECONDS_MAX = 30


def all_hunts(part):
    code, output = part.execute([SIMULATOR, "hunts"])
    if code != 0:
        part.add(FAILED, "cairn-sim hunts", tail(output))
        return []
    return output.splitlines()


def run_seeds(part, hunt, first, count):
    """Returns the output, and a command and a reason for each failure."""
    seeds = f"{first}..{first + count - 1}"
    words = hunt.split() + (["--keep-going"] if hunt.startswith("run") else [])
    code, output = part.execute([SIMULATOR, *words, "--seeds", seeds], minutes_max=15)
    failures = [(f"{seed}..{seed}", reason) for seed, reason in re.findall(r"^seed (\d+)[^:\n]*: (.*)", output, re.M)
                if not reason.endswith(" requests, clean")]
    if code != 0 and not (code == 1 and failures):
        failures.append((seeds, f"exit code {code}\n{tail(output)}"))
    return output, [(f"{SIMULATOR} {hunt} --seeds {seeds}", reason) for seeds, reason in failures]


def run_fixed_seeds(part):
    def run(hunt, count):
        output, failures = run_seeds(part, hunt, 1, count)
        record(part, hunt, failures)
        return output

    for hunt in all_hunts(part):
        if not hunt.startswith("run"):
            run(hunt, SEED_COUNTS.get(hunt, 10))
    for hunt, seeds in REGRESSIONS.items():
        for seed in seeds:
            record(part, f"{hunt} {seed}", run_seeds(part, hunt, seed, 1)[1])
    # These seeds take all scenarios in turn, after the plans that once failed.
    first, second = (
        set(re.findall(r"^\d+ [a-z-]+ [0-9a-f]+$", run("run --brief --digests", count), re.M)) for count in (200, 50))
    part.add(PASSED if second and second <= first else FAILED, "seeds do the same in two processes",
             "\n".join(sorted(second - first)))


def record(part, hunt, failures):
    for command, reason in failures:
        part.add(FAILED, command, reason)
    if not failures:
        part.add(PASSED, hunt)


def run_new_seeds(part, seconds):
    for hunt in all_hunts(part):
        # A seed takes longer than a microsecond, so no two runs share one.
        first, done, start, failures = time.time_ns() // 1000, 0, part.cpu_seconds, []
        budget = seconds * NEW_SEED_WEIGHTS.get(hunt, 1)
        while (used := part.cpu_seconds - start) < budget and len(failures) < 20:
            batch_seconds = min(budget - used, BATCH_SECONDS_MAX)
            count = max(2, min(4 * done, int(done * batch_seconds / max(used, 0.01))))
            failures += run_seeds(part, hunt, first + done, count)[1]
            done += count
        record(part, hunt, failures)
