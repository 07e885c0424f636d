"""Everyday tasks with real files, on a phone and on a desktop."""

import datetime
import mimetypes
import re
import subprocess
import uuid
from pathlib import Path

import pytest
from playwright.sync_api import expect

from harness.cluster import User, cluster, create_team
from harness.machine import require
from harness.mailbox import Mailbox
from harness.waiting import eventually
from web.pages import expect_sound, row, url

SAMPLES = Path("/usr/share/forensics-samples/original-files")
DEVICES = {
    "phone": {"viewport": {"width": 390, "height": 800}, "has_touch": True, "color_scheme": "dark"},
    "desktop": {"viewport": {"width": 1360, "height": 800}},
}


@pytest.fixture(params=DEVICES)
def visit(request, open_page):
    options = DEVICES[request.param] | {"permissions": ["clipboard-read", "clipboard-write"]}
    return lambda *arguments, **more: open_page(*arguments, **more, **options)


def person(display_name):
    user = User(f"user-{uuid.uuid4().hex[:8]}")
    user.title = f"{display_name} {user.name[-4:]}"
    cluster.admin("user", "set", user.name, "--display-name", user.title)
    return user


def put_samples(user, folder, *paths):
    if not SAMPLES.exists():
        pytest.skip("needs forensics-samples-files")
    return [user.put(folder, Path(path).name, (SAMPLES / path).read_bytes(), mimetypes.guess_type(path)[0] or "application/octet-stream")
            for path in paths]


def choose(page, name, command):
    row(page, name).hover()
    row(page, name).locator(".more-button").click()
    page.get_by_role("menuitem", name=command, exact=True).click()


def copied(page, audience):
    toast = page.locator(".toast", has_text=f"Link copied. {audience}")
    toast.get_by_role("button", name="Close").click()
    return page.evaluate("navigator.clipboard.readText()")


def test_documents_and_photos_of_all_shapes_fit_the_grid(visit, anna, folder):
    put_samples(anna, folder, "text1/a-text.pdf", "text1/a-text.docx", "text2/d-text.pdf", "text2/test.sh", "audio1/debian.ogg",
                "pic1/IMG-20191006-WA0002.jpg", "pic1/IMG_1054.JPG", "pic1/debian_logo.png", "pic1/empty.jpg", "pic2/d-debian.jpg")
    for name in "Budget.xlsx", "Quarterly report of the sales department, final.pptx":
        anna.put(folder, name, b"x", "application/octet-stream")
    page = visit(f"/drive/folder/{folder}")
    expect(row(page, "a-text.pdf")).to_be_visible()
    expect_sound(page, "list")
    page.get_by_role("button", name="Grid view").click()
    expect(row(page, "a-text.pdf").locator("img")).to_have_js_property("naturalHeight", 400)
    expect_sound(page, "grid")


def test_picked_files_are_uploaded_renamed_and_restored(visit, anna, folder):
    put_samples(anna, folder)
    page = visit(f"/drive/folder/{folder}")
    page.get_by_role("button", name="New", exact=True).click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Upload files").click()
    chooser.value.set_files([SAMPLES / "text1/a-text.pdf", SAMPLES / "movie1/VID_20191220_170832.mp4"])
    expect(page.locator(".upload.complete")).to_be_visible()
    expect_sound(page, "uploaded")
    choose(page, "a-text.pdf", "Rename")
    page.keyboard.type("contract\n")
    eventually(lambda: "contract.pdf" in anna.names(folder))
    row(page, "contract.pdf").press("Delete")
    eventually(lambda: "contract.pdf" not in anna.names(folder))
    page.locator(".toast").get_by_role("button", name="Undo").last.click()
    expect(row(page, "contract.pdf")).to_be_visible()
    [video] = [item for item in anna.items(folder) if item["name"].endswith(".mp4")]
    assert anna.api("GET", f"files/{video['file_id']}/download") == (SAMPLES / "movie1/VID_20191220_170832.mp4").read_bytes()


