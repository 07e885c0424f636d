"""File operations by keyboard and mouse."""

import io
import re
import subprocess
import uuid

import pytest
from PIL import Image
from playwright.sync_api import expect

from harness.cluster import cluster
from harness.machine import needs
from harness.waiting import eventually
from web.pages import names, row, url


def test_a_new_user_sets_a_password_and_creates_the_first_folder(open_page):
    name = f"newcomer-{uuid.uuid4().hex[:8]}"
    made = cluster.admin("user", "create", name, "--json")
    password = made.split('"password":"')[1].split('"')[0]
    page = open_page(user=None)
    page.get_by_label("Username").fill(name)
    page.get_by_label("Password").fill(password)
    page.keyboard.press("Enter")
    page.get_by_label("New password").fill("a much better one 7")
    page.get_by_label("Confirm password").fill("a much better one 7")
    page.keyboard.press("Enter")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    page.keyboard.press("Alt+n")
    page.keyboard.type("My first folder\n")
    expect(row(page, "My first folder")).to_have_attribute("aria-selected", "true")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="My first folder")).to_be_visible()


def test_a_wrong_password_is_refused_in_plain_words(open_page):
    page = open_page(user=None)
    page.get_by_label("Username").fill("anna")
    page.keyboard.type("\twrong\n")
    expect(page.get_by_role("alert").get_by_text("Incorrect username or password")).to_be_visible()


def test_folders_are_created_renamed_moved_and_deleted_by_keyboard_alone(open_page, anna, folder):
    page = open_page(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    for name in ("Alpha", "Beta"):
        page.keyboard.press("Alt+n")
        page.keyboard.type(name + "\n")
        expect(row(page, name)).to_have_attribute("aria-selected", "true")
    page.keyboard.press("F2")
    page.keyboard.type("Gamma\n")
    expect(row(page, "Gamma")).to_be_visible()

    page.keyboard.press("Control+x")  # Gamma goes into Alpha
    page.keyboard.type("a")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="Alpha")).to_be_visible()
    page.keyboard.press("Control+v")
    expect(row(page, "Gamma")).to_be_visible()
    page.keyboard.press("Alt+ArrowUp")
    expect(row(page, "Alpha")).to_have_attribute("aria-selected", "true")
    assert names(page) == ["Alpha"]

    page.keyboard.press("Delete")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    page.keyboard.press("Control+z")
    expect(row(page, "Alpha")).to_be_visible()
    [alpha] = anna.items(folder)
    assert anna.names(alpha["file_id"]) == ["Gamma"]


def test_copies_stay_beside_their_originals(open_page, anna, folder):
    anna.put(folder, "one.txt", b"1")
    page = open_page(f"/drive/folder/{folder}")
    row(page, "one.txt").click()
    page.keyboard.press("Control+c")
    page.keyboard.press("Control+v")
    expect(page.locator(".grid [data-index]")).to_have_count(2)
    assert len(anna.names(folder)) == 2


def test_a_duplicate_name_is_rejected_and_the_input_is_kept(open_page, anna, folder):
    anna.put_many(folder, {"a.txt": b"a", "b.txt": b"b"})
    page = open_page(f"/drive/folder/{folder}")
    row(page, "a.txt").click()
    page.keyboard.press("F2")
    page.keyboard.type("b\n")  # the extension isn't selected
    expect(page.get_by_text("This name is already in use.")).to_be_visible()
    expect(page.locator(".name-input")).to_have_value("b.txt")
    page.keyboard.press("Escape")
    expect(row(page, "a.txt")).to_be_visible()


def test_a_range_is_selected_with_shift_and_deleted_forever_from_the_trash(open_page, anna, folder):
    anna.put_many(folder, {f"{number}.txt": b"x" for number in range(1, 13)})
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "12.txt")).to_be_visible()
    assert names(page) == [f"{number}.txt" for number in range(1, 13)]  # not 1, 10, 11
    row(page, "2.txt").click()
    row(page, "5.txt").click(modifiers=["Shift"])
    expect(page.locator(".selected-count")).to_have_text("4 selected")
    page.keyboard.press("Delete")
    expect(row(page, "3.txt")).to_have_count(0)
    page.goto(f"{url()}/drive/trash")
    expect(row(page, "3.txt").first).to_be_visible()
    page.keyboard.press("Control+a")
    page.keyboard.press("Delete")
    page.get_by_role("button", name="Delete forever").last.click()
    expect(page.get_by_text("Trash is empty")).to_be_visible()
    eventually(lambda: anna.api("GET", "trash")["total"] == 0)  # the list is empty before the server has answered


