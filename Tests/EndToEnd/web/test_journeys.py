"""Everyday tasks with real files, on a phone and on a desktop."""

import datetime
import mimetypes
import subprocess
import uuid
from pathlib import Path

import pytest
from playwright.sync_api import expect

from harness.cluster import User, cluster, create_team
from harness.machine import require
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
    page = visit(f"/drive/folder/{folder}")
    choose(page, "a-text.pdf", "Copy link")
    link = copied(page, "Only people with access can open it.")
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
    expect(page.get_by_text("Old versions, comments, shares and links stay")).to_be_visible()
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
