"""Real S3 stores for backups, and a proxy that makes one slow, down or wrong."""

import contextlib
import hashlib
import hmac
import http.client
import http.server
import os
import re
import shutil
import socket
import subprocess
import threading
import time
import urllib.parse
from dataclasses import dataclass

import pytest

from local_cluster import TLS

KEY, SECRET = "GK" + "0123456789ab" * 2, "0123456789abcdef" * 4


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


class Bucket:
    """The bucket `backups` of a store. `variables` are those that a client needs to trust the store."""

    name = "backups"

    def __init__(self, folder, endpoint, key=KEY, secret=SECRET, variables={}):
        self.endpoint, self.key, self.secret, self.variables = endpoint, key, secret, variables
        self.credentials = folder / "credentials"
        self.credentials.write_text(f"[default]\naws_access_key_id = {key}\naws_secret_access_key = {secret}\n")

    def options(self, prefix, endpoint=None):
        """The options of `cairn admin backup` for an archive in this bucket."""
        return ["--backups", f"s3://{self.name}/{prefix}", "--endpoint", endpoint or self.endpoint,
                "--credentials", str(self.credentials)]

    def request(self, method, key="", body=None, **query):
        host, date = self.endpoint.split("//")[1], time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
        scope, path = f"{date[:8]}/us-east-1/s3/aws4_request", f"/{self.name}/{key}".rstrip("/")
        query |= {"X-Amz-Algorithm": "AWS4-HMAC-SHA256", "X-Amz-Credential": f"{self.key}/{scope}", "X-Amz-Date": date,
                  "X-Amz-Expires": 600, "X-Amz-SignedHeaders": "host"}
        query = urllib.parse.urlencode(sorted(query.items()), quote_via=urllib.parse.quote)
        canonical = f"{method}\n{path}\n{query}\nhost:{host}\n\nhost\nUNSIGNED-PAYLOAD"
        signature = f"AWS4{self.secret}".encode()
        for part in *scope.split("/"), f"AWS4-HMAC-SHA256\n{date}\n{scope}\n{hashlib.sha256(canonical.encode()).hexdigest()}":
            signature = hmac.digest(signature, part.encode(), "sha256")
        is_tls = self.endpoint.startswith("https")
        connection = http.client.HTTPSConnection(host, context=TLS) if is_tls else http.client.HTTPConnection(host)
        with contextlib.closing(connection):
            connection.request(method, f"{path}?{query}&X-Amz-Signature={signature.hex()}", body)
            response = connection.getresponse()
            content = response.read()
        assert response.status < 300, (method, key, response.status, content[:300])
        return content

    def keys(self, prefix):
        keys, query = [], {"list-type": 2, "prefix": prefix}
        while True:
            page = self.request("GET", **query).decode()
            keys += re.findall("<Key>(.*?)</Key>", page)
            if "<IsTruncated>true" not in page:
                return keys
            query["continuation-token"] = re.search("<NextContinuationToken>(.*?)<", page)[1]

    def objects(self, prefix):
        """Maps the key of each object below a prefix to its bytes."""
        return {key: self.request("GET", key) for key in self.keys(prefix)}


def until_done(action):
    deadline = time.monotonic() + 120
    while True:
        try:
            return action()
        except (AssertionError, OSError, subprocess.CalledProcessError):
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)


@contextlib.contextmanager
def running(folder, *words, **variables):
    if not shutil.which(words[0]):
        pytest.skip(f"{words[0]} is not on the path; conda-forge has it")
    with open(folder / "log", "w") as log:
        process = subprocess.Popen(
            words, stdin=subprocess.DEVNULL, stdout=log, stderr=log, cwd=folder,
            env={"PATH": os.environ["PATH"], "HOME": str(folder), **variables})
    try:
        yield
    finally:
        process.kill()
        process.wait()


