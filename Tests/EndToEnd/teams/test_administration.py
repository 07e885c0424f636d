"""The page and `cairn admin` share one administration, and an administrator's own login is enough for both."""

import base64
import http.client
import json
import re
import socket
import time

import pytest

from harness.cluster import PORT, TLS, cluster, create_team
from harness.office import Editor
from harness.waiting import eventually
from search.test_mail import Mailbox
from teams.forging_provider import ForgingProvider
from teams.members import Member, admin_command, hold_back, unique
from teams.test_credentials import OPERATIONS, enable_two_factor, new_session, new_token
from teams.test_single_sign_on import holding, log_in, provider  # noqa: F401

pytestmark = pytest.mark.smoke

# Each line has a command, and the request that does the same. Every way gets accounts and groups of its own.
CHANGES = """
user create $new --email $new@example.org --quota 1GB | POST admin/users {"name":"$new","email":"$new@example.org","quota":1000000000}
user set $user --display-name Ann --administrator     | PATCH admin/users/$user {"display_name":"Ann","is_administrator":true}
user set $user --no-administrator --rate-limit 9000   | PATCH admin/users/$user {"is_administrator":false,"requests_per_minute":9000}
user set $user --disable-two-factor                   | DELETE admin/users/$user/two-factor
user token revoke $user                               | DELETE admin/users/$user/credentials
user disable $user                                    | PATCH admin/users/$user {"status":"disabled"}
user enable $user                                     | PATCH admin/users/$user {"status":"active"}
group create $group                                   | POST admin/groups {"name":"$group"}
group member add $group $user                         | PUT admin/groups/$group/members/$user
group member remove $group $user                      | DELETE admin/groups/$group/members/$user
group delete $group                                   | DELETE admin/groups/$group
domain add $group.example                             | PUT admin/domains/$group.example
domain remove $group.example                          | DELETE admin/domains/$group.example
settings set cluster.title Ours                       | PUT admin/settings/cluster.title {"value":"Ours"}
settings reset cluster.title                          | DELETE admin/settings/cluster.title
settings set trash.time 2d                            | PATCH admin/policies {"trash.time":172800}
settings reset trash.time                             | PATCH admin/policies {"trash.time":null}
mail set $smtp --from cairn@example.org               | PUT admin/mail {"server":"$smtp","from":"cairn@example.org"}
mail test $user@example.org                           | POST admin/mail/test {"to":"$user@example.org"}
mail disable                                          | DELETE admin/mail
office set $office --callback-url http://cairn        | PUT admin/office {"url":"$office","callback_url":"http://cairn"}
office test                                           | POST admin/office/test
office disable                                        | DELETE admin/office
sso disable                                           | DELETE admin/sso
sso set $issuer --client cairn --credentials $secret  | PUT admin/sso {"issuer":"$issuer","client_id":"cairn","client_secret":"hush"}
sso test                                              | POST admin/sso/check
sso link $user $user                                  | PUT admin/users/$user/sso {"subject":"$user"}
sso unlink $user                                      | DELETE admin/users/$user/sso
sso scim-token create                                 | POST admin/scim-token
sso adopt $new                                        | POST admin/scim-adoptions {"name":"$new"}
sso scim-token revoke                                 | DELETE admin/scim-token
user purge $user --yes                                | POST admin/users/$user/purge
user contain $user                                    | POST admin/users/$user/contain
user contain $user --undo                             | PATCH admin/users/$user {"status":"active","reset_password":true}
user delete $new --yes                                | DELETE admin/users/$new
user delete $heir --to-team $group --manager $user -y | POST admin/users/$heir/to-team {"team":"$group","manager":"$user"}
user erase $erased --yes                              | POST admin/users/$erased/erase
user reset-password $user                             | PATCH admin/users/$user {"reset_password":true}
"""
LISTS = """
user list                     | admin/users?limit=1000
user token list $user         | admin/users/$user/credentials
alert list --limit 2000       | admin/alerts
settings list                 | admin/settings
audit list --user $user       | admin/audit?user=$user&limit=50
"""