def test_files_are_dragged_into_a_folder(open_page, anna, folder):
    inner = anna.create_folder("Inner", folder)
    anna.put_many(folder, {"a.txt": b"a", "b.txt": b"b"})
    page = open_page(f"/drive/folder/{folder}")
    row(page, "a.txt").drag_to(row(page, "Inner"))
    expect(page.get_by_text("“a.txt” moved to Inner.")).to_be_visible()
    assert anna.names(inner) == ["a.txt"]


@pytest.mark.smoke
def test_an_older_version_is_restored(open_page, anna, folder):
    for text in (b"first", b"second"):
        file = anna.put(folder, "minutes.txt", text)
    page = open_page(f"/drive/folder/{folder}")
    row(page, "minutes.txt").click()
    page.keyboard.press("Alt+Enter")
    page.get_by_role("button", name="Restore version from").click()
    expect(page.get_by_text("restored to the version from")).to_be_visible()
    assert anna.api("GET", f"files/{file}/download") == b"first"


def test_a_version_is_kept_and_another_is_deleted(open_page, anna, folder):
    for text in (b"first", b"second"):
        file = anna.put(folder, "minutes.txt", text)
    page = open_page(f"/drive/folder/{folder}")
    row(page, "minutes.txt").click()
    page.keyboard.press("Alt+Enter")
    page.get_by_role("button", name="Keep version from").first.click()
    expect(page.get_by_text("current version, kept forever")).to_be_visible()
    page.get_by_role("button", name="Delete version from").click()
    page.get_by_role("dialog").get_by_role("button", name="Delete forever").click()
    expect(page.get_by_role("button", name="Delete version from")).to_have_count(0)
    versions = anna.api("GET", f"files/{file}/versions")["versions"]
    assert [(version["version_id"], version["keep_forever"]) for version in versions] == [("2", True)]


def test_a_file_moves_into_a_folder_of_another_user(open_page, anna, bob, folder):
    inbox = bob.create_folder("Inbox of Bob")
    share = {"resource_id": inbox, "share_with": [anna.name], "permission": "write"}
    bob.api("POST", "shares", share)
    anna.put(folder, "report.txt", b"the report")
    page = open_page("/drive/shared")
    expect(row(page, "Inbox of Bob")).to_be_visible()
    page = open_page(f"/drive/folder/{folder}")
    row(page, "report.txt").click(button="right")
    page.get_by_role("menuitem", name="Move to…").click()
    dialog = page.get_by_role("dialog")
    dialog.get_by_role("button", name="Files", exact=True).click()
    dialog.get_by_role("option", name="Shared with me").click()
    dialog.get_by_role("option", name="Inbox of Bob").click()
    dialog.get_by_role("button", name="“Inbox of Bob”").click()
    page.get_by_role("button", name="Move", exact=True).click()
    expect(page.get_by_text("“report.txt” moved to Inbox of Bob.")).to_be_visible()
    assert (bob.names(inbox), anna.names(folder)) == (["report.txt"], [])
    bob.api("DELETE", f"files/{inbox}?permanent=true")


def test_for_a_guest_editing_a_text_does_not_overwrite_a_concurrent_edit(open_page, anna, folder):
    file = anna.put(folder, "plan.md", b"# Plan")
    link = anna.api("POST", "shares/public", {"resource_id": folder, "permission": "write"})
    page = open_page(link["share_link"], user=None)
    row(page, "plan.md").dblclick()
    page.get_by_role("button", name="Edit").click()
    anna.put(folder, "plan.md", b"# Other plan")
    page.keyboard.type("My ")
    page.keyboard.press("Control+s")
    expect(page.get_by_text("Someone else has changed this file")).to_be_visible()
    assert anna.api("GET", f"files/{file}/download") == b"# Other plan"
    page.get_by_role("button", name="Discard").click()
    page.get_by_role("button", name="Edit").click()
    page.keyboard.type("My ")
    page.get_by_role("button", name="Save").click()
    expect(page.locator(".markdown")).to_be_visible()
    assert anna.api("GET", f"files/{file}/download") == b"My # Other plan"


