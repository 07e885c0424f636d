"""Access that one user has passed on to another, and the shares that reach a user."""

import contextlib
import http.client
import hashlib
import io
import json
import os
import time
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

import pytest

from clients.test_locks import lock
from clients.test_nextcloud import ocs
from harness.accounts import MIB, Account, completes
from harness.cluster import PORT, TLS, create_team
from harness.waiting import eventually
from teams.members import Member, admin_command, hold_back, unique
from teams.test_credentials import new_token

SHARES = "apps/files_sharing/api/v1/shares"
SHARED = "/dav/Shared%20with%20me/shared"


@pytest.fixture
def app_user(tmp_path):
    return Account(tmp_path / "user")


def share(user, item, recipient, permission="write"):
    name = recipient if isinstance(recipient, str) else recipient.name
    return user.api("POST", "shares", {"resource_id": item, "share_with": [name], "permission": permission})["share_id"]


def remove(manager, root, member):
    shares = manager.api("GET", f"shares?resource_id={root}")["items"]
    manager.api("DELETE", "shares/" + next(item["share_id"] for item in shares if item["name"] == member.name))


def reads(user, item):
    return user.refusal("GET", f"files/{item}") is None


def group_of(admin, *members):
    name = unique("group")
    number = admin.api("POST", "admin/groups", {"name": name})["group_id"]
    paths = [f"admin/groups/{number}/members/{member.api('GET', 'me')['user_id']}" for member in members]
    for path in paths:
        admin.api("PUT", path)
    return f"group:{name}", paths


def guest_status(user, path):
    return (user.refusal("GET", path, headers={"Authorization": ""}) or [200])[0]


@pytest.mark.smoke
def test_what_a_removed_member_has_shared_ends_unless_a_manager_adopts_it(admin, anna, ben):
    deputy, friend, newcomer = Member(), Member(), Member()
    name, root = create_team(admin, anna, write=ben, owner=deputy)
    plans, notes = anna.create_folder("plans", root), anna.create_folder("notes", root)
    share(ben, plans, group_of(admin, ben)[0])
    to_friend = share(ben, plans, friend)
    share(friend, plans, group_of(admin, ben, friend)[0])
    share(anna, notes, ben)
    share(deputy, notes, deputy, "owner")
    share(deputy, root, newcomer, "read")

    remove(anna, root, ben)
    remove(anna, root, deputy)
    assert [reads(user, item) for user in (ben, friend, deputy) for item in (plans, notes)] == [False] * 6
    assert reads(newcomer, plans)

    listed = [found for item in anna.api("GET", f"teams/{name}/shares")["items"] for found in item["shares"]]
    assert [bool(found.get("is_ended")) for found in listed].count(True) == 5
    assert sorted(found["members"] for found in listed if "members" in found and len(found["members"]) == 1) == [[ben.name]]
    assert newcomer.refusal("GET", f"teams/{name}/shares")[0] == 403
    assert "ended" in anna.cairn("team", "shares", name)
    anna.api("PATCH", f"shares/{to_friend}", {"adopt": True})
    assert reads(friend, plans) and not reads(ben, plans)


@pytest.mark.parametrize("how", [pytest.param("group", marks=pytest.mark.smoke), "disable"])
def test_shares_end_when_the_cluster_takes_their_creators_access_away(admin, anna, ben, team, how):
    group, (membership,) = group_of(admin, ben)
    friend, plans = Member(), anna.create_folder("plans", team["root_folder_id"])
    share(anna, team["root_folder_id"], group)
    share(ben, plans, friend)
    assert reads(friend, plans)
    admin.api("DELETE", membership) if how == "group" else admin_command("user", "disable", ben.name)
    eventually(lambda: not reads(friend, plans), seconds=15)


def test_managers_hear_who_joins_their_team_through_a_group(admin, anna, ben, team):
    group, (membership,) = group_of(admin, ben)
    admin.api("DELETE", membership)
    share(anna, team["root_folder_id"], group)
    member = Member()
    admin.api("PUT", membership.rsplit("/", 1)[0] + "/" + member.api("GET", "me")["user_id"])
    eventually(lambda: f"{member.name} joined" in str(anna.api("GET", "notifications")), seconds=15)


def test_containment_ends_the_intruders_shares(admin, anna, ben, team):
    old, new = anna.create_folder("old"), anna.create_folder("new")
    share(anna, old, ben)
    link = anna.api("POST", "shares/public", {"resource_id": old, "password": "secret"})
    time.sleep(1.1)
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    share(anna, new, ben)
    share(anna, team["root_folder_id"], ben, "owner")
    anna.api("PATCH", f"shares/{link['share_id']}", {"password": None})
    admin.api("POST", f"admin/users/{anna.api('GET', 'me')['user_id']}/contain", {"since": since})
    eventually(lambda: not reads(ben, new) and not reads(ben, team["root_folder_id"]), seconds=15)
    admin_command("user", "enable", anna.name)
    first = json.loads(admin_command("user", "reset-password", anna.name, "--json"))["password"]
    anna.token = anna.api("POST", "login", {"name": anna.name, "password": first, "new_password": unique("new")})["token"]
    assert anna.refusal("PATCH", f"shares/{link['share_id']}", {"download_limit": 5})
    assert reads(ben, old) and guest_status(ben, f"files/{old}?link={link['short_code']}") == 404


@pytest.mark.smoke
def test_a_folder_with_a_hidden_part_is_not_deleted_moved_or_passed_on(admin, anna, ben):
    _, root = create_team(admin, anna, write=ben)
    hr, public = anna.create_folder("hr", root), anna.create_folder("public", root)
    salaries = anna.create_folder("salaries", hr)
    friend, link = Member(), ben.api("POST", "shares/public", {"resource_id": hr, "permission": "write"})["short_code"]
    share(ben, hr, friend)
    share(anna, salaries, ben, "none")
    assert ben.refusal("DELETE", f"files/{hr}") == (403, "forbidden")
    for change in {"parent_folder_id": public}, {"name": "former hr"}:
        assert ben.refusal("PATCH", f"files/{hr}", change) == (403, "forbidden")
    assert ben.refusal("POST", "shares", {"resource_id": hr, "share_with": [friend.name]}) == (403, "forbidden")
    assert not reads(friend, salaries)
    assert [guest_status(anna, f"files/{item}?link={link}") for item in (hr, salaries)] == [200, 404]
    assert anna.names(hr) == ["salaries"]


def test_a_move_to_another_drive_drops_no_denial(admin, anna, ben):
    _, root = create_team(admin, anna, write=ben)
    hr = anna.create_folder("hr", root)
    salaries = anna.create_folder("salaries", hr)
    file, away = anna.put(salaries, unique("pay"), b"text"), {"parent_folder_id": "root"}
    share(anna, salaries, Member(), "none")
    for user, item in (ben, file), (ben, salaries), (ben, hr), (anna, salaries), (anna, hr):
        assert user.refusal("PATCH", f"files/{item}", away) == (403, "access_kept")
    anna.api("PATCH", f"files/{file}", away)


