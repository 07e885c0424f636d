"""Usage reports, the forecast, and the alert on unusual downloads."""

import csv
import json
import os
import urllib.request

import pytest

from harness.cluster import PORT, TLS, cluster
from harness.waiting import eventually
from teams.members import admin_command, unique


def usage(name, by="user"):
    rows = json.loads(admin_command("usage", "show", "--by", by, "--json"))["rows"]
    return next(row for row in rows if row["name"] == name)


@pytest.mark.smoke
def test_sizes_and_every_kind_of_download_are_reported(anna, ben, setting):
    folder = anna.create_folder("shared")
    large, small = anna.put(folder, "large", os.urandom(100_000)), anna.put(folder, "small.txt", b"x" * 10)
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name], "permission": "read"})
    code = anna.api("POST", "shares/public", {"resource_id": folder})["short_code"]
    ben.api("GET", f"files/{small}/download")
    ben.api("GET", f"files/{large}/download", node=2, headers={"Range": "bytes=100-299"})
    ben.api("GET", f"files/zip?ids={folder}", node=3)
    ben.api("POST", "files/fetch", {"ranges": [{"id": large, "version": 1, "size": 3000}]})
    ben.api("HEAD", f"files/{large}/download")
    urllib.request.urlopen(f"https://127.0.0.1:{PORT + 10}/api/v1/files/{large}/download?link={code}", context=TLS).read()
    setting("usage.interval", "1s")
    expected = {"bytes": 100_010, "items": 3, "bytes_served": 203_220, "bytes_downloaded": 100_000}
    eventually(lambda: expected.items() <= usage(anna.name).items())
    assert usage(ben.name)["bytes_downloaded"] == 103_220


def test_teams_and_groups_have_costs_in_every_format(admin, anna, team, setting):
    content = os.urandom(1_000_000)
    for folder in "root", team["root_folder_id"]:
        anna.put(folder, "same", content)
    group = admin.api("POST", "admin/groups", {"name": unique("group")})
    admin.api("PUT", f"admin/groups/{group['group_id']}/members/{anna.api('GET', 'me')['user_id']}")
    setting("cost.per-gb-month", "31000.5")
    setting("usage.interval", "1s")
    eventually(lambda: usage(f"team:{team['name']}", "team")["bytes"] == usage(group["name"], "group")["bytes"] == 10**6)
    cost = usage(anna.name)["cost"]
    assert 1 <= float(cost) <= 1.11
    assert "team:" not in admin_command("usage", "show") and cost in admin_command("usage", "show")
    for text in admin_command("usage", "show", "--csv"), admin.api("GET", "admin/usage/export").decode():
        assert {row["user"]: row["cost"] for row in csv.DictReader(text.splitlines())}[anna.name] == cost
    assert "Nothing has been measured" in admin_command("usage", "show", "--month", "2001-01")
    assert "70% full" in admin_command("usage", "forecast")
    today = admin.api("GET", "admin/forecast")["history"][-1]
    assert 10**6 < today["disk_bytes"] < today["capacity"]
    assert admin.refusal("GET", "admin/usage?month=2027-13") == (400, "bad_query")
    assert anna.refusal("GET", "admin/usage") == (403, "forbidden")
    with pytest.raises(AssertionError, match="such as 0.02"):
        setting("cost.per-gb-month", "0,02")


def test_downloads_through_several_gateways_raise_one_alert(anna, setting):
    setting("usage.download-alert", "250000")
    setting("usage.interval", "1s")
    file = anna.put("root", "file", os.urandom(100_000))
    for node in 1, 2, 3:
        anna.api("GET", f"files/{file}/download", node=node)
    (alert,) = eventually(lambda: [item["alert"] for item in anna.api("GET", "notifications")["items"] if "alert" in item])
    assert (alert["kind"], alert["count"]) == ("unusual_downloads", 300_000)


def test_a_gateway_stores_its_counts_when_it_stops(anna):
    anna.api("GET", f"files/{anna.put('root', 'file', b'12345')}/download", node=3)
    cluster.run("restart", "3")
    assert usage(anna.name)["bytes_downloaded"] == 5
