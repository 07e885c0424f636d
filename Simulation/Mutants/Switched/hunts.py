"""Runs the simulator's hunts, with and without mutants. All budgets are seconds of CPU time."""

import os
import re
import signal
import subprocess
import tempfile
import threading
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from package import die, output

# A run that takes less than this gets twice the seeds next time, to start fewer processes.
BATCH_SECONDS = 0.15
BATCH_SEED_COUNT_MAX = 256
# A run hangs if it takes this many times as long as without the mutant, and some seconds more.
HANG_FACTOR = 5
HANG_SECONDS = int(os.environ.get("HANG_SECONDS", 10))
CLEAN_SECONDS_MAX = 120
MEMORY_KIB_MAX = 6 << 20


@dataclass
class Run:
    """One process, which runs a range of seeds."""

    hunt: str
    first: int
    last: int
    seconds: float
    reached: list
    # "checker", "crash" or "hang". None if the run was clean.
    failure: str
    reason: str

    @property
    def arguments(self):
        return f"{self.hunt} --seeds {self.first}..{self.last}"


@dataclass
class Verdict:
    # A run's failure, or "survived", or "unreached".
    kind: str
    seconds: float
    seed_count: int
    # The run that failed, or else the first that reached the mutant.
    run: Run = None


class Simulator:
    def __init__(self, program, folder, names):
        """Each of `names` picks a command, or else a scenario. No names pick all hunts."""
        self.program = program
        self.folder = folder
        known = output([program, "hunts"], folder).splitlines()
        picked = [name if name in known else f"run --scenario {name}" for name in names]
        if unknown := set(picked) - set(known):
            die(f"`cairn-sim hunts` doesn't list {', '.join(sorted(unknown))}")
        self.hunts = picked or known

    def run(self, hunt, first, last, mutant="none", seconds_max=CLEAN_SECONDS_MAX):
        limits = f'ulimit -c 0; ulimit -d {MEMORY_KIB_MAX}; ulimit -St {int(seconds_max)}'
        command = ["sh", "-c", f'{limits}; exec "$@"', "sh", self.program, *hunt.split()]
        # A backtrace takes longer than the hunt.
        variables = {**os.environ, "CAIRN_MUTANT": mutant, "SWIFT_BACKTRACE": "enable=no"}
        with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as err:
            process = subprocess.Popen(
                [*command, "--seeds", f"{first}..{last}"],
                cwd=self.folder, env=variables, stdout=out, stderr=err,
            )
            # A process that is blocked uses no CPU time.
            timer = threading.Timer(20 * seconds_max, os.kill, [process.pid, signal.SIGXCPU])
            timer.daemon = True
            timer.start()
            _, status, usage = os.wait4(process.pid, 0)
            timer.cancel()
            process.returncode = os.waitstatus_to_exitcode(status)
            out.seek(0)
            err.seek(0)
            printed, said = (file.read().decode(errors="replace") for file in (out, err))
        reached = re.findall(r"reached mutant (\S+)\n", said)
        said = re.sub(r"reached mutant \S+\n", "", said)
        failure, reason = self.judge(process.returncode, printed, said)
        return Run(hunt, first, last, usage.ru_utime + usage.ru_stime, reached, failure, reason)

    @staticmethod
    def judge(code, printed, said):
        if code == 0:
            return None, ""
        if code == 64:
            die(said)
        if code == -signal.SIGXCPU:
            return "hang", "the run doesn't end"
        if code == 1:
            reason = re.search(r"^seed \d+[^:\n]*: (.*)", printed, re.M)
            return "checker", reason[1] if reason else (said + printed).strip()[-200:]
        fatal = re.search(r".*(Fatal error|failed).*", said)
        return "crash", fatal[0] if fatal else f"exit code {code}"


