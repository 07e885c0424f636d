"""A rolling upgrade from a release without WebDAV and S3. PREVIOUS_RELEASE is the path of that program."""

import hashlib
import json
import os
import time

import pytest

from accounts import CAIRN, MIB, Account, hashes, make_tree, needs
from local_cluster import PORT, cluster
from signer import Signer
from test_failover import all_tags
from test_nextcloud import members, url
from test_webdav import properties

PREVIOUS = os.environ.get("PREVIOUS_RELEASE")
pytestmark = pytest.mark.skipif(not PREVIOUS, reason="set PREVIOUS_RELEASE to a program of format version 3")
# The previous release doesn't know this option of `cluster/local`.
WITHOUT_S3 = """#!/bin/bash
words=()
while (($#)); do if [ "$1" = --s3-listen ]; then shift; else words+=("$1"); fi; shift; done
exec "%s" "${words[@]}"
"""


def script(path, text):
    path.write_text(text)
    path.chmod(0o755)
    return str(path)


@pytest.fixture
def old(tmp_path):
    """The variables of a second cluster, which runs the previous release."""
    variables = {
        "LOCAL_FOLDER": str(tmp_path / "cluster"), "LOCAL_PORT": str(PORT + 30),
        "CAIRN": script(tmp_path / "previous", WITHOUT_S3 % os.path.abspath(PREVIOUS))}
    try:
        cluster("up", "3", **variables)
        yield variables
    finally:
        cluster("destroy", **variables)


def format_version(variables):
    return json.loads(cluster("cairn", "admin", "upgrade", "status", "--json", **variables))["format_version"]


def rest_tags(account, node):
    return {
        path: account.api("GET", f"files/{file}", node=node)["etag"]
        for path, file in account.walk("root") if file}


@needs("nextcloudcmd")
@needs("rclone")
def test_files_of_the_previous_release_are_served_by_all_protocols(old, tmp_path):
    assert format_version(old) == 3
    anna, ben = Account(tmp_path / "anna", **old), Account(tmp_path / "ben", **old)
    anna.run(old["CAIRN"], "put", make_tree(anna.home / "tree", large=41 * MIB), "/")
    tree = anna.items("root")[0]["id"]
    anna.put(tree, "edited", b"first"), anna.put(tree, "edited", b"second")
    anna.api("DELETE", f"files/{anna.put(tree, 'deleted', b'deleted')}")
    # S3 can only list so many names with an index, which the previous release didn't keep.
    names = [f"{'aB'[number % 2]}{number}" for number in range(2_100)]
    ben.put_many(ben.create_folder("flat"), dict.fromkeys(names, b""))
    ben.put(ben.create_folder("Plans"), "plan", b"plan")
    ben.run(old["CAIRN"], "share", "/Plans", "--with", anna.name, "--permission", "editor")
    tags = rest_tags(anna, 1)

    for node in 1, 2, 3:
        cluster("restart", str(node), **old | {"CAIRN": CAIRN})
        for gateway in 1, 2, 3:
            anna.api("PUT", f"folders/{tree}/files/meanwhile-{node}-{gateway}", os.urandom(50_000), node=gateway)
        assert rest_tags(anna, node).items() >= tags.items()
        if node < 3:
            # Clients wait after a 503. Any other answer could make them delete files or forget their login.
            assert format_version(old) == 3
            assert anna.dav("PROPFIND", node=node).status == anna.dav("PUT", "early", "x", node=node).status == 503
            assert Signer(anna, ("id", "secret"), node=node).request("GET", "tree").status == 503
    while format_version(old) == 3 or {anna.dav("PROPFIND", node=node).status for node in (1, 2, 3)} != {207}:
        time.sleep(0.2)

    stored, address, laptop = anna.stored(), f"https://127.0.0.1:{anna.port + 10}", anna.home / "laptop"
    assert anna.stored("tree").items() > hashes(anna.home / "tree").items()
    for kind in "other", "s3":
        anna.rclone(kind, address)("sync", "--retries=1", "cairn:tree", f"{kind}/tree")
        assert hashes(anna.home / kind) == stored
    sync = anna.syncer("nextcloudcmd", address, laptop)
    sync()
    assert hashes(laptop) == stored | {"Shared with me/Plans/plan": hashlib.sha256(b"plan").hexdigest()}
    pages = ben.s3().get_paginator("list_objects_v2").paginate(Bucket="flat")
    assert [entry["Key"] for page in pages for entry in page["Contents"]] == sorted(names)
    assert [item["trashbin-filename"] for item in members(anna, url(anna, "trashbin", "trash")).values()] == ["deleted"]
    versions = url(anna, "versions", f"versions/{properties(anna, 'tree/edited', 'oc:fileid')['fileid']}")
    assert [anna.request("GET", f"{versions}/{name}").body for name in members(anna, versions)] == [b"second", b"first"]

    # With this option, a node stands for the next release.
    following = script(tmp_path / "next", f'#!/bin/sh\n[ "$1" != server ] || set -- "$@" --format-version-max 5\nexec "{CAIRN}" "$@"\n')
    shown, inodes = all_tags(anna, 1), {path: (laptop / path).stat().st_ino for path in stored}
    for program in CAIRN, following:
        for node in 1, 2, 3:
            cluster("restart", str(node), **old | {"CAIRN": program})
            assert all_tags(anna, node) == shown
    while format_version(old) < 5:
        time.sleep(0.2)
    assert all_tags(anna, 2) == shown and rest_tags(anna, 2).items() >= tags.items()

    # A change far below folders of the previous release reaches the app, which downloads nothing else.
    anna.s3().put_object(Bucket="tree", Key="a/b/c/new", Body=b"new")
    sync()
    assert hashes(laptop / "tree") == anna.stored("tree")
    assert {path: (laptop / path).stat().st_ino for path in stored} == inodes
