"""An open page survives an upgrade, a drained node and a revoked session."""

import shutil
import uuid

import pytest
from playwright.sync_api import expect

from harness.cluster import PORT, User, cluster
from harness.machine import ROOT
from web.pages import drop, row, url, wait_until_cached


@pytest.fixture
def upgrade(tmp_path):
    """Returns a function that restarts the first node with a release in which every script is different."""
    release = shutil.copytree(f"{ROOT}/Sources/Protocols/Web/Page", tmp_path / "release")
    for script in release.rglob("*.js"):
        script.write_text(script.read_text() + "globalThis.isNewRelease = true;\n")
    yield lambda: cluster.run("restart", "1", CAIRN_WEB=str(release))
    cluster.run("restart", "1")


def test_a_page_survives_an_upgrade_and_offers_a_reload(open_page, anna, folder, upgrade, tmp_path):
    anna.put(folder, "before.txt", b"old text")
    # The service worker would put all scripts into the browser's cache.
    page = open_page(f"/drive/folder/{folder}", service_workers="block")
    expect(row(page, "before.txt")).to_be_visible()
    page.wait_for_load_state("networkidle")
    upgrade()
    expect(page.locator(".offline")).to_contain_text("Cairn was updated")

    anna.put(folder, "after.txt", b"x")
    row(page, "after.txt").click()
    page.keyboard.press("F2")
    page.keyboard.type("renamed\n")
    row(page, "before.txt").dblclick()
    expect(page.get_by_text("Couldn't open this file. Cairn was updated.")).to_be_visible()
    (tmp_path / "dropped.txt").write_text("x")
    drop(page, [tmp_path / "dropped.txt"])
    expect(page.get_by_text("Nothing was uploaded. Cairn was updated.")).to_be_visible()
    assert anna.names(folder) == ["before.txt", "renamed.txt"]

    with page.expect_navigation():
        page.locator(".offline").get_by_role("button", name="Reload").click()
    row(page, "before.txt").dblclick()
    expect(page.get_by_text("old text")).to_be_visible()
    assert page.evaluate("globalThis.isNewRelease")
    expect(page.locator(".offline")).to_be_hidden()


def test_a_page_on_a_drained_node_leads_to_the_others(open_page, anna, folder):
    anna.put(folder, "known.txt", b"x")
    cluster.run("up", "4")
    try:
        page = open_page(f"{url(4)}/drive/folder/{folder}")
        wait_until_cached(page, f"folders/{folder}/contents")
        cluster.admin("node", "drain", "node-4", "--detach")
        note = page.locator(".offline")
        expect(note).to_contain_text("This server is out of service.", timeout=120_000)
        page.reload()
        expect(row(page, "known.txt")).to_be_visible()
        elsewhere = note.get_by_role("link", name=f"127.0.0.1:{PORT + 10}").get_attribute("href")
        expect(row(open_page(elsewhere), "known.txt")).to_be_visible()
        newcomer = open_page(f"{url(4)}/drive/folder/{folder}")
        expect(newcomer.locator(".offline")).to_contain_text("This server is out of service.")

        anna.put(folder, "meanwhile.txt", b"x")
        cluster.admin("node", "undrain", "node-4")
        for one in (page, newcomer):
            expect(row(one, "meanwhile.txt")).to_be_visible(timeout=60_000)
            expect(one.get_by_role("button", name="anna")).to_be_visible()
    finally:
        cluster.run("remove", "4")


def test_a_page_whose_session_was_revoked_asks_for_a_login_and_continues(open_page):
    user = User(f"revoked-{uuid.uuid4().hex[:8]}")
    page = open_page(user=user)
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    page.wait_for_load_state("networkidle")
    page.evaluate("""() => new Promise((resolve) => {
        const socket = new WebSocket("/api/v1/events");
        socket.onopen = () => resolve();
        globalThis.firstEvent = new Promise((tell) => socket.onmessage = socket.onclose = ({ type }) => tell(type));
    })""")
    session = next(token for token in user.api("GET", "me/tokens")["items"] if token["name"] == "tests")
    user.api("DELETE", f"me/tokens/{session['token_id']}")
    user.put("root", "secret.txt", b"x")
    assert page.evaluate("firstEvent") == "close"
    page.get_by_label("Password").fill(user.password)
    assert "secret.txt" not in page.content()
    page.get_by_label("Username").fill(user.name)
    page.keyboard.press("Enter")
    expect(row(page, "secret.txt")).to_be_visible()


def test_a_socket_on_another_drive_gets_events_only_for_shared_items(open_page, anna, bob, folder):
    shared = anna.create_folder("Shared", folder)
    anna.api("POST", "shares", {"resource_id": shared, "share_with": [bob.name]})
    page = open_page(user=bob)
    page.evaluate("""(drive) => new Promise((resolve) => {
        const socket = new WebSocket(`/api/v1/events?drive=${drive}`);
        socket.onopen = () => resolve();
        globalThis.messageCount = 0;
        globalThis.firstMessage = new Promise((tell) => socket.onmessage = () => tell(++messageCount));
    })""", shared.split("-")[0])
    anna.put(folder, "private.txt", b"x")
    page.wait_for_timeout(500)
    assert page.evaluate("messageCount") == 0
    anna.put(shared, "shared.txt", b"x")
    assert page.evaluate("Promise.race([firstMessage, new Promise((end) => setTimeout(end, 15000))])") == 1


def test_a_browser_at_an_unknown_address_gets_a_page_and_programs_get_json(open_page):
    page = open_page()
    for path in "/nothing", "/drives", "/drive/nothing", "/s/", "/web/nothing.js":
        assert page.goto(url() + path).status == 404
        expect(page.get_by_role("heading", name="Page not found")).to_be_visible()
        assert page.request.get(url() + path).json()["error"]["code"] == "not_found"
    for path in "/api/v1/nothing", "/api/v2/me":
        assert page.request.get(url() + path, headers={"Accept": "text/html"}).json()["error"]["code"] == "not_found"
    page.get_by_role("link", name="Go to your files").click()
    expect(page.get_by_role("heading", name="Files")).to_be_visible()
