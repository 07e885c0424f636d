"""Comments that reach people, and moves that take a file's history to another drive."""

import os

import pytest

from harness.accounts import Account
from harness.waiting import eventually
from teams.members import Member


def share(owner, item, user, permission):
    return owner.api("POST", "shares", {"resource_id": item, "share_with": [user.name], "permission": permission})


def comment(user, file, text, **more):
    return user.api("POST", f"files/{file}/comments", {"text": text, **more})["comment_id"]


def comment_notices(user):
    return [item["text"] for item in user.api("GET", "notifications")["items"] if item["type"] == "commented"]


def history(user, file):
    versions = user.api("GET", f"files/{file}/versions")["items"]
    contents = [user.api("GET", f"files/{file}/download?version={version['version_id']}") for version in versions]
    fields = "version_id", "modified_at", "client_modified_at", "modified_by", "keep_forever"
    return [[version[field] for field in fields] for version in versions], contents, user.api("GET", f"files/{file}/comments")["items"]


def move(user, item, folder):
    answer = user.api("PATCH", f"files/{item}", {"parent_folder_id": folder})
    while "token" in answer and answer["token"]:
        answer = user.api("POST", "transfers/continue", {"token": answer["token"]})
    return answer.get("item", answer)["file_id"]


def link(user, item, **settings):
    return user.api("POST", "shares/public", {"resource_id": item, **settings})


def opened(user, created):
    """Returns the item that a link leads to, or None."""
    path = f"links/{created['short_code']}"
    return None if user.refusal("GET", path) else user.api("GET", path)["file_id"]


@pytest.mark.smoke
def test_a_comment_reaches_its_thread_and_mentioned_users_who_have_access():
    anna, ben, carla, gone, stranger = (Member() for _ in range(5))
    file = anna.put("root", "plan.txt", b"plan")
    shares = [share(anna, file, user, "comment") for user in (ben, carla, gone)]
    ben.create_folder("Used")  # a drive that was never used keeps only the latest notification
    first = comment(ben, file, "Is it final?")
    comment(gone, file, "I wonder too", reply_to=first)
    anna.api("DELETE", f"shares/{shares[2]['share_id']}")
    comment(anna, file, f"Yes. Ask @{carla.name.upper()}, or @{stranger.name}. Not a@{ben.name}.", reply_to=first)
    eventually(lambda: comment_notices(carla) == [f'{anna.name} mentioned you in a comment on "plan.txt"'])
    eventually(lambda: comment_notices(ben) == [f'{user.name} commented on "plan.txt"' for user in (anna, gone)])
    assert comment_notices(gone) == comment_notices(stranger) == []

    carla.api("PATCH", f"files/{file}/comments/{first}", {"is_resolved": True})
    listed = ben.api("GET", f"files/{file}/comments")["items"][0]
    assert (listed["text"], listed["resolved_by_name"]) == ("Is it final?", carla.name)


def test_the_retry_of_a_reply_gets_the_first_answer_although_the_share_has_ended():
    anna, ben = Member(), Member()
    file = anna.put("root", "plan.txt", b"plan")
    shared = share(anna, file, ben, "comment")
    reply = "POST", f"files/{file}/comments", {"text": "Yes", "reply_to": comment(anna, file, "Is it final?")}
    first = ben.api(*reply, headers={"Idempotency-Key": "reply"})
    anna.api("DELETE", f"shares/{shared['share_id']}")
    assert ben.api(*reply, headers={"Idempotency-Key": "reply"}) == first


@pytest.mark.smoke
def test_a_published_folder_keeps_versions_comments_addresses_and_the_mover_s_link(team, anna):
    ben, root = Member(), team["root_folder_id"]
    folder = anna.create_folder(f"Draft of {team['name']}")
    share(anna, folder, ben, "write")
    for author, content in (anna, b"one"), (ben, os.urandom(300_000)), (anna, os.urandom(40 << 20)), (ben, b"four"):
        file = author.put(folder, "report.txt", content)
    anna.api("PATCH", f"files/{file}/versions/2", {"keep_forever": True})
    first = comment(ben, file, "first")
    for number in range(20):
        comment(anna, file, f"reply {number}", reply_to=first)
    own, others, before = link(anna, file), link(ben, file), history(anna, file)

    moved = anna.items(move(anna, folder, root))[0]["file_id"]
    assert history(anna, moved) == before
    assert anna.api("GET", f"files/{file}/moved")["file_id"] == moved
    assert ben.refusal("GET", f"files/{file}/moved") == (404, "no_item")
    assert (opened(ben, own), opened(ben, others)) == (moved, None)

    # Restoring the original must not bring back a link that was revoked in the team.
    [carried] = [found for found in anna.api("GET", f"shares?resource_id={moved}")["items"] if found.get("short_code")]
    anna.api("DELETE", f"shares/{carried['share_id']}")
    anna.api("POST", f"files/{folder}/restore")
    assert opened(ben, own) is None


def test_a_link_keeps_its_password_and_ends_where_links_are_forbidden(team, anna):
    root = team["root_folder_id"]
    file = anna.put("root", f"{team['name']}.txt", b"text")
    created = link(anna, file, password="open sesame 123")
    file = move(anna, file, root)
    assert anna.api("GET", f"links/{created['short_code']}")["needs_password"]
    anna.api("POST", f"links/{created['short_code']}/open", {"password": "open sesame 123"})
    file = move(anna, file, "root")
    anna.api("POST", f"links/{created['short_code']}/open", {"password": "open sesame 123"})
    anna.api("PATCH", f"teams/{team['name']}/policies", {"links.allowed": False})
    move(anna, file, root)
    assert anna.refusal("GET", f"links/{created['short_code']}") == (404, "no_link")


def test_a_move_by_webdav_keeps_the_versions(team, anna, tmp_path):
    user, root = Account(tmp_path), team["root_folder_id"]
    share(anna, root, user, "write")
    for content in b"one", b"two":
        file = user.put("root", "a.txt", content)
    before, target = history(user, file), f"/dav/Shared%20with%20me/{team['name']}/b.txt"
    eventually(lambda: user.dav("MOVE", "a.txt", headers={"Destination": target}).status == 201)
    assert history(anna, anna.items(root)[0]["file_id"]) == before


def test_a_request_for_access_to_a_team_reaches_its_manager(admin):
    manager, outsider = Member(), Member()
    root = admin.api("POST", "teams", {"name": f"club-{os.urandom(4).hex()}", "manager": manager.name})["root_folder_id"]
    outsider.api("POST", "access-requests", {"resource_id": root})
    eventually(lambda: [root for item in manager.api("GET", "notifications")["items"] if item.get("share_with") == outsider.name])


def test_a_team_is_shown_by_its_display_name(admin):
    manager, name = Member(), f"sales-{os.urandom(4).hex()}"
    admin.api("POST", "teams", {"name": name, "display_name": "Sales & Marketing", "manager": manager.name})
    eventually(lambda: 'You are now a member of the team "Sales & Marketing"' in str(manager.api("GET", "notifications")))
    admin.api("PATCH", f"teams/{name}", {"display_name": "Sales"})
    assert manager.api("GET", f"teams/{name}")["display_name"] == "Sales"
