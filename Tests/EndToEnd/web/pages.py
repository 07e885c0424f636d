"""Finds things on the web page, and acts on it."""

from harness.cluster import PORT
from harness.waiting import eventually


def url(node=1):
    return f"https://127.0.0.1:{PORT + 10 * node}"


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
