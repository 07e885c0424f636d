"""Notifications, services and local paths: what makes sync and mounts a part of the desktop."""

import contextlib
import json
import os
import signal
import subprocess
import time

import pytest

from harness.cluster import cluster, set_quota
from harness.machine import needs
from harness.waiting import eventually

# A name with an option, markup, an escape of `notify-send`, a shell's syntax and a character beyond ASCII.
HOSTILE = r"-u <b>&\074i> $(id) é"


@pytest.fixture
def notifications(tmp_path):
    """Starts dunst on a private D-Bus. Its attribute `shown` returns (title, body) pairs, oldest first."""
    environment = {"PATH": os.environ["PATH"], "HOME": str(tmp_path), "LC_ALL": "C.UTF-8"}
    (tmp_path / "dunstrc").write_text("[global]\nstack_duplicates = false\nmarkup = full\n")
    with contextlib.ExitStack() as cleanup:
        def start(*words):
            process = subprocess.Popen(words, env=environment, stdout=subprocess.PIPE, text=True)
            cleanup.callback(process.wait)
            cleanup.callback(process.terminate)
            return process

        def control(command):
            return subprocess.check_output(["dunstctl", command], env=environment, timeout=30)

        class Notifications:
            @staticmethod
            def shown():
                control("close-all")
                items = sorted(json.loads(control("history"))["data"][0], key=lambda item: item["id"]["data"])
                return [(item["summary"]["data"], item["body"]["data"]) for item in items]

            @classmethod
            def expect(cls, count):
                """Returns the newest notification. The pause gives the client time to repeat itself."""
                eventually(lambda: len(cls.shown()) >= count, seconds=60)
                time.sleep(3)
                assert len(cls.shown()) == count, cls.shown()
                return cls.shown()[-1]

        environment["DISPLAY"] = ":" + start("Xvfb", "-displayfd", "1", "-nolisten", "tcp").stdout.readline().strip()
        # This bus starts no services by itself, so only this dunst can answer.
        (tmp_path / "bus.conf").write_text("""
            <busconfig><listen>unix:tmpdir=/tmp</listen><policy context="default">
            <allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>""")
        bus = start("dbus-daemon", f"--config-file={tmp_path}/bus.conf", "--nofork", "--print-address")
        Notifications.address = environment["DBUS_SESSION_BUS_ADDRESS"] = bus.stdout.readline().strip()
        start("dunst", "-config", tmp_path / "dunstrc")
        eventually(lambda: Notifications.shown() == [], seconds=60, ignoring=subprocess.CalledProcessError)
        yield Notifications


@needs("dunst", "Xvfb", "dbus-daemon", "notify-send")
@pytest.mark.parametrize("kind", ["sync", pytest.param("mount", marks=needs("FUSE"))])
def test_each_cause_raises_one_notification(new_computer, new_user, notifications, kind):
    laptop, other, third = (new_computer(name, new_user) for name in ("laptop", "other", "third"))
    laptop.log_in(new_user)
    for computer in laptop, other, third:
        computer.environment |= {"DBUS_SESSION_BUS_ADDRESS": notifications.address, "NAME": HOSTILE}
    start, folder = (laptop.watch, "Cairn") if kind == "sync" else (laptop.mount, "m")

    def write(word):
        return f'for name in "$NAME" a b c d; do echo {word} > "./$name"; done'

    other.work(write("one"))
    other.sync()
    third.work(write("two"))
    assert "conflicted copy" in third.sync()
    assert notifications.shown() == []
    start()
    title, body = notifications.expect(1)
    assert title == "5 sync conflicts" and "cairn sync conflicts" in body
    assert r"-u &lt;b&gt;&amp;\074i&gt; $(id) é (conflicted copy" in body
    laptop.stop()
    start()

    set_quota(new_user, 1_000_000)
    for count in 2, 3:
        for megabytes in 2, 3:
            laptop.run(f"""
                head -c {megabytes}M /dev/urandom > {folder}/big{megabytes}
                ! cairn sync status --wait {folder}""")
            assert "larger quota" in notifications.expect(count)[1]
        laptop.run(f"rm {folder}/big?")
        laptop.settle()
        time.sleep(3)

    for count in 4, 5:
        cluster.admin("user", "token", "revoke", new_user.name)
        eventually(lambda: "not logged in" in laptop.run(f"cairn sync status --wait {folder}", check=False))
        assert "cairn login" in notifications.expect(count)[1]
        laptop.log_in(new_user)
        laptop.settle()
        time.sleep(3)


