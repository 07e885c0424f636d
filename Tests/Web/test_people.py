"""Accounts: what people set up for themselves."""

import base64
import hashlib
import hmac
import io
import time
import urllib.parse
import uuid

import zxingcpp
from axe_playwright_python.sync_playwright import Axe
from conftest import Person, url
from PIL import Image
from playwright.sync_api import expect


def code(secret):
    step = int(time.time() // 30).to_bytes(8)
    hashed = hmac.digest(base64.b32decode(secret), step, hashlib.sha1)
    return f"{int.from_bytes(hashed[hashed[19] & 15:][:4]) & 0x7FFFFFFF:010}"[-6:]


def test_the_servers_are_for_administrators(open_page, anna, bob):
    expect(open_page("/drive/admin", person=anna).get_by_text("All is well")).to_be_visible()
    page = open_page("/drive/admin", person=bob)
    expect(page.locator(".panel")).to_have_text("Only administrators see this.")


def test_other_websites_log_nobody_in(browser, anna):
    context = browser.new_context(ignore_https_errors=True)
    body = {"name": anna.name, "password": anna.password, "cookie": True, "program": "tests"}
    for origin, status in (("https://evil.example", 403), (url(), 200)):
        answer = context.request.post(f"{url()}/api/v1/login", data=body, headers={"Origin": origin})
        assert answer.status == status
    context.close()


def test_a_second_factor_is_scanned_and_asked_for_at_the_next_log_in(open_page):
    cora = Person("cora")
    page = open_page("/drive/settings", person=cora)
    page.get_by_role("button", name="Set it up").click()
    picture = page.get_by_role("img", name="QR code for the app").evaluate("(canvas) => canvas.toDataURL()")
    [found] = zxingcpp.read_barcodes(Image.open(io.BytesIO(base64.b64decode(picture.split(",")[1]))).convert("L"))
    address = urllib.parse.urlparse(found.text)
    assert address[:3] == ("otpauth", "totp", "/cora")
    secret = urllib.parse.parse_qs(address.query)["secret"][0]
    page.get_by_label("The code that it shows now").fill(code(secret))
    page.get_by_label("Your password").fill(cora.password)
    page.get_by_role("button", name="Turn it on").click()
    codes = page.locator(".codes")
    expect(codes).to_be_visible()
    recovery_code = codes.inner_text().split()[0]
    page.keyboard.press("Escape")

    guest = open_page(person=None)
    guest.get_by_label("Name").fill("cora")
    guest.get_by_label("Password").fill(cora.password)
    guest.get_by_role("button", name="Log in").click()
    guest.get_by_label("Code").fill("000000")
    guest.get_by_role("button", name="Go on").click()
    expect(guest.get_by_role("alert")).to_contain_text("isn't right")
    guest.get_by_label("Code").fill(recovery_code)
    guest.get_by_role("button", name="Go on").click()
    expect(guest.get_by_role("button", name="New")).to_be_visible()

    page.get_by_role("button", name="Turn it off").click()
    page.get_by_label("Your password").fill(cora.password)
    page.get_by_role("dialog").get_by_role("button", name="Turn it off").click()
    expect(page.get_by_role("button", name="Set it up")).to_be_visible()


def test_an_invitation_lets_somebody_choose_a_name_and_a_password_once(open_page):
    name = f"dora-{uuid.uuid4().hex[:8]}"
    page = open_page("/drive/admin")
    page.get_by_role("button", name="Invite somebody").click()
    page.get_by_label("Name to log in with").fill(name)
    page.keyboard.press("Enter")
    link = page.get_by_label("Link", exact=True).input_value()
    assert Axe().run(page).response["violations"] == []

    def choose(password):
        guest = open_page(link, person=None)
        expect(guest.get_by_role("heading", name="Choose your password")).to_be_visible()
        assert Axe().run(guest).response["violations"] == []
        guest.get_by_label("Your name, as others see it").fill("Dora D.")
        guest.get_by_label("New password").fill(password)
        guest.get_by_label("Once more").fill(password)
        guest.keyboard.press("Enter")
        expect(guest.get_by_text("Nothing here yet")).to_be_visible()
        expect(guest.get_by_role("button", name="Dora D.")).to_be_visible()
        assert guest.url.endswith("/drive")
        return guest

    guest = choose("a much better one 7")
    for late, next_sign in (
        (open_page(link, person=None), "Log in to see your files."),
        (guest, "Nothing here yet"),  # who keeps the link as a bookmark
    ):
        late.goto(link)
        expect(late.get_by_role("heading", name="This link has ended")).to_be_visible()
        assert Axe().run(late).response["violations"] == []
        late.get_by_role("button", name="Go on").click()
        expect(late.get_by_text(next_sign)).to_be_visible()

    page.keyboard.press("Escape")
    page.get_by_role("button", name=f"Reset… the password of {name}").click()
    page.get_by_role("button", name="End it, and make a link").click()
    link = page.get_by_label("Link", exact=True).input_value()
    guest.reload()
    expect(guest.get_by_label("Password")).to_be_visible()
    choose("the other one 8")


def test_a_device_is_listed_and_forgotten(open_page, anna):
    anna.ask("POST", "devices/register", {"device_name": "Old laptop"})
    page = open_page("/drive/settings")
    page.get_by_role("button", name="Forget Old laptop").click()
    expect(page.get_by_text("Old laptop")).to_have_count(0)
    assert anna.ask("GET", "devices")["items"] == []
