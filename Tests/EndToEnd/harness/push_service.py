"""A web push service on loopback. It checks and decrypts each message, as a service and a browser would."""

import base64
import datetime
import http.server
import ipaddress
import json
import os
import queue
import ssl
import threading
import time
import uuid

import http_ece
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, utils

from harness.machine import TRUSTED_CERTIFICATES


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def decode(text):
    return base64.urlsafe_b64decode(text + "==")


class PushService(http.server.ThreadingHTTPServer):
    def __init__(self, folder, is_trusted=True):
        super().__init__(("127.0.0.1", 0), Handler)
        self.origin = f"https://127.0.0.1:{self.server_port}"
        self.subscriptions, self.connection_count, self.is_closed = {}, 0, threading.Event()
        key, certificate = self_signed()
        (folder / "push.pem").write_bytes(key + certificate)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(folder / "push.pem")
        if is_trusted:
            with open(TRUSTED_CERTIFICATES, "ab") as file:
                file.write(certificate)
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def finish_request(self, request, address):
        self.connection_count += 1
        with self.tls.wrap_socket(request, server_side=True) as stream:
            Handler(stream, address, self)

    def handle_error(self, request, address):
        """Some tests make the handshake fail."""

    def server_close(self):
        self.is_closed.set()
        self.shutdown()
        super().server_close()


class Subscription:
    """`statuses` are the answers to the first messages. None stands for no answer."""

    def __init__(self, service, statuses=()):
        self.origin, self.statuses, self.requests = service.origin, iter(statuses), queue.Queue()
        self.key, self.secret = ec.generate_private_key(ec.SECP256R1()), os.urandom(16)
        path = f"/push/{uuid.uuid4().hex}"
        service.subscriptions[path] = self
        point = self.key.public_key().public_bytes(
            serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint)
        self.fields = {"endpoint": service.origin + path, "p256dh": encode(point), "auth": encode(self.secret)}

    def receive(self, public_key):
        """Returns the next message, which the holder of the public key must have sent."""
        headers, body = self.requests.get(timeout=120)
        assert headers["Content-Encoding"] == "aes128gcm" and int(headers["TTL"]) > 0 and len(body) <= 4096
        scheme, parameters = headers["Authorization"].split(" ", 1)
        parameters = dict(part.strip().split("=", 1) for part in parameters.split(","))
        assert (scheme, parameters["k"]) == ("vapid", public_key)
        header, claims, signature = parameters["t"].split(".")
        numbers = [int.from_bytes(part, "big") for part in (decode(signature)[:32], decode(signature)[32:])]
        ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), decode(public_key)).verify(
            utils.encode_dss_signature(*numbers), f"{header}.{claims}".encode(), ec.ECDSA(hashes.SHA256()))
        assert json.loads(decode(header)) == {"typ": "JWT", "alg": "ES256"}
        claims = json.loads(decode(claims))
        assert claims["aud"] == self.origin and 0 < claims["exp"] - time.time() <= 86400
        assert claims["sub"].startswith(("https://", "mailto:"))
        return json.loads(http_ece.decrypt(body, private_key=self.key, auth_secret=self.secret))


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        subscription = self.server.subscriptions[self.path]
        status = next(subscription.statuses, 201)
        subscription.requests.put((self.headers, self.rfile.read(int(self.headers["Content-Length"]))))
        if status is None:
            return self.server.is_closed.wait()
        self.send_response(status)
        self.send_header("Location", self.path)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *arguments):
        pass


def self_signed():
    """Returns a key and a certificate for 127.0.0.1, in PEM."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, uuid.uuid4().hex)])
    now, day = datetime.datetime.now(datetime.timezone.utc), datetime.timedelta(days=1)
    address = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address("127.0.0.1"))])
    certificate = x509.CertificateBuilder(
        name, name, key.public_key(), x509.random_serial_number(), now - day, now + day,
    ).add_extension(address, critical=False).sign(key, hashes.SHA256())
    pem = serialization.Encoding.PEM
    return (
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()),
        certificate.public_bytes(pem))