def rows(table, names={}):
    text = re.sub(r"\$(\w+)", lambda match: str(names.get(match[1], "{}")), table)
    return [(command.split(), request.split(maxsplit=2)) for command, request in (row.split(" | ") for row in text.strip().splitlines())]


def using(user, client):
    """Lets `cairn` use another credential of a user."""
    client.environment = user.environment | {"CAIRN_TOKEN": client.token}
    return client


def tell(admin, run, **names):
    """Makes all changes in one way. Returns what each did, and the notifications, without what must differ."""
    tag = unique("x")
    names |= {role: f"{role}-{tag}" for role in ("user", "new", "heir", "erased", "group")}
    user = Member(names["user"])
    for role in "heir", "erased":
        admin.api("POST", "admin/users", {"name": names[role]})
    enable_two_factor(user)
    user.api("GET", "folders/root/contents")

    def audit():
        return admin.api("GET", f"admin/audit?user={admin.name}&cluster_only=true&limit=5")["items"]

    def state():
        kept = "name display_name email status is_contained is_administrator has_two_factor quota requests_per_minute sso_subject"
        accounts = admin.api("GET", f"admin/users?q={tag}")["items"]
        return {
            "accounts": [[len(item["group_ids"]), *map(item.get, kept.split())] for item in accounts],
            "credentials": [item["kind"] for item in admin.api("GET", f"admin/users/{user.name}/credentials")["items"]],
            "settings": [item["value"] for item in admin.api("GET", "admin/settings")["items"] if item["name"] != "mail.from"],
            "provider": admin.api("GET", "admin/sso"),
            **{kind: [item["name"] for item in admin.api("GET", f"admin/{kind}?limit=1000")["items"] if tag in item["name"]]
               for kind in ("groups", "domains")}}

    story = []
    for command, request in rows(CHANGES, names):
        known = {entry["entry_id"] for entry in audit()}
        output = run(command, request)
        entries = [[entry[key] for key in ("action", "user_name", "address", "name")] for entry in audit() if entry["entry_id"] not in known]
        assert entries or command[1] == "test", command
        # An address may have a port, which differs.
        story.append(re.sub(r"(127.0.0.1):\d+", r"\1", json.dumps([command[:2], entries, state()]).replace(tag, "")))
    session = holding(user.api("POST", "login", {"name": user.name, "password": output["password"], "new_password": unique("new")})["token"], user)
    return story, lambda: sorted(
        item.get("text", item["type"]).replace(tag, "") for item in session.api("GET", "notifications")["items"])


def test_each_change_has_the_same_effect_audit_entry_and_notification_in_every_way(provider, tmp_path):
    admin, mailbox = Member(is_administrator=True), Mailbox()
    token = json.loads(admin_command("user", "token", "create", admin.name, "--json"))["token"]
    address = f"127.0.0.1:{cluster.port + 12}"
    ways = [
        lambda _, request: admin.api(*request),
        lambda command, _: json.loads(admin.cairn("admin", *command, "--json", "--admin-token", token, "--address", address)),
        lambda command, _: json.loads(admin.cairn("admin", *command, "--json"))]
    names = {"smtp": f"smtp://127.0.0.1:{mailbox.port}", "issuer": provider.issuer, "secret": tmp_path / "secret"}
    with Editor() as editor:
        (page, notified), *others = [tell(admin, way, office=editor.url, **names) for way in ways]
    mailbox.stop()
    admin_command("settings", "reset", "mail.from")
    assert len(mailbox.attempts) == len(ways)
    eventually(lambda: "password" in " ".join(notified()))
    for story, notifications in others:
        assert story == page
        eventually(lambda: notifications() == notified())

    told = {(method, re.sub(r"admin/(settings|domains)/.+", r"admin/\1/{}", path)) for _, (method, path, *_) in rows(CHANGES)}
    routes = {(method.upper(), re.sub(r"\{.*?\}", "{}", path.removeprefix("/api/v1/")))
              for path, methods in OPERATIONS.items() for method in methods if "/admin/" in path and method != "get"}
    # `cairn link revoke` and `cairn team` send their requests to the REST API themselves.
    # `cairn admin backup` doesn't use `Administration`, and `web/test_journeys.py` covers the page's way.
    backups = {("PUT", "admin/backups"), ("DELETE", "admin/backups"), ("POST", "admin/backups/key")}
    assert routes - told == {("DELETE", "admin/links/{}"), *backups}


