"""A presigned URL of S3 is a public link."""

import contextlib
import json
import os
import time
from urllib.parse import urlsplit

import pytest

from harness.accounts import Account, completes
from harness.cluster import PORT, create_team

URL = f"https://127.0.0.1:{PORT + 10}"
DAY = 86_400


@pytest.fixture
def anna(tmp_path):
    return Account(tmp_path / "anna")


@pytest.fixture(params=["s3v4", "s3"])
def use(request):
    """Presigns an operation, and returns the reply that a guest gets."""
    def use(signer, operation, seconds=60, key=None, **parameters):
        version = "s3v4" if operation == "list_objects" else request.param
        url = signer.s3(URL, key, signature_version=version).generate_presigned_url(operation, parameters, seconds)
        method, body = ("PUT", b"target") if operation == "put_object" else ("GET", None)
        headers = {"Content-Type": parameters["ContentType"]} if "ContentType" in parameters else {}
        return signer.request(method, url.removeprefix(URL), body, headers, signs_in=False)

    return use


def test_the_clusters_policies_and_seven_days_limit_a_url(anna, use, setting):
    anna.put(anna.create_folder("box"), "a", b"text")
    made = anna.api("POST", "me/access-keys", {"name": "Reader", "is_read_only": True})

    def get(seconds=60):
        return use(anna, "get_object", seconds, (made["access_key_id"], made["secret_access_key"]), Bucket="box", Key="a")

    assert [get(7 * DAY).status, get(8 * DAY).status] == [200, 400]
    setting("sharing.members-only", "true")
    setting("links.max-age", "1h")
    assert [get().status, get(DAY).status] == [200, 403]
    for name, value in [("links.need-password", "true"), ("links.allowed", "false")]:
        setting(name, value)
        assert get().status == 403 and name.encode() in get().body
    assert anna.s3().get_object(Bucket="box", Key="a")["Body"].read() == b"text"


def test_only_who_may_create_a_link_in_a_team_may_presign(anna, use, tmp_path):
    editor, viewer = Account(tmp_path / "editor"), Account(tmp_path / "viewer")
    name, root = create_team(anna, anna, write=editor, read=viewer)
    anna.put(root, "a", b"text")
    bucket = f"team--{name}"

    def statuses(operation, **more):
        return [use(signer, operation, Bucket=bucket, **more).status for signer in (anna, editor, viewer)]

    assert statuses("get_object", Key="a") == statuses("put_object", Key="b") == [200, 200, 403]
    assert statuses("list_objects") == [200, 403, 403]
    anna.api("PATCH", f"teams/{name}/policies", {"sharing.members-only": True})
    assert statuses("get_object", Key="a") == statuses("put_object", Key="b") == statuses("list_objects") == [403] * 3


def test_a_guest_stores_no_symbolic_link(anna, use):
    box = anna.create_folder("box")
    assert use(anna, "put_object", Bucket="box", Key="a", ContentType="inode/symlink").status == 200
    assert anna.items(box)[0]["mime_type"] != "inode/symlink"
    # Nor may a guest change a link's target.
    anna.put(box, "link", b"old", kind="inode/symlink")
    assert use(anna, "put_object", Bucket="box", Key="link").status == 403


def presigned(signer, operation, bucket, key, seconds=3600, version="s3v4"):
    client = signer.s3(URL, signature_version=version)
    return client.generate_presigned_url(operation, {"Bucket": bucket, "Key": key}, seconds).removeprefix(URL)


def sign_stream(user, file):
    number = file.split("-")[1]
    return user.request("POST", f"/ocs/v2.php/apps/dav/api/v1/direct?format=json&fileId={number}", b"", {"OCS-APIRequest": "true"})


def stream_target(user, file):
    return urlsplit(json.loads(sign_stream(user, file).body)["ocs"]["data"]["url"]).path


def test_the_policies_apply_to_the_streams_of_nextclouds_apps(anna, setting):
    film = anna.put("root", "film.mp4", b"film")
    target = stream_target(anna, film)
    assert anna.request("GET", target, signs_in=False).body == b"film"
    setting("links.allowed", "false")
    assert sign_stream(anna, film).status == anna.request("GET", target, signs_in=False).status == 403


@pytest.mark.parametrize("forbidder", ["cluster", "team", "nobody"])
def test_a_policy_ends_the_transfers_that_are_running(anna, setting, forbidder):
    team, root = create_team(anna, anna)
    bucket, folder = ("box", anna.create_folder("box")) if forbidder == "cluster" else (f"team--{team}", root)
    content = os.urandom(30 << 20)
    film = anna.put(folder, "film.mp4", content)
    with contextlib.ExitStack() as stack:
        finish = stack.enter_context(anna.hold_upload("PUT", presigned(anna, "put_object", bucket, "late"), b"late"))
        targets = presigned(anna, "get_object", bucket, "film.mp4"), stream_target(anna, film)
        downloads = [stack.enter_context(anna.open("GET", target, signs_in=False)) for target in targets]
        assert [download.status for download in downloads] == [200, 200]
        if forbidder == "cluster":
            setting("links.allowed", "false")
        elif forbidder == "team":
            anna.api("PATCH", f"teams/{team}/policies", {"sharing.members-only": True})
        time.sleep(5.5)
        outcome = finish(), "late" in anna.names(folder), *(completes(download, content) for download in downloads)
    assert outcome == ((200, True, True, True) if forbidder == "nobody" else (403, False, False, False))


@pytest.mark.parametrize("version, age_max, status", [("s3v4", "1h", 200), ("s3v4", "4s", 403), ("s3", "4s", 403)])
def test_an_upload_outlasts_its_url_only_as_far_as_a_link_could(anna, setting, version, age_max, status):
    anna.create_folder("box")
    setting("links.max-age", age_max)
    with anna.hold_upload("PUT", presigned(anna, "put_object", "box", "late", 4, version), b"late") as finish:
        time.sleep(5.5)
        assert finish() == status
