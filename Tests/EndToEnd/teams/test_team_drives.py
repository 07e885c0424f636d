"""Team drives through the command line and the API. Tests/EndToEnd/sync, Tests/EndToEnd/clients and Tests/EndToEnd/web have the other clients."""

import json
import time

import pytest

from harness.cluster import create_team
from harness.waiting import eventually
from teams.members import Member, admin_command, unique


def notifications(user):
    return "\n".join(item["text"] for item in user.api("GET", "notifications")["items"])


@pytest.mark.smoke
def test_members_work_with_team_paths(admin, anna, ben, tmp_path):
    name = unique("design")
    path = f"team:{name}"
    assert "Dry run" in admin.cairn("team", "create", name, "--dry-run")
    assert "administrators" in anna.cairn("team", "create", name, fails=True)
    admin.cairn("team", "create", name, "--manager", anna.name, "--quota", "1GB")
    assert "aren't a member" in admin.cairn("ls", path, fails=True)
    assert ben.refusal("GET", f"teams/{name}") == ben.refusal("GET", "teams/missing") == (404, "no_team")
    anna.cairn("share", path, "--with", ben.name, "--permission", "write")
    (tmp_path / "plan.txt").write_text("a plan")
    ben.cairn("put", tmp_path / "plan.txt", f"{path}/docs/")
    ben.cairn("mv", f"{path}/docs/plan.txt", f"{path}/final.txt")
    assert anna.cairn("cat", f"{path}/final.txt") == "a plan"
    assert ben.api("GET", "me")["quota"]["used"] == 0
    eventually(lambda: path in ben.cairn("team", "list"))
    anna.cairn("rm", f"{path}/final.txt")
    assert f"{path}/final.txt" in ben.cairn("ls", "-l", "--trash", path)
    assert "managers" in ben.cairn("team", "empty-trash", name, fails=True)
    ben.cairn("trash", "restore", f"{path}/final.txt")
    ben.cairn("cp", f"{path}/final.txt", "/")
    ben.cairn("get", path, f"{tmp_path}/")
    assert (tmp_path / name / "final.txt").read_text() == "a plan"
    assert "needs a manager" in anna.cairn("share", path, "--revoke", anna.name, fails=True)
    ben.cairn("share", path, "--revoke", ben.name)
    assert path not in ben.cairn("team", "list")


def test_a_group_finds_the_files_that_it_may_read(admin, anna, ben, team):
    path, root, group = f"team:{team['name']}", team["root_folder_id"], unique("group")
    number = admin.api("POST", "admin/groups", {"name": group})["group_id"]
    membership = f"admin/groups/{number}/members/{ben.api('GET', 'me')['user_id']}"
    admin.api("PUT", membership)
    anna.cairn("share", path, "--with", f"group:{group}")
    anna.put(root, "open.txt", b"the pelican flies")
    anna.put(anna.create_folder("pay", root), "secret.txt", b"the pelican earns")
    anna.cairn("share", f"{path}/pay", "--with", f"group:{group}", "--permission", "none")
    eventually(lambda: f"{path}/pay/secret.txt" in anna.cairn("search", "pelican"))
    eventually(lambda: f"{path}/open.txt" in ben.cairn("search", "pelican"))
    assert "secret" not in ben.cairn("search", "pelican")
    admin.api("DELETE", membership)
    assert "open" not in ben.cairn("search", "pelican")


def test_managers_hear_of_an_appointment_and_of_a_full_drive(admin, anna, ben):
    name, root = create_team(admin, anna)
    admin.api("POST", f"teams/{name}/managers", {"user": ben.name})
    eventually(lambda: f'{ben.name} was made a manager of the team "{name}" by {admin.name}' in notifications(anna))
    assert admin.name in ben.cairn("account", "audit", "list", "--team", name)
    admin.cairn("team", "set", name, "--quota", "1MB")
    anna.put(root, "large", bytes(950_000))
    eventually(lambda: f'"{name}" is 90% full' in notifications(ben))
    assert anna.refusal("PUT", f"folders/{root}/files/more", b"x" * 100_000)[1] == "quota_exceeded"