def test_lists_and_health_are_the_same_in_every_way(admin, anna):
    for command, (path,) in rows(LISTS, {"user": anna.name}):
        eventually(lambda: json.loads(admin.cairn("admin", *command, "--json")) == admin.api("GET", path)["items"]
                   == json.loads(admin_command(*command, "--json")))
    admin_command("settings", "set", "cluster.read-only-reason", "moved")
    try:
        assert admin.api("GET", "admin/status")["healthy"] is json.loads(cluster.attempt("status", "--json").stdout)["healthy"] is False
    finally:
        admin_command("settings", "reset", "cluster.read-only-reason")


def test_a_login_reaches_every_node_through_the_gateway(tmp_path):
    admin = Member(is_administrator=True)
    nodes = json.loads(admin.cairn("admin", "node", "list", "--json"))
    assert len(nodes) > 1 and all(node["software"] for node in nodes)
    assert "No problems" in admin.cairn("admin", "check")
    assert admin.cairn("admin", "join-token", "create", "--json").count("cairn-join-") == 1
    (entry,) = admin.api("GET", f"admin/audit?user={admin.name}&limit=1")["items"]
    assert (entry["action"], entry["address"]) == ("tokenCreated", "127.0.0.1")
    assert "needs an admin token" in admin.cairn("admin", "backup", "create", "--backups", tmp_path / "a", "--new", fails=True)


def test_the_command_line_follows_the_rules_for_scopes_and_recent_logins(provider, anna):
    admin = Member(is_administrator=True)
    changes = [("user", "set", anna.name, "--administrator"), ("join-token", "create"), ("storage", "scrub"),
               ("user", "token", "create", admin.name)]
    for client in anna, using(admin, new_token(admin)):
        assert "only administrators" in client.cairn("admin", "node", "list", fails=True)
    old = log_in(provider, anna, sub=unique("subject"), auth_time=int(time.time()) - 3600)
    admin_command("user", "set", old.api("GET", "me")["name"], "--administrator")
    reader = new_token(admin, scope="administration")
    for client, refusal in (using(admin, reader), "API token can't"), (using(admin, old), "recent login"):
        assert anna.name in client.cairn("admin", "user", "list") and client.cairn("admin", "node", "list")
        for words in changes:
            assert refusal in client.cairn("admin", *words, fails=True), words
    assert not anna.api("GET", "me")["is_administrator"]
    session = using(admin, new_session(admin))
    session.api("POST", "logout")
    assert "run `cairn login`" in session.cairn("admin", "node", "list", fails=True)


def test_a_login_creates_no_token_for_another_administrator():
    admin, other = Member(is_administrator=True), Member(is_administrator=True)
    assert "needs an admin token" in admin.cairn("admin", "user", "token", "create", other.name, fails=True)


def test_a_change_that_is_held_back_until_its_session_is_revoked_fails():
    admin, name = Member(is_administrator=True), unique("backdoor")
    session = new_session(admin)
    finish = hold_back(session, "POST", "/api/v1/admin/users", {"name": name, "is_administrator": True})
    session.api("POST", "logout")
    assert finish() == 401
    assert admin.api("GET", f"admin/users?q={name}")["items"] == []


def test_a_former_administrator_cannot_join_a_team_with_a_request_that_was_held_back(admin, anna):
    leaver, (team, root) = Member(is_administrator=True), create_team(admin, anna)
    finish = hold_back(leaver, "POST", f"/api/v1/teams/{team}/managers", {"user": leaver.name})
    finish_ordinary = hold_back(leaver, "POST", "/api/v1/folders", {"name": "notes", "parent_folder_id": "root"})
    admin_command("user", "set", leaver.name, "--no-administrator")
    assert (finish(), finish_ordinary()) == (403, 201)
    assert leaver.refusal("GET", f"files/{root}")[0] == 404


