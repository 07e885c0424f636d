"""Users who call the API and run `cairn`, and the helpers that the tests share."""

import http.client
import json
import os
import secrets
import subprocess
import time

from harness.cluster import PORT, TLS, User, cluster
from harness.machine import CAIRN


def unique(prefix):
    return f"{prefix}-{secrets.token_hex(4)}"


def admin_command(*words):
    """Runs `cairn admin` with the cluster's admin token, and returns its output."""
    return cluster.admin(*words)


def hold_back(client, method, path, body=""):
    """Sends a request without the end of its body. The returned function sends that, and returns the status."""
    text = (body if isinstance(body, str) else json.dumps(body)).encode()
    connection = http.client.HTTPSConnection("127.0.0.1", PORT + 10, context=TLS)
    connection.request(method, path, text and b"%x\r\n%s\r\n" % (len(text), text),
                       {"Authorization": f"Bearer {client.token}", "Transfer-Encoding": "chunked"})
    time.sleep(0.3)  # nothing shows when the node has admitted the request

    def finish():
        connection.send(b"0\r\n\r\n")
        return connection.getresponse().status

    return finish


class Member(User):
    """A new account."""

    def __init__(self, name=None, is_administrator=False, **variables):
        super().__init__(name or unique("user"), **variables)
        if is_administrator:
            cluster.admin("user", "set", self.name, "--administrator", **variables)
        home = cluster.folder / "people" / self.name
        self.environment = os.environ | self.login | {
            f"XDG_{kind}_HOME": f"{home}/{kind.lower()}" for kind in ("CONFIG", "STATE", "CACHE", "DATA")}

    def cairn(self, *words, fails=False):
        """Runs `cairn` as this user, and returns its output. With `fails`, it returns the error."""
        run = subprocess.run([CAIRN, *map(str, words)], capture_output=True, text=True,
                             stdin=subprocess.DEVNULL, env=self.environment)
        assert (run.returncode != 0) == fails, run.stdout + run.stderr
        return run.stderr if fails else run.stdout

    def refusal(self, *request, **options):
        """Makes a call like `api`. Returns the status and the code of its error, or None if it succeeds."""
        try:
            self.api(*request, **options)
        except AssertionError as error:
            _, _, status, content = error.args[0]
            return status, json.loads(content)["error"]["code"]
