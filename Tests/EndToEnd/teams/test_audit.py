"""The audit log of the cluster and all drives."""

import json
import os
import signal
import subprocess
import time

import pytest

from harness.cluster import cluster
from harness.machine import ROOT
from harness.waiting import eventually
from teams.members import admin_command


def audit(*filters):
    return json.loads(admin_command("audit", "--json", *filters))


def downloads(user):
    return sorted(entry["name"] for entry in audit("--user", user.name) if entry["action"] == "downloaded")


@pytest.mark.smoke
def test_the_log_merges_the_cluster_and_the_drives(admin, anna, ben, team):
    own, shared = anna.put("root", "own.txt", b"a"), anna.put(team["root_folder_id"], "team.txt", b"b")
    anna.api("POST", "shares", {"resource_id": own, "share_with": [ben.name]})
    anna.api("PATCH", f"teams/{team['name']}/policies", {"links.max-age": 60})
    anna.api("DELETE", f"files/{shared}?permanent=true")
    entries, drive = audit("--user", anna.name), f"team:{team['name']}"
    assert [(entry["action"], entry["drive"], entry["name"]) for entry in entries[:3]] == [
        ("deleted", drive, "team.txt"), ("policySet", drive, "links.max-age"), ("granted", anna.name, "own.txt")]
    assert entries[-1]["drive"] is None and entries[2]["details"] == f"{ben.name}, viewer"
    assert audit("--file", own) == audit("--drive", anna.name) == [entries[2]]
    assert audit("--user", anna.name, "--until", "1h") == audit("--since", "2099-01-01") == []
    assert audit("--user", anna.name, "--cluster-only") == entries[3:]

    ids, cursor = [], ""
    while cursor is not None:
        page = admin.api("GET", f"admin/audit?user={anna.name}&limit=2&cursor={cursor}")
        ids, cursor = ids + [entry["entry_id"] for entry in page["items"]], page["cursor"]
    assert ids == [entry["id"] for entry in entries]


def test_each_kind_of_download_is_recorded_once(anna, ben, setting):
    folder = anna.create_folder("shared")
    files = {name: anna.put(folder, name, b"content") for name in "before copy dav fetch range zip".split()}
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name]})
    ben.api("GET", f"files/{files['before']}/download")
    setting("audit.reads", "true")
    for first in (1, 2):
        ben.api("GET", f"files/{files['range']}/download", headers={"Range": f"bytes={first}-"})
    ben.api("GET", f"files/zip?ids={files['zip']}")
    ben.api("POST", "files/fetch", {"ranges": [{"id": files["fetch"], "version": 1, "size": 7}]})
    ben.api("POST", f"files/{files['copy']}/copy", {"parent_folder_id": "root"})
    token = anna.api("POST", "me/tokens", {"name": "curl"})["token"]
    subprocess.run(["curl", "-fsk", "-u", f"{anna.name}:{token}", f"{anna.login['CAIRN_URL']}/dav/shared/dav"],
                   check=True, capture_output=True)
    eventually(lambda: downloads(ben) == ["copy", "fetch", "range", "zip"] and downloads(anna) == ["dav"])
    assert anna.api("GET", "records?type=downloads")["items"] == []


def test_follow_prints_each_entry_once_and_a_download_outlasts_a_crash(anna, setting, tmp_path):
    setting("audit.reads", "true")
    first, second = (anna.put("root", name, b"a") for name in ("first", "second"))
    output = tmp_path / "output"
    command = [f"{ROOT}/cluster/local", "cairn", "admin", "audit", "--drive", anna.name, "--follow", "--json"]
    follower = subprocess.Popen(command, stdout=output.open("w"), env=os.environ | cluster.variables, start_new_session=True)
    try:
        anna.api("GET", f"files/{first}/download")
        time.sleep(5)  # a crash may lose the downloads of this time
        cluster.kill_and_restart("1")
        eventually(lambda: not anna.refusal("GET", f"files/{second}/download"))
        eventually(lambda: "second" in output.read_text())
        assert [json.loads(line)["name"] for line in output.read_text().splitlines()] == ["first", "second"]
    finally:
        os.killpg(follower.pid, signal.SIGTERM)
        follower.wait()
