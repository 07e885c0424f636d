"""The sync engines of the Nextcloud and ownCloud desktop apps."""

import os
import shutil
import time

import pytest

from harness.accounts import MIB, hashes, make_tree
from harness.machine import needs
from harness.waiting import eventually

NEXTCLOUD = pytest.param("nextcloudcmd", marks=needs("nextcloudcmd"))
OWNCLOUD = pytest.param("owncloudcmd", marks=needs("owncloudcmd"))
both_apps = pytest.mark.parametrize("program", [NEXTCLOUD, OWNCLOUD])


def backdate(folder):
    """The apps postpone a file that was changed in the last two seconds."""
    for path in hashes(folder):
        if (folder / path).stat().st_mtime > time.time() - 5:
            backdate.count += 1
            os.utime(folder / path, (time.time() - 3600 + backdate.count,) * 2)
    return folder


backdate.count = 0


def outwait_backoff():
    """For 25 seconds, the apps skip a file whose transfer has failed."""
    time.sleep(26)


def contents(folder, pattern):
    return sorted(path.read_text() for path in folder.glob(pattern))


@pytest.mark.parametrize("program", [
    pytest.param("nextcloudcmd", marks=[needs("nextcloudcmd"), pytest.mark.smoke]), OWNCLOUD])
def test_two_computers_exchange_edits_renames_and_conflicts(anna, gateway, program):
    laptop, desktop = backdate(make_tree(anna.home / "laptop", large=12 * MIB)), anna.home / "desktop"
    sync_laptop, sync_desktop = (anna.syncer(program, gateway.url, folder) for folder in (laptop, desktop))
    sync_laptop()
    sync_desktop()
    assert hashes(desktop) == anna.stored() == hashes(laptop)
    assert (desktop / "large.bin").stat().st_mtime == int((laptop / "large.bin").stat().st_mtime)

    (laptop / "large.bin").rename(laptop / "a/renamed.bin")
    (laptop / "many").rename(laptop / "a/b/many")
    (laptop / "UPPER.txt").write_text("from the laptop")
    (desktop / "UPPER.txt").write_text("from the desktop")
    (desktop / "a/b/c/new.txt").write_text("new")
    shutil.rmtree(desktop / "sub folder ü")
    backdate(laptop), backdate(desktop)
    before = gateway.bytes_up + gateway.bytes_down
    # The second run on the desktop uploads the conflicted copy that the first has made.
    for sync in sync_laptop, sync_desktop, sync_desktop, sync_laptop:
        sync()
    assert gateway.bytes_up + gateway.bytes_down - before < 2 * MIB, "a renamed file was transferred again"
    assert contents(laptop, "UPPER*") == ["from the desktop", "from the laptop"]
    assert hashes(desktop) == anna.stored() == hashes(laptop)
    assert (laptop / "a/b/c/new.txt").exists() and not (laptop / "sub folder ü").exists()


@both_apps
def test_an_interrupted_upload_resumes(anna, gateway, program):
    laptop = backdate(make_tree(anna.home / "laptop", large=60 * MIB, count=0))
    sync = anna.syncer(program, gateway.url, laptop)
    # Otherwise the apps enlarge their pieces on a fast network, and one piece has most of the file.
    fixed_pieces = {"OWNCLOUD_TARGET_CHUNK_UPLOAD_DURATION": "0"}
    gateway.after(45 * MIB, gateway.cut_off)
    sync(check=False, **fixed_pieces)
    assert gateway.is_closed and "large.bin" not in anna.stored()
    gateway.is_closed, before = False, gateway.bytes_up
    outwait_backoff()
    sync(**fixed_pieces)
    assert anna.stored() == hashes(laptop)
    assert gateway.bytes_up - before < 35 * MIB


@both_apps
def test_a_shared_folder_is_synced_with_its_rights(anna, ben, gateway, program):
    editable, readable = ben.create_folder("Plans"), ben.create_folder("Rules")
    ben.put(editable, "plan.txt", b"first")
    ben.put(readable, "rule.txt", b"rule")
    ben.cairn("share", "/Plans", "--with", anna.name, "--permission", "editor")
    ben.cairn("share", "/Rules", "--with", anna.name, "--permission", "viewer")
    eventually(lambda: len(anna.api("GET", "shared-with-me")["items"]) >= 2)
    laptop = anna.home / "laptop"
    shared, sync = laptop / "Shared with me", anna.syncer(program, gateway.url, laptop)
    sync()
    assert contents(shared, "*/*.txt") == ["first", "rule"]
    (shared / "Plans/plan.txt").write_text("second")
    backdate(laptop)
    ben.put(readable, "more.txt", b"more")
    sync()
    assert hashes(shared) == ben.stored()
    assert contents(shared, "*/*.txt") == ["more", "rule", "second"]


@needs("nextcloudcmd")
def test_cairn_sync_and_nextcloud_share_a_folder(anna, gateway):
    native, other = make_tree(anna.home / "native", large=12 * MIB), anna.home / "other"
    sync_other = anna.syncer("nextcloudcmd", gateway.url, other)

    def sync_both():
        for _ in range(2):
            anna.cairn("sync", native, "--remote", "/Team", "--once")
            backdate(other)
            sync_other()
        assert hashes(native) == anna.stored("Team") == hashes(other / "Team")

    backdate(native)
    sync_both()
    (native / "a").rename(native / "moved")
    (native / "UPPER.txt").write_text("native")
    (other / "Team/many").rename(other / "Team/renamed")
    (other / "Team/empty").write_text("other")
    (other / "Team/large.bin").unlink()
    backdate(native)
    sync_both()
    assert sorted(path.name for path in native.glob("[elmr]*")) == ["empty", "moved", "renamed"]
    assert (native / "empty").read_text() == "other"

    (native / "UPPER.txt").write_text("from cairn sync")
    (other / "Team/UPPER.txt").write_text("from the app")
    backdate(native), backdate(other)
    sync_other()
    sync_both()
    assert contents(native, "UPPER*") == ["from cairn sync", "from the app"]


@both_apps
def test_a_file_with_the_time_0_is_downloaded(anna, gateway, program):
    assert anna.dav("PUT", "unpacked.txt", b"text", {"X-OC-Mtime": "0"}).status == 201
    anna.syncer(program, gateway.url, anna.home / "laptop")()
    assert hashes(anna.home / "laptop") == anna.stored()
    assert b"01 Jan 1970 00:00:00" in anna.dav("PROPFIND", "unpacked.txt").body
