"""The virus scan, against a real clamd that knows one harmless signature."""

import hashlib
import io
import json
import os
import random
import signal
import socket
import socketserver
import subprocess
import threading
import zipfile

import pytest

from harness.accounts import MIB, Account
from harness.cluster import cluster
from harness.machine import CLAMD_SOCKET, require, temporary_folder
from harness.signer import Signer, outcome
from harness.waiting import eventually
from search.searcher import admin
from teams.test_editing import Editor

VIRUS = b"a harmless sample for the tests of the scan"


class Clamd:
    def __init__(self, folder):
        self.folder, self.process = folder, None
        (folder / "clamd.conf").write_text(
            f"Foreground yes\nLocalSocket {CLAMD_SOCKET}\nDatabaseDirectory {folder}\nTemporaryDirectory {folder}\n"
            "StreamMaxLength 12M\n")

    def start(self, pattern=VIRUS):
        self.stop()
        (self.folder / "test.ndb").write_text(f"Sample:0:*:{pattern.hex()}\n")
        self.process = subprocess.Popen(["clamd", "-c", self.folder / "clamd.conf"], stdout=subprocess.DEVNULL)

        def answers():
            assert self.process.poll() is None
            with socket.socket(socket.AF_UNIX) as connection:
                return connection.connect_ex(CLAMD_SOCKET) == 0 and connection.send(b"zPING\0") and connection.recv(9)

        eventually(answers)

    def stop(self):
        if self.process:
            self.process.terminate()
            self.process.wait()


@pytest.fixture(scope="module")
def running_clamd():
    require("clamd")
    with temporary_folder() as folder:
        daemon = Clamd(folder)
        daemon.start()
        yield daemon
        daemon.stop()


@pytest.fixture
def hold():
    admin("settings", "set", "scan.mode", "hold")
    yield
    for name in "scan.mode", "scan.size-max":
        admin("settings", "reset", name)


@pytest.fixture
def clamd(running_clamd, hold):
    return running_clamd


@pytest.fixture
def anna(tmp_path):
    """Owns the folder `team`, which is also a bucket."""
    account = Account(tmp_path / "anna")
    account.team = account.create_folder("team")
    return account


@pytest.fixture
def ben(anna, tmp_path):
    """May edit Anna's folder."""
    account = Account(tmp_path / "ben")
    anna.api("POST", "shares", {"resource_id": anna.team, "share_with": [account.name], "permission": "write"})
    return account


def send(account, method, path, body=None, headers={}):
    """Sends a request that may be refused."""
    body = json.dumps(body) if isinstance(body, dict) else body
    return account.request(
        method, f"/api/v1/{path}", body, {"Authorization": f"Bearer {account.token}"} | headers, signs_in=False)


def result(reply):
    return reply.status if reply.status < 300 else (reply.status, json.loads(reply.body)["error"]["code"])


def verdict(account, file):
    return eventually(lambda: (scan := account.api("GET", f"files/{file}")["scan"]) != "pending" and scan)


def quarantine(account):
    return {row["id"]: row for row in admin("quarantine", "list", "--limit", "1000") if row["owner"] == account.name}


def advice():
    return " ".join(cluster.attempt("status").stdout.split())


def check_refused(owner, file, name, refusal):
    """Tries every way to the bytes of a file in `team`."""
    status, code = refusal
    link = owner.api("POST", "shares/public", {"resource_id": owner.team})["short_code"]
    for path in "download", "download?version=1", "download?redirect=true", "chunks", "chunks/0", "thumbnail", "pages":
        assert result(send(owner, "GET", f"files/{file}/{path}")) == refusal, path
    reply = send(owner, "GET", f"files/{file}/download", headers={"Range": "bytes=1-5"})
    assert result(reply) == refusal and ("Retry-After" in reply.headers) == (status == 503)
    assert result(owner.request("GET", f"/api/v1/files/{file}/download?link={link}", signs_in=False)) == refusal
    for item in file, owner.team:
        assert result(send(owner, "POST", f"files/{item}/copy", {"parent_folder_id": "root"})) == refusal
    fetched = owner.api("POST", "files/fetch", {"ranges": [{"id": file, "version": 1, "size": 1000}]})
    assert code.encode() in fetched and VIRUS not in fetched

    archive = zipfile.ZipFile(io.BytesIO(owner.api("GET", f"files/zip?ids={owner.team}")))
    assert archive.testzip() is None and f"team/{name}" not in archive.namelist()
    assert b"virus" in archive.read(f"team/{name}.blocked.txt") and archive.read("team/z.txt") == b"fine"

    assert owner.dav("GET", f"team/{name}").status == status
    assert owner.dav("COPY", f"team/{name}", headers={"Destination": "/dav/copy"}).status == status
    assert owner.dav("MOVE", f"team/{name}", headers={"Destination": "/dav/team/z.txt"}).status == status
    assert owner.request("GET", f"/remote.php/dav/files/{owner.name}/team/{name}").status == status
    assert Signer(owner).request("GET", f"team/{name}").status == status
    source = {"x-amz-copy-source": f"team/{name}"}
    assert Signer(owner).request("PUT", "team/copy", headers=source).status == status
    upload = Signer(owner).request("POST", "team/parts?uploads").xml.findtext("{*}UploadId")
    assert Signer(owner).request("PUT", f"team/parts?partNumber=1&uploadId={upload}", headers=source).status == status
    assert outcome(Signer(owner).request("HEAD", f"team/{name}")) == 200

    checksum = owner.api("GET", f"files/{file}")["checksum"]
    assert owner.api("POST", "files/check-hash", {"chunk_hashes": [checksum]})["missing_chunks"] == [checksum]