def test_an_upload_is_tried_again_once_there_is_space(visit):
    user = person("Mia")
    put_samples(user, "root")
    cluster.admin("user", "set", user.name, "--quota", "100kB")
    page = visit(user=user)
    page.get_by_role("button", name="New", exact=True).click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Upload files").click()
    chooser.value.set_files([SAMPLES / "text1/a-text.pdf", SAMPLES / "pic1/IMG_1054.JPG"])
    expect(page.get_by_role("button", name="Try again")).to_be_visible()
    expect_sound(page, "upload-failed")
    cluster.admin("user", "set", user.name, "--quota", "1GB")
    eventually(lambda: user.put("root", "probe", bytes(200_000)), ignoring=AssertionError)
    page.get_by_role("button", name="Try again").click()
    expect(page.locator(".upload.complete")).to_be_visible()
    assert len(user.names("root")) == 3


def test_five_colleagues_are_found_by_the_names_that_one_knows(visit, anna, folder):
    ben, carla, david, eve, fay = map(person, ["Ben Miller", "Carla Díaz", "David", "Eve", "Fay"])
    group = f"staff{uuid.uuid4().hex[:6]}"
    cluster.admin("user", "set", eve.name, "--email", f"{eve.name}@example.org")
    cluster.admin("group", "create", group)
    cluster.admin("group", "member", "add", group, fay.name)
    [file] = put_samples(anna, folder, "text1/a-text.docx")
    page = visit(f"/drive/folder/{folder}")
    choose(page, "a-text.docx", "Share")
    field = page.get_by_role("combobox", name="Add people or groups")
    field.fill(ben.title.lower()[4:])
    expect(page.get_by_role("option", name=ben.title)).to_contain_text(ben.name)
    expect_sound(page, "suggestions")
    field.press("ArrowDown")
    field.press("Enter")
    field.fill(f"{carla.title}, {david.name}; {eve.name}@example.org, {group}")
    expect_sound(page, "chips")
    page.get_by_role("dialog").get_by_role("button", name="Share", exact=True).click()
    expect(page.get_by_role("button", name="Editor. Change access")).to_have_count(5)
    expect(page.locator(".shares li").first).to_contain_text("anna (you)")
    expect_sound(page, "people")
    for user in ben, carla, david, eve, fay:
        assert "write" in user.api("GET", f"files/{file}")["permissions"]


def test_a_name_that_two_people_have_shares_with_neither(open_page, anna, folder):
    ben, impostor = person("Ben"), person("Mallory")
    cluster.admin("user", "set", impostor.name, "--display-name", ben.title)
    file = anna.put(folder, "plan.txt", b"x")
    page = open_page(f"/drive/folder/{folder}")
    choose(page, "plan.txt", "Share")
    page.get_by_label("Add people or groups").fill(ben.title)
    page.keyboard.press("Enter")
    expect(page.get_by_text("fits several people")).to_be_visible()
    expect(page.get_by_role("listbox").get_by_role("option")).to_have_count(2)
    assert anna.api("GET", f"shares?resource_id={file}")["items"] == []


def test_a_private_link_opens_only_for_people_with_access(visit, anna, bob, folder):
    [file] = put_samples(anna, folder, "text1/a-text.pdf")
    album = anna.api("POST", "shares/public", {"resource_id": folder})  # It would open more than the file.
    page = visit(f"/drive/folder/{folder}")
    choose(page, "a-text.pdf", "Copy link")
    link = copied(page, "Only people with access can open it.")
    anna.api("DELETE", f"shares/{album['share_id']}")
    assert anna.api("GET", f"shares?resource_id={file}")["items"] == []
    other = visit(link, user=bob)
    expect(other.get_by_role("button", name="Request access")).to_be_visible()
    anna.api("POST", "shares", {"resource_id": file, "share_with": [bob.name]})
    other.reload()
    expect(other.locator(".viewer .page img").first).to_be_visible()
    expect_sound(other, "pdf")


