"""Finds things on the web page, and acts on it."""

import os

from axe_playwright_python.sync_playwright import Axe

from harness.cluster import PORT
from harness.waiting import eventually


def url(node=1):
    return f"https://127.0.0.1:{PORT + 10 * node}"


def drop(page, paths, x=600, y=500):
    """Drops files and folders of this machine on the list, as a file manager does."""
    connection = page.context.new_cdp_session(page)
    data = {"items": [], "files": [str(path) for path in paths], "dragOperationsMask": 1}
    for kind in ("dragEnter", "dragOver", "drop"):
        connection.send("Input.dispatchDragEvent", {"type": kind, "x": x, "y": y, "data": data})


def names(page):
    return page.locator(".grid [data-index] .label").all_text_contents()


def row(page, name):
    return page.locator(".grid [data-index]", has=page.get_by_text(name, exact=True))


def wait_until_cached(page, path):
    """Waits until the page and the response for this API path are cached for offline use."""
    eventually(lambda: page.evaluate("""async (path) => {
        const names = (await caches.keys()).filter((name) => name.startsWith("cairn-answers-"));
        const stores = await Promise.all(names.map((name) => caches.open(name)));
        const answers = (await Promise.all(stores.map((store) => store.keys()))).flat();
        return answers.some(({ url }) => url.includes(path)) && Boolean(await caches.match("/drive"));
    }""", f"/api/v1/{path}"))


def answer_as_to_an_older_session(page, pattern):
    """Refuses the POSTs to a path until the page has confirmed the login."""
    confirmations = []
    page.on("response", lambda response: response.url.endswith("me/confirm") and response.ok and confirmations.append(1))

    def answer(route):
        if route.request.method != "POST" or confirmations:
            return route.continue_()
        route.fulfill(status=403, json={"error": {"code": "confirmation_required", "message": "log in again"}})

    page.route(pattern, answer)


# Looks at the topmost layer of the page. What is scrolled out of view, or ends in an ellipsis, is fine.
LAYOUT_PROBLEMS = """() => {
    const layer = document.querySelector(":popover-open") ?? [...document.querySelectorAll("dialog[open]")].at(-1);
    const pane = [...(layer ?? document).querySelectorAll(".details")]
        .find((pane) => !pane.hidden && getComputedStyle(pane).position === "fixed");
    const problems = document.documentElement.scrollWidth > innerWidth ? ["the page scrolls sideways"] : [];
    for (const element of (pane ?? layer ?? document).querySelectorAll("button, a, input, select, textarea:not(.CodeMirror *), h1, h2, h3, .label")) {
        const box = element.getBoundingClientRect();
        if (box.width <= 1 || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
        const name = element.ariaLabel ?? (element.textContent || element.name);
        let [isInView, isCut] = [true, box.left < -1 || box.right > innerWidth + 1];
        for (let outer = element.parentElement; outer; outer = outer.parentElement) {
            const [frame, { overflowX, overflowY, position }] = [outer.getBoundingClientRect(), getComputedStyle(outer)];
            const isOutside = box.left < frame.left - 1 || box.right > frame.right + 1;
            const isBeyond = box.top < frame.top - 1 || box.bottom > frame.bottom + 1;
            if (overflowY === "auto" && isBeyond || overflowX === "auto" && isOutside && outer.matches(".table, .filters")) isInView = false;
            if (isInView && overflowX !== "visible" && (isOutside || isBeyond)) isCut = true;
            if (position === "fixed") break;
        }
        if (!isInView) continue;
        const top = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
        const isOverlay = top?.closest(".toasts, .drawer, .suggestions, .head, .details header, .page-controls");
        if (isCut) problems.push(`${name} is cut off`);
        else if (!element.contains(top) && !top?.contains(element) && !isOverlay) problems.push(`${name} is covered`);
    }
    return problems;
}"""


def expect_sound(page, name):
    """Checks the layout and the accessibility of a screen. With SCREENSHOTS=FOLDER, it saves a picture too."""
    if folder := os.environ.get("SCREENSHOTS"):
        scheme = "dark" if page.evaluate("matchMedia('(prefers-color-scheme: dark)').matches") else "light"
        page.screenshot(path=f"{folder}/{name}-{page.viewport_size['width']}-{scheme}.png")
    assert page.evaluate(LAYOUT_PROBLEMS) == []
    assert [(found["id"], found["nodes"][0]["html"][:200]) for found in Axe().run(page).response["violations"]] == []
