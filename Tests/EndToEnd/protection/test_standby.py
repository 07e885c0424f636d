"""A standby follows a cluster's backups, takes over when the cluster is lost, and fences it if it returns."""

import contextlib
import fcntl
import hashlib
import itertools
import json
import os
import random
import re
import shlex
import shutil
import subprocess
import threading
import time
from datetime import datetime
from pathlib import Path

import pytest

from harness import stores
from harness.accounts import Account
from harness.cluster import Cluster, User
from harness.computers import MIB, Computer
from harness.machine import CAIRN, ROOT, needs
from harness.proxy import Proxy
from harness.signer import Signer
from harness.waiting import SECONDS_MAX, eventually


def sha256(content):
    return hashlib.sha256(content).hexdigest()


def upload(user, name, size):
    """Saves random bytes, and returns the entry that `User.hashes` has for them."""
    content = os.urandom(size)
    user.put("root", name, content, "application/octet-stream")
    return {name: sha256(content)}


class Standby(Cluster):
    """A standby's folder, which is laid out as the first node of a `cluster/local`."""

    def __init__(self, folder, primary, archive):
        super().__init__(folder)
        self.primary, self.archive, self.process, self.options = primary, archive, None, []
        self.data(1).parent.mkdir(parents=True)

    def back_up(self, *flags):
        self.primary.admin("backup", "create", "--backups", self.archive, "--new", *flags)

    def command(self, name, *flags):
        archive = [] if name == "status" else ["--backups", self.archive, *self.options]
        return list(map(str, [CAIRN, "admin", "standby", name, "--data", self.data(1), *archive, *flags]))

    def call(self, *words, code=0):
        return call(self.command(*words), code)

    def follow(self, *flags):
        self.process = subprocess.Popen(self.command("follow", "--interval", "200ms", *flags))

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def status(self):
        return json.loads(subprocess.run(self.command("status", "--json"), capture_output=True).stdout or "{}")

    def catch_up(self):
        """Waits until the running follower has the newest backup."""
        newest = max(os.listdir(self.archive / "backups"))
        eventually(lambda: (self.status().get("backup") or "") >= newest.removesuffix("-fallback"))

    def serve(self):
        """Starts the promoted node. Its users keep their passwords."""
        if not (self.folder / "token").exists():
            shutil.copy(self.data(1) / "admin-token", self.folder / "token")
        shutil.copytree(self.primary.folder / "people", self.folder / "people", ignore=shutil.ignore_patterns("cairn"))
        self.run("up", 1)
        return self.user("anna")

    def chunk_bytes(self):
        return sum(file.stat().st_blocks * 512 for file in self.data(1).glob("chunks/volumes/*"))


def call(words, code=0):
    """Runs a program, checks its exit code, and returns both of its streams."""
    run = subprocess.run(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                         text=True, timeout=SECONDS_MAX)
    assert run.returncode == code, run.stdout
    return run.stdout


@pytest.fixture
def new_standby(tmp_path):
    numbers = itertools.count()
    with contextlib.ExitStack() as cleanup:
        def new_standby(primary):
            standby = Standby(tmp_path / f"standby-{next(numbers)}", primary, tmp_path / "archive")
            cleanup.enter_context(standby)
            cleanup.callback(standby.kill)
            return standby

        yield new_standby


@pytest.fixture
def primary(start_cluster):
    return start_cluster()


@pytest.fixture
def standby(new_standby, primary):
    return new_standby(primary)


@pytest.fixture
def anna(primary):
    return primary.user("anna")


@pytest.fixture
def laptop(tmp_path):
    with contextlib.ExitStack() as cleanup:
        def laptop(user):
            computer = Computer(tmp_path / "laptop", user, "/synced")
            cleanup.callback(computer.shut_down)
            computer.log_in(user)
            return computer

        yield laptop