@pytest.mark.parametrize("way", ["REST", "login", "admin token"])
def test_a_change_that_waits_for_a_server_until_its_token_is_revoked_fails(admin, setting, tmp_path, way):
    setting("cluster.url", f"https://127.0.0.1:{PORT + 10}")
    thief, server, revocations = Member(is_administrator=True), ForgingProvider(), []
    documents = server.documents()

    def revoke_and_answer():
        revocations.append(admin_command("user", "token", "revoke", thief.name))
        return documents

    server.documents = revoke_and_answer
    (tmp_path / "secret").write_text("hush\n")
    words = "admin", "sso", "set", server.issuer, "--client", "cairn", "--credentials", tmp_path / "secret"
    try:
        if way == "REST":
            assert thief.refusal("PUT", "admin/sso", {"issuer": server.issuer, "client_id": "cairn", "client_secret": "hush"})[0] == 401
        elif way == "login":
            thief.cairn(*words, fails=True)
        else:
            token = json.loads(admin_command("user", "token", "create", thief.name, "--json"))["token"]
            assert cluster.attempt(*words[1:], "--admin-token", token).returncode != 0
            time.sleep(2)  # the node closes the connection, but goes on with the operation
        assert revocations and admin.api("GET", "admin/sso")["issuer"] != server.issuer
    finally:
        admin_command("sso", "disable")
        server.shutdown()


def test_a_request_that_waits_for_a_slot_until_its_session_is_revoked_fails():
    def send(client, path):
        plain = socket.socket()
        plain.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1024)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 536)
        plain.connect(("127.0.0.1", PORT + 10))
        connection = http.client.HTTPSConnection("127.0.0.1", PORT + 10)
        connection.sock = TLS.wrap_socket(plain, server_hostname="127.0.0.1")
        connection.request("GET", f"/api/v1/{path}", headers={"Authorization": f"Bearer {client.token}"})
        return connection

    def is_answered(connection):
        connection.sock.settimeout(1)
        try:
            return connection.sock.recv(1)
        except TimeoutError:
            return False

    thief = Member(is_administrator=True)
    folder, unseen = thief.create_folder("long"), new_session(thief)
    entries = [{"name": f"{number}{'n' * 240}", "parent_folder_id": folder, "size": 0} for number in range(1000)]
    thief.api("POST", "files/batch", "".join(json.dumps(entry) + "\n" for entry in entries))
    # Unread listings fill the account's memory for responses, and the next ones keep their slots.
    listings = []
    while not listings or is_answered(send(thief, "me")):
        assert len(listings) < 200
        listings += [send(thief, f"folders/{folder}/contents?limit=1000") for _ in range(8)]
    waiting = send(unseen, "admin/users")
    assert not is_answered(waiting)
    admin_command("user", "token", "revoke", thief.name)
    for listing in listings:
        listing.close()
    waiting.sock.settimeout(30)
    assert waiting.getresponse().status == 401


def test_a_token_rebuilds_no_index_and_a_login_reads_no_chunk():
    admin = Member(is_administrator=True)
    reader = using(admin, new_token(admin, scope="administration"))
    assert "API token can't" in reader.cairn("admin", "search", "rebuild", fails=True)
    # ClientRequest { ticket: 1, read_chunks { chunks: 32 zero bytes, offset: 0 } }
    request = base64.b64encode(bytes.fromhex("0801 e201 24 0a20" + "00" * 32 + "1000")).decode()
    with pytest.raises(AssertionError, match="admin_token_required"):
        admin.api("POST", "command-line/relay", {"request": request})


def test_the_settings_hide_secrets_in_every_way(admin, setting):
    setting("cluster.url", f"https://127.0.0.1:{PORT + 10}")
    admin.api("PUT", "admin/mail", {"server": "smtps://127.0.0.1:1", "from": "cairn@example.org", "credentials": "user:hush"})
    try:
        for items in admin.api("GET", "admin/settings")["items"], json.loads(admin_command("settings", "list", "--json")):
            assert [item["value"] for item in items if item["name"] == "mail.credentials"] == ["(hidden)"]
    finally:
        admin.api("DELETE", "admin/mail")
        admin_command("settings", "reset", "mail.from")
