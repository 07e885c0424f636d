"""Sharing with users and by public link."""

import zipfile

import pytest
from playwright.sync_api import expect

from web.pages import drop, names, row, url


def copied_link(page):
    expect(page.get_by_text("Link copied.")).to_be_visible()
    return page.evaluate("() => navigator.clipboard.readText()")


def test_a_link_is_created_only_on_request_and_needs_no_account(open_page, anna, folder):
    inner = anna.create_folder("Plans", folder)
    deep = anna.create_folder("Deep", inner)
    anna.put(inner, "plan.md", b"# The plan")
    anna.put(deep, "more.txt", b"more")
    page = open_page(f"/drive/folder/{folder}", permissions=["clipboard-read", "clipboard-write"])
    row(page, "Plans").click(button="right")
    page.get_by_role("menuitem", name="Share").click()
    page.get_by_role("button", name="New public link").click()
    assert anna.api("GET", f"shares?resource_id={inner}")["items"] == []
    page.get_by_role("button", name="Create and copy link").click()
    guest = open_page(copied_link(page), user=None)
    expect(guest.get_by_role("heading", name="Plans")).to_be_visible()
    assert names(guest) == ["Deep", "plan.md"]
    expect(guest.get_by_role("button", name="New")).to_have_count(0)
    with guest.expect_download() as download:
        guest.get_by_role("button", name="Download all").click()
    assert sorted(zipfile.ZipFile(download.value.path()).namelist()) == ["Plans/", "Plans/Deep/", "Plans/Deep/more.txt", "Plans/plan.md"]
    row(guest, "Deep").dblclick()
    expect(row(guest, "more.txt")).to_be_visible()
    guest.go_back()
    row(guest, "plan.md").dblclick()
    expect(guest.get_by_role("heading", name="The plan")).to_be_visible()


def test_the_menu_is_complete_before_the_routes_have_loaded(open_page, anna, folder):
    anna.create_folder("Plans", folder)
    page = open_page("/api/v1/openapi.json")  # an address that is not the page
    page.route("**/openapi.json", lambda route: route.abort())
    page.goto(f"{url()}/drive/folder/{folder}")
    row(page, "Plans").click(button="right")
    for name in "Share", "Download":
        expect(page.get_by_role("menuitem", name=name)).to_be_visible()


@pytest.mark.smoke
def test_a_link_to_a_file_with_a_password_opens_with_it(open_page, anna, folder):
    file = anna.put(folder, "secret.txt", b"the secret")
    link = anna.api("POST", "shares/public", {"resource_id": file, "permission": "read", "password": "right"})
    page = open_page(link["share_link"], user=None)
    page.get_by_label("Password").fill("wrong")
    page.keyboard.press("Enter")
    expect(page.get_by_role("alert").get_by_text("password")).to_be_visible()
    page.get_by_label("Password").fill("right")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="secret.txt")).to_be_visible()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download").click()
    assert open(download.value.path(), "rb").read() == b"the secret"


def test_a_file_request_accepts_files_and_shows_none(open_page, anna, folder, tmp_path):
    anna.put(folder, "private.txt", b"x")
    link = anna.api("POST", "shares/public", {"resource_id": folder, "permission": "upload"})
    (tmp_path / "homework.txt").write_bytes(b"done")
    page = open_page(link["share_link"], user=None)
    expect(page.get_by_role("heading", name="Upload files to")).to_be_visible()
    drop(page, [tmp_path / "homework.txt"])
    expect(page.get_by_text("1 of 1 file uploaded.")).to_be_visible()
    assert "private" not in page.content()
    assert anna.names(folder) == ["homework.txt", "private.txt"]

    # Phones reuse the names of photos.
    (tmp_path / "private.txt").write_bytes(b"y")
    (tmp_path / "homework.txt").write_bytes(b"x" * 300_000)
    for name in ("private.txt", "homework.txt"):
        drop(page, [tmp_path / name])
    expect(page.get_by_text("1 of 1 file uploaded.")).to_have_count(3)
    assert anna.names(folder) == ["homework (1).txt", "homework.txt", "private (1).txt", "private.txt"]