def hidden_conflicted_copy(owner, root, user):
    """Returns a folder, and the file "copy" in it, which is hidden from the user only through its original."""
    folder, original = owner.create_folder("copies", root), owner.put(root, "pay", b"old")
    copy = owner.api("PUT", f"folders/{root}/files/pay?on_conflict=copy", b"new", headers={"If-None-Match": "*"})["file_id"]
    owner.api("PATCH", f"files/{copy}", {"parent_folder_id": folder, "name": "copy"})
    share(owner, original, user, "none")
    return folder, copy


def test_a_hidden_conflicted_copy_is_not_passed_on(admin, anna, ben):
    _, root = create_team(admin, anna, write=ben)
    public, friend = anna.create_folder("public", root), Member()
    share(ben, public, friend)
    folder, copy = hidden_conflicted_copy(anna, root, ben)
    assert ben.refusal("POST", "shares", {"resource_id": folder, "share_with": [friend.name]}) == (403, "forbidden")
    assert ben.refusal("DELETE", f"files/{folder}") == (403, "forbidden")
    anna.api("PATCH", f"files/{copy}", {"parent_folder_id": public})
    assert not reads(friend, copy)


def test_a_hidden_conflicted_copy_stays_in_its_drive(admin, anna, ben):
    _, root = create_team(admin, anna, write=ben)
    for item in hidden_conflicted_copy(anna, root, ben):
        assert anna.refusal("PATCH", f"files/{item}", {"parent_folder_id": "root"}) == (403, "access_kept")


@pytest.mark.parametrize("method, source, target", [
    ("MOVE", "d/hidden/file", "d/open"), ("MOVE", "d/copies/copy", "d/copies/backup"), ("MOVE", "d/pay", "drop"),
    ("COPY", "d/pay", "d/open")])
def test_webdav_puts_nothing_hidden_where_it_shows(app_user, anna, ben, method, source, target):
    top = unique("top")
    folder = anna.create_folder(f"{top}-d")
    hidden = anna.create_folder("hidden", folder)
    anna.put(hidden, "file", b"secret")
    anna.put(folder, "open", b"open")
    share(anna, hidden, ben, "none")
    hidden_conflicted_copy(anna, folder, ben)
    share(anna, folder, app_user)
    share(ben, ben.put("root", f"{top}-drop", b"open"), app_user)
    drop = f"drop ({ben.name})"
    for name in "d", drop:
        eventually(lambda: app_user.dav("PROPFIND", f"Shared with me/{top}-{name}", headers={"Depth": "0"}).status == 207)
    destination = urllib.parse.quote(f"/dav/Shared with me/{top}-{target.replace('drop', drop)}")
    assert app_user.dav(method, f"Shared with me/{top}-{source}", headers={"Destination": destination}).status == 403


def test_revoke_takes_the_names_that_with_takes(admin, anna, ben):
    folder, impostor = anna.create_folder("d"), Member()
    number = admin.api("POST", "admin/groups", {"name": ben.name})["group_id"]
    ben.api("PATCH", "me", {"display_name": "Ben Miller"})
    impostor.api("PATCH", "me", {"display_name": ben.name})
    anna.cairn("share", "/d", "--with", f"{ben.name},{impostor.name},group:{ben.name}")
    anna.cairn("share", "/d", "--revoke", ben.name)
    assert not reads(ben, folder) and reads(impostor, folder)
    admin.api("PUT", f"admin/groups/{number}/members/{ben.api('GET', 'me')['user_id']}")
    assert reads(ben, folder)
    anna.cairn("share", "/d", "--revoke", f"group:{ben.name}")
    assert not reads(ben, folder)


def test_a_user_is_found_among_many_with_similar_names(admin, anna):
    name = unique("al")
    for suffix in [*range(21), ""]:
        admin_command("user", "create", f"{name}{suffix}")
    assert anna.api("GET", f"users?q={name}")["items"][0]["name"] == name


def test_the_audit_trail_blames_no_guest_for_a_share_that_ends_by_itself(admin, anna, ben):
    folder, group = anna.create_folder("d"), unique("group")
    number = admin.api("POST", "admin/groups", {"name": group})["group_id"]
    membership = f"admin/groups/{number}/members/{ben.api('GET', 'me')['user_id']}"
    admin.api("PUT", membership)
    share(anna, folder, f"group:{group}")
    share(ben, folder, Member(), "read")
    admin.api("DELETE", membership)
    eventually(lambda: "unshared" in anna.cairn("account", "audit", "list"))
    assert "the cluster" in anna.cairn("account", "audit", "list")


def test_saving_through_webdav_drops_no_denial(app_user, anna, ben):
    folder = app_user.create_folder("d", "root")
    file = app_user.put(folder, "pay", b"old")
    share(app_user, folder, ben)
    share(app_user, file, ben, "none")
    app_user.dav("PUT", "d/temporary", b"new")
    share(app_user, app_user.put(folder, "other", b"other"), anna, "none")
    for target in "d/backup", "d/temporary", "d/other", "pay":
        assert app_user.dav("MOVE", "d/pay", headers={"Destination": f"/dav/{target}"}).status == 403
    assert app_user.dav("MOVE", "d/temporary", headers={"Destination": "/dav/d/pay"}).status == 204
    assert ben.names(folder) == ["other"]


@pytest.mark.parametrize("ending", ["share", "membership"])
def test_a_download_ends_with_its_access(admin, anna, app_user, ending):
    file = anna.put("root", "large", os.urandom(40 * MIB))
    group, (membership,) = group_of(admin, app_user)
    granted = share(anna, file, group, "read")
    with app_user.open("GET", f"/api/v1/files/{file}/download", headers={"Authorization": f"Bearer {app_user.token}"}) as response:
        count = len(response.read(MIB))
        anna.api("DELETE", f"shares/{granted}") if ending == "share" else admin.api("DELETE", membership)
        time.sleep(5.5)
        while part := response.read1(MIB):
            count += len(part)
    assert count < 30 * MIB


