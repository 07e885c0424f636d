"""Editing a text together, through the WebSocket."""

import json
import os
import random
import secrets
import ssl
import time
from concurrent.futures import ThreadPoolExecutor

import ottype
import pytest
import websocket

from harness.random_edits import random_edit, random_text, steps_of
from harness.waiting import eventually
from teams.members import Member

SCALE = float(os.environ.get("SCALE", 1))


class Editor:
    """A client that knows only the text that the server has confirmed."""

    def __init__(self, user, file, node=1):
        start = user.api("GET", f"files/{file}/editing/text")
        self.user, self.file, self.text, self.revision = user, file, start["text"], start["revision"]
        self.client, self.counter = secrets.token_hex(8), 0
        self.connect(node)

    def connect(self, node):
        self.socket = websocket.create_connection(
            f"wss://127.0.0.1:{self.user.port + 10 * node}/api/v1/files/{self.file}/editing?revision={self.revision}&client={self.client}",
            header={"Authorization": f"Bearer {self.user.token}"}, sslopt={"cert_reqs": ssl.CERT_NONE},
            suppress_origin=True, timeout=30)

    def send(self, steps, revision=None):
        self.counter += 1
        self.socket.send(json.dumps({"type": "edit", "revision": revision or self.revision, "counter": self.counter, "steps": steps}))

    def receive(self):
        message = json.loads(self.socket.recv())
        for edit in message.get("edits", []):
            done, rest = "", self.text
            for step in edit["steps"]:
                done, rest = (done + step, rest) if isinstance(step, str) else (done + rest[:max(step, 0)], rest[abs(step):])
            self.text, self.revision = done + rest, edit["revision"]
        return message

    def wait(self, condition):
        """Returns the first true result of the condition on an update, or the code of an error."""
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            message = self.receive()
            if result := message.get("code") or condition(message):
                return result
        raise AssertionError(f"the text is {self.text[:200]!r}")

    def edit(self, steps, revision=None):
        self.send(steps, revision)
        return self.wait(lambda update: next((edit for edit in update["edits"] if edit["counter"] == self.counter), None))

    def expect(self, text):
        assert self.text == text or self.wait(lambda _: self.text == text) is True

    def save(self):
        self.socket.send('{"type": "save"}')
        assert self.wait(lambda update: update["is_saved"]) is True


def download(user, file):
    return user.api("GET", f"files/{file}/download").decode()


@pytest.mark.parametrize("count", [pytest.param(15, marks=pytest.mark.smoke), int(1000 * SCALE)])
def test_the_shard_transforms_as_ottype_does(anna, count):
    draws = random.Random(count)
    text = random_text(draws, 12)
    file = anna.put("root", "a.txt", text.encode())
    editor = Editor(anna, file)
    for _ in range(count):
        base, first, second = editor.revision, random_edit(draws, text), random_edit(draws, text)
        later = ottype.transform(second, first, "right")
        assert editor.edit(steps_of(first))["steps"] == steps_of(first)
        assert editor.edit(steps_of(second), base)["steps"] == steps_of(later)
        text = ottype.apply(ottype.apply(text, first), later)
    editor.save()
    assert download(anna, file) == text


def test_edits_count_against_the_rate_limit(start_cluster):
    cluster = start_cluster()
    anna = Member("anna", **cluster.variables)
    file = anna.put("root", "a.txt", b"")
    editor = Editor(anna, file)
    cluster.admin("settings", "set", "requests.per-minute-account", 5)
    eventually(lambda: editor.edit(["x"]) == "too_many_requests", seconds=20)


def test_a_job_saves_and_replaces_its_own_version(anna):
    text = "\ufeffone\r\ntwo\nthree\r" * 3000
    file = anna.put("root", "a.txt", text.encode())
    editor = Editor(anna, file)
    for _ in range(2):
        editor.edit([1, "x"])
        assert editor.wait(lambda update: update["is_saved"]) is True
    assert download(anna, file) == "\ufeffxx" + text[1:]
    assert len(anna.api("GET", f"files/{file}/versions")["items"]) == 2


def test_an_edit_that_is_repeated_at_another_gateway_counts_once(anna):
    editor = Editor(anna, anna.put("root", "a.txt", b""))
    start = editor.revision
    editor.edit(["a"])
    editor.connect(2)
    editor.counter = 0
    editor.send(["a"], start)
    editor.edit([1, "b"])
    assert editor.text == "ab"


def test_a_save_from_outside_is_merged(anna):
    file = anna.put("root", "a.txt", b"one\ntwo\n")
    editor = Editor(anna, file, node=2)
    editor.edit([3, "!"])
    anna.put("root", "a.txt", b"zero\none\ntwo?\n")
    editor.expect("zero\none!\ntwo?\n")
    assert download(anna, file) == editor.text


