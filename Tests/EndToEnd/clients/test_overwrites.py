"""What saving over a file does, whichever protocol saves it."""

import os

import pytest

from harness.cluster import create_team

LINK = "inode/symlink"


@pytest.mark.parametrize("protocol", ["dav", "s3"])
def test_text_never_becomes_the_target_of_a_symbolic_link(anna, protocol):
    box = anna.create_folder("box")
    anna.put(box, "old.txt", b"target", kind=LINK)
    for name in "old.txt", "new.txt":
        if protocol == "dav":
            assert anna.dav("PUT", f"box/{name}", b"text", {"Content-Type": LINK}).status in (201, 204)
        else:
            anna.s3().put_object(Bucket="box", Key=name, Body=b"text", ContentType=LINK)
    assert [item["mime_type"] for item in anna.items(box)] == ["text/plain"] * 2


def test_a_copy_that_sets_a_links_time_leaves_it_a_link(anna):
    box = anna.create_folder("box")
    anna.put(box, "link", b"target", kind=LINK)
    anna.s3().copy_object(
        Bucket="box", Key="link", CopySource="box/link", MetadataDirective="REPLACE", ContentType=LINK, Metadata={"mtime": "1"})
    assert anna.items(box)[0]["mime_type"] == LINK


def test_a_busy_log_leaves_space_for_a_colleague(anna, ben):
    name, root = create_team(anna, anna, write=ben)
    anna.cairn("team", "set", name, "--quota", "4MB")
    log = anna.put(root, "log", b"before")
    for _ in range(50):
        ben.put(root, "log", os.urandom(100_000))
    anna.put(root, "report", os.urandom(2_000_000))
    assert anna.api("GET", f"files/{log}/versions")["items"][-1]["size"] == len(b"before")
