"""Fixtures and helpers for the web page's tests: the cluster, its users and a browser."""

import functools
import hashlib
import http.client
import json
import os
import shlex
import ssl
import subprocess
import threading
import time
import urllib.parse
import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import expect, sync_playwright

ROOT = os.path.join(os.path.dirname(__file__), "../..")
PORT = int(os.environ["LOCAL_PORT"])
TLS = ssl._create_unverified_context()


def pytest_configure(config):
    config.addinivalue_line("markers", "smoke: part of the short run in `make test`")
    expect.set_options(timeout=15_000)


def cluster(*words, **variables):
    """Runs `cluster/local` and returns its output."""
    run = subprocess.run([f"{ROOT}/cluster/local", *words], capture_output=True, text=True, env=os.environ | variables)
    assert run.returncode == 0, run.stderr
    return run.stdout


def kill_and_restart(node):
    cluster("kill", node)
    for attempt in range(30):
        try:
            return cluster("restart", node)
        except AssertionError as error:  # a killed process keeps its ports until the kernel has freed its memory
            if "listens at port" not in str(error) or attempt == 29:
                raise
            time.sleep(0.5)


def url(node=1):
    return os.environ.get("WEB_URL") or f"https://127.0.0.1:{PORT + 10 * node}"


class User:
    """An account that calls the API directly, bypassing the page."""

    def __init__(self, name):
        lines = [line for line in cluster("user", name).splitlines() if line.startswith("export ")]
        words = dict(shlex.split(line)[1].split("=", 1) for line in lines)
        self.connections = {}
        self.name, self.password, self.token = name, words["CAIRN_PASSWORD"], words["CAIRN_TOKEN"]

    def api(self, method, path, body=None, node=1, headers={}):
        if isinstance(body, dict):
            body = json.dumps(body)
        headers = {"Authorization": f"Bearer {self.token}", **headers}
        for is_last in (False, True):
            place = node, threading.get_ident()
            connection = self.connections.setdefault(place, http.client.HTTPSConnection(
                "127.0.0.1", PORT + 10 * node, context=TLS, timeout=30))
            try:
                connection.request(method, f"/api/v1/{path}", body, headers)
                response = connection.getresponse()
                content = response.read()
                break
            except (OSError, http.client.HTTPException):  # the node was killed after the last request
                del self.connections[place]
                if is_last:
                    raise
        assert response.status < 300, (method, path, response.status, content[:500])
        return json.loads(content) if "json" in (response.getheader("Content-Type") or "") else content

    def create_folder(self, name, parent="root"):
        return self.api("POST", "folders", {"name": name, "parent_folder_id": parent})["file_id"]

    def put(self, folder, name, content, kind="text/plain"):
        path = f"folders/{folder}/files/{urllib.parse.quote(name, safe='')}"
        return self.api("PUT", path, content, headers={"Content-Type": kind})["file_id"]

    def put_many(self, folder, files):
        """Uploads small files, given as a map from name to bytes."""
        lines = [
            json.dumps({"name": name, "size": len(content), "parent_folder_id": folder}).encode() + b"\n" + content
            for name, content in files.items()
        ]
        for start in range(0, len(lines), 1000):
            self.api("POST", "files/batch", b"".join(lines[start:start + 1000]))

    def items(self, folder):
        items, cursor = [], ""
        while cursor is not None:
            response = self.api("GET", f"folders/{folder}/contents?limit=1000{cursor and f'&cursor={cursor}'}")
            items += response["items"]
            cursor = response["cursor"]
        return items

    def names(self, folder):
        return sorted(item["name"] for item in self.items(folder))

    def hashes(self, folder):
        """Maps each path below a folder to its content's hash, or to None for a folder."""
        files = dict(self.walk(folder))

        def hash_of(file):
            return file and hashlib.sha256(self.api("GET", f"files/{file}/download")).hexdigest()

        with ThreadPoolExecutor(8) as threads:
            return dict(zip(files, threads.map(hash_of, files.values())))

    def walk(self, folder, path=""):
        for item in self.items(folder):
            here = f"{path}{item['name']}"
            if item["type"] == "folder":
                yield f"{here}/", None
                yield from self.walk(item["file_id"], f"{here}/")
            else:
                yield here, item["file_id"]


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
