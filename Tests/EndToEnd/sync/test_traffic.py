"""The requests and bytes that a tree of text costs, which decide its speed on a slow connection."""

import json
import random

import pytest



def write_tree(folder):
    """Writes 120 folders in three levels, with small, medium and large texts. Returns their bytes."""
    dice = random.Random(1)
    words = [dice.randbytes(4).hex() for _ in range(50)]
    sizes = {f"{n % 4}/{n % 16}/{n}/{name}": size for n in range(100) for name, size in (("a", 3_000), ("b", 20_000))}
    for path, size in (sizes | {"large": 3_000_000}).items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(" ".join(dice.choices(words, k=size // 9)))
    return sum(sizes.values()) + 3_000_000


@pytest.mark.smoke
def test_a_tree_takes_few_requests_and_a_fraction_of_its_bytes(desktop, proxy):
    byte_count = write_tree(desktop.folder)
    proxy.dropped_headers = {"Expect"}
    for script, requests_max, share in [
        ("cairn put -q Cairn $REMOTE/", 30, 0.3), ("cairn put -q Cairn $REMOTE/", 12, 0.02),
        ("rm -r Cairn/*; cairn get -q $REMOTE/Cairn .", 30, 0.35),
        ("cairn sync Cairn --once --remote $REMOTE/synced", 40, 0.35),
        ("mkdir copy; cairn sync copy --once --remote $REMOTE/synced; diff -r -x .cairn Cairn copy", 30, 0.35),
    ]:
        proxy.requests, proxy.byte_count = [], 0
        desktop.run(script)
        assert len(proxy.requests) <= requests_max and proxy.byte_count < share * byte_count, script
    assert desktop.files() == (write_tree(desktop.home / "new") and desktop.files(desktop.home / "new"))


def test_a_folder_that_a_batched_listing_leaves_out_is_listed_by_itself(desktop, proxy):
    desktop.work("mkdir a b c; echo a > a/f; echo b > b/f; echo c > c/f; cairn put . $REMOTE/tree")
    proxy.alter(lambda path, status, body: (
        status, json.dumps({"folders": json.loads(body)["folders"][1:]}).encode() if path == "folders/list" else body))
    desktop.run("mkdir copy; cairn get $REMOTE/tree/. copy; diff -r Cairn copy")
    assert any("folders/list" in str(request) for request in proxy.requests)


def test_a_compressed_commit_whose_answer_is_lost_is_found_by_its_key(desktop, proxy):
    desktop.work("for name in a b c; do seq 2000 > $name; done")
    keys = []

    def lose_answer(method, target, forward):
        response, headers = forward(), forward.__self__.headers
        if not headers["Content-Encoding"]:
            return response
        keys.append(headers["Idempotency-Key"])
        desktop.process.kill()

    proxy.fault = lose_answer
    desktop.start()
    desktop.process.wait()
    proxy.fault, proxy.received = None, []
    desktop.sync()
    assert proxy.has_seen(keys[0])
