"""Retained data, legal holds and erasure."""

import json
import os
import shutil
import subprocess
import time

import pytest

from harness.cluster import Cluster, cluster
from harness.machine import mount_disk
from harness.waiting import eventually
from teams.members import Member, admin_command, unique


class Auditor(Member):
    """An auditor with one case."""

    def __init__(self, **variables):
        super().__init__(**variables)
        self.case = unique("case")
        cluster.admin("user", "set", self.name, "--auditor", **variables)

    def hold(self, name):
        self.api("POST", "holds", {"case": self.case, "name": name})
        return self.holds()[name]

    def holds(self):
        """Maps the name of each held drive to the path of its hold."""
        return {hold["name"]: f"holds/{self.case}/accounts/{hold['account_id']}"
                for hold in self.api("GET", "holds")["items"] if hold["case"] == self.case}

    def records(self, hold, kind):
        records, cursor = [], ""
        while cursor is not None:
            page = self.api("GET", f"{hold}/records?type={kind}&limit=2&cursor={cursor}")
            records, cursor = records + page["items"], page["cursor"]
        return records

    def version(self, file, number=1):
        return f"holds/{self.case}/files/{file}/versions/{number}"

    def retained(self, user):
        """Lists the names of a drive's deleted items, under a brief hold."""
        hold = self.hold(user.name)
        names = [item["name"] for item in self.records(hold, "items") if item["state"] == "deleted"]
        self.api("POST", f"{hold}/release", {})
        return names


@pytest.fixture
def auditor():
    return Auditor()


def delete(user, item):
    user.api("DELETE", f"files/{item}?permanent=true")


@pytest.mark.smoke
def test_an_auditor_reads_what_the_owner_has_deleted(auditor, anna):
    auditor.cairn("admin", "hold", "add", auditor.case, "--user", anna.name, "--dry-run")
    assert auditor.holds() == {}
    auditor.cairn("admin", "hold", "add", auditor.case, "--user", anna.name)
    assert anna.name in auditor.cairn("admin", "hold", "list")
    hold, folder = auditor.holds()[anna.name], anna.create_folder("plans")
    contents = [b"the first draft", os.urandom(100_000), os.urandom(5_000_000)]
    for content in contents:
        file = anna.put(folder, "plan.txt", content)
    anna.api("POST", f"files/{file}/comments", {"text": "burn this"})
    delete(anna, folder)
    eventually(lambda: anna.api("GET", "me")["quota"]["used"] == 0)

    assert [auditor.api("GET", auditor.version(file, number), node=2) for number in (1, 2, 3)] == contents
    assert auditor.api("GET", auditor.version(file) + "?text=true") == contents[0]
    assert [record["size"] for record in auditor.records(hold, "versions")] == list(map(len, contents))
    assert [record["text"] for record in auditor.records(hold, "comments")] == ["burn this"]
    assert [record["event"]["action"] for record in auditor.records(hold, "audit")] == ["deleted"]
    assert anna.api("GET", "records")["items"] == []
    assert anna.refusal("GET", auditor.version(file)) == (403, "forbidden")
    assert auditor.refusal("GET", f"holds/another/files/{file}/versions/1") == (404, "no_hold")
    assert auditor.refusal("GET", f"files/{file}/download") == (404, "no_item")
    for command in "delete", "erase", "purge":
        with pytest.raises(AssertionError, match="legal hold"):
            admin_command("user", command, anna.name, "--yes")
    with pytest.raises(AssertionError, match="legal hold"):
        admin_command("user", "delete", anna.name, "--to-team", unique("team"), "--manager", auditor.name, "--yes")

    auditor.cairn("admin", "hold", "release", auditor.case, "--yes")
    assert auditor.refusal("GET", auditor.version(file)) == (404, "no_hold")


def test_deleted_data_expires_unless_its_drive_is_on_hold(auditor, anna, ben, setting):
    for user in anna, ben:
        delete(user, user.put("root", "a.txt", b"text"))
    assert auditor.retained(ben) == ["a.txt"]
    hold = auditor.hold(anna.name)
    setting("rewind.time", "1s")
    eventually(lambda: auditor.retained(ben) == [])
    assert len(auditor.records(hold, "versions")) == 1
    auditor.api("POST", f"{hold}/release", {})
    eventually(lambda: auditor.retained(anna) == [])


def test_a_purge_drops_earlier_deletions_only(auditor, anna):
    delete(anna, anna.put("root", "early.txt", b"text"))
    admin_command("user", "purge", anna.name, "--yes")
    time.sleep(0.5)  # The shard's clock may be a little behind.
    delete(anna, anna.put("root", "late.txt", b"text"))
    eventually(lambda: auditor.retained(anna) == ["late.txt"])


