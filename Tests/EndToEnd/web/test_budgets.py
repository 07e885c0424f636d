"""Latencies that users notice. `-s` prints them; they depend on the machine, so only the results are checked."""

import json
import os
import statistics
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import pytest
from playwright.sync_api import expect

from harness.cluster import User, cluster
from harness.waiting import eventually
from web.pages import drop, row, url
from web.test_uploads import expect_uploaded, make_tree

# `shown(name)` returns the page's time at the frame after that name has appeared in the list.
WATCH = """globalThis.shown = (name) => new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error(`${name} was not shown`)), 30_000);
    new MutationObserver((_, observer) => {
        if (![...document.querySelectorAll(".grid .label")].some((label) => label.textContent === name)) return;
        observer.disconnect();
        requestAnimationFrame(() => resolve(performance.now()));
    }).observe(document, { subtree: true, childList: true, characterData: true });
});
globalThis.started = shown("Inner");"""

# Records the time of the last key, and for each key the time until the next frame has been drawn.
KEYS = """globalThis.paints = [];
addEventListener("keydown", ({ timeStamp }) => {
    globalThis.pressed = timeStamp;
    requestAnimationFrame(() => setTimeout(() => paints.push(performance.now() - timeStamp)));
}, true);"""
# The budgets are for ENTRIES=1000000, which takes minutes to store.
ENTRY_COUNT = int(os.environ.get("ENTRIES", 20_000))


def report(name, times, budget="none"):
    print(f"\n{name}: {statistics.median(times):.0f} ms ({min(times):.0f} to {max(times):.0f}; budget {budget})")


@contextmanager
def timed_page(browser, session, folder):
    """Opens a page with empty caches. The folder's first row must be "Inner"."""
    with browser.new_context(ignore_https_errors=True, storage_state=session) as context:
        context.add_init_script(WATCH + KEYS)
        page = context.new_page()
        page.wait_for_timeout(1000)  # the browser's new processes are still starting
        page.goto(f"{url()}/drive/folder/{folder}")
        page.evaluate("started")
        yield page


def test_a_cold_start_and_going_back_to_a_folder(browser, session_of, anna, folder):
    anna.put(anna.create_folder("Inner", folder), "deep.txt", b"x")
    anna.put_many(folder, {f"z {number}": b"x" for number in range(100)})
    starts, returns = [], []
    for _ in range(9):
        with timed_page(browser, session_of(anna), folder) as page:
            starts.append(page.evaluate("started"))
            row(page, "Inner").dblclick()
            expect(row(page, "deep.txt")).to_be_visible()
            returns.append(page.evaluate(
                "async () => { const start = performance.now(); history.back(); return await shown('Inner') - start }"))
    report("cold start", starts, 300)
    report("back to a folder", returns, 50)


def test_a_change_at_another_node_is_shown(browser, session_of, anna, folder):
    anna.create_folder("Inner", folder)
    times = []
    with timed_page(browser, session_of(anna), folder) as page:
        for number in range(9):
            page.wait_for_timeout(1500)
            page.evaluate(f"() => {{ globalThis.seen = shown('new-{number}') }}")
            start = time.time() * 1000
            anna.api("PUT", f"folders/{folder}/files/new-{number}", b"x", node=2)
            times.append(page.evaluate("async () => performance.timeOrigin + await seen") - start)
    report("a change made elsewhere", times, 200)


