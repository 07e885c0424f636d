"""Editing a text together in the page."""

import json
import random
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

import ottype
import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import cluster
from harness.machine import ROOT
from harness.random_edits import random_edit, random_text, steps_of
from harness.waiting import until_done
from web.pages import row, url

TEXT = "document.querySelector('.CodeMirror').CodeMirror.getValue()"


@pytest.fixture
def open_editor(open_page, anna, bob, folder):
    """Opens a file of the test's folder, which Bob may edit too."""
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [bob.name], "permission": "write"})

    def open_editor(file, node=1, network=None, **options):
        page = open_page(f"{url(node)}/drive/folder/{folder}?view={file}", **options)
        if network:
            page.route_web_socket("**/editing?*", network.connect)
            page.reload()
        page.get_by_role("button", name="Edit", exact=True).click()
        expect_saved(page)
        return page

    yield open_editor
    anna.api("DELETE", f"files/{folder}?permanent=true")


class Network:
    """Loses the messages that an editor sends while it is down."""

    is_down = False

    def connect(self, socket):
        server = socket.connect_to_server()
        socket.on_message(lambda message: self.is_down or server.send(message))


def expect_saved(page):
    expect(page.get_by_text("All changes saved")).to_be_visible(timeout=60_000)


def expect_text(page, text):
    def check():
        assert page.evaluate(TEXT) == text

    until_done(check)


def finish(page, user, file):
    """Leaves the editor, and returns the file's content."""
    page.get_by_role("button", name="Done").click()
    expect(page.get_by_role("button", name="Edit", exact=True)).to_be_visible()
    return user.api("GET", f"files/{file}/download").decode()


@pytest.mark.smoke
def test_the_page_transforms_and_composes_as_ottype_does():
    draws, cases, expected = random.Random(1), [], []
    for _ in range(5000):
        text = random_text(draws, draws.randint(0, 14))
        first, second = random_edit(draws, text), random_edit(draws, text)
        edited = ottype.apply(text, first)
        after = random_edit(draws, edited)
        cases.append([text, *map(steps_of, (first, second, after))])
        edits = ottype.transform(first, second, "left"), ottype.transform(first, second, "right"), ottype.compose(first, after)
        expected.append([*map(steps_of, edits), edited, text, edited])
    script = f"""
        import {{ apply, compose, difference, invert, transform }} from "file://{ROOT}/Sources/Protocols/Web/Page/editor/text-edit.js";
        const cases = await new Response(Deno.stdin.readable).json();
        console.log(JSON.stringify(cases.map(([text, first, second, after]) => [
            transform(first, second, true), transform(first, second, false), compose(first, after), apply(first, text),
            apply(invert(first, text), apply(first, text)), apply(difference(text, apply(first, text)), text),
        ])));"""
    results = json.loads(subprocess.check_output([f"{sys.prefix}/bin/deno", "eval", script], input=json.dumps(cases).encode()))
    for case, result, wanted in zip(cases, results, expected, strict=True):
        assert result == wanted, case


@pytest.mark.parametrize("colours", [pytest.param("light", marks=pytest.mark.smoke), "dark"])
def test_two_editors_see_each_other_and_undo_only_their_own_edits(open_editor, anna, bob, folder, colours):
    file = anna.put(folder, "plan.md", "# Plan 😀\n\n".encode())
    hers, his = open_editor(file, color_scheme=colours), open_editor(file, user=bob)
    hers.keyboard.press("Control+End")
    hers.keyboard.insert_text("**Anna**")
    expect_text(his, "# Plan 😀\n\n**Anna**")
    his.keyboard.press("End")
    his.keyboard.type(" B")
    expect(hers.get_by_role("region", name="Preview").get_by_role("heading")).to_have_text("Plan 😀 B")
    expect(hers.locator(".other-cursor")).to_have_attribute("data-name", "bob")
    his.keyboard.press("Shift+ArrowLeft")
    expect(hers.locator(".other-selection")).to_have_text("B")
    assert [found["id"] for found in Axe().run(hers).response["violations"]] == []
    hers.keyboard.press("Control+z")
    expect_text(his, "# Plan 😀 B\n\n")
    hers.keyboard.press("Control+Shift+z")
    assert finish(hers, anna, file) == "# Plan 😀 B\n\n**Anna**"
    expect(his.locator(".other-cursor")).to_have_count(0)


def test_a_new_text_file_opens_in_the_editor_and_overwrites_nothing(open_page, anna, folder):
    anna.put(folder, "Untitled.md", b"old")
    page = open_page(f"/drive/folder/{folder}")
    page.get_by_role("button", name="New", exact=True).click()
    page.get_by_role("menuitem", name="New text file").click()
    page.keyboard.press("Enter")
    expect(page.get_by_text("This name is already in use.")).to_be_visible()
    page.keyboard.type("Notes\n")
    expect_saved(page)
    page.keyboard.type("new")
    file = next(item["file_id"] for item in anna.items(folder) if item["name"] == "Notes.md")
    assert finish(page, anna, file) == "new"


@pytest.mark.parametrize("text, added", [("\ufeffa\r\nb\nc\rd", "\nx\ny"), ("a\r\nb", "\r\nx\r\ny")])
def test_untouched_bytes_stay(open_editor, anna, folder, text, added):
    file = anna.put(folder, "a.txt", text.encode())
    page = open_editor(file)
    page.keyboard.press("Control+End")
    page.keyboard.press("Enter")
    page.keyboard.insert_text("x\ny")
    assert finish(page, anna, file) == text + added