def test_a_deleted_team_stays_until_its_hold_is_released(auditor, admin, anna, team, setting):
    file = anna.put(team["root_folder_id"], "a.txt", b"text")
    auditor.cairn("admin", "hold", "add", auditor.case, "--team", team["name"])
    admin.api("DELETE", f"teams/{team['name']}")
    time.sleep(1)
    setting("teams.restore-time", "1s")
    time.sleep(5)
    assert auditor.api("GET", auditor.version(file)) == b"text"
    auditor.cairn("admin", "hold", "release", auditor.case, "--yes")
    eventually(lambda: team["name"] not in admin.cairn("team", "list", "--all"))


def test_the_owner_sees_no_trace_of_an_auditor(auditor, anna, setting):
    setting("audit.reads", "true")
    file = anna.put("root", "a.txt", b"text")
    views = "me", "notifications", "audit", "activity", "records?type=downloads"
    before = [anna.api("GET", view) for view in views]
    hold = auditor.hold(anna.name)
    auditor.api("GET", auditor.version(file))
    downloads = eventually(lambda: auditor.records(hold, "downloads"))
    assert [record["user_name"] for record in downloads] == [auditor.name]
    assert [anna.api("GET", view) for view in views] == before


def test_an_erased_account_leaves_its_work_but_no_name_or_address(anna, ben):
    folder, own, account = anna.create_folder("shared"), ben.put("root", "own.txt", b"x"), ben.api("GET", "me")["user_id"]
    anna.api("POST", "shares", {"resource_id": folder, "share_with": [ben.name], "permission": "write"})
    ben.api("POST", "shares", {"resource_id": own, "share_with": [anna.name]})
    file = ben.put(folder, "work.txt", b"work")
    ben.api("POST", f"files/{file}/comments", {"text": "done"})
    ben.api("POST", "shares/public", {"resource_id": file})
    admin_command("user", "erase", ben.name, "--dry-run")
    assert ben.refusal("GET", "me") is None

    assert json.loads(admin_command("user", "erase", ben.name, "--yes", "--json"))["chunks_expire"]
    assert ben.refusal("GET", "me")[0] == 401
    eventually(lambda: anna.refusal("GET", f"files/{own}"))
    eventually(lambda: {event["user_id"] == account: event["address"] for event in anna.api("GET", "audit")["items"]}
               == {True: None, False: "127.0.0.1"})
    eventually(lambda: ben.name not in admin_command("audit", "list", "--json") + admin_command("user", "list", "--json"))
    # The first gateway remembers the name for a minute.
    assert anna.api("GET", f"files/{file}/comments", node=3)["items"][0]["user_name"] == "Deleted account"
    assert anna.api("GET", f"files/{file}/download") == b"work"


def test_held_data_survives_a_full_disk_and_a_restore(tmp_path, request):
    disk = tmp_path / "disk"
    mount_disk(disk, "4g")
    small = Cluster(disk / "cluster")
    request.addfinalizer(lambda: small.run("destroy"))
    small.run("up", 1)
    anna, ben, auditor = Member("anna", **small.variables), Member(**small.variables), Auditor(**small.variables)
    auditor.hold(anna.name)
    content = os.urandom(1_000_000)
    file = anna.put("root", "held", content)
    delete(anna, file)
    delete(ben, ben.put("root", "other", os.urandom(1_000_000)))

    # The free space is then less than what the chunk store leaves to the metadata.
    subprocess.run(["mount", "-o", f"remount,size={shutil.disk_usage(disk).used + (200 << 20)}", disk], check=True)
    eventually(lambda: "hidden_data_dropped" in str(ben.api("GET", "notifications")))
    subprocess.run(["mount", "-o", "remount,size=4g", disk], check=True)
    assert auditor.retained(ben) == []
    # As the first user, she is an administrator, and hears of the other drive.
    assert all(ben.name in item["text"] for item in anna.api("GET", "notifications")["items"] if "hidden_data_dropped" in str(item))

    small.back_up(tmp_path / "backups")
    small.restore(tmp_path / "backups")
    assert Member(auditor.name, **small.variables).api("GET", auditor.version(file)) == content


def test_the_name_of_a_file_hides_no_words_from_an_auditor(auditor, anna):
    auditor.cairn("admin", "hold", "add", auditor.case, "--user", anna.name)
    file = anna.put("root", "mail.rtf", b"From: <merger@example.org> hello", "application/rtf")
    assert b"merger" in eventually(lambda: auditor.api("GET", auditor.version(file) + "?text=true"))


@pytest.mark.parametrize("start, encoding", [(b"\xff\xfe", "utf-8"), (b"\xfe\xff", "latin-1"), (b"\xff", "utf-8")])
def test_a_false_encoding_hides_no_words_from_an_auditor(auditor, anna, start, encoding):
    auditor.cairn("admin", "hold", "add", auditor.case, "--user", anna.name)
    file = anna.put("root", "plan.txt", start + " pay Müller".encode(encoding), "text/plain")
    assert "Müller" in auditor.api("GET", auditor.version(file) + "?text=true").decode()
