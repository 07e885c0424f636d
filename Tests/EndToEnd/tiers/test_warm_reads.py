"""Reading erasure-coded files from six nodes."""

import json

from harness.waiting import eventually, until_done
from tiers.downloads import RandomFile, check_budget


def test_warm_files_are_read_copied_and_backed_up_even_with_two_nodes_down(start_cluster, tmp_path):
    cluster = start_cluster(6)
    cluster.admin("settings", "set", "shard.auto", "false")
    cluster.admin("settings", "set", "shard.replicas", 5)
    user = cluster.user("anna")
    cluster.admin("storage", "repair")
    file = RandomFile(user, lambda node: f"127.0.0.1:{cluster.port + 10 * node}", tmp_path)
    hot = file.speed(1)

    def hot_bytes(*flags):
        return json.loads(cluster.admin("storage", "tier", "list", "--json", *flags))["hot_bytes"]

    eventually(lambda: all(len(group["voters"]) >= 5 for group in json.loads(cluster.admin("raft", "list", "--json"))))
    cluster.admin("storage", "coding", "set", "4+2")
    cluster.admin("settings", "set", "tier.warm-after", "2s")
    cluster.admin("storage", "repair")
    eventually(lambda: hot_bytes("--now") < 256 << 10, seconds=600)
    file.check(1)
    file.check_ranges(2)
    check_budget("warm against hot", file.speed(1) / hot, 0.7)

    other = cluster.user("ben")
    user.api("POST", "shares", {"resource_id": file.id, "share_with": ["ben"], "permission": "read"})
    file.user, file.id = other, other.api("POST", f"files/{file.id}/copy", {"parent_folder_id": "root"})["file_id"]
    assert hot_bytes() < 256 << 10

    for node in 5, 6:
        cluster.run("kill", node)
    until_done(lambda: user.items("root"))  # the elections are over
    file.check(1)
    file.check_ranges(2)
    check_budget("two nodes down against hot", file.speed(1) / hot, 0.5)
    cluster.admin("backup", "create", "--backups", tmp_path / "backups", "--new")
    cluster.admin("backup", "verify", "--backups", tmp_path / "backups")
    assert sum(path.stat().st_size for path in (tmp_path / "backups").rglob("*")) > file.size
