"""Attacks on single sign-on and on sessions. Tests/EndToEnd/web/test_single_sign_on.py has a real provider and a browser."""

import copy
import hashlib
import json
import time
import urllib.parse

import pytest

from harness.cluster import PORT, cluster
from harness.waiting import eventually
from teams.forging_provider import ForgingProvider
from teams.members import Member, admin_command, unique
from teams.test_scim import SCIMClient, account

ENDED = 401, "unauthorized"


@pytest.fixture
def provider(setting, tmp_path):
    server = ForgingProvider()
    admin_command("sso", "scim-token", "revoke")
    setting("cluster.url", f"https://127.0.0.1:{PORT + 10}")
    (tmp_path / "secret").write_text("hush\n")
    admin_command("sso", "set", server.issuer, "--client", "cairn", "--credentials", tmp_path / "secret")
    yield server
    admin_command("sso", "disable")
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
    admin_command("user", "delete", leaver.api("GET", "me")["name"], "--to-team", unique("team"), "--manager", anna.name, "--yes")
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


def test_with_scim_a_login_creates_no_second_account(provider, anna):
    scim, name, subject = SCIMClient(), unique("scim"), unique("id")
    address = f"{name}@example.org"
    path = "Users/" + scim("POST", "Users", {"userName": name, "externalId": name, "emails": [{"value": address}]})["id"]
    claims = {"sub": subject, "preferred_username": name, "email": address, "email_verified": True}

    def is_refusal_logged():
        assert anna.refusal(*begin(provider, anna, **claims), node=2) == (403, "not_provisioned")
        return subject in cluster.run("logs", "2")

    # After the failed logins of other tests, the log suppresses further ones for a while.
    eventually(is_refusal_logged, pause_max=10)
    assert f"{name}-2" not in admin_command("user", "list")
    scim.patch(path, {"op": "replace", "path": "externalId", "value": subject})
    assert log_in(provider, anna, **claims).api("GET", "me")["name"] == name


def test_an_account_that_scim_has_missed_is_reported_until_it_is_provisioned(provider, anna):
    def unmanaged():
        return json.loads(admin_command("sso", "show", "--json"))["unmanaged"]

    name, subject = unique("early"), unique("id")
    log_in(provider, anna, sub=subject, preferred_username=name).put("root", "work.txt", b"work")
    assert unmanaged() == []
    scim, entry = SCIMClient(), {"userName": f"{name}@example.org", "externalId": name}
    scim("POST", "Users", entry)
    assert name in unmanaged() and f"{name}-2" not in unmanaged()
    with pytest.raises(AssertionError, match="disable these accounts"):
        admin_command("sso", "test")
    user = log_in(provider, anna, sub=subject)
    admin_command("user", "delete", f"{name}-2", "--yes")
    path = "Users/" + scim("POST", "Users", entry | {"externalId": subject})["id"]
    assert name not in unmanaged() and user.names("root") == ["work.txt"]
    scim("DELETE", path)
    assert user.refusal("GET", "me") == ENDED


def test_an_outage_logs_nobody_out(provider, anna, admin, setting):
    user = log_in(provider, anna)
    setting("sso.local-administrator", admin.name)
    setting("sso.required", "true")
    finish = begin(provider, anna)
    provider.is_down = True
    assert anna.refusal(*finish) == (409, "provider_failed")
    with pytest.raises(AssertionError, match="status 503"):
        admin_command("sso", "test")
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


def test_the_check_wants_a_password_for_the_local_administrator(provider, setting):
    local = Member(is_administrator=True)
    setting("sso.local-administrator", local.name)
    setting("sso.required", "true")
    admin_command("sso", "test")
    admin_command("user", "reset-password", local.name)
    with pytest.raises(AssertionError, match="has no password"):
        admin_command("sso", "test")
    admin_command("sso", "set", "--label", "Still possible")


def test_a_user_without_groups_logs_in_if_the_profile_is_refused_but_not_if_it_is_down(provider, anna, tmp_path):
    admin_command("sso", "set", provider.issuer, "--client", "cairn", "--credentials", tmp_path / "secret", "--groups-claim", "groups")
    name = log_in(provider, anna, groups=[unique("staff")]).api("GET", "me")["name"]
    provider.statuses["/userinfo_endpoint"] = 503
    assert anna.refusal(*begin(provider, anna)) == (409, "provider_failed")
    assert account(name)["group_ids"]
    provider.statuses["/userinfo_endpoint"] = 401
    log_in(provider, anna)
    assert not account(name)["group_ids"]
    eventually(lambda: "userinfo_endpoint (status 503)" in cluster.run("logs", "1"))


def test_claimed_names_are_transliterated(provider, anna):
    tag = unique("x")
    claimed = [f"Ärzte {tag}", f"Büro {tag}"]
    first, second = (f"{start}-{tag}-{hashlib.sha256(name.encode()).hexdigest()[:16]}" for start, name in zip(("aerzte", "buero"), claimed))
    admin_command("sso", "set", "--groups-claim", "groups")
    log_in(provider, anna, preferred_username=f"Özil.{tag}", groups=claimed)
    joined = [line for line in admin_command("group", "list").splitlines() if f"oezil.{tag}" in line]
    assert len(joined) == 2 and first in str(joined) and second in str(joined)


def test_a_new_secret_keeps_the_other_options(provider, tmp_path):
    required = provider.issuer, "--client", "cairn", "--credentials", tmp_path / "secret"
    before = admin_command("sso", "set", *required, "--subject-claim", "oid", "--groups-claim", "roles", "--label", "Acme")
    assert admin_command("sso", "set", *required) == before
    assert admin_command("sso", "set", "--credentials", tmp_path / "secret") == before
    assert admin_command("sso", "set", "--label", "") == before.replace("Label: Acme\n", "")
    with pytest.raises(AssertionError, match="a new provider needs"):
        admin_command("sso", "set", "https://other.example")
    with pytest.raises(AssertionError, match="this URL without"):
        admin_command("sso", "set", f"{provider.issuer}/.well-known/openid-configuration", *required[1:])


def test_another_issuer_needs_confirmation_and_accounts_can_be_linked_again(provider, anna, ben, tmp_path):
    def unlinked():
        return {anna.name, ben.name} & set(json.loads(admin_command("sso", "show", "--json"))["unlinked"])

    other = ForgingProvider()
    admin_command("sso", "link", ben.name, ben.name)
    anna.api(*begin(provider, anna, "me/sso"))
    move = other.issuer, "--client", "cairn", "--credentials", tmp_path / "secret"
    for change in move, ("--subject-claim", "oid"):
        with pytest.raises(AssertionError, match="new, empty accounts"):
            admin_command("sso", "set", *change)
    assert not unlinked()
    admin_command("sso", "set", *move, "--yes")
    assert unlinked() == {anna.name, ben.name}
    for user in anna, ben:
        admin_command("sso", "unlink", user.name)
    anna.api(*begin(other, anna, "me/sso"))
    admin_command("sso", "link", ben.name, ben.name)
    assert not unlinked()
    assert account(ben.name).items() >= {"sso_issuer": other.issuer, "sso_subject": ben.name}.items()
    assert log_in(other, anna, sub=ben.name).api("GET", "me")["name"] == ben.name
    other.shutdown()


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
    eventually(lambda: "linked to single sign-on" in str(anna.api("GET", "notifications")))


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
