"""The page's side of office editing."""

import pytest
from playwright.sync_api import expect

from harness.cluster import cluster
from harness.documents import docx, words
from harness.machine import needs
from harness.office import Document, office_editor
from harness.waiting import eventually
from web.pages import expect_sound, row, url
from web.test_journeys import put_samples


@pytest.fixture
def editor(open_page):
    with office_editor(cluster) as editor:
        page = open_page()
        eventually(lambda: editor.url in page.request.get(url()).headers["content-security-policy"])
        yield editor


def opened(page, editor, user, file):
    """The document that the frame has got."""
    expect(page.frame_locator("iframe").get_by_role("heading", name="Editor")).to_be_visible()
    path, form = editor.opened[-1]
    assert file in path and form.keys() == {"access_token", "access_token_ttl"}
    document = Document(user, file)
    document.token = form["access_token"]
    return document


@pytest.mark.parametrize("width", [390, 1360])
def test_a_new_spreadsheet_opens_in_the_editor(open_page, editor, anna, folder, width):
    page = open_page(f"/drive/folder/{folder}", viewport={"width": width, "height": 800})
    eventually(lambda: page.evaluate("performance.getEntriesByType('resource').some(({name}) => name.endsWith('/office'))"))
    page.get_by_role("button", name="New", exact=True).click()
    page.get_by_role("menuitem", name="New spreadsheet").click()
    page.get_by_role("textbox", name="Name").fill("Budget 2.0")
    page.keyboard.press("Enter")
    [file] = eventually(lambda: list(anna.items(folder)))
    assert file["name"] == "Budget 2.0.xlsx"
    assert opened(page, editor, anna, file["id"]).save(b"sheet").status == 200
    expect_sound(page, "office")
    page.frame_locator("iframe").get_by_role("button", name="Close document").click()
    expect(page.get_by_role("button", name="Edit")).to_be_visible()


@pytest.mark.parametrize("permission, button", [("write", "Edit"), ("read", "Open in editor")])
def test_a_guest_gets_the_editor_with_the_rights_of_the_link(open_page, editor, anna, folder, permission, button):
    file = anna.put(folder, "Plan.docx", docx(words("Plan")), "application/octet-stream")
    link = anna.api("POST", "shares/public", {"resource_id": file, "permission": permission})
    page = open_page(f"/s/{link['short_code']}", user=None)
    page.get_by_role("button", name="Preview").click()
    page.get_by_role("button", name=button).click()
    info = opened(page, editor, anna, file).info()
    assert (info["IsAnonymousUser"], info["UserCanWrite"]) == (True, permission == "write")
    page.get_by_role("button", name="Done").click()
    expect(page.locator("iframe")).to_have_count(0)


@needs("soffice", "pdftoppm")
def test_the_preview_works_while_the_editor_is_down(open_page, editor, anna, folder):
    put_samples(anna, folder, "text1/a-text.docx")
    editor.__exit__()
    eventually(lambda: not anna.api("GET", "office")["edit"])
    page = open_page(f"/drive/folder/{folder}")
    row(page, "a-text.docx").dblclick()
    expect(page.locator(".page img")).to_be_visible()
    expect(page.get_by_role("button", name="Edit")).to_have_count(0)
