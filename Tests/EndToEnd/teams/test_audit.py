"""The audit log of the cluster and all drives."""

import json
import os
import signal
import subprocess
import time

import pytest

from harness.accounts import Account
from harness.cluster import cluster, create_team
from harness.machine import ROOT
from harness.waiting import eventually
from teams.members import admin_command

PICTURE = b"GIF89a\1\0\1\0\x80\0\0\0\0\0\xff\xff\xff,\0\0\0\0\1\0\1\0\0\2\2D\1\0;"


def audit(*filters):
    return json.loads(admin_command("audit", "list", "--json", *filters))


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
    assert ids == [entry["entry_id"] for entry in entries]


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


def test_copies_over_s3_and_the_previews_of_apps_are_recorded(setting, tmp_path):
    anna = Account(tmp_path)
    name, root = create_team(anna, anna)
    for key in "copy", "part", "within", "large.gif", "small.gif":
        anna.put(root, key, PICTURE, "image/gif")
    s3, bucket = anna.s3(), f"team--{name}"
    s3.create_bucket(Bucket="own")
    setting("audit.reads", "true")
    s3.copy_object(Bucket=bucket, Key="other", CopySource=f"{bucket}/within")
    for key, size in [("small.gif", 64), ("large.gif", 1024)]:
        path = f"/index.php/core/preview.png?file=Shared+with+me/{name}/{key}&x={size}&y={size}"
        assert anna.request("GET", path).status == 200
    s3.copy_object(Bucket="own", Key="a", CopySource=f"{bucket}/copy")
    upload = s3.create_multipart_upload(Bucket="own", Key="b")["UploadId"]
    s3.upload_part_copy(Bucket="own", Key="b", UploadId=upload, PartNumber=1, CopySource=f"{bucket}/part")
    eventually(lambda: downloads(anna) == ["copy", "large.gif", "part"])


def test_follow_prints_each_entry_once_and_a_download_outlasts_a_crash(anna, setting, tmp_path):
    setting("audit.reads", "true")
    first, second = (anna.put("root", name, b"a") for name in ("first", "second"))
    output = tmp_path / "output"
    command = [f"{ROOT}/cluster/local", "cairn", "admin", "audit", "list", "--drive", anna.name, "--follow", "--json"]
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
