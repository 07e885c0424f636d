"""A wrong clock destroys nothing, even if no other clock outvotes it."""

import hmac
import json
import time
from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone
from pathlib import Path
from urllib.parse import urlencode

import pytest

from harness.waiting import eventually, until_done
from survival.servers import Server, contents

HOUR, YEAR = 3_600, 360 * 86_400


def date(seconds=0):
    return (datetime.now(timezone.utc) + timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def link(server, name, seconds):
    """Creates a link, and returns a function that says whether it works."""
    share = server.user.api("POST", "shares/public", {"resource_id": server.ids[name], "expiry": date(seconds)})
    path = f"/api/v1/files/{server.ids[name]}/download?link={share['short_code']}"
    return lambda: server.user.request("GET", path, signs_in=False).status == 200


def presign(server, seconds):
    """Signs an S3 URL with version 2, and returns a function that says whether it works."""
    (key, secret), expires = server.user.access_key, int(time.time()) + seconds
    signature = b64encode(hmac.digest(secret.encode(), f"GET\n\n\n{expires}\n/".encode(), "sha1"))
    query = urlencode({"AWSAccessKeyId": key, "Expires": expires, "Signature": signature})
    return lambda: server.user.request("GET", f"/s3/?{query}", signs_in=False).status == 200


def is_valid(user, token):
    return user.request("GET", "/api/v1/me", headers={"Authorization": f"Bearer {token}"}).status == 200


def use(server):
    """Leaves an earlier version and a trashed file. Returns the session, and goes on with a token that doesn't expire."""
    for name in "report", "report", "trashed":
        server.put(name, 20_000)
    del server.files["trashed"]
    user = server.user
    user.api("DELETE", f"files/{server.ids['trashed']}")
    session, user.token = user.token, user.app_password
    return session


def old_data(server):
    """Returns the numbers of trashed files and of versions, once a sweep has run."""
    user = server.user
    used = user.api("GET", "me")["quota"]["used"]
    user.api("DELETE", f"files/{user.put('root', 'swept', bytes(100_000))}?permanent=true")
    eventually(lambda: user.api("GET", "me")["quota"]["used"] < used + 100_000)
    return [len(user.api("GET", path)["items"]) for path in ("trash", f"files/{server.ids['report']}/versions")]


@pytest.mark.parametrize("node_count, error", [pytest.param(1, YEAR, marks=pytest.mark.smoke), (1, 2 * HOUR), (3, YEAR)])
def test_all_is_right_again_after_the_clock_was_ahead(start_cluster, tmp_path, node_count, error):
    server = Server(start_cluster(node_count), tmp_path / "home")
    cluster, user, shift_clock, archive = server.cluster, server.user, server.control_clocks(), tmp_path / "archive"
    session, guest = use(server), cluster.user("guest")
    works = link(server, "report", HOUR)
    cluster.back_up(archive)

    shift_clock(error)
    eventually(lambda: not works())
    until_done(lambda: server.put("during", 20_000))
    assert old_data(server) == [1, 2]
    brief_link_works = link(server, "during", error + 15)
    user.api("POST", "shares", {
        "resource_id": server.ids["report"], "share_with": [guest.name], "permission": "read", "expiry": date(error + 15)})
    cursor = user.api("GET", "sync/changes")["cursor"]

    shift_clock(0)
    eventually(lambda: "ahead of the clock" in server.status().stdout)
    assert server.status().returncode == 1 and "cairn admin clock confirm" in server.status().stdout
    until_done(lambda: cluster.admin("backup", "create", "--backups", archive, "--log-only"))
    assert "add --yes" in cluster.attempt("clock", "confirm").stderr
    assert [run.returncode for run in server.follow("The clock was wrong")] == [0, 0]
    assert [row["action"] for row in json.loads(cluster.admin("audit", "list", "--json"))].count("clockConfirmed") == 1
    cluster.kill_and_restart(1)
    eventually(lambda: server.status().returncode == 0)
    assert works() and is_valid(user, session) and link(server, "during", HOUR)()

    before, earlier = date(), set(server.ids.values())
    time.sleep(2)  # The dates of the groups may differ a little from this clock.
    server.put("after", 20_000)
    assert before < user.api("GET", f"files/{server.ids['after']}")["created_at"] < date(60)
    assert server.ids["after"] not in earlier and '"after"' in json.dumps(user.api("GET", f"sync/changes?cursor={cursor}"))
    assert "no backup" in cluster.attempt("backup", "export", "--backups", archive, "--to", tmp_path / "early", "--at", before).stderr
    first, name = (json.loads(cluster.admin("backup", "create", "--backups", archive, "--json"))["backup"] for _ in "12")
    assert first.startswith("r001_") and name > first
    for folder, flags in ("newest", []), ("named", ["--at", name]):
        export = cluster.admin("backup", "export", "--backups", archive, "--to", tmp_path / folder, *flags)
        assert export.split("as of ")[1] < date(60) and contents(tmp_path / folder / user.name) == server.files
    assert "no backup" in cluster.attempt("backup", "export", "--backups", archive, "--to", tmp_path / "skipped", "--at", before).stderr
    user.cairn("rewind", "/", "--to", before, "--yes")
    assert user.names("root") == ["during", "report"]
    eventually(lambda: not brief_link_works())
    headers = {"Authorization": f"Bearer {guest.token}"}
    eventually(lambda: user.request("GET", f"/api/v1/files/{server.ids['report']}", headers=headers).status == 404)


def test_a_server_that_was_off_for_a_year_works_and_deletes_only_when_that_is_confirmed(server):
    shift_clock = server.control_clocks()
    session = use(server)
    works = link(server, "report", HOUR)
    server.cluster.run("down")
    shift_clock(400 * 86_400)
    assert not server.start()
    assert not works() and not is_valid(server.user, session) and old_data(server) == [1, 2]
    assert "jumped ahead by 400 days" in server.status().stdout and server.status().returncode == 1
    server.cluster.admin("clock", "confirm", "--yes")
    eventually(lambda: old_data(server) == [0, 1] and server.status().returncode == 0)


def test_setting_the_clock_back_revives_nothing(server):
    shift_clock = server.control_clocks()
    presigned = presign(server, 600)
    use(server)
    works = link(server, "report", 600)
    assert presigned()
    shift_clock(HOUR)
    server.cluster.admin("clock", "confirm", "--yes")
    assert not works()
    shift_clock(-YEAR)
    assert not server.start() and not works() and not presigned()
    assert "set the clock" in server.cluster.attempt("clock", "confirm", "--yes").stderr and not works()
    server.put("meanwhile", 20_000)
    shift_clock(HOUR)
    eventually(lambda: server.status().returncode == 0)
    server.wait_for_all_files()


def test_no_cluster_is_created_before_the_clock_is_set(server, tmp_path):
    shift_clock = server.control_clocks()
    server.cluster.run("down")
    shift_clock(60 - int(time.time()))
    assert "clock shows 1970" in server.cluster.execute("cairn", "init", "--data", tmp_path / "new").stderr
    shift_clock(0)
    server.cluster.run("cairn", "init", "--data", tmp_path / "new")


@pytest.mark.parametrize("error", [2 * HOUR, 24 * HOUR, YEAR])
def test_a_confirmation_revives_no_link_of_an_intruder(server, error):
    cluster, shift_clock = server.cluster, server.control_clocks()
    use(server)
    shift_clock(error)
    works = until_done(lambda: link(server, "report", error + 100 * HOUR))
    assert works()
    cluster.admin("user", "contain", server.user.name, "--since", "1h")
    cluster.admin("user", "enable", server.user.name)
    shift_clock(0)
    eventually(lambda: "ahead of the clock" in server.status().stdout)
    cluster.admin("clock", "confirm", "--yes")
    end = time.monotonic() + 6  # Drives correct their links within two seconds.
    while time.monotonic() < end:
        assert not works()


def test_an_invitation_from_the_wrong_year_does_not_last_until_then(server):
    cluster, shift_clock = server.cluster, server.control_clocks()

    def invite(name):
        password = json.loads(cluster.admin("user", "create", name, "--json"))["password"]
        body = json.dumps({"name": name, "password": password, "new_password": "a password of my own"})
        return lambda: server.user.request("POST", "/api/v1/login", body, signs_in=False).status

    shift_clock(YEAR)
    log_in = until_done(lambda: invite("early"))
    shift_clock(0)
    eventually(lambda: "ahead of the clock" in server.status().stdout)
    cluster.admin("clock", "confirm", "--yes")
    assert (log_in(), invite("later")()) == (401, 200)


def test_a_backup_with_the_wrong_year_is_restored_and_then_gets_the_right_date(server, tmp_path):
    cluster, shift_clock = server.cluster, server.control_clocks()
    server.put("before", 20_000)
    shift_clock(3 * YEAR)
    until_done(lambda: cluster.admin("clock", "confirm", "--yes"))
    shift_clock(0)
    until_done(lambda: cluster.back_up(tmp_path / "archive"))
    cluster.variables["LOCAL_HEALTH"] = "ready|degraded"
    cluster.restore(tmp_path / "archive")
    assert "cairn admin clock confirm" in server.status().stdout
    cluster.admin("clock", "confirm", "--yes", "--force")
    eventually(lambda: server.status().returncode == 0)
    server.user = cluster.user(server.user.name)
    server.wait_for_all_files()


def test_an_outvoted_clock_has_no_effect(start_cluster, tmp_path):
    server = Server(start_cluster(3), tmp_path / "home")
    shift_clock = server.control_clocks(node=1)
    presigned = presign(server, 600)
    for error in YEAR, -YEAR:
        shift_clock(error)
        assert is_valid(server.user, server.user.token) and presigned()
        assert not presign(server, -600)()
        server.cluster.admin("storage", "scrub", "node-1")
        scrubbed = json.loads(server.cluster.admin("storage", "list", "--json"))[0]["scrubbed_since"]
        assert date(-48 * HOUR) < scrubbed < date(48 * HOUR)


def test_one_clock_of_two_does_not_outvote_the_other(start_cluster, tmp_path):
    server = Server(start_cluster(2), tmp_path / "home")
    server.control_clocks(node=2)(YEAR)
    for _ in range(10):
        time.sleep(0.5)  # Nodes exchange their dates every few seconds.
        assert is_valid(server.user, server.user.token)


def test_free_memory_is_returned_after_the_clock_was_set_back(server):
    shift_clock = server.control_clocks()
    status = Path("/proc", (server.cluster.folder / "1/pid").read_text().strip(), "status")

    def memory():
        return int(status.read_text().split("RssAnon:")[1].split()[0]) >> 10

    def burst(name):
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(lambda number: server.put(f"{name}-{number}", 6 << 20), range(16)))

    idle = memory()
    shift_clock(HOUR)
    burst("ahead")
    time.sleep(6)  # Timers that are set now by the wall clock will be an hour late.
    shift_clock(0)
    burst("back")
    eventually(lambda: memory() < idle + 15, seconds=60)