def test_a_public_link_is_changed_in_place_and_copied_on_another_device(visit, anna, folder):
    [file] = put_samples(anna, folder, "pic1/IMG_1054.JPG")
    day = datetime.date.today() + datetime.timedelta(days=45)
    page = visit(f"/drive/folder/{folder}", timezone_id="UTC")
    choose(page, "IMG_1054.JPG", "Share")
    page.get_by_role("button", name="New public link").click()
    page.get_by_label("Password").fill("first password")
    page.get_by_label("Expires").fill(str(day))
    expect_sound(page, "new-link")
    page.get_by_role("button", name="Create and copy link").click()
    address = copied(page, "Anyone with the link and password can view.")
    expect(page.get_by_role("dialog")).to_have_count(1)

    other = visit(f"/drive/folder/{folder}")
    choose(other, "IMG_1054.JPG", "Share")
    other.get_by_role("button", name="Anyone with the link: Viewer").click()
    other.get_by_role("menuitem", name="Link settings").click()
    other.get_by_label("Download limit").fill("5")
    other.get_by_role("button", name="Save").click()
    expect(other.get_by_text("0 of 5 downloads")).to_be_visible()
    expect_sound(other, "link")
    other.get_by_role("button", name="Copy link").click()
    assert copied(other, "Anyone with the link and password can view.") == address
    [link] = anna.api("GET", f"shares?resource_id={file}")["items"]
    assert link["has_password"] and link["expires_at"].startswith(f"{day}T23:59:59")


def test_a_file_is_discussed_beside_its_preview(visit, anna, bob, folder):
    [file] = put_samples(anna, folder, "text1/a-text.pdf")
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [bob.name], "permission": "comment"})
    bob.api("POST", f"files/{file}/comments", {"text": "Is this the final version?"})
    bob.api("POST", f"files/{file}/comments", {"text": "Please delete this."})
    page = visit(f"/drive/folder/{folder}?view={file}")
    page.get_by_role("button", name="Details and comments").click()
    question, other = page.locator(".threads > li").nth(0), page.locator(".threads > li").nth(1)
    question.get_by_role("button", name="Reply").click()
    page.keyboard.type("Not yt.")
    page.keyboard.press("Control+Enter")
    question.get_by_role("button", name="comment by anna").click()
    page.get_by_role("menuitem", name="Edit").click()
    page.get_by_label("Comment text").fill("Not yet.")
    page.get_by_role("button", name="Save").click()
    expect(question.locator(".comment")).to_have_text(["Is this the final version?", "Not yet."])
    expect_sound(page, "comments")
    other.get_by_role("button", name="comment by bob").press("Delete")  # must not reach the file
    other.get_by_role("button", name="comment by bob").click()
    page.get_by_role("menuitem", name="Delete").click()
    page.get_by_role("button", name="Delete", exact=True).click()
    expect(page.locator(".threads > li")).to_have_count(1)
    first, reply = bob.api("GET", f"files/{file}/comments")["items"]
    assert (reply["text"], reply["reply_to"]) == ("Not yet.", first["comment_id"])
    assert anna.names(folder) == ["a-text.pdf"]


