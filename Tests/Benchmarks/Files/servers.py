"""Cairn, SeaweedFS, Garage and MinIO, each with plain HTTP on loopback and a temporary folder."""

import contextlib
import functools
import hashlib
import hmac
import http.client
import json
import os
import random
import re
import subprocess
import sys
import tempfile
import time
import urllib.parse
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from load import Failure, execute, request

sys.path.append(str(Path(__file__).resolve().parents[1] / "Sync"))
from systems import CAIRN, PORT, ROOT, memory  # noqa: E402, F401

HOST = "127.0.0.1"
TRANSFERS = 8


class Server(contextlib.ExitStack):
    """The processes of one system. `ports` are those that accept clients."""

    # A slow system gets this part of the large file and of the tree.
    share = 1
    # A timer may start deferred work this many seconds after a write.
    deferral = 0

    def __enter__(self):
        self.processes = []
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(dir="/var/tmp")))
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(self.folder)}
        try:
            self.start()
        except BaseException:
            self.close()
            raise
        return self

    def spawn(self, *words):
        with open(self.folder / f"{len(self.processes)}.log", "w") as log:
            process = subprocess.Popen(
                list(map(str, words)), stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self.environment,
                cwd=self.folder)
        self.processes.append(process)
        self.callback(process.wait)
        self.callback(process.kill)

    def restart(self):
        stopped, self.processes = self.processes, []
        for process in stopped:
            process.terminate()
        for process in stopped:
            process.wait()
        for process in stopped:
            self.spawn(*process.args)

    def drop_page_cache(self):
        os.sync()
        for path in filter(Path.is_file, self.folder.rglob("*")):
            with contextlib.suppress(FileNotFoundError), path.open("rb") as file:
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)

    def execute(self, *words, **options):
        return execute(*words, env=self.environment, timeout=900, **options)

    def retry(self, action, seconds=60):
        """Repeats an action until it returns a true value."""
        deadline, reason = time.monotonic() + seconds, f"{self.name} is not ready"
        while time.monotonic() < deadline:
            for number, process in enumerate(self.processes):
                if process.poll() is not None:
                    raise Failure(f"{self.name} has exited: {(self.folder / f'{number}.log').read_text()[-600:]}")
            try:
                if result := action():
                    return result
            except (Failure, OSError) as error:
                reason = error
            time.sleep(0.2)
        raise Failure(f"after {seconds} s: {reason}")

    def ask(self, method, target, body=None, headers={}, port=None):
        with contextlib.closing(http.client.HTTPConnection(HOST, port or self.ports[0], timeout=120)) as connection:
            connection.request(method, target, body, headers)
            answer = connection.getresponse()
            content = answer.read()
        if answer.status >= 300:
            raise Failure(f"{method} {target}: status {answer.status} {content[:300]}")
        return content or b" "

    @functools.cached_property
    def headers(self):
        return f"Host: {HOST}:{self.ports[0]}\r\n"

    def cpu(self):
        """Returns the CPU seconds of each process. The number is the clock of `clock_getcpuclockid`."""
        return [time.clock_gettime(~process.pid << 3 | 2) for process in self.processes]

    def thread_cpu(self):
        """Returns the CPU seconds by process number, thread id and thread name."""
        seconds = {}
        for number, process in enumerate(self.processes):
            for task in Path(f"/proc/{process.pid}/task").iterdir():
                with contextlib.suppress(OSError):
                    key = number, task.name, (task / "comm").read_text().strip()
                    seconds[key] = int((task / "schedstat").read_text().split()[0]) / 1e9
        return seconds

    def memory(self):
        """Returns the resident bytes of each process, and their peaks."""
        return list(zip(*(memory(process.pid) for process in self.processes)))[:2]


