"""Access requests and the administration page."""

import uuid

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User, cluster
from web.pages import row


def new_user():
    return User(f"p{uuid.uuid4().hex[:8]}")


def test_access_is_requested_and_granted_without_leaving_the_page(open_page):
    owner, other = new_user(), new_user()
    name = "<img src=x onerror=alert(1)>"
    folder = owner.create_folder(name)
    owner.put(folder, "plan.txt", b"x")
    owners = open_page(user=owner)
    owners.wait_for_load_state("networkidle")
    others = open_page(f"/drive/folder/{folder}", user=other)
    others.get_by_role("button", name="Request access").click()
    expect(others.get_by_text("Request sent.")).to_be_visible()

    owners.get_by_role("link", name="Notifications 1 new").click()
    expect(owners.get_by_text(f"{other.name} requested access to {name}")).to_be_visible()
    assert Axe().run(owners).response["violations"] == []
    owners.get_by_role("button", name="Share as viewer").press("Enter")
    expect(owners.get_by_text(f"Shared. {other.name} can view.")).to_be_focused()
    expect(owners.get_by_role("link", name="Notifications", exact=True)).to_be_visible()

    others.get_by_role("link", name="Files", exact=True).click()
    others.get_by_role("link", name="Notifications 1 new").click()
    others.get_by_role("button", name=name).click()
    expect(row(others, "plan.txt")).to_be_visible()


@pytest.mark.smoke
def test_an_administrator_sets_groups_and_quotas_and_removes_links(open_page, anna, folder):
    user = new_user()
    group = f"team-{user.name}"
    file = user.put("root", f"{user.name}.txt", b"x" * 2000)
    link = user.api("POST", "shares/public", {"resource_id": file})["share_link"]
    page = open_page("/drive/admin/people")
    page.get_by_role("button", name="Add group").press("Enter")
    page.keyboard.type(f"{group}\n")
    expect(page.get_by_text(f"group:{group}")).to_be_visible()
    change = page.get_by_role("button", name=f"Edit {user.name}")
    change.press("Enter")
    page.keyboard.type("2.5")
    page.get_by_label(f"Member of {group}").press("Space")
    assert Axe().run(page).response["violations"] == []
    page.get_by_role("button", name="Save").press("Enter")
    account = page.get_by_role("row").filter(has=change)
    expect(account).to_contain_text(f"of 2.5 GB{group}")
    expect(change).to_be_focused()

    anna.api("POST", "shares", {"resource_id": folder, "share_with": [f"group:{group}"]})
    assert user.names(folder) == []

    page.get_by_role("link", name="Sharing").click()
    remove = page.get_by_role("button", name=f"Remove the link to “{user.name}.txt”")
    remove.click()
    page.get_by_role("button", name="Remove", exact=True).click()
    expect(remove).to_be_hidden()
    expect(open_page(link, user=None).get_by_text("This link isn't available")).to_be_visible()

    page.go_back()
    change.click()
    page.get_by_label("Account enabled").uncheck()
    page.get_by_role("button", name="Save").click()
    expect(account).to_contain_text("Disabled")


@pytest.mark.smoke
def test_the_status_follows_a_node_that_fails_and_returns(open_page, anna, folder):
    anna.put(folder, "chunked.bin", b"x" * 1_000_000)
    page = open_page("/drive/admin")
    healthy = page.get_by_role("heading", name="Healthy")
    expect(healthy).to_be_visible(timeout=180_000)
    expect(page.get_by_text("Fully replicated")).to_be_visible()
    node = page.get_by_role("region", name="Nodes").get_by_role("row", name="node-3")
    expect(node).to_contain_text("Online")
    cluster.run("kill", "3")
    try:
        expect(page.get_by_role("heading", name="Degraded: 1 of 3 nodes is unreachable")).to_be_visible(timeout=30_000)
        expect(node).to_contain_text("Unreachable")
        expect(page.get_by_text("Fully replicated")).to_be_hidden()
        expect(page.get_by_role("region", name="Nodes")).to_contain_text("Accounts and settings")
        assert Axe().run(page).response["violations"] == []
    finally:
        cluster.run("restart", "3")
    expect(healthy).to_be_visible(timeout=180_000)


def test_charts_show_requests_latency_and_space(open_page):
    page = open_page("/drive/admin")
    for title in "Requests per minute", "Response time", "Disk space":
        chart = page.get_by_role("img", name=f"{title} since 1 hour ago")
        assert chart.locator(".chart-line-0").get_attribute("d").startswith("M")
    page.get_by_label("Period of the charts").select_option("day")
    expect(page.get_by_role("img", name="Response time since 24 hours ago")).to_be_visible()
    assert Axe().run(page).response["violations"] == []


def test_jobs_and_the_lag_of_search_indexes_are_shown(open_page):
    page = open_page("/drive/admin/system")
    expect(page.get_by_role("region", name="Background jobs")).to_contain_text("Text extraction")
    indexes = page.get_by_role("region", name="Search indexes")
    expect(indexes.get_by_role("cell", name="Up to date")).to_have_count(3, timeout=180_000)

    stuck = {
        "kind": "ocr", "running": 0, "waiting": 7, "dead": 2, "backfilling_drives": 0, "due": "2020-01-01T00:00:00Z",
        "obstacles": ["node 1: install tesseract-ocr"]}
    late = {"node": 1, "name": "node-1", "behind": 4, "lag_milliseconds": 180_000}
    page = open_page("/drive/settings", service_workers="block")
    page.route("**/admin/jobs", lambda route: route.fulfill(json={"jobs": [stuck], "search_indexes": [late]}))
    page.goto(page.url.replace("settings", "admin/system"))
    expect(page.get_by_role("row", name="Text recognition 0 7 2")).to_contain_text("hoursnode 1: install tesseract-ocr")
    expect(page.get_by_role("region", name="Search indexes")).to_contain_text("about 3 minutes")
    assert Axe().run(page).response["violations"] == []


def test_the_administration_page_shows_the_storage_tiers(open_page, anna):
    status = anna.api("GET", "admin/status")
    status["tiers"]["default"] |= {
        "coding": "4+2", "warm_bytes": 3 * 10**9, "warm_bytes_stored": 45 * 10**8, "saved_bytes": 45 * 10**8,
        "survives": {"nodes": 2, "zone": True}, "verified": True,
    }
    page = open_page("/drive/admin", service_workers="block")
    page.route("**/admin/status", lambda route: route.fulfill(json=status))
    page.reload()
    expect(page.get_by_text("4.5 GB of disk space saved. Files survive the loss of 2 nodes or a zone.")).to_be_visible()
    expect(page.get_by_role("row").filter(has_text="Fragments (4+2)")).to_contain_text("4.5 GB")
    assert Axe().run(page).response["violations"] == []


def test_saving_a_secret_setting_untouched_changes_nothing(open_page, anna):
    settings, changes = anna.api("GET", "admin/settings"), []
    settings["items"].append({"name": "a.secret", "value": "(hidden)", "default": "", "revision": 1, "summary": ""})
    page = open_page("/drive/settings", service_workers="block")
    page.route("**/api/v1/admin/settings", lambda route: route.fulfill(json=settings))
    page.route("**/a.secret*", lambda route: changes.append(route.request.method) or route.fulfill(status=204))
    page.goto(page.url.replace("settings", "admin/settings"))
    page.get_by_role("button", name="Change a.secret").click()
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert changes == []