@contextlib.contextmanager
def minio(folder):
    bucket = Bucket(folder, f"http://127.0.0.1:{free_port()}")
    # MINIO_CI_CD allows a folder on the root file system.
    with running(folder, "minio", "server", "--quiet", "--address", bucket.endpoint.split("//")[1], "data",
                 MINIO_ROOT_USER=KEY, MINIO_ROOT_PASSWORD=SECRET, MINIO_CI_CD="1", MINIO_BROWSER="off", MINIO_UPDATE="off"):
        until_done(lambda: bucket.request("PUT"))
        yield bucket


@contextlib.contextmanager
def garage(folder):
    bucket, peers = Bucket(folder, f"http://127.0.0.1:{free_port()}"), f"127.0.0.1:{free_port()}"
    (folder / "garage.toml").write_text(f"""
        metadata_dir = "{folder}/metadata"
        data_dir = "{folder}/data"
        replication_factor = 1
        rpc_bind_addr = "{peers}"
        rpc_public_addr = "{peers}"
        rpc_secret = "{SECRET}"
        [s3_api]
        s3_region = "us-east-1"
        api_bind_addr = "{bucket.endpoint.split("//")[1]}"
        """)

    def run(*words):
        return until_done(lambda: subprocess.run(
            ["garage", "-c", "garage.toml", *words], cwd=folder, check=True, capture_output=True, text=True).stdout)

    with running(folder, "garage", "-c", "garage.toml", "server", RUST_LOG="warn"):
        run("layout", "assign", "-z", "here", "-c", "10G", run("node", "id", "-q")[:16])
        run("layout", "apply", "--version", "1")
        run("key", "import", "--yes", KEY, SECRET)
        run("bucket", "create", bucket.name)
        run("bucket", "allow", "--read", "--write", bucket.name, "--key", KEY)
        until_done(lambda: bucket.keys(""))
        yield bucket


def cairn_bucket(cluster):
    """A bucket on the S3 port of another Cairn cluster, which needs no further program."""
    user = cluster.user("store")
    key = user.api("POST", "me/access-keys", {"name": "Backups"})
    bucket = Bucket(cluster.folder, f"https://127.0.0.1:{user.port + 15}", key["access_key_id"], key["secret_access_key"],
                    {"SSL_CERT_FILE": user.login["CAIRN_CA"]})
    bucket.request("PUT")
    return bucket


@dataclass
class Response:
    status: int
    body: bytes = b""
    # The announced length, if it isn't that of the body.
    length: int | None = None


def error(status, code):
    return Response(status, f"<Error><Code>{code}</Code></Error>".encode())


class Proxy(contextlib.AbstractContextManager):
    """Passes requests on to a store over plain HTTP.

    `fault(method, target, forward)` replaces that. It returns a `Response`, or None to drop the connection.
    """

    def __init__(self, bucket):
        self.fault, self.requests = None, []
        proxy = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"
            disable_nagle_algorithm = True

            def forward(self):
                with contextlib.closing(http.client.HTTPConnection(bucket.endpoint.split("//")[1])) as connection:
                    headers = {name: value for name, value in self.headers.items() if name != "Expect"}
                    connection.request(self.command, self.path, self.body or None, headers)
                    answer = connection.getresponse()
                    length = answer.getheader("Content-Length", 0) if self.command == "HEAD" else None
                    return Response(answer.status, answer.read(), length)

            def serve(self):
                self.body, fault = self.rfile.read(int(self.headers.get("Content-Length", 0))), proxy.fault
                proxy.requests.append((self.command, self.path))
                response = fault(self.command, self.path, self.forward) if fault else self.forward()
                self.close_connection = not response or self.command != "HEAD" and response.length is not None
                if response:
                    self.send_response(response.status)
                    self.send_header("Content-Length", len(response.body) if response.length is None else response.length)
                    self.end_headers()
                    if self.command != "HEAD":
                        self.wfile.write(response.body)

            do_GET = do_PUT = do_HEAD = do_DELETE = serve

            def log_message(self, *words):
                pass

        class Server(http.server.ThreadingHTTPServer):
            request_queue_size = 128

            def handle_error(self, *words):
                """A client that has given up is expected."""

        self.server = Server(("127.0.0.1", 0), Handler)
        self.endpoint = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def __exit__(self, *error):
        self.server.shutdown()
        self.server.server_close()
