"""An action keeps its meaning when a navigation, a login or another action interrupts it."""

import uuid

import pytest
from playwright.sync_api import expect

from harness.cluster import User, create_team
from web.pages import drop, row, url


@pytest.fixture
def user():
    """A new user, who has the file a.txt."""
    user = User(f"user-{uuid.uuid4().hex[:8]}")
    user.file = user.put("root", "a.txt", b"old")
    return user


@pytest.fixture
def page(open_page, user):
    page = open_page(user=user, service_workers="block")
    expect(row(page, "a.txt")).to_be_visible()
    return page


def drop_texts(page, folder, *names):
    for name in names:
        (folder / name).write_text(name)
    drop(page, [folder / name for name in names])


def log_in_elsewhere(page, user):
    body = {"name": user.name, "password": user.password, "cookie": True, "client_name": "tests"}
    assert page.request.post(f"{url()}/api/v1/login", data=body, headers={"Origin": url()}).ok


def test_keeping_both_spares_the_other_files_of_the_upload(page, user, tmp_path):
    drop_texts(page, tmp_path, "a.txt", "a (2).txt")
    page.get_by_role("button", name="Keep both").click()
    expect(page.get_by_role("heading", name="Upload complete")).to_be_visible()
    assert user.names("root") == ["a (2).txt", "a (3).txt", "a.txt"]


def test_each_of_two_uploads_asks_about_its_conflicts(page):
    page.evaluate("""() => {
        const clipboardData = new DataTransfer();
        clipboardData.items.add(new File(["newer"], "a.txt"));
        for (const _ of [1, 2]) document.dispatchEvent(new ClipboardEvent("paste", { clipboardData }));
    }""")
    expect(page.get_by_text("Some files already exist")).to_have_count(2)
    for _ in range(2):
        page.get_by_role("button", name="Skip").last.click()
    expect(page.get_by_role("heading", name="Nothing uploaded")).to_be_visible()


def test_a_drop_after_a_move_by_dragging_uploads(page, user, tmp_path):
    inner = user.create_folder("Inner")
    page.reload(wait_until="networkidle")
    row(page, "a.txt").drag_to(row(page, "Inner"))
    expect(page.get_by_text("“a.txt” moved to Inner.")).to_be_visible()
    row(page, "Inner").dblclick()
    expect(row(page, "a.txt")).to_be_visible()
    drop_texts(page, tmp_path, "b.txt")
    expect(row(page, "b.txt")).to_be_visible()
    assert user.names(inner) == ["a.txt", "b.txt"]


def test_a_waiting_upload_stays_out_of_the_next_users_drive(page, bob, tmp_path):
    drop_texts(page, tmp_path, "a.txt", "private.txt")
    expect(page.get_by_role("dialog")).to_be_visible()
    page.route("**/api/v1/me", lambda route: None)  # the page doesn't notice the login yet
    log_in_elsewhere(page, bob)
    with page.expect_response("**/files/batch"):
        page.get_by_role("button", name="Skip").click()
    assert "private.txt" not in bob.names("root")


def test_an_upload_before_the_drive_is_known_waits_for_its_user(page, user, bob, tmp_path):
    user.api("DELETE", f"files/{user.file}")
    page.route("**/api/v1/files/root", lambda route: None)  # only this names an empty drive
    page.reload()
    expect(page.locator("body")).to_contain_text(user.name, ignore_case=True)
    page.route("**/api/v1/me", lambda route: None)  # the page doesn't notice the login yet
    log_in_elsewhere(page, bob)
    drop_texts(page, tmp_path, "early.txt")
    expect(page.get_by_role("region", name="Uploads")).to_contain_text("Your session has expired.")
    log_in_elsewhere(page, user)
    expect(page.get_by_role("heading", name="Upload complete")).to_be_visible()
    assert user.names("root") == ["early.txt"]
    assert "early.txt" not in bob.names("root")


def test_a_request_is_refused_under_another_users_login(page, bob):
    page.route("**/api/v1/me", lambda route: None)
    log_in_elsewhere(page, bob)
    with page.expect_response("**/api/v1/starred?*") as answer:
        page.get_by_role("link", name="Starred").click()
    assert answer.value.json()["error"]["code"] == "account_changed"


