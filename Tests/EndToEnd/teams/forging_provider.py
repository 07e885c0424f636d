"""An OpenID Connect provider that hands out whatever token a test has made, for any code."""

import base64
import hmac
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

# The provider publishes all but the last.
KEYS = {name: rsa.generate_private_key(65537, size)
        for name, size in [("good", 2048), ("weak", 1024), ("encryption", 2048), ("foreign", 2048)]}


def encode(value):
    content = json.dumps(value).encode() if isinstance(value, dict) else value
    return base64.urlsafe_b64encode(content).rstrip(b"=").decode()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(503 if self.server.is_down else self.server.statuses.get(self.path, 200))
        self.end_headers()
        self.wfile.write(json.dumps(self.server.documents()[self.path]).encode())

    do_POST = do_GET

    def log_message(self, *_):
        pass


class ForgingProvider(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.issuer = f"http://127.0.0.1:{self.server_port}"
        self.id_token, self.profile, self.is_down = "", {}, False
        self.statuses = {}
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()

    def documents(self):
        endpoints = "jwks_uri", "authorization_endpoint", "token_endpoint", "userinfo_endpoint"
        keys = [{"kty": "RSA", "kid": name, "use": "enc" if name == "encryption" else "sig", "e": "AQAB",
                 "n": encode(key.public_key().public_numbers().n.to_bytes(key.key_size // 8, "big"))}
                for name, key in KEYS.items() if name != "foreign"]
        return {
            "/.well-known/openid-configuration": {"issuer": self.issuer} | {name: f"{self.issuer}/{name}" for name in endpoints},
            "/jwks_uri": {"keys": keys},
            "/token_endpoint": {"id_token": self.id_token, "access_token": "access"},
            "/userinfo_endpoint": self.profile,
        }

    def token(self, key="good", header={}, **claims):
        header = {"alg": "RS256", "kid": key} | header
        claims = {"iss": self.issuer, "aud": "cairn", "iat": int(time.time()), "exp": time.time() + 300} | claims
        message = f"{encode(header)}.{encode(claims)}"
        public = KEYS[key].public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
        signatures = {"none": b"", "HS256": hmac.digest(public, message.encode(), "sha256")}
        signature = signatures.get(header["alg"], KEYS[key].sign(message.encode(), padding.PKCS1v15(), SHA256()))
        return f"{message}.{encode(signature)}"