class Peer(Server):
    """A system that finds files by their paths. Its ports begin at `base`. rclone copies trees over S3."""

    key, secret = "GK" + "0123456789ab" * 2, "0123456789abcdef" * 4

    def make_folder(self, name):
        return name

    def identify(self, files):
        return files

    def put(self, file):
        return request("p", "PUT", self.target("PUT", file), self.headers, file.size, file.seed)

    def get(self, file):
        return request("g", "GET", self.target("GET", file), self.headers, file.size, file.seed)

    def stat(self, file):
        return request("h", "HEAD", self.target("HEAD", file), self.headers, file.size)

    def prepare_trees(self):
        self.s3_port = self.ports[0]

    def copy(self, source, target):
        self.execute(
            "rclone", "copy", source, target, "--config", "/dev/null", "--transfers", TRANSFERS, "--s3-provider", "Other",
            "--s3-endpoint", f"http://{HOST}:{self.s3_port}", "--s3-region", "us-east-1", "--s3-access-key-id", self.key,
            "--s3-secret-access-key", self.secret, "--s3-no-check-bucket", "--s3-no-head", "--no-check-dest",
            "--use-server-modtime", "--fast-list")

    def put_tree(self, tree):
        self.copy(tree, ":s3:bench/tree")

    def get_tree(self, tree):
        self.copy(":s3:bench/tree", tree)


class SeaweedFS(Peer):
    name, program, package = "SeaweedFS", "weed", "seaweedfs"
    base = PORT + 100
    setup = ("A master, three volume servers and a filer, with replication `002` and `fsync=true`. It syncs one of "
             "the three replicas. Its metadata has one replica and is not synced. It checks no permissions.")

    def version(self):
        return re.search(r"\d+\.\d+", execute("weed", "version"))[0]

    def start(self):
        self.ports, master = [self.base + 10], f"-master={HOST}:{self.base}"
        self.spawn("weed", "master", f"-ip={HOST}", f"-port={self.base}", "-mdir=.", "-peers=none", "-telemetry=false",
                   "-defaultReplication=002")
        self.retry(lambda: json.loads(self.ask("GET", "/cluster/status", port=self.base)).get("IsLeader"))
        for number in 1, 2, 3:
            (self.folder / str(number)).mkdir()
            self.spawn("weed", "volume", f"-ip={HOST}", f"-port={self.base + number}", f"-dir={number}", "-max=50", master)
        self.retry(lambda: self.ask("GET", "/dir/status", port=self.base).count(b'"Url"') == 3)
        # A put can fail while the master creates volumes, so they are created first.
        self.retry(lambda: self.ask("GET", "/vol/grow?count=6&replication=002", port=self.base))
        self.spawn("weed", "filer", f"-ip={HOST}", f"-port={self.base + 10}", "-defaultReplicaPlacement=002",
                   f"-localSocket={self.folder}/filer.socket", master)
        self.retry(lambda: self.ask("PUT", "/first", b"first"))

    def target(self, method, file):
        return f"/{file.folder}/{file.name}{'?fsync=true' if method == 'PUT' else ''}"

    def list(self, folder, names):
        headers = f"{self.headers}Accept: application/json\r\n"
        return request("t", "GET", f"/{folder}/?limit={len(names)}", headers, texts=names)

    def prepare_trees(self):
        """The S3 gateway starts only now, because it follows the filer's changes and so would slow the other rows."""
        self.s3_port = self.base + 20
        subprocess.run(
            ["weed", "shell", f"-master={HOST}:{self.base}"], env=self.environment, capture_output=True, check=True, timeout=60,
            input=b"fs.configure -locationPrefix=/buckets/ -fsync -apply\ns3.bucket.create -name bench\n")
        self.environment |= {"AWS_ACCESS_KEY_ID": self.key, "AWS_SECRET_ACCESS_KEY": self.secret}
        self.spawn("weed", "s3", f"-ip.bind={HOST}", f"-port={self.s3_port}", "-port.iceberg=0",
                   f"-filer={HOST}:{self.base + 10}", f"-localSocket={self.folder}/s3.socket")
        self.retry(lambda: self.ask("GET", "/status", port=self.s3_port))
        self.retry(lambda: self.ask("PUT", "/buckets/bench/first", b"first"))


