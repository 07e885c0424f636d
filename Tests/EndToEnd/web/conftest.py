"""The fixtures of the web page's tests: the users and a browser."""

import functools
import shutil
import uuid

import pytest
from playwright.sync_api import expect, sync_playwright

from harness.cluster import User
from harness.machine import require
from web.pages import url

# No test depends on this limit for a step in the browser.
MILLISECONDS_MAX = 60_000


@pytest.fixture(scope="module")
def anna():
    return User("anna")


@pytest.fixture(scope="session")
def launch():
    """Returns a function that starts a browser once."""
    @functools.cache
    def launch(program):
        require(program)
        flags = ["--disable-gpu", "--ignore-certificate-errors"]
        return playwright.chromium.launch(executable_path=shutil.which(program), args=flags)

    expect.set_options(timeout=MILLISECONDS_MAX)
    with sync_playwright() as playwright:
        yield launch


@pytest.fixture(scope="module")
def browser(launch):
    """The headless shell opens a page at half of the cost of the whole browser."""
    return launch("chromium-headless-shell")


@pytest.fixture(scope="module")
def bob():
    return User("bob")


@pytest.fixture(scope="module")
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
        context.set_default_timeout(MILLISECONDS_MAX)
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