def test_back_closes_the_viewer_and_then_leaves_the_folder(open_page, anna, folder):
    inner = anna.create_folder("Inner", folder)
    anna.put_many(inner, {"a.txt": b"first text", "b.txt": b"second text"})
    page = open_page(f"/drive/folder/{folder}")
    row(page, "Inner").dblclick()
    row(page, "a.txt").dblclick()
    expect(page.get_by_text("first text")).to_be_visible()
    page.keyboard.press("ArrowRight")
    expect(page.get_by_text("second text")).to_be_visible()
    page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(0)
    expect(row(page, "b.txt")).to_have_attribute("aria-selected", "true")
    page.go_back()
    expect(row(page, "Inner")).to_be_visible()


def test_a_folder_of_ten_thousand_shows_its_end_with_sixty_rows(open_page, anna, folder):
    anna.put_many(folder, {f"entry {number:05}.txt": b"%d" % number for number in range(10_000)})
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "entry 00000.txt")).to_be_visible()
    for key, name in (("End", "entry 09999.txt"), ("PageUp", None), ("Home", "entry 00000.txt")):
        page.keyboard.press(key)
        if name:
            expect(row(page, name)).to_have_attribute("aria-selected", "true")
        assert page.locator(".grid [role=row]").count() <= 60
    grid = page.get_by_role("grid")
    assert grid.get_attribute("aria-rowcount") == "10001"
    page.locator(".grid").evaluate("grid => { grid.scrollTop = 180_000; }")
    expect(row(page, "entry 05004.txt")).to_be_visible()
    # The cursor's row is still there for screen readers.
    active = grid.get_attribute("aria-activedescendant")
    assert "entry 00000.txt" in page.locator(f"#{active}").text_content()


def test_a_change_far_down_in_a_large_folder_appears(open_page, anna, folder):
    anna.put_many(folder, {f"entry {number:04}.txt": b"x" for number in range(2_500)})
    last = anna.put(folder, "last.txt", b"x")
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "entry 0000.txt")).to_be_visible()
    page.keyboard.press("End")
    expect(row(page, "last.txt")).to_be_visible()
    anna.api("PATCH", f"files/{last}", {"name": "renamed.txt"})
    expect(row(page, "renamed.txt")).to_be_visible()
    page.keyboard.press("Control+a")
    expect(page.locator(".selected-count")).to_have_text(re.compile("2,?501 selected"))


