"""One part of a test run: its commands, their output, and the outcome of each test."""

import contextlib
import os
import re
import shutil
import signal
import subprocess
import threading
import time
from collections import Counter, namedtuple
from pathlib import Path
from xml.etree import ElementTree

RELEASE = Path(".build/release")
PASSED, SKIPPED, FAILED = "passed", "skipped", "failed"
Result = namedtuple("Result", "outcome name reason")

started = time.monotonic()
running = set()
interrupted = threading.Event()


def signal_group(process, number):
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, number)


def end_all():
    """Interrupts the running commands, which then end their nodes, and starts no further ones."""
    interrupted.set()
    for process in list(running):
        os.kill(process.pid, signal.SIGINT)


class Part:
    def __init__(self, name):
        self.name = name
        self.folder = Path(".build/test-output", name).absolute()
        self.log = self.folder / "log"
        self.results = []
        self.cpu_seconds = 0

    def run(self, body, options):
        shutil.rmtree(self.folder, ignore_errors=True)
        self.folder.mkdir(parents=True)
        self.minutes_max = 90 if options.all else 30
        print(f"{self.name}: running; the output goes to {os.path.relpath(self.log)}\n", end="", flush=True)
        start = time.monotonic()
        body(self, options)
        print(f"{self.name}: {count(self.results)}, in {duration(start)}\n", end="", flush=True)
        return self

    def add(self, outcome, name, reason=""):
        self.results.append(Result(outcome, name, reason))

    def execute(self, command, minutes_max=None, **variables):
        """Returns the command's exit code and output, which also goes to the log."""
        if interrupted.is_set():
            raise SystemExit("Interrupted.")
        # A test's own time limit ends neither a blocked thread nor a child process. This one ends both.
        timeout = ["timeout", "--verbose", "--signal=INT", "--kill-after=1m", f"{minutes_max or self.minutes_max}m"]
        # A node that outlives a crashed test would hold a pipe open, so the output goes to the file.
        with open(self.log, "a+", errors="replace") as log:
            print("$", *command, file=log, flush=True)
            start = log.tell()
            process = subprocess.Popen(
                timeout + command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True,
                env=os.environ | {"NO_COLOR": "1"} | variables)
            running.add(process)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            running.remove(process)
            signal_group(process, signal.SIGKILL)
            self.cpu_seconds += usage.ru_utime + usage.ru_stime
            log.seek(start)
            return process.returncode, log.read()

    def check(self, *command):
        """Runs a command that is one test, and returns whether it succeeded."""
        code, output = self.execute(list(command))
        name = " ".join(map(str, command))
        if code != 0:
            self.add(FAILED, name, tail(output))
        elif skip := re.search("^skipped: (.*)", output, re.M):
            self.add(SKIPPED, name, skip[1])
        else:
            self.add(PASSED, name)
        return code == 0

    def run_suite(self, command, report, **variables):
        """Runs a command that writes a report in JUnit's format."""
        code, output = self.execute(command, **variables)
        try:
            cases = list(ElementTree.parse(report).iter("testcase"))
        except (OSError, ElementTree.ParseError):
            cases = []
        for case in cases:
            name = f"{case.get('classname')}: {case.get('name')}"
            if problems := case.findall("failure") + case.findall("error"):
                self.add(FAILED, name, "; ".join(problem.get("message", "") for problem in problems)[:1000])
            elif (skip := case.find("skipped")) is not None:
                self.add(SKIPPED, name, skip.get("message") or skip.text or "")
            else:
                self.add(PASSED, name)
        if (code != 0 or not cases) and not any(result.outcome == FAILED for result in self.results):
            self.add(FAILED, f"the suite ended with code {code}", tail(output) + unfinished(output))


def unfinished(output):
    """Names the Swift tests that were running when their program crashed or was ended."""
    begun = Counter(re.findall(r'Test (".*"|\S+\)) started', output))
    ended = Counter(re.findall(r'Test (".*"|\S+\)) .*(?:passed|failed) after', output))
    return "".join(f"\nDid not end: {name}" for name in begun - ended)


def tail(output):
    return "\n".join(output.splitlines()[-20:])


def duration(start):
    return "%d min %02d s" % divmod(time.monotonic() - start, 60)


def count(results):
    counts = Counter(result.outcome for result in results)
    return ", ".join(
        f"{counts[outcome]:,} {outcome}" for outcome in (PASSED, SKIPPED, FAILED)
        if counts[outcome] or outcome in (PASSED, FAILED))


def summarize(parts):
    """Names each test that didn't pass, and counts all. Returns whether the run has passed."""
    for outcome in SKIPPED, FAILED:
        for part in parts:
            if results := [result for result in part.results if result.outcome == outcome]:
                print(f"\n{outcome.capitalize()} in {part.name} (see {os.path.relpath(part.folder)}):")
            for _, name, reason in results:
                print(f"  {name}", *reason.splitlines(), sep="\n      ")
    results = [result for part in parts for result in part.results]
    print(f"\n{len(results):,} tests: {count(results)}, in {duration(started)}")
    return not interrupted.is_set() and all(result.outcome != FAILED for result in results)
