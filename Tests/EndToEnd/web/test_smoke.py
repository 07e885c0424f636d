"""One pass through the page's main features. `make test` runs the tests that are marked `smoke`."""

import pytest
from playwright.sync_api import expect

from web.pages import drop, row

pytestmark = pytest.mark.smoke


def test_a_user_logs_in_uploads_views_and_shares_and_a_guest_downloads(open_page, anna, bob, folder, tmp_path):
    page = open_page(f"/drive/folder/{folder}", user=None, permissions=["clipboard-read", "clipboard-write"])
    page.get_by_label("Username").fill(anna.name)
    page.get_by_label("Password").fill(anna.password)
    page.get_by_role("button", name="Log in").click()
    expect(page.get_by_text("This folder is empty")).to_be_visible()

    text = b"# The plan\n\n```swift\nlet answer = 42\n```\n"
    (tmp_path / "smoke.md").write_bytes(text)
    drop(page, [tmp_path / "smoke.md"])
    expect(page.get_by_text("1 of 1 file uploaded.")).to_be_visible()
    row(page, "smoke.md").dblclick()
    expect(page.get_by_role("heading", name="The plan")).to_be_visible()
    expect(page.locator(".markdown [data-token=number]")).to_have_text("42")
    page.keyboard.press("Escape")

    page.get_by_role("button", name="Share", exact=True).click()
    page.get_by_label("Add people or groups").fill(bob.name)
    page.get_by_label("Role").select_option("Viewer")
    page.get_by_role("dialog").get_by_role("button", name="Share", exact=True).click()
    expect(page.get_by_text("bob can view.")).to_be_visible()
    expect(row(open_page("/drive/shared", user=bob), "smoke.md")).to_be_visible()

    page.bring_to_front()
    page.get_by_role("button", name="New public link").click()
    page.get_by_role("button", name="Create and copy link").click()
    expect(page.get_by_text("Link copied.")).to_be_visible()
    guest = open_page(page.evaluate("navigator.clipboard.readText()"), user=None)
    with guest.expect_download() as download:
        guest.get_by_role("button", name="Download").click()
    assert download.value.path().read_bytes() == text


def test_the_settings_open(open_page):
    expect(open_page("/drive/settings").get_by_text("This session")).to_be_visible()


def test_administration_lists_nodes_and_users(open_page):
    page = open_page("/drive/admin")
    nodes = page.get_by_role("region", name="Nodes")
    expect(nodes.get_by_role("progressbar", name="Disk usage of node-3")).to_be_visible()
    expect(nodes).to_contain_text("Accounts and settings")
    expect(page.get_by_role("heading", name="Copies of files")).to_be_visible()
    page.get_by_role("link", name="People", exact=True).click()
    expect(page.get_by_role("button", name="Edit anna")).to_be_visible()