@pytest.mark.smoke
def test_a_promoted_standby_has_the_files_of_the_last_backup(primary, standby, anna):
    files = upload(anna, "small", 100) | upload(anna, "large", 300_000)
    standby.back_up()
    standby.call("follow", "--once")
    assert "Healthy" in standby.call("status")
    assert "has not been promoted" in call([CAIRN, "server", "--data", standby.data(1)], code=64)
    assert "--yes" in standby.call("promote", code=64)
    # The promotion itself copies what the standby has missed.
    files |= upload(anna, "later", 300_000)
    standby.back_up("--log-only")
    upload(anna, "lost", 100)
    primary.run("kill", 1)
    standby.call("promote", "--yes")
    assert "already" in standby.call("promote", "--yes")
    assert standby.serve().hashes("root") == files


def test_a_standby_tests_its_copy_encrypted_never_goes_back_and_fences_guests_too(primary, standby, tmp_path):
    user = Account(tmp_path / "home", **primary.variables)
    folder = user.create_folder("drop")
    link = user.api("POST", "shares/public", {"resource_id": folder, "permission": "write"})
    call([CAIRN, "admin", "key", "create", tmp_path / "key"])
    standby.options = ["--node-key-file", tmp_path / "key"]
    standby.back_up()
    standby.back_up("--log-only")

    # A test restore removes its files, so they can only be seen while it runs.
    starts = set()

    def has_seen_a_store():
        with contextlib.suppress(FileNotFoundError):
            for path in standby.data(1).glob("standby-test/state/*"):
                with path.open("rb") as file:
                    starts.add(file.read(8))
        return starts - {b""}

    standby.follow("--test-interval", "1s")
    eventually(has_seen_a_store)
    standby.kill()
    assert starts - {b""} == {b"CAIRNENC"}

    copied, newest = standby.status()["backup"], max(standby.archive.glob("backups/*"))
    aside = newest.rename(tmp_path / "newest")
    assert "keeps it until a newer one" in standby.call("follow", "--once", code=1)
    assert standby.status()["backup"] == copied
    aside.rename(newest)

    standby.call("promote", "--yes")
    with pytest.raises(AssertionError, match="this cluster is fenced"):
        standby.back_up("--log-only")
    guest = {"Cairn-Link": link["share_link"].split("/")[-1].split("#")[-1]}
    for headers in guest, {"Authorization": f"Bearer {user.token}"}:
        reply = user.request("PUT", f"/api/v1/folders/{folder}/files/late", "x", headers, signs_in=False)
        assert reply.status == 503 and b"read-only" in reply.body, reply


def runbook_commands(heading, standby):
    """The `cairn admin standby` commands below a heading of the operators' guide, with this standby's paths."""
    section = Path(ROOT, "docs/tasks/standby.md").read_text().split(f"\n## {heading}\n")[1].split("\n#")[0]
    paths = {"cairn": CAIRN, "/mnt/backups": str(standby.archive), "/var/lib/cairn/data": str(standby.data(1))}
    return [[paths.get(word, word) for word in shlex.split(line)] for line in re.findall(r"(?:--|\$) (cairn .*)", section)]