# The tests without clamd come first, because it keeps running once a test has needed it.


def test_a_new_file_is_held_on_every_path_while_there_is_no_scanner(hold, anna, ben):
    anna.put(anna.team, "z.txt", b"fine")
    file = ben.put(anna.team, "new.txt", VIRUS * 1000)
    assert anna.api("GET", f"files/{file}")["scan"] == "pending"
    assert ben.api("GET", f"files/{file}/download") == VIRUS * 1000
    check_refused(anna, file, "new.txt", (503, "scan_pending"))
    eventually(lambda: f"clamd isn't available at {CLAMD_SOCKET}" in advice())

    admin("settings", "set", "scan.mode", "hold")
    assert result(send(anna, "GET", f"files/{file}/download")) == (503, "scan_pending")
    admin("quarantine", "release", f"{file}@1")
    assert anna.api("GET", f"files/{file}/download") == VIRUS * 1000
    assert anna.api("GET", f"files/{file}")["scan"] == "not_scanned"


def test_a_rewind_releases_no_held_version(hold, anna, ben):
    file = ben.put(anna.team, "new.txt", VIRUS)
    moment = anna.api("GET", f"files/{anna.put(anna.team, 'later', b'')}")["created_at"]
    anna.put(anna.team, "new.txt", b"fine")
    anna.api("POST", f"folders/{anna.team}/rewind", {"to": moment})
    eventually(lambda: anna.api("GET", f"files/{file}")["size"] == len(VIRUS))
    assert result(send(anna, "GET", f"files/{file}/download")) == (503, "scan_pending")


def test_an_upload_through_a_link_is_held_for_all_guests(hold, anna):
    # Guests have no account, so none of them can be known as the uploader.
    upload, view = [
        anna.api("POST", "shares/public", {"resource_id": anna.team, **fields})["short_code"]
        for fields in ({"permission": "upload"}, {})]
    path = f"/api/v1/folders/{anna.team}/files/new.txt?link={upload}"
    assert anna.request("PUT", path, VIRUS, signs_in=False).status < 300
    (item,) = anna.items(anna.team)
    reply = anna.request("GET", f"/api/v1/files/{item['file_id']}/download?link={view}", signs_in=False)
    assert result(reply) == (503, "scan_pending")


def test_clients_report_a_held_file_and_get_it_after_its_scan(hold, anna, ben, request):
    anna.put(anna.team, "z.txt", b"fine")
    file = ben.put(anna.team, "new.txt", b"a new word")
    output = anna.cairn("get", "team", "got", check=False)
    assert output.returncode == 1 and "hasn't been scanned" in output.stdout
    assert os.listdir(anna.home / "got/team") == ["z.txt"]
    sync = ["sync", "synced", "--remote", "team", "--once"]
    output = anna.cairn(*sync, check=False)
    assert output.returncode != 0 and "hasn't scanned it" in output.stdout
    assert (anna.home / "synced/z.txt").exists()
    eventually(lambda: ben.api("GET", "search?q=word")["results"])
    assert anna.api("GET", "search?q=word")["results"] == []

    admin("settings", "set", "scan.mode", "flag")
    assert anna.api("GET", f"files/{file}/download") == b"a new word"
    request.getfixturevalue("running_clamd")
    assert verdict(anna, file) == "clean"
    anna.cairn(*sync)
    assert (anna.home / "synced/new.txt").read_bytes() == b"a new word"


