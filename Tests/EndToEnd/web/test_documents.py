"""Files are found by their content, and the viewer shows all pages of a document."""

import io
import re
import uuid
import zipfile

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.machine import needs, require
from harness.waiting import eventually
from web.pages import names, row

MARKUP = "<img src=x onerror=alert(1)>"


def pdf(pages):
    """Returns a PDF. Each page is a list of lines."""
    objects = [
        "<< /Type /Catalog /Pages 2 0 R >>",
        f"<< /Type /Pages /Count {len(pages)} /Kids [{' '.join(f'{4 + 2 * n} 0 R' for n in range(len(pages)))}] >>",
        "<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica >>",
    ]
    for lines in pages:
        shown = " ".join("(" + re.sub(r"[()]", r"\\\g<0>", line) + ") '" for line in lines)
        stream = f"BT /F 12 Tf 18 TL 72 740 Td {shown} ET"
        objects.append("<< /Type /Page /Parent 2 0 R /MediaBox [0 0 612 792] /Resources << /Font << /F 3 0 R >> >> "
                       f"/Contents {len(objects) + 2} 0 R >>")
        objects.append(f"<< /Length {len(stream)} >>\nstream\n{stream}\nendstream")
    text, table = "%PDF-1.4\n", f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{content}\nendobj\n"
    return f"{text}{table}trailer\n<< /Size {len(objects) + 1} /Root 1 0 R >>\nstartxref\n{len(text)}\n%%EOF\n".encode()


@pytest.fixture
def word():
    """A word that no other test uses."""
    return "w" + uuid.uuid4().hex[:10]


@pytest.fixture
def report(anna, folder, word):
    """A PDF of 40 pages. The word is near the bottom of page 17."""
    pages = [[f"This is sheet {number}.", "It has two lines."] for number in range(1, 41)]
    pages[16] += ["Nothing here."] * 30 + [f"The {word} is here. {MARKUP}"]
    require("bwrap", "pdftotext", "vipsthumbnail")
    return anna.put(folder, "report.pdf", pdf(pages), "application/pdf")


def sheet(page, number):
    return page.get_by_role("group", name=f"Page {number}", exact=True)


def expect_picture(page, number):
    expect(sheet(page, number).locator("img")).to_have_js_property("naturalHeight", 1600)


def highlighted(page):
    return set(page.evaluate("[...CSS.highlights.get('match') ?? []].map(String)"))


@pytest.mark.smoke
def test_a_word_in_a_pdf_is_found_and_opens_at_its_page(open_page, report, word):
    page, requested = open_page(), set()
    page.on("request", lambda request: requested.update(map(int, re.findall(r"/pages/(\d+)", request.url))))
    page.get_by_role("searchbox").fill(word)
    hit = row(page, "report.pdf")
    expect(hit.locator("mark")).to_have_text(word)
    expect(hit).to_contain_text("Page 17")
    expect(hit).to_contain_text(MARKUP)
    hit.dblclick()
    expect_picture(page, 17)
    expect(sheet(page, 17).locator(".text-layer").get_by_text(word)).to_be_in_viewport()
    expect(page.get_by_role("textbox", name="Page")).to_have_value("17")
    assert highlighted(page) == {word}
    assert requested <= {16, 17, 18, 19}
    page.reload()
    expect_picture(page, 17)


