"""What users do every day, with single runs and with watching clients."""

import datetime
import os
import time

import pytest

from harness.cluster import cluster
from harness.computers import assert_equal, converge, settle
from harness.waiting import SECONDS_MAX, eventually


@pytest.mark.smoke
def test_single_runs_carry_every_kind_of_change(laptop, desktop):
    laptop.work("""
        mkdir -p d/empty; echo a > d/a; echo b > .b; touch nothing; ln -s d/a link; mkfifo pipe
        head -c 1000000 /dev/urandom > big; chmod 750 big; touch -d '2001-02-03 04:05:06.123456789' big""")
    laptop.sync()
    laptop.work("rm pipe")
    desktop.sync()
    assert assert_equal(laptop, desktop).keys() == {"d/empty/", "d/a", ".b", "nothing", "link", "big"}
    desktop.work("mv d e; mv big e/; rm .b")
    assert "uploaded_bytes" not in desktop.totals()
    assert "downloaded_bytes" not in laptop.totals()
    laptop.work("echo edited > e/a")
    files = converge(laptop, desktop)
    assert files.keys() == {"e/empty/", "e/a", "e/big", "nothing", "link"} and files["e/a"] == "edited"
    assert ".b" in laptop.run("cairn ls --trash $REMOTE")


@pytest.mark.smoke
def test_watching_devices_get_changes_without_being_asked(laptop, desktop):
    laptop.watch()
    desktop.watch()
    laptop.work("mkdir -p a/b/c; echo one > a/b/c/file")
    eventually(lambda: desktop.has("a/b/c/file", "one"))
    desktop.work("mv a z; echo two > z/b/c/file")
    eventually(lambda: laptop.has("z/b/c/file", "two"))
    laptop.work("rm -r z/b")
    eventually(lambda: not (desktop.folder / "z/b").exists())
    assert "already syncing" in laptop.sync(code=1)
    assert settle(laptop, desktop) == {"z/": ""}
    assert laptop.stop() == 0


def test_a_dry_run_changes_nothing(laptop, desktop):
    laptop.work("echo a > a")
    laptop.sync()
    desktop.work("echo b > b")
    output = desktop.sync("--dry-run")
    assert "would download a" in output and "would upload b" in output
    assert os.listdir(desktop.folder) == ["b"]
    assert laptop.run("cairn ls $REMOTE") == "a"


@pytest.mark.parametrize("is_watching", [False, True], ids=["once", "watching"])
def test_an_item_changes_its_kind_and_no_symbolic_link_is_followed(laptop, desktop, is_watching):
    for computer in (laptop, desktop):
        computer.run("mkdir outside; echo secret > outside/x")
        if is_watching:
            computer.watch("--deletion-delay", "100ms")
    for script, files in [
        ("echo file > a", {"a": "file"}),
        ("ln -sf ../outside/x a", {"a": "-> ../outside/x"}),
        ("rm a; echo again > a", {"a": "again"}),
        ("rm a; ln -s ../outside a", {"a": "-> ../outside"}),
        ("rm a; mkdir a; echo inside > a/x", {"a/x": "inside"}),
        ("rm -r a; ln -s ../outside a", {"a": "-> ../outside"}),
        ("rm a; printf ../outside > a", {"a": "../outside"}),
    ]:
        laptop.work(script)
        assert (settle if is_watching else converge)(laptop, desktop) == files
        assert desktop.run("ls outside; cat outside/x") == "x\nsecret"


@pytest.mark.parametrize("change, outcome", [
    ("echo theirs > a; touch -d '1 hour ago' a", {"a": "base\nmine", "a (laptop)": "theirs"}),
    ("rm a", {"a": "base\nmine"}),
], ids=["edit", "deletion"])
def test_a_file_that_is_open_for_writing_is_left_alone(laptop, desktop, change, outcome):
    laptop.work("echo base > a")
    converge(laptop, desktop)
    with open(desktop.folder / "a", "a") as file:
        laptop.work(f"{change}; echo other > other")
        laptop.sync()
        assert "a: a program has it open for writing. Close the file" in desktop.sync(code=1)
        assert desktop.files() == {"a": "base", "other": "other"}
        file.write("mine\n")
    assert converge(desktop, laptop) == outcome | {"other": "other"}


def test_a_watching_client_updates_a_file_once_its_writer_has_closed_it(laptop, desktop):
    laptop.work("echo base > a")
    laptop.sync()
    desktop.watch()
    with open(desktop.folder / "a", "a"):
        laptop.work("echo new > a")
        laptop.sync()
        eventually(lambda: "open for writing" in desktop.problems().get("a", ""))
        assert desktop.has("a", "base")
    eventually(lambda: desktop.has("a", "new"))


