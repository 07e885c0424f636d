"""The cluster that `Tests/run-pytest` has started, and its users."""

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
import time
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

ROOT = os.path.join(os.path.dirname(__file__), "..")
PORT = int(os.environ["LOCAL_PORT"])
TLS = ssl._create_unverified_context()


def cluster(*words, **variables):
    """Runs `cluster/local` and returns its output."""
    run = subprocess.run([f"{ROOT}/cluster/local", *words], capture_output=True, text=True, env=os.environ | variables)
    assert run.returncode == 0, run.stderr
    return run.stdout


def kill_and_restart(node):
    cluster("kill", node)
    return restart(node)


def restart(node):
    for attempt in range(30):
        try:
            return cluster("restart", node)
        except AssertionError as error:  # a killed process keeps its ports until the kernel has freed its memory
            if "listens at port" not in str(error) or attempt == 29:
                raise
            time.sleep(0.5)


class User:
    """An account that calls the API directly. The variables select another cluster."""

    def __init__(self, name, **variables):
        lines = [line for line in cluster("user", name, **variables).splitlines() if line.startswith("export ")]
        words = dict(shlex.split(line)[1].split("=", 1) for line in lines)
        self.connections, self.port = {}, int(variables.get("LOCAL_PORT", PORT))
        self.login = {name: words[name] for name in ("CAIRN_URL", "CAIRN_CA", "CAIRN_TOKEN")}
        self.name, self.password, self.token = name, words["CAIRN_PASSWORD"], words["CAIRN_TOKEN"]

    def api(self, method, path, body=None, node=1, headers={}):
        if isinstance(body, dict):
            body = json.dumps(body)
        headers = {"Authorization": f"Bearer {self.token}", **headers}
        for is_last in (False, True):
            place = node, threading.get_ident()
            connection = self.connections.setdefault(place, http.client.HTTPSConnection(
                "127.0.0.1", self.port + 10 * node, context=TLS, timeout=30))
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


def create_team(administrator, manager, **members):
    """Promotes a user to administrator, and creates a team drive. `members` maps permissions to users."""
    cluster("cairn", "admin", "user", "set", administrator.name, "--administrator")
    team = administrator.api("POST", "teams", {"name": f"t{secrets.token_hex(4)}", "manager": manager.name})
    for permission, user in members.items():
        share = {"resource_id": team["root_folder_id"], "share_with": [user.name], "permission": permission}
        manager.api("POST", "shares", share)
    # A member's list of teams follows a moment later.
    end = time.monotonic() + 60
    for user in (manager, *members.values()):
        while team["name"] not in [found["name"] for found in user.api("GET", "teams")["items"]]:
            assert time.monotonic() < end
            time.sleep(0.05)
    return team["name"], team["root_folder_id"]


class SmallCluster:
    """A cluster of one node, on the ports of a fourth node, that can go back to a backup."""

    def __init__(self, folder, make_user=User):
        self.make_user = make_user
        self.folder, self.backups = folder / "cluster", str(folder / "backups")
        self.variables = {"LOCAL_FOLDER": str(self.folder), "LOCAL_PORT": str(PORT + 30)}

    def run(self, *words):
        return cluster(*words, **self.variables)

    def start(self):
        self.run("up", "1")
        self.user = self.make_user("anna", **self.variables)

    def back_up(self):
        self.run("cairn", "admin", "backup", "create", "--backups", self.backups, "--new")

    def restore(self, *computers):
        self.run("down")
        data = self.folder / "1/data"
        shutil.rmtree(data)
        output = self.run("cairn", "admin", "backup", "restore", "--backups", self.backups, "--data", data, "--json")
        (self.folder / "token").write_text(json.loads(output)["token"])
        self.start()
        for computer in computers:
            computer.log_in(self.user)
