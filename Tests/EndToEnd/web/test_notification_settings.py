"""The choice of notifications in the settings, and security alerts."""

import uuid

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from harness.cluster import User


def test_the_chosen_kinds_are_saved_and_security_mail_stays_on(open_page):
    user = User(f"n{uuid.uuid4().hex[:8]}")
    page = open_page("/drive/settings", user=user)
    expect(page.get_by_text("This server doesn't send email.")).to_be_visible()
    expect(page.get_by_label("Email: Security alerts")).to_be_disabled()
    assert Axe().run(page).response["violations"] == []
    for label in ("Email: Comments", "Browser: Items shared with me"):
        with page.expect_response("**/me/notification-settings"):
            page.get_by_label(label).press("Space")
    saved = user.api("GET", "me/notification-settings")
    assert (set(saved["push"]) - set(saved["mail"]), set(saved["mail"]) - set(saved["push"])) == ({"commented"}, {"shared"})

    page.reload()
    expect(page.get_by_label("Email: Comments")).not_to_be_checked()
    page.route("**/me/notification-settings", lambda route: route.fulfill(
        status=403, json={"error": {"code": "forbidden", "message": "no"}},
    ) if route.request.method == "PATCH" else route.continue_())
    page.get_by_label("Email: Access requests").click()
    expect(page.get_by_text("Couldn't save the change.")).to_be_visible()
    expect(page.get_by_label("Email: Access requests")).to_be_checked()


def test_a_new_token_is_a_notification(open_page):
    user = User(f"n{uuid.uuid4().hex[:8]}")
    user.api("POST", "me/tokens", {"name": "<b>Backup</b>"})
    page = open_page("/drive/notifications", user=user)
    expect(page.get_by_text('The access token "<b>Backup</b>" was created from 127.0.0.1.')).to_be_visible()
