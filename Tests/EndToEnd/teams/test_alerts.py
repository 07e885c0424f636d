"""Security alerts, and containing an account."""

import json
import shlex

import pytest

from harness.cluster import cluster
from harness.waiting import eventually
from teams.members import Member, admin_command, unique


def notified(user, kind, about):
    alerts = [item.get("alert", {}) for item in user.api("GET", "notifications")["items"]]
    return [alert for alert in alerts if (alert.get("kind"), alert.get("user")) == (kind, about)]


def listed():
    return [(alert["kind"], alert.get("user")) for alert in json.loads(admin_command("alert", "list", "--json"))]


def new_link(user):
    link = user.api("POST", "shares/public", {"resource_id": user.create_folder(unique("folder"))})
    return f"links/{link['short_code']}"


def guess(user, name, node):
    eventually(lambda: user.refusal("POST", "login", {"name": name, "password": "wrong"}, node=node)[0] == 401)


def test_many_links_alert_the_owner_and_the_administrators_once(admin, anna, ben):
    for _ in range(51):
        new_link(anna)
    [alert] = eventually(lambda: notified(admin, "many_links", anna.name))
    assert alert["text"] == f"{anna.name} created 50 public links within an hour in their own drive"
    assert notified(anna, "many_links", anna.name) == [alert]
    assert notified(ben, "many_links", anna.name) == []
    assert alert in admin.api("GET", "admin/alerts")["items"]
    assert listed().count(("many_links", anna.name)) == 1


def test_a_lockout_and_spraying_through_all_gateways_raise_alerts(admin, anna, setting):
    for index in range(10):
        guess(anna, admin.api("POST", "admin/users", {"name": unique("user")})["name"], 1 + index % 3)
    assert ("password_spraying", None) in listed()
    setting("account.login-failures", 3)
    for node in (1, 2, 3):
        guess(anna, anna.name, node)
    for user in (anna, admin):
        assert "127.0.0.1" in eventually(lambda: notified(user, "account_locked", anna.name))[0]["text"]


def test_an_alert_arrives_once_although_nodes_are_killed(admin):
    user = Member(is_administrator=True)
    for node in "123":
        cluster.kill_and_restart(node)
    assert len(eventually(lambda: notified(user, "new_administrator", user.name))) == 1
    assert ("new_administrator", user.name) in listed()


@pytest.mark.smoke
def test_containing_stops_an_account_and_its_rewinds_undo_the_damage(anna, ben, team):
    folder = team["root_folder_id"]
    file = anna.put(folder, "plan.txt", b"plan")
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name], "permission": "write"})
    ben.api("PUT", f"files/{file}/content", b"ransom")
    link = new_link(ben)
    assert "cairn rewind" in admin_command("user", "contain", ben.name, "--dry-run")
    ben.api("GET", link)

    rewinds = json.loads(admin_command("user", "contain", ben.name, "--json"))["rewinds"]
    commands = {rewind["owner"]: shlex.split(rewind["command"])[1:] for rewind in rewinds}
    assert set(commands) == {ben.name, f"team:{team['name']}"}
    assert ben.refusal("GET", "me", node=2)[0] == 401
    assert anna.refusal("GET", link, node=3) == (404, "no_link")
    anna.cairn(*commands[f"team:{team['name']}"], "--yes")
    assert anna.api("GET", f"files/{file}/download") == b"plan"

    password = json.loads(admin_command("user", "contain", ben.name, "--undo", "--json"))["password"]
    login = {"name": ben.name, "password": password, "new_password": unique("another horse")}
    ben.token = anna.api("POST", "login", login)["token"]
    assert anna.refusal("GET", link) == (404, "no_link")
    anna.api("GET", new_link(ben))


def test_links_from_before_a_takeover_work_again_after_the_release(admin, anna):
    link, user = new_link(anna), f"admin/users/{anna.api('GET', 'me')['user_id']}"
    admin.api("POST", f"{user}/contain", {"since": "2100-01-01T00:00:00Z"})
    assert admin.refusal("GET", link) == (404, "no_link")
    admin.api("PATCH", user, {"status": "active"})
    admin.api("GET", link)
    assert admin.refusal("POST", "login", {"name": anna.name, "password": anna.password})
