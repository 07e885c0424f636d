"""Requests for access, and what administrators do in the page."""

import uuid

from axe_playwright_python.sync_playwright import Axe
from conftest import Person, row
from playwright.sync_api import expect


def somebody():
    return Person(f"p{uuid.uuid4().hex[:8]}")


def test_access_is_asked_for_and_given_without_leaving_the_page(open_page):
    owner, other = somebody(), somebody()
    name = "<img src=x onerror=alert(1)>"
    folder = owner.make_folder(name)
    owner.put(folder, "plan.txt", b"x")
    owners = open_page(person=owner)
    owners.wait_for_load_state("networkidle")
    others = open_page(f"/drive/folder/{folder}", person=other)
    others.get_by_role("button", name="Ask for access").click()
    expect(others.get_by_text("its owner has your request")).to_be_visible()

    owners.get_by_role("link", name="Notifications 1 new").click()
    expect(owners.get_by_text(f"{other.name} asks for access to {name}")).to_be_visible()
    assert Axe().run(owners).response["violations"] == []
    owners.get_by_role("button", name="Let them look").press("Enter")
    expect(owners.get_by_text(f"{other.name} can look now.")).to_be_focused()
    expect(owners.get_by_role("link", name="Notifications", exact=True)).to_be_visible()

    others.get_by_role("link", name="Files", exact=True).click()
    others.get_by_role("link", name="Notifications 1 new").click()
    others.get_by_role("button", name=name).click()
    expect(row(others, "plan.txt")).to_be_visible()


def test_an_administrator_sets_groups_and_quotas_and_ends_links(open_page, anna, folder):
    person = somebody()
    group = f"team-{person.name}"
    file = person.put("root", f"{person.name}.txt", b"x" * 2000)
    link = person.ask("POST", "shares/public", {"resource_id": file})["share_link"]
    page = open_page("/drive/admin")
    page.get_by_role("button", name="Add a group").press("Enter")
    page.keyboard.type(f"{group}\n")
    expect(page.get_by_text(f"group:{group}")).to_be_visible()
    change = page.get_by_role("button", name=f"Change… {person.name}")
    change.press("Enter")
    page.keyboard.type("2.5")
    page.get_by_label(f"Member of {group}").press("Space")
    assert Axe().run(page).response["violations"] == []
    page.get_by_role("button", name="Save").press("Enter")
    account = page.get_by_role("row").filter(has=change)
    expect(account).to_contain_text(f"of 2.5 GB{group}")
    expect(change).to_be_focused()

    anna.ask("POST", "shares", {"resource_id": folder, "share_with": [f"group:{group}"]})
    assert person.names(folder) == []

    remove = page.get_by_role("button", name=f"Remove… the link to “{person.name}.txt”")
    remove.click()
    page.get_by_role("button", name="Remove", exact=True).click()
    expect(remove).to_be_hidden()
    expect(open_page(link, person=None).get_by_text("This link doesn't work")).to_be_visible()

    change.click()
    page.get_by_label("May log in").uncheck()
    page.get_by_role("button", name="Save").click()
    expect(account).to_contain_text("disabled")