class Seeds:
    """Hands out each hunt's seeds in order, and counts the time that they take."""

    def __init__(self, first):
        self.next = defaultdict(lambda: first)
        self.batch = defaultdict(lambda: 1)
        self.seconds = Counter()

    def take(self, hunt):
        first = self.next[hunt]
        self.next[hunt] += self.batch[hunt]
        return hunt, first, self.next[hunt] - 1

    def count(self, run):
        self.seconds[run.hunt] += run.seconds
        count = run.last - run.first + 1
        if run.seconds < BATCH_SECONDS:
            self.batch[run.hunt] = min(2 * count, BATCH_SEED_COUNT_MAX)
        elif run.seconds > 4 * BATCH_SECONDS:
            self.batch[run.hunt] = max(count // 2, 1)


def weights(runs):
    """Each mutant has one vote, which it splits among the hunts that reach it."""
    hunts = defaultdict(set)
    for run in runs:
        for name in run.reached:
            hunts[name].add(run.hunt)
    votes = Counter()
    for reaching in hunts.values():
        votes.update({hunt: 1 / len(reaching) for hunt in reaching})
    return votes


def survey(simulator, names, first_seed, seconds, job_count):
    """Runs the hunts without a mutant, to learn which seeds reach which of the named mutants.

    Each hunt runs once. After that, the hunts share the time by their weights.
    """
    seeds, runs, lock = Seeds(first_seed), [], threading.Lock()
    untried = list(simulator.hunts)

    def choose():
        if untried:
            return seeds.take(untried.pop(0))
        votes = weights(runs)
        if not votes or sum(seeds.seconds.values()) >= seconds:
            return None
        return seeds.take(min(votes, key=lambda hunt: seeds.seconds[hunt] / votes[hunt]))

    def work(_):
        while True:
            with lock:
                if not (chosen := choose()):
                    return
            run = simulator.run(*chosen)
            run.reached = [name for name in run.reached if name in names]
            with lock:
                seeds.count(run)
                runs.append(run)

    with ThreadPoolExecutor(job_count) as pool:
        list(pool.map(work, range(job_count)))
    return runs


def hunt_surveyed(simulator, name, runs, seconds):
    """Hunts a mutant with the clean runs that reach it, and with each hunt's cheapest first."""
    votes, spent, queue = weights(runs), Counter(), []
    for run in sorted(runs, key=lambda run: run.seconds):
        if name in run.reached and not run.failure:
            spent[run.hunt] += run.seconds
            queue.append((spent[run.hunt] / votes[run.hunt], run))
    verdict = Verdict("survived" if queue else "unreached", 0, 0)
    for _, clean in sorted(queue, key=lambda entry: entry[0]):
        if verdict.seconds >= seconds:
            break
        limit = HANG_FACTOR * clean.seconds + HANG_SECONDS
        run = simulator.run(clean.hunt, clean.first, clean.last, name, limit)
        verdict.seconds += run.seconds
        verdict.seed_count += run.last - run.first + 1
        if run.failure:
            verdict.kind, verdict.run = run.failure, run
            break
        verdict.run = verdict.run or run
    return verdict


def hunt_blind(simulator, name, first_seed, seconds, warn):
    """Hunts a mutant without any knowledge of it: the hunts take turns, and `servers` gets half the time."""
    seeds = Seeds(first_seed)
    shares = {"run --scenario servers": max(len(simulator.hunts) - 1, 1)}
    verdict = Verdict("unreached", 0, 0)
    while verdict.seconds < seconds:
        chosen = seeds.take(min(simulator.hunts, key=lambda hunt: seeds.seconds[hunt] / shares.get(hunt, 1)))
        run = simulator.run(*chosen, name, 3 * HANG_SECONDS)
        seeds.count(run)
        verdict.seconds += run.seconds
        verdict.seed_count += run.last - run.first + 1
        if run.failure:
            clean = simulator.run(*chosen)
            if clean.failure:
                warn(clean)
            elif run.failure != "hang" or run.seconds > HANG_FACTOR * clean.seconds:
                verdict.kind, verdict.run = run.failure, run
                break
        if name in run.reached and not verdict.run:
            verdict.kind, verdict.run = "survived", run
    return verdict
