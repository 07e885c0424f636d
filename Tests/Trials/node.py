"""One node with plain HTTP on ports that the system chooses. CAIRN names the program."""

import contextlib
import http.client
import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

from nodes import ROOT, run, wait_until

CAIRN = os.environ.get("CAIRN", f"{ROOT}/.build/release/cairn")
# The program rejects variables of this form that it doesn't know.
VARIABLES = {name: value for name, value in os.environ.items() if not name.startswith("CAIRN_")}


class Node(contextlib.ExitStack):
    def __init__(self):
        super().__init__()
        self.folder = self.enter_context(tempfile.TemporaryDirectory(dir="/var/tmp"))
        self.data, self.log = f"{self.folder}/data", Path(self.folder, "log")
        kinds = "client", "node", "admin", "storage", "metrics"
        self.process = subprocess.Popen(
            [CAIRN, "server", "--data", self.data, "--client-plain", *(f"--{kind}-listen=127.0.0.1:0" for kind in kinds)],
            stdout=subprocess.DEVNULL, stderr=self.enter_context(self.log.open("w")), env=VARIABLES)
        self.callback(self.process.wait)
        self.callback(self.process.kill)
        wait_until(self.is_ready, 60)
        self.port, self.metrics_port = (
            int(re.search(rf'"{name}":"127.0.0.1:(\d+)', self.log.read_text())[1]) for name in ("clients", "metrics"))

    def is_ready(self):
        assert self.process.poll() is None, self.log.read_text()
        return all(f'"message":"{word}"' in self.log.read_text() for word in ("started", "ready"))

    def admin(self, *words):
        return json.loads(run(CAIRN, "admin", *words, "--data", self.data, "--json", env=VARIABLES))

    def metrics(self):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.metrics_port, timeout=60)) as connection:
            connection.request("GET", "/metrics")
            lines = connection.getresponse().read().decode().splitlines()
        return {name: float(value) for name, value in (line.rsplit(" ", 1) for line in lines if line[0] != "#")}

    def resident_bytes(self, field="VmRSS"):
        return int(re.search(rf"{field}:\s+(\d+)", Path(f"/proc/{self.process.pid}/status").read_text())[1]) << 10


class Refused(Exception):
    pass


class User:
    def __init__(self, node, name, *flags):
        self.name, self.password, self.token = name, f"trial {os.urandom(8).hex()}", None
        self.connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=60)
        first = node.admin("user", "create", name, *flags)["password"]
        self.token = self.ask("POST", "login", {"name": name, "password": first, "new_password": self.password})["token"]

    def ask(self, method, path, body=None, link=None):
        """Returns the answer, parsed if it is JSON. With `link`, it asks as a guest."""
        headers = {"Cairn-Link": link} if link else {"Authorization": f"Bearer {self.token}"} if self.token else {}
        try:
            self.connection.request(
                method, f"/api/v1/{path}", json.dumps(body).encode() if isinstance(body, dict) else body, headers)
            answer = self.connection.getresponse()
            content = answer.read()
        except (OSError, http.client.HTTPException) as error:
            self.connection.close()
            raise Refused(f"{method} {path}: {error!r}") from error
        if answer.status >= 300:
            raise Refused(f"{method} {path}: {answer.status} {content.decode().strip()}")
        return json.loads(content) if answer.headers.get_content_type() == "application/json" else content

    def put(self, folder, name, content):
        return self.ask("PUT", f"folders/{folder}/files/{name}", content)["file_id"]

    def create_folder(self, name, parent="root"):
        return self.ask("POST", "folders", {"name": name, "parent_folder_id": parent})["file_id"]