@pytest.mark.smoke
def test_an_infected_file_is_refused_on_every_path_and_reported(clamd, anna, ben, tmp_path):
    carl = Account(tmp_path / "carl")
    admin("user", "set", carl.name, "--administrator=true")
    anna.put(anna.team, "z.txt", b"fine")
    file = ben.put(anna.team, "bad.txt", b"words " * 9000 + VIRUS)
    assert verdict(anna, file) == "infected"
    check_refused(anna, file, "bad.txt", (403, "infected"))
    assert result(send(ben, "GET", f"files/{file}/download")) == (403, "infected")
    assert result(send(ben, "POST", f"files/{file}/copy", {"parent_folder_id": "root"})) == (403, "infected")
    eventually(lambda: anna.api("GET", "search?q=fine")["results"])
    assert anna.api("GET", "search?q=harmless")["results"] == []
    assert "bad.txt (infected)" in anna.cairn("ls", "-l", "team").stdout

    for account in anna, ben, carl:
        notices = eventually(lambda: [
            notice for notice in account.api("GET", "notifications")["items"] if notice.get("file_id") == file])
        assert [notice["type"] for notice in notices] == ["infected"]
    row = quarantine(anna)[f"{file}@1"]
    assert (row["uploader"], row["virus"], row["name"]) == (ben.name, "Sample.UNOFFICIAL", "bad.txt")
    assert "cairn admin quarantine list" in advice()

    admin("settings", "reset", "scan.mode")
    assert result(send(anna, "GET", f"files/{file}/download")) == (403, "infected")
    admin("quarantine", "release", f"{file}@1")
    assert anna.api("GET", f"files/{file}/download").endswith(VIRUS) and not quarantine(anna)
    assert ("quarantineReleased", f"{file}@1") in [(row["action"], row["name"]) for row in admin("audit", "list")]
    admin("user", "set", carl.name, "--administrator=false")


def test_an_upload_cannot_reuse_the_chunks_of_an_infected_file(clamd, anna):
    for last, state in (VIRUS, "infected"), (b"fine", "clean"):
        chunks = {hashlib.sha256(chunk).hexdigest(): chunk for chunk in (os.urandom(4 * MIB), last)}
        start = {"name": state, "parent_folder_id": "root", "size": 4 * MIB + len(last), "chunk_hashes": list(chunks)}
        upload = anna.api("POST", "files/upload/init", start)["upload_id"]
        for digest, chunk in chunks.items():
            anna.api("PUT", f"files/upload/{upload}/chunks/{digest}", chunk)
        assert verdict(anna, anna.api("POST", "files/upload/complete", {"upload_id": upload})["file_id"]) == state
        missing = anna.api("POST", "files/check-hash", {"chunk_hashes": list(chunks)})["missing_chunks"]
        assert missing == (list(chunks) if state == "infected" else [])


def test_the_editor_replays_no_infected_text(clamd, anna):
    file = anna.put("root", "a.txt", b"one")
    editor, late = Editor(anna, file), Editor(anna, file)
    editor.edit([VIRUS.decode()])
    eventually(lambda: quarantine(anna))
    anna.put("root", "a.txt", b"fine")
    assert Editor(anna, file).text == "fine"
    late.connect(1)
    assert late.wait(lambda update: update["edits"]) == "revision_gone"


def test_the_editor_shows_no_infected_text_while_a_lock_delays_its_merge(clamd, anna):
    lock = '<lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope><locktype><write/></locktype></lockinfo>'
    clamd.process.send_signal(signal.SIGSTOP)
    try:
        file = anna.put("root", "a.txt", VIRUS)
        Editor(anna, file).edit(["unsaved\n"])
        token = anna.dav("LOCK", "a.txt", lock).headers["Lock-Token"]
    finally:
        clamd.process.send_signal(signal.SIGCONT)
    assert verdict(anna, file) == "infected"
    assert anna.dav("PUT", "a.txt", b"fine", {"If": f"({token})"}).status == 204
    assert VIRUS not in send(anna, "GET", f"files/{file}/editing/text").body


