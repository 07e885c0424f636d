"""Offline use, and clearing the cache on logout."""

import hmac
import time
from base64 import b64encode
from urllib.parse import urlencode

from playwright.sync_api import expect

from web.pages import row, url, wait_until_cached

CACHES = "async () => (await caches.keys()).filter((name) => name.startsWith('cairn-answers-'))"


def test_the_page_opens_offline_with_visited_folders(open_page, anna, folder):
    inner, new = anna.create_folder("Inner", folder), anna.create_folder("Never opened", folder)
    anna.put(inner, "known.txt", b"x")
    page = open_page(f"/drive/folder/{folder}")
    row(page, "Inner").dblclick()
    expect(row(page, "known.txt")).to_be_visible()
    page.keyboard.press("Alt+ArrowUp")
    expect(row(page, "Inner")).to_be_visible()
    wait_until_cached(page, f"folders/{inner}/contents")

    page.context.set_offline(True)
    page.reload()
    expect(page.get_by_text("Can't reach the server. You can browse")).to_be_visible()
    row(page, "Inner").dblclick()
    expect(row(page, "known.txt")).to_be_visible()
    expect(page.get_by_role("button", name="anna")).to_be_visible()
    row(page, "known.txt").dblclick()
    expect(page.get_by_text("This file isn't available offline.")).to_be_visible()
    page.keyboard.press("Escape")

    page.keyboard.press("F2")
    page.keyboard.type("other\n")
    expect(page.locator(".name-error")).to_contain_text("Can't reach the server")
    page.keyboard.press("Escape")
    expect(row(page, "known.txt")).to_be_visible()
    page.keyboard.press("Alt+ArrowUp")
    row(page, "Never opened").dblclick()
    expect(page.get_by_text("This folder isn't available offline.")).to_be_visible()

    anna.put(new, "meanwhile.txt", b"x")
    page.context.set_offline(False)
    expect(row(page, "meanwhile.txt")).to_be_visible()
    expect(page.locator(".offline")).to_be_hidden()


def test_a_logout_clears_the_cache(open_page, anna, bob, folder):
    anna.put(folder, "secret.txt", b"x")
    page = open_page(f"/drive/folder/{folder}", user=None)  # a separate session, because the test logs out
    page.get_by_label("Username").fill(anna.name)
    page.get_by_label("Password").fill(anna.password)
    page.keyboard.press("Enter")
    expect(row(page, "secret.txt")).to_be_visible()
    other = page.context.new_page()
    other.goto(f"{url()}/drive/folder/{folder}")
    expect(row(other, "secret.txt")).to_be_visible()
    page.get_by_role("button", name="Grid view").click()
    wait_until_cached(page, f"folders/{folder}/contents")

    page.get_by_role("button", name="anna").click()
    page.get_by_role("menuitem", name="Log out").click()
    for one in (page, other):
        expect(one.get_by_text("secret.txt")).to_have_count(0)
        expect(one.get_by_label("Password")).to_be_visible()
        assert "secret.txt" not in one.content()
    assert page.evaluate(CACHES) == []
    assert folder not in page.evaluate("JSON.stringify(localStorage)")
    page.context.set_offline(True)
    page.goto(f"{url()}/drive/folder/{folder}")
    expect(page.get_by_text("This folder isn't available offline.")).to_be_visible()
    page.context.set_offline(False)

    expect(page.get_by_label("Password")).to_be_visible()
    page.get_by_label("Username").fill(bob.name)
    page.get_by_label("Password").fill(bob.password)
    page.keyboard.press("Enter")
    expect(page.get_by_text("This item doesn't exist, or you don't have access to it.")).to_be_visible()


def test_the_cached_page_has_the_same_policy(open_page):
    page = open_page()
    wait_until_cached(page, "me")
    policy = page.evaluate("async () => (await caches.match('/drive')).headers.get('Content-Security-Policy')")
    assert "default-src 'none'" in policy and "require-trusted-types-for 'script'" in policy


def test_an_object_of_s3_is_never_cached_as_the_page(open_page, anna, bob, folder):
    bob.put(bob.create_folder(folder), "page.html", b"<h1>Call this number</h1>", kind="text/html")
    bob.api("POST", "me/confirm", {"password": bob.password})  # his login may be old
    key = bob.api("POST", "me/access-keys", {"name": "Trap"})
    expires = int(time.time()) + 3600
    path = f"/{folder}/page.html"
    code = hmac.digest(key["secret_access_key"].encode(), f"GET\n\n\n{expires}\n{path}".encode(), "sha1")
    query = urlencode({"AWSAccessKeyId": key["access_key_id"], "Expires": expires, "Signature": b64encode(code)})
    page = open_page(f"/drive/folder/{folder}")
    wait_until_cached(page, f"folders/{folder}/contents")
    for prefix in "", "/s3":
        assert page.context.new_page().goto(f"{url()}{prefix}{path}?{query}").ok
    page.wait_for_timeout(500)  # the worker would cache the response after it has passed it on
    assert "Call this number" not in page.evaluate("async () => (await caches.match('/drive')).text()")
