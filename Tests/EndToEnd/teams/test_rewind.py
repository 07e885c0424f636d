"""Rewind with real nodes and sync clients. SCALE=1 runs the large tests at their full size."""

import hashlib
import json
import os
import time
from datetime import datetime, timezone

import pytest

from harness.cluster import cluster
from harness.waiting import eventually
from teams.members import admin_command

SCALE = float(os.environ.get("SCALE", "0.01"))


def now():
    time.sleep(0.2)  # The cluster's time can differ a little from this clock.
    moment = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
    time.sleep(0.2)
    return moment


def finished(user, folder, rewind):
    path = f"folders/{folder}/rewind/{rewind['rewind_id']}"
    return eventually(lambda: (found := user.api("GET", path))["state"] == "done" and found, 600)


def files_of(device):
    return [path for path in device.rglob("*") if path.is_file() and ".cairn" not in path.parts]


def hashes(device):
    return {str(path.relative_to(device)): hashlib.sha256(path.read_bytes()).hexdigest() for path in files_of(device)}


@pytest.mark.smoke
def test_the_command_previews_rewinds_and_undoes(anna):
    folder = anna.create_folder("work")
    anna.put(folder, "plan", os.urandom(100_000))
    deleted = anna.put(folder, "deleted", os.urandom(100_000))
    good, past = anna.hashes(folder), now()
    anna.put_many(folder, {"plan": b"encrypted", "ransom": b"pay"})
    anna.api("DELETE", f"files/{deleted}?permanent=true")
    bad = anna.hashes(folder)

    assert "1 reverted, 1 restored, 1 moved to the trash" in anna.cairn("rewind", "work", "--to", past, "--dry-run")
    assert "add --yes" in anna.cairn("rewind", "work", "--to", past, fails=True)
    assert "goes back only to" in anna.cairn("rewind", "work", "--to", "8d", fails=True)
    assert anna.hashes(folder) == bad
    undo = anna.cairn("rewind", "work", "--to", past, "--yes").split()[-1]
    assert anna.hashes(folder) == good
    assert "rewound" in anna.cairn("account", "audit", "list")
    assert undo in anna.cairn("rewind", "work")
    anna.cairn("rewind", "work", "--to", undo, "--yes")
    assert anna.hashes(folder) == bad


def test_the_changes_of_a_disabled_account_are_undone_and_skipped_items_are_listed(anna, ben):
    folder = anna.create_folder("work")
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name], "permission": "write"})
    anna.put_many(folder, {"one": b"1", "two": b"2"})
    past = now()
    ben.put_many(folder, {"one": b"bad", "two": b"bad"})
    anna.put(folder, "two", b"repaired")
    assert ben.refusal("POST", f"folders/{folder}/rewind", {"to": past}) == (403, "forbidden")
    admin_command("user", "disable", ben.name)
    command = "rewind", "work", "--to", past, "--by"
    assert "no user or device" in anna.cairn(*command, "nobody", fails=True)
    items = json.loads(anna.cairn(*command, ben.name, "--dry-run", "--json"))["items"]
    assert {item["path"]: item["skipped"] for item in items} == {"one": None, "two": "changed_by_others"}
    assert "skipped" in anna.cairn(*command, ben.name, "--yes", fails=True)
    assert [item["size"] for item in anna.items(folder)] == [1, 8]


@pytest.mark.parametrize("is_in_place", [True, False], ids=["renamed", "copied"])
def test_one_action_brings_every_device_back_from_ransomware(anna, ben, team, tmp_path, is_in_place):
    remote = f"team:{team['name']}"
    anna.cairn("share", remote, "--with", ben.name, "--permission", "write")
    office, infected, laptop = (tmp_path / name for name in ("office", "infected", "laptop"))
    owners = {office: anna, infected: ben, laptop: ben}

    def sync(*devices, fails=False):
        for device in devices:
            device.mkdir(exist_ok=True)
            owners[device].cairn("sync", device, "--remote", remote, "--device", device.name, "--once", "--quiet", fails=fails)

    for number in range(max(520, int(10_000 * SCALE))):
        path = office / f"project {number % 20}" / f"{number}.dat"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(os.urandom(40_000 if number % 50 == 0 else 500))
    good = hashes(office)
    sync(office, infected, laptop)
    time.sleep(10)  # This pause separates the attack from the upload.

    originals = files_of(infected)
    for path in originals:
        locked = path.with_suffix(".locked")
        content = path.read_bytes().translate(bytes(reversed(range(256))))
        if is_in_place:
            path.rename(locked)
        locked.write_bytes(content)
    for path in originals:
        path.unlink(missing_ok=True)
    (infected / "HOW TO PAY.txt").write_text("Send coins.")
    if not is_in_place:  # The client stops at so many deletions, but malware can confirm them.
        sync(infected, fails=True)
        ben.cairn("sync", "confirm", infected)
    sync(infected, office, laptop)
    assert not set(hashes(office).values()) & set(good.values())

    [alert] = eventually(lambda: [item["alert"] for item in anna.api("GET", "notifications")["items"] if "alert" in item])
    assert (alert["kind"], alert["user"]) == ("mass_change", ben.name)
    eventually(lambda: ben.name in admin_command("alert", "list"))
    # The notification's button sends this request.
    rewind = anna.api("POST", f"folders/{alert['item']}/rewind", {"to": alert["since"], "by": f"user:{alert['user_id']}"})
    assert finished(anna, alert["item"], rewind)["skipped"] == 0
    sync(*owners)
    for device in owners:
        assert hashes(device) == good


@pytest.mark.parametrize("kills", ["", "123"], ids=["budget", "kills"])
def test_overwritten_files_are_rewound(anna, kills):
    """The budget is a minute for 100,000 files."""
    folder = anna.create_folder("many")
    names = [f"{number:06}.dat" for number in range(3_000 if kills else int(100_000 * SCALE))]
    anna.put_many(folder, {name: name.encode() for name in names})
    past = now()
    anna.put_many(folder, {name: os.urandom(32) for name in names})
    start = time.monotonic()
    rewind = anna.api("POST", f"folders/{folder}/rewind", {"to": past})
    for node in kills:
        cluster.kill_and_restart(node)
    assert finished(anna, folder, rewind)["done"] == len(names)
    seconds = time.monotonic() - start
    print(f"rewound {len(names)} files in {seconds:.1f} s")
    assert [(item["size"], item["version"]) for item in anna.items(folder)] == [(10, 3)] * len(names)
    assert kills or seconds < 60
