"""Security alerts, containment and the SCIM token on the administration page."""

import re
import uuid

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User, cluster


def test_an_administrator_contains_the_account_of_an_alert_and_releases_it(open_page):
    user = User(f"p{uuid.uuid4().hex[:8]}")
    user.put("root", "a.txt", b"x")
    cluster.admin("user", "set", user.name, "--administrator")
    page = open_page("/drive/admin")
    alert = page.get_by_role("row").filter(has_text=f"{user.name} became an administrator")
    expect(alert).to_be_visible()
    assert Axe().run(page).response["violations"] == []
    alert.get_by_role("button", name="Contain").click()
    page.get_by_role("button", name="Contain account").click()
    expect(page.get_by_label(f"{user.name}: 1 change")).to_have_value(re.compile(f"cairn rewind / .* --by {user.name}"))
    assert Axe().run(page).response["violations"] == []
    page.keyboard.press("Escape")
    page.get_by_role("link", name="People", exact=True).click()
    page.get_by_label("Search people").fill(user.name)
    page.get_by_role("button", name=f"Release {user.name}").click()
    page.get_by_role("button", name="Release account").click()
    expect(page.get_by_role("heading", name=f"Login link for {user.name}")).to_be_visible()


def test_an_administrator_generates_a_scim_token(open_page):
    page = open_page("/drive/admin/login")
    page.get_by_role("button", name="Generate SCIM token").click()
    page.get_by_role("button", name="Generate", exact=True).click()
    headers = {"Authorization": f"Bearer {page.get_by_label('Token', exact=True).input_value()}"}
    assert page.request.get(f"{page.get_by_label('SCIM URL').input_value()}/Users", headers=headers).ok
    assert Axe().run(page).response["violations"] == []
    cluster.admin("sso", "scim-token", "revoke")