class S3Server(Peer):
    """Requests are presigned, so the client computes no signature while it is measured."""

    @functools.cached_property
    def signing(self):
        date, key = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), f"AWS4{self.secret}".encode()
        scope = f"{date[:8]}/us-east-1/s3/aws4_request"
        for part in scope.split("/"):
            key = hmac.digest(key, part.encode(), "sha256")
        return date, scope, key, urllib.parse.urlencode({
            "X-Amz-Algorithm": "AWS4-HMAC-SHA256", "X-Amz-Credential": f"{self.key}/{scope}", "X-Amz-Date": date,
            "X-Amz-Expires": 86400, "X-Amz-SignedHeaders": "host"})

    def sign(self, method, path, more=""):
        """`more` has further parameters, in alphabetical order."""
        date, scope, key, query = self.signing
        canonical = f"{method}\n{path}\n{query}{more}\nhost:{HOST}:{self.ports[0]}\n\nhost\nUNSIGNED-PAYLOAD"
        text = f"AWS4-HMAC-SHA256\n{date}\n{scope}\n{hashlib.sha256(canonical.encode()).hexdigest()}"
        return f"{path}?{query}{more}&X-Amz-Signature={hmac.digest(key, text.encode(), 'sha256').hex()}"

    def target(self, method, file):
        return self.sign(method, f"/bench/{file.folder}/{file.name}")

    def list(self, folder, names):
        target = self.sign("GET", "/bench", f"&delimiter=%2F&list-type=2&max-keys={len(names)}&prefix={folder}%2F")
        return request("t", "GET", target, self.headers, texts=names)


class Garage(S3Server):
    name, program, package, share = "Garage", "garage", "garage", 0.125
    base = PORT + 130
    setup = ("Three nodes with three replicas, `metadata_fsync` and `data_fsync`. It syncs content and metadata, "
             "and answers when two nodes have them. Requests are presigned. A preloaded library sets "
             "`TCP_NODELAY`, without which its requests stall for 40 ms.")

    def version(self):
        """A build from conda-forge knows only its commit, but the package's record has the version."""
        prefix = Path(execute("which", "garage").strip()).resolve().parents[1]
        records = [path.name.split("-")[1] for path in prefix.glob("conda-meta/garage-*.json")]
        return records[0] if records else execute("garage", "--version").split()[1]

    def garage(self, number, *words):
        return self.execute("garage", "-c", self.folder / f"{number}.toml", *words)

    def start(self):
        self.ports, library = [self.base + 10, self.base + 20, self.base + 30], self.folder / "nodelay.so"
        execute("clang", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("nodelay.c"))
        # By default Garage logs each request, which the other systems don't.
        self.environment |= {"RUST_LOG": "warn", "LD_PRELOAD": str(library)}
        for number, port in enumerate(self.ports):
            (self.folder / f"{number}.toml").write_text(f"""
                metadata_dir = "{self.folder}/{number}/metadata"
                data_dir = "{self.folder}/{number}/data"
                replication_factor = 3
                metadata_fsync = true
                data_fsync = true
                rpc_bind_addr = "{HOST}:{port + 1}"
                rpc_public_addr = "{HOST}:{port + 1}"
                rpc_secret = "{self.secret}"
                [s3_api]
                s3_region = "us-east-1"
                api_bind_addr = "{HOST}:{port}"
                """)
            self.spawn("garage", "-c", f"{number}.toml", "server")
        nodes = [self.retry(lambda: self.garage(number, "node", "id", "-q").strip()) for number in range(3)]
        for number, node in (0, nodes[1]), (0, nodes[2]), (1, nodes[2]):
            self.retry(lambda: [self.garage(number, "node", "connect", node)])
        for number, node in enumerate(nodes):
            self.retry(lambda: [self.garage(0, "layout", "assign", "-z", number, "-c", "100G", node[:16])])
        self.garage(0, "layout", "apply", "--version", 1)
        self.retry(lambda: [self.garage(0, "key", "import", "--yes", self.key, self.secret)])
        self.garage(0, "bucket", "create", "bench")
        self.garage(0, "bucket", "allow", "--read", "--write", "bench", "--key", self.key)
        for port in self.ports:
            headers = {"Host": f"{HOST}:{self.ports[0]}"}
            self.retry(lambda: self.ask("PUT", self.sign("PUT", "/bench/first"), b"first", headers, port))


