"""A rolling upgrade from a release without teams. PREVIOUS_RELEASE is the path of that program."""

import os

import pytest
from local_cluster import PORT, cluster
from members import Member, eventually
from test_rewind import finished, now

PREVIOUS = os.environ.get("PREVIOUS_RELEASE")
pytestmark = pytest.mark.skipif(not PREVIOUS, reason="set PREVIOUS_RELEASE to a program of format version 5")


@pytest.fixture
def second_cluster(tmp_path):
    variables = {"LOCAL_FOLDER": str(tmp_path / "cluster"), "LOCAL_PORT": str(PORT + 30)}
    try:
        cluster("up", "3", CAIRN=PREVIOUS, **variables)
        yield variables
    finally:
        cluster("destroy", **variables)


def test_files_of_the_previous_release_can_be_rewound_after_the_upgrade(second_cluster):
    anna = Member(is_administrator=True, CAIRN=PREVIOUS, **second_cluster)
    folder, team = anna.create_folder("work"), {"name": "design", "manager": anna.name}
    old = anna.put(folder, "old", os.urandom(100_000))
    for node in 1, 2:
        cluster("restart", str(node), **second_cluster)
        for gateway in 1, 2, 3:
            for name in "edited", "deleted":
                file = anna.api("PUT", f"folders/{folder}/files/{name}", os.urandom(50_000), node=gateway)["file_id"]
            anna.api("POST", "shares/public", {"resource_id": file}, node=gateway)
            anna.api("DELETE", f"files/{file}?permanent=true", node=gateway)
        assert anna.refusal("POST", "teams", team)[0] == 503
    cluster("restart", "3", **second_cluster)
    eventually(lambda: not anna.refusal("POST", "teams", team))
    eventually(lambda: not anna.refusal("POST", f"folders/{folder}/rewind", {"to": now(), "dry_run": True}))

    good, past = anna.hashes(folder), now()
    anna.put(folder, "edited", b"encrypted")
    anna.api("DELETE", f"files/{old}?permanent=true")
    finished(anna, folder, anna.api("POST", f"folders/{folder}/rewind", {"to": past}))
    assert anna.hashes(folder) == good
    cluster("cairn", "admin", "status", **second_cluster)
