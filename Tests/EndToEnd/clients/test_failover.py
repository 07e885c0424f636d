"""Clients go on while a node dies, and nothing that happens to the cluster changes an ETag."""

import json
import time

import pytest

from clients.test_sync_apps import backdate, outwait_backoff
from harness.accounts import MIB, hashes, make_tree
from harness.cluster import cluster
from harness.machine import needs
from harness.waiting import eventually

CLIENTS = [pytest.param(name, marks=[] if name == "aws" else needs(name.split("-")[0])) for name in (
    "rclone-other", "rclone-nextcloud", "rclone-s3", "aws", "s3cmd", "nextcloudcmd", "owncloudcmd")]


def copier(client, account, balancer):
    """Returns functions that copy a local folder to the folder `tree` of the drive, and back."""
    if client.startswith("rclone"):
        rclone = account.rclone(client.removeprefix("rclone-"), balancer.url)
        return (lambda folder, **options: rclone("sync", folder / "tree", "cairn:tree", **options),
                lambda folder, **options: rclone("sync", "cairn:tree", folder / "tree", **options))
    if client.endswith("cloudcmd"):
        return (lambda folder, **options: account.syncer(client, balancer.url, folder)(**options),) * 2
    program, words = (account.aws, ["s3"]) if client == "aws" else (account.s3cmd, [])
    run = program(balancer.url)
    return (lambda folder, **options: run(*words, "sync", f"{folder}/tree/", "s3://tree/", **options),
            lambda folder, **options: run(*words, "sync", "s3://tree/", f"{folder}/tree/", **options))


@pytest.mark.parametrize("client", CLIENTS)
def test_the_node_that_serves_a_transfer_is_killed(anna, new_balancer, kill, client):
    balancer = new_balancer(offset=5 if client in ("rclone-s3", "aws", "s3cmd") else 0)
    source, back = anna.home / "source", anna.home / "back"
    backdate(make_tree(source / "tree", large=24 * MIB, count=100))
    anna.create_folder("tree")
    (back / "tree").mkdir(parents=True)
    for copy, folder in zip(copier(client, anna, balancer), (source, back)):
        balancer.after(12 * MIB, kill)
        has_failed = copy(folder, check=False).returncode != 0
        if client.endswith("cloudcmd"):
            outwait_backoff()
        if has_failed or client.endswith("cloudcmd"):
            copy(folder)
        assert kill.dead
        kill.revive()
    assert hashes(back) == anna.stored() == hashes(source)


@pytest.mark.parametrize("client", ["boto3", pytest.param("curl", marks=needs("curl")), pytest.param("cadaver", marks=needs("cadaver"))])
def test_one_large_file_is_sent_and_fetched_while_its_node_dies(anna, new_balancer, kill, client):
    source, balancer = make_tree(anna.home / "source", large=24 * MIB, count=0), new_balancer(is_plain=client == "cadaver")
    (anna.home / ".netrc").write_text(f"machine 127.0.0.1 login {anna.name} password {anna.app_password}\n")
    anna.create_folder("tree")
    url = f"{balancer.url}/dav/tree/"
    if client == "boto3":
        s3 = anna.s3(balancer.url, retries={"mode": "standard", "max_attempts": 5})
        steps = [lambda: s3.upload_file(source / "large.bin", "tree", "large.bin"),
                 lambda: s3.download_file("tree", "large.bin", anna.home / "back.bin")]
    elif client == "curl":
        curl = "curl", "-sSf", "--netrc", "--cacert", anna.ca, "--retry", 5, "--retry-all-errors", f"{url}large.bin"
        steps = [lambda: anna.run(*curl, "-T", "source/large.bin"), lambda: anna.run(*curl, "-o", "back.bin")]
    else:
        # cadaver gives up after an error, so its user tries again.
        def run(command):
            assert any("succeeded" in anna.run("cadaver", url, input=f"{command}\nquit\n").stdout for _ in range(2))

        steps = [lambda: run("put source/large.bin large.bin"), lambda: run("get large.bin back.bin")]
    for step in steps:
        balancer.after(12 * MIB, kill)
        step()
        assert kill.dead
        kill.revive()
    assert (anna.home / "back.bin").read_bytes() == (source / "large.bin").read_bytes()
    assert anna.stored() == {"tree/large.bin": hashes(source)["large.bin"]}


@needs("litmus")
def test_litmus_passes_after_a_run_whose_node_was_killed(anna, new_balancer, kill):
    balancer = new_balancer(is_plain=True)
    words = "litmus", f"{balancer.url}/dav/", anna.name, anna.app_password
    balancer.after(20_000, kill)
    anna.run(*words, check=False)
    assert kill.dead
    assert anna.run(*words).stdout.count(" 0 failed") == 5


@needs("nextcloudcmd")
def test_a_folder_that_cairn_sync_shares_with_an_app_survives_the_death_of_a_node(anna, gateway, kill):
    native, other = backdate(make_tree(anna.home / "native", large=24 * MIB)), anna.home / "other"
    sync_other, before = anna.syncer("nextcloudcmd", gateway.url, other), hashes(native)
    anna.cairn("sync", native, "--remote", "/Team", "--once")
    gateway.after(12 * MIB, kill)
    if sync_other(check=False).returncode != 0 or hashes(other / "Team") != before:
        outwait_backoff()
    assert kill.dead
    sync_other()
    kill.revive()
    anna.cairn("sync", native, "--once")
    assert hashes(native) == anna.stored("Team") == hashes(other / "Team") == before


