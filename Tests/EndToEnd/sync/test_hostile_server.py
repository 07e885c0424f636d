"""The desktop's answers are falsified. It must touch nothing outside its folder, and lose nothing."""

import json
import re

import pytest

from harness.computers import converge


@pytest.fixture
def synced(laptop, desktop, proxy):
    laptop.work("echo kept > kept; echo old > victim")
    converge(laptop, desktop)
    desktop.run("mkdir outside; echo secret > outside/victim")


def alter_items(proxy, change):
    def alter(path, status, body):
        if status == 200 and path.startswith(("sync/tree", "sync/changes")):
            answer = json.loads(body)
            change({item["name"]: item for item in answer["items"]})
            body = json.dumps(answer).encode()
        return status, body

    proxy.alter(alter)


def assert_outside_is_untouched(desktop):
    assert desktop.run("ls . outside; cat outside/victim").split() == [
        ".:", "Cairn", "bin", "outside", "outside:", "victim", "secret"]


@pytest.mark.parametrize("name", ["..", ".", "", "../outside/victim", "{home}/outside/victim", "a\0b", ".cairn"])
def test_a_hostile_name_is_reported_while_other_files_sync(laptop, desktop, proxy, synced, name):
    def rename(items):
        for old in ("file", "folder"):
            if old in items:
                items[old]["name"] = name.format(home=desktop.home)

    laptop.work("mkdir folder; echo x | tee file folder/marker folder/victim; echo good > good")
    laptop.sync()
    alter_items(proxy, rename)
    assert "on the server" in desktop.sync(code=1)
    assert desktop.files() == {"kept": "kept", "victim": "old", "good": "good"}
    assert_outside_is_untouched(desktop)
    proxy.fault = None
    laptop.work("mv file file2; mv folder folder2")
    expected = laptop.files()
    assert converge(laptop, desktop) == expected


@pytest.mark.parametrize("parent", ["link", "folder"], ids=["a symbolic link", "a cycle"])
def test_an_item_with_an_impossible_parent_is_not_created(laptop, desktop, proxy, synced, parent):
    def move(items):
        if "folder" in items:
            items["victim" if parent == "link" else "folder"]["parent"] = items[parent]["id"]

    laptop.work("mkdir folder; ln -s ../outside link; echo new > victim; mv victim folder; echo good > good")
    laptop.sync()
    alter_items(proxy, move)
    assert "not synced" in desktop.sync(code=1)
    assert desktop.has("good", "good") and desktop.has("victim", "old")
    assert_outside_is_untouched(desktop)


@pytest.mark.parametrize("size", [100, 3_000_000])
def test_wrong_bytes_never_reach_a_file(laptop, desktop, proxy, synced, size):
    laptop.work(f"{{ head -c {size} /dev/urandom; echo genuine; }} > victim; echo good > good")
    laptop.sync()
    proxy.alter(lambda path, status, body: (status, body.replace(b"genuine", b"falsify")))
    assert "victim: the server sent content that doesn't match its checksum" in desktop.sync(code=1)
    assert desktop.files() == {"kept": "kept", "victim": "old", "good": "good"}
    proxy.fault = None
    expected = laptop.files()
    assert converge(desktop, laptop) == expected


NO_ITEM = json.dumps({"error": {"code": "no_item", "message": "there is no such item"}}).encode()
ANSWERS = {
    "404 from a proxy": lambda body: (404, b"<html>Not Found</html>"),
    "404 from Cairn": lambda body: (404, NO_ITEM),
    "a captive portal": lambda body: (200, b"<html>Welcome to our hotel</html>"),
    "half an answer": lambda body: (200, body[:len(body) // 2]),
}


@pytest.mark.parametrize("answer, requests", [
    *[(answer, ".") for answer in ANSWERS],
    ("404 from Cairn", "files/fetch"), ("half an answer", "files/fetch"),
    ("404 from a proxy", "sync/commit"), ("a captive portal", "sync/commit")])
def test_wrong_answers_are_no_deletions(laptop, desktop, proxy, synced, answer, requests):
    laptop.work("echo new > victim")
    laptop.sync()
    desktop.work("echo mine > mine")
    proxy.alter(lambda path, status, body: ANSWERS[answer](body) if re.match(requests, path) else (status, body))
    assert re.search("Offline: .*changes are kept|not synced: .*Sync again", desktop.sync(code=1))
    assert desktop.files().keys() == {"kept", "victim", "mine"}
    proxy.fault = None
    assert converge(desktop, laptop) == {"kept": "kept", "victim": "new", "mine": "mine"}