@needs("bwrap", "soffice")
def test_a_word_in_a_text_document_opens_at_its_page(open_page, anna, folder, word):
    # The file has no page breaks. Only the layout puts the word on a later page.
    lines = [f"Line {number}" for number in range(200)] + [f"The {word} is here."] + ["More lines"] * 100
    kind, space = "application/vnd.oasis.opendocument.text", "urn:oasis:names:tc:opendocument:xmlns:"
    odt = io.BytesIO()
    with zipfile.ZipFile(odt, "w") as archive:
        archive.writestr("mimetype", kind)
        archive.writestr("META-INF/manifest.xml", (
            f'<m:manifest xmlns:m="{space}manifest:1.0"><m:file-entry m:full-path="/" m:media-type="{kind}"/>'
            '<m:file-entry m:full-path="content.xml" m:media-type="text/xml"/></m:manifest>'))
        archive.writestr("content.xml", (
            f'<o:document-content xmlns:o="{space}office:1.0" xmlns:t="{space}text:1.0"><o:body><o:text>'
            + "".join(f"<t:p>{line}</t:p>" for line in lines) + "</o:text></o:body></o:document-content>"))
    anna.put(folder, "letter.odt", odt.getvalue(), kind)
    page = open_page(f"/drive/search?q={word}")
    expect(row(page, "letter.odt").locator("mark")).to_have_text(word)
    row(page, "letter.odt").dblclick()
    expect(page.locator(".text-layer").get_by_text(word)).to_be_in_viewport(timeout=120_000)
    assert int(page.get_by_role("textbox", name="Page").input_value()) > 2


def test_pages_are_reached_by_keyboard_and_their_text_can_be_copied(open_page, folder, report):
    page = open_page(f"/drive/folder/{folder}")
    row(page, "report.pdf").dblclick()
    expect_picture(page, 1)
    first, last = (sheet(page, 1).locator(".text-layer").get_by_text(text).bounding_box() for text in ("This", "lines."))
    page.mouse.move(first["x"] + 1, first["y"] + 8)
    page.mouse.down()
    page.mouse.move(last["x"] + last["width"] - 1, last["y"] + 8, steps=3)
    page.mouse.up()
    assert page.evaluate("String(getSelection())") == "This is sheet 1.\nIt has two lines."

    number = page.get_by_role("textbox", name="Page")
    page.keyboard.press("End")
    expect_picture(page, 40)
    expect(number).to_have_value("40")
    page.keyboard.press("Tab")
    page.keyboard.type("23\n")
    expect_picture(page, 23)
    page.get_by_role("button", name="Text only").click()
    expect(sheet(page, 23).locator(".page-text")).to_be_in_viewport()
    expect(sheet(page, 23).locator("img")).to_be_hidden()


@pytest.mark.parametrize("is_folder", [False, True], ids=["file", "folder"])
def test_a_guest_reads_all_pages(open_page, anna, folder, report, is_folder):
    link = anna.api("POST", "shares/public", {"resource_id": folder if is_folder else report, "password": "secret"})
    page = open_page(link["share_link"], user=None)
    page.get_by_label("Password").fill("secret")
    page.keyboard.press("Enter")
    row(page, "report.pdf").dblclick() if is_folder else page.get_by_role("button", name="Preview").click()
    expect_picture(page, 1)
    page.keyboard.press("End")
    expect_picture(page, 40)
    expect(sheet(page, 40)).to_contain_text("This is sheet 40.")


def test_a_page_that_failed_can_be_loaded_again(open_page, folder, report):
    page = open_page(f"/drive/folder/{folder}", service_workers="block")
    picture = re.compile(r"/pages/1\?")
    page.route(picture, lambda route: route.fulfill(status=503))
    row(page, "report.pdf").dblclick()
    expect(sheet(page, 1)).to_contain_text("Couldn't load this page.")
    page.unroute(picture)
    page.get_by_role("button", name="Try again").click()
    expect_picture(page, 1)


@needs("bwrap", "pdftotext")
def test_a_damaged_pdf_says_why_it_has_no_preview_and_cannot_be_searched(open_page, anna, folder):
    file = anna.put(folder, "broken.pdf", b"%PDF-1.4 and nothing else", "application/pdf")
    page = open_page(f"/drive/folder/{folder}")
    row(page, "broken.pdf").dblclick()
    expect(page.locator(".viewer-none")).to_contain_text("damaged")
    page.keyboard.press("Escape")
    eventually(lambda: anna.api("GET", f"files/{file}")["text"]["state"] != "pending")
    page.get_by_role("button", name="Details").click()
    expect(page.locator(".properties")).to_contain_text("damaged")