def test_a_deleted_team_can_be_restored_until_its_time_is_over(admin, anna, setting):
    name, root = create_team(admin, anna)
    file = anna.put(root, "plan.txt", b"plan")
    link = anna.api("POST", "shares/public", {"resource_id": file})
    admin.cairn("team", "delete", name)
    assert anna.refusal("GET", f"files/{file}")[0] == anna.refusal("GET", f"links/{link['short_code']}")[0] == 404
    assert anna.api("GET", "teams")["items"] == []
    for listing in "search?q=plan", "recent", "starred", "sync/changes", "trash/shared":
        assert file not in json.dumps(anna.api("GET", listing))
    with pytest.raises(AssertionError, match="is a team drive"):
        admin_command("user", "delete", f"team:{name}", "--yes")
    admin.cairn("team", "restore", name)
    assert anna.api("GET", f"files/{file}/download") == b"plan"
    assert anna.api("GET", f"shares/{link['share_id']}/log")["items"] == []
    admin.cairn("team", "delete", name)
    eventually(lambda: setting("teams.restore-time", "1s") or name not in admin.cairn("team", "list", "--all"))
    assert anna.names(admin.api("POST", "teams", {"name": name, "manager": anna.name})["root_folder_id"]) == []


def test_a_deleted_team_leaves_shared_with_me(admin, anna, ben, team, setting):
    def counts():
        return [len(user.api("GET", "shared-with-me")["items"]) for user in (anna, ben)]

    name = team["name"]
    for folder in team["root_folder_id"], "root":
        anna.api("POST", "shares", {"resource_id": anna.put(folder, "plan.txt", b"plan"), "share_with": [ben.name]})
    eventually(lambda: counts() == [1, 2])
    admin.cairn("team", "delete", name)
    assert counts() == [0, 1]
    admin.cairn("team", "restore", name)
    assert counts() == [1, 2]
    admin.cairn("team", "delete", name)
    eventually(lambda: setting("teams.restore-time", "1s") or name not in admin.cairn("team", "list", "--all"))
    assert counts() == [0, 1]


def test_a_contained_account_is_released_before_it_becomes_a_team(anna):
    leaver = Member()
    file = leaver.put("root", "notes.txt", b"notes")
    convert = "user", "delete", leaver.name, "--to-team", unique("archive"), "--manager", anna.name, "--yes"
    admin_command("user", "contain", leaver.name)
    with pytest.raises(AssertionError, match="is contained"):
        admin_command(*convert)
    time.sleep(3)  # The drive hears of the containment in the background.
    admin_command("user", "contain", leaver.name, "--undo")
    admin_command(*convert)
    eventually(lambda: anna.refusal("GET", f"files/{file}/download") is None)


def test_a_removed_users_drive_keeps_its_ids_and_shares(anna, ben):
    leaver, name = Member(), unique("archive")
    own, foreign = leaver.put("root", "notes.txt", b"notes"), ben.put("root", "plan.txt", b"plan")
    leaver.cairn("share", "/notes.txt", "--with", ben.name)
    ben.cairn("share", "/plan.txt", "--with", leaver.name, "--permission", "write")
    kept, lost = (leaver.api("POST", "shares/public", {"resource_id": file})["short_code"] for file in (own, foreign))
    remove = "user", "delete", leaver.name, "--to-team", name, "--manager", anna.name
    admin_command(*remove, "--dry-run")
    leaver.api("GET", "me")
    admin_command(*remove, "--yes")
    assert leaver.refusal("GET", "me")[0] == 401
    for login in leaver.name, f"team:{name}":
        assert anna.refusal("POST", "login", {"name": login, "password": leaver.password})[0] == 401
    eventually(lambda: name in anna.cairn("team", "list"))
    assert anna.cairn("cat", f"team:{name}/notes.txt") == "notes"
    assert ben.api("GET", f"files/{own}/download") == b"notes"
    [shared] = json.loads(ben.cairn("share", "list", "--json"))["items"]
    assert ben.cairn("cat", shared["full_path"]) == "notes"
    assert [anna.refusal("GET", f"links/{code}") for code in (kept, lost)] == [None, (404, "no_link")]
    assert anna.refusal("GET", f"files/{foreign}")[0] == 404
    assert name not in admin_command("user", "list")