def test_the_details_of_the_open_folder_share_it(visit, anna, folder):
    page = visit(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    page.get_by_role("button", name="Details").click()
    page.get_by_role("button", name="Share").click()
    expect(page.get_by_role("dialog")).to_contain_text(anna.api("GET", f"files/{folder}")["name"])


def test_the_title_of_the_open_folder_has_its_menu(visit, anna, folder):
    anna.put(folder, "selected.txt", b"x")
    page = visit(f"/drive/folder/{folder}")
    row(page, "selected.txt").locator(".select-box").click()
    page.get_by_role("button", name="Folder menu").click()
    expect_sound(page, "folder-menu")
    page.get_by_role("menuitem", name="Share").click()
    expect(page.get_by_role("dialog")).to_contain_text(anna.api("GET", f"files/{folder}")["name"])


def test_a_folder_is_renamed_from_inside(open_page, anna, folder):
    page = open_page(f"/drive/folder/{anna.create_folder('Old', folder)}")
    page.get_by_role("button", name="Folder menu").click()
    page.get_by_role("menuitem", name="Rename").click()
    page.get_by_label("Name", exact=True).fill("New")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", level=1)).to_have_text("New")
    assert anna.names(folder) == ["New"]


def test_photos_are_picked_on_a_phone_and_become_a_guest_s_gallery(open_page):
    user = person("Mia")
    put_samples(user, "root", "pic1/debian_logo.png", "pic1/IMG_1054.JPG", "pic2/d-debian.jpg", "pic1/empty.jpg")
    page = open_page("/drive/photos", user=user, **DEVICES["phone"])
    row(page, "debian_logo.png").locator(".select-box").tap()
    for name in "IMG_1054.JPG", "d-debian.jpg":
        row(page, name).tap()
    expect_sound(page, "picked")
    page.get_by_role("toolbar").get_by_role("button", name="More actions").tap()
    page.get_by_role("menuitem", name="Copy to…").tap()
    page.get_by_role("button", name="New folder").tap()
    page.keyboard.type("Album\n")
    page.get_by_role("button", name="Copy to “Album”").tap()
    album = user.api("GET", "files?path=/Album")["file_id"]
    eventually(lambda: len(user.names(album)) == 3)
    guest = open_page(user.api("POST", "shares/public", {"resource_id": album})["share_link"], user=None, **DEVICES["phone"])
    expect(guest.locator(".tile")).to_have_count(3)
    expect_sound(guest, "gallery")


def test_a_leaver_s_files_are_kept_and_a_member_leaves_the_team(open_page):
    administrator, leaver, heir = person("Ada"), person("Lea"), person("Hugo")
    cluster.admin("user", "set", administrator.name, "--administrator")
    leaver.put("root", "contract.txt", b"x")
    page = open_page("/drive/admin/people", user=administrator)
    page.get_by_label("Search people").fill(leaver.name)
    page.get_by_role("button", name=f"Edit {leaver.name}").click()
    page.get_by_role("button", name="Delete account, keep files").click()
    page.get_by_label("Username of its manager").fill(administrator.name)
    expect_sound(page, "leaver")
    page.get_by_role("button", name="Delete account", exact=True).click()
    root = eventually(lambda: administrator.api("GET", f"teams/{leaver.name}-archive"), ignoring=AssertionError)["root_folder_id"]
    eventually(lambda: administrator.api("POST", "shares", {"resource_id": root, "share_with": [heir.name], "permission": "write"}),
               ignoring=AssertionError)
    eventually(lambda: heir.api("GET", "notifications")["items"])
    page = open_page("/drive/notifications", user=heir)
    expect(page.get_by_text("You are now a member of the team")).to_be_visible()
    page.goto(f"{url()}/drive/folder/{root}")
    expect(row(page, "contract.txt")).to_be_visible()
    page.get_by_role("button", name="Folder menu").click()
    page.get_by_role("menuitem", name="Share").click()
    page.get_by_role("button", name=f"{heir.title}: Editor").click()
    expect(page.get_by_role("button", name="Change access").or_(page.get_by_label("Add people"))).to_have_count(1)
    page.get_by_role("menuitem").click()
    page.get_by_role("button", name="Remove access").click()
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    assert not [team for team in heir.api("GET", "teams")["items"] if team["root_folder_id"] == root]


def test_files_from_another_app_are_uploaded_to_a_chosen_folder(visit):
    user = person("Mia")
    folder = user.create_folder("Receipts")
    page = visit(user=user, bypass_csp=True)  # the share sheet isn't bound by the page's policy
    page.wait_for_function("() => navigator.serviceWorker.controller")
    page.evaluate("""() => {
        const form = Object.assign(document.createElement("form"), { action: "/drive/receive", method: "post", enctype: "multipart/form-data" });
        form.append(Object.assign(document.createElement("input"), { type: "file", name: "files", id: "shared" }));
        document.body.append(form);
    }""")
    page.locator("#shared").set_input_files({"name": "bill.txt", "mimeType": "text/plain", "buffer": b"12 euros"})
    page.locator("#shared").evaluate("(input) => input.form.submit()")
    page.get_by_role("option", name="Receipts").click()
    expect_sound(page, "received")
    page.get_by_role("button", name="Upload to “Receipts”").click()
    eventually(lambda: user.names(folder) == ["bill.txt"])


def test_every_button_of_the_viewer_has_a_name(visit, anna, folder):
    page = visit(f"/drive/folder/{folder}?view={anna.put(folder, 'A long name for a short note.txt', b'text')}")
    expect(page.get_by_role("button", name="Edit")).to_be_visible()
    expect_sound(page, "text")


def test_the_sidebar_and_the_folder_picker_know_the_teams(open_page, anna, folder):
    member = person("Member")
    name, root = create_team(anna, anna, write=member)
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [member.name]})
    member.put("root", "draft.txt", b"x")
    page = open_page(user=member)
    current = page.locator(".sidebar [aria-current]")
    choose(page, "draft.txt", "Move to…")
    page.get_by_role("option", name=name).click()
    page.get_by_role("button", name=f"Move to “{name}”").click()
    expect(page.get_by_text("Versions and comments move too")).to_be_visible()
    page.get_by_role("button", name="Move", exact=True).click()
    expect(row(page, "draft.txt")).to_have_count(0)
    page.locator(".sidebar").get_by_role("link", name=name).click()
    expect(row(page, "draft.txt")).to_be_visible()
    expect(current).to_have_text(name)
    expect_sound(page, "team")
    page.goto(f"{url()}/drive/folder/{folder}")
    expect(current).to_have_text("Shared with me")
    page.get_by_role("link", name="Files").click()
    expect(current).to_have_text("Files")


