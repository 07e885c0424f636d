"""Usage, cost and the forecast on the administration page."""

import datetime

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import cluster
from harness.waiting import eventually


def test_usage_is_shown_and_exported(open_page, anna, folder):
    anna.put(folder, "large.bin", b"x" * 1_000_000)
    cluster.admin("settings", "set", "usage.interval", "1s")
    try:
        eventually(lambda: anna.api("GET", "admin/usage")["total"]["bytes"] >= 1_000_000)
    finally:
        cluster.admin("settings", "reset", "usage.interval")
    page = open_page("/drive/admin/usage")
    report = page.get_by_role("region", name="Usage and cost")
    expect(report.get_by_role("row", name="anna")).to_contain_text("B")
    expect(page.get_by_role("img", name="Size of all drives")).to_be_visible()
    assert Axe().run(page).response["violations"] == []
    with page.expect_download() as download:
        page.get_by_role("link", name="Download CSV").click()
    assert ",anna," in download.value.path().read_text()
    page.get_by_label("Show usage by").select_option("group")
    expect(report.get_by_role("row", name="anna")).to_be_hidden()


def test_the_forecast_has_dates_a_chart_and_a_table(open_page):
    history = [
        {"date": str(datetime.date(2027, 1, 1) + datetime.timedelta(day)), "bytes": (160 + day) * 10**9,
         "disk_bytes": None if day == 7 else (460 + 3 * day) * 10**9, "capacity": None if day == 7 else 10**12}
        for day in range(61)]
    thresholds = [{"percent": 70, "days": 20, "date": "2027-03-22"}, {"percent": 90, "days": 87, "date": "2027-05-28"}]
    forecast = {"bytes_per_day": 3 * 10**9, "thresholds": thresholds, "history": history}
    page = open_page("/drive/settings", service_workers="block", timezone_id="America/Los_Angeles")
    page.route("**/admin/forecast", lambda route: route.fulfill(json=forecast))
    page.goto(page.url.replace("settings", "admin/usage"))
    expect(page.locator(".card", has_text="70% full")).to_contain_text("Mar 22, 2027Add disk space")
    expect(page.locator(".card", has_text="90% full")).not_to_contain_text("Add disk space")
    expect(page.get_by_role("img", name="from 460 GB on Jan 1, 2027 to 640 GB on Mar 2, 2027")).to_be_visible()
    expect(page.get_by_text("In 90 days: 910 GB")).to_be_visible()
    page.get_by_text("Daily values").click()
    expect(page.get_by_role("region", name="Daily values").get_by_role("row")).to_have_count(62)
    assert Axe().run(page).response["violations"] == []
