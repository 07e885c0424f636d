"""The dialog "Connect a device". Its commands run in a shell as they are shown."""

import base64
import io
import os
import subprocess
import uuid

import pytest
import zxingcpp
from PIL import Image
from playwright.sync_api import expect

from harness.cluster import User
from web.pages import answer_as_to_an_older_session
from harness.machine import CAIRN, require


@pytest.fixture
def user():
    return User(f"connie-{uuid.uuid4().hex[:8]}")


def connect(page, kind):
    """Fills in the open dialog, and returns the values of the next one by their labels."""
    page.get_by_role("radio", name=kind).check()
    page.get_by_role("button", name="Continue").click()
    page.get_by_text("Commands to copy").click()
    fields = page.locator("dialog .field").all()
    return {field.locator("span").inner_text(): field.locator("input").input_value() for field in fields}


def open_from_menu(page, user):
    page.get_by_role("button", name=user.name).click()
    page.get_by_role("menuitem", name="Connect a device").click()


def test_the_menu_creates_a_password_that_can_be_copied(open_page, user):
    page = open_page(user=user, permissions=["clipboard-read", "clipboard-write"])
    open_from_menu(page, user)
    values = connect(page, "WebDAV")
    page.get_by_role("button", name="Copy App password").click()
    expect(page.get_by_text("Copied.")).to_be_visible()
    assert page.evaluate("navigator.clipboard.readText()") == values["App password"]
    assert values["User name"] == user.name


def test_a_phone_that_opens_the_settings_directly_gets_its_key(open_page, user):
    page = open_page("/drive/settings", user=user, viewport={"width": 360, "height": 640})
    page.get_by_role("button", name="Connect a device").click()
    assert connect(page, "S3")["Secret access key"]
    assert page.get_by_role("dialog").evaluate("(dialog) => dialog.scrollWidth <= dialog.clientWidth")
    page.keyboard.press("Escape")
    expect(page.get_by_role("button", name="Revoke Backup program (S3)")).to_be_visible()


def test_the_qr_code_fits_a_long_address(open_page, user):
    page = open_page(user=user, service_workers="block")
    tokens = ["x" * length for length in (60, 90, 120, 160, 200, 240, 290, 350)]
    for token in tokens:
        page.route("**/me/tokens", lambda route: route.fulfill(json={"token": token}), times=1)
        open_from_menu(page, user)
        connect(page, "Nextcloud")
        picture = page.locator("canvas.code").evaluate("(canvas) => canvas.toDataURL()")
        [found] = zxingcpp.read_barcodes(Image.open(io.BytesIO(base64.b64decode(picture.split(",")[1]))).convert("L"))
        assert f"&password:{token}&" in found.text and found.extra["UEC"] == 1  # No error had to be corrected.
        page.keyboard.press("Escape")


def test_the_internal_link_of_a_phone_opens_the_file(open_page, user):
    file = user.put(user.create_folder("Letters"), "Note.txt", b"Dear all")
    page = open_page(f"/index.php/f/{file.split('-')[1]}", user=user)
    expect(page.get_by_text("Dear all")).to_be_visible()


def test_an_older_session_confirms_with_its_password(open_page, user):
    page = open_page(user=user, service_workers="block")
    answer_as_to_an_older_session(page, "**/api/v1/me/tokens")
    open_from_menu(page, user)
    page.get_by_role("button", name="Continue").click()
    page.get_by_label("Your password").fill(user.password)
    page.keyboard.press("Enter")
    expect(page.get_by_role("textbox", name="App password")).not_to_have_value("")
    expect(page.get_by_role("dialog")).to_have_count(1)


@pytest.mark.parametrize("kind, label, then, expected", [
    ("Nextcloud", "nextcloudcmd", "ls Cairn", "Letters"),
    ("WebDAV", "curl", "$CAIRN ls", "notes.txt"),
    ("WebDAV", "rclone", "rclone lsd cairn:", "Letters"),
    ("S3", "rclone", "rclone lsd cairn-s3:", "Letters"),
    ("S3", "AWS CLI", "true", "Letters"),
    ("S3", "restic", "$CAIRN ls", "backups")])
def test_each_command_works_as_shown(open_page, user, tmp_path, kind, label, then, expected):
    program = label.split()[0].lower()
    require(program)
    user.create_folder("Letters")
    (tmp_path / "notes.txt").write_text("notes")
    page = open_page(user=user)
    open_from_menu(page, user)
    line = connect(page, kind)[label]
    # These make each program trust the cluster's CA. rclone fails if the AWS CLI's variable is set.
    trust = "AWS_CA_BUNDLE" if program == "aws" else "SSL_CERT_FILE"
    variables = user.login | {
        trust: user.login["CAIRN_CA"], "HOME": str(tmp_path), "PATH": os.environ["PATH"], "CAIRN": CAIRN,
        "RESTIC_PASSWORD": "for the tests", "QT_QPA_PLATFORM": "offscreen"}
    if program == "nextcloudcmd":
        line = line.replace("nextcloudcmd", "nextcloudcmd --trust")  # it has no such variable
    run = subprocess.run(
        ["bash", "-c", f"{line} && {then}"], cwd=tmp_path, env=variables, input="", text=True, capture_output=True,
        timeout=300)
    assert run.returncode == 0 and expected in run.stdout, run.stderr[-2000:]
