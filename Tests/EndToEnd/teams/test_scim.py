"""SCIM: an independent compliance tester, and the requests that Entra ID and Okta send."""

import http.client
import json
import re
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

import httpx2
import pytest
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import Status, check_server

from harness.cluster import PORT, TLS, cluster
from harness.waiting import eventually
from teams.members import admin_command, hold_back, unique

ENTERPRISE = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User"


class SCIMClient:
    def __init__(self, token=None):
        self.token = token or json.loads(admin_command("sso", "scim-token", "create", "--json"))["token"]

    def __call__(self, method, path, body=None, status=None, node=1, **query):
        connection = http.client.HTTPSConnection("127.0.0.1", PORT + 10 * node, context=TLS, timeout=60)
        connection.request(method, f"/scim/v2/{path}?{urllib.parse.urlencode(query)}", body and json.dumps(body),
                           {"Authorization": f"Bearer {self.token}", "Content-Type": "application/scim+json"})
        response = connection.getresponse()
        content = response.read()
        connection.close()
        assert response.status == status if status else response.status < 300, content
        return content and json.loads(content)

    def patch(self, path, *operations, **options):
        return self("PATCH", path, {"Operations": operations}, **options)

    def find(self, kind, text, **query):
        return self("GET", kind, filter=text, **query)["Resources"]

    def path_of(self, user):
        return "Users/" + self.find("Users", f'userName eq "{user.name}"')[0]["id"]

    def new_user(self):
        return self("POST", "Users", {"userName": unique("user")})["id"]

    def members(self, group):
        return {member["value"] for member in self("GET", group)["members"]}


@pytest.fixture
def scim():
    return SCIMClient()


def account(name):
    return json.loads(admin_command("user", "show", name, "--json"))


def test_the_compliance_tester_finds_no_failure(start_cluster):
    own = start_cluster()  # The tester reads only the first page of a list, and the shared cluster has many users.
    token = json.loads(own.admin("sso", "scim-token", "create", "--json"))["token"]
    headers = {"Authorization": f"Bearer {token}"}
    with httpx2.Client(base_url=f"https://127.0.0.1:{own.port + 10}/scim/v2", headers=headers, verify=False, timeout=60) as web:
        client = SyncSCIMClient(web)
        client.discover()
        results = check_server(client)
    assert [result for result in results if result.status != Status.SUCCESS] == []
    assert len(results) > 50


@pytest.mark.smoke
def test_entra_creates_changes_and_deactivates_a_user(scim):
    name = unique("ann")
    login = f"{name.title()}@example.org"
    assert scim.find("Users", f'userName eq "{login}"') == []
    user = {"userName": login, "externalId": name, "active": True, "roles": [], "title": None,
            "name": {"givenName": "Ann", "familyName": "Lee"}, ENTERPRISE: {"department": "Sales"}}
    path = "Users/" + scim("POST", "Users", user, status=201)["id"]
    assert scim("POST", "Users", user, status=409)["scimType"] == "uniqueness"
    scim.patch(path, {"op": "Replace", "path": 'emails[type eq "work"].value', "value": login},
               {"op": "Add", "path": f"{ENTERPRISE}:manager", "value": "1"},
               {"op": "Add", "path": 'phoneNumbers[type eq "work"].value', "value": "1"},
               {"op": "replace", "value": {"name.familyName": "Kim"}},
               {"op": "Replace", "path": "active", "value": "False"})
    [found] = scim.find("Users", f'USERNAME Eq "{login.upper()}"', node=2)
    assert (found["userName"], found["active"], found["emails"]) == (login, False, [{"type": "work", "value": login}])
    assert scim.find("Users", f'externalId eq "{name}"', node=2) == [found]
    assert account(name).items() >= {"display_name": "Ann Kim", "email": login, "status": "disabled"}.items()


@pytest.mark.smoke
def test_members_are_added_and_removed_in_both_dialects(scim):
    first, second, third = users = [scim.new_user() for _ in range(3)]
    id = scim("POST", "Groups", {"displayName": unique("Sales & Marketing"), "members": []})["id"]
    group, name = f"Groups/{id}", unique('The "A" Team')
    scim.patch(group, {"op": "Add", "path": "members", "value": [{"$ref": None, "value": user} for user in users]})
    scim.patch(group, {"op": "Remove", "path": "members", "value": [{"$ref": None, "value": first}]})
    scim.patch(group, {"op": "remove", "path": f'members[value eq "{second}"]'},
               {"op": "replace", "value": {"id": id, "displayName": name}})
    for stranger in ("nobody", id):
        scim.patch(group, {"op": "replace", "path": "members", "value": [{"value": stranger}]}, status=400)
    assert scim.members(group) == {third}
    assert "members" not in scim.find("Groups", f"displayName eq {json.dumps(name)}", excludedAttributes="members")[0]
    assert [len(scim.find("Groups", f'id eq "{id}" and members[value eq "{user}"]')) for user in users] == [0, 0, 1]
    scim("DELETE", group, status=204)
    scim("GET", group, status=404)