def test_a_heic_photo_opens_and_a_slideshow_skips_documents(visit, anna, folder, tmp_path):
    require("vips")
    put_samples(anna, folder, "text1/a-text.pdf", "pic1/debian_logo.png")
    subprocess.run(["vips", "thumbnail", SAMPLES / "pic1/IMG_1054.JPG", tmp_path / "photo.heic", "640"], check=True)
    file = anna.put(folder, "photo.heic", (tmp_path / "photo.heic").read_bytes(), "image/heic")
    page = visit(f"/drive/folder/{folder}?view={file}")
    expect(page.get_by_role("img", name="photo.heic")).to_have_js_property("naturalWidth", 640)
    expect_sound(page, "heic")
    shown = []
    page.on("request", lambda request: shown.append(request.url))
    page.get_by_role("button", name="Slideshow").click()
    expect(page.get_by_role("img", name="debian_logo.png")).to_be_visible()
    page.get_by_role("button", name="Stop slideshow").click()
    assert not [address for address in shown if "/pages" in address]


def test_a_csv_file_from_excel_is_a_table(visit, anna, folder):
    text = 'Name;Straße;Betrag\r\n"Müller; Anna";"Am ""Hang"" 3";1.250,50\r\n' + ";".join(["wide"] * 25)
    page = visit(f"/drive/folder/{folder}?view={anna.put(folder, 'Kunden.csv', text.encode('cp1252'), 'text/csv')}")
    expect(page.locator(".sheet tr").nth(1).locator("td:not(:empty)")).to_have_text(["Müller; Anna", 'Am "Hang" 3', "1.250,50"])
    expect_sound(page, "csv")
    expect(page.get_by_role("button", name="Edit")).to_have_count(0)  # it would change the encoding


def test_a_word_is_found_in_a_long_pdf_and_all_pages_are_printed(visit, open_page, anna, folder):
    source = open_page("/nothing")
    source.evaluate("""() => document.documentElement.replaceChildren(...Array.from({ length: 12 }, (_, index) => {
        const part = Object.assign(document.createElement("p"), { textContent: [4, 10].includes(index) ? "An aardvark" : "Nothing" });
        part.style.breakAfter = index < 11 ? "page" : "auto";
        return part;
    }))""")
    page = visit(f"/drive/folder/{folder}?view={anna.put(folder, 'long.pdf', source.pdf(), 'application/pdf')}")
    page.get_by_role("button", name="Find in document").click()
    page.keyboard.type("AARD")
    for number, position in (5, "1 of 2 pages"), (11, "2 of 2 pages"), (5, "1 of 2 pages"):
        page.keyboard.press("Enter")
        expect(page.get_by_text(position)).to_be_visible()
        expect(page.get_by_role("group", name=f"Page {number}", exact=True).locator(".text-layer")).to_be_in_viewport()
    assert page.evaluate("[...CSS.highlights.get('match')].map(String)")[0] == "aard"
    expect_sound(page, "find")
    if page.viewport_size["width"] > 400:
        page.get_by_role("button", name="Print").click()
        expect(page.locator(".printed img")).to_have_count(12)
        assert page.pdf().count(b"/Type /Page\n") == 12