def test_ignoring_and_excluding_delete_nothing_elsewhere(laptop, desktop):
    laptop.work("mkdir videos; echo v > videos/v; echo old > old.log")
    converge(laptop, desktop)
    laptop.work("echo '*.log' > .cairnignore; echo new > new.log")
    desktop.run("cairn sync exclude Cairn/videos")
    for computer in (laptop, desktop, laptop):
        computer.sync()
    assert desktop.files().keys() == {".cairnignore", "old.log"}
    assert laptop.files().keys() == {".cairnignore", "old.log", "new.log", "videos/v"}
    desktop.run("cairn sync include Cairn/videos")
    assert desktop.has("videos/v", "v")


def test_watching_continues_when_the_gateway_is_killed(laptop, desktop):
    laptop.watch()
    desktop.watch()
    laptop.work("echo before > before")
    eventually(lambda: desktop.has("before", "before"))
    cluster.run("kill", "1")
    try:
        laptop.work("echo one > one; head -c 1000000 /dev/urandom > big")
        desktop.work("echo two > two")
        eventually(lambda: desktop.has("one", "one") and laptop.has("two", "two"))
        eventually((desktop.folder / "big").exists)
    finally:
        cluster.run("restart", "1")
    assert settle(laptop, desktop).keys() == {"before", "one", "two", "big"}


def test_a_frozen_gateway_delays_changes_and_commands_by_seconds(laptop, desktop):
    laptop.watch()
    desktop.watch()
    laptop.work("echo before > before")
    eventually(lambda: desktop.has("before", "before"))
    laptop.run("head -c 9000000 /dev/urandom > put; head -c 1000000 /dev/urandom > big")
    cluster.run("pause", "1")
    try:
        start = time.monotonic()
        put = laptop.spawn(["cairn", "put", "put", laptop.environment["REMOTE"]])
        laptop.work("mv ../big .")
        desktop.work("echo small > small")
        eventually(lambda: (desktop.folder / "big").exists() and laptop.has("small", "small"), pause_max=0.1)
        assert put.wait(SECONDS_MAX) == 0
        assert time.monotonic() - start < 10
    finally:
        cluster.run("resume", "1")
    assert settle(laptop, desktop).keys() == {"before", "big", "small", "put"}


@pytest.mark.timing
def test_gateways_that_freeze_in_turn_each_delay_a_change_by_seconds(laptop, desktop):
    laptop.watch()
    desktop.watch()
    for index, node in enumerate("1231"):
        cluster.run("pause", node)
        try:
            laptop.work(f"echo new > {index}")
            eventually(lambda: desktop.has(str(index), "new"), seconds=15, pause_max=0.1)
        finally:
            cluster.run("resume", node)
        time.sleep(3)


def test_an_idle_watcher_needs_no_health_checks(laptop):
    def health_checks():
        return [line for line in cluster.metrics().splitlines() if 'path="health"' in line]

    laptop.watch()
    before = health_checks()
    time.sleep(6)  # Twice the silence that leads to a health check.
    assert health_checks() == before


def test_work_during_an_outage_syncs_when_the_server_is_back(laptop, desktop, proxy):
    desktop.watch("--long-poll-time", "1s")
    proxy.alter(lambda path, status, body: (502, b"Bad Gateway"))
    desktop.work("echo a > a")
    eventually(lambda: desktop.status()["state"] == "offline")
    assert "waiting to upload a" in desktop.run("cairn sync status")
    laptop.work("echo b > b")
    laptop.sync()
    proxy.fault = None
    eventually(lambda: desktop.has("b", "b"))
    desktop.settle()
    laptop.sync()
    assert assert_equal(laptop, desktop) == {"a": "a", "b": "b"}


def test_the_server_knows_when_each_device_last_synced(new_computer, new_user):
    start = time.time()
    laptop, desktop = new_computer("laptop", new_user), new_computer("desktop", new_user)
    laptop.sync()
    laptop.sync()
    desktop.watch()
    devices = new_user.api("GET", "devices")["items"]
    assert sorted(device["device_name"] for device in devices) == ["desktop: Cairn", "laptop: Cairn"]
    for device in devices:
        assert start - 1 <= datetime.datetime.fromisoformat(device["last_sync_at"]).timestamp() <= time.time()
    laptop.run("cairn sync forget Cairn")
    assert [device["device_name"] for device in new_user.api("GET", "devices")["items"]] == ["desktop: Cairn"]
