"""The storage page."""

import uuid

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User
from web.pages import row


def test_duplicates_old_versions_and_the_trash_are_cleaned_up(open_page):
    user = User(f"p{uuid.uuid4().hex[:8]}")
    user.put("root", "report.txt", b"r" * 5000)
    user.put("root", "<b>copy.txt", b"r" * 5000)
    for letter in b"abcd":
        plan = user.put("root", "plan.txt", bytes([letter]) * 2000)
    user.api("PATCH", f"files/{plan}/versions/2", {"keep_forever": True})
    page = open_page(user=user)
    expect(row(page, "<b>copy.txt")).to_be_visible()
    page.locator(".storage-meter").click()
    trash, duplicates, versions = (page.locator(".card", has_text=title) for title in ("trash", "duplicates", "versions"))
    expect(duplicates).to_contain_text("5.0 kB")
    expect(versions).to_contain_text("4.0 kB")
    assert Axe().run(page).response["violations"] == []

    remove = page.get_by_role("button", name="Move to trash: /<b>copy.txt").first
    remove.click()
    expect(trash).to_contain_text("5.0 kB")
    page.get_by_role("button", name="Undo").click()
    expect(trash).to_contain_text("0 files")
    remove.click()
    expect(page.get_by_text("No duplicates.")).to_be_visible()

    page.get_by_role("button", name="Delete versions of /plan.txt").click()
    page.get_by_role("button", name="Delete forever").click()
    expect(versions).to_contain_text("0 versions")
    assert [version["version_id"] for version in user.api("GET", f"files/{plan}/versions")["items"]] == ["4", "2"]

    # The figures that the page has updated equal those of the server.
    updated = page.locator("cairn-storage").inner_text()
    with page.expect_response("**/storage/advice"):
        page.get_by_role("button", name="Refresh").click()
    expect(trash).to_be_visible()
    assert sorted(page.locator("cairn-storage").inner_text().splitlines()) == sorted(updated.splitlines())

    page.get_by_role("button", name="Empty trash").click()
    page.get_by_role("dialog").get_by_role("button", name="Empty trash").click()
    expect(trash).to_contain_text("0 files")
    assert user.api("GET", "trash")["items"] == []
    page.get_by_role("link", name="Files", exact=True).click()
    expect(row(page, "plan.txt")).to_be_visible()
    expect(row(page, "<b>copy.txt")).to_be_hidden()
