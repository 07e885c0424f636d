"""Search by content through the API and the command line, and the life of the indexes."""

import json
import os

import pytest

from harness.cluster import cluster
from harness.waiting import eventually
from search.searcher import admin, names


@pytest.mark.smoke
def test_every_gateway_finds_a_text_with_its_snippet_and_facets(anna):
    anna.put("root", "letter.txt", "😀 Your lease is terminated.".encode())
    anna.put("root", "long.txt", b"filler " * 20_000 + b"terminating leases")
    anna.put("root", "lease.bin", b"\0\1", "application/zip")
    for node in 1, 2, 3:
        answer = anna.find("lease", 3, node=node)
        assert names(answer) == ["lease.bin", "letter.txt", "long.txt"]
    by_name, hit, _ = answer["results"]
    assert by_name["score"] is None and hit["score"] > 0 and hit["path"] == "/letter.txt"
    assert hit["snippet"] == "😀 Your lease is terminated." and hit["highlights"] == [{"start": 8, "end": 13}]
    assert answer["facets"]["type"] == [{"value": "text/plain", "count": 2}, {"value": "application/zip", "count": 1}]
    assert names(anna.search("lease", **{"in": "names"})) == ["lease.bin"]
    assert names(anna.find("lease", 1, min_size=1000)) == ["long.txt"]
    assert eventually(lambda: anna.run("search", '"is terminated"')) == "/letter.txt\n"
    assert "facets" in json.loads(anna.run("search", "lease", "--json"))


@pytest.mark.smoke
def test_a_revoked_share_is_gone_at_once(anna, ben):
    team = anna.create_folder("Team")
    anna.put(team, "plan.txt", b"the merger")
    anna.put("root", "private.txt", b"the merger")
    share = anna.share(team, ben)
    assert names(ben.find("merger")) == ["plan.txt"]
    anna.api("DELETE", f"shares/{share['share_id']}")
    for node in 1, 2, 3:
        answer = ben.search("merger", node=node)
        assert answer["results"] == [] and answer["facets"]["owner"] == []


TEXTS = ['a"', "a NEAR(b c)", "a* OR ^b", "x:a", "a\1b", "-a -b", "a " * 500, "日本" * 150]


def test_no_text_is_syntax(anna):
    anna.put("root", "one.txt", b"nothing here")
    anna.find("nothing")
    for text in TEXTS:
        assert anna.find(text, 0)["total"] == 0


def test_the_other_copy_answers_when_a_node_is_down(anna):
    anna.put("root", "a.txt", b"walrus")
    anna.find("walrus")
    for dead in "2", "3":
        cluster.run("kill", dead)
        try:
            anna.put("root", f"{dead}.txt", b"walrus")
            anna.find("walrus", int(dead))
        finally:
            cluster.run("restart", dead)


def test_a_damaged_index_is_rebuilt(anna):
    anna.put("root", "a.txt", b"walrus")
    anna.find("walrus")
    for node in "1", "2", "3":
        cluster.run("kill", node)
        for path in cluster.folder.glob(f"{node}/data/search/*"):
            path.write_bytes(os.urandom(path.stat().st_size))
        cluster.run("restart", node)
    for node in 1, 2, 3:
        anna.find("walrus", node=node)


def test_an_administrator_rebuilds_indexes_and_turns_them_off(anna):
    def text_count():
        return sum(node.get("texts", 0) for node in admin("search", "status")["nodes"])

    anna.put("root", "a.txt", b"walrus")
    anna.find("walrus")
    assert admin("search", "rebuild", anna.name) == {"done": True}
    anna.find("walrus")
    assert text_count() > 0
    admin("settings", "set", "search.enabled", "false")
    try:
        anna.find("walrus", 0)
        eventually(lambda: not list(cluster.folder.glob("*/data/search/*")))
    finally:
        admin("settings", "reset", "search.enabled")
    anna.find("walrus")