def test_sync_keeps_its_copy_of_a_file_whose_new_version_is_infected(clamd, anna, ben):
    file = ben.put(anna.team, "plan.txt", b"the first version")
    assert verdict(anna, file) == "clean"
    sync = ["sync", "synced", "--remote", "team"]
    anna.cairn(*sync, "--once")
    ben.put(anna.team, "plan.txt", VIRUS)
    large = ben.put(anna.team, "large.bin", random.Random(1).randbytes(10 * MIB) + VIRUS)
    anna.put(anna.team, "z.txt", b"fine")
    assert [verdict(anna, file), verdict(anna, large)] == ["infected"] * 2
    assert anna.api("GET", "storage/advice")["old_versions"] == []
    output = anna.cairn(*sync, "--once", check=False)
    assert output.returncode != 0 and all(text in output.stdout for text in ("plan.txt", "large.bin", "virus"))
    assert (anna.home / "synced/plan.txt").read_bytes() == b"the first version"
    assert (anna.home / "synced/z.txt").exists() and not (anna.home / "synced/large.bin").exists()
    assert anna.names(anna.team) == ["large.bin", "plan.txt", "z.txt"]
    output = anna.cairn("get", "team", "got", check=False)
    assert output.stdout.count("contains a virus") == 2 and os.listdir(anna.home / "got/team") == ["z.txt"]

    for item, version in (file, 2), (large, 1):
        admin("quarantine", "delete", f"{item}@{version}")
    anna.cairn(*sync, "--once")
    assert anna.api("GET", f"files/{file}/download") == b"the first version"
    assert anna.names(anna.team) == ["plan.txt", "z.txt"] and not quarantine(anna)
    assert ("quarantineDeleted", f"{file}@2") in [(row["action"], row["name"]) for row in admin("audit", "list")]
    assert {"deleted", "version_deleted"} <= {row["action"] for row in anna.api("GET", "audit")["items"]}


def test_earlier_versions_are_scanned_when_the_scan_is_turned_on(running_clamd, anna, request):
    for content in [b"first", VIRUS] + [b"%d" % number for number in range(20)]:
        file = anna.put(anna.team, "log.txt", content)
    assert "scan" not in anna.api("GET", f"files/{file}")
    request.getfixturevalue("hold")

    def scans():
        found = [version["scan"] for version in anna.api("GET", f"files/{file}/versions")["items"]]
        return "pending" not in found and found

    assert eventually(scans) == ["clean"] * 20 + ["infected", "clean"]
    assert anna.api("GET", f"files/{file}/download?version=1") == b"first"
    assert result(send(anna, "GET", f"files/{file}/download?version=2")) == (403, "infected")
    assert result(send(anna, "POST", f"files/{file}/versions/2/restore")) == (403, "infected")


def test_a_file_over_a_size_limit_is_readable_and_not_scanned(clamd, anna, ben):
    over_clamd = ben.put(anna.team, "a.bin", random.Random(2).randbytes(14 * MIB))
    assert verdict(anna, over_clamd) == "not_scanned"
    admin("settings", "set", "scan.size-max", "1KiB")
    over_setting = ben.put(anna.team, "b.bin", VIRUS * 100)
    assert anna.api("GET", f"files/{over_setting}")["scan"] == "not_scanned"
    for file in over_clamd, over_setting:
        assert send(anna, "GET", f"files/{file}/download").status == 200


def test_a_file_that_the_scanner_has_not_read_to_its_end_is_never_clean(running_clamd, anna, request):
    start, replies = b"hang up on this file", [b"stream: OK\0", b"stream: Sample FOUND\0"]

    class HastyScanner(socketserver.StreamRequestHandler):
        def handle(self):
            if self.rfile.read(6) == b"zPING\0":
                return self.wfile.write(b"PONG\0")
            self.rfile.read(len(b"zINSTREAM\0") - 6)
            while part := self.rfile.read(int.from_bytes(self.rfile.read(4), "big")):
                if part.startswith(start):
                    return self.wfile.write(replies.pop(0))
            self.wfile.write(b"stream: OK\0")

    running_clamd.stop()
    scanner = socketserver.ThreadingUnixStreamServer(CLAMD_SOCKET, HastyScanner)
    threading.Thread(target=scanner.serve_forever, daemon=True).start()
    try:
        request.getfixturevalue("hold")
        # The file is larger than the socket's buffer, so sending it fails.
        file = anna.put(anna.team, "a.bin", start + random.Random(3).randbytes(2 * MIB))
        assert verdict(anna, file) == "infected"
    finally:
        scanner.shutdown()
        scanner.server_close()
        os.remove(CLAMD_SOCKET)
        running_clamd.start()


def test_a_rescan_uses_the_new_signatures(clamd, anna):
    mistaken, missed = anna.put(anna.team, "a.txt", VIRUS), anna.put(anna.team, "b.txt", b"a newer sample")
    empty = anna.put(anna.team, "c.txt", b"")
    assert [verdict(anna, file) for file in (mistaken, missed, empty)] == ["infected", "clean", "clean"]
    clamd.start(b"a newer sample")
    try:
        admin("quarantine", "rescan")
        admin("quarantine", "rescan", f"{missed}@1")
        eventually(lambda: list(quarantine(anna)) == [f"{missed}@1"])
        assert anna.api("GET", f"files/{mistaken}/download") == VIRUS
    finally:
        clamd.start()
