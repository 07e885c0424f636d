"""The photo timeline."""

import io
import json
import uuid

import pytest
from PIL import Image
from playwright.sync_api import expect

from harness.cluster import User, cluster
from harness.machine import needs
from harness.waiting import eventually
from web.pages import drop, names, row, url, wait_until_cached


def put_photos(user, folder, days):
    """Uploads one photo for each day, named after the day."""
    content = io.BytesIO()
    Image.new("RGB", (60, 40), "teal").save(content, "PNG")
    lines = []
    for day in days:
        head = {"name": f"{day}.png", "size": content.tell(), "parent_folder_id": folder,
                "modified_at": f"{day}T12:00:00Z", "mime_type": "image/png"}
        lines.append(json.dumps(head).encode() + b"\n" + content.getvalue())
    user.api("POST", "files/batch", b"".join(lines))


@pytest.fixture(scope="module")
def dora():
    """A user with photos from four years in two folders, uploaded out of order, and other files."""
    cluster.admin("settings", "set", "search.enabled", "false")  # or the nodes would look for text in each photo
    dora = User(f"dora-{uuid.uuid4().hex[:8]}")
    trip, home = dora.create_folder("Trip"), dora.create_folder("Home")
    put_photos(dora, trip, [f"{year}-07-{day:02}" for day in range(1, 29) for year in (2021, 2023)])
    put_photos(dora, home, [f"2022-{month:02}-15" for month in range(1, 13)] + ["2024-02-29"])
    dora.put(home, "notes.txt", b"no photo")
    yield dora
    for folder in trip, home:
        dora.api("DELETE", f"files/{folder}?permanent=true")
    cluster.admin("settings", "reset", "search.enabled")


@pytest.mark.smoke
def test_photos_of_all_folders_are_grouped_by_month_newest_first(open_page, dora):
    page = open_page("/drive", user=dora)
    page.get_by_role("link", name="Photos").click()
    expect(page.locator(".month").first).to_have_text("February 2024")
    expect(page.locator(".count")).to_have_text("69 items")
    assert names(page)[:2] == ["2024-02-29.png", "2023-07-28.png"]
    expect(page.locator(".photo .day").first).to_contain_text("29")
    expect(page.locator(".year-marks span")).to_have_text(["2024", "2023", "2022", "2021"])

    put_photos(dora, "root", ["2025-01-01"])  # appears without a reload
    expect(page.locator(".month").first).to_have_text("January 2025")
    row(page, "2025-01-01.png").click()
    page.keyboard.press("Delete")
    expect(page.get_by_text("moved to trash.")).to_be_visible()
    expect(page.locator(".month").first).to_have_text("February 2024")
    page.keyboard.press("Control+z")
    expect(page.locator(".month").first).to_have_text("January 2025")
    dora.api("DELETE", f"files/{dora.api('GET', 'files?path=/2025-01-01.png')['file_id']}")
    expect(page.locator(".month").first).to_have_text("February 2024")


def test_photos_are_browsed_by_keyboard_alone(open_page, dora):
    page = open_page("/drive/photos", user=dora)
    expect(page.locator(".photo").first).to_be_visible()
    for key, name in (("ArrowDown", "2024-02-29"), ("ArrowDown", "2023-07-28"), ("ArrowRight", "2023-07-27"), ("ArrowUp", "2024-02-29"), ("End", "2021-07-01")):
        page.keyboard.press(key)
        expect(row(page, f"{name}.png")).to_have_attribute("aria-selected", "true")
        expect(row(page, f"{name}.png")).to_be_in_viewport()
    page.keyboard.type("2022")
    expect(row(page, "2022-12-15.png")).to_have_attribute("aria-selected", "true")
    page.keyboard.press("Enter")
    expect(page.get_by_role("heading", name="2022-12-15.png")).to_be_visible()
    for _ in range(13):
        page.keyboard.press("ArrowRight")
    expect(page.get_by_role("heading", name="2021-07-27.png")).to_be_visible()
    page.keyboard.press("Escape")
    expect(row(page, "2021-07-27.png")).to_be_in_viewport()
    page.keyboard.press("Alt+o")
    expect(page.get_by_role("heading", name="Trip")).to_be_visible()
    expect(row(page, "2021-07-27.png")).to_have_attribute("aria-selected", "true")


def test_a_slider_runs_through_the_years(open_page, dora):
    page = open_page("/drive/photos", user=dora, viewport={"width": 900, "height": 500})
    slider = page.get_by_role("slider", name="Month")
    expect(slider).to_have_attribute("aria-valuetext", "February 2024")
    slider.focus()
    for key, month in (("PageDown", "July 2023"), ("PageDown", "December 2022"), ("ArrowDown", "November 2022"), ("PageUp", "December 2022"), ("PageUp", "July 2023")):
        page.keyboard.press(key)
        expect(slider).to_have_attribute("aria-valuetext", month)
    box = slider.bounding_box()
    page.mouse.move(box["x"] + 30, box["y"] + 150)
    page.mouse.down()
    page.mouse.move(box["x"] + 30, box["y"] + box["height"])
    page.mouse.up()
    expect(row(page, "2021-07-28.png")).to_be_in_viewport()