def test_a_click_applies_a_suggested_tag_and_another_removes_it(open_page, anna, folder):
    file = anna.put(folder, "lease.txt", b"The lease ends in March.")
    anna.api("PATCH", f"files/{file}", {"tags": ["2027"]})
    page = open_page(f"/drive/folder/{folder}")
    # Tests/EndToEnd/search covers the suggestions themselves. The service worker would bypass a route of the page.
    page.context.route("**/suggested-tags", lambda route: route.fulfill(json={"tags": ["housing", MARKUP]}))
    row(page, "lease.txt").click()
    page.get_by_role("button", name="Details").click()
    page.get_by_role("button", name="Add tag housing").click()
    expect(page.locator(".tag")).to_have_text(["2027", "housing", MARKUP])
    page.get_by_role("button", name="Remove tag 2027").click()
    expect(page.locator(".tag:not(.suggested)")).to_have_text(["housing"])
    assert anna.api("GET", f"files/{file}")["tags"] == ["housing"]


def test_a_text_opens_at_its_match(open_page, anna, folder, word):
    anna.put(folder, "long.txt", ("filler\n" * 500 + f"😀 {word.upper()} at last").encode())
    page = open_page(f"/drive/search?q={word}")
    expect(row(page, "long.txt").locator("mark")).to_have_text(word.upper())
    row(page, "long.txt").dblclick()
    expect(page.locator("pre.text")).to_be_visible()
    assert highlighted(page) == {word.upper()}
    assert page.locator(".viewer-stage").evaluate("stage => stage.scrollTop") > 5000


def test_filters_count_the_results_and_survive_a_reload(open_page, anna, folder, report, word):
    anna.put(folder, "a.txt", word.encode())
    anna.put(folder, f"{word}.txt", b"Only the name matches.")
    page = open_page(f"/drive/search?q={word}")
    expect(page.locator(".grid [data-index]")).to_have_count(3)
    assert names(page)[0] == f"{word}.txt"
    expect(page.get_by_label("Owner")).to_contain_text("anna (3)")
    expect(page.get_by_label("Type")).to_contain_text("Text (2)")
    page.get_by_label("Type").select_option("PDFs (1)")
    expect(page.locator(".grid .label")).to_have_text(["report.pdf"])
    page.get_by_label("Modified").select_option(index=5)  # the year
    page.reload()
    expect(page.locator(".filters option:checked")).to_have_text(["Anywhere", "PDFs (1)", "Any owner", re.compile(r"\d{4} \(1\)")])
    page.get_by_label("Type").select_option("Any type")
    expect(page.locator(".grid [data-index]")).to_have_count(3)


def test_incomplete_results_say_so_and_complete_themselves(open_page, anna, folder, word):
    anna.put(folder, f"{word}.txt", b"")
    page = open_page(service_workers="block")
    answer = {"results": [], "pending": 2, "partial": ["index_unavailable"]}
    page.route("**/api/v1/search?*", lambda route: route.fulfill(json=route.fetch().json() | answer))
    page.get_by_role("searchbox").fill(word)
    notice = page.locator(".search-notice")
    expect(notice).to_have_text("The content of some files couldn't be searched right now. Some files are still being indexed.")
    answer = {"pending": 0, "partial": []}
    expect(row(page, f"{word}.txt")).to_be_visible()
    expect(notice).to_be_empty()


@pytest.mark.parametrize("colours, width", [("light", 1000), ("dark", 320)])
def test_axe_finds_nothing_in_results_and_pages(open_page, report, word, colours, width):
    page = open_page(f"/drive/search?q={word}", color_scheme=colours, viewport={"width": width, "height": 600})

    def check():
        violations = Axe().run(page).response["violations"]
        assert [(found["id"], found["nodes"][0]["html"][:200]) for found in violations] == []

    expect(page.locator("mark")).to_be_in_viewport(timeout=60_000)
    check()
    row(page, "report.pdf").dblclick()
    expect_picture(page, 17)
    check()
