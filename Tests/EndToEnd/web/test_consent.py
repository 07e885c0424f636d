"""The consent screen, on which a user lets an app log in."""

import http.client
import json
import uuid

from playwright.sync_api import expect

from harness.cluster import PORT, TLS, User
from web.pages import answer_as_to_an_older_session, url


def post_as_app(target):
    connection = http.client.HTTPSConnection("127.0.0.1", PORT + 10, context=TLS, timeout=30)
    connection.request("POST", target, headers={"User-Agent": "<b>Pixel 9</b> (Android)"})
    return json.load(connection.getresponse())


def begin_flow():
    """Returns the address of the consent screen, and a function that polls."""
    flow = post_as_app("/index.php/login/v2")
    return flow["login"], lambda: post_as_app(f"/login/v2/poll?token={flow['poll']['token']}")


def test_a_user_logs_in_and_grants_access(open_page):
    user = User(f"fiona-{uuid.uuid4().hex[:8]}")
    address, poll = begin_flow()
    page = open_page(address, user=None)
    page.get_by_label("Username").fill(user.name)
    page.get_by_label("Password").fill(user.password)
    page.keyboard.press("Enter")
    expect(page.get_by_text("<b>Pixel 9</b> (Android)")).to_be_visible()
    page.keyboard.press("Enter")
    assert poll() == []
    page.get_by_role("button", name="Grant access").click()
    expect(page.get_by_role("heading", name="Access granted")).to_be_visible()
    assert poll()["loginName"] == user.name


def test_an_older_session_confirms_the_access_with_its_password(open_page, anna):
    address, poll = begin_flow()
    page = open_page(address, service_workers="block")
    answer_as_to_an_older_session(page, "**/api/v1/me/login-flows")
    page.get_by_role("button", name="Grant access").click()
    page.get_by_label("Your password").fill(anna.password)
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="Access granted")).to_be_visible()
    assert poll()["loginName"] == anna.name


def test_a_cancelled_or_invalid_request_grants_nothing(open_page):
    address, poll = begin_flow()
    page = open_page(address)
    page.get_by_role("button", name="Cancel").click()
    expect(page.get_by_role("heading", name="Access not granted")).to_be_visible()
    assert poll() == []
    page.goto(f"{url()}/authorize#invalid")
    expect(page.get_by_role("heading", name="This request has expired")).to_be_visible()
