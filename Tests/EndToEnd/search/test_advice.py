"""Advice on storage, whose figures are compared with what deleting really frees."""

import json
import os

import pytest

from harness.waiting import eventually
from search.searcher import admin


def used(user):
    return user.api("GET", "me")["quota"]["used"]


def assert_frees(user, byte_count, delete):
    before = used(user)
    delete()
    eventually(lambda: used(user) <= before - byte_count)
    assert used(user) == before - byte_count


@pytest.mark.smoke
def test_deleting_frees_what_the_advice_states(anna, ben):
    kind, photo, draft = "application/octet-stream", os.urandom(30_000), os.urandom(50_000)
    folder = anna.create_folder("Photos")
    anna.put("root", "photo.bin", photo, kind)
    anna.put(folder, "again.bin", b"an earlier version", kind)
    copy = anna.put(folder, "again.bin", photo, kind)
    # The first version frees nothing, because the current one has the same bytes. The second is kept.
    for content in draft, os.urandom(20_000), os.urandom(40_000), draft:
        video = anna.put("root", "video.bin", content, kind)
    anna.api("PATCH", f"files/{video}/versions/2", {"keep_forever": True})
    old = anna.create_folder("Old")
    anna.put(anna.create_folder("Inner", old), "photo.bin", photo, kind)
    anna.api("DELETE", f"files/{old}")
    anna.share(folder, ben, "write")

    advice = anna.api("GET", "storage/advice", node=2)
    assert advice["partial"] == [] and used(anna) == 110_000 + 90_018
    assert advice["totals"] == {
        "duplicates": {"count": 1, "frees": 30_018}, "old_versions": {"count": 3, "frees": 40_018},
        "trash": {"count": 1, "frees": 30_000}}
    assert [[file["path"] for file in same["files"]] for same in advice["duplicates"]] == [
        ["/photo.bin", "/Photos/again.bin"]]
    assert [file["name"] for file in advice["large_files"]] == ["video.bin", "again.bin", "photo.bin"]
    assert json.loads(anna.run("file", "analyze", "--json")) == advice
    assert "/Photos/again.bin  /photo.bin" in anna.run("file", "analyze")
    assert ben.api("GET", "storage/advice")["large_files"] == []

    assert_frees(anna, advice["totals"]["trash"]["frees"], lambda: anna.api("DELETE", "trash"))
    assert_frees(anna, advice["duplicates"][0]["frees"], lambda: anna.api("DELETE", f"files/{copy}?permanent=true"))
    assert_frees(
        anna, advice["old_versions"][0]["frees"],
        lambda: [anna.api("DELETE", f"files/{video}/versions/{version}") for version in (1, 3)])
    (largest,) = anna.api("GET", "storage/advice?limit=1")["large_files"]
    assert_frees(anna, largest["frees"], lambda: anna.api("DELETE", f"files/{video}?permanent=true"))


def test_duplicates_are_found_across_pages(anna):
    anna.put_many("root", {f"{number:04}.bin": b"%08d" % (number % 5990) for number in range(6000)})
    advice = anna.api("GET", "storage/advice?limit=3")
    assert advice["totals"]["duplicates"] == {"count": 10, "frees": 80} and advice["partial"] == []
    assert [file["name"] for file in advice["duplicates"][0]["files"]] == ["0000.bin", "5990.bin"]
    assert len(advice["duplicates"]) == len(advice["large_files"]) == 3


def test_the_page_is_told_the_same_jobs_as_the_command_line(anna):
    admin("user", "set", anna.name, "--administrator")

    def blocked(jobs):
        return {job["kind"]: (job["dead"], job["obstacles"]) for job in jobs}

    eventually(lambda: blocked(anna.api("GET", "admin/jobs")["jobs"]) == blocked(admin("job", "status")))
    status = anna.api("GET", "admin/jobs", node=3)
    assert {"text", "thumbnail"} <= blocked(status["jobs"]).keys()
    assert [index["behind"] is not None for index in status["search_indexes"]] == [True] * 3
