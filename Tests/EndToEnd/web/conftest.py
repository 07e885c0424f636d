"""Fixtures and helpers for the web page's tests: the users and a browser."""

import functools
import os
import uuid

import pytest
from local_cluster import PORT, User
from playwright.sync_api import expect, sync_playwright


def pytest_configure(config):
    expect.set_options(timeout=15_000)


def url(node=1):
    return os.environ.get("WEB_URL") or f"https://127.0.0.1:{PORT + 10 * node}"


@pytest.fixture(scope="session")
def anna():
    return User("anna")


@pytest.fixture(scope="session")
def browser():
    with sync_playwright() as playwright:
        yield playwright.chromium.launch(executable_path="/usr/bin/chromium", args=["--no-sandbox", "--ignore-certificate-errors"])


@pytest.fixture(scope="session")
def bob():
    return User("bob")


@pytest.fixture(scope="session")
def session_of(browser):
    """Returns a function that logs a user in and returns the session cookie."""
    @functools.cache
    def session_of(user):
        context = browser.new_context(ignore_https_errors=True)
        body = {"name": user.name, "password": user.password, "cookie": True, "client_name": "tests"}
        assert context.request.post(f"{url()}/api/v1/login", data=body, headers={"Origin": url()}).ok
        return context.storage_state()

    return session_of


@pytest.fixture
def open_page(browser, session_of, anna):
    """Opens pages as Anna, as another `user`, or as a guest with None. A test fails if one of them has an error."""
    contexts, problems = [], []

    def accept(dialog):
        if dialog.type != "beforeunload":  # the page shows this one during uploads
            problems.append(f"a script ran: {dialog.message}")
        dialog.accept()

    def open_page(path="/drive", user=anna, **options):
        options = {"viewport": {"width": 1280, "height": 800}, "reduced_motion": "reduce"} | options
        context = browser.new_context(
            ignore_https_errors=True, storage_state=user and session_of(user), **options)
        contexts.append(context)
        context.set_default_timeout(15_000)
        page = context.new_page()
        page.on("pageerror", lambda error: problems.append(str(error)))
        page.on("dialog", accept)
        page.on("console", lambda line: "Content Security Policy" in line.text and problems.append(line.text))
        page.goto(path if path.startswith("https:") else url() + path)
        return page

    yield open_page
    for context in contexts:
        context.close()
    assert problems == []


@pytest.fixture
def folder(anna):
    """A new folder for one test."""
    return anna.create_folder(f"Test {uuid.uuid4().hex[:8]}")


def drop(page, paths):
    """Drops files and folders of this machine on the list, as a file manager does."""
    connection = page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(path) for path in paths], "dragOperationsMask": 1}
    for kind in ("dragEnter", "dragOver", "drop"):
        connection.send("Input.dispatchDragEvent", {"type": kind, "x": 600, "y": 500, "data": data})


def names(page):
    return page.locator(".grid [data-index] .label").all_text_contents()


def row(page, name):
    return page.locator(".grid [data-index]", has=page.get_by_text(name, exact=True))


def wait_until_cached(page, path):
    """Waits until the page and the response for this API path are cached for offline use."""
    for _ in range(300):
        if page.evaluate("""async (path) => {
            const names = (await caches.keys()).filter((name) => name.startsWith("cairn-answers-"));
            const stores = await Promise.all(names.map((name) => caches.open(name)));
            const answers = (await Promise.all(stores.map((store) => store.keys()))).flat();
            return answers.some(({ url }) => url.includes(path)) && Boolean(await caches.match("/drive"));
        }""", f"/api/v1/{path}"):
            return
        page.wait_for_timeout(50)
    raise AssertionError(f"the browser didn't cache {path}")
