"""Attacks on single sign-on and on sessions. Tests/Web/test_single_sign_on.py has a real provider and a browser."""

import copy
import time
import urllib.parse

import pytest
from forging_provider import ForgingProvider
from local_cluster import PORT
from members import Member, admin_command, eventually, unique
from test_scim import SCIMClient

ENDED = 401, "unauthorized"


@pytest.fixture
def provider(setting, tmp_path):
    server = ForgingProvider()
    setting("cluster.url", f"https://127.0.0.1:{PORT + 10}")
    (tmp_path / "secret").write_text("hush\n")
    admin_command("sso", "set", server.issuer, "--client", "cairn", "--credentials", tmp_path / "secret")
    yield server
    admin_command("sso", "off")
    server.shutdown()


def holding(token, user):
    """A client that presents another token."""
    client = copy.copy(user)
    client.token = token
    return client


def begin(provider, client, path="login/sso", **claims):
    """Begins a login on node 1, and returns the request that finishes it."""
    flow = client.api("POST", path)
    query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(flow["url"]).query))
    claims = {"sub": "subject", "nonce": query["nonce"], "preferred_username": unique("sso")} | claims
    provider.id_token, provider.profile = provider.token(**claims), {"sub": claims["sub"]}
    return "POST", "login/sso/finish", {"ticket": flow["ticket"], "state": query["state"], "code": "code"}


def log_in(provider, client, **claims):
    return holding(client.api(*begin(provider, client, **claims), node=2)["session"]["token"], client)


@pytest.mark.smoke
def test_forged_expired_replayed_and_foreign_tokens_let_nobody_in(provider, anna):
    refused = 400, "bad_provider_token"
    for forgery in [
        {"key": "foreign"}, {"key": "foreign", "header": {"kid": "good"}}, {"key": "weak"}, {"key": "encryption"},
        *({"header": {"alg": name}} for name in ("none", "HS256", "ES256", "RS512")), {"header": {"crit": ["x"]}},
        {"exp": time.time() - 120}, {"iss": "https://other.example"}, {"aud": "other"}, {"azp": "other"}, {"nonce": None},
    ]:
        assert anna.refusal(*begin(provider, anna, **forgery), node=2) == refused, forgery
    finish = begin(provider, anna)
    assert anna.refusal(*finish, node=2) is None
    assert anna.refusal(*finish, node=3) == (403, "login_expired")
    used = provider.id_token
    finish = begin(provider, anna)
    genuine = provider.id_token
    for provider.id_token in (used, genuine.rpartition(".")[0] + used[used.rindex("."):], "", "..", genuine + "."):
        assert anna.refusal(*finish) == refused
    provider.id_token, provider.profile = genuine, {"sub": "someone else"}
    assert anna.refusal(*finish) == refused


def test_a_matching_name_or_address_takes_over_nothing(provider, anna, team):
    admin_command("user", "set", anna.name, "--email", f"{anna.name}@example.org")
    anna.put("root", "private.txt", b"private")
    for name in (anna.name, "admin", f"team:{team['name']}"):
        intruder = log_in(provider, anna, sub=name, preferred_username=name, email=f"{anna.name}@example.org", email_verified=True)
        account = intruder.api("GET", "me")
        assert account["name"] != name and not account["is_administrator"]
        assert intruder.names("root") == []


def test_a_leaver_cannot_log_in_to_the_team_that_has_their_drive(provider, anna):
    leaver = log_in(provider, anna)
    leaver.put("root", "work.txt", b"work")
    admin_command("user", "remove", leaver.api("GET", "me")["name"], "--to-team", unique("team"), "--manager", anna.name, "--yes")
    assert leaver.refusal("GET", "me") == ENDED
    assert log_in(provider, anna).names("root") == []


def test_scim_links_an_account_and_locks_it_out(provider, anna):
    scim, name = SCIMClient(), unique("scim")
    created = scim("POST", "Users", {"userName": name, "externalId": f"id-{name}"})
    user = log_in(provider, anna, sub=f"id-{name}")
    assert user.api("GET", "me")["name"] == name
    scim("DELETE", f"Users/{created['id']}")
    assert user.refusal("GET", "me") == ENDED
    assert anna.refusal(*begin(provider, anna, sub=f"id-{name}")) == (403, "account_disabled")


def test_an_outage_logs_nobody_out(provider, anna, admin, setting):
    user = log_in(provider, anna)
    setting("sso.local-administrator", admin.name)
    setting("sso.required", "true")
    finish = begin(provider, anna)
    provider.is_down = True
    assert anna.refusal(*finish) == (409, "provider_failed")
    with pytest.raises(AssertionError, match="status 503"):
        admin_command("sso", "check")
    user.token = user.api("POST", "login/refresh", node=3)["token"]
    user.put("root", "during.txt", b"the outage")
    logins = [anna.refusal("POST", "login", {"name": who.name, "password": who.password}) for who in (anna, admin)]
    assert logins == [(403, "sso_required"), None]


def test_requiring_single_sign_on_needs_a_local_administrator(anna, admin, setting):
    setting("sso.local-administrator", "nobody")
    with pytest.raises(AssertionError, match="no active administrator"):
        setting("sso.required", "true")
    setting("sso.local-administrator", admin.name)
    setting("sso.required", "true")
    for name in "nobody", anna.name, admin.name.upper():
        with pytest.raises(AssertionError, match="no active administrator"):
            setting("sso.local-administrator", name)


def test_a_logout_token_works_once_and_an_id_token_is_none(provider, anna):
    user = log_in(provider, anna)
    assert anna.refusal("POST", "login/sso/logout", f"logout_token={provider.id_token}") == (400, "bad_provider_token")
    form = "logout_token=" + provider.token(sub="subject", events={"http://schemas.openid.net/event/backchannel-logout": {}})
    anna.api("POST", "login/sso/logout", form, node=3)
    assert user.refusal("GET", "me") == ENDED
    user = log_in(provider, anna)
    anna.api("POST", "login/sso/logout", form)
    assert user.refusal("GET", "me") is None


def test_an_administrator_unlinks_what_an_owner_has_linked(provider, anna):
    anna.api(*begin(provider, anna, "me/sso"))
    admin_command("sso", "unlink", anna.name, "--dry-run")
    assert log_in(provider, anna).api("GET", "me")["name"] == anna.name
    admin_command("sso", "unlink", anna.name)
    assert log_in(provider, anna).api("GET", "me")["name"] != anna.name
    assert "linked to single sign-on" in str(anna.api("GET", "notifications"))


def test_the_secret_stays_hidden_and_a_retry_changes_nothing(provider):
    admin = Member(is_administrator=True)
    assert "hush" not in admin_command("sso", "show") + str(admin.api("GET", "admin/sso"))
    change = "PUT", "admin/sso", {"issuer": provider.issuer, "client_id": "cairn", "label": "Acme"}
    admin.api(*change, headers={"Idempotency-Key": "same"})
    assert admin.api("GET", "login/options")["sso"] == "Acme"
    admin.api("DELETE", "admin/sso")
    admin.api(*change, headers={"Idempotency-Key": "same"}, node=2)
    assert admin.api("GET", "login/options")["sso"] is None


def test_a_replaced_token_ends_its_session_on_every_node(anna, setting):
    setting("account.session-grace-period", "1s")
    thief = holding(anna.api("POST", "login/refresh")["token"], anna)
    thief.api("GET", "me", node=3)
    eventually(lambda: anna.refusal("GET", "me", node=2) == ENDED)
    assert thief.refusal("GET", "me", node=3) == ENDED
