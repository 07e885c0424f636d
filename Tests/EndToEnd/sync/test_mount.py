"""`cairn mount` with the real kernel.

Only child processes with a time limit touch a mount, so a mount that hangs fails its test.
"""

import contextlib
import json
import signal
import subprocess
import time

import pytest

from harness.cluster import cluster
from harness.machine import mount_disk, needs
from harness.proxy import Response
from harness.waiting import SECONDS_MAX, eventually

pytestmark = needs("FUSE")


@pytest.fixture
def computer(laptop):
    laptop.run("cairn mkdir $REMOTE")
    return laptop


@contextlib.contextmanager
def frozen_cluster():
    try:
        for node in "123":
            cluster.run("pause", node)
        yield
    finally:
        for node in "123":
            cluster.run("resume", node)


@pytest.mark.smoke
def test_files_are_fetched_when_read_and_uploaded_after_close(computer):
    computer.run("head -c 3000000 /dev/urandom > big; cairn put big $REMOTE")
    computer.mount()
    assert computer.run("ls -A m; stat -c %s m/big") == "big\n3000000"
    assert computer.cached_byte_count() <= 4096  # The sync engine has one small file there.
    computer.run("dd if=m/big of=/dev/null bs=4096 skip=500 count=1")
    assert 4096 < computer.cached_byte_count() <= 65536
    computer.run("echo end | tee -a big >> m/big; cmp big m/big")
    computer.settle()
    computer.run("cairn get $REMOTE/big copy; cmp big copy")
    assert computer.stop() == 0
    assert not computer.is_mounted()


@pytest.mark.smoke
def test_a_first_mount_shows_whole_folders_before_the_drive_is_listed(desktop, proxy):
    desktop.run("mkdir -p t/a/b t/c t/k/d; seq 3 | tee t/k/d/kept t/top t/a/b/{1..40} t/c/x; cairn put t/. $REMOTE")

    def delay_listing(method, target, forward):
        """Lists the whole tree in pages without end."""
        if "sync/tree" not in target or "shallow" in target:
            return forward()
        time.sleep(0.05)
        return Response(200, json.dumps({"items": [], "next_page": str(time.time()), "cursor": "x"}).encode())

    proxy.fault = delay_listing
    desktop.mount()
    assert desktop.run("ls m; ls m/a/b | wc -l; echo new > m/a/new").split() == ["a", "c", "k", "top", "40"]
    assert "not empty" in desktop.run("! rmdir m/c")
    desktop.run("cairn mount keep m/k always")
    # Small files that are read in turn come together.
    proxy.requests.clear()
    assert desktop.run("cat m/a/b/* | wc -l") == "120"
    assert sum("files/fetch" in target for _, target in proxy.requests) <= 5

    # After an interruption, a folder is whole or fails.
    desktop.stop(signal.SIGKILL)
    desktop.run("echo later > later; cairn put later $REMOTE/c")
    proxy.fault = lambda *_: Response(502)
    desktop.mount()
    assert "Input/output error" in desktop.run("! ls m/c")
    assert desktop.run("cat m/a/new; stat -c %s m/k/d/kept").split() == ["new", "6"]
    proxy.fault = None
    eventually(lambda: desktop.run("ls m/c", check=False).split() == ["later", "x"])
    desktop.settle()
    assert desktop.run("cairn cat $REMOTE/a/new") == "new" and not list(desktop.state.glob("**/filling"))


def test_an_empty_mount_works_offline_after_its_first_sync(desktop, proxy):
    desktop.mount()
    desktop.settle()
    assert desktop.stop() == 0
    proxy.fault = lambda *_: Response(502)
    desktop.mount()
    assert desktop.run("touch m/x; ls m") == "x"


def test_remote_changes_replace_what_the_kernel_has_cached(computer):
    computer.run("echo old | tee a gone moved; cairn put a gone moved $REMOTE")
    computer.mount()
    output = computer.run("""
        ls -l m > /dev/null; test ! -e m/new; exec 3< m/a
        echo newer | tee a new > /dev/null
        { cairn put --overwrite a new $REMOTE; cairn rm $REMOTE/gone
          cairn mv $REMOTE/moved $REMOTE/there; cairn sync status --wait m; } &> /dev/null
        cat - m/a m/new m/there <&3; ls m; test ! -e m/gone""")
    assert output.split() == ["old", "newer", "newer", "old", "a", "new", "there"]


