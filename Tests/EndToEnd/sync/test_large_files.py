"""Large files travel in chunks: only the changed ones, only once, and no faster than allowed."""

import hashlib
import json
import signal
import threading
import time

import pytest

from harness.computers import MIB, assert_equal, converge
from harness.waiting import eventually

# The engine trusts the attributes of files from 16 MiB, and has other queues for those from 32 MiB.
CREATE_BIG = "head -c 34M /dev/urandom > big; touch -d '1 hour ago' big"


def overwrite(offset):
    return f"printf changed | dd of=big bs=1 seek={offset} conv=notrunc status=none"


def test_changes_to_a_large_file_transfer_few_chunks(laptop, desktop):
    laptop.work(CREATE_BIG)
    laptop.sync()
    desktop.sync()
    assert desktop.totals() == {}  # Not even a hash is computed.
    for script in [overwrite(20 * MIB), "{ echo inserted; cat big; } > new; mv new big", "cp big copy", "rm big"]:
        laptop.work(script)
        assert laptop.totals().get("uploaded_bytes", 0) <= 9 * MIB
        assert desktop.totals().get("downloaded_bytes", 0) <= 9 * MIB
        assert_equal(laptop, desktop)


@pytest.mark.parametrize("change", [overwrite(0), "rm big"], ids=["edit", "deletion"])
def test_an_edit_of_a_large_file_that_keeps_size_and_time_is_not_lost(laptop, desktop, change):
    laptop.work(CREATE_BIG)
    laptop.sync()
    desktop.sync()
    laptop.work(change)
    laptop.sync()
    desktop.work(f"touch -r big ../time; {overwrite(MIB)}; touch -r ../time big")
    contents = [*laptop.files().values(), *desktop.files().values()]
    assert sorted(converge(desktop, laptop).values()) == sorted(contents)


def test_an_edit_during_the_download_of_a_large_file_is_not_lost(laptop, desktop, proxy):
    def edit_once(path, status, body):
        if path == "files/fetch" and len(contents) == 1:
            desktop.work(f"touch -r big ../time; {overwrite(MIB)}; touch -r ../time big")
            contents.append(desktop.files()["big"])
        return status, body

    laptop.work(CREATE_BIG)
    laptop.sync()
    desktop.sync()
    laptop.work(overwrite(0))
    laptop.sync()
    contents = [laptop.files()["big"]]
    proxy.alter(edit_once)
    assert sorted(converge(desktop, laptop).values()) == sorted(contents)
    assert len(contents) == 2


@pytest.mark.parametrize("direction", ["upload", "download"])
def test_a_killed_transfer_resumes(laptop, desktop, proxy, direction):
    def hold_after_30_mib(method, target, forward):
        if proxy.byte_count < 30 * MIB:
            return forward()
        is_holding.set()
        is_killed.wait()

    is_holding, is_killed = threading.Event(), threading.Event()
    source = desktop if direction == "upload" else laptop
    source.work("head -c 80M /dev/urandom > big")
    files = source.files()
    laptop.sync()
    proxy.fault = hold_after_30_mib
    desktop.start("--once")
    eventually(is_holding.is_set)
    desktop.stop(signal.SIGKILL)
    assert (desktop.folder / "big").exists() == (direction == "upload")
    proxy.fault = None
    is_killed.set()
    # The chunks that were on their way may be transferred again.
    assert 0 < desktop.totals()[f"{direction}ed_bytes"] <= 70 * MIB
    assert converge(laptop, desktop) == files


def test_a_file_with_more_than_one_page_of_chunks_syncs(laptop, desktop, anna):
    laptop.sync()
    # Later versions keep these small chunks, so a file of a few megabytes is enough.
    chunk = bytes(range(256)) * 16
    chunk_hash = hashlib.sha256(chunk).hexdigest()
    upload = anna.api("POST", "files/upload/init", {
        "name": "big", "parent_folder_id": json.loads(laptop.run("cairn file show $REMOTE --json"))["id"],
        "size": 1023 * len(chunk), "chunk_hashes": [chunk_hash] * 1023, "chunk_sizes": [len(chunk)] * 1023})
    anna.api("PUT", f"files/upload/{upload['upload_id']}/chunks/{chunk_hash}", chunk)
    file = anna.api("POST", "files/upload/complete", {"upload_id": upload["upload_id"]})["file_id"]
    laptop.sync()
    laptop.work("head -c 9M /dev/urandom >> big")
    files = laptop.files()
    assert converge(laptop, desktop) == files
    page, count = {"cursor": ""}, 0
    while page["cursor"] is not None:
        page = anna.api("GET", f"files/{file}/chunks?limit=1000" + (page["cursor"] and f"&cursor={page['cursor']}"))
        count += len(page["items"])
    assert count > 1024


@pytest.mark.parametrize("files", [
    "head -c 3000000 /dev/urandom > big", "head -c 3000000 /dev/urandom | split -b 30000"], ids=["large", "small"])
def test_transfers_keep_to_their_limits(laptop, desktop, files):
    laptop.work(files)
    for computer, flag in [(laptop, "--up-limit"), (desktop, "--down-limit")]:
        start = time.monotonic()
        computer.sync(flag, "1500kB/s")
        assert time.monotonic() - start > 1.5
    assert_equal(laptop, desktop)


def test_files_from_put_arrive_whatever_their_chunks(laptop, desktop, remote):
    for size in ["17K", "300K", "4096K", "4097K", "6000K", "9000K"]:
        laptop.work(f"head -c {size} /dev/urandom > {size} && cairn put {size} {remote}/")
    desktop.sync()
    assert desktop.files() == laptop.files()
    assert laptop.totals().get("uploaded_bytes", 0) == 0
