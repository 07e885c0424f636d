"""A folder, a state or the whole cluster comes back from a backup. No newer file is lost."""

import pytest

from harness.computers import converge
from harness.machine import needs
from harness.waiting import eventually

BEFORE = "echo old | tee edited deleted kept; touch -d '1 hour ago' edited"
AFTER = "echo new | tee edited created; rm deleted"
NEWER = {"edited": "new", "created": "new", "kept": "old"}
# The restored cluster gets no deletions.
REJOINED = NEWER | {"deleted": "old"}

# Each restore has the files that stay on the computer, because they were deleted meanwhile.
RESTORES = {
    "the folder": ("rm -r Cairn; cp -a backup/Cairn .", ["deleted"]),
    "the folder, in place": ("find Cairn -name created -delete; cp -a backup/Cairn .", ["deleted"]),
    "the state": ("rm -r .local; cp -a backup/.local .", []),
    "folder and state": ("rm -r Cairn .local; cp -a backup/{Cairn,.local} .", []),
    "the folder, without any state": ("rm -r Cairn .local; cp -a backup/Cairn .", ["deleted"]),
    "no state": ("rm -r .local", []),
    "a damaged state": ("find .local -name '*.db*' -o -name '*.sqlite*' | grep . | xargs shred -n 1", []),
}


@pytest.mark.parametrize("name", RESTORES)
def test_a_restored_computer_undoes_no_change(laptop, desktop, name):
    script, held = RESTORES[name]
    laptop.work(BEFORE)
    converge(laptop, desktop)
    laptop.run("mkdir backup; cp -a Cairn .local backup")
    laptop.work(AFTER)
    converge(laptop, desktop)
    laptop.run(script)
    laptop.work("echo later > later")
    laptop.sync(code=len(held))
    assert list(laptop.problems()) == held
    for path in held:
        laptop.work(f"cairn sync revert {path}")
    assert converge(laptop, desktop) == NEWER | {"later": "later"}


def test_the_status_says_what_to_do_if_the_state_is_lost(laptop):
    laptop.sync()
    assert f"run `cairn sync {laptop.folder}`" in laptop.run("rm -r .local; ! cairn sync status Cairn")


def test_a_folder_that_is_restored_under_a_watching_client_undoes_no_change(laptop, desktop):
    laptop.work(BEFORE)
    laptop.watch()
    laptop.run("cp -a Cairn backup")
    laptop.work(AFTER)
    laptop.settle()
    laptop.run("mv Cairn broken; mv backup Cairn")
    eventually(lambda: laptop.has("created", "new"))
    assert "not synced: deleted" in laptop.run("! cairn sync status --wait Cairn")
    desktop.sync()
    assert (desktop.files(), laptop.files()) == (NEWER, REJOINED)


@pytest.fixture
def small_cluster(start_cluster):
    return start_cluster()


def test_devices_bring_a_restored_cluster_up_to_date(small_cluster, new_computer, tmp_path):
    laptop, desktop = computers = [new_computer(name, small_cluster.user("anna")) for name in ("laptop", "desktop")]
    for computer in computers:
        computer.log_in(small_cluster.user("anna"))
    laptop.work(BEFORE)
    converge(laptop, desktop)
    small_cluster.back_up(tmp_path / "backups")
    laptop.work(f"{AFTER}; mkdir d; head -c 1000000 /dev/urandom > d/big")
    big = converge(laptop, desktop)["d/big"]
    desktop.watch()
    laptop.work("echo unsynced > unsynced")
    small_cluster.restore(tmp_path / "backups")
    for computer in laptop, desktop:
        computer.log_in(small_cluster.user("anna"))
    desktop.settle()
    assert desktop.stop() == 0
    expected = REJOINED | {"d/big": big, "unsynced": "unsynced"}
    assert converge(laptop, desktop, new_computer("tablet", small_cluster.user("anna"))) == expected


def test_a_dry_run_and_a_sync_both_report_a_restored_cluster(small_cluster, new_computer, tmp_path):
    laptop = new_computer("laptop", small_cluster.user("anna"))
    laptop.log_in(small_cluster.user("anna"))
    laptop.work(BEFORE)
    laptop.sync()
    small_cluster.back_up(tmp_path / "backups")
    laptop.work(AFTER)
    laptop.sync()
    small_cluster.restore(tmp_path / "backups")
    laptop.log_in(small_cluster.user("anna"))
    plan, output = laptop.run("cairn sync Cairn --dry-run 2>&1"), laptop.sync()
    assert "would upload edited" in plan and "uploaded edited" in output
    assert "restored from a backup" in plan and "restored from a backup" in output