def test_a_demotion_ends_only_the_downloads_of_old_versions(anna, app_user):
    old, new = os.urandom(30 * MIB), os.urandom(30 * MIB)
    file = anna.put("root", "large", old)
    anna.put("root", "large", new)
    granted = share(anna, file, app_user)
    kept, lowered = (anna.api("POST", "shares/public", {"resource_id": file, "permission": "write"}) for _ in range(2))
    with contextlib.ExitStack() as stack:
        def download(query, headers):
            response = stack.enter_context(app_user.open("GET", f"/api/v1/files/{file}/download{query}", None, headers, signs_in=False))
            assert response.status == 200
            return response

        ways = [{"Authorization": f"Bearer {app_user.token}"}, *({"Cairn-Link": link["short_code"]} for link in (lowered, kept))]
        downloads = [(download("?version=1", way), old) for way in ways] + [(download("", ways[0]), new)]
        for changed in granted, lowered["share_id"]:
            anna.api("PATCH", f"shares/{changed}", {"permission": "read"})
        time.sleep(5.5)
        assert [completes(*pair) for pair in downloads] == [False, False, True, True]


def test_running_uploads_fail_and_free_their_space_when_the_cluster_turns_read_only(app_user, setting):
    folder = app_user.create_folder("inbox")
    link = app_user.api("POST", "shares/public", {"resource_id": folder, "permission": "write"})
    ways = {"Authorization": f"Bearer {app_user.token}"}, {"Cairn-Link": link["short_code"]}
    with contextlib.ExitStack() as stack:
        finishers = [
            stack.enter_context(app_user.hold_upload("PUT", f"/api/v1/folders/{folder}/files/late", os.urandom(size), way))
            for way in ways for size in (4, 6 * MIB)]
        eventually(lambda: len(app_user.api("GET", "uploads")["items"]) == 2)
        setting("cluster.read-only-reason", "moving")
        time.sleep(5.5)
        assert [finish() for finish in finishers] == [503] * 4
    assert app_user.names(folder) == [] == app_user.api("GET", "uploads")["items"]


@pytest.mark.parametrize("ending, status, left", [
    ("read-only", 503, {"large", "notes"}),
    ("revoked", 401, {"large", "notes", "copy"}),
    ("name taken", 503, {"large", "notes", "copy"}),
    ("hung up", None, {"large", "notes"})])
def test_a_failed_copy_is_removed_if_it_has_its_name_and_its_maker_has_access(
        start_cluster, tmp_path, ending, status, left):
    own = start_cluster()
    user = Account(tmp_path / "user", **own.variables)
    token = user.api("POST", "me/tokens", {"name": "Copying"})
    items = {name: user.create_folder(name) for name in ("large", "notes")}
    user.put_many(items["large"], {str(number): b"x" for number in range(30_000)})

    def listed():
        return {item["file_id"]: item["name"] for item in user.items("root")}

    with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", user.port + 10, context=TLS, timeout=60)) as copy:
        copy.request("COPY", "/dav/large", None, {"Destination": "/dav/copy", "Authorization": f"Bearer {token['token']}"})
        eventually(lambda: len(listed()) == 3)
        items["copy"], name = next(item for item in listed().items() if "incomplete copy" in item[1])
        if ending == "name taken":
            user.api("PATCH", f"files/{items['copy']}", {"name": "other"})
            user.api("PATCH", f"files/{items['notes']}", {"name": name})
        if ending == "revoked":
            user.api("DELETE", f"me/tokens/{token['token_id']}")
        elif ending != "hung up":
            own.admin("settings", "set", "cluster.read-only-reason", "moving")
        own.run("pause", 1)
        if ending == "hung up":
            copy.close()
        time.sleep(5.5)
        own.run("resume", 1)
        if status:
            assert copy.getresponse().status == status
    eventually(lambda: set(listed()) == {items[name] for name in left}, 60)


def test_a_copy_is_removed_if_its_maker_hangs_up_as_it_is_created(app_user, tmp_path):
    owner = Account(tmp_path / "owner")
    folder = owner.create_folder("shared")
    share(owner, folder, app_user)
    app_user.put("root", "file", b"content")
    token = app_user.api("POST", "me/tokens", {"name": "Copying"})["token"]
    eventually(lambda: app_user.dav("COPY", "file", None, {"Destination": f"{SHARED}/first"}).status == 201)
    for number in range(200):
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", PORT + 10, context=TLS)) as copy:
            copy.request("COPY", "/dav/file", None, {"Destination": f"{SHARED}/{number}", "Authorization": f"Bearer {token}"})
            time.sleep(number % 20 / 2000)
        time.sleep(0.03)
    eventually(lambda: not any("incomplete" in name for name in owner.names(folder)), 60)


def test_a_finished_copy_stays_even_if_it_gets_its_first_name_back(app_user, tmp_path):
    owner = Account(tmp_path / "owner")
    folder, source = owner.create_folder("shared"), app_user.create_folder("source")
    share(owner, folder, app_user)
    app_user.put_many(source, {str(number): b"x" for number in range(10_000)})
    # Each link lengthens the move's last step, which is to fail.
    for item in app_user.items(source)[:100]:
        app_user.api("POST", "shares/public", {"resource_id": item["file_id"]})
    with ThreadPoolExecutor() as threads:
        move = threads.submit(app_user.dav, "MOVE", "source", None, {"Destination": f"{SHARED}/moved"})
        copy, = eventually(lambda: owner.items(folder))
        app_user.api("PATCH", f"files/{source}", {"description": "changed"})
        while not move.done() and owner.api("GET", f"files/{copy['file_id']}")["name"] != "moved":
            pass
        owner.api("PATCH", f"files/{copy['file_id']}", {"name": copy["name"]})
        assert move.result().status == 409
    assert owner.names(folder) == [copy["name"]]


@pytest.mark.parametrize("ending", ["revoked", "expired"])
def test_a_device_cannot_trash_what_was_hidden_when_it_last_looked(app_user, tmp_path, ending):
    owner = Account(tmp_path / "owner")
    top = owner.create_folder("top")
    folder = owner.create_folder("folder", top)
    hidden = owner.put(folder, "hidden", b"content")
    share(owner, top, app_user)
    denial = share(owner, hidden, app_user, "none")
    if ending == "expired":
        owner.api("PATCH", f"shares/{denial}", {"expiry": time.strftime("%FT%TZ", time.gmtime(time.time() + 8))})
    seen = app_user.api("GET", f"sync/tree?folder={top}")
    item, = seen["items"]
    if ending == "revoked":
        owner.api("DELETE", f"shares/{denial}")
    eventually(lambda: app_user.names(folder))

    def trash(cursor):
        commit = {"folder": top, "cursor": cursor, "changes": [{"action": "trash", "id": folder, "revision": item["revision"]}]}
        answer = app_user.api("POST", "sync/commit", json.dumps(commit).encode() + b"\n", headers={"Idempotency-Key": unique("key")})
        return answer["outcomes"][0].get("error", {}).get("code")

    assert trash(seen["cursor"]) == "changed_below"
    assert trash(app_user.api("GET", f"sync/changes?folder={top}&cursor={seen['cursor']}")["cursor"]) is None


