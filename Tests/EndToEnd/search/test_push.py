"""Web push, against a service that verifies each token and decrypts each message."""

import uuid

import pytest

from harness.cluster import cluster
from harness.push_service import PushService, Subscription, encode
from harness.waiting import eventually
from search.searcher import Searcher, admin


@pytest.fixture
def service(tmp_path):
    with PushService(tmp_path) as service:
        yield service


@pytest.fixture
def private_allowed():
    cluster.admin("settings", "set", "push.allow-private", "true")
    yield
    cluster.admin("settings", "reset", "push.allow-private")


def log_in(user):
    """Returns the user in a new session."""
    session = object.__new__(Searcher)
    vars(session).update(vars(user))
    session.token = user.api("POST", "login", {"name": user.name, "password": user.password})["token"]
    return session


def subscribe(user, service, statuses=(), **fields):
    """Subscribes a new session, and returns the subscription."""
    subscription = Subscription(service, statuses)
    subscription.session = log_in(user)
    subscription.session.api("POST", "me/push", subscription.fields | fields)
    return subscription


def receive(subscription):
    return subscription.receive(subscription.session.api("GET", "me/push", node=2)["public_key"])


def notify(sender, user, name=None):
    """Causes a notification, and returns the name of its file."""
    name = name or f"{uuid.uuid4().hex}.txt"
    sender.share(sender.put("root", name, b"text"), user)
    return name


def failures(user):
    """The nodes' log lines about the user's failed messages."""
    account = user.api("GET", "me")["user_id"]
    logs = "".join(log.read_text() for log in cluster.folder.glob("*/log"))
    return [line for line in logs.splitlines() if "push failed" in line and account in line]


@pytest.mark.smoke
def test_a_notification_arrives_signed_and_encrypted_until_its_subscription_is_gone(anna, ben, service, private_allowed):
    laptop, phone = subscribe(anna, service), subscribe(anna, service, [410])
    name = notify(ben, anna, 'Grüße "2027" 😀.txt')
    message = receive(laptop)
    assert name in message["body"] and ben.name in message["body"]
    assert receive(phone) == message
    eventually(lambda: phone.session.api("GET", "me/push")["endpoint"] is None)
    assert laptop.session.api("GET", "me/push")["endpoint"] == laptop.fields["endpoint"]


def test_a_subscription_ends_with_its_session(anna, ben, service, private_allowed):
    kept, removed, logged_out, revoked = [subscribe(anna, service) for _ in range(4)]
    removed.session.api("DELETE", "me/push")
    logged_out.session.api("POST", "logout")
    token = next(token for token in revoked.session.api("GET", "me/tokens")["items"] if token["is_current"])
    kept.session.api("DELETE", f"me/tokens/{token['token_id']}")
    for _ in range(2):
        assert notify(ben, anna) in receive(kept)["body"]
    assert service.connection_count == 2


def test_a_message_is_repeated_only_if_no_browser_has_got_it(anna, ben, service, private_allowed):
    laptop, phone = subscribe(anna, service, [503]), subscribe(anna, service, [429, 503])
    notify(ben, anna)
    assert receive(laptop) == receive(laptop) == receive(phone) == receive(phone)
    eventually(lambda: not any(kind["kind"] == "push" and kind["waiting"] + kind["running"] for kind in admin("job", "status")))
    assert service.connection_count == 4


def test_a_message_is_repeated_if_the_service_asks_for_fewer(anna, ben, service, private_allowed):
    laptop = subscribe(anna, service, [429])
    notify(ben, anna)
    first = receive(laptop)
    eventually(lambda: not any(kind["kind"] == "push" and kind["waiting"] + kind["running"] for kind in admin("job", "status")))
    assert service.connection_count == 2 and receive(laptop) == first


def test_private_addresses_are_not_contacted(anna, ben, service):
    hosts = ["127.0.0.1", "localhost", "2130706433", "[::ffff:7f00:1]", "[::1]", "0.0.0.0", "169.254.169.254"]
    for host in hosts:
        subscribe(anna, service, endpoint=f"https://{host}:{service.server_port}/secret")
    notify(ben, anna)
    eventually(lambda: len(failures(anna)) == len(hosts))
    assert all("push.allow-private" in line and "secret" not in line for line in failures(anna))
    assert service.connection_count == 0


def test_a_proxy_of_the_environment_does_not_bypass_the_check(anna, ben, service):
    # A node that tried the proxy would fail to resolve its name, and log that instead.
    try:
        for node in "123":
            cluster.run("restart", node, https_proxy="http://proxy.invalid:3128", no_proxy="", NO_PROXY="")
        subscribe(anna, service)
        notify(ben, anna)
        assert "no public address" in eventually(lambda: failures(anna))[0]
    finally:
        for node in "123":
            cluster.run("restart", node)


def test_redirects_and_untrusted_certificates_get_no_message(anna, ben, service, private_allowed, tmp_path):
    with PushService(tmp_path, is_trusted=False) as untrusted:
        redirected, refused = subscribe(anna, service, [307]), subscribe(anna, untrusted)
        notify(ben, anna)
        eventually(lambda: len(failures(anna)) == 2)
    assert (redirected.requests.qsize(), refused.requests.qsize()) == (1, 0)


def test_silent_endpoints_do_not_delay_other_accounts(anna, ben, service, private_allowed):
    silent, healthy = subscribe(ben, service, [None] * 100), subscribe(anna, service)
    # One sender causes only five messages.
    for sender in [anna, Searcher(), Searcher()] * 4:
        notify(sender, ben)
    for _ in range(12):
        receive(silent)
    assert notify(ben, anna) in receive(healthy)["body"]
    # All of this has happened before the first silent request has timed out.
    assert failures(ben) == []


def test_bad_subscriptions_are_refused(anna, service):
    session, good = log_in(anna), Subscription(service).fields
    for bad in [
        {"endpoint": "http://push.example/"}, {"endpoint": "https://push.example/\r\nHost: other"},
        {"endpoint": "https://push.example/" + "x" * 3000}, {"p256dh": encode(b"\4" + bytes(64))}, {"p256dh": ""},
        {"auth": encode(bytes(15))}, {"auth": "!"},
    ]:
        with pytest.raises(AssertionError, match="400.*subscription_invalid"):
            session.api("POST", "me/push", good | bad)
    assert session.api("GET", "me/push")["endpoint"] is None


def test_an_administrator_can_turn_push_off(anna, service):
    cluster.admin("settings", "set", "push.enabled", "false")
    try:
        assert anna.api("GET", "me/push") == {"public_key": None, "endpoint": None}
        with pytest.raises(AssertionError, match="403.*push_disabled"):
            subscribe(anna, service)
    finally:
        cluster.admin("settings", "reset", "push.enabled")
