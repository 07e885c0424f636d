"""The page speaks the user's language, and has room for longer texts."""

import json
import math
import re
import subprocess
import sys
import uuid
from pathlib import Path

import pytest
from playwright.sync_api import expect

from web.pages import expect_sound, row, url


@pytest.mark.smoke
def test_the_page_follows_the_browser_and_then_the_setting(open_page, anna, folder):
    anna.put(folder, "Bericht.txt", b"x" * 1234)
    anna.put(anna.create_folder("Akten", folder), "Brief.txt", b"x")
    page = open_page(f"/drive/folder/{folder}", locale="de-AT")
    expect(page.locator("html")).to_have_attribute("lang", "de")
    expect(page.locator(".count")).to_have_text("2 Elemente")
    expect(row(page, "Akten").locator(".size")).to_have_text("1 Element")
    expect(row(page, "Bericht.txt").locator(".size")).to_have_text("1,2 kB")
    page.keyboard.press("Alt+n")
    page.get_by_label("Name", exact=True).fill("Akten")
    page.get_by_role("button", name="Erstellen").click()
    expect(page.get_by_text("Dieser Name wird bereits verwendet.")).to_be_visible()

    page.goto(f"{url()}/drive/settings")
    expect(page.get_by_text("noch nicht von Muttersprachlern geprüft")).to_be_visible()
    page.get_by_label("Sprache dieser Seite").select_option("Français")
    expect(page.get_by_role("heading", level=1)).to_have_text("Paramètres")
    page.get_by_label("Langue de cette page").select_option("English")
    expect(page.get_by_role("heading", level=1)).to_have_text("Settings")


def test_what_is_not_translated_is_english(open_page, folder):
    # The service worker would hide requests from the routes.
    page = open_page(f"/drive/folder/{folder}", locale="es", service_workers="block")
    expect(page.get_by_text("Esta carpeta está vacía")).to_be_visible()
    page.route("**/languages/es.json", lambda route: route.fulfill(json={"New": "Nuevo"}))
    page.reload()
    expect(page.get_by_role("button", name="Nuevo")).to_be_visible()
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    page.route("**/languages/es.json", lambda route: route.abort())
    page.reload()
    expect(page.get_by_role("button", name="New", exact=True)).to_be_visible()
    expect(page.locator("html")).to_have_attribute("lang", "en")


ACCENTED = str.maketrans("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ",
                         "áƀçďéƒğĥíĵķĺɱñóþɋŕšţúʋŵχýžÁƁÇĎÉƑĞĤÍĴĶĹΜÑÓÞɊŔŠŢÚƲŴΧÝŽ")


def pseudo(text):
    """Makes each word 40 % longer, and leaves no ASCII letter outside of placeholders."""
    def stretch(word):
        return word[0] if word[0].startswith("{") else (word[0] * 2)[:math.floor(len(word[0]) * 1.4 + 0.5)].translate(ACCENTED)

    return re.sub(r"\{\w+\}|[A-Za-z]+", stretch, text)


@pytest.fixture(scope="module")
def catalogue():
    command = [f"{sys.prefix}/bin/deno", "run", "--allow-read", Path(__file__).with_name("check-languages.js"), "--list"]
    return {key: pseudo(text) if isinstance(text, str) else {form: pseudo(one) for form, one in text.items()}
            for key, text in json.loads(subprocess.check_output(command)).items()}


TEXTS = """() => [...document.body.querySelectorAll("*")].filter((one) => !one.matches("noscript, code"))
    .flatMap((one) => [one.ariaLabel, one.title, one.placeholder, ...[...one.childNodes].map((node) => node.data)])
    .join(" ")"""
# `expect_sound` accepts an ellipsis, which is fine for a file's name but not for the page's own words.
CLIPPED = """() => [...document.querySelectorAll(":is(button, a, .menu) :not(.visually-hidden), button, dt, th, h1, h2")]
    .filter((one) => one.clientWidth > 1 && one.scrollWidth > one.clientWidth + 1 && /^[^a-z]*[á-ž][^a-z]*$/.test(one.textContent))
    .map((one) => one.outerHTML.slice(0, 200))"""
# Names of products and keys, examples in fields, and the German dates that come with the pseudo-language.
UNTRANSLATED = set("""
    cairn english deutsch espa ol fran ais alt ms md txt markdown anna team design domain group
    januar februar rz april mai juni juli august september oktober november dezember
    jan feb apr aug sept okt nov dez um mo di mi do fr sa so""".split())


def words_of(value):
    if isinstance(value, (dict, list)):
        return set().union(*map(words_of, value.values() if isinstance(value, dict) else value))
    return set(re.findall("[a-z]{2,}", value.lower())) if isinstance(value, str) else set()