def test_a_cluster_that_is_destroyed_under_load_fails_over_by_the_runbook(start_cluster, new_standby, laptop):
    primary = start_cluster(3)
    standby, anna = new_standby(primary), primary.user("anna")
    computer = laptop(anna)
    computer.work("echo old | tee edited kept; touch -d '1 hour ago' edited")
    computer.sync()
    standby.archive.mkdir()
    primary.admin("settings", "set", "backup.interval", "1s")
    primary.admin("settings", "set", "backup.full-interval", "5s")
    primary.admin("settings", "set", "backup.keep-last", "1")
    primary.admin("backup", "schedule", "set", "--backups", standby.archive, "--node", 1, "--new")
    standby.follow()

    acknowledged, sent, is_lost = {}, {}, threading.Event()

    def write(node):
        for number in itertools.count():
            name, content = f"{node}-{number}", os.urandom(random.choice([100, 20_000, 200_000]))
            sent[name] = sha256(content)
            with contextlib.suppress(Exception):
                anna.api("PUT", f"folders/root/files/{name}", content, node=node)
                acknowledged[name] = time.time()
            if is_lost.wait(0.1):
                return

    with contextlib.ExitStack() as disaster:
        disaster.callback(is_lost.set)
        for node in 1, 2, 3:
            threading.Thread(target=write, args=[node], daemon=True).start()
        for count in 20, 40, 60:
            eventually(lambda: len(acknowledged) >= count)
            moment = time.time()
            eventually(lambda: (at := standby.status().get("at")) and datetime.fromisoformat(at).timestamp() > moment)
            standby.kill()
            standby.follow()
        # While the archive is locked, no backup gets the laptop's changes, which the cluster acknowledges.
        fcntl.flock(disaster.enter_context(open(standby.archive / "LOCK")), fcntl.LOCK_EX)
        computer.work("echo new | tee edited created; head -c 1000000 /dev/urandom > big")
        computer.sync()
        for node in 1, 2, 3:
            primary.run("kill", node)
            shutil.rmtree(primary.data(node))
    computer.work("echo unsent > unsent")
    expected = computer.files()

    standby.process.terminate()
    standby.process.wait(SECONDS_MAX)
    [promote] = runbook_commands("Fail over", standby)
    print(output := call(promote))
    cut = datetime.fromisoformat(re.search(r"as of (\S+Z)", output)[1]).timestamp()
    anna = standby.serve()
    stored = anna.hashes("root")
    before = {name for name, moment in acknowledged.items() if moment < cut}
    assert len(before) >= 50 and before <= stored.keys()
    assert all(digest == sent[name] for name, digest in stored.items() if name in sent)
    assert "synced/created" not in stored

    computer.log_in(anna)
    computer.sync()
    assert computer.files() == expected
    stored = anna.hashes("root")
    assert all(stored[f"synced/{path.name}"] == sha256(path.read_bytes()) for path in computer.paths())


def test_failing_back_by_the_runbook_loses_nothing(primary, standby, anna):
    standby.archive.mkdir()
    primary.admin("settings", "set", "backup.interval", "1s")
    primary.admin("backup", "schedule", "set", "--backups", standby.archive, "--node", 1, "--new")
    standby.follow()
    files = upload(anna, "last", 200_000)
    [freeze] = runbook_commands("Fail back", standby)
    primary.run("cairn", *freeze[1:])
    with pytest.raises(AssertionError, match="cluster_read_only"):
        upload(anna, "refused", 100)
    moment = time.time()
    eventually(lambda: (at := standby.status().get("at")) and datetime.fromisoformat(at).timestamp() > moment)

    standby.process.terminate()
    standby.process.wait(SECONDS_MAX)
    call(*runbook_commands("Fail over", standby))
    anna = standby.serve()
    files |= upload(anna, "first", 200_000)
    assert anna.hashes("root") == files


@needs("FUSE")
def test_a_mount_sends_its_newer_and_unsent_writes_to_the_promoted_standby(primary, standby, anna, laptop):
    computer = laptop(anna)
    computer.mount()
    computer.run("echo old > m/edited")
    computer.settle()
    standby.back_up()
    standby.call("follow", "--once")
    computer.run("echo new | tee m/edited m/created")
    computer.settle()
    primary.run("kill", 1)
    computer.run("echo new > m/unsent")
    standby.call("promote", "--yes")
    anna = standby.serve()
    computer.log_in(anna)
    expected = {"synced/": None} | {f"synced/{name}": sha256(b"new\n") for name in ("edited", "created", "unsent")}
    eventually(lambda: anna.hashes("root") == expected)