def test_copying_a_restricted_link_creates_no_open_one(open_page, anna, folder):
    file = anna.put(folder, "plan.txt", b"plan")
    link = anna.api("POST", "shares/public", {"resource_id": file, "permission": "read", "password": "open sesame", "download_limit": 3})
    page = open_page(f"/drive/folder/{folder}", permissions=["clipboard-read", "clipboard-write"])
    row(page, "plan.txt").click()
    page.keyboard.press("Alt+l")
    page.get_by_text("Link copied. Anyone with the link and password can view.").wait_for()
    assert page.evaluate("navigator.clipboard.readText()") == link["share_link"]


def test_a_viewer_is_offered_to_remove_a_share_but_not_to_change_it(open_page, anna, bob, folder):
    name = f"view {folder}.txt"
    anna.api("POST", "shares", {"resource_id": anna.put(folder, name, b"x"), "share_with": [bob.name], "permission": "read"})
    page = open_page(user=bob)
    page.get_by_role("link", name="Shared with me").click()
    row(page, name).click()
    expect(page.get_by_role("button", name="Remove", exact=True)).to_be_visible()
    expect(page.get_by_role("button", name="Move to trash")).to_have_count(0)
    page.get_by_role("button", name="Remove", exact=True).click()
    expect(row(page, name)).to_have_count(0)


def test_the_owner_sees_the_log_of_a_link_and_the_audit_trail(open_page, anna, folder):
    file = anna.put(folder, "logged.txt", b"text")
    link = anna.api("POST", "shares/public", {"resource_id": file})
    guest = open_page(link["share_link"], user=None)
    with guest.expect_download():
        guest.get_by_role("button", name="Download").click()
    page = open_page(f"/drive/folder/{folder}")
    row(page, "logged.txt").click()
    page.keyboard.press("Alt+a")
    page.get_by_role("button", name="Anyone with the link: Viewer").click()
    page.get_by_role("menuitem", name="Download history").click()
    expect(page.get_by_text("A guest downloaded from the link to “logged.txt”").first).to_be_visible()
    page = open_page("/drive/settings")
    page.get_by_role("button", name="Show activity log").click()
    expect(page.get_by_text("created or changed a link to “logged.txt”")).to_be_visible()


def test_only_a_link_that_accepts_uploads_gets_upload_limits(open_page, anna, folder):
    inbox = anna.create_folder("Inbox", folder)
    page = open_page(f"/drive/folder/{folder}", permissions=["clipboard-read", "clipboard-write"])
    row(page, "Inbox").click()
    page.get_by_role("searchbox").wait_for()
    page.keyboard.press("Alt+a")
    page.get_by_role("button", name="New public link").click()
    role = page.get_by_role("combobox", name="Anyone with the link")
    expect(role).to_have_value("read")
    expect(page.get_by_text("Upload limits")).to_be_hidden()
    role.select_option("upload")
    page.get_by_text("Upload limits").click()
    page.get_by_label("Total size in GB").fill("0.5")
    page.get_by_label("Number of files").fill("3")
    page.get_by_role("button", name="Create and copy link").click()
    expect(page.get_by_text("0 of 3 files uploaded")).to_be_visible()
    [link] = anna.api("GET", f"shares?resource_id={inbox}")["items"]
    assert (link["upload_limit"], link["upload_file_limit"]) == (500_000_000, 3)


def test_own_results_show_their_folder_if_the_account_loads_last(open_page, anna, folder):
    name = f"late{folder.split('-')[1]}.txt"
    anna.put(folder, name, b"x")
    page, held = open_page(service_workers="block"), []
    page.goto("about:blank")
    page.route("**/api/v1/me", lambda route: held.append(route))
    page.goto(f"{url()}/drive/search?q={name}")
    expect(row(page, name)).not_to_contain_text("Shared by")
    held[0].continue_()
    expect(row(page, name).locator(".path")).to_have_text(anna.api("GET", f"files/{folder}")["name"])


