"""Every screen is accessible in both themes, stays within its size budget, and runs no injected script."""

import re
import uuid
import zipfile

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User, cluster
from web.pages import drop, row, url

MARKUP = "<img src=x onerror=alert(1)>"
SCRIPT = "<script>alert(2)</script>"


@pytest.fixture(scope="module")
def drive(anna):
    """A folder with one item of each kind."""
    folder = anna.create_folder(f"Everything {uuid.uuid4().hex[:8]}")
    inner = anna.create_folder("Inner", folder)
    anna.put(folder, "text.md", b"# Title\n\n- one\n- [two](https://example.org)\n\n| a | b |\n|---|---|\n| 1 | 2 |\n")
    anna.put(folder, "code.swift", b'// Hello\nlet text = "hello"\n' * 90)
    anna.put(folder, "picture.gif", bytes.fromhex("47494638396101000100800000ffffff00000021f90400000000002c00000000010001000002024401003b"), "image/gif")
    anna.put(folder, "data.bin", b"\0" * 100, "application/octet-stream")
    anna.put(inner, "deep.txt", b"deep")
    anna.put_many(folder, {f"z {number}": b"" for number in range(80)})
    return folder


def press(*keys):
    def run(page):
        for key in keys:
            page.keyboard.press(key)
    return run


def open_file(name):
    return lambda page: row(page, name).dblclick()


# Each screen has a URL, an action that opens it, and a selector that must then be visible.
SCREENS = {
    "list": ("/drive/folder/{}", press("ArrowDown", "ArrowDown"), ".selected-count"),
    "scrolled list": ("/drive/folder/{}", press("ArrowDown", "PageDown", "PageDown"), ".selected-count"),
    "grid": ("/drive/folder/{}", lambda page: page.get_by_role("button", name="Grid view").click(), ".tile"),
    "timeline": ("/drive/folder/{}", lambda page: page.get_by_role("button", name="Timeline view").click(), ".month"),
    "details": ("/drive/folder/{}", lambda page: (row(page, "text.md").click(), page.keyboard.press("Alt+Enter")), ".properties"),
    "menu": ("/drive/folder/{}", lambda page: row(page, "text.md").click(button="right"), ".menu"),
    "new folder": ("/drive/folder/{}", press("Alt+n"), "dialog .field"),
    "rename": ("/drive/folder/{}", press("ArrowDown", "F2"), ".name-input"),
    "move": ("/drive/folder/{}", press("ArrowDown", "Alt+m"), ".option"),
    "shortcuts": ("/drive/folder/{}", press("?"), ".shortcuts"),
    "Markdown": ("/drive/folder/{}", open_file("text.md"), ".markdown"),
    "code": ("/drive/folder/{}", open_file("code.swift"), "pre.text [data-token]"),
    "image": ("/drive/folder/{}", open_file("picture.gif"), ".viewer img"),
    "other file": ("/drive/folder/{}", open_file("data.bin"), ".viewer-none"),
    "photos": ("/drive/photos", None, ".photo"),
    "offline": ("/drive/folder/{}", lambda page: page.context.set_offline(True), ".offline"),
    "trash": ("/drive/trash", None, ".message, .row"),
    "settings": ("/drive/settings", None, ".panel-list li"),
    "sharing": ("/drive/folder/{}", lambda page: (page.get_by_role("searchbox").wait_for(), press("ArrowDown", "Alt+a")(page)), ".sharing .access .icon"),
    "search": ("/drive/folder/{}", lambda page: (page.get_by_role("searchbox").wait_for(), page.keyboard.press("/"), page.keyboard.type("text")), ".filters"),
    "recent": ("/drive/recent", None, ".message, [data-index]"),
    "starred": ("/drive/starred", None, ".message, [data-index]"),
    "shared": ("/drive/shared", None, ".message, [data-index]"),
    "shared by me": ("/drive/shares", None, ".message, [data-index]"),
    "notifications": ("/drive/notifications", None, ".panel p"),
    "administration": ("/drive/admin", None, ".status-banner"),
    "people": ("/drive/admin/people", None, ".table button"),
}


