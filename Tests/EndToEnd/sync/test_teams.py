"""Team drives in `cairn sync` and `cairn mount`."""

import pytest

from harness.cluster import create_team
from harness.computers import converge
from harness.machine import needs


@pytest.fixture
def team(anna, new_user):
    return create_team(anna, anna, write=new_user)[0]


def test_members_sync_a_team_drive_and_keep_their_files_while_it_is_deleted(anna, new_user, new_computer, team):
    managers, members = new_computer("one", anna, f"team:{team}"), new_computer("two", new_user, f"team:{team}")
    converge(managers, members)
    managers.work("mkdir docs; echo plan > docs/plan; echo old > old")
    members.work("head -c 3000000 /dev/urandom > large")
    converge(managers, members)
    members.work("mv docs papers; rm old")
    files = converge(members, managers)
    assert set(files) == {"papers/plan", "large"}
    anna.api("DELETE", f"teams/{team}")
    assert members.execute(["cairn", "sync", "Cairn", "--once"])[0] != 0
    assert members.files() == files
    anna.api("POST", f"teams/{team}/restore")
    members.work("echo new > new")
    assert set(converge(members, managers)) == {*files, "new"}


@needs("FUSE")
def test_a_member_mounts_a_team_drive(new_user, new_computer, team):
    computer = new_computer("laptop", new_user, f"team:{team}")
    computer.run("echo first > a; cairn put a $REMOTE")
    computer.mount()
    computer.run("echo second >> m/a")
    computer.settle()
    assert computer.run("cairn cat $REMOTE/a") == "first\nsecond"
