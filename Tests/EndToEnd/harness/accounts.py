"""An account with credentials for other apps, and a home folder in which those apps run."""

import collections
import contextlib
import functools
import hashlib
import http.client
import os
import random
import subprocess
import sys
import urllib.parse
import urllib.request
import uuid
from base64 import b64encode
from pathlib import Path
from xml.etree import ElementTree

import pytest

from harness.cluster import TLS, User, cluster
from harness.machine import CAIRN
from harness.waiting import SECONDS_MAX

MIB = 1 << 20
AWKWARD_NAMES = ["with space.txt", "ünï çödé 日本.txt", "a+b=c&d.txt", "100%25 (x)#1.txt", "it's;a,b.txt", "UPPER.txt"]


def make_tree(folder, large=0, count=12, seed=1):
    """Fills a folder with files of all sizes that take different paths, and with awkward names."""
    dice = random.Random(seed)
    sizes = {f"{place}{name}": 100 for name in AWKWARD_NAMES for place in ("", "sub folder ü/")}
    sizes |= {f"many/{number % 3}/file-{number}": dice.randrange(40_000) for number in range(count)}
    sizes |= {"empty": 0, "a/b/c/deep.bin": 200_000} | ({"large.bin": large} if large else {})
    for path, size in sizes.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(dice.randbytes(size))
    return folder


def hashes(folder):
    """Maps the path of each file to its hash. The state of sync clients is left out."""
    return {
        str(path.relative_to(folder)): hashlib.sha256(path.read_bytes()).hexdigest()
        for path in folder.rglob("*")
        if path.is_file() and not any(name.startswith(".") for name in path.relative_to(folder).parts)}


def metric(name):
    """The sum of a metric over the three nodes."""
    lines = "".join(map(cluster.metrics, (1, 2, 3))).splitlines()
    return sum(float(line.split()[1]) for line in lines if line.startswith(f"{name} "))


def completes(download, content):
    """Whether the rest of a response arrives, and is `content`."""
    with contextlib.suppress(http.client.IncompleteRead):
        return download.read() == content
    return False


class Reply(collections.namedtuple("Reply", "status headers body")):
    @property
    def xml(self):
        return ElementTree.fromstring(self.body)