def test_an_administrator_sets_up_address_quota_and_roles_without_a_shell(visit):
    admin, ben = person("Admin"), person("Ben")
    cluster.admin("user", "set", admin.name, "--administrator")
    page = visit("/drive/admin", user=admin)
    expect(page.locator(".status-banner")).to_be_visible()
    expect(page.get_by_text("Turn on backups")).to_be_visible()
    expect_sound(page, "admin-overview")
    page.get_by_role("link", name="Set up mail").click()
    page.get_by_role("button", name="Change Storage for each account").click()
    page.get_by_label("Value").fill("plenty")
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("plenty")
    try:
        page.get_by_label("Value").fill("20GB")
        page.keyboard.press("Enter")
        expect(page.get_by_text("Storage for each account: 20GB")).to_be_visible()
        assert "20GB" in cluster.admin("settings", "show", "account.quota")
    finally:
        cluster.admin("settings", "reset", "account.quota")
    page.get_by_label("Search settings").fill("trash")
    expect_sound(page, "admin-settings")

    page.get_by_role("link", name="People", exact=True).click()
    page.get_by_label("Search people").fill(ben.name)
    expect(page.get_by_role("region", name="Users").get_by_role("row")).to_have_count(2)
    expect_sound(page, "admin-people")
    page.get_by_role("button", name=f"Edit {ben.name}").click()
    page.get_by_label("Administrator").check()
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_role("row", name=ben.title)).to_contain_text("administrator")
    assert ben.api("GET", "me")["is_administrator"]


def test_mail_is_set_up_and_a_forgotten_password_is_replaced(visit):
    administrator, user, mailbox = person("Ada"), person("Ben"), Mailbox()
    user.email = f"{user.name}@example.org"
    cluster.admin("user", "set", administrator.name, "--administrator")
    cluster.admin("user", "set", user.name, "--email", user.email)
    cluster.admin("settings", "set", "cluster.url", url())

    def link(mark):
        return eventually(lambda: [word for mail in mailbox.mails(user) for word in mail.get_content().split() if mark in word])[0]

    try:
        page = visit(user=None)
        expect(page.get_by_label("Username")).to_be_visible()
        page.wait_for_load_state("networkidle")
        expect(page.get_by_role("button", name="Forgot password?")).to_have_count(0)
        page = visit("/drive/admin", user=administrator)
        page.get_by_role("link", name="Set up mail").click()
        page.get_by_role("button", name="Set up mail").click()
        page.get_by_label("Server, such as").fill(f"smtp://127.0.0.1:{mailbox.port}")
        page.get_by_label("Sender's address").fill("cairn@example.org")
        page.get_by_role("button", name="Save").click()
        expect(page.get_by_text("Mail is sent from")).to_be_visible()

        page = visit(user=None)
        page.get_by_label("Username").fill(user.email)
        expect(page.get_by_role("button", name="Forgot password?")).to_be_visible()
        expect_sound(page, "login")
        page.get_by_role("button", name="Forgot password?").click()
        page.get_by_role("button", name="Send link").click()
        expect(page.get_by_text("Check your email")).to_be_visible()
        page.goto(link("/welcome#"))
        for label in "New password", "Confirm password":
            page.get_by_label(label).fill("a password that I will remember")
        page.get_by_role("button", name="Set password").click()
        expect(page.get_by_text("This folder is empty")).to_be_visible()

        page.goto(f"{url()}/drive/settings")
        page.get_by_role("button", name="Change your name").click()
        page.keyboard.type("Benjamin\n")
        expect(page.get_by_role("main").get_by_text("Benjamin")).to_be_visible()
        user.email = f"new-{user.email}"
        page.get_by_role("button", name="Change your email address").click()
        page.keyboard.type(f"{user.email}\n")
        confirmation = link("#confirm=")
        page.goto("about:blank")
        page.goto(confirmation)
        expect(page.get_by_role("listitem").filter(has_text="Email address")).to_contain_text(user.email)
        expect_sound(page, "profile")
    finally:
        cluster.admin("mail", "disable")
        cluster.admin("settings", "reset", "cluster.url")
        mailbox.stop()


