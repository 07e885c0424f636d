"""The services outside the cluster: an S3 store for the cold tier, ClamAV and a mail server."""

import contextlib
import json
import os
import socketserver
import ssl
import subprocess
import threading

from nodes import run
from yearlong.cluster import CAIRN, LISTENERS, NETWORK, until
from yearlong.users import User, counts

HOST = f"{NETWORK}.254"


class Mail(socketserver.StreamRequestHandler):
    def handle(self):
        with contextlib.suppress(OSError):
            self.wfile.write(b"220 ready\r\n")
            for line in self.rfile:
                if line.startswith(b"DATA"):
                    self.wfile.write(b"354 continue\r\n")
                    counts["mails"] += b".\r\n" in self.rfile
                self.wfile.write(b"221 bye\r\n" if line.startswith(b"QUIT") else b"250 ok\r\n")


class Services(contextlib.ExitStack):
    """The store is another Cairn server. To its user, this object is a cluster of one node."""

    def __init__(self, folder):
        super().__init__()
        self.folder, self.host, self.nodes = folder, HOST, [self]
        self.certificate, self.key = folder / "services.crt", folder / "services.key"

    def spawn(self, *words):
        with open(self.folder / "services.log", "a") as log:
            process = self.enter_context(subprocess.Popen(words, stdout=log, stderr=log, env={"PATH": os.environ["PATH"]}))
        self.callback(process.kill)

    def admin(self, *words, check=True):
        return json.loads(run(CAIRN, "admin", *words, "--data", self.folder / "store", "--json", check=check) or "{}")

    def start(self):
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "365", "-subj", "/CN=services", "-addext",
            f"subjectAltName=IP:{HOST}", "-keyout", self.key, "-out", self.certificate)
        self.spawn(CAIRN, "server", "--data", self.folder / "store", "--client-tls-certificate", self.certificate,
                   "--client-tls-key", self.key, *(f"--{name}-listen={HOST}:{7400 + index}" for index, name in enumerate(LISTENERS)))
        (self.folder / "sample.ndb").write_text(f"Sample:0:*:{b'a sample virus'.hex()}\n")
        (self.folder / "clamd.conf").write_text(
            f"Foreground yes\nLocalSocket {self.folder}/clamd\nDatabaseDirectory {self.folder}\n")
        self.spawn("clamd", "-c", self.folder / "clamd.conf")
        mail, context = socketserver.ThreadingTCPServer((HOST, 465), Mail), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, self.key)
        mail.socket = context.wrap_socket(mail.socket, server_side=True, do_handshake_on_connect=False)
        mail.daemon_threads = True
        threading.Thread(target=mail.serve_forever, daemon=True).start()
        until(lambda: self.admin("user", "list", check=False), "the store starts")

    def connect(self, cluster, dice):
        user = User(self, "store", dice)
        key = user.api("POST", "me/access-keys", {"name": "cold"}, token=user.session)
        (credentials := self.folder / "credentials").write_text(
            f"aws_access_key_id={key['access_key_id']}\naws_secret_access_key={key['secret_access_key']}\n")
        cluster.admin("cold", "add", "s3://work/cold", "--endpoint", f"https://{HOST}:7405", "--credentials", credentials)
        cluster.admin("settings", "set", "cluster.url", f"https://{cluster.nodes[0].host}:7400")
        cluster.admin("mail", "set", f"smtps://{HOST}:465", "--from", "cairn@example.org")
        cluster.admin("settings", "set", "scan.mode", "flag")
