"""Single sign-on against Glewlwyd, passkeys against Chromium's virtual authenticator, and the refresh of sessions."""

import os
import subprocess
import uuid

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import PORT, User, cluster
from harness.machine import CAIRN
from harness.waiting import eventually
from web.glewlwyd import PASSWORD, SECRET, Glewlwyd

SITE = f"https://localhost:{PORT + 10}"


def admin(*words):
    return cluster.admin(*words)


@pytest.fixture(autouse=True)
def site():
    admin("settings", "set", "cluster.url", SITE)
    yield
    admin("settings", "reset", "cluster.url")


@pytest.fixture
def name():
    return f"ida-{uuid.uuid4().hex[:8]}"


@pytest.fixture
def provider(request, tmp_path, name):
    server = Glewlwyd(tmp_path)
    try:
        logout_uri = f"https://localhost:{PORT + 20}/api/v1/login/sso/logout"
        server.issuer = server.set_up(SITE, logout_uri, getattr(request, "param", "rsa"))
        server.add_user(name, ["sso-staff", "sso-admins"])
        (tmp_path / "secret").write_text(SECRET)
        admin("sso", "set", server.issuer, "--client", "cairn", "--credentials", tmp_path / "secret",
              "--label", "Glewlwyd", "--groups-claim", "groups", "--admin-group", "sso-admins")
        yield server
    finally:
        server.stop()
        admin("sso", "disable")
        admin("settings", "reset", "sso.required")


def click(page, title):
    page.get_by_role("button", name=title, exact=True).click()


def check_screen(page, path):
    page.screenshot(path=path)
    assert [(found["id"], found["nodes"][0]["html"]) for found in Axe().run(page).response["violations"]] == []


def me(page):
    return page.evaluate("fetch('/api/v1/me').then((response) => response.json())")


def log_in_with_password(open_page, user, path):
    page = open_page(f"{SITE}/drive", user=None, service_workers="block")
    page.get_by_label("Username").fill(user.name)
    page.get_by_label("Password").fill(user.password)
    page.keyboard.press("Enter")
    expect(page.locator("cairn-login")).to_have_count(0)
    page.goto(SITE + path)
    return page


def enter_password(page, name):
    """Glewlwyd moves the focus while it loads, which can send text to the wrong field."""
    fields = [(page.locator("#username"), name), (page.locator("#password"), PASSWORD)]

    def fill():
        for field, text in fields:
            field.fill(text)
        return all(field.input_value() == text for field, text in fields)

    eventually(fill)
    page.keyboard.press("Enter")


def log_in_at_provider(page, name):
    enter_password(page, name)
    with page.expect_response(lambda response: response.request.method == "PUT"):
        page.get_by_role("button", name="Grant access").click()
    page.get_by_role("button", name="Continue").click()


def create_token_with_an_old_login(page):
    """The server's first answer is replaced, because a login stays recent for ten minutes."""
    click(page, "New token")
    page.get_by_role("dialog").get_by_role("textbox").fill("script")
    error = {"error": {"code": "confirmation_required", "message": "log in again"}}
    page.route("**/api/v1/me/tokens", lambda route: route.fulfill(status=403, json=error), times=1)
    page.keyboard.press("Enter")


@pytest.mark.parametrize("provider", ["rsa", "ecdsa"], indirect=True)
def test_the_first_login_creates_an_account_that_outlasts_an_outage(open_page, provider, name, tmp_path):
    admin("sso", "test")
    admin("settings", "set", "sso.required", "true")
    with pytest.raises(AssertionError, match="the provider works, but the local administrator has no password"):
        admin("sso", "test")
    page = open_page(f"{SITE}/drive/starred", user=None)
    expect(page.get_by_text("Administrator login")).to_be_visible()
    check_screen(page, tmp_path / "required.png")
    click(page, "Continue with Glewlwyd")
    log_in_at_provider(page, name)
    page.wait_for_url(f"{SITE}/drive/starred")
    page.goto(f"{SITE}/drive/settings")
    expect(page.get_by_text("Linked. You can log in with Glewlwyd.")).to_be_visible()
    expect(page.get_by_label("Current password")).to_be_hidden()
    assert me(page).items() >= {"name": name, "display_name": name.title(), "is_administrator": True}.items()
    provider.stop()
    assert me(page)["name"] == name


def test_a_user_in_no_group_logs_in(open_page, provider, name):
    provider.add_user(f"lone-{name}")
    page = open_page(f"{SITE}/drive/starred", user=None)
    click(page, "Continue with Glewlwyd")
    log_in_at_provider(page, f"lone-{name}")
    page.wait_for_url(f"{SITE}/drive/starred")
    assert me(page)["name"] == f"lone-{name}"


def test_an_owner_links_an_account_and_confirms_in_a_pop_up(open_page, provider, name, tmp_path):
    page = log_in_with_password(open_page, User(f"old-{name}"), "/drive/settings")
    click(page, "Link account")
    log_in_at_provider(page, name)
    expect(page.get_by_text("Linked. You can log in with Glewlwyd.")).to_be_visible()
    create_token_with_an_old_login(page)
    with page.expect_popup() as popup:
        click(page, "Continue with Glewlwyd")
    check_screen(page, tmp_path / "confirm.png")
    enter_password(popup.value, name)
    popup.value.get_by_role("button", name="Continue").click()
    expect(page.locator(".panel-list").get_by_text("script")).to_be_attached()
    page.context.clear_cookies(name="cairn_session")
    page.goto(f"{SITE}/drive/starred")
    expect(page.get_by_text("Use a passkey")).to_be_visible()
    check_screen(page, tmp_path / "login.png")
    click(page, "Continue with Glewlwyd")
    page.get_by_role("dialog").get_by_role("button", name="Continue").click()
    page.wait_for_url(f"{SITE}/drive/starred")
    assert me(page)["name"] == f"old-{name}"