class MinIO(S3Server):
    name, program, package = "MinIO", "minio", "minio-server"
    base = PORT + 170
    setup = ("One process with three folders and erasure code 2+1. It syncs all three parts, which are half the bytes "
             "of three replicas and cross no network. Requests are presigned.")

    def version(self):
        return re.search(r"\d{4}-\d\d-\d\d", execute("minio", "--version"))[0]

    def start(self):
        self.ports = [self.base + 10]
        # MINIO_CI_CD allows folders on the root file system.
        self.environment |= {"MINIO_ROOT_USER": self.key, "MINIO_ROOT_PASSWORD": self.secret, "MINIO_CI_CD": "1",
                             "MINIO_BROWSER": "off", "MINIO_UPDATE": "off"}
        self.spawn("minio", "server", "--quiet", "--address", f"{HOST}:{self.ports[0]}", f"{self.folder}/{{1...3}}")
        self.retry(lambda: self.ask("PUT", self.sign("PUT", "/bench")))


class Drive:
    """The requests of one of Cairn's users."""

    def __init__(self, cairn, token):
        self.cairn, self.token = cairn, token
        self.headers = f"{cairn.headers}Authorization: Bearer {token}\r\n"

    def api(self, method, path, body=None, port=None):
        headers = {"Authorization": f"Bearer {self.token}"}
        return json.loads(self.cairn.ask(method, f"/api/v1/{path}", body, headers, port))

    def choose_gateway(self, port):
        """Does what `cairn` does after a login at `port`: it goes to a node that holds the drive."""
        if nearest := self.api("GET", "gateways", port=port)["nearest"]:
            port = random.choice(nearest).rpartition(":")[2]
        self.headers = f"Host: {HOST}:{port}\r\nAuthorization: Bearer {self.token}\r\n"

    def make_folder(self, name):
        return self.api("POST", "folders", json.dumps({"name": name}))["id"]

    def identify(self, files):
        """Returns the files with their ids, which listings reveal."""
        ids = {}
        for folder in {file.folder for file in files}:
            cursor = ""
            while cursor is not None:
                page = self.api("GET", f"folders/{folder}/contents?limit=1000{cursor and f'&cursor={cursor}'}")
                ids |= {(folder, item["name"]): item["id"] for item in page["items"]}
                cursor = page["cursor"] if page["has_more"] else None
        if lost := [file.name for file in files if (file.folder, file.name) not in ids]:
            raise Failure(f"{lost[0]} was saved, but is not listed")
        return [file._replace(id=ids[file.folder, file.name]) for file in files]

    def put(self, file):
        return request("p", "PUT", f"/api/v1/folders/{file.folder}/files/{file.name}", self.headers, file.size, file.seed,
                       [f'"size":{file.size},'])

    def get(self, file):
        return request("g", "GET", f"/api/v1/files/{file.id}/download", self.headers, file.size, file.seed)

    def stat(self, file):
        return request("t", "GET", f"/api/v1/files/{file.id}", self.headers, texts=[file.name, f'"size":{file.size},'])

    def list(self, folder, names):
        return request("t", "GET", f"/api/v1/folders/{folder}/contents?limit={len(names)}", self.headers, texts=names)


