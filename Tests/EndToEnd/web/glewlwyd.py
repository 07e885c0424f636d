"""Debian's Glewlwyd, a real OpenID Connect provider, with its own database and port."""

import json
import shutil
import sqlite3
import subprocess
import urllib.request
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

from harness.machine import free_port, require
from harness.waiting import until_done

PASSWORD = "the provider's password"
SECRET = "secret-of-the-client"


class Glewlwyd:
    def __init__(self, folder):
        require("glewlwyd")
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        shutil.copytree("/usr/share/glewlwyd/webapp", folder / "webapp", ignore=shutil.ignore_patterns("config.json"))
        shutil.copy("/usr/share/glewlwyd/templates/config.json", folder / "webapp")
        sqlite3.connect(folder / "db").executescript(Path("/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3").read_text())
        configuration = Path("/usr/share/glewlwyd/templates/glewlwyd-debian.conf.properties").read_text()
        for old, new in {
            "port=4593": f'port={port}\nbind_address="127.0.0.1"\nstatic_files_path="{folder}/webapp/"',
            "_G_EXTRNAL_URL_": self.url,
            "/var/log/glewlwyd.log": f"{folder}/log",
            '@include "/etc/glewlwyd/glewlwyd-db.conf"': f'database={{type="sqlite3"; path="{folder}/db";}};',
        }.items():
            configuration = configuration.replace(old, new)
        (folder / "conf").write_text(configuration)
        self.process = subprocess.Popen(["glewlwyd", "-c", folder / "conf"])
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(), urllib.request.ProxyHandler({}))

    def stop(self):
        self.process.kill()
        self.process.wait()

    def api(self, method, path, body=None):
        data = body and json.dumps(body).encode()
        request = urllib.request.Request(f"{self.url}/api/{path}", data, {"Content-Type": "application/json"}, method=method)
        return json.loads(self.opener.open(request).read() or "null")

    def set_up(self, site, logout_uri, key_type):
        """Registers the client `cairn`, and returns the issuer. `key_type` is "rsa" or "ecdsa"."""
        until_done(lambda: self.api("POST", "auth/", {"username": "admin", "password": "password"}))
        self.add_property("user", "groups", is_list=True)
        self.add_property("client", "backchannel_logout_uri", is_list=False)
        key = rsa.generate_private_key(65537, 2048) if key_type == "rsa" else ec.generate_private_key(ec.SECP256R1())
        issuer = f"{self.url}/api/oidc"
        self.api("POST", "mod/plugin/", {"module": "oidc", "name": "oidc", "display_name": "OIDC", "parameters": {
            "iss": issuer, "jwt-type": key_type, "jwt-key-size": "256", "jwks-show": True,
            "key": key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()).decode(),
            "cert": key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode(),
            "auth-type-code-enabled": True, "pkce-allowed": True, "pkce-required": True, "subject-type": "public",
            "name-claim": "mandatory", "email-claim": "mandatory",
            "claims": [{"name": claim, "user-property": source, "type": "string", "mandatory": True}
                       for claim, source in [("groups", "groups"), ("preferred_username", "username")]],
            "session-management-allowed": True, "session-cookie-name": "SID", "session-cookie-expiration": 3600,
            "back-channel-logout-allowed": True, "request-uri-allow-https-non-secure": True,
        }})
        self.api("POST", "client/", {
            "client_id": "cairn", "name": "Cairn", "confidential": True, "password": SECRET, "scope": [],
            "redirect_uri": [f"{site}/login/sso"], "authorization_type": ["code"],
            "token_endpoint_auth_method": ["client_secret_basic"], "backchannel_logout_uri": logout_uri})
        return issuer

    def add_property(self, kind, name, is_list):
        module = self.api("GET", f"mod/{kind}/database")
        module["parameters"]["data-format"][name] = {"multiple": is_list, "read": True, "write": True, "profile-read": True}
        self.api("PUT", f"mod/{kind}/database", module)
        self.api("PUT", f"mod/{kind}/database/reset")

    def add_user(self, name, groups=()):
        self.api("POST", "user/", {
            "username": name, "name": name.title(), "email": f"{name}@example.org", "password": PASSWORD,
            "scope": ["openid", "g_profile"], "groups": groups})