@pytest.mark.parametrize("colours", ["light", "dark"])
@pytest.mark.parametrize("screen", SCREENS)
def test_axe_finds_nothing(open_page, drive, screen, colours):
    path, act, selector = SCREENS[screen]
    # Small, because axe looks at every row.
    page = open_page(path.format(drive), color_scheme=colours, viewport={"width": 1000, "height": 480})
    if act:
        expect(row(page, "Inner")).to_be_visible()
        act(page)
    expect(page.locator(selector).first).to_be_visible()
    expect(page.locator("h1").first).to_be_visible()  # a folder's path may come after its list
    # The dark theme differs only in its colours.
    options = {"runOnly": ["color-contrast"]} if colours == "dark" else {}
    violations = Axe().run(page, options=options).response["violations"]
    assert [(found["id"], found["nodes"][0]["html"][:200]) for found in violations] == []


def test_the_end_of_startup_keeps_the_text_in_the_search_field(open_page):
    page = open_page(service_workers="block")
    held = []
    page.add_init_script("localStorage.clear()")
    page.wait_for_function("() => Object.keys(localStorage).some((key) => key.includes('gateways'))")
    page.route("**/openapi.json", lambda route: held.append(route))
    with page.expect_request("**/openapi.json"):
        page.reload()
    # The state between a keystroke and its search.
    page.get_by_role("searchbox").evaluate("(field) => field.value = 'text'")
    with page.expect_request("**/gateways"):
        held[0].continue_()
    assert page.get_by_role("searchbox").input_value() == "text"


@pytest.mark.parametrize("colours", ["light", "dark"])
def test_axe_finds_nothing_on_the_login_page(open_page, colours):
    page = open_page(user=None, color_scheme=colours)
    expect(page.get_by_label("Password")).to_be_visible()
    assert Axe().run(page).response["violations"] == []


@pytest.mark.parametrize("colours", ["light", "dark"])
@pytest.mark.parametrize("link, selector", [
    ({"permission": "read"}, "[data-index]"),
    ({"password": "secret"}, "[type=password]"),
    ({"permission": "upload"}, ".upload.complete"),
], ids=["guest", "password", "upload-only with transfers"])
def test_axe_finds_nothing_behind_a_link(open_page, anna, folder, tmp_path, link, selector, colours):
    anna.put(folder, "text.txt", b"text")
    share = anna.api("POST", "shares/public", {"resource_id": folder} | link)
    page = open_page(share["share_link"], user=None, color_scheme=colours)
    expect(page.locator("h1").first).to_be_visible()
    if share["permission"] == "upload":
        (tmp_path / "new.txt").write_bytes(b"new")
        drop(page, [tmp_path / "new.txt"])
    expect(page.locator(selector).first).to_be_visible()
    violations = Axe().run(page).response["violations"]
    assert [(found["id"], found["nodes"][0]["html"][:200]) for found in violations] == []


def test_all_files_of_the_page_take_150_kilobytes(open_page):
    request = open_page().context.request
    folder = re.search(r"/web/\w+/", request.get(url()).text())[0]
    sizes = {}
    for path in "/", *(folder + name for name in request.get(f"{url()}{folder}contents.txt").text().split()):
        response = request.get(url() + path, headers={"Accept-Encoding": "gzip"})
        assert response.ok, path
        sizes[path] = int(response.headers["content-length"])
    print(f"\n{len(sizes)} files without the viewer's libraries: {sum(sizes.values())} bytes (budget 150,000)")
    assert len(sizes) > 6 and sum(sizes.values()) < 150_000, sizes


def test_the_first_list_takes_three_files_and_sixty_kilobytes(open_page, drive):
    page = open_page("/drive/trash")
    connection = page.context.new_cdp_session(page)
    kinds, sizes = {}, {}
    connection.on("Network.responseReceived", lambda event: kinds.update({event["requestId"]: event["response"]["url"]}))
    connection.on("Network.loadingFinished", lambda event: sizes.update({event["requestId"]: event["encodedDataLength"]}))
    connection.send("Network.enable")
    connection.send("Network.setCacheDisabled", {"cacheDisabled": True})
    page.goto(f"{url()}/drive/folder/{drive}")
    expect(row(page, "Inner")).to_be_visible()
    page.wait_for_load_state("networkidle")
    own = {address: sizes[request] for request, address in kinds.items() if "/api/" not in address and address.startswith("https")}
    assert len(own) == 3 and sum(own.values()) < 60_000, own


