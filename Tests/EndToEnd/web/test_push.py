"""Desktop notifications. Chromium can't reach its push service here, so the tests stand in for that part."""

import json
import uuid

import pytest
from playwright.sync_api import expect

from harness.cluster import User, cluster
from harness.push_service import PushService, Subscription
from harness.waiting import eventually
from web.pages import url

FAKE_MANAGER = """(({ endpoint, ...keys }) => {
    const subscription = {
        endpoint, toJSON: () => ({ endpoint, keys }), unsubscribe: async () => localStorage.removeItem("key"),
    };
    PushManager.prototype.getSubscription = async () => localStorage.getItem("key") ? subscription : null;
    PushManager.prototype.subscribe = async ({ applicationServerKey }) => {
        localStorage.setItem("key", applicationServerKey);
        return subscription;
    };
})"""
SHOWN = "navigator.serviceWorker.ready.then((worker) => worker.getNotifications())"


@pytest.fixture(scope="module")
def browser(launch):
    """The headless shell shows no notifications."""
    return launch("chromium")


@pytest.fixture
def subscription(tmp_path):
    cluster.admin("settings", "set", "push.allow-private", "true")
    with PushService(tmp_path) as service:
        yield Subscription(service)
    cluster.admin("settings", "reset", "push.allow-private")


@pytest.fixture
def user():
    return User(f"user-{uuid.uuid4().hex[:8]}")


def open_settings(open_page, user, subscription, permissions=("notifications",)):
    page = open_page(user=user, permissions=permissions)
    page.add_init_script(f"{FAKE_MANAGER}({json.dumps(subscription.fields)})")
    page.evaluate("navigator.serviceWorker.ready.then(() => {})")
    page.goto(f"{url()}/drive/settings")
    return page, page.get_by_role("switch", name="Show notifications on this device")


def change(page, switch, method):
    with page.expect_response(lambda response: response.url.endswith("me/push") and response.request.method == method):
        switch.click()
    expect(page.get_by_text("Get notifications on this device")).to_be_visible()


def endpoint(page):
    return page.request.get(f"{url()}/api/v1/me/push").json()["endpoint"]


def test_a_share_shows_a_notification_whose_click_opens_the_list(open_page, user, bob, subscription):
    page, switch = open_settings(open_page, user, subscription)
    change(page, switch, "POST")
    name = f"{uuid.uuid4().hex}.txt"
    bob.api("POST", "shares", {"resource_id": bob.put("root", name, b"x"), "share_with": [user.name], "permission": "read"})
    message = subscription.receive(page.evaluate("localStorage.getItem('key')"))

    connection, workers = page.context.new_cdp_session(page), []
    connection.on("ServiceWorker.workerRegistrationUpdated", lambda event: workers.extend(event["registrations"]))
    connection.send("ServiceWorker.enable")
    eventually(lambda: page.evaluate("true") and workers)  # events arrive only during a call to the browser
    connection.send("ServiceWorker.deliverPushMessage", {
        "origin": url(), "registrationId": workers[0]["registrationId"], "data": json.dumps(message)})
    shown = eventually(lambda: page.evaluate(f"{SHOWN}.then((all) => all.map(({{ title, body }}) => [title, body]))"))
    assert shown == [["Cairn", message["body"]]] and name in message["body"]

    page.context.service_workers[0].evaluate("""async () => {
        const [notification] = await registration.getNotifications();
        dispatchEvent(new NotificationEvent("notificationclick", { notification }));
    }""")
    expect(page.get_by_role("button", name=name)).to_be_visible()


def test_the_switch_survives_a_new_session_but_not_being_turned_off(open_page, user, subscription):
    page, switch = open_settings(open_page, user, subscription)
    change(page, switch, "POST")
    body = {"name": user.name, "password": user.password, "cookie": True}
    assert page.request.post(f"{url()}/api/v1/login", data=body, headers={"Origin": url()}).ok
    assert endpoint(page) is None
    with page.expect_response(lambda response: response.url.endswith("me/push") and response.request.method == "POST"):
        page.goto(f"{url()}/drive")
    page.goto(f"{url()}/drive/settings")
    expect(switch).to_be_checked()
    change(page, switch, "DELETE")
    page.reload()
    expect(switch).to_be_enabled()
    expect(switch).not_to_be_checked()
    assert endpoint(page) is None


def test_a_browser_that_blocks_notifications_says_so(open_page, user, subscription):
    page, switch = open_settings(open_page, user, subscription, permissions=[])
    switch.click()
    expect(page.get_by_text("Notifications are blocked")).to_be_visible()
    expect(switch).not_to_be_checked()
    assert endpoint(page) is None
