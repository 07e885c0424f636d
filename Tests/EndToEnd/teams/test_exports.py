"""Takeouts and the exports of holds, judged by the Library of Congress's validator."""

import http.client
import io
import json
import os
import subprocess
import sys
import zipfile

import pytest

from harness.cluster import PORT, TLS
from harness.machine import CAIRN
from teams.members import Member, admin_command, unique

ODD_NAMES = ["100%0A", "line\nbreak", "line_break", "end ", "$HOME", "a\\b", "ü\u2028", "x" * 255, ".cairn-partial-1"]


def validated(bag):
    """Returns a valid bag's files, by their paths below `data`."""
    run = subprocess.run([sys.executable, "-m", "bagit", "--validate", bag], capture_output=True, text=True)
    assert run.returncode == 0, run.stderr
    data = bag / "data"
    return {str(path.relative_to(data)): path.read_bytes() for path in data.rglob("*") if path.is_file()}


def contents(files):
    return {path: content for path, content in files.items() if not path.endswith(".json")}


@pytest.mark.smoke
def test_a_takeout_has_everything_both_as_a_folder_and_as_an_archive(anna, ben, tmp_path):
    folder, large = anna.create_folder("Docs"), os.urandom(100_000)
    anna.create_folder("Empty")
    file = anna.put(folder, "plan.txt", b"draft")
    anna.put(folder, "plan.txt", large)
    anna.put(folder, "nothing", b"")
    anna.put_many(anna.create_folder("Odd"), {name: name.encode() for name in ODD_NAMES})
    anna.api("DELETE", f"files/{anna.put(folder, 'old.txt', b'trashed')}")
    anna.api("DELETE", f"files/{anna.put(folder, 'gone.txt', b'deleted')}?permanent=true")
    anna.api("POST", f"files/{file}/comments", {"text": "Agreed"})
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name]})

    bag = tmp_path / "bag"
    anna.cairn("account", "export", bag, "--dry-run")
    assert not bag.exists()
    anna.cairn("account", "export", bag)
    files = validated(bag)
    assert files["files/Docs/plan.txt"] == large and files[f"versions/{file} v1 plan.txt"] == b"draft"
    assert files["trash/Docs/old.txt"] == b"trashed" and (bag / "data/files/Empty").is_dir()
    assert sorted(contents(files).values()) == sorted([large, b"draft", b"", b"trashed", *map(str.encode, ODD_NAMES)])
    assert [comment["text"] for comment in json.loads(files["comments.json"])] == ["Agreed"]
    assert [len(json.loads(files[f"{name}.json"])) for name in ("shares", "audit", "problems")] == [1, 2, 0]
    assert "takeout" in admin_command("audit", "list", "--drive", anna.name)
    assert "isn't empty" in anna.cairn("account", "export", bag, fails=True)

    zipfile.ZipFile(io.BytesIO(anna.api("GET", "takeout"))).extractall(tmp_path / "zip")
    (unpacked,) = (tmp_path / "zip").iterdir()
    assert contents(validated(unpacked)) == contents(files)


def test_an_interrupted_takeout_is_no_bag_and_resumes(anna, tmp_path):
    first = anna.put("root", "first", b"first")
    anna.put_many("root", {f"{number}": b"%d" % number for number in range(600)})
    run = subprocess.Popen([CAIRN, "account", "export", tmp_path], env=anna.environment)
    while not (tmp_path / "data/files/1").exists():
        assert run.poll() is None
    run.kill()
    run.wait()
    assert not (tmp_path / "bagit.txt").exists()
    anna.api("PATCH", f"files/{first}", {"name": "renamed"})
    (tmp_path / "data/files/0").write_bytes(b"x")
    kept = (tmp_path / "data/files/1").stat().st_ino
    anna.cairn("account", "export", tmp_path)
    files = contents(validated(tmp_path))
    assert len(files) == 601 and files["files/0"] == b"0" and files["files/renamed"] == b"first"
    assert (tmp_path / "data/files/1").stat().st_ino == kept


def test_the_export_of_a_hold_has_deleted_files_and_lists_unsearched_ones(anna, team, tmp_path):
    auditor = Member()
    admin_command("user", "set", auditor.name, "--auditor")
    case, binary = unique("case"), b"\0\1\2" * 10_000
    folder = anna.create_folder("Deals")
    memo = anna.put(folder, "memo.txt", b"The ACME merger")
    anna.put(folder, "memo.txt", b"nothing here")
    anna.put("root", "lunch.txt", b"acme soup")
    anna.put("root", "scan.bin", binary, "application/octet-stream")
    anna.put(team["root_folder_id"], "acme.html", b"<mergers@example.org>Hello")
    for name in (anna.name, f"team:{team['name']}"):
        auditor.api("POST", "holds", {"case": case, "name": name})
    anna.api("DELETE", f"files/{folder}?permanent=true")

    own = f"drives/{anna.name}"
    matches = {
        f"{own}/deleted/Deals/memo.txt": b"nothing here", f"{own}/versions/{memo} v1 memo.txt": b"The ACME merger",
        f"drives/team {team['name']}/files/acme.html": b"<mergers@example.org>Hello"}
    auditor.cairn("admin", "hold", "export", case, "--to", tmp_path / "all")
    assert contents(validated(tmp_path / "all")) == matches | {
        f"{own}/files/lunch.txt": b"acme soup", f"{own}/files/scan.bin": binary}
    auditor.cairn("admin", "hold", "export", case, "--query", "merger acme", "--to", tmp_path / "some")
    files = validated(tmp_path / "some")
    assert contents(files) == matches and b"lunch" not in files[f"{own}/items.json"]
    assert [version["name"] for version in json.loads(files[f"{own}/unsearched.json"])] == ["scan.bin"]

    anna.cairn("admin", "hold", "export", case, "--to", tmp_path / "forbidden", fails=True)
    anna.cairn("account", "export", tmp_path / "own")
    assert not any(b"merger" in text or auditor.name.encode() in text for text in validated(tmp_path / "own").values())


def test_containment_ends_a_running_takeout(anna):
    for number in range(8):
        anna.put("root", f"{number}.bin", os.urandom(4 << 20), "application/octet-stream")
    connection = http.client.HTTPSConnection("127.0.0.1", PORT + 10, context=TLS, timeout=60)
    connection.request("GET", "/api/v1/takeout", headers={"Authorization": f"Bearer {anna.token}"})
    response = connection.getresponse()
    assert response.status == 200
    admin_command("user", "contain", anna.name)
    with pytest.raises((http.client.IncompleteRead, ConnectionError)):
        response.read()
