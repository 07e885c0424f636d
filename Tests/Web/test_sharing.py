"""Letting others in, and what they see then."""

import zipfile

from conftest import drop, names, row
from playwright.sync_api import expect


def copied_link(page):
    expect(page.get_by_text("The link is copied.")).to_be_visible()
    return page.evaluate("() => navigator.clipboard.readText()")


def test_a_link_takes_two_clicks_and_needs_no_account(open_page, anna, folder):
    inner = anna.make_folder("Plans", folder)
    deep = anna.make_folder("Deep", inner)
    anna.put(inner, "plan.md", b"# The plan")
    anna.put(deep, "more.txt", b"more")
    page = open_page(f"/drive/folder/{folder}", permissions=["clipboard-read", "clipboard-write"])
    row(page, "Plans").click(button="right")
    page.get_by_role("menuitem", name="Copy link").click()
    guest = open_page(copied_link(page), person=None)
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


def test_a_link_to_a_file_with_a_password_opens_with_it(open_page, anna, folder):
    file = anna.put(folder, "secret.txt", b"the secret")
    link = anna.ask("POST", "shares/public", {"resource_id": file, "permission": "read", "password": "right"})
    page = open_page(link["share_link"], person=None)
    page.get_by_label("Password").fill("wrong")
    page.keyboard.press("Enter")
    expect(page.get_by_role("alert").get_by_text("password")).to_be_visible()
    page.get_by_label("Password").fill("right")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="secret.txt")).to_be_visible()
    with page.expect_download() as download:
        page.get_by_role("button", name="Download").click()
    assert open(download.value.path(), "rb").read() == b"the secret"


def test_a_letterbox_takes_files_and_shows_none(open_page, anna, folder, tmp_path):
    anna.put(folder, "private.txt", b"x")
    link = anna.ask("POST", "shares/public", {"resource_id": folder, "permission": "upload"})
    (tmp_path / "homework.txt").write_bytes(b"done")
    page = open_page(link["share_link"], person=None)
    expect(page.get_by_role("heading", name="Add files to")).to_be_visible()
    drop(page, [tmp_path / "homework.txt"])
    expect(page.get_by_text("1 of 1 file safe on the servers.")).to_be_visible()
    assert "private" not in page.content()
    assert anna.names(folder) == ["homework.txt", "private.txt"]

    # Phones give their photos the same names again and again.
    (tmp_path / "private.txt").write_bytes(b"y")
    (tmp_path / "homework.txt").write_bytes(b"x" * 300_000)
    for name in ("private.txt", "homework.txt"):
        drop(page, [tmp_path / name])
    expect(page.get_by_text("1 of 1 file safe on the servers.")).to_have_count(3)
    assert anna.names(folder) == ["homework (1).txt", "homework.txt", "private (1).txt", "private.txt"]


def test_a_link_is_copied_again_rather_than_made_anew(open_page, anna, folder):
    page = open_page(f"/drive/folder/{folder}")
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    expect(page.get_by_role("grid")).to_be_focused()
    file = anna.put(folder, "plan.txt", b"plan")
    row(page, "plan.txt").click()
    links = []
    for _ in range(2):
        page.keyboard.press("Alt+l")
        page.get_by_text("The link is copied. Anyone who has it can look.").wait_for()
        links.append(page.evaluate("navigator.clipboard.readText()"))
        page.get_by_role("button", name="Close").click()
    assert links[0] == links[1] and links[0].startswith("https:")
    assert len(anna.ask("GET", f"shares?resource_id={file}")["items"]) == 1


def test_who_is_let_in_finds_the_folder_and_changes_it_until_access_is_taken_away(open_page, anna, bob, folder):
    inner = anna.make_folder(f"For Bob {folder}", folder)
    page = open_page(f"/drive/folder/{folder}")
    row(page, f"For Bob {folder}").click()
    page.keyboard.press("Alt+a")
    page.keyboard.type("bob\n")
    expect(page.get_by_text("bob can edit.")).to_be_visible()

    other = open_page("/drive/shared", person=bob)
    row(other, f"For Bob {folder}").dblclick()
    expect(other.get_by_text("Nothing here yet")).to_be_visible()
    other.keyboard.press("Alt+n")
    other.keyboard.type("From Bob\n")
    expect(row(other, "From Bob")).to_be_visible()
    assert anna.names(inner) == ["From Bob"]

    page.get_by_role("button", name="bob can edit: change").click()
    page.get_by_role("menuitem", name="Take access away").click()
    expect(page.get_by_text("Only you can see this.")).to_be_visible()
    other.reload()
    expect(other.get_by_text("This can't be shown")).to_be_visible()


def test_a_share_gets_an_end_and_an_exception_below_its_folder(open_page, anna, bob, folder):
    anna.make_folder("Private", folder)
    anna.ask("POST", "shares", {"resource_id": folder, "share_with": [bob.name], "permission": "write"})
    page = open_page(f"/drive/folder/{folder}")
    row(page, "Private").click()
    page.keyboard.press("Alt+a")

    def choose(now, title):
        page.get_by_role("button", name=f"bob {now}: change").click()
        page.get_by_role("menu").get_by_text(title).click()

    choose("can edit", "has no access here")
    expect(page.get_by_text("Only you can see this.")).to_be_visible()
    assert bob.names(folder) == []
    choose("has no access here", "As in the folder above")
    choose("can edit", "can look")
    expect(page.get_by_text("bob can look.")).to_be_visible()
    choose("can look", "End in one week")
    expect(page.locator(".shares")).to_contain_text("until")
    assert bob.names(folder) == ["Private"]


def test_what_i_share_is_in_one_list_where_it_can_end(open_page, anna, bob, folder):
    name = f"plan for {folder}.txt"
    file = anna.put(folder, name, b"plan")
    anna.ask("POST", "shares", {"resource_id": file, "share_with": [bob.name], "permission": "write"})
    page = open_page()
    page.get_by_role("link", name="Shared by me").click()
    expect(row(page, name)).to_contain_text("bob can edit.")
    row(page, name).click()
    page.keyboard.press("Alt+a")
    page.get_by_role("button", name="bob can edit: change").click()
    page.get_by_role("menuitem", name="Take access away").click()
    expect(page.get_by_text("Only you can see this.")).to_be_visible()
    page.keyboard.press("Escape")
    expect(row(page, name)).to_have_count(0)
