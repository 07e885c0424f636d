"""`cairn admin status` neither flatters nor panics."""

import contextlib
import ctypes
import json
import os
import re
import resource
import signal
import socket
import ssl
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from harness.machine import CAIRN
from harness.waiting import eventually

PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT, WAIT_FOR_THREADS = 17, 0x4206, 0x4207, 0x40000000


@contextlib.contextmanager
def deaf_to_commands(cluster, node):
    """Stops only the thread that answers admin commands, so that the other nodes still hear the node."""
    pid = (cluster.folder / str(node) / "pid").read_text().strip()
    thread = next(int(task.name) for task in Path("/proc", pid, "task").iterdir() if "loop-0" in (task / "comm").read_text())
    ptrace = ctypes.CDLL(None).ptrace
    if ptrace(PTRACE_SEIZE, thread, None, None) != 0:
        pytest.skip("needs the right to use ptrace")
    ptrace(PTRACE_INTERRUPT, thread, None, None)
    os.waitpid(thread, WAIT_FOR_THREADS)
    try:
        yield
    finally:
        ptrace(PTRACE_DETACH, thread, None, None)


def test_a_slow_node_is_not_taken_for_dead(start_cluster):
    cluster = start_cluster(3)
    eventually(lambda: cluster.attempt("status").returncode == 0)
    with ThreadPoolExecutor() as pool:
        with deaf_to_commands(cluster, 2):
            patient = pool.submit(cluster.attempt, "status", "--timeout", "5m")
            status = cluster.attempt("status", "--timeout", "3s")
            assert status.returncode == 1 and status.stdout.startswith("Unknown: nodes [2] didn't answer in time")
            assert "--dead" not in status.stdout and "quorum recover" not in status.stdout
            assert "may only be slow" in cluster.attempt("node", "remove", "2", "--dead", "--timeout", "3s").stderr
        assert "unknown" not in patient.result().stdout and "unreachable" not in patient.result().stdout, patient.result().stdout

    cluster.run("pause", 2)
    eventually(lambda: "node 2 (node-2) is unreachable" in cluster.attempt("status").stdout)
    with deaf_to_commands(cluster, 3):
        status = cluster.attempt("status", "--timeout", "3s").stdout
    assert "(node-3) is unreachable" not in status and "quorum recover" not in status


def test_one_copy_without_a_backup_is_a_warning(server, tmp_path):
    status = eventually(lambda: (run := server.status()).returncode == 0 and run.stdout)
    assert status.startswith("Healthy\nWarning: each file has one copy, and no backup.")
    server.schedule_backups(tmp_path / "archive")
    assert "Warning" not in server.status().stdout


def test_the_command_and_the_api_agree_about_a_read_only_cluster(server):
    anna = server.cluster.user("anna")
    eventually(lambda: anna.api("GET", "admin/status")["healthy"])
    server.cluster.admin("settings", "set", "cluster.read-only-reason", "moving")
    for status in anna.api("GET", "admin/status"), json.loads(server.cluster.attempt("status", "--json").stdout):
        assert (status["healthy"], status["read_only"]) == (False, "moving")


# Certificates


def served_certificate(cluster):
    return ssl.get_server_certificate(("127.0.0.1", cluster.port + 10))


def test_the_https_certificate_is_renewed_before_its_year_ends(server):
    shift_clock = server.control_clocks()
    before = served_certificate(server.cluster)
    shift_clock(300 * 86_400)
    eventually(lambda: served_certificate(server.cluster) != before)


def test_the_operators_certificate_is_reloaded_and_watched(server, tmp_path):
    def make(name, days):
        (tmp_path / name).mkdir()
        subprocess.run([
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=test",
            "-days", str(days), "-keyout", tmp_path / name / "key", "-out", tmp_path / name / "chain"],
            check=True, capture_output=True)
        return (tmp_path / name / "chain").read_text()

    def use(name):
        (tmp_path / "next").symlink_to(name)
        (tmp_path / "next").rename(tmp_path / "live")

    cluster, first, second = server.cluster, make("first", 90), make("second", 30)
    use("first")
    cluster.run("restart", 1, CAIRN_CLIENT_TLS_CERTIFICATE=f"{tmp_path}/live/chain", CAIRN_CLIENT_TLS_KEY=f"{tmp_path}/live/key")
    make("mismatched", 90)
    (tmp_path / "mismatched/chain").write_text(second)
    use("mismatched")
    eventually(lambda: "the HTTPS certificate can't be replaced" in server.status().stdout)
    time.sleep(11)  # The node checks the files again meanwhile.
    assert server.status().returncode == 1 and served_certificate(cluster) == first
    assert re.search(r'background_failures{task="reloading the HTTPS certificate"} [1-9]', cluster.metrics())

    use("second")
    eventually(lambda: served_certificate(cluster) == second and server.status().returncode == 0)
    seconds = next(float(line.split()[1]) for line in cluster.metrics().splitlines() if line.startswith("cairn_certificate_ttl"))
    assert 29 * 86_400 < seconds <= 30 * 86_400


def test_a_stopping_node_closes_all_ports_and_finishes_a_running_upload(server):
    user, port = server.user, server.cluster.port + 10

    def is_closed(port):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) != 0

    def body():
        yield b"first half, "
        eventually(lambda: re.search(r'^cairn_admission_used{.*requests.*} [1-9]', server.cluster.metrics(), re.M))
        os.kill(int((server.cluster.folder / "1/pid").read_text()), signal.SIGTERM)
        eventually(lambda: is_closed(port) and is_closed(port + 5), pause_max=0.1)
        yield b"second half"

    assert user.dav("PUT", "late.txt", body()).status == 201
    assert not server.start()
    assert user.dav("GET", "late.txt").body == b"first half, second half"


@pytest.mark.parametrize("flag", ["--name", "--advertise"])
def test_a_name_that_is_too_long_is_a_usage_error(tmp_path, flag):
    listen = [f"--{kind}-listen=127.0.0.1:0" for kind in ("client", "node", "admin", "storage", "metrics")]
    run = subprocess.run([CAIRN, "server", "--data", tmp_path / "data", *listen, flag, "a" * 254], capture_output=True, timeout=60)
    assert run.returncode == 64 and b"253 bytes" in run.stderr


def test_silent_connections_do_not_fill_the_admin_port(start_cluster):
    cluster = start_cluster()
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    with contextlib.ExitStack() as stack:
        links = [stack.enter_context(socket.create_connection(("127.0.0.1", cluster.port + 12))) for _ in range(1100)]
        # A command alone would pass by retrying until the silent connections time out.
        ssl._create_unverified_context().wrap_socket(links[-1]).close()
        cluster.admin("node", "list")
