"""The users, and the ledger of what the cluster has promised them."""

import collections
import hashlib
import hmac
import http.client
import json
import os
import random
import ssl
import subprocess
import time
import uuid
from base64 import b64encode
from urllib.parse import urlencode

from yearlong.cluster import CAIRN, PATIENCE, until

PASSWORD = "a password for a year"
SIZES = [0, 300, 300, 3_000, 3_000, 20_000, 20_000, 100_000, 300_000, 1_500_000]
TLS = ssl._create_unverified_context()
counts = collections.Counter()


class Unavailable(Exception):
    """The request may or may not have taken effect."""


def digest(content):
    return None if content is None else hashlib.sha256(content).hexdigest()


class User:
    """Works in the folder `work`. The ledger has the digests that each file may have, and None if it may be absent."""

    def __init__(self, cluster, name, dice):
        self.cluster, self.name, self.dice = cluster, name, random.Random(dice.random())
        self.ledger, self.names, self.token = {}, [uuid.uuid4().hex for _ in range(30)], None
        self.old_names = []
        first = cluster.admin("user", "create", name, *["--administrator"] * (name == "manager"))["password"]
        cluster.admin("user", "set", name, "--email", f"{name}@example.org")
        self.log_in(password=first, new_password=PASSWORD)
        self.folder = self.api("POST", "folders", {"name": "work"})["id"]

    def log_in(self, **fields):
        self.token = None
        self.session = self.token = self.api("POST", "login", {"name": self.name, "password": PASSWORD} | fields)["token"]
        self.token = self.api("POST", "me/tokens", {"name": "year"})["token"]

    def request(self, method, target, body=None, expected=(), token=..., port=7400, key=None):
        """Returns status and body. Any refusal but the expected ones breaks a promise."""
        token = self.token if token is ... else token
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        if key:
            headers["Idempotency-Key"] = key
        if target.startswith("/dav"):
            headers = {"Authorization": "Basic " + b64encode(f"{self.name}:{token}".encode()).decode()}
        connection = http.client.HTTPSConnection(self.dice.choice(self.cluster.nodes).host, port, timeout=20, context=TLS)
        try:
            connection.request(method, target, json.dumps(body) if isinstance(body, dict) else body, headers)
            answer = connection.getresponse()
            status, content = answer.status, answer.read()
        except (OSError, http.client.HTTPException) as error:
            raise Unavailable(error) from None
        finally:
            connection.close()
        # No other node outvotes a single node's date, so sessions and signatures seem expired. They must work again afterwards.
        seems_expired = status == 401 or port != 7400 and status == 403 and b"xpired" in content
        # A node that was frozen answers 408 to the requests that have waited for it.
        if status in (408, 429) or status >= 500 or seems_expired and self.cluster.has_wrong_date:
            raise Unavailable(status, content)
        assert status < 300 or status in expected, f"{self.name}: {method} {target}: {status} {content[:300]}"
        return status, content

    def api(self, method, path, body=None, **options):
        return json.loads(self.request(method, f"/api/v1/{path}", body, **options)[1] or "{}")

    def insist(self, action):
        def attempt():
            try:
                return [action()]
            except Unavailable:
                return None
        return until(attempt, f"{self.name} gets an answer")[0]

    def start(self):
        pass

    def stop(self):
        pass

    def content(self):
        size = self.dice.choice(SIZES)
        return self.dice.randbytes(size) if self.dice.random() < 0.5 else (f"{uuid.uuid4()} words\n" * (size // 43)).encode()

    def step(self):
        name = self.dice.choice(self.names)
        if self.dice.random() < 0.05:
            # Some files rest for long enough to be erasure coded, and to move to the cold store.
            self.old_names.append(name)
            returning = self.old_names.pop(0) if len(self.old_names) > 25 else uuid.uuid4().hex
            self.names[self.names.index(name)] = returning
            return self.check(returning, self.read(returning))
        if self.dice.random() < 0.4:
            return self.check(name, self.read(name))
        content = None if self.dice.random() < 0.15 else self.content()
        self.ledger.setdefault(name, {None}).add(digest(content))
        try:
            self.write(name, content)
        except Unavailable:
            # The write may still arrive, even after a later one.
            self.names[self.names.index(name)] = uuid.uuid4().hex
            raise
        self.ledger[name] = {digest(content)}
        counts[f"writes by {type(self).__name__}"] += 1

    def check(self, name, content):
        allowed = self.ledger.get(name, {None})
        assert digest(content) in allowed, f"{self.name}: {name} is {digest(content)}, and should be one of {allowed}"
        counts["checked reads"] += 1

    def read(self, name):
        status, content = self.request("GET", f"/dav/work/{name}", expected=[404])
        return None if status == 404 else content

    def audit(self):
        for name in self.ledger:
            self.check(name, self.insist(lambda: User.read(self, name)))


class WebDAV(User):
    def write(self, name, content):
        self.request("DELETE" if content is None else "PUT", f"/dav/work/{name}", content, expected=[404] * (content is None))


class REST(User):
    def find(self, name):
        items = self.api("GET", f"folders/{self.folder}/contents?limit=1000")["items"]
        return next((item["id"] for item in items if item["name"] == name), None)

    def write(self, name, content):
        if content is not None:
            self.api("PUT", f"folders/{self.folder}/files/{name}", content)
        elif file := self.find(name):
            self.api("DELETE", f"files/{file}")

    def read(self, name):
        return (file := self.find(name)) and self.request("GET", f"/api/v1/files/{file}/download")[1]


class S3(User):
    def start(self):
        self.key = self.api("POST", "me/access-keys", {"name": "year"}, token=self.session)

    def signed(self, method, name, content=None):
        expires = int(time.time()) + 3600
        signature = hmac.digest(self.key["secret_access_key"].encode(), f"{method}\n\n\n{expires}\n/work/{name}".encode(), "sha1")
        query = urlencode({"AWSAccessKeyId": self.key["access_key_id"], "Expires": expires, "Signature": b64encode(signature)})
        return self.request(method, f"/work/{name}?{query}", content, [404] * (method == "GET"), token=None, port=7405)

    def write(self, name, content):
        self.signed("DELETE" if content is None else "PUT", name, content)

    def read(self, name):
        status, content = self.signed("GET", name)
        return None if status == 404 else content


class Device:
    """A running sync client or mount."""

    def __init__(self, user, home, *command):
        self.local, self.log = home / "work", home.with_suffix(".log")
        self.local.mkdir(parents=True)
        self.environment = {
            "PATH": os.environ["PATH"], "HOME": str(home), "CAIRN_TOKEN": user.token,
            "CAIRN_URL": f"https://{user.cluster.nodes[0].host}:7400", "CAIRN_CA": f"{user.cluster.folder}/authority.crt"}
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                [CAIRN, *command, self.local, "--remote", "/work"], env=self.environment, stdout=log, stderr=log)

    def settle(self):
        def is_up_to_date():
            assert self.process.poll() is None, f"the client of {self.local} has exited with {self.process.returncode}"
            self.status = subprocess.run(
                [CAIRN, "sync", "status", "--wait", self.local], env=self.environment, capture_output=True, timeout=PATIENCE)
            return self.status.returncode == 0
        until(is_up_to_date, lambda: f"{self.local} is up to date: {self.status}")


class Sync(User):
    """Works on two devices in turn. A change is acknowledged once its device says that it is up to date."""
    command, devices = ["sync"], ()

    def start(self):
        self.devices = [Device(self, self.cluster.folder / f"{self.name}-{letter}", *self.command) for letter in "ab"]
        for device in self.devices:
            # A status query that came first would take the folder's lock.
            until(lambda: "Syncing" in device.log.read_text(), f"{self.name} starts")
        self.devices[0].settle()

    def stop(self):
        for device in self.devices:
            device.process.terminate()
            device.process.wait(PATIENCE)

    def step(self):
        if self.dice.random() < 0.2:
            self.devices.reverse()
            self.devices[0].settle()
        super().step()

    def write(self, name, content):
        path = self.devices[0].local / name
        path.unlink(missing_ok=True) if content is None else path.write_bytes(content)
        self.devices[0].settle()

    def read(self, name):
        try:
            return (self.devices[0].local / name).read_bytes()
        except FileNotFoundError:
            return None
        except OSError as error:
            raise Unavailable(error) from None


class Mount(Sync):
    command = ["mount", "--cache", "1MB"]


class Manager(User):
    """Lets users join and leave a team, and makes links. Each right is tried before and after its revocation."""

    def start(self):
        self.team = self.api("POST", "teams", {"name": "office", "manager": self.name}, token=self.session)["root_folder_id"]
        file = self.api("PUT", f"folders/{self.team}/files/plan.txt", b"secret")["id"]
        self.file, self.target, self.members, self.revoked = file, f"/api/v1/files/{file}/download", [], []

    def grant(self):
        """Returns a request that the new right allows, and the right's path."""
        kind, member = self.dice.choice(["team", "team", "link"]), self.dice.choice(self.members)
        if kind == "link":
            link = self.api("POST", "shares/public", {"resource_id": self.file}, token=self.session)
            return (f"{self.target}?link={link['short_code']}", None), f"shares/{link['share_id']}"
        body, key = {"resource_id": self.team, "share_with": [member.name], "permission": "write"}, uuid.uuid4().hex
        # With the key, an attempt that arrives late can't let the user join again.
        share = self.insist(lambda: self.api("POST", "shares", body, token=self.session, key=key))
        return (self.target, member), f"shares/{share['share_id']}"

    def can_read(self, target, member):
        return self.request("GET", target, token=member and member.token, expected=[401, 403, 404, 410])[0] == 200

    def step(self):
        right, path = self.grant()
        assert self.insist(lambda: self.can_read(*right)), f"{path} gives no access"
        self.insist(lambda: self.api("DELETE", path, token=self.session, expected=[404]))
        self.revoked = self.revoked[-50:] + [right]
        for _ in range(3):
            assert not self.can_read(*right), f"access outlives the revocation of {path}"
        counts["revocations"] += 1

    def audit(self):
        for target, member in self.revoked:
            assert not self.insist(lambda: self.can_read(target, member)), f"a revoked right has returned: {target}"