def test_backups_are_set_up_and_people_invited_without_a_shell(visit, tmp_path):
    administrator, name = person("Ada"), f"carla.{uuid.uuid4().hex[:6]}"
    cluster.admin("user", "set", administrator.name, "--administrator")
    page = visit("/drive/admin", user=administrator)
    expect(page.locator(".zone .card")).to_have_count(3)
    page.locator(".zones").scroll_into_view_if_needed()
    expect_sound(page, "cluster")
    page.get_by_role("link", name="Turn on backups").click()
    page.get_by_role("button", name="Back up to a folder").click()
    page.get_by_label("Folder on this server").fill("/proc/nowhere")
    with page.expect_download() as download:
        page.get_by_role("button", name="Create and download a key").click()
    download.value.save_as(tmp_path / "key")
    (tmp_path / "key").chmod(0o600)
    page.get_by_role("button", name="Test and turn on").click()
    expect(page.get_by_text("can't use the archive")).to_be_visible()
    expect_sound(page, "backup-form")
    page.get_by_label("Folder on this server").fill(str(tmp_path / "backups"))
    page.get_by_role("button", name="Test and turn on").click()
    try:
        expect(page.get_by_text("Up to date")).to_be_visible(timeout=180_000)
        expect_sound(page, "backups")
    finally:
        page.get_by_role("button", name="Turn off").click()
        page.get_by_role("dialog").get_by_role("button", name="Turn off").click()
        expect(page.get_by_text("Not scheduled")).to_be_visible()
    cluster.admin("backup", "list", "--backups", tmp_path / "backups", "--key-file", tmp_path / "key")

    page.get_by_role("link", name="People").click()
    page.get_by_role("button", name="Invite several").click()
    page.keyboard.type(f"Carla Díaz <{name}@example.org>\nanna@example.net")
    page.get_by_role("button", name="Invite", exact=True).click()
    expect(page.get_by_label("Results")).to_have_value(re.compile(rf"\({name}\): https://.*\nanna@example.net: This name is already"))
    expect_sound(page, "invitations")
    page.keyboard.press("Escape")
    page.get_by_label("Search people").fill(name)
    expect(page.get_by_role("row", name=name)).to_contain_text("Invited")


def test_a_colleague_is_mentioned_and_the_draft_moves_to_the_team_with_its_history(visit, anna):
    author, colleague = person("Dora"), person("Emil")
    team, root = create_team(anna, author, write=colleague)
    anna.api("PATCH", f"teams/{team}", {"display_name": "Sales & Marketing"})
    for text in b"first draft", b"second draft":
        file = author.put("root", "QuarterlyReport.txt", text)
    author.api("POST", "shares", {"resource_id": file, "share_with": [colleague.name], "permission": "comment"})
    page = visit(f"/drive?view={file}", user=author)
    page.get_by_role("button", name="Details and comments").click()
    page.get_by_role("textbox", name="Comment").press_sequentially(f"Ready, @{colleague.name[:9]}")
    expect(page.get_by_role("button", name=colleague.title).last).to_be_visible()
    expect_sound(page, "mention")
    page.locator(".mentions").get_by_role("button", name=colleague.title).click()
    page.get_by_role("button", name="Comment", exact=True).click()
    page.get_by_role("button", name="Resolve").click()
    page.get_by_text(f"Resolved by {author.title}").click()
    for step in "Reopen", "Resolve":
        page.get_by_role("button", name=step).click()
    expect(page.get_by_text(f"Resolved by {author.title}")).to_be_visible()

    page.goto(f"{url()}/drive/search?q=report")
    choose(page, "QuarterlyReport.txt", "Move to…")
    page.get_by_role("option", name="Sales & Marketing").click()
    page.get_by_role("button", name="New folder").click()
    page.keyboard.type("Reports\n")
    expect_sound(page, "picker")
    page.get_by_role("button", name="Move to “Reports”").click()
    expect(page.get_by_role("dialog")).to_contain_text(f"It is shared with: {colleague.title}.")
    page.get_by_role("button", name="Move", exact=True).click()
    expect(page.get_by_text("moved to Reports.")).to_be_visible()

    page = visit(user=colleague)
    page.get_by_role("link", name="Notifications").click()
    expect(page.get_by_text("mentioned you in a comment")).to_be_visible()
    expect_sound(page, "notifications")
    page.goto(f"{url()}/drive?view={file}")
    expect(page.get_by_role("dialog")).to_contain_text("second draft")
    page.get_by_role("button", name="Details and comments").click()
    expect(page.get_by_text(f"Resolved by {author.title}")).to_be_visible()
    expect(page.locator(".versions li")).to_have_count(2)