@pytest.mark.parametrize("membership", ["group", "address", "domain"])
def test_a_device_lists_again_if_a_denial_applied_only_during_its_listing(admin, app_user, tmp_path, membership):
    owner, domain = Account(tmp_path / "owner"), unique("domain") + ".example"
    top = owner.create_folder("top")
    hidden = owner.put(top, "hidden", b"content")
    share(owner, top, app_user)
    user = f"admin/users/{app_user.name}"
    inside, outside = (("PATCH", user, {"email": f"{app_user.name}@{name}"}) for name in (domain, "example.org"))
    register, unregister = ("PUT", f"admin/domains/{domain}", {}), ("DELETE", f"admin/domains/{domain}")
    if membership == "group":
        denied, (path,) = group_of(admin, app_user)
        join, leave = ("PUT", path), ("DELETE", path)
    else:
        admin.api(*register)
        admin.api(*inside)
        denied = f"domain:{domain}"
        join, leave = (inside, outside) if membership == "address" else (register, unregister)
    share(owner, hidden, denied, "none")
    admin.api(*leave)

    def tag():
        return app_user.dav("PROPFIND", "Shared with me/top", None, {"Depth": "0"}).body

    eventually(lambda: b"getetag" in tag())
    cursor, known = app_user.api("GET", f"sync/tree?folder={top}")["cursor"], tag()
    admin.api(*join)
    assert app_user.api("GET", f"sync/tree?folder={top}")["items"] == []
    admin.api(*leave)
    changes = app_user.api("GET", f"sync/changes?folder={top}&cursor={cursor}")
    assert tag() != known
    assert changes["relist"] == [top]

    known = tag()
    admin.api("PATCH", user, {"display_name": "No change of rights"})
    assert app_user.api("GET", f"sync/changes?folder={top}&cursor={changes['cursor']}")["relist"] == [] and tag() == known


def test_a_request_that_is_held_open_ends_with_its_token(app_user):
    def body():
        yield b'{"name": "late", '
        time.sleep(0.5)
        app_user.api("DELETE", "me/tokens/" + next(
            item["token_id"] for item in app_user.api("GET", "me/tokens")["items"] if item["kind"] == "program"))
        time.sleep(5.5)
        yield b'"parent_folder_id": "root"}'

    reply = app_user.request("POST", "/api/v1/folders", body(), {"Authorization": f"Bearer {app_user.app_password}"})
    assert reply.status == 401 and app_user.names("root") == []


def test_an_administrators_request_that_is_held_open_ends_with_its_session(app_user):
    def body():
        yield b'{"name": '
        time.sleep(0.5)
        app_user.api("POST", "logout")
        time.sleep(5.5)
        yield f'"{name}"}}'.encode()

    name = unique("late")
    admin_command("user", "set", app_user.name, "--administrator")
    reply = app_user.request("POST", "/api/v1/admin/users", body(), {"Authorization": f"Bearer {app_user.token}"})
    assert reply.status == 401 and name not in admin_command("user", "list")


def shared_names(user):
    reply = user.dav("PROPFIND", "Shared with me", headers={"Depth": "1"})
    hrefs = [] if reply.status == 404 else [element.text for element in reply.xml.iter("{DAV:}href")][1:]
    return sorted(urllib.parse.unquote(href.rstrip("/").rsplit("/", 1)[1]) for href in hrefs)


@pytest.mark.smoke
def test_a_name_under_shared_with_me_never_passes_to_another_share(admin, anna, ben, app_user):
    name, root = create_team(admin, anna)
    trap, plans = ben.create_folder(name), anna.create_folder("plans")
    share(ben, trap, app_user)
    first = share(anna, plans, app_user)
    eventually(lambda: len(shared_names(app_user)) == 2)
    share(anna, root, app_user)
    eventually(lambda: len(shared_names(app_user)) == 3)
    assert app_user.dav("PUT", f"Shared with me/{name}/secret", b"x").status == 201
    assert (anna.names(root), ben.names(trap)) == (["secret"], [])

    share(ben, ben.create_folder("plans"), app_user)
    anna.api("DELETE", f"shares/{first}")
    eventually(lambda: shared_names(app_user) == sorted([name, f"{name} ({ben.name})", f"plans ({ben.name})"]), seconds=15)


@pytest.mark.smoke
def test_a_user_declines_a_share_and_blocks_its_sender(admin, ben, app_user):
    group, _ = group_of(admin, app_user)
    direct, common = ben.create_folder("direct"), ben.create_folder("common")
    share(ben, direct, app_user)
    share(ben, common, group)
    eventually(lambda: shared_names(app_user) == ["common", "direct"])
    app_user.api("PATCH", f"shared-with-me/{common}", {"is_declined": True})
    assert shared_names(app_user) == ["direct"]
    assert [item["name"] for item in app_user.api("GET", "shared-with-me?declined=true")["items"]] == ["common"]
    blocked = f"me/blocked-users/{ben.api('GET', 'me')['user_id']}"
    app_user.api("PUT", blocked)
    share(ben, ben.create_folder("more"), app_user)
    assert app_user.api("GET", "shared-with-me")["items"] == []
    assert [user["name"] for user in app_user.api("GET", "me/blocked-users")["items"]] == [ben.name]
    app_user.api("DELETE", blocked)
    eventually(lambda: shared_names(app_user) == ["direct", "more"])


@pytest.mark.smoke
@pytest.mark.parametrize("kind", ["read", "comment", "write", "upload", "user"])
def test_writing_back_what_was_read_changes_nothing(app_user, ben, kind):
    folder = app_user.create_folder("box")
    body = {"resource_id": folder, "expiry": "2099-01-31T12:34:56.789Z"}
    if kind == "user":
        made = app_user.api("POST", "shares", body | {"share_with": [ben.name], "permission": "comment"})
    else:
        made = app_user.api("POST", "shares/public", body | {"permission": kind, "password": "secret"})
    path = f"shares/{made['share_id']}"
    before, trail = app_user.api("GET", path), app_user.api("GET", "audit")["items"]
    fields = {"permission", "download_limit", "is_disabled", "upload_limit", "upload_file_limit"} & set(before)
    app_user.api("PATCH", path, {name: before[name] for name in fields} | {"expiry": before["expires_at"]})
    (shown,) = ocs(app_user, "GET", SHARES, path="/box")
    ocs(app_user, "PUT", f"{SHARES}/{shown['id']}", password=shown["password"] or "", expireDate=shown["expiration"],
        permissions=shown["permissions"], note=shown["note"], label=shown["label"], hideDownload="false")
    assert (app_user.api("GET", path), app_user.api("GET", "audit")["items"]) == (before, trail)
    if kind != "user":
        assert app_user.api("POST", f"links/{made['short_code']}/open", {"password": "secret"})["key"]
        assert (before["short_code"], shown["url"]) == (made["short_code"], made["share_link"])


