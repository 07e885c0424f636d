"""Takes the screenshots in docs/images. `Tests/EndToEnd/run web/screenshots.py` runs this; look at the results before committing."""

import io
import json
import random
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest
from PIL import Image, ImageDraw, ImageOps
from playwright.sync_api import expect

from harness.machine import ROOT
from web.pages import row

IMAGES = Path(ROOT, "docs/images")
WINDOW = {"viewport": {"width": 1200, "height": 640}}
# Each palette has the colours of the sky, the horizon and the nearest hills.
PALETTES = [
    ("#2f6fb5", "#cfe8f5", "#1f4a36"), ("#35306b", "#f7a65c", "#231a33"), ("#4aa3c7", "#fbf1d0", "#55702a"),
    ("#b5527a", "#ffd9a0", "#4a2440"), ("#7f9bb3", "#eef3f5", "#2c3f52"), ("#1d8a99", "#f3e6c4", "#9a5a2c"),
]


def landscape(seed):
    """Draws a JPEG of hills, so that the repository needs no photos."""
    draws = random.Random(seed)
    sky, horizon, hills = PALETTES[seed * 5 % 7 % len(PALETTES)]
    image = ImageOps.colorize(Image.linear_gradient("L").resize((1200, 900)), sky, horizon, whitepoint=150)
    x, y = draws.randint(250, 850), draws.randint(130, 330)
    ImageDraw.Draw(image).ellipse((x, y, x + 110, y + 110), "#fff6df")
    for layer in range(1, 5):
        heights = [330 + 105 * layer + draws.randint(-120, 120) for _ in range(4)]
        for step in range(6):
            middles = [(a + b) / 2 + draws.uniform(-70, 70) / 1.9 ** step for a, b in zip(heights, heights[1:])]
            heights = [height for pair in zip(heights, middles) for height in pair] + heights[-1:]
        ridge = [(1200 * index / (len(heights) - 1), height) for index, height in enumerate(heights)]
        colour = Image.blend(Image.new("RGB", (1, 1), horizon), Image.new("RGB", (1, 1), hills), layer / 4)
        ImageDraw.Draw(image).polygon([*ridge, (1200, 900), (0, 900)], colour.getpixel((0, 0)))
    content = io.BytesIO()
    image.save(content, "JPEG", quality=92)
    return content.getvalue()


def upload(user, folder, name, content, days_ago):
    time = datetime.now(timezone.utc) - timedelta(days=days_ago)
    head = {"name": name, "size": len(content), "parent_folder_id": folder, "modified_at": f"{time:%Y-%m-%dT%H:%M:%SZ}"}
    return user.api("POST", "files/batch", json.dumps(head).encode() + b"\n" + content)["results"][0]["file_id"]


@pytest.fixture(scope="module")
def link(anna, bob):
    """Fills Anna's drive, and returns the public link to her holiday photos."""
    folders = {name: anna.create_folder(name) for name in ("Holidays", "House plans", "Photos", "Recipes", "Taxes")}
    for number in range(10):
        upload(anna, folders["Holidays"], f"Mountains {number + 1}.jpg", landscape(number), 3 + number // 4)
    for number in range(30):
        upload(anna, folders["Photos"], f"IMG_{4100 + number}.jpg", landscape(10 + number), 40 + 140 * (number // 6))
    for folder, count in ("House plans", 3), ("Recipes", 12), ("Taxes", 5):
        anna.put_many(folders[folder], {f"{number}.txt": b"text" for number in range(count)})
    for number, (name, size) in enumerate({
        "Budget.xlsx": 71_000, "Garden.md": 4_500, "Letter to the council.docx": 38_000,
        "Phone backup.zip": 6_100_000, "Rental contract.pdf": 733_000, "Summer concert.mp3": 4_900_000,
    }.items()):
        file = upload(anna, "root", name, random.Random(number).randbytes(size), 9 + 31 * number)
        if number == 0:
            anna.api("PATCH", f"files/{file}", {"starred": True})
    anna.api("POST", "shares", {"resource_id": folders["Holidays"], "share_with": [bob.name]})
    return anna.api("POST", "shares/public", {"resource_id": folders["Holidays"]})["share_link"]


def save(page, name):
    page.mouse.move(0, 0)
    expect(page.locator(".thumbnail > :not(img)")).to_have_count(0, timeout=120_000)
    Image.open(io.BytesIO(page.screenshot())).save(IMAGES / name, optimize=True, quality=85)


def test_files(open_page, link):
    page = open_page(**WINDOW)
    expect(page.get_by_role("link", name="Photos")).to_be_visible()
    row(page, "Holidays").click()
    save(page, "files.png")


def test_link(open_page, link):
    page = open_page(link, user=None, **WINDOW)
    expect(page.locator(".tile").first).to_be_visible()
    expect(page.get_by_role("button", name="Download all")).to_be_visible()
    save(page, "link.webp")


def test_photos(open_page, link):
    page = open_page("/drive/photos", **WINDOW)
    expect(page.locator(".count")).to_have_text("40 items")
    save(page, "photos.webp")


def test_administration(open_page, link):
    page = open_page("/drive/admin", viewport={"width": 1200, "height": 900})
    expect(page.get_by_role("heading", name="Healthy")).to_be_visible(timeout=180_000)
    expect(page.get_by_role("heading", name="Load")).to_be_visible()
    save(page, "administration.png")