def test_offline_work_survives_a_kill_and_missing_content_is_an_error(computer):
    computer.run("echo text | tee kept missing; cairn put kept missing $REMOTE")
    computer.mount()
    computer.run("cairn mount keep m/kept always")
    with frozen_cluster():
        # The kernel tells a mount of the last `close` only after that call has returned.
        computer.run("mkdir m/d; echo unsynced > m/d/a; sleep 1")
        computer.stop(signal.SIGKILL)
        computer.mount()
        assert computer.run("cat m/kept m/d/a") == "text\nunsynced"
        start = time.monotonic()
        assert "Input/output error" in computer.run("! cat m/missing")
        assert time.monotonic() - start < 10
    computer.settle()
    assert computer.run("cairn get $REMOTE/d/a a &> /dev/null; cat a m/missing") == "unsynced\ntext"


def test_a_file_is_uploaded_only_after_it_is_closed(computer):
    computer.mount("--upload-delay", "500ms")
    output = computer.run("""
        exec 3> m/open; echo one >&3; chmod 600 m/open
        cairn sync status --wait m |& grep -o 'open for writing' || true
        cairn ls $REMOTE; echo two >&3; exec 3>&-
        { cairn sync status --wait m; cairn get $REMOTE/open copy; } &> /dev/null; cat copy""")
    assert output == "open for writing\none\ntwo"


def test_concurrent_edits_keep_both_files(computer):
    computer.run("echo base > a; cairn put a $REMOTE")
    computer.mount()
    computer.run("""
        cairn sync pause m; echo mine > m/a
        echo theirs > a; cairn put --overwrite a $REMOTE; cairn sync resume m""")
    computer.settle()
    assert computer.run("cat m/* | sort") == "mine\ntheirs"
    assert "conflicted copy" in computer.run("cairn sync conflicts")


def test_the_cache_stays_small_and_online_files_leave_it(computer):
    computer.run("head -c 40000000 /dev/urandom > big; cairn put big $REMOTE")
    computer.mount("--cache", "10MB")
    computer.run("cmp big m/big")
    eventually(lambda: computer.cached_byte_count() < 11_000_000)
    computer.run("cairn mount keep m online; cmp big m/big")
    eventually(lambda: computer.cached_byte_count() < 65536)


def test_an_unmount_uploads_the_last_changes(computer):
    computer.mount()
    computer.run("echo last > m/a; fusermount3 -u m")
    assert computer.process.wait(30) == 0
    assert computer.run("cairn get $REMOTE/a a &> /dev/null; cat a") == "last"


def test_unusable_folders_are_refused_with_a_reason(computer):
    assert "is not empty" in computer.run("! cairn mount bin")
    assert "is not in a mount" in computer.run("! cairn mount keep bin always")
    computer.mount()
    assert "is already mounted" in computer.run("! cairn mount m")
    assert "not permitted" in computer.run("touch m/a; ! ln m/a m/b")


@needs("git")
def test_a_git_repository_is_intact_after_it_was_evicted(computer):
    computer.mount()
    computer.run("""
        git config --global user.name Anna; git config --global user.email anna@example.org
        git init -q source; (cd source; seq 3000 | split -l 100; git add .; git commit -qm one)
        git clone -q source m/clone; cd m/clone; echo two >> xaa; git commit -qam two; git gc -q""")
    computer.settle()
    computer.run("cairn mount keep m online")
    assert computer.run("cd m/clone; git fsck --full; git status --short") == ""
    computer.run("cairn get $REMOTE/clone copy; git -C copy/clone fsck --full")


@needs("rsync")
def test_rsync_finds_nothing_to_do_after_a_copy(computer):
    computer.mount()
    computer.run("""
        mkdir -p source/d/empty; cd source; seq 3000 | split -l 100; chmod 750 xaa; ln -s xaa link
        touch -d '2001-02-03 04:05:06.789' xab; rsync -a ./ ../m/copy/""")
    computer.settle()
    computer.run("cairn mount keep m online")
    assert computer.run("rsync -aicO --delete source/ m/copy/") == ""


@needs("sqlite3")
@pytest.mark.parametrize("journal", ["delete", "wal"])
def test_a_database_can_be_changed_after_it_was_evicted(computer, journal):
    computer.mount()
    computer.run(f"cairn mount keep m online; sqlite3 m/db 'PRAGMA journal_mode = {journal}; CREATE TABLE t(x)'")
    for _ in range(2):
        computer.run("sqlite3 m/db 'INSERT INTO t SELECT randomblob(500) FROM generate_series(1, 2000)'")
        computer.settle()
    assert computer.run("sqlite3 m/db 'PRAGMA integrity_check; SELECT count(*) FROM t'") == "ok\n4000"