@pytest.mark.smoke
def test_only_its_creator_and_owners_see_a_links_code(admin, anna, ben):
    other, viewer = Member(), Member()
    _, root = create_team(admin, anna, write=ben, read=viewer)
    share(anna, root, other)
    folder = anna.create_folder("box", root)
    made = ben.api("POST", "shares/public", {"resource_id": folder})
    reader = new_token(ben, is_read_only=True)
    codes = [user.api("GET", f"shares/{made['share_id']}").get("short_code") for user in (ben, anna, other, viewer, reader)]
    assert codes == [made["short_code"]] * 2 + [None] * 3
    assert made["short_code"] not in str(admin.api("GET", "admin/links?limit=1000"))


def test_an_intruders_manager_cant_hide_their_origin(admin, anna, ben):
    _, root = create_team(admin, anna)
    second, body = Member(), {"resource_id": root, "share_with": [ben.name], "permission": "owner"}
    assert new_token(anna).refusal("POST", "shares", body) == (403, "confirmation_required")
    time.sleep(1.1)
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    share(anna, root, ben, "owner")
    share(ben, root, second, "owner")
    remove(second, root, ben)
    share(second, root, ben, "owner")
    remove(ben, root, anna)
    admin.api("POST", f"admin/users/{anna.api('GET', 'me')['user_id']}/contain", {"since": since})
    eventually(lambda: not reads(ben, root) and not reads(second, root), seconds=15)


def test_a_token_changes_no_policy_manager_or_denial(admin, anna, ben, team):
    token, root, deputy = new_token(anna), team["root_folder_id"], Member()
    assert token.refusal("PATCH", f"teams/{team['name']}/policies", {"trash.time": 1}) == (403, "session_required")
    for kept in share(anna, root, deputy, "owner"), share(anna, anna.create_folder("hr", root), ben, "none"):
        for method, body in ("DELETE", None), ("PATCH", {"permission": "read"}), ("PATCH", {"expiry": "2099-01-01"}):
            assert token.refusal(method, f"shares/{kept}", body) == (403, "confirmation_required")
    before = anna.api("GET", f"shares?resource_id={root}")
    new_token(deputy).api("POST", "shares", {"resource_id": root, "share_with": [anna.name, deputy.name]})
    assert anna.api("GET", f"shares?resource_id={root}") == before


def test_an_earlier_containment_ends_no_later_membership(admin, anna, ben):
    admin.api("POST", f"admin/users/{ben.api('GET', 'me')['user_id']}/contain", {})
    first = json.loads(admin_command("user", "contain", ben.name, "--undo", "--json"))["password"]
    ben.token = ben.api("POST", "login", {"name": ben.name, "password": first, "new_password": unique("new")})["token"]
    _, root = create_team(admin, anna, owner=ben)
    deputy, leaver, folder = Member(), Member(), anna.create_folder("a", root)
    share(ben, root, deputy, "owner")
    share(anna, root, leaver)
    friend = Member()
    share(leaver, folder, friend)
    admin_command("user", "disable", leaver.name)
    eventually(lambda: not reads(friend, folder), seconds=15)
    assert reads(ben, root) and reads(deputy, root)


@pytest.mark.smoke
def test_only_the_owner_gives_a_folder_a_name_that_stands_for_other_drives(anna, ben):
    folder = anna.create_folder("a")
    share(anna, folder, ben)
    for name in "Shared with me", "shared WITH me", "team--design":
        assert ben.refusal("PATCH", f"files/{folder}", {"name": name}) == (400, "name_reserved")
        anna.api("PATCH", f"files/{folder}", {"name": name})


def test_the_trash_opens_no_hidden_folder(admin, anna, ben):
    _, root = create_team(admin, anna, write=ben)
    hr = anna.create_folder("hr", root)
    salaries = anna.create_folder("salaries", hr)
    pay = anna.put(salaries, "pay", b"text")
    share(anna, salaries, ben, "none")
    for item in pay, salaries:
        anna.api("DELETE", f"files/{item}")
    assert ben.refusal("POST", "shares", {"resource_id": hr, "share_with": [Member().name]}) == (403, "forbidden")
    assert anna.refusal("POST", f"files/{pay}/restore", {})[1] == "access_kept"
    anna.api("DELETE", f"files/{salaries}?permanent=true")
    assert anna.refusal("POST", f"files/{pay}/restore", {})[1] == "access_kept"
    anna.cairn("trash", "restore", f"id:{pay}", "--to", f"id:{hr}")
    assert anna.names(hr) == ["pay"]


def test_restricting_a_share_doesnt_adopt_it(admin, anna, ben):
    friend, other = Member(), Member()
    _, root = create_team(admin, anna, write=ben)
    share(anna, root, other)
    folder = anna.create_folder("a", root)
    grant, link = f"shares/{share(ben, folder, friend)}", ben.api("POST", "shares/public", {"resource_id": folder})
    path, visit = f"shares/{link['share_id']}", f"files/{folder}?link={link['short_code']}"
    assert other.refusal("PATCH", path, {"permission": "write"}) == (403, "role_too_high")
    anna.api("PATCH", grant, {"permission": "comment"})
    anna.api("PATCH", path, {"download_limit": 9})
    anna.api("PATCH", path, {"permission": "write", "upload_file_limit": 5, "password": "other"})
    anna.api("PATCH", path, {"password": None})
    remove(anna, root, ben)
    anna.api("PATCH", grant, {"permission": "read"})
    assert anna.refusal("PATCH", path, {"download_limit": 8})[1] == "no_grant"
    assert not reads(friend, folder) and guest_status(anna, visit) == 404
    anna.api("PATCH", path, {"adopt": True})
    assert guest_status(anna, visit) == 200


def test_a_link_that_a_manager_reopens_ends_with_their_access(admin, anna, ben):
    _, root = create_team(admin, anna, owner=ben)
    folder = anna.create_folder("a", root)
    link = anna.api("POST", "shares/public", {"resource_id": folder, "is_disabled": True})
    ben.api("PATCH", f"shares/{link['share_id']}", {"is_disabled": False})
    remove(anna, root, ben)
    assert guest_status(anna, f"files/{folder}?link={link['short_code']}") == 404


def test_a_share_cant_imitate_the_name_that_another_gets(anna, ben, app_user):
    real = anna.create_folder("plans")
    for name in "plans", f"plans ({anna.name.upper()})", f"plans [{real}]":
        share(ben, ben.create_folder(name), app_user)
    eventually(lambda: len(shared_names(app_user)) == 3)
    share(anna, real, app_user)
    eventually(lambda: f"plans ({anna.name})" in shared_names(app_user), seconds=15)
    assert f"plans [{real}]" not in shared_names(app_user)