class Account(User):
    def __init__(self, home, **variables):
        super().__init__(f"user-{uuid.uuid4().hex[:8]}", **variables)
        self.home, self.ca = Path(home), self.login["CAIRN_CA"]
        self.home.mkdir(parents=True, exist_ok=True)
        self.app_password = self.api("POST", "me/tokens", {"name": "Tests"})["token"]
        self.environment = {
            **self.login, "HOME": str(self.home), "LC_ALL": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen",
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}

    def stored(self, path=""):
        """Maps the path of each file below a folder to its hash, as the REST API sees them."""
        prefix = path and f"{path}/"
        return {
            name.removeprefix(prefix): digest
            for name, digest in self.hashes("root").items() if digest and name.startswith(prefix)}

    def request(self, *arguments, **options):
        """Sends one request as `open` does, and reads the whole response."""
        with self.open(*arguments, **options) as response:
            return Reply(response.status, response.headers, response.read())

    @contextlib.contextmanager
    def open(self, method, target, body=None, headers={}, node=1, signs_in=True):
        """Sends one request with the app password. `target` must be percent-encoded."""
        basic = b64encode(f"{self.name}:{self.app_password}".encode()).decode()
        connection = http.client.HTTPSConnection("127.0.0.1", self.port + 10 * node, context=TLS, timeout=SECONDS_MAX)
        try:
            connection.request(
                method, target, body.encode() if isinstance(body, str) else body,
                ({"Authorization": f"Basic {basic}"} if signs_in else {}) | headers)
            yield connection.getresponse()
        finally:
            connection.close()

    @contextlib.contextmanager
    def hold_upload(self, method, target, body, headers={}):
        """Sends a request but for its last byte. The yielded function sends that, and returns the status."""
        with contextlib.closing(http.client.HTTPSConnection(
                "127.0.0.1", self.port + 10, context=TLS, timeout=SECONDS_MAX)) as connection:
            connection.request(method, target, None, headers | {"Content-Length": len(body), "Expect": "100-continue"})
            # The node asks for the body only after it has admitted the request.
            assert connection.sock.recv(100).startswith(b"HTTP/1.1 100")
            connection.send(body[:-1])

            def finish():
                connection.send(body[-1:])
                return connection.getresponse().status

            yield finish

    def dav(self, method, path="", body=None, headers={}, node=1):
        return self.request(method, f"/dav/{urllib.parse.quote(path)}", body, headers, node)

    @functools.cached_property
    def access_key(self):
        """The id and the secret of an access key."""
        key = self.api("POST", "me/access-keys", {"name": "Tests"})
        return key["access_key_id"], key["secret_access_key"]

    def s3(self, url=None, key=None, **options):
        """Returns a client of boto3. `options` go to its `Config`."""
        import boto3
        import botocore.config

        url, (key_id, secret) = url or f"https://127.0.0.1:{self.port + 15}", key or self.access_key
        return boto3.client(
            "s3", endpoint_url=url, aws_access_key_id=key_id, aws_secret_access_key=secret, region_name="us-east-1",
            verify=self.ca, config=botocore.config.Config(**{"retries": {"max_attempts": 0}} | options))

    def run(self, *words, check=True, input="", **variables):
        """Runs a program in the home folder. `stdout` of the result has both streams."""
        result = subprocess.run(
            list(map(str, words)), cwd=self.home, env=self.environment | variables, input=input, text=True,
            errors="replace", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=SECONDS_MAX)
        if check and result.returncode != 0:
            pytest.fail(f"{words[0]} exited with {result.returncode}:\n{result.stdout[-4000:]}")
        return result

    def cairn(self, *words, **options):
        return self.run(CAIRN, *words, **options)

    # Each of the following methods returns a function that runs one client with this account.

    def rclone(self, kind, url, **options):
        """The remote is called `cairn`. `kind` is `s3`, or the vendor of WebDAV."""
        if kind == "s3":
            options |= {"type": "s3", "provider": "Other", "endpoint": url}
            options["access_key_id"], options["secret_access_key"] = self.access_key
        else:
            path = "/dav" if kind == "other" else f"/remote.php/dav/files/{self.name}"
            options |= {"type": "webdav", "vendor": kind, "url": url + path, "user": self.name,
                        "pass": self.run("rclone", "obscure", "--", self.app_password).stdout.strip()}
        variables = {f"RCLONE_CONFIG_CAIRN_{name.upper()}": value for name, value in options.items()}
        return functools.partial(self.run, "rclone", "--config", "/dev/null", "--ca-cert", self.ca, **variables)

    def aws(self, url):
        key_id, secret = self.access_key
        return functools.partial(
            self.run, "aws", "--endpoint-url", url, "--ca-bundle", self.ca, AWS_ACCESS_KEY_ID=key_id,
            AWS_SECRET_ACCESS_KEY=secret, AWS_DEFAULT_REGION="us-east-1")

    def s3cmd(self, url):
        scheme, address = url.split("://")
        return functools.partial(
            self.run, "s3cmd", "--config", "/dev/null", "--host", address, "--host-bucket", address, "--ca-certs",
            self.ca, "--access_key", self.access_key[0], "--secret_key", self.access_key[1],
            "--ssl" if scheme == "https" else "--no-ssl")

    def restic(self, url):
        key_id, secret = self.access_key
        return functools.partial(
            self.run, "restic", "--repo", f"s3:{url}/backups/laptop", "--cacert", self.ca, "--no-cache",
            AWS_ACCESS_KEY_ID=key_id, AWS_SECRET_ACCESS_KEY=secret, RESTIC_PASSWORD="for the tests")

    def syncer(self, program, url, folder):
        """`program` is nextcloudcmd or owncloudcmd. The function syncs the local folder with the whole drive."""
        folder.mkdir(parents=True, exist_ok=True)
        # owncloudcmd needs a list of excluded names, and Debian's package has none.
        (self.home / "excluded").write_text("*.tmp\n")
        return functools.partial(
            self.run, program, "--trust", "--non-interactive", "--user", self.name, "--password", self.app_password,
            "--exclude", self.home / "excluded", folder, url)
