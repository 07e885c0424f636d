"""Search by meaning and suggested tags, with a fake embeddings server and with a real one."""

import json
import os
import re
import shutil
import subprocess
import threading
import zlib
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from harness.cluster import cluster
from harness.machine import free_port
from harness.waiting import eventually
from search.searcher import admin, names

KEY = "a-secret-key"
SYNONYMS = {"automobile": "car", "physician": "doctor"}


class FakeServer(ThreadingHTTPServer):
    """A text's vector counts its words. Synonyms share a dimension, and each model has other dimensions."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), FakeHandler)
        self.url, self.texts = f"http://127.0.0.1:{self.server_port}", []
        # This function replaces the answer, if it is set.
        self.fault = None

    def answer(self, model, texts):
        self.texts += texts
        if any(len(text) > 600 and "dense" in text for text in texts):
            return 500, b'{"error": "too many tokens"}'
        return self.fault(texts) if self.fault else vectors([self.vector(model, text) for text in texts])

    @staticmethod
    def vector(model, text):
        values = [0.001] + [0] * 511
        for word in re.findall(r"\w+", text.lower()):
            values[zlib.adler32(model.encode()) % 7 + zlib.crc32(SYNONYMS.get(word, word).encode()) % 500] += 1
        return values


class FakeHandler(BaseHTTPRequestHandler):
    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        is_allowed = self.path == "/v1/embeddings" and self.headers["Authorization"] == f"Bearer {KEY}"
        status, body = self.server.answer(request["model"], request["input"]) if is_allowed else (401, b"")
        with suppress(OSError):
            self.send_response(status)
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, *_):
        pass


def vectors(rows):
    return 200, json.dumps({"data": [{"index": index, "embedding": row} for index, row in enumerate(rows)]}).encode()


@pytest.fixture
def patient():
    """Searches wait for the server even on a busy machine, and tests may repeat them often."""
    settings = {"embeddings.query-timeout": "20s", "embeddings.queries-per-minute": "100000"}
    for name, value in settings.items():
        admin("settings", "set", name, value)
    yield
    admin("embeddings", "disable")
    for name in settings:
        admin("settings", "reset", name)


@pytest.fixture
def server(patient, tmp_path):
    (tmp_path / "key").write_text(KEY + "\n")
    with FakeServer() as fake:
        threading.Thread(target=fake.serve_forever, args=[0.05], daemon=True).start()
        fake.use = lambda model: admin("embeddings", "set", fake.url, "--model", model, "--credentials", f"{tmp_path}/key")
        assert fake.use("one")["dimensions"] == 512
        # The measured threshold is high, because this model finds all sentences with "the" similar.
        admin("settings", "reset", "embeddings.min-similarity")
        yield fake
        fake.shutdown()


def tag(user, item, *tags):
    user.api("PATCH", f"files/{item}", {"tags": list(tags)})


def suggested(user, item, node=1):
    """Asks again if the answer says so. An index may miss its deadline on a busy machine."""
    def ask():
        answer = user.api("GET", f"files/{item}/suggested-tags", node=node)
        return "Try again" not in answer.get("reason", "") and answer

    return eventually(ask)["tags"]


def scores(answer):
    return [(result["name"], result["score"]) for result in answer["results"]]


@pytest.mark.smoke
def test_a_synonym_finds_a_file_whose_tags_are_suggested(server, anna):
    red, blue = anna.put("root", "red.txt", b"red car"), anna.put("root", "blue.txt", b"blue fast car")
    tag(anna, anna.put("root", "soup.txt", b"onion soup"), "food")
    tag(anna, red, "garage")
    answer = anna.find("automobile", 2)
    assert names(answer) == ["red.txt", "blue.txt"] and answer["results"][0]["snippet"] == "red car"
    assert names(anna.find("automobile -red")) == ["blue.txt"] == names(anna.find('automobile "fast car"'))
    anna.find("xqzv", 0)
    assert eventually(lambda: anna.run("file", "tag", "blue.txt", "--suggest")) == "garage\n"
    tag(anna, blue, "Garage")
    assert suggested(anna, blue) == []
    assert KEY not in json.dumps([admin("settings", "list"), admin("embeddings", "show")])


def test_hidden_files_give_no_hit_rank_or_tag(server, anna, ben):
    team = anna.create_folder("Team")
    shared, own = anna.put(team, "shared.txt", b"red car"), ben.put("root", "own.txt", b"old blue car")
    tag(anna, shared, "fleet")
    share = anna.share(team, ben)
    before = scores(ben.find("automobile", 2))
    # The hidden files are more similar, and they would fill all places for hits.
    anna.put_many("root", {f"{number}.txt": b"car" for number in range(60)})
    tag(anna, anna.put("root", "secret.txt", b"old blue car"), "secret")
    for node in 1, 2, 3:
        eventually(lambda: "secret.txt" in names(anna.search('automobile "old"', node=node)))
        eventually(lambda: "shared.txt" not in names(anna.find("automobile", 50, node=node)))
        assert scores(ben.find("automobile", 2, node=node)) == before
        assert suggested(ben, own, node) == ["fleet"] and suggested(ben, shared, node) == []
    anna.api("DELETE", f"shares/{share['share_id']}")
    for node in 1, 2, 3:
        answer = ben.search("automobile", node=node)
        assert scores(answer) == [("own.txt", 1)] and len(answer["facets"]["owner"]) == 1
        assert suggested(ben, own, node) == []
        with pytest.raises(AssertionError, match="404"):
            suggested(ben, shared, node)


def test_only_a_new_version_or_a_new_model_is_embedded_again(server, anna):
    anna.put("root", "a.txt", b"my car")
    anna.find("automobile")
    anna.put("root", "a.txt", b"my doctor")
    assert names(anna.search("automobile")) == []
    anna.find("physician")
    admin("search", "rebuild")
    server.use("one")
    anna.find("physician")
    assert server.texts.count("my doctor") == 1
    server.use("two")
    eventually(lambda: server.texts.count("my doctor") == 2)
    anna.find("physician")
    admin("embeddings", "disable")
    anna.find("physician", 0)


def test_a_refused_passage_is_halved(server, anna):
    anna.put("root", "a.txt", b"dense " + b"car " * 240)
    anna.find("automobile")


def test_a_text_that_the_server_always_fails_on_pauses_no_other_job(server, anna, ben):
    def forbid(texts):
        return (403, b"") if "forbidden" in texts else vectors([server.vector("one", text) for text in texts])

    server.fault = forbid
    file = anna.put("root", "bad.txt", b"forbidden")
    eventually(lambda: "forbidden" in server.texts)
    ben.put("root", "a.txt", b"red car")
    ben.find("automobile")
    # Only a failed attempt is logged. A paused job would stop its kind again and again.
    logs = list(cluster.folder.glob("*/log"))
    eventually(lambda: any("job failed" in line and "API key" in line for log in logs for line in log.open()))
    server.fault = None
    anna.api("DELETE", f"files/{file}")


def test_one_account_cannot_flood_the_server(server, anna, ben):
    for user in anna, ben:
        user.put("root", "a.txt", b"red car")
        user.find("automobile")
    admin("settings", "set", "embeddings.queries-per-minute", "1")
    eventually(lambda: anna.search(f"red {os.urandom(4).hex()}")["partial"])
    answers = [anna.search(f"red flood{number}") for number in range(20)]
    assert all(names(answer) == ["a.txt"] for answer in answers)
    assert sum("flood" in text for text in server.texts) <= 1
    assert names(ben.search("the automobile")) == ["a.txt"]


def test_a_silent_server_leaves_the_words(server, anna):
    anna.put("root", "a.txt", b"red car")
    anna.find("automobile")
    admin("settings", "reset", "embeddings.query-timeout")
    released = threading.Event()
    server.fault = lambda _: released.wait() and (503, b"")
    try:
        answer = eventually(lambda: (found := anna.search("red"))["partial"] and found)
        assert names(answer) == ["a.txt"] and answer["partial"] == ["meaning_unavailable"]
    finally:
        released.set()


FAULTS = {
    "not JSON": lambda texts: (200, b"<html>"),
    "NaN": lambda texts: vectors([[float("nan")] * 512 for _ in texts]),
    "huge": lambda texts: (200, b" " * 50_000_000),
    "failing": lambda texts: (500, KEY.encode()),
    "other dimensions": lambda texts: vectors([[1, 2, 3] for _ in texts]),
}


def test_a_wrong_server_leaves_the_words_and_shows_in_the_status(server, anna):
    anna.put("root", "a.txt", b"red car")
    anna.find("automobile")
    for name, server.fault in FAULTS.items():
        answer = anna.search(f"red {name}")
        assert names(answer) == ["a.txt"] and answer["partial"] == ["meaning_unavailable"], name
    anna.put("root", "b.txt", b"my doctor")
    eventually(lambda: "3 dimensions instead of 512" in json.dumps(admin("status")))
    assert admin("embeddings", "show")["problems"]
    server.fault = None
    anna.find("physician")
    eventually(lambda: not admin("embeddings", "show")["problems"])
    assert KEY not in cluster.admin("audit", "list")


@pytest.fixture
def llama(patient):
    program, model = shutil.which("llama-server"), os.environ.get("EMBEDDINGS_MODEL")
    if not program or not model:
        pytest.skip("needs llama-server from llama.cpp, and EMBEDDINGS_MODEL, a file that minilm.py writes")
    port = free_port()
    words = [program, "--embeddings", "--model", model, "--threads", "1", "--port", str(port)]
    with subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        def is_set():
            assert process.poll() is None, "llama-server has exited"
            with suppress(AssertionError):
                return cluster.admin("embeddings", "set", f"http://127.0.0.1:{port}", "--model", "minilm")

        try:
            eventually(is_set)
            yield
        finally:
            process.kill()


def test_a_real_model_finds_files_without_their_words(llama, anna):
    files = {name: anna.put("root", name, text.encode()) for name, text in {
        "1.txt": "The landlord ends the lease of the flat on the first of March. Please return the keys.",
        "2.txt": "Simmer the onions in butter, add rice and broth, and stir in parmesan.",
        "3.txt": "The mechanic replaced the brake pads and changed the oil of the sedan.",
        "4.txt": "The rent for the flat rises by five percent, writes the landlord.",
        # Each of these characters is a token, so the server refuses the whole passage.
        "5.txt": "1+2=3;" * 160,
    }.items()}
    tag(anna, files["1.txt"], "housing")
    tag(anna, files["2.txt"], "cooking")
    for text, name in ("eviction notice for an apartment", "1.txt"), ("italian dinner recipe", "2.txt"), ("automobile repair", "3.txt"):
        eventually(lambda: names(anna.search(text))[:1] == [name])
    assert eventually(lambda: suggested(anna, files["4.txt"])) == ["housing"]
    eventually(lambda: "reason" not in anna.api("GET", f"files/{files['5.txt']}/suggested-tags"))
    assert names(anna.search("xqzv wpfk")) == []
