"""Clients are killed with SIGKILL at random moments, and users work before the next run."""

import shutil
import signal
import subprocess
import time

import pytest

from harness.computers import converge, summary


class Ledger:
    """Makes a user's changes, each with content that no other file has had.

    Content must survive unless a user has overwritten or deleted it.
    """

    def __init__(self, dice):
        self.dice, self.written, self.discarded = dice, set(), set()

    def discard(self, path):
        files = path.rglob("*") if path.is_dir() else [path]
        self.discarded.update(summary(file.read_bytes()) for file in files if file.is_file())

    def write(self, path):
        # The zero byte keeps the content from being merged.
        content = b"\0" + self.dice.randbytes(self.dice.choice([300, 300, 5_000, 100_000, 700_000]))
        self.written.add(summary(content))
        path.write_bytes(content)

    def change(self, top):
        top.mkdir(exist_ok=True)
        items = sorted(top.rglob("*"))
        files = [item for item in items if item.is_file()]
        target = self.dice.choice([top] + [item for item in items if item.is_dir()]) / self.dice.choice("abcdefgh")
        action = self.dice.choice(["create"] * 4 + ["edit", "edit", "save", "move", "move", "mkdir", "delete"])
        if action in ("edit", "save") and files:
            file = self.dice.choice(files)
            self.discard(file)
            self.write(file if action == "edit" else top / "saving")
            if action == "save":
                (top / "saving").rename(file)
        elif action == "delete" and items:
            item = self.dice.choice(items)
            self.discard(item)
            shutil.rmtree(item) if item.is_dir() else item.unlink()
        elif target.exists():
            pass
        elif action == "move" and items:
            item = self.dice.choice(items)
            if item not in target.parents:
                item.rename(target)
        elif action == "mkdir":
            target.mkdir()
        else:
            self.write(target)

    def check_is_whole(self, files):
        assert {path for path, content in files.items() if content and content not in self.written} == set()

    def check_is_complete(self, files):
        self.check_is_whole(files)
        assert self.written - self.discarded - set(files.values()) == set()


def own_files(computer):
    """No other user works in a computer's own folder, so syncing must never change it."""
    return {path: content for path, content in computer.files().items() if path.startswith(f"{computer.name}/")}


def kill_during_run(computer, seconds):
    """Returns False if the run ended first."""
    computer.start("--once")
    try:
        assert computer.process.wait(seconds) == 0
    except subprocess.TimeoutExpired:
        return computer.stop(signal.SIGKILL) != 0
    return False


@pytest.mark.parametrize("kill_count", [pytest.param(12, marks=pytest.mark.smoke), 60])
def test_killed_runs_lose_nothing(laptop, desktop, dice, kill_count):
    ledger, own = Ledger(dice), {}
    for computer in (laptop, desktop):
        # Many deletions in a row would be a stop, which isn't the subject here.
        computer.environment["CAIRN_MASS_DELETION_WINDOW"] = "0s"
        computer.sync()
    # The limit follows the machine's speed, so that about two of three runs are killed.
    seconds_max = 0.3
    while kill_count > 0:
        computer = dice.choice([laptop, desktop])
        for _ in range(dice.randrange(12)):
            ledger.change(computer.folder / dice.choice(["shared", computer.name]))
        own[computer] = own_files(computer)
        is_killed = kill_during_run(computer, dice.uniform(0.1, 1) * seconds_max)
        kill_count -= is_killed
        seconds_max *= 1.1 if is_killed else 0.8
        ledger.check_is_whole(computer.files())
        assert own_files(computer) == own[computer]
    ledger.check_is_complete(converge(laptop, desktop))
    assert {computer: own_files(computer) for computer in own} == own


def test_watching_clients_that_are_killed_while_users_work_lose_nothing(laptop, desktop, dice):
    ledger, own = Ledger(dice), {}
    for computer in (laptop, desktop):
        computer.watch("--mass-deletion-window", "0s")
    for _ in range(20):
        for computer in (laptop, desktop):
            for _ in range(dice.randrange(1, 8)):
                ledger.change(computer.folder / computer.name)
        time.sleep(dice.uniform(0, 0.4))
        victim = dice.choice([laptop, desktop])
        assert victim.stop(signal.SIGKILL) == -signal.SIGKILL
        victim.start("--mass-deletion-window", "0s")
    for computer in (laptop, desktop):
        computer.stop(signal.SIGKILL)
        own[computer] = own_files(computer)
    files = converge(laptop, desktop)
    ledger.check_is_complete(files)
    assert files == own[laptop] | own[desktop]
    assert not any("(" in path for path in files)