def test_an_editor_can_change_a_shared_folder_until_access_is_removed(open_page, anna, bob, folder):
    inner = anna.create_folder(f"For Bob {folder}", folder)
    page = open_page(f"/drive/folder/{folder}")
    row(page, f"For Bob {folder}").click()
    page.keyboard.press("Alt+a")
    page.get_by_label("Add people or groups").press_sequentially("bob\n")
    expect(page.get_by_text("bob can edit.")).to_be_visible()

    other = open_page("/drive/shared", user=bob)
    row(other, f"For Bob {folder}").dblclick()
    expect(other.get_by_text("This folder is empty")).to_be_visible()
    other.keyboard.press("Alt+n")
    other.keyboard.type("From Bob\n")
    expect(row(other, "From Bob")).to_be_visible()
    assert anna.names(inner) == ["From Bob"]

    page.get_by_role("button", name="bob: Editor. Change access").click()
    page.get_by_role("menuitem", name="Remove access").click()
    expect(page.get_by_text("Only you have access.")).to_be_visible()
    other.reload()
    expect(other.get_by_text("Couldn't open this folder")).to_be_visible()


def test_a_share_gets_an_expiry_date_and_an_override_in_a_subfolder(open_page, anna, bob, folder):
    anna.create_folder("Private", folder)
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [bob.name], "permission": "write"})
    page = open_page(f"/drive/folder/{folder}")
    row(page, "Private").click()
    page.keyboard.press("Alt+a")

    def choose(now, title):
        page.get_by_role("button", name=f"bob: {now}. Change access").click()
        page.get_by_role("menu").get_by_text(title).click()

    choose("Editor", "No access")
    expect(page.get_by_text("Only you have access.")).to_be_visible()
    assert bob.names(folder) == []
    choose("No access", "Inherit from parent folder")
    choose("Editor", "Viewer")
    expect(page.get_by_text("bob can view.")).to_be_visible()
    choose("Viewer", "Expire in 7 days")
    expect(page.locator(".shares").first).to_contain_text("expires")
    assert bob.names(folder) == ["Private"]


def test_shared_by_me_lists_shares_and_removes_them(open_page, anna, bob, folder):
    name = f"plan for {folder}.txt"
    file = anna.put(folder, name, b"plan")
    anna.api("POST", "shares", {"resource_id": file, "share_with": [bob.name], "permission": "write"})
    page = open_page()
    page.get_by_role("link", name="Shared by me").click()
    expect(row(page, name)).to_contain_text("bob can edit.")
    row(page, name).click()
    page.keyboard.press("Alt+a")
    page.get_by_role("button", name="bob: Editor. Change access").click()
    page.get_by_role("menuitem", name="Remove access").click()
    expect(page.get_by_text("Only you have access.")).to_be_visible()
    page.keyboard.press("Escape")
    expect(row(page, name)).to_have_count(0)


def test_a_search_finds_shared_files_until_the_share_is_revoked(open_page, anna, bob, folder):
    shared = anna.create_folder("Minutes", folder)
    name = f"agenda{shared.split('-')[1]}.txt"
    anna.put(shared, name, b"x")
    page = open_page(f"/drive/search?q={name}", user=bob)
    expect(page.get_by_text("No results")).to_be_visible()
    page.wait_for_load_state("networkidle")
    anna.api("POST", "shares", {"resource_id": shared, "share_with": [bob.name]})
    expect(row(page, name)).to_contain_text("Minutes")
    share = next(share for share in anna.api("GET", f"shares?resource_id={shared}")["items"] if share.get("name") == bob.name)
    anna.api("DELETE", f"shares/{share['share_id']}")
    expect(row(page, name)).to_have_count(0)
