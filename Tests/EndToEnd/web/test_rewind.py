"""Rewinding a folder, and the alert that offers it."""

import time
import uuid
from datetime import datetime

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User
from web.pages import row


def test_a_folder_is_rewound_after_a_preview_and_the_rewind_is_undone(open_page):
    user = User(f"p{uuid.uuid4().hex[:8]}")
    folder = user.create_folder("Reports")
    user.put_many(folder, {"<b>plan.txt": b"plan", "notes.txt": b"notes"})
    time.sleep(1.1)  # The field takes whole seconds.
    past = datetime.now().isoformat(timespec="seconds").removesuffix(":00")
    user.put_many(folder, {"<b>plan.txt": b"bad", "notes.txt": b"bad", "ransom.txt": b"pay"})

    page = open_page(user=user)
    row(page, "Reports").click(button="right")
    page.get_by_role("menuitem", name="Rewind…").click()
    dialog = page.get_by_role("dialog", name="Rewind “Reports”")
    dialog.get_by_label("Date and time").fill("2020-01-01T10:00")
    dialog.get_by_role("button", name="Review changes").click()
    expect(dialog).to_contain_text("goes back only to")
    assert Axe().run(page).response["violations"] == []
    dialog.get_by_label("Date and time").fill(past)
    dialog.get_by_role("button", name="Review changes").click()
    expect(dialog.get_by_role("listitem")).to_have_text(["<b>plan.txtRevert", "notes.txtRevert", "ransom.txtMove to trash"])
    assert Axe().run(page).response["violations"] == []

    user.put(folder, "notes.txt", b"edited meanwhile")
    before = user.hashes(folder)
    dialog.get_by_role("button", name="Rewind", exact=True).click()
    expect(dialog.get_by_role("list", name="Skipped items")).to_contain_text("notes.txt")
    assert [user.api("GET", f"files/{file}/download") for _, file in user.walk(folder)] == [b"plan", b"edited meanwhile"]

    dialog.get_by_role("button", name="Undo…").click()
    dialog.get_by_role("button", name="Rewind", exact=True).click()
    dialog.get_by_role("button", name="Done").click()
    assert user.hashes(folder) == before


def test_one_click_on_the_alert_undoes_a_mass_overwrite(open_page, bob):
    user = User(f"p{uuid.uuid4().hex[:8]}")
    folder = user.create_folder("Shared")
    user.api("POST", "shares", {"resource_id": folder, "share_with": [bob.name], "permission": "write"})
    user.put_many(folder, {f"{number}.bin": b"good" for number in range(500)})
    bob.put_many(folder, {f"{number}.bin": b"encrypted" for number in range(500)})
    user.put(folder, "later work.bin", b"mine")

    page = open_page(user=user)
    page.get_by_role("link", name="Notifications").click()
    page.get_by_role("button", name="Rewind to").click()
    expect(page.get_by_role("dialog")).to_contain_text("Rewound to")
    assert Axe().run(page).response["violations"] == []
    assert [item["size"] for item in user.items(folder)] == [4] * 501
