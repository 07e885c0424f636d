"""The commands lead an operator out of situations that nobody has prepared for."""

import subprocess
import time
from datetime import datetime

from harness.machine import CAIRN
from harness.waiting import eventually


def test_the_last_node_is_recovered_without_an_admin_token(start_cluster):
    cluster = start_cluster(3)
    user = cluster.user("anna")
    file = user.put("root", "file", b"text")
    assert user.api("GET", f"files/{file}/download", node=2) == b"text"

    def recover(*flags):
        command = [CAIRN, "admin", "quorum", "recover", "--data", cluster.data(2), *flags]
        return subprocess.run(command, capture_output=True, text=True, env={})

    assert "--admin-token:" in recover("--admin-token", "typo").stderr
    cluster.run("kill", 1)
    assert "has survived too" in recover().stderr
    cluster.run("kill", 3)
    eventually(lambda: f"--data {cluster.data(2)} --accept-loss-of 1,3" in recover().stdout)
    result = recover("--accept-loss-of", "1,3")
    assert result.returncode == 0, result.stderr
    assert user.api("GET", f"files/{file}/download", node=2) == b"text"


def test_a_write_after_a_recovery_is_not_dated_back_to_the_outage(start_cluster):
    cluster = start_cluster(3)
    user = cluster.user("anna")
    user.put("root", "before", b"text")
    for node in 1, 2, 3:
        cluster.run("kill", node)
    time.sleep(5)
    cluster.run("restart", 1, LOCAL_HEALTH="any")
    eventually(lambda: cluster.admin("quorum", "recover", "--accept-loss-of", "2,3"), ignoring=AssertionError)
    start, file = time.time(), user.put("root", "after", b"text")
    assert datetime.fromisoformat(user.api("GET", f"files/{file}")["created_at"]).timestamp() > start - 2


def test_an_encrypted_cluster_points_out_what_would_stay_plain(server, tmp_path):
    cluster, key = server.cluster, tmp_path / "key"
    server.schedule_backups(tmp_path / "archive")
    assert "--key-file" not in cluster.admin("node", "add") + server.status().stdout
    cluster.admin("key", "create", key)
    cluster.run("down")
    cluster.run("up", 1, CAIRN_KEY_FILE=str(key))
    assert "the backups are not encrypted" in server.status().stdout
    assert "--key-file FILE" in cluster.admin("node", "add")
