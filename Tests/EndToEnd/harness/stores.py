"""Real S3 stores for backups and the cold tier."""

import contextlib
import hashlib
import hmac
import os
import re
import subprocess
import time
import urllib.parse

from harness.machine import free_port, require
from harness.proxy import Response, connect
from harness.waiting import until_done

KEY, SECRET = "GK" + "0123456789ab" * 2, "0123456789abcdef" * 4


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
        with contextlib.closing(connect(self.endpoint)) as connection:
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


@contextlib.contextmanager
def running(folder, *words, **variables):
    require(words[0])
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


def error(status, code):
    return Response(status, f"<Error><Code>{code}</Code></Error>".encode())