class Tour:
    """A page in the pseudo-language. The only English on it may be what the server has sent."""

    def __init__(self, open_page, catalogue, width, user):
        self.requests, self.known = [], set(UNTRANSLATED)
        self.page = open_page(user=user, locale="de", service_workers="block", has_touch=width < 720,
                              viewport={"width": width, "height": 800})
        self.page.route("**/languages/de.json", lambda route: route.fulfill(json=catalogue))
        self.page.on("requestfinished", self.record)

    def visit(self, path):
        self.page.goto("about:blank")
        self.requests.clear()
        self.page.goto(path if path.startswith("https:") else url() + path)

    def record(self, request):
        if "/api/" in request.url and "openapi" not in request.url:
            self.requests.append(request)

    def click(self, name, role="button"):
        self.page.get_by_role(role, name=pseudo(name), exact=True).last.click()

    def check(self, name, selector):
        expect(self.page.locator(selector).first).to_be_visible()
        self.page.wait_for_load_state("networkidle")
        words = words_of(self.page.evaluate(TEXTS))
        while self.requests:
            response = self.requests.pop().response()
            if response.headers.get("content-type", "").startswith("application/json"):
                self.known |= words_of(response.json())
        expect_sound(self.page, f"pseudo-{name}")
        assert words - self.known == set(), name
        assert self.page.evaluate(CLIPPED) == [], name

    def close(self, name, selector):
        self.check(name, selector)
        self.page.keyboard.press("Escape")


@pytest.fixture(params=[390, 1360])
def tour(request, open_page, catalogue, anna):
    return lambda user=anna: Tour(open_page, catalogue, request.param, user)


def test_longer_texts_fit_the_files_and_their_dialogs(tour, anna, bob, folder, tmp_path):
    file = anna.put(folder, "notes.md", b"# 1")
    anna.create_folder("inner", folder)
    anna.api("POST", f"files/{file}/comments", {"text": "1"})
    anna.api("POST", "shares", {"resource_id": file, "share_with": [bob.name]})
    anna.api("POST", "shares/public", {"resource_id": file, "password": "secret"})
    tour = tour()
    page = tour.page

    def choose(command):
        row(page, "notes.md").hover()
        row(page, "notes.md").locator(".more-button").click()
        tour.click(command, "menuitem")

    tour.visit(f"/drive/folder/{folder}")
    tour.check("list", "[data-index]")
    tour.click("New")
    tour.check("new", ".menu")
    tour.click("New folder", "menuitem")
    tour.close("new-folder", "dialog .field")
    page.keyboard.press("?")
    tour.close("shortcuts", ".shortcuts")
    row(page, "notes.md").click(button="right")
    tour.close("menu", ".menu")
    tour.check("selection", ".selected-count")
    choose("Move to…")
    tour.close("move", ".option")
    choose("Share")
    tour.check("share", ".sharing .access .icon")
    tour.click("New public link")
    tour.close("link", ".link-form")
    choose("Open")
    tour.check("viewer", ".markdown")
    tour.click("Edit")
    tour.check("editor", ".CodeMirror")
    tour.click("Done")
    tour.visit(f"/drive/folder/{folder}")
    choose("Details")
    tour.check("details", ".properties")
    tour.visit(f"/drive/folder/{folder}")
    tour.click("New")
    (tmp_path / "notes.md").write_text("# 22")
    with page.expect_file_chooser() as chooser:
        tour.click("Upload files", "menuitem")
    chooser.value.set_files(tmp_path / "notes.md")
    tour.check("conflict", ".choices")
    page.locator(".choice").first.click()
    tour.check("uploads", ".upload.complete")


def test_longer_texts_fit_the_other_screens(tour, anna, bob, folder):
    anna.put(folder, "notes.md", b"1")
    shared = bob.create_folder(f"shared {uuid.uuid4().hex[:8]}")
    bob.api("POST", "shares", {"resource_id": shared, "share_with": [anna.name]})
    tour = tour()
    for path, selector in {
        "search?q=notes": ".filters select", "shared": "[data-index]", "starred": ".message h2, [data-index]",
        "trash": ".message h2, [data-index]", "teams": ".panel p", "notifications": ".panel li", "storage": ".cards",
        "admin": ".status-banner", "admin/people": ".table button", "admin/sharing": ".panel h2",
        "admin/login": ".panel h2", "admin/backups": ".cards", "admin/usage": ".panel h2",
        "admin/settings": ".panel-list li", "admin/system": ".table", "settings": ".badge:visible",
    }.items():
        tour.visit(f"/drive/{path}")
        tour.check(re.sub(r"\W", "-", path), selector)
    tour.click("Connect a device")
    tour.check("connect", "dialog .choices")


def test_longer_texts_fit_the_pages_of_guests(tour, anna, folder):
    file = anna.put(folder, "notes.md", b"1")
    tour = tour(None)
    tour.visit("/drive")
    tour.check("login", "[type=password]")
    for name, link, selector in [
        ("guest-folder", {"resource_id": folder}, "[data-index]"),
        ("guest-file", {"resource_id": file}, ".shared-file"),
        ("guest-password", {"resource_id": folder, "password": "secret"}, "[type=password]"),
        ("guest-upload", {"resource_id": folder, "permission": "upload"}, ".shared-file"),
    ]:
        tour.visit(anna.api("POST", "shares/public", link)["share_link"])
        tour.check(name, selector)