def test_the_command_logs_in_through_the_browser_and_the_provider_ends_the_session(open_page, provider, name, anna, tmp_path):
    environment = os.environ | {"XDG_CONFIG_HOME": str(tmp_path)}
    words = [CAIRN, "login", anna.login["CAIRN_URL"], "--ca", anna.login["CAIRN_CA"]]
    command = subprocess.Popen(words, env=environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    try:
        page = open_page(next(line for line in command.stdout if line.startswith("https:")).strip(), user=None)
        click(page, "Continue with Glewlwyd")
        log_in_at_provider(page, name)
        expect(page.get_by_text("Connect this app?")).to_be_visible()
        click(page, "Grant access")
        # This provider doesn't state when its user has logged in, so no login counts as recent by itself.
        with page.expect_popup() as popup:
            click(page, "Continue with Glewlwyd")
        enter_password(popup.value, name)
        popup.value.get_by_role("button", name="Continue").click()
        assert f"Logged in as {name}." in command.communicate(timeout=30)[0]
    finally:
        command.kill()
    session = next(cookie["value"] for cookie in page.context.cookies() if cookie["name"] == "SID")
    assert page.request.delete(f"{provider.issuer}/session/{session}").ok
    eventually(lambda: "error" in me(page))
    assert me(page)["error"]["code"] == "unauthorized"
    subprocess.run([CAIRN, "ls"], env=environment, check=True)


def test_an_administrator_sets_up_the_provider(open_page, provider, name, tmp_path):
    admin("sso", "disable")
    user = User(name)
    admin("user", "set", name, "--administrator")
    page = log_in_with_password(open_page, user, "/drive/admin/login")
    click(page, "Set up single sign-on")
    page.get_by_label("Issuer URL").fill(provider.issuer)
    page.get_by_label("Client ID").fill("cairn")
    page.get_by_label("Client secret").fill("wrong")
    click(page, "Save")
    expect(page.get_by_text("refuses the client")).to_be_visible()
    check_screen(page, tmp_path / "provider.png")
    page.get_by_label("Client secret").fill(SECRET)
    click(page, "Save")
    click(page, "Test connection")
    expect(page.get_by_text("The provider is reachable")).to_be_visible()
    click(page, "Edit provider")
    page.get_by_label("Subject claim").fill("oid")
    click(page, "Save")
    expect(page.get_by_text("new, empty accounts")).to_be_visible()
    assert "Subject claim" not in admin("sso", "show")
    click(page, "Change")
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert "Subject claim: oid" in admin("sso", "show")


def test_a_callback_from_someone_else_logs_nobody_in(open_page):
    page = open_page(f"{SITE}/login/sso?code=stolen&state=theirs", user=None)
    expect(page.get_by_role("heading", name="Couldn't log in")).to_be_visible()


@pytest.mark.smoke
def test_a_passkey_logs_in_until_it_is_removed(open_page, name, tmp_path):
    user = User(name)
    page = log_in_with_password(open_page, user, "/drive/settings")
    tools = page.context.new_cdp_session(page)
    tools.send("WebAuthn.enable")
    tools.send("WebAuthn.addVirtualAuthenticator", {"options": {
        "protocol": "ctap2", "transport": "internal", "hasResidentKey": True, "hasUserVerification": True, "isUserVerified": True}})

    def log_in_again():
        page.context.clear_cookies()
        page.goto(f"{SITE}/drive")
        with page.expect_request("**/login/passkey/finish") as sent:
            click(page, "Use a passkey")
        return sent.value.post_data_json

    click(page, "Add a passkey")
    click(page, "Continue")
    expect(page.get_by_text("never used")).to_be_visible()
    signed = log_in_again()
    expect(page.locator("cairn-login")).to_have_count(0)
    page.goto(f"{SITE}/drive/settings")
    page.get_by_text("last used").scroll_into_view_if_needed()
    check_screen(page, tmp_path / "passkeys.png")
    with pytest.raises(AssertionError, match="login_expired"):
        user.api("POST", "login/passkey/finish", signed | {"cookie": False}, node=2)
    create_token_with_an_old_login(page)
    click(page, "Use a passkey")
    expect(page.locator(".panel-list").get_by_text("script")).to_be_attached()
    page.reload()
    click(page, "Remove My passkey")
    click(page, "Remove")
    expect(page.get_by_text("last used")).to_have_count(0)
    log_in_again()
    expect(page.get_by_text("This passkey is unknown or was removed")).to_be_visible()


def test_an_open_page_refreshes_its_session(open_page, name):
    page = log_in_with_password(open_page, User(name), "/drive/settings")
    expect(page.get_by_role("heading", name="Active sessions")).to_be_visible()
    before = page.context.cookies()[0]["value"]
    with page.expect_response("**/login/refresh"):
        page.evaluate("localStorage.setItem('cairn.refreshed', Date.now() - 7 * 3_600_000)")
    assert page.context.cookies()[0]["value"] != before
    assert me(page)["name"] == name