@pytest.mark.parametrize("writer, options, place", [
    ("anna", "", "d"), ("ben", "--remote anna:d", "."), ("ben", "--shared", "Shared*/d*")])
def test_newer_files_wait_if_a_restore_may_have_undone_a_revocation(small_cluster, new_computer, tmp_path, writer, options, place):
    computers = {name: new_computer(name, small_cluster.user(name)) for name in ("anna", "ben", "eve")}
    anna, eve, laptop = computers["anna"], computers["eve"], computers[writer]

    def log_in():
        for name, computer in computers.items():
            computer.log_in(small_cluster.user(name))

    log_in()
    anna.run("cairn mkdir d; cairn share d --with ben,eve --permission write")
    # A share reaches these lists asynchronously.
    eventually(lambda: all("anna:d" in computers[name].run("cairn share list") for name in ("ben", "eve")))
    laptop.run(f"cairn sync Cairn --once {options}")
    small_cluster.back_up(tmp_path / "backups")
    anna.run("cairn share d --revoke eve")
    laptop.work(f"cd {place}; echo new > secret")
    laptop.run("cairn sync Cairn --once")
    small_cluster.restore(tmp_path / "backups")
    log_in()
    for _ in range(2):
        output = laptop.run("cairn sync Cairn --once", check=False)
        assert "secret" not in eve.run("cairn ls anna:d")
        assert "cairn sync confirm" in output and laptop.status()["stop"] == "server_restored"
    anna.run("cairn share d --revoke eve")
    laptop.run("cairn sync confirm Cairn")
    assert "secret" in anna.run("cairn ls d")


def test_a_held_edit_does_not_block_a_share_that_a_restore_brings_back(small_cluster, new_computer, tmp_path):
    anna, ben = computers = [new_computer(name, small_cluster.user(name)) for name in ("anna", "ben")]
    for computer in computers:
        computer.log_in(small_cluster.user(computer.name))
    anna.run("mkdir d; echo old | tee d/a d/b; cairn put -r d /; cairn share d --with ben --permission write")
    eventually(lambda: "anna" in ben.run("cairn share list"))
    ben.run("cairn sync Cairn --once --shared")
    small_cluster.back_up(tmp_path / "backups")
    ben.work("cd Shared*/d; echo new > a")
    anna.run("cairn share d --revoke ben")
    assert "its share ended" in ben.run("! cairn sync Cairn --once")
    small_cluster.restore(tmp_path / "backups")
    ben.log_in(small_cluster.user("ben"))
    ben.run("! cairn sync Cairn --once")
    assert sorted(ben.files().values()) == ["new", "old", "old"]


@needs("FUSE")
def test_a_mount_stays_readable_while_it_waits_after_a_restore(small_cluster, new_computer, tmp_path):
    laptop = new_computer("laptop", small_cluster.user("anna"))
    laptop.log_in(small_cluster.user("anna"))
    laptop.environment["REMOTE"] = "/"
    laptop.run("seq 100000 > unread; cairn put unread /; cairn mkdir d; cairn link d")
    small_cluster.back_up(tmp_path / "backups")
    laptop.mount()
    laptop.run("echo new > m/d/secret")
    laptop.settle()
    small_cluster.restore(tmp_path / "backups")
    laptop.log_in(small_cluster.user("anna"))
    assert "cairn sync confirm" in laptop.run("! cairn sync status --wait m")
    assert "secret" not in laptop.run("cmp unread m/unread; cairn ls d")
    assert "secret" in laptop.run("cairn sync confirm m > /dev/null; cairn ls d")


@needs("FUSE")
def test_a_mount_uploads_what_a_restored_cluster_lacks(small_cluster, new_computer, tmp_path):
    laptop, desktop = [new_computer(name, small_cluster.user("anna")) for name in ("laptop", "desktop")]
    laptop.log_in(small_cluster.user("anna"))
    desktop.work(BEFORE)
    desktop.sync()
    small_cluster.back_up(tmp_path / "backups")
    desktop.work("echo elsewhere > unread")
    desktop.sync()
    laptop.mount()
    laptop.run(f"cd m; {AFTER}")
    laptop.settle()
    small_cluster.restore(tmp_path / "backups")
    for computer in laptop, desktop:
        computer.log_in(small_cluster.user("anna"))
    assert "lost a version of unread" in laptop.run("cairn sync status --wait m")
    assert "No such file" in laptop.run("! cat m/unread")
    desktop.sync()
    assert desktop.files() == REJOINED | {"unread": "elsewhere"}
    laptop.settle()
    assert laptop.run("ls m; cat m/unread m/edited").split() == [*sorted(desktop.files()), "elsewhere", "new"]
