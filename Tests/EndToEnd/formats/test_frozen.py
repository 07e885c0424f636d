"""What an earlier build has written opens with the same contents, and no format changes without a new version.

`frozen/VERSION` has a node's folder, its backups, a sync client's folder and state, and what users saw in them.
After you have raised the format version, `FREEZE_FORMAT=1 make test ONLY=formats` writes the new version's folder.
`FrozenFormatTests` replays the log of these backups. The keys and passwords in them open nothing else.
"""

import hashlib
import json
import os
import random
import re
import shutil
import subprocess
import tarfile
from pathlib import Path

import pytest

from harness.cluster import Cluster
from harness.machine import CAIRN, FOLDER, ROOT
from harness.waiting import eventually

FROZEN = Path(__file__).with_name("frozen")
VERSION = re.search(r"current: UInt32 = (\d+)", (ROOT / "Sources/Base/Schema/FormatVersion.swift").read_text())[1]
# A frozen node finds that its clock has jumped.
OLD_NODE = {"LOCAL_HEALTH": "ready|degraded"}

pytestmark = pytest.mark.smoke
each_version = pytest.mark.parametrize("version", sorted({VERSION, *(path.name for path in FROZEN.glob("*"))}))


def digest(content):
    return hashlib.sha256(content).hexdigest()[:16]


def schema():
    """Returns a digest of each file of the schema. Comments count only with the limits that they set."""
    def meaning(text):
        def limits(comment):
            return " ".join(re.findall(r"(?:At most|Exactly) \d[^.]*", " ".join(comment[0].replace("//", "").split())))
        return " ".join(re.sub(r"(//.*\n *)+", lambda comment: f"{limits(comment)} ", text).split())

    paths = sorted((ROOT / "Sources/Base/Schema/Proto").glob("*.proto"))
    return {path.name: digest(meaning(path.read_text()).encode()) for path in paths if path.stem != "example"}


def api_fields(path):
    """Maps each operation, and each field below it, to its types and to whether it is required."""
    api, fields = json.loads(path.read_text()), {}

    def visit(name, value, is_required=False):
        types, _ = fields.setdefault(name, (set(), is_required))
        types |= {value.get("type"), "null" if value.get("nullable") else None} - {None}
        for inner in value.get("anyOf", []):
            visit(name, inner)
        if "$ref" in value and len(name) < 10:
            visit(name, api["components"]["schemas"][value["$ref"].split("/")[-1]])
        for field, inner in value.get("properties", {}).items():
            visit((*name, field), inner, field in value.get("required", []))
        if "items" in value:
            visit((*name, "[]"), value["items"])

    for route, methods in api["paths"].items():
        for method, operation in methods.items():
            name = f"{method.upper()} {route}"
            visit((name, "input"), {})
            for parameter in operation["parameters"]:
                visit((name, "input", f"?{parameter['name']}"), parameter["schema"], parameter.get("required", False))
            for part, message in [("input", operation.get("requestBody", {})), *operation["responses"].items()]:
                for body in message.get("content", {}).values():
                    visit((name, part), body.get("schema", {}))
    return fields


def breaking_changes(old, new):
    for name in sorted({*old, *new}):
        if name not in new:
            is_broken = True
        elif name not in old:
            is_broken = name[1] == "input" and new[name][1] and name[:-1] in old
        else:
            # A server may accept more than before, and promise more.
            narrow, wide = (old[name], new[name]) if name[1] == "input" else (new[name], old[name])
            is_broken = not narrow[0] <= wide[0] or wide[1] > narrow[1]
        if is_broken:
            yield " ".join(name)


class Laptop:
    def __init__(self, home, user):
        self.folder, self.state = home / "synced", home / "state"
        self.variables = user.login | {"HOME": str(home), "XDG_STATE_HOME": str(self.state)}

    def cairn(self, *words):
        run = subprocess.run([CAIRN, *map(str, words)], env=self.variables, capture_output=True, text=True)
        assert run.returncode == 0, run.stdout + run.stderr
        return run.stdout

    def relocate(self, path, gateway):
        """The state names the folder's path and the server's port, which differ in each run."""
        state, = (self.state / "cairn/sync").iterdir()
        pairing = json.loads((state / "pairing.json").read_text())
        (state / "pairing.json").write_text(json.dumps(pairing | {"path": path, "gateway": gateway}))
        state.rename(state.with_name(digest(path.encode())))


