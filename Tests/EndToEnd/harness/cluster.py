"""Clusters of real nodes, and their users."""

import contextlib
import hashlib
import http.client
import json
import os
import secrets
import shlex
import shutil
import ssl
import subprocess
import threading
import urllib.parse
import urllib.request
from concurrent.futures import ThreadPoolExecutor

from harness.machine import CLAMD_SOCKET, FOLDER, ROOT, TRUSTED_CERTIFICATES, reserve_ports
from harness.waiting import SECONDS_MAX, eventually

TLS = ssl._create_unverified_context()


class Cluster(contextlib.AbstractContextManager):
    """A cluster of `cluster/local`, with a folder and ports of its own. Its nodes and commands get the variables."""

    def __init__(self, folder, **variables):
        self.folder, self.reservation = folder, reserve_ports()
        self.port = self.reservation.getsockname()[1]
        self.variables = {"LOCAL_FOLDER": str(folder), "LOCAL_PORT": str(self.port), **variables}

    def __exit__(self, *error):
        with self.reservation:
            self.run("destroy")

    def execute(self, *words, **variables):
        return subprocess.run(
            [ROOT / "cluster/local", *map(str, words)], capture_output=True, text=True,
            env=os.environ | self.variables | variables)

    def run(self, *words, **variables):
        """Runs `cluster/local` and returns its output."""
        run = self.execute(*words, **variables)
        assert run.returncode == 0, run.stderr or run.stdout
        return run.stdout

    def admin(self, *words, **variables):
        return self.run("cairn", "admin", *words, **variables)

    def attempt(self, *words):
        """Runs a command of `cairn admin` that may fail."""
        return self.execute("cairn", "admin", *words)

    def user(self, name):
        return User(name, **self.variables)

    def data(self, node):
        return self.folder / str(node) / "data"

    def metrics(self, node=1):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port + 10 * node + 4}/metrics") as response:
            return response.read().decode()

    def kill_and_restart(self, node):
        self.run("kill", node)
        self.run("restart", node)

    def replace_chunk_disk(self, node=1):
        """Gives a stopped node an empty disk for its chunks."""
        shutil.rmtree(self.data(node) / "chunks", ignore_errors=True)
        self.run("cairn", "admin", "disk", "remove", self.data(node) / "chunks", "--dead", "--yes", "--data", self.data(node))

    def back_up(self, archive):
        self.admin("backup", "create", "--backups", archive, "--new")

    def restore(self, archive, *flags):
        """Takes a cluster of one node back to a backup. Its users must log in again."""
        self.run("down")
        shutil.rmtree(self.data(1))
        output = self.admin("backup", "restore", "--backups", archive, "--data", self.data(1), "--json", *flags)
        (self.folder / "token").write_text(json.loads(output)["token"])
        self.run("up", 1)


# The tests of a worker share this cluster. The fixture `shared_cluster` creates it anew for each folder.
cluster = Cluster(FOLDER / "cluster", SSL_CERT_FILE=str(TRUSTED_CERTIFICATES), CAIRN_CLAMD=CLAMD_SOCKET)
PORT = cluster.port