def wait_for_idle_processors():
    """After a large import, all three nodes compact their databases on the browser's processors."""
    def idle_seconds():
        with open("/proc/uptime") as file:
            return float(file.read().split()[1])

    for _ in range(ENTRY_COUNT // 4000):
        before = idle_seconds()
        time.sleep(2)
        if idle_seconds() - before > 1.7 * os.cpu_count():
            return


def name_of(number):
    return f"report {number:07} {('draft', 'final', 'notes')[number % 3]}.txt"


@pytest.fixture(scope="module")
def archive():
    """Returns a user and their folder of ENTRY_COUNT files."""
    user = User(f"archivist-{uuid.uuid4().hex[:8]}")
    folder = user.create_folder("Archive")
    user.create_folder("Inner", folder)

    def store(start):
        user.put_many(folder, {name_of(number): b"x" for number in range(start, start + 1000)})

    with ThreadPoolExecutor(2) as threads:
        list(threads.map(store, range(0, ENTRY_COUNT, 1000)))
    wait_for_idle_processors()
    return user, folder


def test_numbered_pages_of_a_huge_folder_begin_at_their_rows(archive):
    user, folder = archive
    for limit, page in (7, 2), (1000, 11), (73, 138), (1000, ENTRY_COUNT // 1000 + 1), (1000, 10_000):
        items = user.api("GET", f"folders/{folder}/contents?limit={limit}&page={page}")["items"]
        first = limit * (page - 1) - 1  # "Inner" comes before the files
        assert [item["name"] for item in items] == list(map(name_of, range(first, min(first + limit, ENTRY_COUNT))))


def test_a_huge_folder_opens_and_follows_the_keys(browser, session_of, archive):
    user, folder = archive
    starts, ends, paints = [], [], []
    for _ in range(5):
        with timed_page(browser, session_of(user), folder) as page:
            starts.append(page.evaluate("started"))
            page.evaluate(f"() => {{ globalThis.seen = shown('{name_of(ENTRY_COUNT - 1)}') }}")
            page.keyboard.press("End")
            ends.append(page.evaluate("async () => await seen - pressed"))
            for key in ["ArrowUp"] * 30 + ["PageUp", "Shift+ArrowUp"] * 5:
                page.keyboard.press(key, delay=50)
            paints += page.evaluate("paints")
            assert page.locator(".grid [role=row]").count() <= 60
    report(f"first rows of {ENTRY_COUNT}", starts, 300)
    report("last rows", ends)
    print(f"key to paint, p95: {statistics.quantiles(paints, n=20)[-1]:.0f} ms (budget 50)")


def test_a_search_in_a_huge_drive_shows_hits_while_typing(browser, session_of, archive):
    user, folder = archive
    times = []
    eventually(lambda: not user.api("GET", "search?q=report+0001234")["pending"])
    with timed_page(browser, session_of(user), folder) as page:
        field = page.get_by_role("searchbox")
        for number in range(1234, ENTRY_COUNT, ENTRY_COUNT // 9):
            # Nothing is found until the last key has removed the typing error.
            field.fill(f"report {number:07}x")
            page.wait_for_timeout(500)
            page.evaluate(f"() => {{ globalThis.seen = shown('{name_of(number)}') }}")
            field.press("Backspace")
            times.append(page.evaluate("async () => await seen - pressed"))
    report(f"from a key to the first hit in {ENTRY_COUNT}", times, 100)


@pytest.mark.timing
@pytest.mark.parametrize("leader_dies", [False, True])
def test_ten_thousand_dropped_files_arrive(open_page, tmp_path, leader_dies):
    user = User(f"dropper-{uuid.uuid4().hex[:8]}")
    tree = make_tree(tmp_path / "Many", 10_000, 4096)
    groups = json.loads(cluster.admin("raft", "list", "--json"))
    leader = next(group["leader"] for group in groups if group["group"] == 1)
    page = open_page(f"{url(leader % 3 + 1)}/drive", user=user)
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    start = time.monotonic()
    drop(page, [tmp_path / "Many"])
    eventually(lambda: user.api("GET", "me")["file_count"] >= 1000)
    if leader_dies:
        cluster.kill_and_restart(str(leader))
    row(page, "Many").dblclick()
    expect(row(page, "part 0")).to_be_visible()
    expect_uploaded(page, 10_000)
    print(f"\n10,000 files, leader dies: {leader_dies}: {time.monotonic() - start:.1f} s (budget 20)")
    assert user.hashes("root") == tree