def test_a_notifier_that_hangs_delays_nothing(laptop):
    laptop.run(r"""
        printf '#!/bin/sh\necho $$ > $HOME/pid; exec sleep 60\n' > bin/notify-send; chmod +x bin/notify-send
        touch "Cairn/$(printf '\377')" """)
    laptop.start()
    pid = int(eventually(lambda: laptop.run("cat pid 2> /dev/null", check=False), seconds=60))
    try:
        laptop.work("rm ./*; echo a > a")
        laptop.settle()
        assert laptop.stop() == 0
    finally:
        # This fails if the client has waited for the notifier, and killed it.
        os.kill(pid, signal.SIGKILL)


@needs("FUSE")
def test_the_service_of_a_mount_outlasts_its_session_and_a_crash_until_it_is_unlinked(new_computer, new_user):
    laptop = new_computer("laptop", new_user)
    laptop.log_in(new_user)
    install = "cairn mount service install m --remote $REMOTE --cache 5MB"
    assert "new API token" in laptop.run(install)
    laptop.run("cp -r .config/cairn login; cairn logout; cp -rT login .config/cairn")
    for name in "ab":
        laptop.synced_path = "m"
        laptop.process = laptop.spawn(["bash", "-c", """
            export $(cat .local/state/cairn/sync/*/service.env)
            eval exec $(sed -n s/^ExecStart=//p .config/systemd/user/cairn-mount-*.service)"""])
        eventually(lambda: laptop.process.poll() is not None or laptop.status(path="m").get("running"))
        laptop.run(f"echo {name} > m/{name}")
        laptop.settle()
        if name == "a":
            laptop.stop(signal.SIGKILL)

    [device] = new_user.api("GET", "devices")["items"]
    path = f"devices/{device['device_id']}"
    stolen = {"Authorization": "Bearer " + laptop.run("sed -n 's/.*_TOKEN=//p' .local/state/cairn/sync/*/service.env").strip()}
    item = new_user.api("POST", "folders", {"name": "private"}, headers=stolen)["file_id"]
    with pytest.raises(AssertionError, match="device_token"):
        new_user.api("POST", "shares/public", {"resource_id": item}, headers=stolen)
    denial = new_user.api("POST", "shares", {"resource_id": item, "share_with": ["admin"], "permission": "none"})
    with pytest.raises(AssertionError, match="device_token"):
        new_user.api("DELETE", "shares/" + denial["share_id"], headers=stolen)
    code = new_user.api("POST", "shares/public", {"resource_id": item})["short_code"]
    assert code in str(new_user.api("GET", "shared-by-me"))
    assert code not in str(new_user.api("GET", "shared-by-me", headers=stolen))
    token = new_user.api("POST", "me/tokens", {"name": "script"})["token"]
    with pytest.raises(AssertionError, match="session_required"):
        new_user.api("DELETE", path, headers={"Authorization": f"Bearer {token}"})
    new_user.api("DELETE", path)
    eventually(lambda: "not logged in" in laptop.run("cairn sync status --wait m", check=False))
    laptop.stop(signal.SIGKILL)

    laptop.log_in(new_user)
    assert "new API token" in laptop.run(install)
    assert len(new_user.api("GET", "devices")["items"]) == 1
    laptop.run("cairn mount service remove m")
    assert "mount-" not in laptop.run("cairn token list")


def test_link_and_versions_take_local_paths(new_computer, new_user, laptop, remote):
    laptop.work("mkdir d; echo old > d/a")
    laptop.sync()
    laptop.run(f"cairn share $REMOTE --with {new_user.name} --permission write")
    guest = new_computer("guest", new_user, f"anna:{remote[1:]}")
    eventually(lambda: remote[1:] in guest.run("cairn share list"))  # A share reaches this list asynchronously.
    guest.sync()
    versions = laptop.run("cairn versions $REMOTE/d/a --json")
    for path in "$PWD/d/a", "d/a", "./d/a", "../Cairn/d/a":
        assert laptop.work(f"cairn versions {path} --json") == laptop.work("cairn versions $REMOTE/d/a --json") == versions
    assert "VERSION" in guest.work("cairn versions d/a")
    assert laptop.work("cd d; cairn cat $(cairn link .)/a") == "old"

    guest.run("echo other > a; cairn put a")
    assert "write ./a for the local one, or /a" in guest.work("cd d; ! cairn link a")
    assert guest.work("cd d; cairn cat $(cairn link /a)") == "other"
    assert "doesn't exist" in guest.work("! cairn link ./a")
    assert "isn't uploaded yet" in laptop.work("touch new; ! cairn link new")
    assert "isn't uploaded yet" in laptop.work("mv d e; mkdir d; ! cairn link d")


@needs("FUSE")
def test_link_takes_a_path_in_a_mount_whether_or_not_it_is_mounted(laptop):
    laptop.mount()
    laptop.run("echo a > m/a")
    laptop.settle()
    assert laptop.run("cairn cat $(cairn link m/a)") == "a"
    laptop.stop()
    assert laptop.run("cairn cat $(cairn link ~/m/a)") == "a"