def test_a_tab_reloads_after_another_users_login(page, user, bob):
    with page.expect_event("load"):
        log_in_elsewhere(page, bob)
        user.create_folder("New")


def test_a_session_that_ends_behind_a_dialog_can_log_in_again(page, user):
    row(page, "a.txt").dblclick()
    expect(page.get_by_role("dialog")).to_be_visible()
    page.context.clear_cookies()
    user.create_folder("New")
    page.get_by_label("Username").fill(user.name)
    page.get_by_label("Password").fill(user.password)
    page.get_by_role("button", name="Log in").click()
    expect(row(page, "New")).to_be_visible()


def test_an_unsent_comment_outlasts_its_session(page, user):
    def open_comment():
        row(page, "a.txt").dblclick()
        page.get_by_role("button", name="Details and comments").click()
        return page.get_by_role("textbox", name="Comment")

    open_comment().fill("Half a thought")
    page.context.clear_cookies()
    user.create_folder("New")
    page.get_by_label("Username").fill(user.name)
    page.get_by_label("Password").fill(user.password)
    page.get_by_role("button", name="Log in").click()
    expect(row(page, "New")).to_be_visible()
    expect(open_comment()).to_have_value("Half a thought")


def test_going_back_cancels_the_emptying_of_a_trash(page, anna, user):
    team, _ = create_team(anna, user)
    user.api("DELETE", f"files/{user.file}")
    page.goto(f"{url()}/drive/teams/{team}/trash")
    page.get_by_role("link", name="Trash", exact=True).click()
    page.get_by_role("button", name="Empty trash").click()
    page.go_back()
    expect(page.get_by_role("dialog")).to_have_count(0)


def test_a_rename_that_fails_after_leaving_is_reported(page):
    held = []
    page.route("**/api/v1/files/*", lambda route: held.append(route) if route.request.post_data else route.fallback())
    row(page, "a.txt").click()
    page.keyboard.press("F2")
    page.keyboard.type("b/c")
    page.get_by_role("link", name="Starred").click()
    expect(page.get_by_text("No starred files")).to_be_visible()
    held[0].continue_()
    expect(page.get_by_text("A name can't contain a slash.")).to_be_visible()


def test_a_folder_that_is_gone_says_so(page, user):
    page.route("**/contents?*", lambda route: route.fulfill(status=404, json={"error": {"code": "no_item"}}))
    user.create_folder("New")
    expect(page.get_by_text("Couldn't open this folder")).to_be_visible()
    expect(row(page, "a.txt")).to_have_count(0)


def test_an_address_cannot_choose_the_path_of_a_request(page, user):
    page.goto(f"{url()}/drive?view={user.file}/download")
    expect(page.get_by_text("Couldn't open this file.")).to_be_visible()


def test_a_drop_onto_the_row_of_a_vault_can_be_declined(page, user, tmp_path):
    vault = user.create_folder("Vault")
    user.put(vault, "vault.cryptomator", b"configuration")
    (tmp_path / "secret.txt").write_text("secret")
    page.reload(wait_until="networkidle")
    box = row(page, "Vault").bounding_box()
    drop(page, [tmp_path], y=box["y"] + 10)
    page.get_by_role("dialog", name="Upload without encryption?").get_by_role("button", name="Cancel").click()
    expect(page.get_by_role("heading", name="Upload cancelled")).to_be_visible()
    assert user.names(vault) == ["vault.cryptomator"]


def test_a_folder_that_cannot_be_created_fails_only_its_files(page, user, tmp_path):
    (tmp_path / "a.txt").mkdir()
    for name in ("a.txt/1", "a.txt/2", "b.txt"):
        (tmp_path / name).write_text(name)
    drop(page, tmp_path.iterdir())
    expect(page.locator(".drawer h2")).to_have_text("2 files not uploaded")
    assert user.names("root") == ["a.txt", "b.txt"]


def test_a_redraw_does_not_swallow_a_double_click(page, user):
    user.create_folder("Inner")
    row(page, "Inner").locator(".label").click()
    page.mouse.down(click_count=2)
    user.put("root", "b.txt", b"new")
    expect(row(page, "b.txt")).to_be_visible()
    page.mouse.up(click_count=2)
    expect(page.get_by_role("heading", name="Inner")).to_be_visible()
