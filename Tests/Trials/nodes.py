"""A local cluster in a folder of its own, for trials that take too long for `make test`."""

import contextlib
import http.client
import json
import os
import shlex
import ssl
import subprocess
import tempfile
import time

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../..")


def run(*words, check=True, **options):
    result = subprocess.run(words, capture_output=True, text=True, **options)
    assert result.returncode == 0 or not check, (words, result.stdout, result.stderr)
    return result.stdout


def wait_until(condition, seconds):
    """Returns the elapsed seconds."""
    start = time.monotonic()
    while not condition():
        assert time.monotonic() - start < seconds, f"not within {seconds} s"
        time.sleep(min(seconds / 300, 30))
    return time.monotonic() - start


class Nodes(contextlib.ExitStack):
    def __init__(self, port, count=3):
        super().__init__()
        self.port = int(os.environ.get("LOCAL_PORT", port))
        self.folder = self.enter_context(tempfile.TemporaryDirectory(dir="/var/tmp"))
        self.callback(self.local, "down")
        self.local("up", str(count))
        self.token = dict(shlex.split(line)[1].split("=", 1) for line in self.local("env").splitlines())["CAIRN_TOKEN"]

    def local(self, *words, check=True):
        variables = {"LOCAL_FOLDER": self.folder, "LOCAL_PORT": str(self.port)}
        return run(f"{ROOT}/cluster/local", *words, check=check, env=os.environ | variables)

    def admin(self, *words):
        return json.loads(self.local("cairn", "admin", *words, "--json", check=False))

    def figures(self, name):
        return [node.get(name) for node in self.admin("storage", "list")]

    def connect(self, node=1):
        """Returns a function that sends a request to a node, and returns status and body."""
        connection = http.client.HTTPSConnection(
            "127.0.0.1", self.port + 10 * node, context=ssl._create_unverified_context(), timeout=60)

        def ask(method, path, body=None):
            connection.request(method, f"/api/v1/{path}", body, {"Authorization": f"Bearer {self.token}"})
            answer = connection.getresponse()
            return answer.status, answer.read()

        return ask