class Cairn(Server):
    # A node flushes its state every five seconds.
    name, program, deferral = "Cairn", CAIRN, 5.25
    setup = ("Three nodes with default settings. All three sync content and metadata, and the answer waits for two. "
             "Each request checks its token and its permissions, and each read is linearizable.")

    def __init__(self, node_count=3, user_count=1, base=PORT):
        super().__init__()
        self.ports, self.user_count = [base + 10 * number for number in range(1, node_count + 1)], user_count

    def __getattr__(self, name):
        """The first user makes the requests, unless a row picks one from `drives`."""
        return getattr(self.__dict__["drives"][0], name) if hasattr(Drive, name) else super().__getattribute__(name)

    def version(self):
        return execute(CAIRN, "--version").split()[1]

    def cairn(self, *words):
        return json.loads(self.execute(CAIRN, *words, "--json"))

    def start(self):
        if key := os.environ.get("LOCAL_KEY_FILE"):
            self.environment["CAIRN_KEY_FILE"] = os.path.abspath(key)
            if not os.path.exists(key):
                self.execute(CAIRN, "admin", "key", "create", os.path.abspath(key))
        self.environment |= {"CAIRN_ADMIN_TOKEN": self.cairn("init", "--data", self.folder / "1")["token"],
                             "CAIRN_ADDRESS": f"{HOST}:{self.ports[0] + 2}"}
        for number, port in enumerate(self.ports, 1):
            flags = [word for offset, name in enumerate(["client", "node", "admin", "storage", "metrics", "s3"])
                     for word in (f"--{name}-listen", f"{HOST}:{port + offset}")]
            if number > 1:
                flags += ["--join", self.environment["CAIRN_ADDRESS"], "--name", f"node-{number}",
                          "--token", self.cairn("admin", "join-token", "create")["token"]]
            self.spawn(CAIRN, "server", "--data", self.folder / str(number), "--client-plain", *flags)
            self.retry(lambda: '"health":"ready"' in self.execute(
                CAIRN, "admin", "node", "show", f"node-{number}", "--address", f"{HOST}:{port + 2}", "--json"))
        self.wait_until_settled()
        with ThreadPoolExecutor(2) as threads:
            self.drives = list(threads.map(self.add_user, range(self.user_count)))
        self.environment |= {"CAIRN_URL": f"http://{HOST}:{self.ports[0]}", "CAIRN_TOKEN": self.drives[0].token}

    def wait_until_settled(self):
        """Waits until shards, slots and leaders are spread. A release that doesn't spread them reports nothing."""
        def shards():
            return self.cairn("admin", "status").get("shards", {})
        if "settled" not in self.retry(lambda: [shards()])[0]:
            return time.sleep(len(self.ports) / 3)
        if len(self.ports) > 3:
            self.cairn("admin", "settings", "set", "shard.settle-time", "1s")
        self.retry(lambda: shards()["settled"], 600)
        if len(self.ports) > 3:
            with contextlib.suppress(Failure):
                self.retry(lambda: shards()["leaders_balanced"])

    def add_user(self, number):
        name = f"user-{number}"
        password, home = self.cairn("admin", "user", "create", name, "--quota", "1TiB")["password"], self.folder / name
        execute(CAIRN, "login", f"http://{HOST}:{self.ports[0]}", "--user", name, "--password", password,
                "--new-password", "a password for a benchmark", env={"XDG_CONFIG_HOME": str(home), "HOME": str(home)})
        return Drive(self, re.search(r'"token": ?"([^"]*)', (home / "cairn/login.json").read_text())[1])

    def prepare_trees(self):
        pass

    def put_tree(self, tree):
        self.execute(CAIRN, "put", f"{tree}/.", "/tree", "--quiet", "--connections", TRANSFERS)

    def get_tree(self, tree):
        self.execute(CAIRN, "get", "/tree/.", tree, "--quiet", "--connections", TRANSFERS)


SERVERS = [Cairn, SeaweedFS, Garage, MinIO]
