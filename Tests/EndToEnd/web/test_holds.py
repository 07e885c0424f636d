"""Legal holds, purges and erasure in the page."""

import uuid

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User, cluster


def new_user(*flags):
    user = User(f"p{uuid.uuid4().hex[:8]}")
    if flags:
        cluster.admin("user", "set", user.name, *flags)
    return user


def test_an_auditor_holds_a_drive_and_downloads_a_deleted_file(open_page):
    auditor, owner = new_user("--auditor"), new_user()
    page = open_page(user=auditor)
    page.get_by_role("button", name=auditor.name).click()
    page.get_by_role("menuitem", name="Legal holds").click()
    page.get_by_role("button", name="Add hold").click()
    page.get_by_label("Case, such as").fill("acme")
    page.get_by_label("Username, or").fill(owner.name)
    page.get_by_role("button", name="Put on hold").click()
    view = page.get_by_role("button", name=f"View files: {owner.name}")
    expect(view).to_be_visible()
    assert Axe().run(page).response["violations"] == []

    owner.api("DELETE", f"files/{owner.put('root', '<b>.txt', b'evidence')}?permanent=true")
    view.click()
    expect(page.get_by_role("row", name="<b>.txt")).to_contain_text("Deleted")
    assert Axe().run(page).response["violations"] == []
    with page.expect_download() as download:
        page.get_by_role("link", name="<b>.txt").click()
    assert download.value.path().read_bytes() == b"evidence"
    page.keyboard.press("Escape")

    page.get_by_role("button", name=f"Export: {owner.name}").click()
    expect(page.get_by_label("Export command")).to_have_value("cairn admin hold export acme --to ./acme")
    assert Axe().run(page).response["violations"] == []
    page.keyboard.press("Escape")

    page.get_by_role("button", name=f"Release: {owner.name}").click()
    page.get_by_role("button", name="Release hold").click()
    expect(view).to_have_count(0)


def test_an_administrator_appoints_an_auditor_and_erases_an_account(open_page):
    admin, user = new_user("--administrator"), new_user()
    page = open_page("/drive/admin/people", user=admin)
    users = page.locator("section", has=page.get_by_role("heading", name="Users", exact=True))
    edit = users.get_by_role("button", name=f"Edit {user.name}")
    expect(users).to_be_visible()
    while not edit.count():
        count = users.get_by_role("row").count()
        users.get_by_role("button", name="Show more").click()
        expect(users.get_by_role("row")).not_to_have_count(count)
    edit.click()
    page.get_by_label("Auditor:").check()
    assert Axe().run(page).response["violations"] == []
    page.get_by_role("button", name="Save", exact=True).click()
    expect(users.get_by_role("row", name=user.name)).to_contain_text("auditor")
    for title in "Purge deleted data", "Erase account":
        edit.click()
        page.get_by_role("button", name=f"{title}…").click()
        page.get_by_role("button", name=title, exact=True).click()
        expect(page.get_by_role("dialog")).to_have_count(0)
    expect(edit).to_have_count(0)
