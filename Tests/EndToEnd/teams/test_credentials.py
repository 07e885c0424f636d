"""What each credential reaches, and what ends it."""

import base64
import hmac
import json
import re
import time
from pathlib import Path

import pytest

from harness.proxy import Proxy
from harness.waiting import eventually
from teams.members import Member, admin_command, unique
from teams.test_scim import SCIMClient, account
from teams.test_single_sign_on import begin, holding, log_in, provider  # noqa: F401

OPERATIONS = json.loads((Path(__file__).parents[3] / "docs/openapi.json").read_text())["paths"]


def new_token(user, **options):
    return holding(user.api("POST", "me/tokens", {"name": "script"} | options)["token"], user)


def new_session(user, **options):
    return holding(user.api("POST", "login", {"name": user.name, "password": user.password} | options)["token"], user)


def enable_two_factor(session):
    """Returns the recovery codes."""
    secret = session.api("POST", "me/two-factor")["secret"]
    digest = hmac.digest(base64.b32decode(secret), (int(time.time()) // 30).to_bytes(8), "sha1")
    code = int.from_bytes(digest[digest[-1] & 15:][:4]) % 2**31 % 10**6
    return session.api("PUT", "me/two-factor", {"secret": secret, "code": f"{code:06}", "password": session.password})["recovery_codes"]


def notices(user):
    return " ".join(item.get("text", "") for item in user.api("GET", "notifications")["items"])


def requests(wanted):
    for path, methods in OPERATIONS.items():
        for method, operation in methods.items():
            path = path.removeprefix("/api/v1").lstrip("/")
            if wanted(method.upper(), path):
                yield method.upper(), re.sub(r"\{.*?\}", "1", path.replace("{file_id}", "root"))


def is_administrative(method, path):
    return path.startswith(("admin/", "holds")) or method != "GET" and re.fullmatch(r"teams(/\{name\}(/restore|/managers)?)?", path)


@pytest.mark.smoke
def test_an_administrators_token_opens_only_files_unless_it_says_otherwise():
    admin = Member(is_administrator=True)
    admin_command("user", "set", admin.name, "--auditor")
    files = new_token(admin)
    assert files.api("GET", "folders/root/contents")["items"] == []
    for request in requests(is_administrative):
        assert (files.refusal(*request) or [200])[0] == 403, request

    reader = new_token(admin, scope="administration")
    assert reader.api("GET", "admin/users")["items"] and reader.api("GET", "holds")
    for request in requests(lambda method, path: method != "GET" and is_administrative(method, path)):
        assert reader.refusal(*request) == (403, "session_required"), request
    listed = {item["scope"]: item for item in admin.api("GET", "me/tokens")["items"] if item["kind"] == "program"}
    assert listed["files"]["expires_at"] is None and listed["administration"]["expires_at"]
    auditor, body = Member(), {"name": "x", "scope": "administration"}
    assert auditor.refusal("POST", "me/tokens", body)[0] == 403
    admin_command("user", "set", auditor.name, "--auditor")
    auditor.api("POST", "me/tokens", body)
    assert all(item["expires_at"] for item in auditor.api("GET", "me/tokens")["items"])


@pytest.mark.smoke
def test_an_old_login_at_the_provider_grants_and_destroys_nothing(provider, anna):
    subject = unique("subject")
    old = log_in(provider, anna, sub=subject, auth_time=int(time.time()) - 3600)
    admin_command("user", "set", old.api("GET", "me")["name"], "--administrator", "--auditor")
    lasting = ["me/tokens", "me/tokens/{token_id}", "me/access-keys", "me/login-flows", "me/sso", "me/passkeys/challenge",
               "me/passkeys/{passkey_id}"]
    silent = log_in(provider, anna, sub=subject)
    for request in requests(lambda method, path: method != "GET" and (path in lasting or is_administrative(method, path))):
        assert old.refusal(*request) == silent.refusal(*request) == (403, "confirmation_required"), request
    assert new_token(log_in(provider, anna, sub=subject, auth_time=int(time.time())))
    old.api(*begin(provider, old, "me/confirm/sso", sub=subject, auth_time=int(time.time())))
    assert new_token(old)


@pytest.mark.parametrize("recovery", ["change", "reset", "command", pytest.param("contain", marks=pytest.mark.smoke)])
def test_each_recovery_closes_every_way_in(provider, recovery):
    admin, owner = Member(is_administrator=True), Member(is_administrator=True)
    thief, subject, number = new_session(owner), unique("subject"), owner.api("GET", "me")["user_id"]
    token = new_token(thief)
    thief.api("POST", "me/access-keys", {"name": "key"})
    thief.api(*begin(provider, thief, "me/sso", sub=subject))
    admin_command("user", "token", "create", owner.name)

    def ways():
        return {item["kind"] for item in admin.api("GET", f"admin/users/{number}/credentials")["items"]}

    assert log_in(provider, owner, sub=subject).api("GET", "me")["name"] == owner.name
    if recovery == "change":
        owner.api("PUT", "me/password", {"password": owner.password, "new_password": unique("new"), "revoke_tokens": True})
    elif recovery == "reset":
        admin.api("PATCH", f"admin/users/{number}", {"reset_password": True})
    elif recovery == "command":
        admin_command("user", "reset-password", owner.name)
    else:
        admin.api("POST", f"admin/users/{number}/contain", {})
        admin_command("user", "enable", owner.name)
    assert log_in(provider, owner, sub=subject).api("GET", "me")["name"] != owner.name
    assert thief.refusal("GET", "me") == token.refusal("GET", "me") == (401, "unauthorized")
    assert ways() == {"change": {"password", "session"}, "contain": set()}.get(recovery, {"password"})


def test_a_reset_revokes_tokens_for_cairn_admin():
    owner = Member(is_administrator=True)
    admin_command("user", "token", "create", owner.name)
    assert "administrator" in admin_command("user", "token", "list", owner.name)
    admin_command("user", "reset-password", owner.name)
    assert "administrator" not in admin_command("user", "token", "list", owner.name)


def test_only_what_has_proved_a_second_factor_passes_when_one_is_required(anna, setting):
    anna.api("POST", "me/confirm", {"password": anna.password})
    token, required = new_token(anna), (403, "two_factor_required")
    setting("account.require-two-factor", "true")
    thief = new_session(anna)
    assert thief.refusal("GET", "folders/root/contents") == token.refusal("GET", "folders/root/contents") == required
    codes = enable_two_factor(anna)
    assert thief.refusal("GET", "folders/root/contents") == (401, "unauthorized")
    assert token.refusal("GET", "folders/root/contents") == required
    assert [item["name"] for item in anna.api("GET", "me/credentials")["items"] if item["is_blocked"]] == ["script"]
    for session in (anna, new_session(anna, code=codes[0])):
        assert new_token(session).refusal("GET", "folders/root/contents") is None


@pytest.mark.smoke
def test_the_owner_hears_of_what_an_administrator_changes(anna):
    enable_two_factor(anna)
    admin_command("user", "set", anna.name, "--email", f"{anna.name}@old.example")
    admin_command("user", "set", anna.name, "--email", f"{anna.name}@new.example")
    admin_command("user", "set", anna.name, "--disable-two-factor")
    session = new_session(anna)
    eventually(lambda: "turned off" in notices(session) and "old.example" in notices(session), seconds=15)


@pytest.mark.smoke
def test_the_scim_token_takes_over_no_account_and_no_group(provider, anna, admin):
    scim, subject = SCIMClient(), unique("subject")
    scim("PUT", scim.path_of(anna), {"userName": anna.name, "externalId": subject}, status=403)
    made = scim("POST", "Users", {"userName": unique("user"), "externalId": unique("subject")})
    log_in(provider, anna, sub=made["externalId"])
    scim("PUT", f"Users/{made['id']}", {"userName": made["userName"], "externalId": subject}, status=403)
    name = unique("group")
    admin.api("POST", "admin/groups", {"name": name})
    group = "Groups/" + scim.find("Groups", f'displayName eq "{name}"')[0]["id"]
    join = {"op": "add", "path": "members", "value": [{"value": made["id"]}]}
    scim.patch(group, join, status=403)
    scim("DELETE", group, status=403)

    admin_command("sso", "adopt", f"group:{name}")
    scim.patch(group, join)
    admin_command("sso", "link", anna.name, subject)
    scim("PUT", scim.path_of(anna), {"userName": anna.name, "externalId": subject})
    assert account(anna.name)["sso_subject"] == subject
    eventually(lambda: "linked to single sign-on" in notices(anna), seconds=15)


def test_a_saved_session_is_not_sent_to_another_server(anna):
    del anna.environment["CAIRN_TOKEN"]
    anna.cairn("login", "--user", anna.name, "--password", anna.password)
    anna.cairn("ls", "--url", f"https://127.0.0.1:{anna.port + 20}")
    with Proxy(anna.login["CAIRN_URL"]) as other:
        assert "another server" in anna.cairn("ls", "--url", other.endpoint, fails=True)
