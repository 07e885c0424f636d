"""Vaults keep names and contents from the server, and other programs for Cryptomator's format open them."""

import base64
import io
import json
import os
import subprocess
import time
import unicodedata
import urllib.parse

import pytest
from pycryptomator.cryptomator import Vault, aes_siv_encrypt, init_vault

from harness.machine import CAIRN, needs
from harness.proxy import Proxy, Response
from harness.waiting import eventually

MARKER = "zebrafinch"
PASSPHRASE = f"five random {MARKER} words here"
LONG = f"{MARKER}-" + "x" * 200
CHUNK, SEALED, HEADER = 32768, 32768 + 28, 68


class Computer:
    """A user's machine, whose requests pass through the proxy."""

    def __init__(self, user, proxy, home):
        self.user, self.proxy, self.home = user, proxy, home
        (home / "run").mkdir(parents=True)
        self.variables = {
            "PATH": os.environ["PATH"], "HOME": str(home), "XDG_RUNTIME_DIR": str(home / "run"),
            "CAIRN_URL": proxy.endpoint, "CAIRN_TOKEN": user.token,
        }

    def attempt(self, *words, input=b""):
        command = [CAIRN, *map(str, words)]
        return subprocess.run(command, input=input, capture_output=True, env=self.variables, cwd=self.home, timeout=300)

    def run(self, *words, **options):
        run = self.attempt(*words, **options)
        assert run.returncode == 0, run.stderr.decode()
        return run.stdout

    def fails(self, reason, *words, **options):
        run = self.attempt(*words, **options)
        assert run.returncode == 1 and reason in run.stderr.decode(), (words, run.returncode, run.stderr.decode())
        return run

    def vault(self, verb, path, passphrase=PASSPHRASE, error=None):
        words, line = ["vault", verb, path, "--passphrase-file", "-"], f"{passphrase}\n".encode()
        return self.fails(error, *words, input=line) if error else self.run(*words, input=line)

    def names(self, path):
        return sorted(self.run("ls", "-R", path).decode().splitlines())

    def stored(self, path):
        """The server's item at a path."""
        return self.user.api("GET", "files?path=" + urllib.parse.quote(path))

    def open_elsewhere(self, path):
        """Downloads a vault's ciphertext, and opens it with pycryptomator."""
        copy = self.home / f"copy-{time.monotonic_ns()}"
        self.run("get", f"id:{self.stored(path)['id']}/.", copy)
        return Vault(str(copy), PASSPHRASE)

    def overwrite(self, vault, local_path, content):
        """Writes to the server's counterpart of a file in a copy of /v, as a hostile server could."""
        folder, name = os.path.split(os.path.relpath(local_path, vault.base))
        self.user.put(self.stored(f"/v/{folder}")["id"], name, content)


@pytest.fixture
def anna(single_node, tmp_path):
    """A new user with the empty, unlocked vault /v."""
    user = single_node.user(f"anna{time.monotonic_ns()}")
    with Proxy(user.login["CAIRN_URL"]) as proxy:
        computer = Computer(user, proxy, tmp_path / "home")
        computer.vault("create", "/v")
        yield computer


def make_tree(root, files):
    for path, content in files.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).mkdir(exist_ok=True) if content is None else (root / path).write_bytes(content)
    return root


def files_in(root):
    return {str(path.relative_to(root)): None if path.is_dir() else path.read_bytes() for path in root.rglob("*")}


def files_of(vault):
    found = {}
    for root, folders, files in vault.walk("/"):
        for name in folders + files:
            path, content = os.path.join(root, name), io.BytesIO()
            if name in files:
                with open(vault.getInfo(path).contentsC9, "rb") as stored:
                    Vault._decryptf(vault.pk, stored, content)
            found[path[1:]] = content.getvalue() if name in files else None
    return found