@pytest.mark.parametrize("method", ["PUT", "PATCH"])
def test_deleted_users_do_not_block_a_change_of_members(scim, method):
    def members(*users):
        return [{"value": user} for user in users]

    leaving, joining, deleted, removed = (scim.new_user() for _ in range(4))
    scim("DELETE", f"Users/{deleted}")
    admin_command("user", "delete", removed, "--yes")
    name, wanted = unique("staff"), members(deleted, joining, removed, "999")
    group = "Groups/" + scim("POST", "Groups", {"displayName": name, "members": members(leaving, deleted)})["id"]
    assert scim.members(group) == {leaving}
    if method == "PUT":
        scim("PUT", group, {"displayName": name, "members": wanted})
    else:
        scim.patch(group, {"op": "remove", "path": f'members[value eq "{deleted}"]'},
                   {"op": "remove", "path": "members", "value": members(leaving, removed)},
                   {"op": "add", "path": "members", "value": wanted})
    assert scim.members(group) == {joining}
    eventually(lambda: any("skipped unknown members" in line and removed in line for line in cluster.run("logs", "1").splitlines()))


@pytest.mark.parametrize("deletes", [False, True])
def test_a_leaver_is_logged_out_everywhere_and_the_files_stay(scim, anna, ben, deletes):
    file = anna.put("root", "plan.txt", b"plan")
    anna.api("POST", "shares", {"resource_id": file, "share_with": [ben.name]})
    admin_command("sso", "adopt", anna.name)
    path = scim.path_of(anna)
    if deletes:
        scim("DELETE", path)
    else:
        scim.patch(path, {"op": "replace", "value": {"active": False}})
        assert scim("PUT", path, {"userName": anna.name})["active"] is False
        assert "active" not in scim.patch(path, {"op": "remove", "path": "active"})
    assert [anna.refusal("GET", "me", node=node)[0] for node in (1, 2, 3)] == [401] * 3
    assert account(anna.name)["status"] == "disabled"
    assert ben.api("GET", f"files/{file}/download") == b"plan"


def test_a_leaver_is_disabled_even_if_the_new_address_is_taken(scim, anna, ben):
    address = f"{ben.name}@example.org"
    admin_command("user", "set", ben.name, "--email", address)
    admin_command("sso", "adopt", anna.name)
    request = "PUT", scim.path_of(anna), {"userName": anna.name, "active": False, "emails": [{"value": address}]}
    refusal = scim(*request, status=409)
    assert anna.refusal("GET", "me") == (401, "unauthorized")
    assert refusal["scimType"] == "uniqueness" and f"user set {ben.name} --email ''" in refusal["detail"]
    admin_command("user", "set", ben.name, "--email", "")
    scim(*request)


def test_a_member_is_removed_even_if_the_new_name_of_the_group_is_taken(scim):
    staying, leaving, taken = scim.new_user(), scim.new_user(), unique("taken")
    scim("POST", "Groups", {"displayName": taken})
    members = [{"value": staying}, {"value": leaving}]
    group = "Groups/" + scim("POST", "Groups", {"displayName": unique("sales"), "members": members})["id"]
    scim("PUT", group, {"displayName": taken, "members": members[:1]}, status=409)
    assert scim.members(group) == {staying}


def test_only_the_latest_token_works_and_only_for_scim(scim, admin, anna):
    SCIMClient(admin.token)("GET", "Users", status=401)
    anna.token = scim.token
    assert anna.refusal("GET", "me")[0] == 401
    admin_command("sso", "scim-token", "create", "--dry-run")
    scim.patch(scim.path_of(admin), {"op": "add", "path": "externalId", "value": "intruder"}, status=403)
    newer = SCIMClient()
    scim("POST", "Users", {"userName": "intruder"}, status=401, node=2)
    admin_command("sso", "scim-token", "revoke")
    newer("DELETE", "Users/1", status=401, node=3)