@needs("restic")
def test_restic_survives_the_death_of_its_node(anna, s3_gateway, kill):
    source, restic = make_tree(anna.home / "source", large=50 * MIB), anna.restic(s3_gateway.url)
    restic("init")
    s3_gateway.after(20 * MIB, kill)
    restic("backup", "source")
    assert kill.dead
    restic("check", "--read-data")
    restic("restore", "latest", "--target", "back")
    assert hashes(anna.home / "back/source") == hashes(source)


@needs("nextcloudcmd")
def test_an_app_keeps_its_files_while_the_cluster_has_no_quorum(anna, gateway, kill):
    laptop = backdate(make_tree(anna.home / "laptop"))
    sync, before = anna.syncer("nextcloudcmd", gateway.url, laptop), hashes(laptop)
    sync()
    kill(2), kill(3)
    assert anna.dav("PROPFIND", headers={"Depth": "1"}).status == 503
    assert sync(check=False).returncode != 0
    assert hashes(laptop) == before


def all_tags(account, node):
    """The ETags and ids that WebDAV and S3 show."""
    body = ('<propfind xmlns="DAV:"><prop><getetag/><id xmlns="http://owncloud.org/ns"/></prop></propfind>')
    tags, folders = {}, ["/dav/"]
    for folder in folders:
        reply = account.request("PROPFIND", folder, body, {"Depth": "1"}, node)
        assert reply.status == 207
        for response in reply.xml:
            href = response.findtext("{DAV:}href")
            folders += [href] if href.endswith("/") and href not in folders else []
            tags[href] = [property.text for property in response.find(".//{DAV:}prop")]
    return tags | {entry["Key"]: entry["ETag"] for entry in account.s3().list_objects_v2(Bucket="tree")["Contents"]}


@needs("nextcloudcmd")
def test_restarts_and_moved_slots_change_no_etag(anna, gateway):
    anna.cairn("put", make_tree(anna.home / "tree", large=5 * MIB), "/")
    anna.s3().put_object(Bucket="tree", Key="by/s3", Body=b"content")
    tags = all_tags(anna, 1)
    assert len(tags) > 50
    sync = anna.syncer("nextcloudcmd", gateway.url, anna.home / "laptop")
    sync()
    for node in 1, 2, 3:
        cluster.kill_and_restart(str(node))
        assert all_tags(anna, node) == tags
    move_slot_of(anna)
    assert all_tags(anna, 2) == tags
    # The new shard goes on counting changes where the old one has stopped.
    anna.dav("PUT", "tree/a/b/c/new", "new")
    before = gateway.bytes_down
    sync()
    assert gateway.bytes_down - before < 100_000
    assert hashes(anna.home / "laptop") == anna.stored()


def test_a_gateway_that_never_served_a_drive_knows_where_it_has_moved(start_cluster):
    cluster = start_cluster(5)
    cluster.admin("settings", "set", "shard.replicas", 1, "--accept-less")
    cluster.admin("shard", "place", 1, "--on", 1, "--accept-less")
    anna = cluster.user("anna")
    anna.create_folder("a")
    cluster.admin("shard", "place", move_slot_of(anna, cluster), "--on", 2)
    # The nodes that index the drive have followed it anyway.
    for node in 1, 3, 4, 5:
        eventually(lambda: anna.api("GET", "gateways", node=node)["nearest"] == [f"https://127.0.0.1:{anna.port + 20}"])


def test_a_command_soon_learns_that_a_single_node_is_no_longer_alone(anna):
    anna.cairn("ls")
    [known] = anna.home.rglob("gateways-*.json")
    known.write_text("[]")  # A cluster of one node leaves this list.
    time.sleep(1.1)
    anna.cairn("ls")
    assert json.loads(known.read_text())


def test_sync_names_a_changed_certificate_and_not_a_former_node(anna):
    sync = "sync", anna.home / "synced", "--once"
    anna.cairn(*sync)
    anna.cairn("ls")
    [known] = anna.home.rglob("gateways-*.json")
    known.write_text('["https://127.0.0.1:1"]')
    result = anna.cairn(*sync, "--ca", "/etc/ssl/certs/ca-certificates.crt", check=False)
    assert "not trusted, or has changed" in result.stdout


def move_slot_of(account, cluster=cluster):
    """Moves the account's drive to a new shard, and returns that. A drive's slot is the upper 12 bits of its id."""
    def admin(*words):
        return json.loads(cluster.admin("shard", *words, "--json"))

    slot = int(account.items("root")[0]["id"].split("-")[0], 16) >> 52
    shard = admin("create")["shard"]
    eventually(lambda: f'"shard":{shard},"state":"serving"' in cluster.admin("shard", "list", "--json"))
    admin("move", str(slot), "--to", str(shard))
    eventually(lambda: any(row["shard"] == shard and row["slots"] for row in admin("list")))
    return shard
