"""Times that people notice. `-s` prints them; they depend on the machine, so only the results are checked."""

import json
import statistics
import time
import uuid

import pytest
from conftest import Person, cluster, drop, kill_and_restart, row, url
from playwright.sync_api import expect
from test_uploads import expect_safe, make_tree

# `shown(name)` gives the page's time at the frame after that name has appeared in the list.
WATCH = """globalThis.shown = (name) => new Promise((resolve) => new MutationObserver((_, observer) => {
    if (![...document.querySelectorAll(".grid .label")].some((label) => label.textContent === name)) return;
    observer.disconnect();
    requestAnimationFrame(() => resolve(performance.now()));
}).observe(document, { subtree: true, childList: true, characterData: true }));
globalThis.started = shown("Inner");"""


def test_a_cold_start_and_the_way_back_to_a_folder(browser, session_of, anna, folder):
    anna.put(anna.make_folder("Inner", folder), "deep.txt", b"x")
    anna.put_many(folder, {f"z {number}": b"x" for number in range(100)})
    starts, returns = [], []
    for _ in range(9):
        with browser.new_context(ignore_https_errors=True, storage_state=session_of(anna)) as context:
            context.add_init_script(WATCH)
            page = context.new_page()
            page.wait_for_timeout(1000)  # the browser's new processes are still starting
            page.goto(f"{url()}/drive/folder/{folder}")
            starts.append(page.evaluate("started"))
            row(page, "Inner").dblclick()
            expect(row(page, "deep.txt")).to_be_visible()
            returns.append(page.evaluate(
                "async () => { const start = performance.now(); history.back(); return await shown('Inner') - start }"))
    for name, times, budget in ("cold start", starts, 300), ("back to a folder", returns, 50):
        print(f"\n{name}: {statistics.median(times):.0f} ms ({min(times):.0f} to {max(times):.0f}; budget {budget})")


@pytest.mark.parametrize("leader_dies", [False, True])
def test_ten_thousand_dropped_files_arrive(open_page, tmp_path, leader_dies):
    person = Person(f"dropper-{uuid.uuid4().hex[:8]}")
    tree = make_tree(tmp_path / "Many", 10_000, 4096)
    groups = json.loads(cluster("cairn", "admin", "group", "list", "--json"))
    leader = next(group["leader"] for group in groups if group["group"] == 1)
    page = open_page(f"{url(leader % 3 + 1)}/drive", person=person)
    expect(page.get_by_text("Nothing here yet")).to_be_visible()
    start = time.monotonic()
    drop(page, [tmp_path / "Many"])
    while person.ask("GET", "me")["file_count"] < 1000:
        assert time.monotonic() < start + 60
        page.wait_for_timeout(50)
    if leader_dies:
        kill_and_restart(str(leader))
    row(page, "Many").dblclick()
    expect(row(page, "part 0")).to_be_visible()
    expect_safe(page, 10_000)
    print(f"\n10,000 files, leader dies: {leader_dies}: {time.monotonic() - start:.1f} s (budget 20)")
    assert person.hashes("root") == tree