def test_a_large_save_from_outside_is_merged_and_loaded_again(anna):
    file = anna.put("root", "a.txt", b"one\n")
    editor = Editor(anna, file)
    editor.edit([3, "!"])
    anna.put("root", "a.txt", b"one\n" + b"x" * 70_000)
    assert editor.wait(lambda _: False) == "revision_gone"
    assert Editor(anna, file).text == download(anna, file) == "one!\n" + "x" * 70_000


def test_a_binary_save_leaves_the_text_as_a_conflicted_copy(anna):
    file = anna.put("root", "a.txt", b"one")
    editor = Editor(anna, file)
    editor.edit([3, "!"])
    anna.put("root", "a.txt", b"\0")
    assert editor.wait(lambda _: False) == "revision_gone"
    assert sorted(download(anna, item["file_id"]) for item in anna.items("root")) == ["\0", "one!"]
    with pytest.raises(AssertionError, match="not_editable"):
        Editor(anna, file)


def test_a_viewer_follows_until_the_share_ends(anna, ben):
    folder = anna.create_folder("Shared")
    file = anna.put(folder, "a.txt", b"one")
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name], "permission": "read"})
    viewer, editor = Editor(ben, file, node=3), Editor(anna, file)
    assert viewer.edit(["x"]) == "forbidden"
    editor.edit([3, "!"])
    viewer.expect("one!")
    anna.api("PATCH", f"files/{file}", {"parent_folder_id": "root"})
    editor.edit(["secret"])
    assert (viewer.wait(lambda _: False), viewer.text) == ("no_item", "one!")


def test_a_socket_has_no_more_rights_than_its_token(anna):
    file = anna.put("root", "a.txt", b"one")
    anna.token = anna.api("POST", "login", {"name": anna.name, "password": anna.password})["token"]
    token = anna.api("POST", "me/tokens", {"name": "reader", "is_read_only": True})["token"]
    editor = Editor(anna, file)
    anna.api("POST", "logout")
    assert editor.edit(["x"]) == "unauthorized"
    anna.token = token
    assert Editor(anna, file).edit(["x"]) == "read_only_token"


def test_hostile_edits_are_refused(anna):
    editor = Editor(anna, anna.put("root", "a.txt", b"one"))
    for steps in [4, "x"], [-4], ["\0"], [2**31 - 1] * 3 + [-2**31] * 3:
        assert editor.edit(steps) == "edit_invalid"
    for steps in ["x" * 65_537], [1, "x"] * 2049:
        assert editor.edit(steps) == "edit_too_large"
    for revision in "0-1", f"{2**64 - 1}-0":
        assert editor.edit(["x"], revision) == "revision_gone"
    for steps in [-2**63], [1.5], ["\ud800"], {}:
        editor.connect(1)
        assert editor.receive()["edits"] == []
        editor.send(steps)
        assert editor.socket.recv() == ""


@pytest.mark.timing
def test_a_key_shows_on_another_gateway_within_100_milliseconds(anna):
    """Ten editors type five keys a second each. No two keys are the same character."""
    count, file = int(100 * SCALE), anna.put("root", "a.txt", b"text\n" * 2000)
    editors = [Editor(anna, file, node=1 + place % 3) for place in range(10)]
    typed, delays = {}, []

    def type_keys(place):
        editor, keys = editors[place], [chr(0x4E00 + place * count + number) for number in range(count)]
        due, queued, is_waiting = time.monotonic() + random.uniform(0, 0.2), "", False
        while len(editor.text) < 10_000 + 10 * count:
            if keys and time.monotonic() >= due:
                typed[keys[-1]] = place % 3, due
                queued, due = queued + keys.pop(), due + random.uniform(0.1, 0.3)
            if queued and not is_waiting:
                editor.send([queued])
                queued, is_waiting = "", True
            editor.socket.settimeout(max(due - time.monotonic(), 0.001) if keys else 15)
            try:
                edits = editor.receive()["edits"]
            except websocket.WebSocketTimeoutException:
                assert keys
                continue
            for edit in edits:
                is_waiting &= edit["counter"] is None
                delays.extend([time.monotonic() - typed[key][1] for key in edit["steps"][-1] if typed[key][0] != place % 3])

    with ThreadPoolExecutor(10) as threads:
        list(threads.map(type_keys, range(10)))
    assert len({editor.text for editor in editors}) == 1
    median, slow = (1000 * sorted(delays)[int(len(delays) * share)] for share in (0.5, 0.95))
    print(f"\n{10 * count} keys: median {median:.0f} ms, 95th percentile {slow:.0f} ms (budget 100)")
    assert slow < 100


def test_typing_after_a_refresh_is_no_sign_of_a_stolen_session(anna, setting):
    setting("account.session-grace-period", "1s")
    anna.token = anna.api("POST", "login", {"name": anna.name, "password": anna.password})["token"]
    editor = Editor(anna, anna.put("root", "a.txt", b""))
    anna.token = anna.api("POST", "login/refresh")["token"]
    time.sleep(3)
    assert editor.edit(["x"])["steps"] == ["x"] and anna.api("GET", "me")