def test_an_archive_of_small_files_ends_with_the_membership(admin, anna, app_user):
    folder, (group, (membership,)) = anna.create_folder("many"), group_of(admin, app_user)
    for part in range(3):
        anna.put_many(folder, {f"{part}-{number}": os.urandom(16_000) for number in range(500)})
    share(anna, folder, group, "read")
    with app_user.open("GET", f"/api/v1/files/zip?ids={folder}", headers={"Authorization": f"Bearer {app_user.token}"}) as response:
        response.read(1)
        admin.api("DELETE", membership)
        time.sleep(5.5)
        try:
            content = response.read()
        except http.client.IncompleteRead as error:
            content = error.partial
    assert len(content) < 20_000_000


def test_restricting_an_editors_share_overrides_no_denial(admin, anna, ben):
    _, root = create_team(admin, anna, write=ben)
    friend, hr = Member(), anna.create_folder("hr", root)
    child = anna.create_folder("child", hr)
    grant = share(ben, child, friend)
    share(anna, hr, friend, "none")
    anna.api("PATCH", f"shares/{grant}", {"permission": "read"})
    assert not reads(friend, child)


def test_sharing_back_with_the_sender_locks_nobody_out(anna, ben):
    sender, friend, folder = Member(), Member(), anna.create_folder(unique("plans"))
    share(anna, folder, ben)
    share(ben, folder, sender)
    share(sender, folder, friend)
    answer = friend.refusal("POST", "shares", {"resource_id": folder, "share_with": [sender.name], "permission": "write"})
    assert reads(sender, folder) and reads(friend, folder)
    assert answer == (403, "role_too_high")


def test_a_share_that_would_end_its_creators_right_to_it_is_refused(admin, anna, ben):
    group, _ = group_of(admin, ben)
    folder = anna.create_folder(unique("plans"))
    child = anna.create_folder("child", folder)
    share(anna, folder, group, "owner")
    assert ben.refusal("POST", "shares", {"resource_id": child, "share_with": [group], "permission": "read"}) == (403, "role_too_high")


def new_link(user, item, **settings):
    """Returns the link's path in the API, and its code."""
    link = user.api("POST", "shares/public", {"resource_id": item, **settings})
    return f"shares/{link['share_id']}", link["short_code"]


@pytest.mark.smoke
def test_the_trash_shelters_no_share(admin, anna, ben):
    folder = anna.create_folder(unique("a"))
    file, grant = anna.put(folder, "file", b"text"), share(anna, folder, ben)
    link, code = new_link(ben, folder)
    ben.api("DELETE", f"files/{folder}")
    assert reads(ben, file) and folder in json.dumps(anna.api("GET", "shared-by-me"))
    admin.api("DELETE", link.replace("shares", "admin/links"))
    anna.api("DELETE", f"shares/{grant}")
    assert not reads(ben, file) and ben.refusal("POST", f"files/{folder}/restore", {})[0] == 404
    anna.api("POST", f"files/{folder}/restore", {})
    assert not reads(ben, file) and guest_status(anna, f"links/{code}") == 404


def test_a_lock_ends_with_its_holder_s_right_to_edit(admin, anna, app_user):
    folder = anna.create_folder(name := unique("a"))
    anna.put(folder, "file", b"text")
    own, of_group = (share(anna, folder, recipient) for recipient in (app_user, group_of(admin, app_user)[0]))
    eventually(lambda: lock(app_user, f"Shared with me/{name}/file").status == 200)
    anna.api("DELETE", f"shares/{own}")
    assert anna.refusal("DELETE", f"files/{folder}") == (423, "locked")
    anna.api("PATCH", f"shares/{of_group}", {"permission": "read"})
    anna.put(folder, "file", b"other text")


def test_a_co_owner_passes_no_denial_through_the_owner_s_link(anna, ben):
    folder = anna.create_folder(unique("a"))
    hidden = anna.create_folder("hidden", folder)
    (early, code), (late, _) = (new_link(anna, folder, permission="upload") for _ in range(2))
    share(anna, folder, ben, "owner")
    ben.api("PATCH", early, {"permission": "write"})
    assert guest_status(anna, f"files/{hidden}?link={code}") == 200 and ben.api("GET", late)["short_code"]
    share(anna, hidden, ben, "none")
    assert guest_status(anna, f"files/{hidden}?link={code}") == 404 and not ben.api("GET", late).get("short_code")
    for change in {"permission": "write"}, {"adopt": True}:
        assert ben.refusal("PATCH", late, change) == (403, "forbidden")


def test_a_second_co_owner_doesnt_cover_for_the_first(anna, ben):
    folder, other = anna.create_folder(unique("a")), Member()
    link, code = new_link(anna, folder, download_limit=1)
    grant, _ = (share(anna, folder, user, "owner") for user in (ben, other))
    ben.api("PATCH", link, {"permission": "write"})
    assert other.refusal("PATCH", link, {"download_limit": 2}) == (403, "role_too_high")
    anna.api("DELETE", f"shares/{grant}")
    assert guest_status(anna, f"files/{folder}?link={code}") == 404


def test_an_ended_link_shows_no_name(anna, ben):
    folder = anna.create_folder(unique("a"))
    grant, (_, code) = share(anna, folder, ben), new_link(ben, folder, permission="upload")
    anna.api("DELETE", f"shares/{grant}")
    share(anna, folder, ben)
    assert guest_status(anna, f"links/{code}") == 404


def test_nobody_takes_over_the_address_of_another_user_s_link(anna, ben):
    loot = ben.create_folder(unique("loot"))
    share(ben, loot, anna)
    first, second = (anna.create_folder(unique("a")) for _ in range(2))

    link, code = new_link(anna, first, permission="upload")
    share(anna, first, ben, "owner")
    ben.api("PATCH", link, {"adopt": True})
    ben.api("PATCH", f"files/{first}", {"parent_folder_id": loot})
    assert guest_status(anna, f"links/{code}") == 404

    link, code = new_link(anna, second, permission="upload")
    moved = anna.api("PATCH", f"files/{second}", {"parent_folder_id": loot})["file_id"]  # as a thief of her token would
    assert guest_status(anna, f"links/{code}") == 200
    assert ben.refusal("PATCH", link.replace(second, moved), {"adopt": True}) == (403, "role_too_high")


def test_an_editor_restores_nothing_into_the_owner_s_top_folder(anna, ben):
    shared = anna.create_folder(unique("a"))
    share(anna, shared, ben)
    folder = ben.create_folder("b", shared)
    file = ben.put(folder, ".bashrc", b"text")
    for item in file, folder:
        ben.api("DELETE", f"files/{item}")
    assert ben.refusal("POST", f"files/{file}/restore", {}) == (403, "access_kept")
    ben.api("POST", f"files/{file}/restore", {"parent_folder_id": shared})