def test_changes_of_others_appear_without_a_reload(open_page, anna, folder):
    page = open_page(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    anna.put(folder, "new.txt", b"new")
    expect(row(page, "new.txt")).to_be_visible()


def test_visited_folders_open_offline_and_the_page_says_so(open_page, anna, folder):
    inner = anna.create_folder("Inner", folder)
    anna.put(inner, "known.txt", b"x")
    page = open_page(f"/drive/folder/{folder}")
    row(page, "Inner").dblclick()
    expect(row(page, "known.txt")).to_be_visible()
    page.keyboard.press("Alt+ArrowUp")
    expect(row(page, "Inner")).to_be_visible()
    page.context.set_offline(True)
    row(page, "Inner").dblclick()
    expect(row(page, "known.txt")).to_be_visible()
    expect(page.get_by_text("Can't reach the server.")).to_be_visible()
    page.context.set_offline(False)
    expect(page.get_by_text("Can't reach the server.")).to_be_hidden()


@pytest.mark.smoke
@needs("bwrap", "vipsthumbnail")
def test_tiles_show_thumbnails(open_page, anna, folder):
    photo = io.BytesIO()
    Image.effect_noise((3000, 2000), 60).convert("RGB").save(photo, "JPEG", quality=95)
    assert photo.tell() > 4_000_000
    anna.api("PUT", f"folders/{folder}/files/photo.jpg", photo.getvalue())
    anna.api("PUT", f"folders/{folder}/files/broken.jpg", b"no picture at all")
    page = open_page(f"/drive/folder/{folder}")
    page.get_by_role("button", name="Grid view").click()
    photos = page.locator(".tile img")
    expect(photos).to_have_count(1)
    page.wait_for_function("() => document.querySelector('.tile img').naturalWidth === 400")
    expect(page.locator(".tile .file-icon")).to_have_count(1)


@needs("bwrap", "vipsthumbnail", "ffmpeg")
def test_tiles_show_a_thumbnail_of_a_video_of_any_size(open_page, anna, folder, tmp_path):
    def film(name, seconds, *options):
        source = f"testsrc2=duration={seconds}:size=1280x720:rate=25"
        subprocess.run(["ffmpeg", "-loglevel", "error", "-f", "lavfi", "-i", source, *options, tmp_path / name], check=True)
        anna.put(folder, name, (tmp_path / name).read_bytes(), "video/mp4")
        return (tmp_path / name).stat().st_size

    assert film("short.mp4", 2) < 1_000_000
    # The server reads only parts of this file, and its index is at the end.
    assert film("long.mov", 2, "-c:v", "rawvideo", "-pix_fmt", "uyvy422") > 50_000_000
    page = open_page(f"/drive/folder/{folder}")
    page.get_by_role("button", name="Grid view").click()
    expect(page.locator(".tile img")).to_have_count(2)
    page.wait_for_function(
        "() => [...document.querySelectorAll('.tile img')].every((one) => one.naturalWidth === 400 && one.naturalHeight === 225)")


def test_several_are_selected_with_the_mouse_alone(open_page, anna, folder):
    anna.put_many(folder, {f"{name}.txt": b"x" for name in "abc"})
    page = open_page(f"/drive/folder/{folder}")
    row(page, "a.txt").locator(".select-box").click()
    row(page, "c.txt").locator(".select-box").click()
    expect(page.locator(".selected-count")).to_have_text("2 selected")
    page.get_by_role("button", name="Grid view").click()
    row(page, "a.txt").locator(".select-box").click()
    expect(page.locator(".selected-count")).to_have_text("1 selected")
    page.get_by_role("button", name="Move to trash").click()
    expect(row(page, "c.txt")).to_have_count(0)
    expect(page.get_by_text("“c.txt” moved to trash.")).to_be_visible()
    assert anna.names(folder) == ["a.txt", "b.txt"]


def test_the_list_marks_symbolic_links_and_starred_items(open_page, anna, folder):
    link = anna.put(folder, "latest", b"v2", kind="inode/symlink")
    anna.api("PATCH", f"files/{link}", {"starred": True})
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "latest").get_by_title("Symbolic link")).to_be_visible()
    expect(row(page, "latest").get_by_title("Starred")).to_be_visible()


@pytest.mark.smoke
def test_an_item_from_a_shared_folder_is_restored_from_the_own_trash(open_page, anna, bob, folder):
    file = anna.put(folder, "agenda.txt", b"x")
    share = anna.api("POST", "shares", {"resource_id": folder, "share_with": [bob.name], "permission": "write"})
    bob.api("DELETE", f"files/{file}")
    page = open_page("/drive/trash", user=bob)
    eventually(lambda: bob.api("GET", "trash/shared")["items"])  # the share reaches Bob's drive in the background
    page.reload()
    expect(row(page, "agenda.txt")).to_contain_text("Owned by")
    row(page, "agenda.txt").click()
    page.keyboard.press("Enter")
    expect(page.get_by_text("“agenda.txt” restored.")).to_be_visible()
    assert anna.names(folder) == ["agenda.txt"]
    anna.api("DELETE", f"shares/{share['share_id']}")


def test_a_click_counts_once_if_the_folder_changes_while_the_button_is_down(open_page, anna, folder):
    anna.put(folder, "first", b"1")
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "first")).to_be_visible()
    page.get_by_role("button", name="Details").hover()
    page.mouse.down()
    anna.put(folder, "second", b"2")
    expect(page.get_by_role("toolbar")).to_contain_text("2 items")
    page.mouse.up()
    expect(page.get_by_role("button", name="Details", exact=True)).to_have_attribute("aria-pressed", "true")
    page.get_by_role("button", name="Details", exact=True).press("Enter")
    expect(page.get_by_role("button", name="Details", exact=True, pressed=False)).to_be_focused()
