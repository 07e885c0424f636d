"""The page works with the keyboard alone, and with a screen reader."""

from playwright.sync_api import expect

from web.pages import row, url


def expect_announcement(page, text):
    """Expects a text in a live region."""
    expect(page.locator("[role=status]", has_text=text)).to_have_count(1)


def test_a_screen_reader_can_navigate_a_folder(open_page, anna, folder):
    inner = anna.create_folder("Letters", folder)
    anna.put(folder, "plan.txt", b"plan")
    page = open_page(f"/drive/folder/{folder}")
    expect_announcement(page, ": 2 items")
    page.keyboard.press("ArrowDown")
    expect_announcement(page, "1 item selected")
    expect(page.get_by_role("row", name="Letters folder")).to_have_attribute("aria-selected", "true")
    page.keyboard.press("Enter")
    expect_announcement(page, "Letters: no items")
    expect(page.get_by_role("grid", name="Letters")).to_be_focused()
    assert page.url == f"{url()}/drive/folder/{inner}"


def test_the_menu_key_opens_the_menu_of_the_item(open_page, anna, folder):
    anna.put(folder, "plan.txt", b"plan")
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "plan.txt")).to_be_visible()
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Shift+F10")
    page.get_by_role("menuitem", name="Rename").press("Enter")
    expect(page.get_by_role("textbox", name="Name")).to_have_value("plan.txt")


def test_a_list_is_sorted_by_keyboard(open_page, anna, folder):
    anna.put(folder, "a", b"12")
    anna.put(folder, "b", b"1")
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "a")).to_be_visible()
    for _ in range(3):
        page.keyboard.press("Tab")
    for first in ("a", "b"):
        page.keyboard.press("Enter")
        expect(page.get_by_role("button", name="Size")).to_be_focused()
        expect(page.locator(".grid [data-index='0'] .label")).to_have_text(first)


def test_files_are_deleted_one_after_the_other(open_page, anna, folder):
    for name in "abcd":
        anna.put(folder, name, b"")
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "a")).to_be_visible()
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Delete")
    expect(row(page, "a")).to_have_count(0)
    page.keyboard.press("Delete")
    expect(row(page, "b")).to_have_count(0)
    expect(row(page, "c")).to_have_attribute("aria-selected", "true")


def test_files_move_to_the_folder_highlighted_in_the_picker(open_page, anna, folder):
    target = anna.create_folder("Letters", folder)
    anna.put(folder, "plan.txt", b"plan")
    page = open_page(f"/drive/folder/{folder}")
    row(page, "plan.txt").click()
    page.keyboard.press("Alt+m")
    expect(page.get_by_role("option", name="Letters")).to_be_visible()
    page.keyboard.press("ArrowDown")
    page.get_by_role("button", name="Move to “Letters”").press("Enter")
    expect(page.get_by_text("“plan.txt” moved to Letters.")).to_be_visible()
    assert anna.names(target) == ["plan.txt"]


def test_for_a_guest_escape_never_discards_unsaved_changes(open_page, anna, folder):
    anna.put(folder, "plan.txt", b"plan")
    link = anna.api("POST", "shares/public", {"resource_id": folder, "permission": "write"})
    page = open_page(link["share_link"], user=None)
    row(page, "plan.txt").dblclick()
    page.get_by_role("button", name="Edit").press("Enter")
    page.keyboard.type("new ")
    for _ in range(4):
        page.keyboard.press("Escape")
    expect(page.get_by_text("Save or discard your changes first.")).to_be_visible()
    page.keyboard.press("Control+s")
    expect_announcement(page, "Saved.")
    expect(page.get_by_role("region", name="Content")).to_be_focused()
    page.keyboard.press("Escape")
    expect(page.get_by_role("dialog")).to_have_count(0)


def test_a_wrong_password_in_the_settings_does_not_end_the_session(open_page):
    page = open_page("/drive/settings")
    page.get_by_label("Current password").fill("wrong")
    page.get_by_label("New password").fill("a long new password")
    page.get_by_role("button", name="Change password").click()
    expect(page.get_by_text("Incorrect password. Try again.")).to_be_visible()
    expect(page.get_by_label("Current password")).to_be_focused()
    expect(page.get_by_role("heading", name="Settings")).to_be_visible()


def test_for_a_guest_saving_twice_overwrites_a_concurrent_edit(open_page, anna, folder):
    file = anna.put(folder, "plan.txt", b"plan")
    link = anna.api("POST", "shares/public", {"resource_id": folder, "permission": "write"})
    page = open_page(link["share_link"], user=None)
    row(page, "plan.txt").dblclick()
    page.get_by_role("button", name="Edit").click()
    anna.put(folder, "plan.txt", b"theirs")
    page.keyboard.type("my ")
    page.keyboard.press("Control+s")
    expect(page.get_by_text("Someone else has changed this file.")).to_be_visible()
    page.keyboard.press("Control+s")
    expect_announcement(page, "Saved.")
    assert anna.api("GET", f"files/{file}/download") == b"my plan"