def test_a_folder_remembers_that_it_is_shown_by_month(open_page, dora):
    home = dora.api("GET", "files?path=/Home")["file_id"]
    page = open_page(f"/drive/folder/{home}", user=dora)
    expect(row(page, "notes.txt")).to_be_visible()
    assert names(page)[0] == "2022-01-15.png"
    page.get_by_role("button", name="Timeline view").click()
    expect(page.locator(".month").first).to_have_text("February 2024")
    page.goto(f"{url()}/drive")
    row(page, "Home").dblclick()
    expect(page.locator(".month").first).to_have_text("February 2024")
    page.get_by_role("button", name="List view").click()
    expect(row(page, "notes.txt")).to_be_visible()
    assert names(page)[0] == "2022-01-15.png"


def test_lists_open_while_the_server_renders_thumbnails(open_page, dora):
    page = open_page("/drive", user=dora)
    expect(row(page, "Trip")).to_be_visible()
    asked, cancelled = set(), set()
    page.route("**/thumbnail?*", lambda route: asked.add(route.request))  # none of them is answered
    page.on("requestfailed", lambda request: cancelled.add(request))  # a change of the photos redraws the list
    page.get_by_role("link", name="Photos").click()
    expect(page.locator(".photo img[src]")).to_have_count(4)
    # Playwright runs handlers only during its calls.
    eventually(lambda: page.evaluate("true") and len(asked - cancelled) == 4)
    page.get_by_role("link", name="Files").click()
    row(page, "Home").dblclick()
    expect(row(page, "notes.txt")).to_be_visible()
    assert page.locator(".row img[src]").count() <= 4  # the list has thumbnails too


@needs("bwrap", "vipsthumbnail")
def test_a_blurred_placeholder_shows_until_the_thumbnail_loads(open_page, anna, folder):
    flag = Image.new("RGB", (600, 400), "red")
    flag.paste("blue", (300, 0, 600, 400))
    content = io.BytesIO()
    flag.save(content, "PNG")
    file = anna.put(folder, "flag.png", content.getvalue(), "image/png")
    anna.api("GET", f"files/{file}/thumbnail?size=small")
    eventually(lambda: "blur_hash" in anna.api("GET", f"files/{file}"))
    page = open_page("/drive")
    expect(page.get_by_role("grid")).to_be_focused()
    page.route("**/thumbnail?*", lambda route: None)
    page.goto(f"{url()}/drive/folder/{folder}")
    page.get_by_role("button", name="Grid view").click()
    left, right = row(page, "flag.png").locator("canvas").evaluate("""(canvas) => {
        const colours = canvas.getContext("2d");
        return [2, 13].map((x) => [...colours.getImageData(x, 8, 1, 1).data]);
    }""")
    assert left[0] > 180 > 110 > left[2] and right[2] > 180 > 110 > right[0]


def test_the_latest_photos_are_available_offline(open_page, dora):
    page = open_page("/drive/photos", user=dora)
    expect(page.locator(".photo").first).to_be_visible()
    wait_until_cached(page, "photos?order=desc")
    page.context.set_offline(True)
    page.reload()
    expect(page.get_by_text("Can't reach the server.")).to_be_visible()
    expect(page.locator(".month").first).to_have_text("February 2024")
    page.keyboard.press("End")
    expect(row(page, "2021-07-01.png")).to_be_visible()


def test_photos_are_swiped_and_trashed_in_the_viewer(open_page, dora):
    folder = dora.create_folder("Party")
    put_photos(dora, folder, ["2020-01-03", "2020-01-04", "2020-01-05"])
    page = open_page(f"/drive/folder/{folder}", user=dora, viewport={"width": 400, "height": 700}, has_touch=True)
    row(page, "2020-01-03.png").tap()
    viewer = page.get_by_role("dialog")
    expect(viewer.get_by_role("heading", name="2020-01-03.png")).to_be_visible()
    touch = page.context.new_cdp_session(page)
    for kind, x in (("touchStart", 300), ("touchMove", 200), ("touchMove", 100), ("touchEnd", None)):
        points = [{"x": x, "y": 400}] if x else []
        touch.send("Input.dispatchTouchEvent", {"type": kind, "touchPoints": points})
    expect(viewer.get_by_role("heading", name="2020-01-04.png")).to_be_visible()
    viewer.get_by_role("button", name="Move to trash").tap()
    expect(viewer.get_by_role("heading", name="2020-01-05.png")).to_be_visible()
    expect(page.get_by_text("“2020-01-04.png” moved to trash.")).to_be_visible()
    assert dora.names(folder) == ["2020-01-03.png", "2020-01-05.png"]
    page.get_by_role("button", name="Undo").tap()
    viewer.get_by_role("button", name="Close").first.tap()
    expect(row(page, "2020-01-04.png")).to_be_visible()
