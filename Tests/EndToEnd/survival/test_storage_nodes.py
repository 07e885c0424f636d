"""Nodes with only the storage role follow the control group without being its members."""

import json
import random
import re
import urllib.request

import pytest

from harness.waiting import eventually

# Only a node with the metadata role can sign a certificate for HTTPS.
STORAGE = {"CAIRN_ROLES": "storage", "CAIRN_CLIENT_PLAIN": "true"}


@pytest.mark.smoke
def test_storage_nodes_keep_replicas_and_honor_revocations_without_a_control_replica(server, tmp_path):
    cluster, user = server.cluster, server.user
    content = server.put("film", 5 << 20)
    for node in 2, 3:
        cluster.run("add", node, **STORAGE)

    def is_replicated():
        counts = {re.search(r"^cairn_storage_chunks (\d+)", cluster.metrics(node), re.M)[1] for node in (1, 2, 3)}
        return len(counts) == 1 and cluster.attempt("status").returncode == 0

    eventually(is_replicated)
    control = json.loads(cluster.admin("raft", "show", 0, "--json"))
    assert (control["voters"], control["learners"]) == ([1], [])
    assert re.findall(r"^cairn_raft_groups{.*} (\d+)", cluster.metrics(2), re.M) == ["0", "0", "0"]

    cluster.admin("backup", "create", "--backups", tmp_path / "backups", "--new", "--address", f"127.0.0.1:{cluster.port + 22}")

    # Such a node still answers the API, and a revocation counts there at once.
    cluster.run("kill", 2)
    cluster.run("restart", 2, **STORAGE)

    def ask(method, path, body=None):
        url, headers = f"http://127.0.0.1:{cluster.port + 20}/api/v1/{path}", {"Authorization": f"Bearer {user.token}"}
        with urllib.request.urlopen(urllib.request.Request(url, body, headers, method=method)) as response:
            return response.read()

    assert ask("GET", f"files/{server.ids['film']}/download") == content
    ask("PUT", "folders/root/files/second", random.randbytes(100_000))
    user.api("POST", "logout")
    with pytest.raises(OSError, match="401"):
        ask("GET", "me")

    cluster.admin("node", "drain", 3, "--accept-less")
    eventually(lambda: "\ncairn_node_drained 1\n" in cluster.metrics(3))
    cluster.admin("node", "undrain", 3)
    eventually(is_replicated)


def test_the_recovery_of_a_quorum_does_not_take_a_restarted_storage_node_for_lost(start_cluster):
    cluster = start_cluster(3)
    cluster.run("add", 4, **STORAGE)
    for node in 2, 3, 4:
        cluster.run("kill", node)
    cluster.run("restart", 4, **STORAGE, LOCAL_HEALTH="any")
    eventually(lambda: {group["leader"] for group in json.loads(cluster.attempt("raft", "list", "--json").stdout)} == {None},
               ignoring=ValueError)
    eventually(lambda: cluster.admin("quorum", "recover", "--accept-loss-of", "2,3"), ignoring=AssertionError)
    nodes = json.loads(cluster.admin("node", "list", "--json"))
    assert [node["state"] for node in nodes if node["node"] == 4] == ["active"]
