"""An item that can't be synced is reported with a remedy, while the other items sync."""

import os

import pytest

from harness.cluster import set_quota
from harness.computers import converge
from harness.machine import mount_disk
from harness.waiting import eventually


def test_a_download_that_does_not_fit_the_disk_keeps_the_old_file(laptop, desktop):
    mount_disk(desktop.folder, "2M")
    laptop.work("echo old > big")
    converge(laptop, desktop)
    laptop.work("head -c 3000000 /dev/urandom > big; echo small > small")
    laptop.sync()
    desktop.work("echo mine > mine")
    assert "Free space on this disk" in desktop.sync(code=1)
    assert desktop.problems().keys() == {"big"}
    assert desktop.files() == {"big": "old", "small": "small", "mine": "mine"}
    desktop.run("mount -o remount,size=10M Cairn")
    expected = laptop.files() | {"mine": "mine"}
    assert converge(desktop, laptop) == expected


def test_a_disk_without_a_free_byte_still_uploads(laptop, desktop):
    mount_disk(desktop.folder, "1M")
    laptop.work("echo old > a")
    converge(laptop, desktop)
    laptop.work("echo new > a; echo b > b")
    laptop.sync()
    desktop.work("! cat /dev/urandom > filler")
    assert "Free space on this disk" in desktop.sync(code=1)
    assert desktop.files().keys() == {"a", "filler"} and desktop.has("a", "old")
    laptop.sync()
    assert laptop.files()["filler"] == desktop.files()["filler"]
    desktop.work("rm filler")
    assert converge(desktop, laptop) == {"a": "new", "b": "b"}


def test_a_full_disk_for_the_state_is_a_stop(laptop, desktop):
    mount_disk(desktop.state, "2M")
    laptop.work("echo old > a; echo gone > gone")
    converge(laptop, desktop)
    laptop.work("echo new > a")
    laptop.sync()
    desktop.work("echo b > b; rm gone")
    desktop.run(f"! cat /dev/zero > {desktop.state}/filler")
    assert "free some space" in desktop.sync(code=1).lower()
    (desktop.state / "filler").unlink()
    assert converge(desktop, laptop) == {"a": "new", "b": "b"}


def test_a_file_beyond_the_quota_stays_local(new_computer, new_user):
    laptop, desktop = new_computer("laptop", new_user), new_computer("desktop", new_user)
    set_quota(new_user, 1_000_000)
    laptop.work("head -c 2000000 /dev/urandom > big; echo small > small")
    files = laptop.files()
    assert laptop.sync(code=1).count("ask for a larger quota") == 1
    assert laptop.problems().keys() == {"big"}
    desktop.sync()
    assert desktop.files() == {"small": "small"}
    set_quota(new_user, 10_000_000)
    assert converge(laptop, desktop) == files


@pytest.fixture
def guest(laptop, new_computer, new_user, remote):
    """The computer of another user, who may edit the laptop's folder."""
    laptop.work("for name in edited deleted moved; do echo $name > $name; done")
    laptop.sync()
    laptop.run(f"cairn share $REMOTE --with {new_user.name} --permission write")
    guest = new_computer("guest", new_user, f"anna:{remote[1:]}")
    eventually(lambda: remote[1:] in guest.run("cairn share list"))  # A share reaches this list asynchronously.
    guest.sync()
    return guest


def test_changes_without_write_access_stay_local(laptop, guest, new_user):
    laptop.run(f"cairn share $REMOTE --with {new_user.name} --permission read")
    guest.work("echo x > edited; rm deleted; mv moved there; echo new > new")
    laptop.work("echo other > other")
    laptop.sync()
    owned, held = laptop.files(), {"edited (guest)": "x", "new": "new"}
    assert "read-only for you" in guest.sync(code=1)
    laptop.sync()
    assert (laptop.files(), guest.files()) == (owned, owned | held)
    laptop.run(f"cairn share $REMOTE --with {new_user.name} --permission write")
    guest.work("cairn sync confirm .")
    assert converge(guest, laptop) == owned | held


def test_the_end_of_a_share_keeps_the_local_files(laptop, guest, new_user):
    guest.watch()
    laptop.run(f"cairn share $REMOTE --revoke {new_user.name}")
    eventually(lambda: guest.status()["stop"] == "remote_folder_gone")
    assert "no longer shared with you" in guest.run("cairn sync status")
    assert guest.files() == laptop.files()
    guest.work("echo new > new")
    laptop.run(f"cairn share $REMOTE --with {new_user.name} --permission write")
    guest.settle()
    laptop.sync()
    assert laptop.files().keys() == {"edited", "deleted", "moved", "new"}


def test_unreadable_items_are_no_deletions(laptop, desktop):
    desktop.drop_privileges()
    desktop.work("mkdir d; echo a > d/a; echo old > edited")
    converge(desktop, laptop)
    desktop.work("echo new | tee edited created other; chmod 000 d edited created")
    assert "Give your user access" in desktop.sync(code=1)
    assert desktop.problems().keys() == {"d", "edited", "created"}
    laptop.sync()
    laptop.work("chmod -R u+rwX .")
    assert laptop.files() == {"d/a": "a", "edited": "old", "other": "new"}
    desktop.work("chmod 755 d; chmod 644 edited created")
    assert converge(desktop, laptop) == {"d/a": "a", "edited": "new", "created": "new", "other": "new"}


def test_a_file_of_another_user_is_not_taken_for_open(laptop, desktop):
    desktop.drop_privileges()
    (desktop.folder / "foreign").write_text("new")  # The kernel tells only its owner whether it has a writer.
    desktop.sync()
    laptop.sync()
    assert laptop.files() == {"foreign": "new"}


def test_changes_arrive_in_a_read_only_folder(laptop, desktop):
    laptop.drop_privileges()
    desktop.drop_privileges()
    laptop.work("mkdir d; echo a > d/a; echo b > d/b; chmod -R a-w d")
    converge(laptop, desktop)
    laptop.work("chmod -R u+w d; echo x > d/a; mv d/b d/c; chmod -R a-w d")
    assert converge(laptop, desktop) == {"d/a": "x", "d/c": "b"}
    assert desktop.work("stat -c %a d d/a") == "555\n444"


def test_a_name_that_the_server_refuses_is_reported(laptop, desktop):
    (laptop.folder / os.fsdecode(b"caf\xe9")).write_text("x")
    laptop.work("echo a > a")
    assert "Rename" in laptop.sync(code=1)
    desktop.sync()
    assert desktop.files() == {"a": "a"} and len(laptop.files()) == 2