def test_the_family_s_photos_are_shown_by_date_taken_and_a_guest_sees_the_album(visit, anna):
    require("bwrap", "vipsheader", "ffprobe")
    mother, child = person("Mia"), person("Leo")
    _, root = create_team(anna, mother, read=child)
    album = mother.create_folder("Holidays", root)
    files = put_samples(mother, album, "pic1/IMG_20200827_231612.jpg", "pic2/IMG_20191224_234846.jpg", "movie1/VID_20191220_170832.mp4")
    own = put_samples(child, "root", "pic2/IMG_20200124_231153.jpg")
    page = visit("/drive/photos", user=child)
    expect(page.locator(".month")).to_have_text(["August 2020", "January 2020", "December 2019"], timeout=180_000)
    eventually(lambda: all("taken_at" in child.api("GET", f"files/{file}") for file in files + own))
    expect(page.locator(".photo")).to_have_count(4)
    expect_sound(page, "photos")
    guest = visit(mother.api("POST", "shares/public", {"resource_id": album})["share_link"], user=None)
    guest.get_by_role("button", name="Timeline view").click()
    expect(guest.locator(".month")).to_have_text(["August 2020", "December 2019"])
    expect_sound(guest, "album")


@pytest.mark.parametrize("extension", ["xlsx", "ods"])
def test_a_workbook_is_a_table_with_tabs(visit, anna, folder, tmp_path, extension):
    require("soffice")
    (tmp_path / "Budget.csv").write_text("Item,Due,Share\nRent & <heat>,2027-03-01,25%\n\nMüsli,,\n")
    subprocess.run(["soffice", f"-env:UserInstallation=file://{tmp_path}/profile", "--infilter=CSV:44,34,76,1,,1033,false,true",
                    "--convert-to", extension, "Budget.csv"], cwd=tmp_path, check=True, capture_output=True)
    file = anna.put(folder, f"Budget.{extension}", (tmp_path / f"Budget.{extension}").read_bytes(), "application/octet-stream")
    page = visit(f"/drive/folder/{folder}?view={file}")
    expect(page.locator(".sheet tr")).to_have_text(["1ItemDueShare", re.compile(r"2Rent & <heat>.*27.*25(\.00)?%"), "3", "4Müsli"])
    expect_sound(page, "workbook")


def test_an_upload_from_another_device_shows_its_progress(visit, anna, folder):
    upload = anna.api("POST", "files/upload/init", {
        "name": "film.mp4", "size": 50_000_000, "parent_folder_id": folder, "chunk_hashes": [f"{number:064x}" for number in range(12)]})
    page = visit(f"/drive/folder/{folder}")
    expect(page.get_by_role("list", name="Arriving files")).to_contain_text("film.mp40 bytes of 50 MB")
    expect_sound(page, "arriving")
    anna.api("DELETE", f"uploads/{upload['upload_id']}")
    expect(page.get_by_text("film.mp4")).to_be_hidden()