def test_the_owner_closes_what_an_editor_has_trashed(anna, ben):
    folder = anna.create_folder(unique("a"))
    first, second = (anna.put(folder, name, b"text") for name in "12")
    share(anna, folder, ben)
    for file in first, second:
        ben.api("DELETE", f"files/{file}")
    share(anna, first, ben, "none")
    assert not reads(ben, first) and reads(ben, second)
    anna.api("DELETE", f"files/{folder}")
    assert not reads(ben, second)


def test_deleting_a_folder_doesnt_lift_its_denial(admin, anna, ben):
    outsider, (_, root) = Member(), create_team(admin, anna, write=ben)
    folder = anna.create_folder("hr", root)
    file = anna.put(folder, "pay", b"text")
    share(ben, file, outsider)
    share(anna, folder, outsider, "none")
    for path in file, f"{folder}?permanent=true":
        anna.api("DELETE", f"files/{path}")
    assert not reads(outsider, file)


def test_access_to_a_conflicted_copy_is_listed_and_ends_with_the_original(anna, ben):
    friend, file = Member(), anna.put("root", unique("a"), b"text")
    share(anna, file, ben)
    copy = ben.api("PUT", f"files/{file}/content?on_conflict=copy", b"mine", headers={"If-Match": '"1"'})["file_id"]
    share(ben, copy, friend)
    anna.api("DELETE", f"files/{file}")
    assert reads(friend, copy) and file in json.dumps(anna.api("GET", "shared-by-me"))
    anna.api("DELETE", f"files/{file}?permanent=true")
    eventually(lambda: not reads(friend, copy))


@pytest.mark.parametrize("is_own_group", [False, True])
def test_a_copy_gives_its_maker_no_lasting_share(admin, anna, ben, is_own_group):
    top = anna.create_folder(unique("a"))
    folder = anna.create_folder("b", top)
    grants = share(anna, top, ben), share(anna, folder, ben, "owner")
    share(ben, folder, group_of(admin, *[ben] * is_own_group)[0], "none")
    copy = ben.api("POST", f"files/{folder}/copy", {"parent_folder_id": top, "name": "c"})["file_id"]
    assert reads(ben, copy)
    for grant in grants:
        anna.api("DELETE", f"shares/{grant}")
    assert not reads(ben, copy)


@pytest.mark.parametrize("end", ["denial below", "earlier expiry", "later expiry"])
def test_a_folder_s_lock_outlasts_no_limit_of_its_holder(anna, app_user, end):
    folder = anna.create_folder(name := unique("a"))
    file, grant = anna.put(folder, "file", b"text"), share(anna, folder, app_user)
    path = f"Shared with me/{name}"
    eventually(lambda: lock(app_user, path, Timeout="Second-1").status == 200)
    time.sleep(1)
    expiry = {"expiry": time.strftime("%FT%TZ", time.gmtime(time.time() + 8))}
    if end == "earlier expiry":
        anna.api("PATCH", f"shares/{grant}", expiry)
    eventually(lambda: lock(app_user, path, Depth="infinity", Timeout="Second-3600").status == 200)
    if end == "later expiry":
        anna.api("PATCH", f"shares/{grant}", expiry)
    if end == "denial below":
        share(anna, file, app_user, "none")
    eventually(lambda: anna.refusal("PUT", f"files/{file}/content", b"other text") is None)


def test_editors_restore_what_the_former_owner_of_a_team_s_drive_has_trashed(anna, ben):
    leaver = Member()
    folder = leaver.create_folder("a")
    file = leaver.put(folder, "file", b"text")
    leaver.api("DELETE", f"files/{file}")
    admin_command("user", "delete", leaver.name, "--to-team", unique("team"), "--manager", anna.name, "--yes")
    share(anna, folder, ben)
    ben.api("POST", f"files/{file}/restore", {})


@pytest.mark.parametrize("has_drive", [False, True])
def test_expired_shares_crowd_out_no_new_one(has_drive):
    owner, reader = Member(), Member()
    if has_drive:
        reader.create_folder("own")
    # These fill the part of the reader's list that one drive may take.
    owner.put_many(folder := owner.create_folder("a"), {str(number): b"" for number in range(1000 if has_drive else 500)})
    for item in owner.items(folder):
        expiry = time.strftime("%FT%TZ", time.gmtime(time.time() + 10))
        owner.api("POST", "shares", {"resource_id": item["file_id"], "share_with": [reader.name], "expiry": expiry})
    time.sleep(11)
    share(owner, file := owner.put("root", "new", b"text"), reader)
    if not has_drive:
        time.sleep(2)  # The reader's first request creates the drive, and must follow the delivery.
    eventually(lambda: file in json.dumps(reader.api("GET", "sync/changes?cursor=0")), seconds=60)


def test_an_upload_ends_with_the_access_to_its_file(anna, ben):
    closed, other = anna.create_folder(unique("a")), anna.create_folder(unique("b"))
    grant, _ = share(anna, closed, ben), share(anna, other, ben)
    digest = hashlib.sha256(b"pay").hexdigest()
    upload = ben.api("POST", "sync/uploads", {
        "folder": closed, "size": 3, "digest": digest, "chunk_hashes": [digest], "chunk_sizes": [3]})["upload_id"]
    ben.api("PUT", f"files/upload/{upload}/chunks/{digest}", b"pay")

    def commits(folder):
        change = {"action": "create", "parent": folder, "name": unique("f"), "type": "file", "mode": "644",
                  "modified_at": "2020-01-01", "upload_id": upload}
        head = {"folder": folder, "cursor": ben.api("GET", f"sync/tree?folder={folder}")["cursor"], "changes": [change]}
        answer = ben.api("POST", "sync/commit", f"{json.dumps(head)}\n".encode(), headers={"Idempotency-Key": unique("key")})
        return answer["outcomes"][0].get("item")

    assert commits(closed) and commits(other)
    anna.api("DELETE", f"shares/{grant}")
    assert not commits(other)


def test_an_administrator_finds_and_revokes_the_links_of_teams(admin, anna):
    _, root = create_team(admin, anna)
    link, code = new_link(anna, anna.put(root, "file", b"text"))
    page = admin.api("GET", "admin/links?limit=1000")
    while link.removeprefix("shares/") not in json.dumps(page):
        assert page["cursor"]
        page = admin.api("GET", f"admin/links?limit=1000&cursor={page['cursor']}")
    admin.api("DELETE", link.replace("shares", "admin/links"))
    assert guest_status(anna, f"links/{code}") == 404


def test_a_link_list_shows_that_a_link_is_used_up(anna):
    file = anna.put("root", "notes.txt", b"notes")
    link = anna.api("POST", "shares/public", {"resource_id": file, "download_limit": 1})["share_link"]
    assert "used up" not in anna.cairn("link", "list")
    anna.cairn("cat", link)
    assert "used up" in anna.cairn("link", "list")