def test_a_long_paste_and_saves_from_outside_arrive(open_editor, anna, folder):
    file, long = anna.put(folder, "a.txt", b"end"), ("😀 word " * 100 + "\n") * 100
    page = open_editor(file)
    for text in "other\n" * 12_000, "the end":
        anna.put(folder, "a.txt", text.encode())
        expect_text(page, text)
    page.keyboard.press("Control+Home")
    page.keyboard.insert_text(long)
    expect_text(page, long + "the end")
    expect_saved(page)
    assert finish(page, anna, file) == long + "the end"


def test_unsent_text_survives_a_reload(open_editor, anna, folder):
    file, network = anna.put(folder, "a.txt", b"one\n"), Network()
    page = open_editor(file, network=network)
    page.keyboard.type("1")
    expect_saved(page)
    network.is_down = True
    page.keyboard.type("23")
    other = open_editor(file)
    other.keyboard.press("Control+End")
    page.reload()
    other.keyboard.type("two")
    network.is_down = False
    page.get_by_role("button", name="Edit", exact=True).click()
    expect_text(other, "123one\ntwo")
    expect_text(page, "123one\ntwo")


@pytest.mark.parametrize("cause", ["revoked", "replaced"])
def test_text_that_cannot_be_sent_is_offered_as_a_file(open_editor, anna, bob, folder, cause):
    file, network = anna.put(folder, "a.txt", b"one"), Network()
    page = open_editor(file, network=network, user=bob)
    network.is_down = True
    page.keyboard.type("my ")
    if cause == "revoked":
        anna.api("DELETE", f"files/{file}")
    else:
        anna.put(folder, "a.txt", b"other\n" * 12_000)
    with page.expect_download() as download:
        page.get_by_role("button", name="Download my text").click()
    assert download.value.path().read_text() == "my one"
    page.get_by_role("button", name="Discard my changes").click()
    expect_text(page, "one" if cause == "revoked" else "other\n" * 12_000)


def test_a_viewer_follows_and_cannot_type(open_editor, open_page, anna, bob, folder):
    inner = anna.create_folder("Read only", folder)
    anna.api("POST", "shares", {"resource_id": inner, "share_with": [bob.name], "permission": "read"})
    file = anna.put(inner, "a.txt", b"one")
    # The file opens before the page knows Bob's role.
    page, held = open_page(user=bob, service_workers="block"), []
    page.route(f"**/api/v1/files/{inner}", lambda route: held.append(route))
    page.goto(f"{url()}/drive/folder/{inner}")
    page.get_by_text("a.txt").dblclick()
    expect(page.locator("pre.text")).to_have_text("one")
    page.unroute_all()  # This also releases the held requests.
    page.get_by_role("button", name="Follow live").click()
    expect(page.get_by_role("dialog").get_by_text("View only")).to_be_visible()
    page.keyboard.type("no")
    open_editor(file).keyboard.type("some")
    expect_text(page, "someone")


def test_three_browsers_type_while_the_leader_is_killed(open_editor, anna, folder):
    file = anna.put(folder, "a.txt", b"\n\n")
    pages = [open_editor(file, node) for node in (1, 2, 3)]
    lines = [" ".join(f"{letter}{number}" for number in range(30)) for letter in "abc"]
    for place, page in enumerate(pages):
        for _ in range(place):
            page.keyboard.press("ArrowDown")
    groups = json.loads(cluster.admin("raft", "list", "--json"))
    leader = str(next(group["leader"] for group in groups if group["group"] == 1))
    with ThreadPoolExecutor() as threads:
        for count, keys in enumerate(zip(*lines)):
            if count == 20:
                killing = threads.submit(cluster.run, "kill", leader)
            for page, key in zip(pages, keys):
                page.keyboard.type(key, delay=10)
    killing.result()
    cluster.run("restart", leader)
    for page in pages:
        expect_saved(page)
    for page in pages:
        expect_text(page, "\n".join(lines))
    assert finish(pages[0], anna, file) == "\n".join(lines)


def test_a_draft_that_the_browser_cannot_store_is_offered_for_download(open_editor, anna, folder):
    network = Network()
    page = open_editor(anna.put(folder, "plan.txt", b"plan"), network=network)
    page.evaluate("""() => {
        const { put } = IDBObjectStore.prototype;
        IDBObjectStore.prototype.put = function (row) {
            const request = put.call(this, row);
            request.addEventListener("success", () => this.transaction.abort());
            return request;
        };
    }""")
    network.is_down = True
    page.keyboard.type("my ")
    page.get_by_role("button", name="Done").click()
    expect(page.locator(".toast")).to_contain_text("couldn't be saved")
    with page.expect_download() as download:
        page.get_by_role("button", name="Download my text").click()
    assert download.value.path().read_text() == "my plan"


def test_a_guest_keeps_line_ends_and_the_byte_order_mark(open_page, anna, folder):
    file = anna.put(folder, "plan.txt", "\ufeffb\r\nc\r\n".encode())
    link = anna.api("POST", "shares/public", {"resource_id": folder, "permission": "write"})
    page = open_page(link["share_link"], user=None)
    row(page, "plan.txt").dblclick()
    page.get_by_role("button", name="Edit").click()
    page.keyboard.type("a\n")
    page.keyboard.press("Control+s")
    expect(page.get_by_role("button", name="Edit")).to_be_visible()
    assert anna.api("GET", f"files/{file}/download") == "\ufeffa\r\nb\r\nc\r\n".encode()