class User:
    """An account that calls the API directly. The variables select another cluster."""

    def __init__(self, name, **variables):
        self.name, self.connections, self.port = name, {}, int(variables.get("LOCAL_PORT", PORT))
        if not variables and not (cluster.folder / "people" / name).exists():
            self.create()
            return
        lines = [line for line in cluster.run("user", name, **variables).splitlines() if line.startswith("export ")]
        words = dict(shlex.split(line)[1].split("=", 1) for line in lines)
        self.login = {name: words[name] for name in ("CAIRN_URL", "CAIRN_CA", "CAIRN_TOKEN")}
        self.password, self.token = words["CAIRN_PASSWORD"], words["CAIRN_TOKEN"]

    def create(self):
        """Does the work of `cluster/local user` at half of its cost, because most tests need new accounts."""
        self.password, self.token = secrets.token_hex(9), ""
        first = json.loads(cluster.admin("user", "create", self.name, "--json"))["password"]
        body = {"name": self.name, "password": first, "new_password": self.password, "client_name": "cairn on tests"}
        self.token = self.api("POST", "login", body)["token"]
        self.login = {"CAIRN_URL": f"https://127.0.0.1:{PORT + 10}", "CAIRN_TOKEN": self.token,
                      "CAIRN_CA": str(cluster.data(1) / "tls/authority.crt")}
        (cluster.folder / "people" / self.name).mkdir()
        (cluster.folder / "people" / self.name / "password").write_text(self.password)

    def api(self, method, path, body=None, node=1, headers={}):
        if isinstance(body, dict):
            body = json.dumps(body)
        headers = {"Authorization": f"Bearer {self.token}", **headers}
        for is_last in (False, True):
            place = node, threading.get_ident()
            connection = self.connections.setdefault(place, http.client.HTTPSConnection(
                "127.0.0.1", self.port + 10 * node, context=TLS, timeout=SECONDS_MAX))
            try:
                connection.request(method, f"/api/v1/{path}", body, headers)
                response = connection.getresponse()
                content = response.read()
                break
            except (OSError, http.client.HTTPException):  # the node was killed after the last request
                del self.connections[place]
                if is_last:
                    raise
        assert response.status < 300, (method, path, response.status, content[:500])
        return json.loads(content) if "json" in (response.getheader("Content-Type") or "") else content

    def create_folder(self, name, parent="root"):
        return self.api("POST", "folders", {"name": name, "parent_folder_id": parent})["file_id"]

    def put(self, folder, name, content, kind="text/plain"):
        path = f"folders/{folder}/files/{urllib.parse.quote(name, safe='')}"
        return self.api("PUT", path, content, headers={"Content-Type": kind})["file_id"]

    def put_many(self, folder, files):
        """Uploads small files, given as a map from name to bytes."""
        lines = [
            json.dumps({"name": name, "size": len(content), "parent_folder_id": folder}).encode() + b"\n" + content
            for name, content in files.items()
        ]
        for start in range(0, len(lines), 1000):
            self.api("POST", "files/batch", b"".join(lines[start:start + 1000]))

    def items(self, folder):
        items, cursor = [], ""
        while cursor is not None:
            response = self.api("GET", f"folders/{folder}/contents?limit=1000{cursor and f'&cursor={cursor}'}")
            items += response["items"]
            cursor = response["cursor"]
        return items

    def names(self, folder):
        return sorted(item["name"] for item in self.items(folder))

    def hashes(self, folder):
        """Maps each path below a folder to its content's hash, or to None for a folder."""
        files = dict(self.walk(folder))

        def hash_of(file):
            return file and hashlib.sha256(self.api("GET", f"files/{file}/download")).hexdigest()

        with ThreadPoolExecutor(8) as threads:
            return dict(zip(files, threads.map(hash_of, files.values())))

    def walk(self, folder, path=""):
        for item in self.items(folder):
            here = f"{path}{item['name']}"
            if item["type"] == "folder":
                yield f"{here}/", None
                yield from self.walk(item["file_id"], f"{here}/")
            else:
                yield here, item["file_id"]


def set_quota(user, byte_count):
    cluster.admin("user", "set", user.name, "--quota", str(byte_count))
    eventually(lambda: user.api("GET", "me")["quota"]["total"] == byte_count)


def create_team(administrator, manager, **members):
    """Promotes a user to administrator, and creates a team drive. `members` maps permissions to users."""
    cluster.admin("user", "set", administrator.name, "--administrator")
    administrator.api("POST", "me/confirm", {"password": administrator.password})  # the login may be old
    team = administrator.api("POST", "teams", {"name": f"t{secrets.token_hex(4)}", "manager": manager.name})
    for permission, user in members.items():
        share = {"resource_id": team["root_folder_id"], "share_with": [user.name], "permission": permission}
        manager.api("POST", "shares", share)
    # A member's list of teams follows a moment later.
    for user in (manager, *members.values()):
        eventually(lambda: team["name"] in [found["name"] for found in user.api("GET", "teams")["items"]])
    return team["name"], team["root_folder_id"]