def test_on_a_narrow_screen_nothing_is_cut_off(open_page, drive):
    page = open_page(f"/drive/folder/{drive}", viewport={"width": 320, "height": 600}, has_touch=True)
    for act in (lambda: None, lambda: row(page, "text.md").locator(".more-button").tap(), lambda: page.keyboard.press("Escape")):
        act()
        expect(row(page, "Inner")).to_be_visible()
        wide = page.locator("main *, .menu *").evaluate_all(
            "all => all.filter((one) => one.checkVisibility() && !one.closest('.visually-hidden') && one.getBoundingClientRect().right > 321)"
            ".map((one) => one.outerHTML.slice(0, 120))")
        assert wide == []


def test_script_in_names_never_runs(open_page, anna):
    folder = anna.create_folder(f"{MARKUP} {SCRIPT} {uuid.uuid4().hex}".replace("/", "∕"))
    anna.create_folder(MARKUP, folder)
    for name in (f"{MARKUP}.md", "page.html", "picture.svg"):
        anna.put(folder, name, f"{MARKUP}{SCRIPT}[x](javascript:alert(3))<svg onload=alert(4)>".encode(), "text/html")
    # Without the policy, a script that reached the page would run and fail the test. With it, Chromium would also
    # report the handlers in the sanitizer's inert copy of the Markdown.
    page = open_page(f"/drive/folder/{folder}", bypass_csp=True)
    for name, content in (f"{MARKUP}.md", ".markdown"), ("page.html", "pre [data-token]"), ("picture.svg", "pre"):
        row(page, name).dblclick()
        expect(page.get_by_role("dialog").locator(content).first).to_be_visible()
        expect(page.get_by_role("dialog").get_by_text("alert(1)").last).to_be_visible()
        page.keyboard.press("Escape")
    row(page, MARKUP).click()
    page.keyboard.press("Alt+Enter")
    expect(page.locator(".properties")).to_be_visible()
    page.keyboard.press("F2")
    page.keyboard.press("Escape")
    page.keyboard.press("Delete")  # the toast contains the name too
    expect(page.locator(".toast", has_text=MARKUP)).to_be_visible()
    # A file opened by its URL is downloaded, and would be sandboxed if it were displayed.
    file = next(item for item in anna.items(folder) if item["name"] == "page.html")
    response = page.context.request.get(f"{url()}/api/v1/files/{file['file_id']}/download")
    assert response.headers["content-disposition"].startswith("attachment")
    assert response.headers["content-security-policy"] == "sandbox"


def test_script_in_a_picture_a_display_name_or_a_zip_never_runs(open_page, anna):
    mallory = User(f"mallory-{uuid.uuid4().hex[:8]}")
    cluster.admin("user", "set", mallory.name, "--display-name", MARKUP)
    name = f"{MARKUP} {mallory.name}"
    folder = mallory.create_folder(name)
    picture = f'<svg xmlns="http://www.w3.org/2000/svg" onload="alert(4)">{SCRIPT}<rect width="9" height="9"/></svg>'
    mallory.put(folder, "picture.svg", picture.encode(), "image/svg+xml")
    mallory.create_folder("..\\..\\outside", folder)
    mallory.api("POST", "shares", {"resource_id": folder, "share_with": [anna.name]})
    page = open_page("/drive/shared")
    expect(row(page, name)).to_contain_text(f"Shared by {MARKUP}")
    row(page, name).dblclick()
    row(page, "picture.svg").dblclick()
    expect(page.get_by_role("dialog")).to_be_visible()
    page.wait_for_load_state("networkidle")
    link = mallory.api("POST", "shares/public", {"resource_id": folder})
    guest = open_page(link["share_link"], user=None)
    with guest.expect_download() as download:
        guest.get_by_role("button", name="Download all").click()
    entries = sorted(zipfile.ZipFile(download.value.path()).namelist())
    assert entries == [f"{name}/", f"{name}/.._.._outside/", f"{name}/picture.svg"]
