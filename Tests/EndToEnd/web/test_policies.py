"""A team's policies, the audit log, and the takeout."""

import uuid
from datetime import date, timedelta
import zipfile

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User, cluster
from web.pages import row


def test_a_manager_tightens_policies_and_the_link_dialog_and_the_audit_log_show_them(open_page, anna):
    name = f"t{uuid.uuid4().hex[:8]}"
    anna.api("POST", "me/confirm", {"password": anna.password})  # her login may be old
    root = anna.api("POST", "teams", {"name": name})["root_folder_id"]
    anna.put(root, "plan.txt", b"x")
    page = open_page("/drive/teams")
    page.get_by_role("button", name=f"Actions for {name}").click()
    page.get_by_role("menuitem", name="Policies").click()
    page.get_by_label("Require a password for links").check()
    page.get_by_label("Days until a link expires").fill("7")
    page.get_by_label("Days that the trash keeps items").fill("40")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("trash.time allows at most 30 days")).to_be_visible()
    assert Axe().run(page).response["violations"] == []
    page.get_by_label("Days that the trash keeps items").fill("10")
    page.get_by_role("button", name="Save").click()
    page.get_by_role("button", name="Shorten").click()
    expect(page.get_by_role("dialog")).to_have_count(0)

    page = open_page(f"/drive/folder/{root}")
    row(page, "plan.txt").click(button="right")
    page.get_by_role("menuitem", name="Share").click()
    page.get_by_role("button", name="New public link").click()
    expect(page.get_by_label("Password (required)")).to_be_visible()
    expect(page.get_by_label("at the latest")).to_have_attribute("max", str(date.today() + timedelta(days=7)))
    page.get_by_role("button", name="Create and copy link").click()
    expect(page.get_by_text("A policy requires one.")).to_be_visible()

    page = open_page("/drive/admin/system")
    page.get_by_label("In the drive of").fill(f"team:{name}")
    page.get_by_label("From", exact=True).fill("2020-01-01")
    page.get_by_role("button", name="Show entries").click()
    expect(page.get_by_role("region", name="Audit log").get_by_text("Policy set")).to_have_count(3)
    assert Axe().run(page).response["violations"] == []


def test_an_administrator_sets_the_policies_of_all_drives(open_page):
    admin = User(f"p{uuid.uuid4().hex[:8]}")
    cluster.admin("user", "set", admin.name, "--administrator")
    wanted = {"links.need-password": True, "trash.time": 10 * 86_400}
    page = open_page("/drive/admin/sharing", user=admin)
    page.get_by_role("button", name="Edit policies").click()
    page.get_by_label("Require a password for links").check()
    page.get_by_label("Days that the trash keeps items").fill("")
    try:
        page.get_by_role("button", name="Save").click()
        expect(page.get_by_text("Enter a number of days.")).to_be_visible()
        assert Axe().run(page).response["violations"] == []
        page.get_by_label("Days that the trash keeps items").fill("10")
        page.get_by_role("button", name="Save").click()
        page.get_by_role("button", name="Shorten").click()
        expect(page.get_by_role("dialog")).to_have_count(0)
        assert admin.api("GET", "policies?resource_id=root")["cluster"].items() >= wanted.items()
    finally:
        for name in wanted:
            cluster.admin("settings", "reset", name)


def test_a_user_downloads_their_data(open_page):
    user = User(f"p{uuid.uuid4().hex[:8]}")
    user.put("root", "plan.txt", b"mine")
    page = open_page("/drive/settings", user=user)
    with page.expect_download() as download:
        page.get_by_role("button", name="Download your data").click()
    bag = download.value.suggested_filename.removesuffix(".zip")
    assert zipfile.ZipFile(download.value.path()).read(f"{bag}/data/files/plan.txt") == b"mine"
    assert Axe().run(page).response["violations"] == []