@pytest.mark.parametrize("is_scheduled", [False, True])
def test_the_old_cluster_refuses_writes_after_a_promotion(primary, standby, tmp_path, laptop, is_scheduled):
    user = Account(tmp_path / "home", **primary.variables)
    files, signer = upload(user, "file", 100), Signer(user)
    folder = user.create_folder("bucket")
    link = user.api("POST", "shares/public", {"resource_id": folder, "permission": "write"})
    computer = laptop(user)
    computer.sync()
    standby.back_up()
    standby.call("follow", "--once")
    standby.call("promote", "--yes")

    def status():
        return json.loads(call([CAIRN, "admin", "status", "--data", primary.data(1), "--json"], code=1))

    if is_scheduled:
        primary.admin("settings", "set", "backup.interval", "1s")
        primary.admin("backup", "schedule", "set", "--backups", standby.archive, "--node", 1)
        eventually(lambda: "promoted" in primary.admin("settings", "show", "cluster.read-only-reason"))
    else:
        with pytest.raises(AssertionError, match="this cluster is fenced"):
            standby.back_up("--log-only")
    assert "standby was promoted" in status()["read_only"]
    assert len(os.listdir(standby.archive / "backups")) == 1

    guest = {"Cairn-Link": link["share_link"].split("/")[-1].split("#")[-1]}
    writes = {
        "REST": lambda: user.request("PUT", "/api/v1/folders/root/files/rest", "x", {"Authorization": f"Bearer {user.token}"}),
        "link": lambda: user.request("PUT", f"/api/v1/folders/{folder}/files/guest", "x", guest, signs_in=False),
        "WebDAV": lambda: user.dav("PUT", "dav", "x"),
        "Nextcloud": lambda: user.request("MKCOL", f"/remote.php/dav/files/{user.name}/folder"),
        "S3": lambda: signer.request("PUT", "bucket/key", b"x"),
    }
    for protocol, write in writes.items():
        reply = write()
        assert reply.status == 503 and b"read-only: its standby was promoted" in reply.body, (protocol, reply)
    computer.work("echo mine > mine")
    assert "read-only" in computer.run("! cairn put Cairn/mine /")
    assert "read-only" in computer.run(f"! {shlex.join(computer.sync_command('--once'))}")
    assert user.stored() == files

    primary.admin("backup", "unfence", "--backups", standby.archive, "--yes")
    assert all(write().status < 300 for write in writes.values())
    computer.sync()
    assert "synced/mine" in user.stored()
    if is_scheduled:
        eventually(lambda: len(os.listdir(standby.archive / "backups")) > 1)
    else:
        standby.back_up("--log-only")


def test_two_promotions_of_one_backup_reuse_no_id_or_etag(primary, new_standby, tmp_path):
    user = Account(tmp_path / "home", **primary.variables)
    folder = user.create_folder("folder")
    user.put(folder, "report", b"first")
    cursor = user.api("GET", "sync/changes")["cursor"]
    standbys = [new_standby(primary), new_standby(primary)]
    standbys[0].back_up()

    def issue(cluster, user):
        """Makes the same changes each time, and returns what the cluster has given out for them."""
        file = user.put(folder, "new", b"new")
        cluster.admin("user", "create", "ben")
        return {
            "item": file,
            "file's ETag": user.api("PUT", f"folders/{folder}/files/report", b"second")["etag"],
            "folder's ETag": user.dav("PROPFIND", "folder", headers={"Depth": "0"}).xml.findtext(".//{DAV:}getetag"),
            "comment": user.api("POST", f"files/{file}/comments", {"text": "hello"})["comment_id"],
            "link": user.api("POST", "shares/public", {"resource_id": folder})["share_id"],
            "S3 upload": Signer(user).request("POST", "folder/key?uploads=").xml.findtext("{*}UploadId"),
            "user": user.api("GET", "users?q=ben")["items"][0]["user_id"],
        }

    issued = [issue(primary, user)]
    for standby in standbys:
        standby.call("follow", "--once")
        standby.call("promote", "--yes")
        standby.serve()
        User.__init__(user, user.name, **standby.variables)
        user.app_password = user.api("POST", "me/tokens", {"name": "Tests"})["token"]
        del user.access_key
        with pytest.raises(AssertionError, match="410.*rewound"):
            user.api("GET", f"sync/changes?cursor={cursor}")
        issued.append(issue(standby, user))
        standby.run("destroy")
    for kind in issued[0]:
        assert len({values[kind] for values in issued} - {None}) == 3, (kind, issued)