def test_a_request_that_is_held_back_until_the_token_is_revoked_fails(scim, admin):
    name = unique("intruder")
    held = [hold_back(scim, "POST", "/scim/v2/Users", {"userName": name}), hold_back(scim, "DELETE", f"/scim/v2/Users/{scim.new_user()}")]
    admin_command("sso", "scim-token", "revoke")
    assert [finish() for finish in held] == [401, 401]
    assert admin.api("GET", f"admin/users?q={name}")["items"] == []


def test_an_auditor_can_be_deactivated_but_not_taken_over(scim, anna):
    path = scim.path_of(anna)
    admin_command("sso", "link", anna.name, anna.name)
    scim.patch(path, {"op": "add", "path": "externalId", "value": anna.name})
    admin_command("user", "set", anna.name, "--auditor")
    scim.patch(path, {"op": "replace", "path": "externalId", "value": unique("intruder")}, status=403)
    scim.patch(path, {"op": "replace", "path": "active", "value": False})
    assert account(anna.name)["status"] == "disabled"


def test_names_are_transliterated(scim):
    def groups():
        return set(re.findall(rf"[\w.-]+-{tag}[\d-]*", admin_command("group", "list")))

    tag = unique("x")
    for name in "Ärzte", "A\u0308rzte!", "Straße Łódź", "Équipe İzmir":
        group = scim("POST", "Groups", {"displayName": f"{name} {tag}"})
        assert group["displayName"] == f"{name} {tag}"
    others = {f"aerzte-{tag}", f"aerzte-{tag}-2", f"strasse-lodz-{tag}"}
    assert groups() == others | {f"equipe-izmir-{tag}"}
    for members in [], [{"value": scim.new_user()}]:
        scim("PUT", f"Groups/{group['id']}", {"displayName": f"Büro {tag}", "members": members})
        assert groups() == others | {f"buero-{tag}"}

    id = scim("POST", "Users", {"userName": f"Jörg.{tag}@example.org", "externalId": tag})["id"]
    scim("PUT", f"Users/{id}", {"userName": f"Jürgen.{tag}", "externalId": tag})
    scim("DELETE", f"Users/{id}")
    assert scim("POST", "Users", {"userName": f"René.{tag}", "externalId": tag})["id"] == id
    assert account(id)["name"] == f"joerg.{tag}"


def test_teams_are_invisible(scim, team):
    name = f"team:{team['name']}"
    assert scim.find("Users", f'userName eq "{name}"') == []
    for method in ("GET", "DELETE"):
        scim(method, f"Users/{account(name)['user_id']}", status=404)


def test_bad_requests_change_nothing(scim):
    path = f"Users/{scim.new_user()}"
    before = scim("GET", path)
    for text in ['userName co "a"', 'userName eq "a" or id eq "1"', 'userName eq "a\\', "a[" * 300, 'title eq "a"']:
        assert scim("GET", "Users", filter=text, status=400)["scimType"] == "invalidFilter"
    for operation in [{"op": "move"}, {"op": "remove"}, {"op": "remove", "path": "userName"},
                      {"op": "add", "path": "active", "value": "maybe"},
                      {"op": "add", "path": "externalId", "value": "a" * 5000}]:
        scim.patch(path, {"op": "add", "path": "displayName", "value": "changed"}, operation, status=400)
    assert scim("GET", path) == before
    assert scim("GET", "Users", startIndex=2**63 - 1, count=-2**63)["Resources"] == []


def test_large_groups_concurrent_changes_and_paging(scim):
    with ThreadPoolExecutor(6) as threads:
        users = list(threads.map(lambda _: scim.new_user(), range(272)))
        members = [{"value": user} for user in users]
        group = "Groups/" + scim("POST", "Groups", {"displayName": unique("all"), "members": members[12:]})["id"]
        list(threads.map(lambda index: scim.patch(
            group, {"op": "add", "path": "members", "value": [members[index]]}, node=1 + index % 3), range(12)))
        assert scim.members(group) == set(users)
        total = scim("GET", "Users", count=0)["totalResults"]
        listed = [user["id"] for start in range(1, total + 1, 70)
                  for user in scim("GET", "Users", startIndex=start, count=70)["Resources"]]
        assert len(listed) == len(set(listed)) == total and set(listed) > set(users)
        list(threads.map(lambda user: scim("DELETE", f"Users/{user}"), users))
    assert scim.members(group) == set()
