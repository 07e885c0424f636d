"""The fixtures that the tests for organisations share. Each test has accounts and teams of its own."""

import pytest

from teams.members import Member, admin_command, unique


@pytest.fixture
def anna():
    return Member()


@pytest.fixture
def ben():
    return Member()


@pytest.fixture(scope="module")
def admin():
    """An administrator's account."""
    return Member(is_administrator=True)


@pytest.fixture
def setting():
    """`setting(name, value)` changes a setting of the cluster until the test ends."""
    names = set()

    def change(name, value):
        admin_command("settings", "set", name, str(value))
        names.add(name)

    yield change
    for name in names:
        admin_command("settings", "reset", name)


@pytest.fixture
def team(admin, anna):
    """A team drive that `anna` manages. Its "name" and "root_folder_id" identify it."""
    return admin.api("POST", "teams", {"name": unique("team"), "manager": anna.name})
