"""The screens of team drives."""

import uuid

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User, create_team
from web.pages import row


def choose(page, team, action):
    page.get_by_role("button", name=f"Actions for {team}").click()
    page.get_by_role("menuitem", name=action).click()


def test_an_administrator_creates_a_team_and_adds_members(open_page):
    name, member = f"design-{uuid.uuid4().hex[:6]}", User(f"user-{uuid.uuid4().hex[:8]}")
    page = open_page()
    page.get_by_role("link", name="Team drives").click()
    page.get_by_role("button", name="New team drive").click()
    page.keyboard.type(f"{name}\n")
    choose(page, name, "Members")
    page.get_by_label("Add people or groups").fill(member.name)
    page.get_by_label("Role").select_option("Manager")
    page.get_by_role("button", name="Share", exact=True).click()
    expect(page.get_by_role("button", name=f"{member.name}: Manager")).to_be_visible()
    assert Axe().run(page).response["violations"] == []
    page.keyboard.press("Escape")
    expect(page.get_by_text(f"Managed by anna, {member.name}")).to_be_visible()
    assert Axe().run(page).response["violations"] == []
    choose(page, name, "Delete")
    page.get_by_role("button", name="Delete", exact=True).click()
    expect(page.get_by_role("main").get_by_role("listitem").filter(has_text=name)).to_contain_text("Deleted")
    choose(page, name, "Restore")
    page.get_by_role("main").get_by_role("link", name=name).click()
    expect(page.get_by_role("navigation", name="Breadcrumb")).to_have_text(f"Team drives{name}")


def test_an_editor_restores_from_the_trash_and_a_manager_empties_it(open_page, anna):
    editor, manager = (User(f"user-{uuid.uuid4().hex[:8]}") for _ in range(2))
    name, root = create_team(anna, manager, write=editor)
    for folder, file in (root, "plan.txt"), (root, "draft.txt"), ("root", "own.txt"):
        manager.api("DELETE", f"files/{manager.put(folder, file, b'text')}")
    page = open_page("/drive/teams", user=editor)
    choose(page, name, "Trash")
    row(page, "plan.txt").click()
    expect(page.get_by_role("button", name="Delete forever")).to_have_count(0)
    with page.expect_response("**/restore"):
        page.get_by_role("button", name="Restore").click()
    page = open_page(f"/drive/teams/{name}/trash", user=manager)
    page.get_by_role("button", name="Empty trash").click()
    page.get_by_role("dialog").get_by_role("button", name="Empty trash").click()
    expect(page.get_by_text("Trash is empty")).to_be_visible()
    assert manager.names(root) == ["plan.txt"]
    assert len(manager.api("GET", "trash")["items"]) == 1


def test_a_file_whose_folder_is_gone_is_restored_to_the_folder_that_the_user_picks(open_page, anna):
    name, root = create_team(anna, anna)
    gone, other = anna.create_folder("gone", root), anna.create_folder("other", root)
    anna.api("DELETE", f"files/{anna.put(gone, 'pay.txt', b'text')}")
    anna.api("DELETE", f"files/{gone}?permanent=true")
    page = open_page(f"/drive/teams/{name}/trash", user=anna)
    row(page, "pay.txt").click()
    page.get_by_role("button", name="Restore").click()
    page.get_by_role("option", name="other").click()
    with page.expect_response("**/restore"):
        page.get_by_role("button", name="Restore to “other”").click()
    assert anna.names(other) == ["pay.txt"]
