"""Uploads complete despite conflicts, node failures, network loss and closed tabs."""

import hashlib
import os
import re
import time

import pytest
from playwright.sync_api import expect

from harness.cluster import cluster
from web.pages import drop, row, url

# A file that was modified just now would not count as unchanged on a second upload.
YESTERDAY = time.time() - 86_400


def make_tree(root, file_count, byte_count):
    """Creates files in nested folders, and one empty folder. Returns their paths and hashes."""
    hashes = {}
    for number in range(file_count):
        folder = root / f"part {number % 4}" / f"{number % 12}"
        folder.mkdir(parents=True, exist_ok=True)
        content = os.urandom(byte_count)
        (folder / f"file {number}.bin").write_bytes(content)
        os.utime(folder / f"file {number}.bin", (YESTERDAY, YESTERDAY))
        hashes[str((folder / f"file {number}.bin").relative_to(root.parent))] = hashlib.sha256(content).hexdigest()
    (root / "empty").mkdir()
    folders = {f"{path.relative_to(root.parent)}/": None for path in root.rglob("*") if path.is_dir()}
    return hashes | folders | {f"{root.name}/": None}


def expect_uploaded(page, file_count, timeout=60_000):
    text = re.compile(rf"^{file_count:,} of {file_count:,} files? uploaded")
    expect(page.locator(".upload.complete .upload-state").first).to_have_text(text, timeout=timeout)


def test_a_dropped_folder_arrives_whole_and_is_not_sent_twice(open_page, anna, folder, tmp_path):
    tree = make_tree(tmp_path / "Trip", 1_200, 4096)
    large = os.urandom(9_000_001)
    (tmp_path / "Trip" / "large.bin").write_bytes(large)
    os.utime(tmp_path / "Trip" / "large.bin", (YESTERDAY, YESTERDAY))
    tree["Trip/large.bin"] = hashlib.sha256(large).hexdigest()
    page = open_page(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    drop(page, [tmp_path / "Trip"])
    expect_uploaded(page, 1_201)
    expect(row(page, "Trip")).to_be_visible()
    assert anna.hashes(folder) == tree

    sent = []
    page.on("request", lambda request: request.method in ("PUT", "POST") and sent.append(request.url))
    drop(page, [tmp_path / "Trip"])
    expect(page.get_by_text("1,201 files unchanged.")).to_be_visible()
    assert sent == []


@pytest.mark.parametrize("choice, texts", [
    ("Replace", {"a.txt": b"new"}), ("Keep both", {"a.txt": b"old", "a (2).txt": b"new"}), ("Skip", {"a.txt": b"old"}),
])
def test_a_name_conflict_asks_what_to_do(open_page, anna, folder, tmp_path, choice, texts):
    anna.put(folder, "a.txt", b"old")
    (tmp_path / "a.txt").write_bytes(b"new")
    page = open_page(f"/drive/folder/{folder}")
    expect(row(page, "a.txt")).to_be_visible()
    drop(page, [tmp_path / "a.txt"])
    page.get_by_role("button", name=choice).click()
    title = "Nothing uploaded" if choice == "Skip" else "Upload complete"
    expect(page.get_by_role("heading", name=title)).to_be_visible()
    items = {item["name"]: anna.api("GET", f"files/{item['file_id']}/download") for item in anna.items(folder)}
    assert items == texts


def test_an_upload_survives_the_restart_of_any_node(open_page, anna, folder, tmp_path):
    tree = make_tree(tmp_path / "Big", 24, 12_000_000)
    page = open_page(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    drop(page, [tmp_path / "Big"])
    expect(page.locator(".upload-state")).to_have_text(re.compile(r"· [1-9]\d+ MB of"))
    # Node 1 serves the page. The upload resumes when it is back.
    for node in ("2", "1"):
        cluster.kill_and_restart(node)
    expect_uploaded(page, 24)
    assert anna.hashes(folder) == tree


def test_an_upload_resumes_when_the_network_is_back(open_page, anna, folder, tmp_path):
    tree = make_tree(tmp_path / "Big", 12, 12_000_000)
    page = open_page(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    drop(page, [tmp_path / "Big"])
    expect(page.locator(".upload-state")).to_have_text(re.compile(r"· [1-9]\d* MB of"))
    page.context.set_offline(True)
    expect(page.locator(".upload-state")).to_contain_text("The upload will resume automatically.")
    page.context.set_offline(False)
    expect_uploaded(page, 12)
    assert anna.hashes(folder) == tree


def test_after_a_closed_tab_only_what_is_missing_is_sent(open_page, anna, folder, tmp_path):
    content = os.urandom(160_000_000)  # 39 chunks
    (tmp_path / "film.bin").write_bytes(content)
    arrived, sent_again = set(), []

    def chunk(request):
        return re.search(r"/chunks/(\w+)$", request.url) if request.method == "PUT" else None

    page = open_page(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    page.context.on("requestfinished", lambda request: chunk(request) and arrived.add(chunk(request)[1]))
    drop(page, [tmp_path / "film.bin"])
    page.context.wait_for_event("requestfinished", lambda _: len(arrived) >= 8)
    memory = page.context
    page.close()
    stored = set(arrived)

    page = memory.new_page()
    page.goto(f"{url()}/drive/folder/{folder}")
    expect(page.get_by_text("This folder is empty")).to_be_visible()
    expect(page.get_by_text("The page was closed before this upload finished.")).to_be_visible()
    page.context.on("request", lambda request: chunk(request) and sent_again.append(chunk(request)[1]))
    drop(page, [tmp_path / "film.bin"])
    expect_uploaded(page, 1)
    assert len(stored & set(sent_again)) <= 4
    assert anna.hashes(folder) == {"film.bin": hashlib.sha256(content).hexdigest()}


def test_an_unfinished_upload_is_listed_and_can_be_cancelled(open_page, anna, folder):
    start = {"name": "stalled.bin", "parent_folder_id": folder, "size": 1000, "chunk_hashes": ["0" * 64]}
    upload = anna.api("POST", "files/upload/init", start)["upload_id"]
    page = open_page("/drive/settings")
    cancel = page.get_by_role("button", name="Cancel the upload of stalled.bin")
    cancel.click()
    expect(cancel).to_have_count(0)
    assert upload not in [item["upload_id"] for item in anna.api("GET", "uploads")["items"]]


def test_a_vault_is_pointed_out_and_an_upload_into_it_must_be_confirmed(open_page, anna, folder, tmp_path):
    anna.put(folder, "vault.cryptomator", b"configuration")
    (tmp_path / "secret.txt").write_text("secret")
    page = open_page(f"/drive/folder/{folder}")
    expect(page.get_by_text("This folder is an encrypted vault.")).to_be_visible()
    drop(page, [tmp_path / "secret.txt"])
    confirm = page.get_by_role("button", name="Upload unencrypted")
    expect(confirm).to_be_visible()
    assert anna.names(folder) == ["vault.cryptomator"]
    confirm.click()
    expect_uploaded(page, 1)