def marked(byte_count):
    return (MARKER.encode() + os.urandom(22)) * (byte_count // 32) + os.urandom(byte_count % 32)


SAMPLE = {
    f"{MARKER}.txt": marked(100), "empty": b"", "one chunk": marked(CHUNK), "two chunks": marked(2 * CHUNK),
    "grüße 日本 🙂": marked(CHUNK + 1), LONG: marked(50), "x" * 146: b"fits", "x" * 147: marked(CHUNK - 1),
    MARKER: None, f"{MARKER}/hollow": None, f"{MARKER}/{LONG}": None, f"{MARKER}/{LONG}/deep": marked(64),
}


@pytest.mark.smoke
def test_pycryptomator_opens_our_vault_and_the_server_sees_no_plaintext(anna, single_node, tmp_path):
    anna.run("put", f"{make_tree(tmp_path / 'tree', SAMPLE)}/.", "/v")
    assert files_of(anna.open_elsewhere("/v")) == SAMPLE
    anna.run("get", "/v", tmp_path / "back")
    assert files_in(tmp_path / "back/v") == SAMPLE
    assert anna.run("cat", f"/v/{MARKER}/{LONG}/deep") == SAMPLE[f"{MARKER}/{LONG}/deep"]
    assert anna.proxy.has_seen("vault.cryptomator") and not anna.proxy.has_seen(MARKER)
    # The node is running, so `grep` may miss a file that has just been deleted. Only its output counts.
    found = [subprocess.run(["grep", "-rlF", text, single_node.data(1)], capture_output=True).stdout for text in ("dir.c9r", MARKER)]
    assert found[0] and not found[1]


def test_we_open_the_vault_of_pycryptomator_and_it_reads_our_changes(anna, tmp_path):
    (tmp_path / "theirs").mkdir()
    init_vault(str(tmp_path / "theirs"), PASSPHRASE)
    theirs = Vault(str(tmp_path / "theirs"), PASSPHRASE)
    for path, content in SAMPLE.items():
        theirs.mkdir(f"/{path}") if content is None else theirs.encryptFile(io.BytesIO(content), f"/{path}")
    anna.run("put", tmp_path / "theirs", "/")
    anna.run("put", tmp_path / "theirs", "/")
    anna.vault("unlock", "/theirs", "not the passphrase", error="the passphrase is wrong")
    anna.vault("unlock", "/theirs")
    anna.run("get", "/theirs/.", tmp_path / "back")
    assert files_in(tmp_path / "back") == SAMPLE
    anna.run("put", "-", "/theirs/" + unicodedata.normalize("NFD", "grüße 日本 🙂"), input=b"new")
    anna.run("put", "-", f"/theirs/{LONG}", input=b"newer")
    assert files_of(anna.open_elsewhere("/theirs")) == SAMPLE | {"grüße 日本 🙂": b"new", LONG: b"newer"}


def test_large_files_pipes_and_links_come_back_and_a_repeat_sends_nothing(anna, tmp_path):
    files = {"large": marked(20_000_001), LONG: marked(9_000_000), "small": b"old", "note": b"same"}
    tree = make_tree(tmp_path / "tree", files)
    (tree / "link").symlink_to("small")
    (tree / "small").chmod(0o600)
    anna.run("put", tree, "/v")
    assert anna.run("put", tree, "/v") == b""
    (tree / "small").write_bytes(b"new")
    (tree / "large").write_bytes(marked(3_000_000))
    assert sorted(anna.run("put", tree, "/v").decode().split()) == [f"{tree}/large", f"{tree}/small"]
    anna.run("get", "/v/tree", tmp_path / "back")
    assert files_in(tmp_path / "back/tree") == files_in(tree)
    assert os.readlink(tmp_path / "back/tree/link") == "small"
    assert (tmp_path / "back/tree/small").stat().st_mode & 0o777 == 0o600
    assert anna.run("get", "/v/tree", tmp_path / "back") == b""
    for byte_count in (0, 1 << 20, 9_000_001):
        piped = marked(byte_count)
        anna.run("put", "-", "/v/piped", input=piped)
        assert anna.run("cat", "/v/piped") == piped
        assert json.loads(anna.run("ls", "--json", "/v/piped"))[0]["size"] == byte_count
    assert not anna.proxy.has_seen(MARKER)


def test_files_and_folders_move_between_long_and_short_names_and_are_removed(anna):
    before = anna.user.hashes(anna.stored("/v")["id"])
    anna.run("mkdir", "/v/top/folder/inner")
    anna.run("put", "-", "/v/top/folder/inner/file", input=b"inner")
    anna.run("put", "-", "/v/top/file", input=b"outer")
    file, folder = "top/file", "top/folder"
    for name in (f"{MARKER}-short", f"top/{LONG}", f"{LONG}-again", "top/short"):
        anna.run("mv", f"/v/{file}", f"/v/{name}.txt")
        anna.run("mv", f"/v/{folder}", f"/v/{name}")
        file, folder = f"{name}.txt", name
        assert files_of(anna.open_elsewhere("/v")) == {
            "top": None, file: b"outer", folder: None, f"{folder}/inner": None, f"{folder}/inner/file": b"inner"}
    anna.fails("into itself", "mv", "/v/top", "/v/top/short/inner")
    anna.fails("exists", "mv", "/v/top/short/inner/file", "/v/top/short.txt")
    anna.run("rm", "/v/top")
    anna.fails("no such file", "rm", "/v/top")
    anna.run("rm", "-f", "/v/top")
    after = anna.user.hashes(anna.stored("/v")["id"])
    assert {path for path in after if after[path]} == {path for path in before if before[path]}
    assert not anna.proxy.has_seen(MARKER)


@pytest.mark.parametrize("command, outcomes", [
    (["mkdir", f"/v/{LONG}-new"], [[], [f"{LONG}-new/"]]),
    (["put", "-", f"/v/{LONG}-new"], [[], [f"{LONG}-new"]]),
    (["mv", f"/v/{LONG}", f"/v/{LONG}-new"], None),
    (["rm", f"/v/{LONG}"], None),
])
def test_an_interruption_at_any_step_leaves_a_valid_vault(anna, command, outcomes):
    for allowed in range(20):
        for name in anna.run("ls", "/v").decode().split():
            anna.run("rm", f"/v/{name}")
        if not outcomes:
            anna.run("put", "-", f"/v/{LONG}/inner/file", input=b"kept")
        changes = iter(range(allowed))
        anna.proxy.fault = lambda method, path, forward: Response(401) if method != "GET" and next(changes, None) is None else forward()
        is_done = anna.attempt(*command, input=b"new").returncode == 0
        anna.proxy.fault = None
        names, found = anna.names("/v"), files_of(anna.open_elsewhere("/v"))
        assert [name.rstrip("/") for name in names] == sorted(found)
        assert not outcomes or names == outcomes[is_done]
        assert command[0] != "mv" or list(found.values()).count(b"kept") == 1
        if is_done:
            break
    assert is_done and allowed > 2


def writes_into_the_vault(tmp_path):
    tree = make_tree(tmp_path / "tree", {"v/secret": marked(64)})
    return [
        ["put", tree / "v/secret", "/v"], ["put", tree / "v/secret", "/v/"], ["put", tree / "v/secret", "/v/a/b/"],
        ["put", tree / "v", "/"], ["put", f"{tree}/.", "/"], ["mkdir", "/v/a/b"],
    ]


def test_a_locked_vault_receives_nothing_on_any_machine(anna, tmp_path):
    anna.run("put", "-", "/plain", input=b"plain")
    anna.run("put", "-", "/v/file", input=b"secret")
    before = anna.user.hashes("root")
    for words in (["mv", "/plain", "/v"], ["cp", "/plain", "/v/x"], ["mv", "/v/file", "/"], ["cp", "/v/file", "/"]):
        anna.fails("cross the border", *words)
    for words in (["file", "show"], ["file", "size"], ["versions"], ["cp", "/v/file"]):
        anna.fails("work inside the vault /v", *words, f"/v/{MARKER}")
    anna.run("vault", "lock", "/v")
    assert anna.run("vault", "list").decode().split()[-2:] == ["locked", "/v"]
    assert not [path for path in (anna.home / "run").rglob("*") if path.is_file()]
    for words in (["ls", "/v"], ["ls", "-R", "/"], ["cat", "/v/file"], ["get", "/.", "all"], ["rm", "/v/file"]):
        anna.fails("cairn vault unlock /v", *words)
    assert files_in(anna.home / "all") == {"plain": b"plain"}
    stranger = Computer(anna.user, anna.proxy, tmp_path / "other")
    for computer in (anna, stranger):
        for words in writes_into_the_vault(tmp_path):
            computer.fails("cairn vault unlock /v", *words)
        computer.fails("sync doesn't encrypt", "sync", tmp_path / "tree", "--remote", "/v", "--once")
    for words in (["mv", "/plain", "/v"], ["cp", "/plain", "/v/x"], ["cp", "/plain", "/v/a/"]):
        stranger.fails("cairn vault unlock /v", *words)
    assert anna.user.hashes("root") == before and not anna.proxy.has_seen(MARKER)
    stranger.run("sync", "ciphertext", "--remote", "/v", "--once")
    assert files_of(Vault(str(stranger.home / "ciphertext"), PASSPHRASE)) == {"file": b"secret"}


@pytest.mark.parametrize("attack", ["gone", "plain", "swapped", pytest.param("withheld", marks=pytest.mark.smoke)])
def test_a_server_cannot_replace_the_vault(anna, tmp_path, attack):
    if attack == "withheld":
        anna.proxy.fault = lambda method, path, forward: Response(404) if "/download" in path else forward()
    else:
        anna.user.api("DELETE", f"files/{anna.stored('/v')['id']}")
    if attack == "plain":
        anna.user.create_folder("v")
    if attack == "swapped":
        Computer(anna.user, anna.proxy, tmp_path / "other").vault("create", "/v")
    before = anna.user.hashes("root")
    for words in writes_into_the_vault(tmp_path):
        anna.fails("no longer the vault", *words)
    assert anna.user.hashes("root") == before and not anna.proxy.has_seen(MARKER)
    if attack == "swapped":
        anna.vault("unlock", "/v", error="no longer the vault")
        anna.run("vault", "forget", "/v")
        anna.vault("unlock", "/v")


@pytest.mark.parametrize("words", [("mv", "/v", "/w"), ("rm", "/v")])
def test_a_user_is_warned_when_a_path_stops_being_a_vault(anna, words):
    run = anna.attempt(*words)
    assert run.returncode == 0 and b"/v is no longer a vault" in run.stderr


def test_a_server_cannot_choose_where_a_moved_vault_is_remembered(anna):
    anna.user.create_folder("w")
    anna.fails("/w/ to put it inside", "mv", "/v", "/w")
    anna.run("mv", "/v", "/w/")
    assert anna.run("vault", "list").decode().split()[-1] == "/w/v"


@needs("FUSE")
def test_a_server_cannot_turn_a_vault_into_a_plain_mount_by_claiming_a_move(anna):
    anna.run("vault", "lock", "/v")
    anna.fails("is a locked vault", "mount", "m", "--remote", "/v")
    [pairing] = anna.home.rglob("pairing.json")
    pairing.write_text(json.dumps(json.loads(pairing.read_text()) | {"moved_remote": "/elsewhere"}))
    anna.fails("/v is a vault, but", "mount", "m", "--remote", "/v")


def test_a_vault_stays_known_however_the_user_name_is_spelled(anna):
    login, known = anna.home / ".config/cairn/login.json", anna.home / ".config/cairn/vaults.json"
    known.write_text(json.dumps([vault | {"user": anna.user.name} for vault in json.loads(known.read_text())]))
    login.write_text(json.dumps(
        {"gateway": anna.variables["CAIRN_URL"], "token": anna.variables.pop("CAIRN_TOKEN"), "name": anna.user.name.upper()}))
    anna.user.api("DELETE", f"files/{anna.stored('/v')['id']}")
    anna.fails("no longer the vault", "put", "-", f"/v/{MARKER}", input=MARKER.encode())
    assert not anna.proxy.has_seen(MARKER)


def test_damaged_and_hostile_entries_are_reported_and_the_others_arrive(anna, tmp_path):
    files = {name: marked(2 * CHUNK + 9) for name in ("good", "flipped", "cut", "swapped", "stub")}
    anna.run("put", f"{make_tree(tmp_path / 'tree', files | {'a/loop/file': b'', 'lost/file': b''})}/.", "/v")
    vault = anna.open_elsewhere("/v")
    for name, change in {
        "flipped": lambda stored: stored[:40_000] + bytes([stored[40_000] ^ 1]) + stored[40_001:],
        "cut": lambda stored: stored[:-1],
        "swapped": lambda stored: stored[:HEADER] + stored[HEADER + SEALED:][:SEALED] + stored[HEADER:][:SEALED],
        "stub": lambda stored: stored[:HEADER + 5],
    }.items():
        with open(vault.getInfo(f"/{name}").contentsC9, "rb") as stored:
            anna.overwrite(vault, stored.name, change(stored.read()))
    with open(vault.getInfo("/a").dirC9, "rb") as above, open(vault.getInfo("/good").contentsC9, "rb") as good:
        anna.overwrite(vault, vault.getInfo("/a/loop").dirC9, above.read())
        anna.overwrite(vault, vault.getInfo("/lost").dirC9, b"no such folder")
        content = good.read()
        anna.overwrite(vault, good.name.replace(".c9r", " (conflicted copy).c9r"), content)
    for name in (b"..", b"../escaped"):
        sealed = base64.urlsafe_b64encode(aes_siv_encrypt(vault.pk, vault.hk, name)).decode()
        anna.overwrite(vault, f"{vault.root}/{sealed}.c9r", content)
    listed = ["inside itself", "content is missing", "conflicted copy", 'name ".."', 'name "../escaped"', "truncated"]
    errors = anna.fails("9 failed", "get", "/v", tmp_path / "back").stderr.decode()
    assert all(reason in errors for reason in listed) and errors.count("doesn't decrypt at byte") == 3
    assert {path: content for path, content in files_in(tmp_path / "back").items() if content is not None} == {
        "v/good": files["good"]}
    listing = anna.fails("", "ls", "-R", "/v")
    assert all(reason in listing.stderr.decode() for reason in listed) and b"good\n" in listing.stdout
    assert files["flipped"][:CHUNK].startswith(anna.fails("at byte 32768", "cat", "/v/flipped").stdout)
    anna.run("rm", "/v/stub", "/v/lost", "/v/a")
    assert anna.run("cat", "/v/good") == files["good"]


def test_hostile_key_files_are_refused(anna):
    folder = anna.stored("/v")["id"]
    masterkey = anna.user.api("GET", f"files/{anna.stored('/v/masterkey.cryptomator')['id']}/download")
    masterkey = masterkey if isinstance(masterkey, dict) else json.loads(masterkey)
    anna.user.put(folder, "masterkey.cryptomator", json.dumps(masterkey | {"scryptCostParam": 1 << 30}))
    anna.vault("unlock", "/v", error="excessive scrypt parameters")
    claims = anna.user.api("GET", f"files/{anna.stored('/v/vault.cryptomator')['id']}/download").split(b".")[1]
    header = base64.urlsafe_b64encode(b'{"kid":"masterkeyfile:masterkey.cryptomator","typ":"JWT","alg":"none"}')
    anna.user.put(folder, "vault.cryptomator", header + b"." + claims + b".")
    anna.vault("unlock", "/v", error='the signature "none"')
    anna.fails("no longer the vault", "ls", "/v")


def test_the_passphrase_differs_from_the_password_and_can_be_changed(anna, tmp_path):
    del anna.variables["CAIRN_TOKEN"]
    anna.variables |= {"CAIRN_URL": anna.user.login["CAIRN_URL"], "CAIRN_CA": anna.user.login["CAIRN_CA"]}
    anna.run("login", "--user", anna.user.name, "--password", anna.user.password)
    anna.vault("create", "/w", anna.user.password, error="looks like your password")
    anna.vault("create", "/w", "short", error="at least 10 characters")
    assert anna.user.names("root") == ["v"]
    anna.vault("unlock", "/v")
    anna.run("put", "-", "/v/file", input=b"kept")
    # The 16 bits of the check match one passphrase in 65,536 by chance, so use a login without it.
    anna.variables["CAIRN_TOKEN"] = anna.user.token
    anna.run("vault", "change-passphrase", "/v", "--passphrase-file", "-", "--new-passphrase-file", "-",
             input=f"{PASSPHRASE}\nanother passphrase\n".encode())
    assert len(anna.user.api("GET", f"files/{anna.stored('/v/masterkey.cryptomator')['id']}/versions")["items"]) == 1
    anna.run("vault", "lock")
    anna.vault("unlock", "/v", error="the passphrase is wrong")
    anna.vault("unlock", "/v", "another passphrase")
    assert anna.run("cat", "/v/file") == b"kept"


def test_a_vault_stays_known_when_it_is_moved_and_opens_when_it_is_shared(anna, single_node, tmp_path):
    anna.run("put", "-", "/v/file", input=b"kept")
    anna.run("mv", "/v", "/above/")
    assert anna.run("cat", "/above/v/file") == b"kept"
    ben = Computer(single_node.user(f"ben{time.monotonic_ns()}"), anna.proxy, tmp_path / "ben")
    anna.run("share", "/above/v", "--with", ben.user.name, "--permission", "write")
    shared = f"{anna.user.name}:v"
    eventually(lambda: anna.user.name.encode() in ben.run("share", "list"))  # A share reaches this list asynchronously.
    ben.vault("unlock", shared)
    ben.run("put", "-", f"{shared}/{LONG}/{LONG}", input=marked(64))
    assert anna.names("/above") == ["v/", "v/file", f"v/{LONG}/", f"v/{LONG}/{LONG}"]
    anna.run("rm", "/above")
    assert json.loads(anna.run("vault", "list", "--json")) == {"vaults": []}
    assert not anna.proxy.has_seen(MARKER)


def test_a_logout_locks_the_vaults(anna):
    del anna.variables["CAIRN_TOKEN"]
    anna.variables["CAIRN_PASSWORD"] = anna.user.password
    anna.run("login", "--user", anna.user.name)
    anna.run("ls", "/v")
    anna.run("logout")
    assert not os.listdir(anna.home / "run" / "cairn-vaults")
    anna.run("login", "--user", anna.user.name)
    anna.fails("locked vault", "ls", "/v")


def test_a_vault_is_known_at_the_end_of_a_resumed_transfer(anna):
    def lose_answer(method, path, forward):
        answer = forward()
        return answer if method == "GET" else Response(401)

    anna.proxy.fault = lose_answer
    assert anna.attempt("cp", "/v", "/w").returncode != 0
    anna.proxy.fault = None
    assert b"Continuing" in anna.attempt("cp", "/v", "/w").stderr
    assert "/w" in anna.run("vault", "list").decode().split()


def test_a_download_reports_an_unencrypted_file_in_a_vaults_folder(anna):
    anna.run("put", "-", "/v/secret", input=b"secret")
    file = anna.user.put(anna.stored("/v")["id"], "photo", b"plain")
    anna.fails(f"`cairn get id:{file}`", "get", "/", "all")
    anna.run("get", f"id:{file}")
    assert [(anna.home / path).read_bytes() for path in ("all/v/secret", "photo")] == [b"secret", b"plain"]


def test_a_download_ignores_cryptomators_note_in_any_language(anna):
    anna.run("put", "-", "/v/secret", input=b"secret")
    folder = anna.stored("/v")["id"]
    for name in ("IMPORTANT.rtf", "WICHTIG.rtf", "重要.rtf"):
        anna.user.put(folder, name, b"{\\rtf1 See http://docs.cryptomator.org}")
    anna.run("get", "/", "all")
    assert [path.name for path in (anna.home / "all/v").iterdir()] == ["secret"]


@pytest.mark.parametrize("name", ["SEHR WICHTIG.rtf", "WICHTIG.rtf", "c", "about.cryptomator.txt"])
def test_a_download_reports_a_users_file_that_is_named_like_a_part_of_the_vault(anna, name):
    file = anna.user.put(anna.stored("/v")["id"], name, b"plain")
    anna.fails(f"`cairn get id:{file}`", "get", "/", "again")
