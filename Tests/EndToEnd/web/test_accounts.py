"""Login, invitations and account settings."""

import base64
import io
import urllib.parse
import uuid

import pytest
import zxingcpp
from axe_playwright_python.sync_playwright import Axe
from PIL import Image
from playwright.sync_api import expect

from harness.cluster import User
from harness.one_time_codes import one_time_code
from web.pages import answer_as_to_an_older_session, url


def test_administration_is_for_administrators_only(open_page, anna, bob):
    expect(open_page("/drive/admin", user=anna).get_by_role("heading", name="Nodes", exact=True)).to_be_visible()
    page = open_page("/drive/admin", user=bob)
    expect(page.locator(".panel")).to_have_text("Only administrators can view this page.")


def test_other_websites_log_nobody_in(browser, anna):
    context = browser.new_context(ignore_https_errors=True)
    body = {"name": anna.name, "password": anna.password, "cookie": True, "client_name": "tests"}
    for origin, status in (("https://evil.example", 403), (url(), 200)):
        response = context.request.post(f"{url()}/api/v1/login", data=body, headers={"Origin": origin})
        assert response.status == status
    context.close()


@pytest.mark.smoke
def test_two_factor_authentication_is_set_up_and_required_at_the_next_login(open_page):
    cora = User("cora")
    page = open_page("/drive/settings", user=cora)
    page.get_by_role("button", name="Set up").click()
    picture = page.get_by_role("img", name="QR code for the authenticator app").evaluate("(canvas) => canvas.toDataURL()")
    [found] = zxingcpp.read_barcodes(Image.open(io.BytesIO(base64.b64decode(picture.split(",")[1]))).convert("L"))
    address = urllib.parse.urlparse(found.text)
    assert address[:3] == ("otpauth", "totp", "/cora")
    secret = urllib.parse.parse_qs(address.query)["secret"][0]
    page.get_by_label("Verification code").fill(one_time_code(secret))
    page.get_by_role("dialog").get_by_label("Password").fill(cora.password)
    page.get_by_role("button", name="Turn on").click()
    codes = page.locator(".codes")
    expect(codes).to_be_visible()
    recovery_code, last_code = codes.inner_text().split()[:2]
    page.keyboard.press("Escape")

    guest = open_page(user=None)
    guest.get_by_label("Username").fill("cora")
    guest.get_by_label("Password").fill(cora.password)
    guest.get_by_role("button", name="Log in").click()
    guest.get_by_label("Code").fill("000000")
    guest.get_by_role("button", name="Continue").click()
    expect(guest.get_by_role("alert")).to_contain_text("is incorrect")
    guest.get_by_label("Code").fill(recovery_code)
    guest.get_by_role("button", name="Continue").click()
    expect(guest.get_by_role("button", name="New")).to_be_visible()

    page.get_by_role("button", name="Turn off").click()
    page.get_by_role("dialog").get_by_label("Password").fill(cora.password)
    page.get_by_role("dialog").get_by_label("Two-factor or recovery code").fill(last_code)
    page.get_by_role("dialog").get_by_role("button", name="Turn off").click()
    expect(page.get_by_role("button", name="Set up")).to_be_visible()


def test_an_invitation_lets_a_user_choose_a_name_and_a_password_once(open_page):
    name = f"dora-{uuid.uuid4().hex[:8]}"
    page = open_page("/drive/admin/people")
    page.get_by_role("button", name="Invite user").click()
    page.get_by_label("Username").fill(name)
    page.keyboard.press("Enter")
    link = page.get_by_label("Link", exact=True).input_value()
    assert Axe().run(page).response["violations"] == []

    def choose(password):
        guest = open_page(link, user=None)
        expect(guest.get_by_role("heading", name="Set your password")).to_be_visible()
        assert Axe().run(guest).response["violations"] == []
        guest.get_by_label("Display name").fill("Dora D.")
        guest.get_by_label("New password").fill(password)
        guest.get_by_label("Confirm password").fill(password)
        guest.keyboard.press("Enter")
        expect(guest.get_by_text("This folder is empty")).to_be_visible()
        expect(guest.get_by_role("button", name="Dora D.")).to_be_visible()
        assert guest.url.endswith("/drive")
        return guest

    guest = choose("a much better one 7")
    for late, next_sign in (
        (open_page(link, user=None), "Log in to see your files."),
        (guest, "This folder is empty"),  # a logged-in user who bookmarked the link
    ):
        late.goto(link)
        expect(late.get_by_role("heading", name="This link has expired")).to_be_visible()
        assert Axe().run(late).response["violations"] == []
        late.get_by_role("button", name="Continue").click()
        expect(late.get_by_text(next_sign)).to_be_visible()

    page.keyboard.press("Escape")
    page.get_by_role("button", name=f"Reset the password of {name}").click()
    page.get_by_role("button", name="Reset password").click()
    link = page.get_by_label("Link", exact=True).input_value()
    guest.reload()
    expect(guest.get_by_label("Password")).to_be_visible()
    choose("the other one 8")


def test_an_older_session_confirms_a_new_token_with_its_password(open_page):
    user = User(f"emil-{uuid.uuid4().hex[:8]}")
    page = open_page("/drive/settings", user=user, service_workers="block")

    answer_as_to_an_older_session(page, "**/api/v1/me/tokens")
    page.get_by_role("button", name="New token").click()
    page.get_by_label("Token name").fill("Backup")
    page.keyboard.press("Enter")
    page.get_by_label("Your password").fill("not the password")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Incorrect password")).to_be_visible()
    page.get_by_label("Your password").fill(user.password)
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="Your new token")).to_be_visible()


def test_a_device_is_listed_and_unlinked(open_page, anna):
    anna.api("POST", "devices/register", {"device_name": "Old laptop"})
    page = open_page("/drive/settings")
    page.get_by_role("button", name="Unlink Old laptop").click()
    expect(page.get_by_text("Old laptop")).to_have_count(0)
    assert anna.api("GET", "devices")["items"] == []


def test_a_device_is_connected_with_credentials_that_work(open_page):
    user = User(f"fay-{uuid.uuid4().hex[:8]}")
    page = open_page("/drive/settings", user=user)

    def connect(kind, name):
        page.get_by_role("button", name="Connect a device").click()
        page.get_by_label(kind).check()
        page.get_by_label("Device name").fill(name)
        page.keyboard.press("Enter")

    def shown(label):
        return page.get_by_role("textbox", name=label, exact=True).input_value()

    connect("File manager", "Laptop")
    basic = base64.b64encode(f"{shown('User name')}:{shown('App password')}".encode()).decode()
    listing = page.request.fetch(shown("Address"), method="PROPFIND", headers={"Authorization": f"Basic {basic}"})
    assert listing.status == 207
    page.keyboard.press("Escape")
    connect("Backup program", "Nightly")
    assert page.url.startswith(shown("Endpoint")) and shown("Secret access key")
    page.keyboard.press("Escape")
    expect(page.get_by_role("listitem").filter(has_text="Nightly")).to_contain_text("S3 access key")