def fill(cluster, home, archive):
    """Works after a full backup, so that the log has many kinds of commands. Returns each user's requests."""
    for name in "trash.time", "versions.time":
        cluster.admin("settings", "set", name, "3650d")
    anna, ben = cluster.user("anna"), cluster.user("ben")
    folder = anna.create_folder("Größe")
    anna.put(folder, "before the backup.txt", b"in the state")
    cluster.back_up(archive)

    cluster.admin("group", "create", "family")
    cluster.admin("group", "member", "add", "family", "ben")
    laptop = Laptop(home, anna)
    for name, content in {
        "small.txt": b"in a row", "empty": b"", "random.bin": random.Random(1).randbytes(20_000),
        "numbers.txt": b"".join(b"%d\n" % (number % 999) for number in range(30_000)), "excluded/a.txt": b"not here",
    }.items():
        (laptop.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (laptop.folder / name).write_bytes(content)
    (laptop.folder / "link").symlink_to("small.txt")
    laptop.cairn("sync", laptop.folder, "--remote", "/synced", "--device", "laptop", "--once")
    laptop.cairn("sync", "exclude", laptop.folder / "excluded")
    laptop.relocate("", "")
    file = [anna.put(folder, "plan.txt", text) for text in (b"first", b"second", b"third")][0]
    for command in [
        "versions /Größe/plan.txt --keep 1", "versions /Größe/plan.txt --delete 2", "file star /Größe/plan.txt",
        "file tag /Größe/plan.txt --add work", "file comment /Größe/plan.txt --message Agreed", "cp /synced /copy",
        "mv /copy/small.txt /Größe/moved.txt", "rm /copy/empty", "rm --permanent --yes /copy/random.bin",
        "share /Größe --with group:family --permission write", "share /copy --with ben", "share /copy --revoke ben",
        "link /Größe/plan.txt", "team create design --manager anna", "cp /Größe/plan.txt team:design/",
    ]:
        laptop.cairn(*command.split())
    chunks = {hashlib.sha256(chunk).hexdigest(): chunk for chunk in (b"a" * 20_000, b"b" * 20_000)}
    upload = anna.api("POST", "files/upload/init", {
        "name": "two chunks", "size": 40_000, "chunk_hashes": list(chunks), "chunk_sizes": [20_000] * 2})["upload_id"]
    for name, chunk in chunks.items():
        anna.api("PUT", f"files/upload/{upload}/chunks/{name}", chunk)
    anna.api("POST", "files/upload/complete", {"upload_id": upload})
    eventually(lambda: ben.api("GET", "shared-with-me")["items"])
    ben.put(folder, "by ben.txt", b"in a shared folder")
    cluster.admin("backup", "create", "--backups", archive, "--log-only")

    files = [file for root in ("root", anna.api("GET", "teams/design")["root_folder_id"]) for _, file in anna.walk(root) if file]
    return {
        "anna": ["trash", "starred", f"folders/{folder}/contents", f"files/{file}/versions", f"files/{file}/comments",
                 f"files/{file}/download?version=1", *(f"files/{each}{end}" for each in files for end in ("", "/download"))],
        "ben": ["shared-with-me", f"files/{file}/download"]}


def response(user, path):
    found = user.api("GET", path)
    return digest(found) if isinstance(found, bytes) else found


def has_all_of(found, frozen):
    """Later builds may add fields. Cursors differ each time, and `text` depends on a background job."""
    if isinstance(frozen, dict):
        return all(name in found and has_all_of(found[name], frozen[name]) for name in frozen.keys() - {"cursor", "text"})
    if isinstance(frozen, list):
        return len(found) == len(frozen) and all(map(has_all_of, found, frozen))
    return found == frozen


def freeze(target):
    with Cluster(FOLDER / "freezing/cluster") as cluster:
        cluster.run("up", 1)
        work = cluster.folder.parent
        requests = fill(cluster, work / "client", work / "backups")
        responses = {name: {path: response(cluster.user(name), path) for path in paths} for name, paths in requests.items()}
        # The last changes are then only in the journal.
        cluster.run("kill", 1)
        (work / "responses.json").write_text(json.dumps(responses))
        shutil.copytree(work / "backups", target / "backups")
        (target / "schema.json").write_text(json.dumps(schema(), indent=1) + "\n")
        with tarfile.open(target / "files.tar.xz", "w:xz") as files:
            for name in "cluster/1/data", "cluster/token", "cluster/people/anna/password", "cluster/people/ben/password":
                files.add(work / name, name)
            for path in work / "client", work / "responses.json", ROOT / "docs/openapi.json":
                files.add(path, path.name)


@pytest.fixture(scope="module", autouse=True)
def current_version():
    if os.environ.get("FREEZE_FORMAT") and not (FROZEN / VERSION).exists():
        freeze(FROZEN / VERSION)
    assert (FROZEN / VERSION).exists(), f"format version {VERSION} isn't frozen; see the top of this file"


@pytest.fixture
def thawed(version, tmp_path):
    with tarfile.open(FROZEN / version / "files.tar.xz") as files:
        files.extractall(tmp_path)
    return tmp_path


def check_contents(cluster, thawed):
    for name, responses in json.loads((thawed / "responses.json").read_text()).items():
        user = cluster.user(name)
        for path, frozen in responses.items():
            found = response(user, path)
            assert has_all_of(found, frozen), (name, path, found, frozen)


def test_the_schema_changes_only_with_the_version():
    assert schema() == json.loads((FROZEN / VERSION / "schema.json").read_text()), "raise the format version"


@each_version
def test_the_api_keeps_its_promises(thawed):
    assert not list(breaking_changes(api_fields(thawed / "openapi.json"), api_fields(ROOT / "docs/openapi.json")))


@each_version
def test_a_node_and_its_sync_client_continue(thawed):
    with Cluster(thawed / "cluster", **OLD_NODE) as cluster:
        cluster.run("up", 1)
        check_contents(cluster, thawed)
        cluster.admin("check")

        laptop = Laptop(thawed / "client", cluster.user("anna"))
        laptop.relocate(str(laptop.folder), laptop.variables["CAIRN_URL"])
        # Without its state, the client would download the excluded folder, and keep the deleted file.
        laptop.cairn("rm", "/synced/small.txt")
        laptop.cairn("sync", laptop.folder, "--once")
        assert sorted(os.listdir(laptop.folder)) == [".cairn", "empty", "link", "numbers.txt", "random.bin"]


@each_version
def test_a_backup_with_a_log_is_restored(version, thawed):
    with Cluster(thawed / "cluster", **OLD_NODE) as cluster:
        cluster.restore(shutil.copytree(FROZEN / version / "backups", thawed / "backups"))
        check_contents(cluster, thawed)
