"""A client stops when going on could destroy files, and continues when the cause has ended."""

import signal
import subprocess
from typing import NamedTuple

import pytest

from harness.cluster import cluster
from harness.computers import converge
from harness.machine import mount_disk
from harness.waiting import eventually

FILES = {f"d/{number}": str(number) for number in range(60)} | {"a": "a"}
CREATE_FILES = "mkdir d; for n in $(seq 0 59); do echo $n > d/$n; done; echo a > a"


class Stop(NamedTuple):
    """The scripts run in the desktop's home folder, and `advice` is the command that the stop names."""

    cause: str
    kind: str
    advice: str
    remedy: str
    outcome: dict = FILES


STOPS = {
    "the folder is gone and returns": Stop("mv Cairn away", "folder_missing", "mount its disk", "mv away Cairn"),
    "the folder is empty and returns": Stop(
        "mv Cairn away; mkdir Cairn", "folder_missing", "mount its disk", "mv -T away Cairn"),
    "the folder is deleted": Stop("rm -r Cairn", "folder_missing", "cairn sync rejoin", "cairn sync rejoin Cairn"),
    "the marker is deleted": Stop(
        "rm -r Cairn/.cairn", "folder_missing", "cairn sync rejoin", "cairn sync rejoin Cairn"),
    "the remote folder is deleted": Stop(
        "cairn rm -r $REMOTE", "remote_folder_gone", "cairn trash restore", "cairn trash restore $REMOTE"),
    "a mass deletion is undone": Stop("rm Cairn/d/*", "mass_deletion", "cairn sync rejoin", "cairn sync rejoin Cairn"),
    "a mass deletion is confirmed": Stop(
        "rm -r Cairn/d", "mass_deletion", "cairn sync confirm", "cairn sync confirm Cairn", {"a": "a"}),
}
NAMES = [pytest.param(name, marks=[pytest.mark.smoke] * (name == "a mass deletion is undone")) for name in STOPS]


@pytest.fixture
def synced(laptop, desktop):
    laptop.work(CREATE_FILES)
    laptop.sync()
    desktop.sync()


@pytest.mark.parametrize("name", NAMES)
def test_a_stop_changes_nothing_and_names_its_remedy(laptop, desktop, synced, name):
    stop = STOPS[name]
    laptop.work("echo new > new")
    laptop.sync()
    desktop.run(stop.cause)
    before = desktop.files()
    for _ in range(2):
        output = desktop.sync(code=1)
        assert "Stopped: " in output and stop.advice in output
    assert desktop.files() == before
    laptop.sync(code=int(stop.kind == "remote_folder_gone"))
    assert laptop.files() == FILES | {"new": "new"}
    desktop.run(stop.remedy)
    assert converge(desktop, laptop) == stop.outcome | {"new": "new"}


@pytest.mark.parametrize("name", STOPS)
def test_a_watching_client_stops_and_continues(laptop, desktop, synced, name):
    stop = STOPS[name]
    desktop.watch()
    # However slowly the files are deleted, the client must see them as one deletion.
    desktop.process.send_signal(signal.SIGSTOP)
    desktop.run(stop.cause)
    desktop.process.send_signal(signal.SIGCONT)
    eventually(lambda: desktop.status()["stop"] == stop.kind)
    desktop.run(stop.remedy)
    desktop.work("echo new > new")
    desktop.settle()
    laptop.sync()
    assert laptop.files() == desktop.files() == stop.outcome | {"new": "new"}


@pytest.mark.parametrize("script, count", [
    ("mv d e", 61), ("mkdir e; mv d/* e; rmdir d", 61), ("rm d/? d/[1-3]? d/4[0-8]", 12)],
    ids=["a folder moves", "files move", "49 files are deleted"])
def test_moves_and_smaller_deletions_are_no_stop(laptop, desktop, synced, script, count):
    desktop.work(script)
    assert len(converge(desktop, laptop)) == count


def test_deletions_in_several_runs_add_up_to_a_stop(desktop, synced):
    desktop.work("rm d/[1-3]?")
    desktop.sync()
    desktop.work("rm d/[45]?")
    assert "50 of 61 files were deleted" in desktop.sync(code=1)


def test_an_unmounted_disk_is_no_deletion(laptop, desktop):
    mount_disk(desktop.home / "disk", "10M")
    desktop.run("mount --bind disk Cairn")
    desktop.work(CREATE_FILES)
    desktop.watch()
    eventually(lambda: subprocess.run(["umount", desktop.folder]).returncode == 0)
    eventually(lambda: desktop.status()["stop"] == "folder_missing")
    laptop.work("echo new > new")
    laptop.sync()
    assert laptop.files() == FILES | {"new": "new"}
    assert desktop.run("ls -A Cairn") == ""
    desktop.run("mount --bind disk Cairn")
    eventually(lambda: desktop.has("new", "new"))
    assert desktop.files() == laptop.files()


def test_a_revoked_login_stops_a_client_until_the_next_login(new_computer, new_user):
    laptop = new_computer("laptop", new_user)
    laptop.log_in(new_user)
    laptop.watch()
    cluster.admin("user", "token", "revoke", new_user.name)
    eventually(lambda: "not logged in" in laptop.run("cairn sync status --wait Cairn", check=False))
    laptop.work("echo a > a")
    assert "cairn login" in laptop.status()["remedy"]
    laptop.log_in(new_user)
    laptop.settle()
    assert laptop.run("cairn cat $REMOTE/a") == "a"


def test_a_logout_stops_a_client_that_began_with_an_earlier_login(new_computer, new_user):
    laptop = new_computer("laptop", new_user)
    laptop.log_in(new_user)
    laptop.watch()
    laptop.log_in(new_user)
    laptop.settle()
    laptop.run("cairn logout")
    assert "not logged in" in laptop.run("cairn sync status --wait Cairn", check=False)