@needs("fio")
@pytest.mark.parametrize("engine", ["psync", "mmap"])
def test_fio_verifies_random_writes_after_they_were_evicted(computer, engine):
    computer.mount()
    fio = f"fio --name=f --directory=m --size=4m --rw=randwrite --ioengine={engine} --verify=sha256"
    computer.run(fio)
    computer.settle()
    computer.run("cairn mount keep m online")
    eventually(lambda: computer.cached_byte_count() < 65536)
    computer.run(f"{fio} --verify_only")


def test_a_placeholder_that_stops_syncing_gets_its_content(computer):
    computer.run("""
        mkdir d; for name in moved rotated d/inner old.log; do echo $name > $name; done
        cairn put moved rotated d old.log $REMOTE""")
    computer.mount()
    computer.run("printf '*.log\\nprivate/\\n' > m/.cairnignore; mkdir m/private")
    computer.settle()
    computer.run("""
        mv m/moved m/moved.log; mv m/d m/private; mv m/rotated m/rotated.log; echo new > m/rotated
        cairn rm $REMOTE/old.log""")
    computer.settle()
    assert computer.run("cairn ls $REMOTE").split() == [".cairnignore", "rotated"]
    eventually(lambda: '"unsynced":4' in computer.run("cairn mount keep m --json").replace(" ", ""))
    computer.run("cairn mount keep m online")
    assert computer.run("cairn mount keep m/rotated") == "online"
    with frozen_cluster():
        output = computer.run("cd m; cat moved.log rotated.log private/d/inner old.log")
    assert output.split() == ["moved", "rotated", "d/inner", "old.log"]


def test_an_unmounted_folder_shows_its_changes_and_is_forgotten_only_without_any(computer):
    computer.mount()
    computer.run("cairn sync pause m; echo x > m/unsent")
    assert computer.stop() == 0
    status = computer.run("cairn sync status m")
    assert "waiting to upload unsent" in status and "`cairn mount " in status
    assert "aren't uploaded" in computer.run("! cairn sync forget m")
    computer.mount()
    computer.run("cairn sync resume m")
    computer.settle()
    assert computer.stop() == 0
    assert "`cairn mount " in computer.run("cairn sync forget m")
    assert computer.run("cairn cat $REMOTE/unsent") == "x"


def test_a_small_disk_is_never_filled_and_a_full_one_is_freed(computer):
    mount_disk(computer.state, "30M")
    computer.run("""
        head -c 40000000 /dev/urandom > big; head -c 9000000 big > small; cairn put big small $REMOTE""")
    computer.mount()
    assert "No space" in computer.run("! echo x >> m/big")
    assert computer.cached_byte_count() < 65536
    computer.run("cmp big m/big")
    assert "No space" in computer.run("! cat big > m/new")
    assert int(computer.run(f"df --output=avail {computer.state} | tail -1")) > 500
    computer.run("rm m/new")
    eventually(lambda: computer.cached_byte_count() < 65536)
    computer.run("cairn mount keep m/small always")
    computer.stop(signal.SIGKILL)
    computer.run(f"! cat big > {computer.state}/filler")
    computer.mount()
    computer.run("cairn mount keep m/small online")
    eventually(lambda: computer.cached_byte_count() < 65536)
    computer.run("echo new > m/a")
    computer.settle()


@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL])
def test_a_save_that_is_cut_off_becomes_a_copy(computer, how):
    computer.run("echo whole > a; cairn put a $REMOTE")
    computer.mount()
    writer = computer.spawn(["bash", "-c", "exec 3> m/a; echo half >&3; echo; exec sleep 60"], stdout=subprocess.PIPE)
    try:
        writer.stdout.readline()
        computer.stop(how)
    finally:
        writer.kill()
        writer.wait(SECONDS_MAX)
    computer.mount()
    computer.settle()
    assert computer.run("cairn cat $REMOTE/a; cat m/a m/a?*") == "whole\nwhole\nhalf"


def test_keep_survives_a_save_that_renames_the_original(computer):
    computer.mount()
    computer.run("echo old > m/a; cairn mount keep m/a always; mv m/a m/a~; echo new > m/a; rm m/a~")
    eventually(lambda: computer.run("cairn mount keep m/a") == "always")


def test_a_viewer_cannot_change_anything(anna, new_user, new_computer):
    folder = anna.create_folder(new_user.name)
    anna.put(folder, "a", b"text")
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [new_user.name], "permission": "read"})
    viewer = new_computer("viewer", new_user, f"anna:{new_user.name}")
    eventually(lambda: new_user.name in viewer.run("cairn share list"))
    viewer.run("echo only > mine")
    viewer.mount()
    for script in ("mv mine m", "rm -f m/a", "echo x >> m/a", "mv m/a m/b", "mkdir m/d", "chmod +x m/a"):
        assert "Permission denied" in viewer.run(f"! {script}")
    assert viewer.run("cat mine m/*") == "only\ntext"