@pytest.mark.parametrize("way", ["copy", "move", "restore"])
def test_an_editor_cannot_end_an_owners_share_with_an_item_that_is_hidden_from_that_owner(anna, ben, way):
    editor, friend = Member(), Member()
    project = anna.create_folder(unique("project"))
    plans, hidden = anna.create_folder("plans", project), anna.put(project, "hidden", b"secret")
    share(anna, project, ben, "owner")
    share(anna, project, editor)
    share(anna, hidden, ben, "none")
    to_friend = share(ben, plans, friend, "read")
    if way == "restore":
        editor.api("DELETE", f"files/{hidden}")
    request = ("PATCH", f"files/{hidden}") if way == "move" else ("POST", f"files/{hidden}/{way}")

    assert editor.refusal(*request, {"parent_folder_id": plans}) == (403, "role_too_high")
    assert reads(friend, plans)
    ben.api("DELETE", f"shares/{to_friend}")
    editor.api(*request, {"parent_folder_id": plans})


def test_an_editor_can_restore_a_hidden_item_to_a_folder_that_an_owner_has_shared_since(anna, ben):
    editor, friend = Member(), Member()
    plans = anna.create_folder(unique("plans"))
    hidden = anna.put(plans, "hidden", b"secret")
    share(anna, plans, ben, "owner")
    share(anna, plans, editor)
    share(anna, hidden, ben, "none")
    editor.api("DELETE", f"files/{hidden}")
    share(ben, plans, friend, "read")
    editor.api("POST", f"files/{hidden}/restore", {})
    assert [reads(user, hidden) for user in (editor, ben, friend)] == [True, False, False]


@pytest.mark.smoke
def test_a_search_tells_nothing_about_the_words_of_hidden_names(anna, ben):
    plans = anna.create_folder(unique("plans"))
    hidden = anna.create_folder("hr", plans)
    share(anna, plans, ben)
    share(anna, hidden, ben, "none")
    # The order of the results shows which word of a search was looked up.
    for name in "xaa yab", "xab yaa":
        ben.create_folder(name, plans)

    def observed():
        pages = [ben.api("GET", f"search?folder_id={plans}&{query}") for query in ("q=xa&limit=2", "q=xa+ya")]
        return [(page["has_more"], [item["name"] for item in page["results"]]) for page in pages]

    before = observed()
    anna.create_folder("xavier", hidden)
    assert observed() == before


@pytest.mark.smoke
@pytest.mark.parametrize("end", ["disable --yes", "contain"])
def test_requests_that_are_held_back_until_their_account_ends_fail(admin, anna, ben, end):
    leaver = Member()
    team, root = create_team(admin, anna, owner=leaver)
    own, trashed = leaver.create_folder("own"), anna.create_folder("trashed", root)
    anna.api("DELETE", f"files/{trashed}")
    app = new_token(leaver)
    held = [
        hold_back(leaver, "POST", "/api/v1/shares", {"resource_id": root, "share_with": [ben.name], "permission": "owner"}),
        hold_back(leaver, "POST", "/api/v1/shares", {"resource_id": own, "share_with": [ben.name], "permission": "read"}),
        hold_back(leaver, "DELETE", f"/api/v1/teams/{team}/trash"),
        hold_back(leaver, "PATCH", f"/api/v1/files/{own}", {"name": "renamed"}),
        hold_back(app, "PROPFIND", "/dav/"),
        hold_back(app, "GET", f"/ocs/v2.php/{SHARES}")]
    admin_command("user", *end.split(), leaver.name)
    assert [finish() for finish in held] == [401] * len(held)
    assert not reads(ben, root) and not reads(ben, own)
    anna.api("POST", f"files/{trashed}/restore")


def test_an_s3_deletion_that_is_held_back_until_its_account_ends_fails(app_user):
    s3 = app_user.s3()
    s3.create_bucket(Bucket="bucket")

    class HeldBody(io.BytesIO):
        def read(self, *count):
            if self.tell() == 0:
                time.sleep(0.3)
                admin_command("user", "contain", app_user.name)
            return super().read(*count)

    s3.meta.events.register("before-send", lambda request, **_: setattr(request, "body", HeldBody(request.body)))
    with pytest.raises(s3.exceptions.ClientError, match="AccessDenied|InvalidAccessKeyId"):
        s3.delete_objects(Bucket="bucket", Delete={"Objects": [{"Key": "file"}]})


@pytest.mark.parametrize("end", ["account", "group"])
def test_a_long_listing_stops_when_its_reader_loses_access(admin, anna, app_user, end):
    folder, (group, (membership,)) = anna.create_folder("long"), group_of(admin, app_user)
    for number in range(300):
        anna.create_folder(str(number), folder)
    share(anna, folder, group, "read")
    eventually(lambda: app_user.dav("PROPFIND", "Shared with me/long", headers={"Depth": "0"}).status == 207)
    # The answer repeats each unknown property for each entry, so it fits into no socket's buffer.
    names = "".join(f"<{'x' * 200}{number}/>" for number in range(250))
    body = f'<propfind xmlns="DAV:"><prop>{names}</prop></propfind>'
    with app_user.open("PROPFIND", "/dav/Shared%20with%20me/long", body, {"Depth": "1"}) as response:
        assert response.status == 207
        admin.api("DELETE", membership) if end == "group" else admin_command("user", "contain", app_user.name)
        time.sleep(5)
        with pytest.raises((http.client.IncompleteRead, OSError)):
            response.read()


@pytest.mark.parametrize("end", ["account", "group"])
def test_a_read_that_waits_for_memory_until_its_access_ends_fails(admin, anna, ben, end):
    folder, (group, (membership,)) = anna.create_folder("plans"), group_of(admin, ben)
    share(anna, folder, group, "read")

    def send(method, path, body=b"", **headers):
        connection = http.client.HTTPSConnection("127.0.0.1", PORT + 10, context=TLS, timeout=1)
        with contextlib.suppress(TimeoutError):
            connection.request(method, f"/api/v1/{path}", body or None, {"Authorization": f"Bearer {ben.token}", **headers})
        return connection

    # Unfinished batches take all of the account's memory.
    batches = [send("POST", "files/batch", bytes(3 * MIB), **{"Content-Length": 8 * MIB}) for _ in range(7)]
    waiting = send("GET", f"sync/tree?folder={folder}&limit=4000")
    time.sleep(0.3)
    admin.api("DELETE", membership) if end == "group" else admin_command("user", "contain", ben.name)
    time.sleep(5)
    anna.create_folder("secret", folder)
    for batch in batches:
        batch.close()
    waiting.sock.settimeout(30)
    response = waiting.getresponse()
    assert b"secret" not in response.read() and response.status in (401, 404, 410)