def test_a_follower_outlasts_an_outage_and_drops_what_no_backup_names(primary, standby, anna):
    files = upload(anna, "kept", MIB)
    doomed = anna.put("root", "doomed", os.urandom(40 * MIB))
    standby.back_up()
    standby.follow("--test-interval", "1s")
    standby.catch_up()
    eventually(lambda: standby.status()["healthy"])
    tested, size = standby.status()["tested"], standby.chunk_bytes()
    eventually(lambda: standby.status()["tested"] != tested)
    assert standby.status()["test_error"] is None
    assert "behind" in standby.call("status", "--max-lag", "1s", code=1)
    assert "stop it" in standby.call("promote", "--yes", code=1)

    away = standby.archive.rename(standby.archive.with_name("away"))
    eventually(lambda: standby.status()["error"])
    standby.call("status", code=1)
    away.rename(standby.archive)
    eventually(lambda: standby.status()["healthy"])

    anna.api("DELETE", f"files/{doomed}?permanent=true")
    primary.admin("settings", "set", "rewind.time", "1s")

    def is_dropped():
        standby.back_up("--keep", "1")
        standby.catch_up()
        return standby.chunk_bytes() < size - 30 * MIB

    eventually(is_dropped)
    standby.kill()
    standby.call("promote", "--yes")
    assert standby.serve().hashes("root") == files


def flip_byte(file, offset):
    with open(file, "r+b") as stream:
        stream.seek(offset)
        byte = stream.read(1)[0]
        stream.seek(offset)
        stream.write(bytes([byte ^ 1]))


