"""Encryption at rest: what the disks reveal, the keys, and the conversion of a cluster that serves."""

import contextlib
import fcntl
import hashlib
import json
import os
import random
import re
import shutil
import signal
import subprocess
import threading
from pathlib import Path

import pytest
import websocket

from harness.accounts import Account
from harness.cluster import TLS
from harness.documents import docx, outcome, pdf
from harness.machine import CAIRN, has
from harness.signer import Signer
from harness.waiting import SECONDS_MAX, eventually

HEADER = b"CAIRNENC"
# The files of an encrypted node that have no header. None holds a secret, or anything about users.
PLAIN = {
    "node.json", "node.json.new", "keyring", "admin-address", "tls/authority.crt", "tls/node.crt",
    "disks.json", "chunks/cairn-disk"}
# The scan ignores letter case, and a marker's ending, which the search index stems.
MARKER = re.compile(rb"zebrafinch([a-z]+?)marker")
SECRETS = b"private key", b"cairn-admin-", b"cairn-key-1-"
HAS_RENDERERS = all(map(has, ["bwrap", "pdftotext", "vipsthumbnail"]))


def marker(feature):
    return f"Zebrafinch{feature}Markers"


def cairn(*words, code=0, **variables):
    """Returns the output of a command that knows no key or token unless it is given one."""
    run = subprocess.run(
        [CAIRN, *map(str, words)], env={"PATH": os.environ["PATH"], **variables}, text=True, timeout=SECONDS_MAX,
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert run.returncode == code, run.stdout
    return run.stdout


def new_key(path):
    cairn("admin", "key", "create", path)
    return str(path)


def keys_of(data, key):
    return json.loads(cairn("admin", "key", "list", "--data", data, "--key-file", key, "--json"))


def status(cluster):
    run = cluster.attempt("status", "--json")
    return json.loads(run.stdout) if run.stdout else {"healthy": False, "nodes": []}


def states(cluster):
    return [node["encryption"] and node["encryption"]["state"] for node in status(cluster)["nodes"]]


def metric(cluster, node, name):
    return next(float(line.split()[1]) for line in cluster.metrics(node).splitlines() if line.startswith(f"{name} "))


def files(folder):
    return [path for path in Path(folder).rglob("*") if path.is_file()]


def found(*paths):
    """Maps each marker and secret in the files or their names to one file that has it."""
    places = {}
    for path in paths:
        # Journals and volumes end with many megabytes of zeros.
        content = bytes(path).lower() + path.read_bytes().rstrip(b"\0").lower()
        places |= {word.decode(): path for word in MARKER.findall(content) + [word for word in SECRETS if word in content]}
    return places


def data_key(path):
    """The ID in a file's header, or None if it has no header."""
    with contextlib.suppress(FileNotFoundError, IsADirectoryError), path.open("rb") as file:
        start = file.read(24)
        return start[:15:-1].hex() if start.startswith(HEADER) else None


def check_disk(data, key):
    """Checks a stopped node's folder. This also finds files of features that `store_markers` doesn't know."""
    assert not found(*files(data))
    keyring = keys_of(data, key)
    others = {
        str(path.relative_to(data)) for path in files(data)
        if path.stat().st_size and data_key(path) != keyring["data_key"]}
    others = {name for name in others if not re.match(r"spare/\w+\.(json|crt)-", name)}
    assert others <= PLAIN and keyring["older_data_keys"] == []


def fingerprint(folder):
    return {path: (path.stat().st_mtime_ns, hashlib.sha256(path.read_bytes()).digest()) for path in files(folder)}


class Server:
    """Runs the command line of a cluster's node directly, so that a test can stop it at any moment."""

    def __init__(self, cluster, node):
        self.folder = cluster.folder / str(node)
        pid = (self.folder / "pid").read_text().strip()
        words = Path(f"/proc/{pid}/cmdline").read_text().split("\0")
        self.words = words[1:words.index("--s3-listen") + 2]
        cluster.run("kill", node)

    @contextlib.contextmanager
    def running(self, *flags, **variables):
        """Kills the process at the end."""
        with (self.folder / "own.log").open("w") as log:
            process = subprocess.Popen(
                [CAIRN, *self.words, *flags], env={"PATH": os.environ["PATH"], **variables}, stdout=log, stderr=log)
        try:
            self.process = process
            yield process
        finally:
            process.kill()
            process.wait()

    def has_logged(self, text):
        log = (self.folder / "own.log").read_text()
        assert self.process.poll() is None, log
        return text in log

    def kill_when(self, is_due, *flags):
        with self.running(*flags):
            eventually(lambda: self.has_logged("") and is_due(), pause_max=0.002)


# The marker scan


def type_and_delete(user, text):
    """Leaves the text in the edits of a file, but in none of its versions."""
    path = f"files/{user.put('root', 'edited.txt', b'')}/editing"
    revision = user.api("GET", f"{path}/text")["revision"]
    with contextlib.closing(websocket.create_connection(
            f"wss://127.0.0.1:{user.port + 10}/api/v1/{path}?revision={revision}&client={'1' * 16}",
            header={"Authorization": f"Bearer {user.token}"}, sslopt={"context": TLS}, suppress_origin=True,
            timeout=SECONDS_MAX)) as socket:
        for counter, step in enumerate([text, -len(text)], 1):
            socket.send(json.dumps({"type": "edit", "revision": revision, "counter": counter, "steps": [step]}))
            revision = eventually(lambda: json.loads(socket.recv())["edits"], pause_max=0)[0]["revision"]


def store_markers(cluster, home, is_short=False):
    """Uses each feature that stores something. Returns the names of their markers."""
    anna, features = Account(home, **cluster.variables), set()

    def word(feature):
        features.add(feature)
        return marker(feature)

    def content(feature, size=0):
        # Compression would hide the marker in a chunk of text.
        return f"{word(feature)} ".encode() + random.randbytes(2 * size)

    folder = anna.create_folder(word("folder"))
    file = anna.put(folder, word("name") + ".txt", content("small"))
    anna.put(folder, "large.bin", content("large", 100_000), "application/octet-stream")
    eventually(lambda: any(hit["score"] is not None for hit in anna.api("GET", f"search?q={marker('small')}")["results"]))
    if HAS_RENDERERS:
        # A document that is being viewed stays unencrypted for a while, which it may only do in memory.
        viewed = anna.put(folder, "viewed.pdf", pdf("This page has enough words to be no scan."), "application/pdf")
        anna.api("GET", f"files/{viewed}/pages/1")
    type_and_delete(anna, word("keystrokes"))
    if is_short:
        return features

    anna.api("PUT", f"files/{file}/content", content("version", 20_000))
    anna.api("PATCH", f"files/{file}", {"description": word("description"), "tags": [word("tag")]})
    anna.api("POST", f"files/{file}/comments", {"text": word("comment")})
    anna.api("DELETE", "files/" + anna.put(folder, word("trashed"), content("trash", 20_000)))
    anna.api("DELETE", f"files/{anna.put(folder, 'gone', content('deleted', 20_000))}?permanent=true")
    ben = cluster.user("ben")
    shared = anna.create_folder(word("shared"))
    anna.api("POST", "shares", {"resource_id": shared, "share_with": [ben.name], "permission": "write"})
    ben.put(shared, "from-ben", content("editor"))
    anna.api("POST", "shares/public", {"resource_id": anna.put(folder, word("link"), b""), "password": marker("password")})
    anna.api("POST", "me/tokens", {"name": word("token")})

    assert anna.dav("PUT", word("davname"), content("dav")).status == 201
    patch = f'<propertyupdate xmlns="DAV:"><set><prop><p xmlns="x:">{word("property")}</p></prop></set></propertyupdate>'
    assert anna.dav("PROPPATCH", marker("davname"), patch).status == 207
    assert Signer(anna).request("PUT", "bucket").status == 200
    metadata = {"x-amz-meta-note": word("metadata")}
    assert Signer(anna).request("PUT", f"bucket/{word('key')}", content("object", 20_000), metadata).status == 200
    (anna.home / "synced").mkdir()
    (anna.home / "synced" / word("syncname")).write_bytes(content("sync", 20_000))
    anna.cairn("sync", "synced", "--remote", "/synced", "--once")

    if HAS_RENDERERS:
        # Both documents are compressed, so only their extracted text has the markers.
        text = "This page has enough words to be no scan, and "
        document = anna.put(folder, "a.pdf", pdf(text + "\n" + word("pdf")), "application/pdf")
        office = anna.put(folder, "a.docx", docx(f"<w:p><w:r><w:t>{word('office')}</w:t></w:r></w:p>"), "application/octet-stream")
        for feature, item in ("pdf", document), ("office", office):
            outcome(anna, item)
            eventually(lambda: anna.api("GET", f"search?q={marker(feature)}")["results"])
        for path in "thumbnail", "pages/1", "pages/1/text":
            anna.api("GET", f"files/{document}/{path}")
    return features


@pytest.mark.smoke
def test_an_encrypted_node_stores_no_name_content_or_secret_in_plain(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    store_markers(cluster, tmp_path / "home", is_short=True)
    # The running node hands out its token, so this needs no key.
    assert "anna" in cairn("admin", "user", "list", "--data", cluster.data(1))
    cluster.run("kill", 1)
    check_disk(cluster.data(1), key)
    assert {path.parent.name for path in files(cluster.data(1))} >= {"journal", "state", "volumes", "index", "search"}


@pytest.mark.parametrize("is_encrypted", [True, False], ids=["encrypted", "plain"])
def test_the_scan_finds_the_markers_of_all_features_only_in_a_plain_cluster(start_cluster, tmp_path, is_encrypted):
    key, archive, temporary = new_key(tmp_path / "key"), tmp_path / "archive", tmp_path / "tmp"
    temporary.mkdir()
    cluster = start_cluster(LOCAL_KEY_FILE=key if is_encrypted else "", TMPDIR=str(temporary), CAIRN_LOG_LEVEL="debug",
                            CAIRN_ACCESS_LOG="true")
    features = store_markers(cluster, tmp_path / "home")
    cluster.run("kill", 1)
    if is_encrypted:
        check_disk(cluster.data(1), key)
    else:
        assert set(found(*files(cluster.data(1)))) == features | {"private key", "cairn-admin-"}
        assert "small" in found(*files(cluster.data(1) / "search"))

    # The new nodes get snapshots, and repair copies the chunks to them.
    cluster.run("up", 3)
    eventually(lambda: (look := status(cluster))["healthy"] and look["failure_tolerance"] == {"metadata": 1, "file_data": 1})
    cluster.admin("backup", "create", "--backups", archive, "--new")
    cluster.admin("backup", "restore", "--backups", archive, "--data", tmp_path / "restored")
    for node in 1, 2, 3:
        cluster.run("kill", node)

    assert not found(*files(temporary), *cluster.folder.glob("*/log"))
    if is_encrypted:
        for data in cluster.data(1), cluster.data(2), cluster.data(3), tmp_path / "restored":
            check_disk(data, key)
        assert not found(*files(archive))
    else:
        for folder in cluster.data(3), archive, tmp_path / "restored":
            assert "large" in found(*files(folder))


# Keys


def test_a_node_that_cannot_be_unlocked_says_why_and_changes_nothing(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    anna, data = cluster.user("anna"), cluster.data(1)
    file = anna.put("root", "a", b"a" * 100_000)
    server = Server(cluster, 1)
    before = fingerprint(data)

    assert "is encrypted; give its key" in cairn(*server.words, code=64)
    assert "wrong key" in cairn(*server.words, "--key-file", new_key(tmp_path / "other"), code=64)
    assert "not an unlock key" in cairn(*server.words, "--key-command", "echo password", code=64)
    assert "already belongs to a node" in cairn("init", "--data", data, "--key-file", key, code=1)
    assert "start the node" in cairn("admin", "status", "--data", data, code=1)
    (data / "keyring").rename(tmp_path / "keyring")
    for flags in [], ["--key-file", key]:
        assert "keyring is missing" in cairn(*server.words, *flags, code=64)
    (data / "keyring").write_bytes(bytes(8192))
    assert "keyring is damaged" in cairn(*server.words, "--key-file", key, code=1)
    (tmp_path / "keyring").rename(data / "keyring")

    late = tmp_path / "late" / "cairn.key"
    for flags in ["--key-file", late], ["--key-command", f"cat '{late}'"]:
        with server.running(*flags) as process:
            eventually(lambda: server.has_logged("waiting for the key"))
            process.send_signal(signal.SIGHUP)
            process.terminate()
            assert process.wait(SECONDS_MAX) == 0
    assert fingerprint(data) == before

    with server.running("--key-command", f"cat '{late}'"):
        eventually(lambda: server.has_logged("waiting for the key"))
        late.parent.mkdir()
        shutil.copy(key, late)
        eventually(lambda: server.has_logged('"ready"'))
        assert not status(cluster)["nodes"][0]["encryption"]["key_beside_data"]
    with server.running(CREDENTIALS_DIRECTORY=str(late.parent)):
        eventually(lambda: server.has_logged('"ready"'))
        assert anna.api("GET", f"files/{file}/download") == b"a" * 100_000
        assert any("same device" in advice for advice in status(cluster)["next"])
        assert "cairn-admin-" in cairn("admin", "user", "recover", "admin", "--data", data)


def test_an_unlock_key_is_rotated_while_the_node_runs(start_cluster, tmp_path):
    old, new = new_key(tmp_path / "old"), new_key(tmp_path / "new")
    assert "exists" in cairn("admin", "key", "create", old, code=64) and os.stat(old).st_mode & 0o777 == 0o600
    cluster = start_cluster(LOCAL_KEY_FILE=old)
    data, anna = cluster.data(1), cluster.user("anna")
    [old_id] = keys_of(data, old)["unlock_keys"]
    remove = "admin", "key", "remove", old_id, "--data", data, "--key-file"

    assert "only unlock key" in cairn(*remove, old, code=1)
    assert "wrong key" in cairn("admin", "key", "add", "--data", data, "--key-file", new, "--new-key-file", new, code=64)
    cairn("admin", "key", "add", "--data", data, "--key-file", old, "--new-key-command", f"cat '{new}'")
    assert "needs every unlock key" in cairn("admin", "key", "renew", "--data", data, "--key-file", new, code=1)
    assert "give a key that stays" in cairn(*remove, old, code=64)
    assert "wrong key" in cairn(*remove, new_key(tmp_path / "other"), code=64)
    cairn(*remove, new)
    file = anna.put("root", "a", b"a" * 100_000)

    assert "wrong key" in cairn(*Server(cluster, 1).words, "--key-file", old, code=64)
    cluster.variables["LOCAL_KEY_FILE"] = new
    cluster.run("restart", 1)
    assert anna.api("GET", f"files/{file}/download") == b"a" * 100_000


def test_an_older_data_key_stays_while_a_disk_or_a_damaged_chunk_may_need_it(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    data, anna, content = cluster.data(1), cluster.user("anna"), random.randbytes(100_000)
    file = anna.put("root", "a", content, "application/octet-stream")
    cluster.run("restart", 1)
    server = Server(cluster, 1)
    cairn("admin", "key", "renew", "--data", data, "--key-file", key)

    (data / "chunks").rename(tmp_path / "unmounted")
    (data / "chunks").mkdir()
    assert "mount it" in cairn(*server.words, "--key-file", key, code=1)
    (tmp_path / "unmounted").rename(data / "chunks")

    with (data / "chunks/volumes/00000001.volume").open("r+b") as volume:
        volume.seek(50_000)
        volume.write(b"damage")
    with server.running("--key-file", key):
        eventually(lambda: server.has_logged("encrypting older volumes") and server.has_logged('"ready"'))
        assert status(cluster)["nodes"][0]["encryption"]["bytes_left"] == len(content)
        assert states(cluster) == ["converting"] and metric(cluster, 1, "cairn_encrypted") == 0
        assert len(keys_of(data, key)["older_data_keys"]) == 1
        # A repeated upload repairs the chunk.
        anna.put("root", "b", content, "application/octet-stream")
        eventually(lambda: states(cluster) == ["encrypted"])
        assert anna.api("GET", f"files/{file}/download") == content
    check_disk(data, key)


def test_an_older_data_key_stays_while_volumes_are_missing(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    data, anna, content = cluster.data(1), cluster.user("anna"), random.randbytes(100_000)
    file = anna.put("root", "a", content, "application/octet-stream")
    cluster.run("restart", 1)
    server, volumes = Server(cluster, 1), data / "chunks/volumes"

    def renew_without_volumes():
        cairn("admin", "key", "renew", "--data", data, "--key-file", key)
        [name] = [path.name for path in volumes.glob("*.volume")]
        volumes.rename(tmp_path / "unmounted")
        with server.running("--key-file", key):
            eventually(lambda: server.has_logged("volumes are missing") or not keys_of(data, key)["older_data_keys"])
            assert keys_of(data, key)["older_data_keys"]
        return name

    renew_without_volumes()
    (tmp_path / "unmounted").rename(volumes)
    with server.running("--key-file", key):
        eventually(lambda: server.has_logged('"ready"') and states(cluster) == ["encrypted"])
        assert anna.api("GET", f"files/{file}/download") == content

    # An empty file says that the volume is lost.
    (volumes / renew_without_volumes()).touch()
    with server.running("--key-file", key):
        eventually(lambda: not keys_of(data, key)["older_data_keys"])


def test_a_key_that_is_renewed_during_a_conversion_leaves_every_file_readable(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    data, anna, content = cluster.data(1), cluster.user("anna"), random.randbytes(100_000)
    file = anna.put("root", "a", content, "application/octet-stream")
    server, keyring, keyrings = Server(cluster, 1), data / "keyring", []
    for _ in range(2):
        cairn("admin", "key", "renew", "--data", data, "--key-file", key)
        keyrings.append(keyring.read_bytes())
    keyring.write_bytes(keyrings[0])

    # This acts as the second `cairn admin key renew`, whose lock keeps the conversion from ending too soon.
    lock = os.open(data, os.O_RDONLY)
    fcntl.flock(lock, fcntl.LOCK_EX)
    with server.running("--key-file", key):
        eventually(lambda: server.has_logged("converting files"))
        keyring.write_bytes(keyrings[1])
        os.close(lock)
        eventually(lambda: server.has_logged("all files use the current data key"))
    with server.running("--key-file", key):
        eventually(lambda: server.has_logged('"ready"') and server.has_logged("all files use the current data key"))
        assert anna.api("GET", f"files/{file}/download") == content


def test_a_disk_that_is_away_during_a_conversion_stays_readable(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    data, anna, content = cluster.data(1), cluster.user("anna"), random.randbytes(100_000)
    file = anna.put("root", "a", content, "application/octet-stream")
    server = Server(cluster, 1)
    (data / "chunks").rename(tmp_path / "unmounted")
    cluster.replace_chunk_disk()
    for _ in range(3):
        with server.running("--key-file", key):
            eventually(lambda: server.has_logged('"ready"') and not keys_of(data, key)["older_data_keys"])
        cairn("admin", "key", "renew", "--data", data, "--key-file", key)
    cluster.replace_chunk_disk()
    (tmp_path / "unmounted").rename(data / "chunks")
    with server.running("--key-file", key):
        eventually(lambda: server.has_logged('"ready"') and states(cluster) == ["encrypted"])
        assert anna.api("GET", f"files/{file}/download") == content
    check_disk(data, key)


def test_a_first_conversion_waits_for_the_disk_with_the_chunks(start_cluster, tmp_path):
    cluster, key = start_cluster(), new_key(tmp_path / "key")
    server = Server(cluster, 1)
    (cluster.data(1) / "chunks").rename(tmp_path / "unmounted")
    (cluster.data(1) / "chunks").mkdir()
    with server.running("--key-file", key) as process:
        eventually(lambda: process.poll() is not None or '"ready"' in (server.folder / "own.log").read_text())
    assert "mount it" in (server.folder / "own.log").read_text()


# Conversion


@contextlib.contextmanager
def uploading(user, node, written):
    """Uploads through one node all the while, and records the hashes of the acknowledged files."""
    is_over, failures = threading.Event(), []

    def put(name, content):
        try:
            return user.api("PUT", f"folders/root/files/{name}", content, node)
        except AssertionError as error:  # a busy machine may elect a new leader too slowly
            if ", 503, " not in str(error):
                raise

    def upload():
        try:
            while not is_over.wait(0.2):
                name, content = f"file-{len(written)}", marker("load").encode() + random.randbytes(random.choice([100, 50_000]))
                eventually(lambda: put(name, content))
                written[name] = hashlib.sha256(content).hexdigest()
        except Exception as error:
            failures.append(error)

    thread = threading.Thread(target=upload)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()
    assert not failures


def convert(cluster, node, key, user, written):
    """Restarts a node with a key, and kills it in both phases of its conversion."""
    data = cluster.data(node)

    def has_converted(folder):
        current = (data / "keyring").exists() and (data / "keyring").read_bytes()[30:22:-1].hex()
        return any(data_key(path) == current for path in (data / folder).iterdir() if path.suffix != ".rewriting")

    with uploading(user, node % 3 + 1, written):
        server = Server(cluster, node)
        for folder in "tls", "replicas/state", "replicas/journal", "chunks/volumes":
            server.kill_when(lambda: has_converted(folder), "--key-file", key)
        cluster.run("restart", node, LOCAL_KEY_FILE=key)
        eventually(lambda: states(cluster)[node - 1:node] == ["encrypted"])
    eventually(lambda: status(cluster)["healthy"])


def test_a_cluster_is_converted_node_by_node_while_it_serves_and_crashes(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(3, LOCAL_KEY_FILE="")
    store_markers(cluster, tmp_path / "home", is_short=True)
    anna, written = cluster.user("anna"), {}
    for number in range(8):
        content = marker("before").encode() + random.randbytes(3 << 20)
        anna.put("root", f"large-{number}", content, "application/octet-stream")
        written[f"large-{number}"] = hashlib.sha256(content).hexdigest()
    eventually(lambda: status(cluster)["healthy"])
    assert states(cluster) == ["plain"] * 3
    leftover = cluster.data(1) / "replicas/set-aside-1/journal"
    leftover.mkdir(parents=True)
    (leftover / "segment").write_text(marker("leftover"))

    convert(cluster, 1, key, anna, written)
    assert any("nodes [2, 3] are not encrypted" in advice for advice in status(cluster)["next"])
    for node in 2, 3:
        convert(cluster, node, key, anna, written)
    before = keys_of(cluster.data(2), key)["data_key"]
    cairn("admin", "key", "renew", "--data", cluster.data(2), "--key-file", key)
    convert(cluster, 2, key, anna, written)

    assert keys_of(cluster.data(2), key)["data_key"] != before
    assert "all nodes are encrypted" in cluster.admin("status") and metric(cluster, 2, "cairn_encrypted") == 1
    assert anna.hashes("root") == written
    # Repair would hide chunks that a conversion has damaged.
    assert "no damage found" in cluster.admin("storage", "scrub")
    cluster.run("down")
    for node in 1, 2, 3:
        check_disk(cluster.data(node), key)


def test_the_status_reports_a_renewal_that_waits_for_a_restart(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    cairn("admin", "key", "renew", "--data", cluster.data(1), "--key-file", key)
    assert "renewed data key" in cluster.attempt("status").stdout
    cluster.kill_and_restart(1)
    assert "renewed data key" not in cluster.attempt("status").stdout


def destroy_header(volume):
    with volume.open("r+b") as file:
        file.write(random.randbytes(4096))


def test_a_damaged_token_does_not_stop_a_conversion(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    server = Server(cluster, 1)
    destroy_header(cluster.data(1) / "admin-token")
    cairn("admin", "key", "renew", "--data", cluster.data(1), "--key-file", key)
    with server.running("--key-file", key):
        eventually(lambda: server.has_logged("file not converted") and server.has_logged('"ready"'))


def destroy_both_headers(volume):
    destroy_header(volume)
    destroy_header(Path(f"{volume}.header"))


@pytest.mark.smoke
def test_a_volume_survives_the_loss_of_its_first_block(start_cluster, tmp_path):
    cluster = start_cluster(LOCAL_KEY_FILE=new_key(tmp_path / "key"))
    anna, content = cluster.user("anna"), random.randbytes(100_000)
    file = anna.put("root", "a", content, "application/octet-stream")
    for name in "00000001.volume", "00000001.volume.header", "00000001.volume":
        destroy_header(cluster.data(1) / "chunks/volumes" / name)
        cluster.kill_and_restart(1)
        assert anna.api("GET", f"files/{file}/download") == content


def test_a_scrub_repairs_each_header_of_a_volume_or_reports_why_not(start_cluster, tmp_path):
    cluster = start_cluster(LOCAL_KEY_FILE=new_key(tmp_path / "key"))
    cluster.user("anna").put("root", "a", random.randbytes(100_000), "application/octet-stream")
    cluster.run("restart", 1)
    volume, spare = sorted(cluster.data(1).glob("chunks/volumes/00000001.*"))
    for path in volume, spare:
        destroy_header(path)
        cluster.admin("storage", "scrub")
        assert data_key(path)
    assert "rewrote a damaged or missing" in (cluster.folder / "1/log").read_text()
    spare.unlink()
    spare.mkdir()
    cluster.admin("storage", "scrub")
    assert "cannot repair the encryption header" in cluster.attempt("status").stdout


@pytest.mark.parametrize("destroy", [destroy_both_headers, Path.unlink])
def test_a_scrub_finds_that_an_open_volume_is_lost(start_cluster, tmp_path, destroy):
    cluster = start_cluster(LOCAL_KEY_FILE=new_key(tmp_path / "key"))
    anna, content = cluster.user("anna"), random.randbytes(100_000)
    file = anna.put("root", "a", content, "application/octet-stream")
    cluster.admin("storage", "scrub")
    destroy(cluster.data(1) / "chunks/volumes/00000001.volume")
    scrub = cluster.attempt("storage", "scrub")
    assert "no damage found" not in scrub.stdout and "damaged" in scrub.stdout
    anna.put("root", "b", content, "application/octet-stream")
    cluster.run("restart", 1)
    assert anna.api("GET", f"files/{file}/download") == content


def test_a_node_starts_without_a_volume_that_it_cannot_recover(start_cluster, tmp_path):
    key = new_key(tmp_path / "key")
    cluster = start_cluster(LOCAL_KEY_FILE=key)
    cluster.user("anna").put("root", "photo", random.randbytes(100_000), "application/octet-stream")
    server = Server(cluster, 1)
    destroy_both_headers(volume := cluster.data(1) / "chunks/volumes/00000001.volume")
    assert "move it" in cairn(*server.words, "--key-file", key, code=1)
    volume.rename(tmp_path / "volume")
    cluster.run("restart", 1)
    eventually(lambda: "/photo" in cluster.attempt("storage", "lost-file", "list").stdout)