def test_a_standby_repairs_its_own_disk_from_the_archive(standby, anna):
    files = upload(anna, "file", MIB)
    standby.back_up()
    standby.call("follow", "--once")
    [volume] = [file for file in standby.data(1).glob("chunks/volumes/*") if file.stat().st_size > MIB]
    flip_byte(volume, MIB // 2)
    for blob in standby.data(1).glob("standby/blobs/*/*"):
        flip_byte(blob, 0)
    standby.call("follow", "--once")
    standby.call("follow", "--once")
    assert standby.status()["chunks_damaged"] == 1
    shutil.rmtree(standby.archive)
    standby.call("promote", "--yes", "--force")
    assert standby.serve().hashes("root") == files


@pytest.mark.parametrize("trouble", ["unreachable", "damaged"])
def test_without_a_good_archive_only_force_promotes_the_last_copy(standby, anna, trouble):
    files = upload(anna, "copied", 300_000)
    standby.back_up()
    standby.call("follow", "--once")
    copied = standby.status()["backup"]
    upload(anna, "lost", 300_000)
    standby.back_up("--log-only")
    if trouble == "unreachable":
        shutil.rmtree(standby.archive)
    else:
        flip_byte(max(standby.archive.glob("backups/*")), 40)
    standby.call("follow", "--once", code=1)
    assert "--force" in standby.call("promote", "--yes", code=1)
    output = standby.call("promote", "--yes", "--force")
    assert copied in output and ("is NOT fenced" in output) == (trouble == "unreachable")
    assert standby.serve().hashes("root") == files


def test_a_chunk_that_the_archive_has_lost_is_reported(standby, anna):
    files = upload(anna, "lost", 100_000)
    standby.back_up()
    [blob] = standby.archive.glob(f"blobs/*/{files['lost']}")
    blob.unlink()
    standby.call("follow", "--once", code=1)
    assert standby.status()["chunks_missing"] == 1
    assert re.search("lost: .*anna.*/lost", standby.call("promote", "--yes", code=1))


def test_a_standby_refuses_the_archive_of_another_cluster(start_cluster, standby):
    standby.back_up()
    standby.call("follow", "--once")
    shutil.rmtree(standby.archive)
    standby.primary = start_cluster()
    standby.back_up()
    assert "the archive holds cluster" in standby.call("follow", "--once", code=1)
    assert "the archive holds cluster" in standby.call("promote", "--yes", code=1)
    # The other cluster isn't fenced.
    standby.back_up("--log-only")


@pytest.mark.parametrize("step", ["replicas", "tls"])
def test_an_interrupted_promotion_can_be_repeated(standby, anna, step):
    files = upload(anna, "file", 300_000)
    standby.back_up()
    standby.call("follow", "--once")
    standby.process = subprocess.Popen(standby.command("promote", "--yes"))
    eventually(lambda: standby.process.poll() is not None or (standby.data(1) / step).exists(), pause_max=0.001)
    standby.kill()
    standby.call("promote", "--yes")
    assert standby.serve().hashes("root") == files


def test_an_encrypted_standby_follows_a_sealed_archive(primary, standby, anna, tmp_path):
    marker = b"standby-marker-4711"
    content = marker * 20_000
    anna.put("root", marker.decode(), content)
    archive_key, node_key = tmp_path / "archive.key", tmp_path / "node.key"
    for key in archive_key, node_key:
        call([CAIRN, "admin", "key", "create", key])
    standby.back_up("--key-file", archive_key)
    standby.options = ["--key-file", archive_key]
    assert "--plain" in standby.call("follow", "--once", code=64)
    standby.options += ["--node-key-file", node_key]
    standby.call("follow", "--once")

    def leaks():
        return [file for file in standby.data(1).rglob("*") if file.is_file() and marker in file.read_bytes()]

    assert leaks() == [] and standby.status()["healthy"]
    assert "has not been promoted" in call([CAIRN, "server", "--data", standby.data(1), "--key-file", node_key], code=64)
    (standby.folder / "token").write_text(json.loads(standby.call("promote", "--yes", "--json"))["token"])
    standby.variables["LOCAL_KEY_FILE"] = str(node_key)
    assert standby.serve().hashes("root") == {marker.decode(): sha256(content)}
    assert leaks() == []
    with pytest.raises(AssertionError, match="this cluster is fenced"):
        standby.back_up("--key-file", archive_key)


def test_a_standby_follows_a_bucket_that_fails_for_a_while(primary, standby, anna, tmp_path):
    (tmp_path / "minio").mkdir()
    with stores.minio(tmp_path / "minio") as bucket, Proxy(bucket.endpoint) as proxy:
        _, standby.archive, *standby.options = *bucket.options("site", proxy.endpoint), "--store-timeout", "5s"
        files = {}
        for number in range(30):
            files |= upload(anna, f"file-{number}", 30_000)
        standby.back_up(*standby.options)
        standby.call("follow", "--once")
        files |= upload(anna, "later", 30_000)
        standby.back_up("--log-only", *standby.options)

        # A chunk that the store fails to send isn't missing, and the standby keeps its complete backup.
        before = standby.status()["backup"]
        proxy.fault = lambda method, target, forward: (
            stores.error(503, "SlowDown") if files["later"] in target else forward())
        standby.call("follow", "--once", code=1)
        assert standby.status()["backup"] == before and standby.status()["chunks_missing"] == 0

        targets = []
        proxy.fault = lambda method, target, forward: targets.append(target) or forward()
        standby.call("promote", "--yes")
        assert [target.split("/")[-1] for target in targets if "blobs" in target] == [files["later"]]
        with pytest.raises(AssertionError, match="this cluster is fenced"):
            standby.back_up("--log-only", *standby.options)
        primary.admin("backup", "unfence", "--backups", standby.archive, *standby.options, "--yes")
        standby.back_up("--log-only", *standby.options)
    assert standby.serve().hashes("root") == files


def test_a_promotion_reads_no_file_contents(primary, new_standby, anna):
    """Its time is printed. The test counts bytes, because they don't depend on the machine's load."""
    for size in MIB, 10 * MIB:
        for number in range(10):
            upload(anna, f"file-{number}", size)
        standby = new_standby(primary)
        standby.archive = standby.folder / "archive"
        standby.back_up()
        standby.call("follow", "--once")
        start = time.monotonic()
        # A shell's counters include those of its finished children.
        output = call(["sh", "-c", '"$@" && cat /proc/$$/io', "sh", *standby.command("promote", "--yes")])
        read = int(re.search(r"rchar: (\d+)", output)[1])
        print(f"10 files of {size} bytes: {time.monotonic() - start:.2f} s, {read} bytes read")
        # Opening the chunk store reads up to 64 MiB that the last volume has preallocated.
        assert read < 80 * MIB
