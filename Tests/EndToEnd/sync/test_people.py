"""Several people in one folder: changing rights, hidden folders, and `--shared`."""

import json
import os
import uuid
from urllib.parse import quote

import pytest

from clients.test_locks import lock, token_of
from harness.accounts import Account
from harness.cluster import User, create_team, set_quota
from harness.computers import MIB
from harness.machine import needs
from harness.waiting import eventually

SHARED = "Shared with me"


@pytest.fixture
def owner(new_computer):
    """The computer of a new user, which syncs the whole drive."""
    return new_computer("owner", User(f"owner-{uuid.uuid4().hex[:8]}"), "/")


@pytest.fixture
def ben(new_computer, new_user):
    computer = new_computer("ben", new_user, "/")
    computer.environment["ME"] = new_user.name
    return computer


def share(owner, ben, path, permission):
    owner.run(f"cairn share /{path} --with {ben.environment['ME']} --permission {permission}")


def start_with(owner, ben, script, **shares):
    owner.work(script)
    owner.sync()
    for path, permission in shares.items():
        share(owner, ben, path, permission)
    eventually(lambda: all(path.split("/")[-1] in ben.run("cairn share list") for path in shares))


@pytest.mark.smoke
def test_a_viewers_changes_stay_on_his_computer_when_he_becomes_an_editor(owner, ben):
    start_with(owner, ben, "mkdir -p p/videos; echo v > p/videos/v; echo notes > p/notes; echo plan > p/plan", p="read")
    ben.drop_privileges()
    ben.sync("--shared")
    ben.work(f"cd '{SHARED}/p'; rm -r videos; echo scribble > notes; mv plan mine")
    assert "p/videos was not deleted" in ben.sync(code=1)
    files = owner.files()
    share(owner, ben, "p", "write")
    ben.sync(code=1)
    owner.sync()
    assert owner.files() == files
    assert ben.files(ben.folder / SHARED) == {**files, "p/notes (ben)": "scribble"}
    ben.work(f"cairn sync revert '{SHARED}/p'")
    assert ben.files(ben.folder / SHARED) == files


def test_a_hidden_folder_is_neither_deleted_nor_published_again(owner, ben):
    start_with(owner, ben, "mkdir -p p/hr/salaries p/bonus; echo s > p/hr/salaries/s; echo f > p/hr/f; echo b > p/bonus/b", p="write")
    share(owner, ben, "p/hr/salaries", "none")
    ben.sync("--shared")
    ben.work(f"cd '{SHARED}/p'; rm -r hr; mv bonus extra")
    share(owner, ben, "p/bonus", "none")
    files = owner.files()
    ben.sync(code=1)
    assert list(ben.problems()) == [f"{SHARED}/p/extra"]
    assert ben.has(f"{SHARED}/p/hr/f", "f")
    owner.sync()
    assert owner.files() == files


@pytest.mark.parametrize("name", ["pay", "Ü" * 120 + ".txt", "Pay " + "7" * 240], ids=["short", "long", "long number"])
def test_the_conflicted_copies_of_a_hidden_file_are_hidden(owner, ben, name):
    start_with(owner, ben, f"mkdir p; echo old > 'p/{name}'", p="write")
    share(owner, ben, f"'p/{name}'", "none")
    for count in (1, 2):
        owner.work(f"echo mine {count} > 'p/{name}'; touch -d yesterday 'p/{name}'")
        owner.run(f"echo theirs {count} > '{name}'; cairn put '{name}' /p/")
        owner.sync()
        assert owner.run("cairn ls /p").count("conflicted copy") == count
    ben.sync("--shared")
    assert list((ben.folder / SHARED / "p").iterdir()) == []


def test_a_conflicted_copy_is_hidden_although_its_original_has_moved(owner, ben):
    start_with(owner, ben, "mkdir p; echo old > p/pay", p="write")
    share(owner, ben, "p/pay", "none")
    owner.run("cairn mv /p/pay /salaries")
    hidden, other = (f"{name} (conflicted copy, pc, 2026-12-26)" for name in ("pay", "menu"))
    owner.work(f"echo mine > 'p/{hidden}'; echo soup > 'p/{other}'")
    owner.sync()
    ben.sync("--shared")
    assert [path.name for path in (ben.folder / SHARED / "p").iterdir()] == [other]


@pytest.mark.parametrize("removal", ["cairn rm -r /p/hr", "cairn mv /p/hr /private/"], ids=["deleted", "moved"])
def test_a_hidden_folder_that_an_edit_brings_back_stays_hidden(owner, ben, new_computer, removal):
    start_with(owner, ben, "mkdir -p private p/hr; echo old > p/hr/pay; echo soup > p/menu", p="write")
    share(owner, ben, "p/hr", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    laptop.work("echo new > hr/pay")
    owner.run(removal)
    laptop.sync()
    assert owner.run("cairn cat /p/hr/pay").strip() == "new"
    ben.sync("--shared")
    assert [path.name for path in (ben.folder / SHARED / "p").iterdir()] == ["menu"]


@pytest.mark.parametrize("hidden", ["hr", "hr/pay"])
def test_an_edit_of_a_permanently_deleted_hidden_item_is_held(owner, ben, new_computer, hidden):
    start_with(owner, ben, "mkdir -p p/hr; echo old > p/hr/pay; echo old > p/hr/plan", p="write")
    share(owner, ben, f"p/{hidden}", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    laptop.work("echo secret > hr/pay")
    owner.run(f"cairn rm --permanent --yes /p/{hidden}")
    laptop.sync(code=1)
    assert "deleted permanently" in laptop.problems()[hidden]

    # An editor's rule doesn't turn it into an item that was merely ignored.
    rules = ben.user.put(owner.user.api("GET", "files?path=/p")["file_id"], ".cairnignore", hidden.encode())
    laptop.run("cairn sync Cairn --once || true")
    ben.user.api("DELETE", f"files/{rules}")
    laptop.sync(code=1)
    assert "deleted permanently" in laptop.problems()[hidden]
    ben.sync("--shared")
    assert "secret" not in ben.files().values()

    laptop.run(f"cairn sync confirm Cairn/{hidden}")
    laptop.sync()
    assert owner.run("cairn cat /p/hr/pay").strip() == "secret"


@pytest.mark.parametrize("removal", ["cairn rm --permanent --yes /p/hr", "cairn mv /p/hr /private/"], ids=["deleted", "moved"])
@pytest.mark.parametrize("rest", ["menu", ""], ids=["beside_a_file", "alone"])
def test_a_rejoin_does_not_upload_a_hidden_folder_that_the_server_lacks(owner, ben, new_computer, removal, rest):
    start_with(owner, ben, f"mkdir -p private p/hr; echo secret > p/hr/pay; touch p/{rest}", p="write")
    share(owner, ben, "p/hr", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    owner.run(removal)
    laptop.run(f"rm -r {laptop.state}")
    laptop.sync(code=1)
    assert laptop.problems().keys() == {"hr"}
    assert ben.user.names(owner.user.api("GET", "files?path=/p")["file_id"]) == rest.split()


@pytest.mark.parametrize("loss", ["rm -r .local", "cairn sync forget Cairn"], ids=["lost", "forgotten"])
def test_a_rejoin_does_not_give_a_hidden_file_to_the_user_who_took_its_name(owner, ben, new_computer, loss):
    start_with(owner, ben, "mkdir -p p/hr; echo secret > p/hr/pay; echo soup > p/menu", p="write")
    share(owner, ben, "p/hr", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    owner.run("cairn rm -r /p/hr")
    ben.sync("--shared")
    ben.work(f"cd '{SHARED}/p'; mkdir hr; echo decoy > hr/pay; echo stew > menu")
    ben.sync("--shared")
    laptop.run(f"{loss}; cairn sync Cairn --remote /p --once || true")
    ben.sync("--shared")
    assert "secret" not in ben.files().values()
    [held] = laptop.problems()
    assert (laptop.folder / held).read_text() == "secret\n"
    assert sorted(laptop.files().values()) == ["decoy", "secret", "stew"]


def test_an_edit_of_a_hidden_file_stays_hidden_if_it_is_confirmed_after_a_rejoin(owner, ben, new_computer):
    start_with(owner, ben, "mkdir p; echo old > p/pay", p="write")
    share(owner, ben, "p/pay", "none")
    laptop, top = new_computer("laptop", owner.user, "/p"), owner.user.api("GET", "files?path=/p")["file_id"]
    laptop.sync()
    laptop.run(f"echo secret > Cairn/pay; rm -r {laptop.state}")
    laptop.sync(code=1)
    [held] = laptop.problems()
    laptop.run(f"cairn sync confirm 'Cairn/{held}'")
    assert owner.user.names(top) == ["pay", held]
    assert ben.user.names(top) == []


def test_a_hidden_folder_that_was_ignored_during_a_rejoin_must_be_confirmed_by_name(owner, ben, new_computer):
    start_with(owner, ben, "mkdir -p p/hr; echo secret > p/hr/pay", p="write")
    share(owner, ben, "p/hr", "none")
    laptop, top = new_computer("laptop", owner.user, "/p"), owner.user.api("GET", "files?path=/p")["file_id"]
    laptop.sync()
    rules = ben.user.put(top, ".cairnignore", b"hr")
    laptop.run("cairn sync Cairn --once || true")
    owner.run("cairn rm -r /p/hr")
    laptop.run(f"rm -r {laptop.state}")
    laptop.sync()
    ben.user.api("DELETE", f"files/{rules}")
    laptop.sync(code=1)
    laptop.run("cairn sync confirm Cairn || true")
    assert ben.user.names(top) == []
    laptop.run("cairn sync confirm Cairn/hr")
    assert ben.user.names(top) == ["hr"]


def test_ignored_files_stay_local_when_the_servers_rules_displace_held_ones(owner, ben, new_computer):
    start_with(owner, ben, "mkdir p; echo old > p/pay", p="write")
    share(owner, ben, "p/pay", "none")
    laptop, top = new_computer("laptop", owner.user, "/p"), owner.user.api("GET", "files?path=/p")["file_id"]
    rules = ben.user.put(top, ".cairnignore", b".env")
    laptop.sync()
    laptop.run(f"echo secret > Cairn/.env; rm -r {laptop.state}")
    ben.user.api("DELETE", f"files/{rules}")
    laptop.sync(code=1)
    assert laptop.problems().keys() == {".cairnignore"}
    # A scan runs during the download of such a large file.
    ben.user.put(top, ".cairnignore", os.urandom(8 * MIB))
    laptop.sync(code=1)
    assert ben.user.names(top) == [".cairnignore"]


@pytest.mark.parametrize("change", [
    "echo secret > hr/pay; cairn rm -r /p/hr", "echo secret > hr/new; cairn sync . --once || cairn rm -r /p/hr",
    "mkdir new; mv hr new/", "mkdir new; cairn sync . --once || mv hr new/"],
    ids=["edited", "added", "moved", "moved_into_a_held_folder"])
def test_a_hidden_item_that_an_editors_fake_vault_held_must_be_confirmed_by_name(owner, ben, new_computer, change):
    start_with(owner, ben, "mkdir -p p/hr; echo old > p/hr/pay", p="write")
    share(owner, ben, "p/hr", "none")
    laptop, top = new_computer("laptop", owner.user, "/p"), owner.user.api("GET", "files?path=/p")["file_id"]
    laptop.sync()
    marks = [ben.user.put(top, name, b"") for name in ("vault.cryptomator", "d")]
    laptop.work(change)
    laptop.sync(code=1)
    for mark in marks:
        ben.user.api("DELETE", f"files/{mark}")
    laptop.sync(code=1)
    laptop.run("cairn sync confirm Cairn || true")
    assert ben.user.names(top) == []


def test_a_hidden_folder_that_moved_to_an_ignored_name_must_be_confirmed_by_name(owner, ben, new_computer):
    start_with(owner, ben, "mkdir -p p/hr; echo secret > p/hr/pay", p="write")
    laptop, top = new_computer("laptop", owner.user, "/p"), owner.user.api("GET", "files?path=/p")["file_id"]
    rules = ben.user.put(top, ".cairnignore", b"archive")
    laptop.sync()
    share(owner, ben, "p/hr", "none")
    laptop.work("mv hr archive")
    laptop.sync()
    ben.user.api("DELETE", f"files/{rules}")
    laptop.sync(code=1)
    laptop.run("cairn sync confirm Cairn || true")
    assert ben.user.names(top) == []


def test_confirming_ignored_files_does_not_upload_a_held_hidden_item(owner, ben, new_computer):
    start_with(owner, ben, "mkdir p; echo old > p/pay", p="write")
    share(owner, ben, "p/pay", "none")
    laptop, top = new_computer("laptop", owner.user, "/p"), owner.user.api("GET", "files?path=/p")["file_id"]
    rules = ben.user.put(top, ".cairnignore", b"menu")
    laptop.sync()
    laptop.work("echo secret > pay; echo soup > menu")
    owner.run("cairn rm --permanent --yes /p/pay")
    laptop.sync(code=1)
    ben.user.api("DELETE", f"files/{rules}")
    laptop.sync(code=1)
    assert laptop.problems().keys() == {"menu", "pay"}
    laptop.run("cairn sync confirm Cairn || true")
    assert ben.user.names(top) == []
    laptop.run("cairn sync confirm Cairn/menu || true")
    assert ben.user.names(top) == ["menu"]
    assert laptop.problems().keys() == {"pay"}


def item(computer, path):
    return computer.user.api("GET", f"files?path=/{path}")["file_id"]


def seen_by(user, folder):
    """The texts of all files below a folder."""
    return {text for entry in user.items(folder) for text in (
        seen_by(user, entry["file_id"]) if entry["type"] == "folder"
        else [user.api("GET", f"files/{entry['file_id']}/download").decode().strip()])}


PRIVATE_WORK = ["echo secret > private/case/sub/new", "echo secret > private/case/sub/old", "mv private/diary private/case/sub/"]
SHARED_CASE = "mkdir -p p/case/sub private; echo old > p/case/sub/old; echo secret > private/diary"


@pytest.fixture
def editor(owner, tmp_path):
    """An editor of `p`, who uses WebDAV."""
    editor = Account(tmp_path / "editor")
    owner.work(SHARED_CASE + "; touch p/case/locked; mkdir p/trap")
    owner.sync()
    owner.run(f"cairn share /p --with {editor.name} --permission write")
    eventually(lambda: editor.dav("PROPFIND", f"{SHARED}/p", headers={"Depth": "0"}).status == 207)
    return editor


@pytest.mark.parametrize("work", PRIVATE_WORK, ids=["new", "edited", "moved"])
@pytest.mark.parametrize("steps", [
    ["MKCOL case/a", "MKCOL case/a/b", "MOVE trap case/a/b/trap", "MOVE case/sub case/a/b/trap/sub"],
    ["DELETE case/sub", "MOVE trap case/sub"]], ids=["detour", "merge"])
def test_a_shared_folder_that_is_moved_into_a_delayed_one_gets_no_private_work(owner, editor, steps, work):
    owner.work(f"mv p/case private/; {work}")
    for method, path, *target in map(str.split, steps):
        headers = {"Destination": f"/dav/{quote(SHARED)}/p/{name}" for name in target}
        assert editor.dav(method, f"{SHARED}/p/{path}", headers=headers).status < 300
    token_of(lock(editor, f"{SHARED}/p/case/locked"))
    owner.sync(code=1)
    assert "secret" not in seen_by(editor, item(owner, "p"))


def test_an_editor_who_delays_a_move_cannot_guess_the_names_of_later_work(owner, editor):
    owner.work("mv p/case private/; mkdir private/case/layoffs")
    editor.put(item(owner, "p/case"), "layoffs", b"")
    token_of(lock(editor, f"{SHARED}/p/case/locked"))
    owner.sync(code=1)
    assert editor.names(item(owner, "p/case")) == ["layoffs", "locked", "sub"]


@pytest.mark.parametrize("work", PRIVATE_WORK, ids=["new", "edited", "moved"])
def test_a_lock_that_delays_a_move_out_of_a_share_gets_none_of_the_later_work(owner, editor, work):
    token = token_of(lock(editor, f"{SHARED}/p/case/locked"))
    owner.work(f"mv p/case private/; {work}; mv private/case/sub private/case/telling")
    owner.sync(code=1)
    assert seen_by(editor, item(owner, "p")) == {"", "old"}
    assert editor.names(item(owner, "p/case")) == ["locked", "sub"]
    editor.dav("UNLOCK", f"{SHARED}/p/case/locked", headers={"Lock-Token": token})
    owner.sync()
    assert "secret" in seen_by(owner.user, item(owner, "private/case"))


@pytest.mark.parametrize("work", PRIVATE_WORK, ids=["new", "edited", "moved"])
@pytest.mark.parametrize("taken", ["case", "case/sub"])
def test_an_editor_who_moves_an_item_first_gets_nothing_from_its_private_place(owner, ben, taken, work):
    start_with(owner, ben, SHARED_CASE, p="write")
    owner.work(f"mv p/case private/; {work}")
    ben.run(f"cairn mv {owner.user.name}:p/{taken} {owner.user.name}:p/taken")
    owner.sync(code=1)
    assert owner.problems().keys() == {f"private/{taken}"}
    owner.run(f"cairn sync confirm Cairn/private/{taken}")
    owner.sync()
    assert seen_by(ben.user, item(owner, "p")) == {"old"}
    assert "secret" in seen_by(owner.user, item(owner, "private/case"))


@pytest.mark.parametrize("move", ["mv p/case private/", "cairn mv /p/case /private/"], ids=["local", "remote"])
@pytest.mark.parametrize("parked, work", [("sub", "new"), ("sub/old", "old")], ids=["folder", "file"])
def test_an_item_that_an_editor_has_moved_to_an_ignored_place_gets_no_private_work(owner, ben, move, parked, work):
    start_with(owner, ben, SHARED_CASE + "; echo parked > .cairnignore", p="write")
    ben.run(f"cairn mv {owner.user.name}:p/case/{parked} {owner.user.name}:p/parked")
    owner.sync()
    owner.work(move)
    owner.sync()
    owner.work(f"echo secret > private/case/sub/{work}")
    ben.run(f"cairn mv {owner.user.name}:p/parked {owner.user.name}:p/taken")
    owner.sync(code=1)
    assert owner.problems().keys() == {f"private/case/{parked}"}
    assert seen_by(ben.user, item(owner, "p")) == {"old"}


def test_a_new_file_with_the_name_of_one_that_an_editor_has_moved_away_is_not_given_to_him(owner, ben):
    start_with(owner, ben, SHARED_CASE, p="write")
    top = f"{owner.user.name}:p"
    ben.run(f"cairn mv {top}/case/sub/old {top}/.DS_Store")
    owner.sync()
    owner.work("mv p/case private/; rm private/case/sub/old")
    owner.sync()
    owner.work("echo secret > private/case/sub/old")
    ben.run(f"cairn mv {top}/.DS_Store {top}/taken")
    owner.sync(code=1)
    assert seen_by(ben.user, item(owner, "p")) == {"old"}


def test_an_editor_who_moves_a_folder_first_learns_no_private_name(owner, ben):
    start_with(owner, ben, SHARED_CASE, p="write")
    owner.work("mv p/case private/; mv private/case/sub private/case/telling")
    ben.run(f"cairn mv {owner.user.name}:p/case {owner.user.name}:p/taken")
    owner.sync(code=1)
    assert ben.user.names(item(owner, "p/taken")) == ["sub"]


def test_a_folder_that_an_editor_restores_gets_no_private_work(owner, ben):
    start_with(owner, ben, SHARED_CASE + "; echo '*.log' > .cairnignore; touch p/case/sub/a.log", p="write")
    top = f"{owner.user.name}:p"
    ben.run(f"cairn mv {top}/case/sub {top}/taken; cairn rm -r {top}/taken")
    owner.sync()
    owner.work("mv p/case private/")
    owner.sync()
    owner.work("echo secret > private/case/sub/new")
    ben.run(f"cairn trash restore {top}/taken")
    owner.sync(code=1)
    assert seen_by(ben.user, item(owner, "p")) == {"old"}


@pytest.mark.parametrize("steps", [
    "mv @/case/sub @/taken", "mv @/case @/taken; cairn mkdir @/case", "rm -r @/case; cairn mkdir @/case"],
    ids=["emptied", "renamed", "deleted"])
@pytest.mark.parametrize("work", PRIVATE_WORK, ids=["new", "edited", "moved"])
def test_what_an_editor_did_before_a_folder_was_hidden_gets_him_no_private_work(owner, ben, steps, work):
    start_with(owner, ben, SHARED_CASE, p="write")
    ben.run("cairn " + steps.replace("@", f"{owner.user.name}:p"))
    share(owner, ben, "p/case", "none")
    owner.work(work.replace("private/case", "p/case"))
    owner.sync(code=1)
    assert "secret" not in seen_by(ben.user, item(owner, "p"))


@pytest.mark.parametrize("removal", ["rm @/old", "mv @/old @/taken"], ids=["deleted", "renamed"])
def test_hiding_a_file_that_an_editor_has_swapped_gets_him_no_private_work(owner, ben, removal):
    start_with(owner, ben, "mkdir p; echo old > p/old; echo bait > p/bait", p="write")
    ben.run(f"cairn {removal}; cairn mv @/bait @/old".replace("@", f"{owner.user.name}:p"))
    owner.work(f"cairn share /p/old --with {ben.user.name} --permission none; echo secret > p/old")
    owner.sync(code=1)
    assert "secret" not in seen_by(ben.user, item(owner, "p"))


@pytest.mark.parametrize("steps, work", [
    ("mv @/case/sub @/taken", "cairn mv /p/case /private/"),
    ("mv @/case/sub @/taken", "cairn mkdir /p/hr; HIDE /p/hr; cairn mv /p/case /p/hr/"),
    ("mv @/case @/taken", "cairn mkdir /p/hr; HIDE /p/hr; mkdir p/hr; mv p/case p/hr/"),
    ("mv @/case @/taken; cairn mkdir @/case; cairn mkdir @/case/sub", "HIDE /p/case/sub")],
    ids=["moved", "moved to hidden", "new and hidden", "subfolder"])
def test_work_in_a_folder_that_was_made_private_on_the_server_stays_private(owner, ben, steps, work):
    start_with(owner, ben, SHARED_CASE, p="write")
    ben.run("cairn " + steps.replace("@", f"{owner.user.name}:p"))
    work = work.replace("HIDE", f"cairn share --with {ben.user.name} --permission none")
    owner.work(f"{work}; echo secret > $(find p -name sub)/new")
    owner.sync(code=1)
    assert "secret" not in seen_by(ben.user, item(owner, "p"))


@pytest.mark.parametrize("name, before", [("sub", "true"), ("new", "true"), ("new", "cairn sync . --once; rmdir p/trap")],
                         ids=["replaced", "guessed", "deleted"])
def test_a_shared_folder_that_is_not_on_the_disk_gets_no_private_work(owner, ben, name, before):
    start_with(owner, ben, SHARED_CASE, p="write")
    owner.work(f"cairn mkdir /p/trap; cairn link /p/trap; {before}")
    trap, top = item(owner, "p/trap"), f"{owner.user.name}:p"
    owner.work(f"mv p/case private/; mkdir -p private/case/{name}; echo secret > private/case/{name}/new")
    ben.run(f"cairn rm -r {top}/case/sub; cairn mv {top}/trap {top}/case/{name}")
    owner.sync(code=1)
    assert seen_by(owner.user, trap) == set()


def test_a_folder_that_the_owner_leaves_in_the_share_carries_no_private_work(owner, ben):
    start_with(owner, ben, SHARED_CASE + "; mkdir p/case/pub", p="write")
    owner.work("mkdir p/out; mv p/case/pub p/out/; mv p/case private/; echo secret > private/case/sub/new")
    # Each of these folders takes a pass, in which an upload could overtake the move.
    ben.run(f"d={owner.user.name}:p/case/pub; for i in 1 2 3 4 5 6; do d=$d/d; cairn mkdir $d; done;"
            f"cairn mv {owner.user.name}:p/case/sub $d/")
    owner.sync(code=1)
    assert seen_by(ben.user, item(owner, "p")) == {"old"}


def test_namesakes_are_not_held_if_they_would_get_nothing_new(owner, ben):
    start_with(owner, ben, SHARED_CASE, p="write")
    owner.run("cairn sync exclude Cairn/p")
    owner.sync()
    owner.work("mkdir -p p trip; echo log > p/log; echo 1 > trip/a; cairn put trip /; cairn link /trip/a; echo 2 > trip/b")
    owner.execute(["cairn", "sync", "Cairn", "--once"])
    assert sorted(os.listdir(owner.folder)) == [".cairn", "p", "private", "trip"]
    assert owner.user.names(item(owner, "trip")) == ["a", "b"]


def test_a_folder_that_an_editor_took_before_a_revocation_gets_no_private_work(owner, ben):
    start_with(owner, ben, SHARED_CASE + "; mkdir q", p="write", q="write")
    ben.run(f"cairn mv {owner.user.name}:p/case {owner.user.name}:q/")
    owner.work(f"cairn share /p --revoke {ben.user.name}; echo secret > p/case/new")
    owner.sync(code=1)
    assert owner.problems().keys() == {"p/case"}
    assert seen_by(ben.user, item(owner, "q")) == {"old"}


@pytest.mark.parametrize("work", PRIVATE_WORK, ids=["new", "edited", "moved"])
@pytest.mark.parametrize("path, sharing, steps", [
    ("p/case/trap", "share --with $BEN --permission write", "mv @/case/sub @/case/trap/"),
    ("p/case/trap", "link", "mv @/case/sub @/case/trap/"),
    ("p/trap", "link", "rm -r @/case/sub; cairn mv @/trap @/case/sub")], ids=["share", "link", "merge"])
def test_a_folder_with_a_share_of_its_own_gets_no_private_work(owner, ben, path, sharing, steps, work):
    start_with(owner, ben, f"{SHARED_CASE}; mkdir {path}", p="write")
    owner.run(f"cairn {sharing} /{path}".replace("$BEN", ben.user.name))
    trap = item(owner, path)
    owner.work(f"mv p/case private/; {work}")
    ben.run("cairn " + steps.replace("@", f"{owner.user.name}:p"))
    owner.sync(code=1)
    assert "secret" not in seen_by(owner.user, trap)


def set_trap(owner, ben, sharing="link /p/trap"):
    """Ben gives the name `p/case` to a folder that he can still read after his access to `p` has ended."""
    owner.run("cairn " + sharing.replace("$BEN", ben.user.name))
    trap, top = item(owner, "p/trap"), f"{owner.user.name}:p"
    ben.run(f"cairn mv {top}/case {top}/taken; cairn mv {top}/trap {top}/case")
    owner.run(f"cairn share /p --revoke {ben.user.name}")
    return trap


BAITED_CASE = SHARED_CASE + "; mkdir -p p/trap/sub; echo bait > p/trap/sub/old"


@pytest.mark.parametrize("work", PRIVATE_WORK, ids=["new", "edited", "moved"])
@pytest.mark.parametrize("sharing", ["share /p/trap --with $BEN --permission write", "link /p/trap"], ids=["share", "link"])
def test_a_rejoin_gives_no_private_work_to_a_shared_folder_that_has_taken_the_name(owner, ben, sharing, work):
    start_with(owner, ben, BAITED_CASE, p="write")
    trap = set_trap(owner, ben, sharing)
    owner.work(work.replace("private/case", "p/case"))
    owner.work(f"echo new > p/new; echo edited > private/diary; rm -r {owner.state}")
    owner.sync(code=1)
    assert seen_by(owner.user, trap) == {"bait"}
    assert "secret" in owner.files(owner.folder / "p/case").values()
    assert owner.run("cairn cat /p/new /private/diary") == "new\nedited"


def test_a_file_that_is_open_during_a_rejoin_stays_private_when_it_is_saved_by_renaming(owner, ben):
    start_with(owner, ben, BAITED_CASE, p="write")
    trap = set_trap(owner, ben)
    owner.work(f"echo secret > p/case/sub/old; rm -r {owner.state}")
    with open(owner.folder / "p/case/sub/old", "a"):
        owner.sync(code=1)
    owner.work("sed -i s/s/S/ p/case/sub/old")
    owner.sync(code=1)
    assert seen_by(owner.user, trap) == {"bait"}


def test_a_folder_that_is_unreadable_during_a_rejoin_is_left_alone_and_compared_later(owner, ben):
    start_with(owner, ben, BAITED_CASE, p="write")
    trap = set_trap(owner, ben)
    owner.drop_privileges()
    owner.work(f"echo secret > p/case/sub/new; chmod 0 p/case/sub; rm -r {owner.state}")
    owner.sync(code=1)
    owner.sync(code=1)
    assert os.listdir(owner.folder / "p/case") == ["sub"]
    owner.work("chmod 755 p/case/sub")
    owner.sync(code=1)
    assert seen_by(owner.user, trap) == {"bait"}


NESTED_CASE = SHARED_CASE + "; mkdir -p p/{case,trap}/a/b; cp -a p/case/. p/trap"


def test_a_rejoin_also_doubts_an_unreadable_folder_within_another(owner, ben):
    start_with(owner, ben, NESTED_CASE, p="write")
    trap = set_trap(owner, ben)
    owner.drop_privileges()
    owner.work(f"echo secret > p/case/a/b/new; chmod 0 p/case/a/b p/case/a; rm -r {owner.state}")
    owner.sync(code=1)
    for folder in "a", "a*/b":
        owner.work(f"chmod 755 p/case/{folder}")
        owner.sync(code=1)
    assert "secret" not in seen_by(owner.user, trap)


def test_a_link_above_the_synced_folder_counts_for_what_a_rejoin_could_not_read(owner, ben, new_computer):
    start_with(owner, ben, NESTED_CASE, p="write")
    laptop = new_computer("laptop", owner.user, "/p/case/a")
    laptop.sync()
    trap = set_trap(owner, ben)
    laptop.run("echo secret > Cairn/b/new; cp -r Cairn Copy; rm -r Cairn; mv Copy Cairn")
    laptop.drop_privileges()
    laptop.run(f"chmod 0 Cairn/b; rm -r {laptop.state}")
    laptop.sync(code=1)
    laptop.work("chmod 755 b")
    laptop.sync(code=1)
    assert "secret" not in seen_by(owner.user, trap)


@pytest.mark.parametrize("change, folder", [
    ("cairn mv /private/case /p/", "private/case/sub"), ("cairn mv /private/case/sub /p/", "private/case/sub"),
    ("cairn mkdir /new /new/sub; cairn link /new; mkdir -p new/sub", "new/sub")], ids=["parent moved", "moved", "namesake"])
@pytest.mark.parametrize("mode", ["000", "644"])
def test_an_unreadable_folder_counts_as_changed_when_it_would_become_shared(owner, change, folder, mode):
    owner.work("mkdir -p p private/case/sub; echo old > private/case/sub/old")
    owner.sync()
    owner.drop_privileges()
    owner.work(f"cairn link /p; {change}; echo secret > {folder}/new; chmod {mode} {folder}")
    owner.sync(code=1)
    owner.work("chmod -R u+rwx *")
    owner.sync(code=1)
    assert "secret" not in seen_by(owner.user, item(owner, "")) and "secret" in owner.files(owner.folder).values()


@pytest.mark.parametrize("obstacle", ["large", "open", "locked"])
@pytest.mark.parametrize("text", ["secret", "public"])
def test_a_folder_follows_a_move_into_a_shared_one_only_once_its_files_are_hashed(owner, obstacle, text):
    """An encrypted container keeps its size and its time when it is edited."""
    size = 64 * MIB if obstacle == "large" else 6
    owner.work(f"mkdir -p p private/case; printf public > private/case/volume; truncate -s {size} private/case/volume")
    owner.sync()
    owner.drop_privileges()
    owner.work("cairn link /p; cairn mv /private/case /p/")
    volume = owner.folder / "private/case/volume"
    before = volume.stat()
    with open(volume, "r+b", buffering=0) as file:
        file.write(text.encode())
        os.utime(volume, ns=(before.st_atime_ns, before.st_mtime_ns))
        if obstacle == "open":
            owner.sync(code=1)
    if obstacle == "locked":
        volume.chmod(0)
        owner.sync(code=1)
    owner.work("chmod -R u+rw *; chmod 644 */case/volume")
    owner.sync(code=0 if text == "public" else 1)
    assert owner.run("cairn cat /p/case/volume > copy; head -c 6 copy") == "public"
    assert volume.exists() == (text == "secret")


def test_a_file_that_cannot_be_read_does_not_delay_the_merge_of_a_private_folder(owner):
    owner.sync()
    owner.drop_privileges()
    owner.work("cairn mkdir /other; cairn link /other; mkdir job; echo a > job/locked; cairn put job /")
    owner.work("echo more > job/more; chmod 0 job/locked")
    owner.sync(code=1)
    assert owner.run("cairn cat /job/more") == "more"


@pytest.mark.parametrize("loss, answer", [
    ("true", "leave out --remote"), ("cairn rm --permanent --yes /p/taken", "pair it anew"),
    ("cp -r Cairn Copy; rm -r Cairn; mv Copy Cairn", "is shared")], ids=["remembered", "purged", "copied"])
def test_a_synced_folder_without_its_state_gives_nothing_to_the_folder_that_has_taken_its_path(owner, ben, new_computer, loss, answer):
    start_with(owner, ben, BAITED_CASE, p="write")
    laptop = new_computer("laptop", owner.user, "/p/case")
    laptop.sync()
    trap = set_trap(owner, ben)
    laptop.run(f"echo secret > Cairn/new; {loss}; rm -r {laptop.state}")
    assert answer in laptop.sync(code=1)
    assert seen_by(owner.user, trap) == {"bait"}


def test_work_after_an_interrupted_rejoin_is_checked_like_any_other(owner, ben):
    start_with(owner, ben, SHARED_CASE, p="write")
    owner.user.put(item(owner, "p"), "large", os.urandom(16 * MIB))
    owner.run(f"rm -r {owner.state}")
    owner.start("--down-limit", "100kB/s")
    eventually(lambda: list((owner.folder / ".cairn").glob("*part*")))
    owner.stop()
    owner.work("cairn mkdir /p/new; cairn link /p/new; mkdir p/new; echo secret > p/new/x")
    owner.sync("--down-limit", "1GB/s", code=1)
    assert seen_by(owner.user, item(owner, "p/new")) == set()


@pytest.mark.parametrize("is_open", [False, True], ids=["large", "open"])
@pytest.mark.parametrize("is_equal", [False, True], ids=["same size", "equal"])
def test_a_new_folder_is_merged_into_a_shared_one_only_once_its_files_are_known_to_be_equal(owner, new_computer, is_open, is_equal):
    owner.sync()
    theirs = os.urandom(100 if is_open else 64 * MIB)
    laptop = new_computer("laptop", owner.user, "/new")
    laptop.sync()
    (laptop.folder / "image").write_bytes(theirs)
    laptop.sync()
    owner.work("cairn link /new; mkdir new")
    with open(owner.folder / "new/image", "wb") as file:
        file.write(theirs if is_equal else theirs[::-1])
        file.flush()
        if is_open:
            owner.sync(code=1)
    owner.sync(code=0 if is_equal else 1)
    assert owner.user.names(item(owner, "new")) == ["image"]


def test_files_that_keep_changing_do_not_delay_the_merge_of_their_folder(owner):
    owner.watch()
    owner.work("cairn sync pause .; cairn mkdir /job; mkdir job; echo notes > job/notes")
    writers = []
    try:
        # Their turns to be hashed must differ.
        for name in "abc":
            writers.append(owner.spawn(["sh", "-c", f"while sleep 0.02; do echo line >> Cairn/job/{name}; done"]))
            owner.run("sleep 0.7")
        owner.work("cairn sync resume .")
        eventually(lambda: "notes" in owner.user.names(item(owner, "job")), seconds=20)
    finally:
        for writer in writers:
            writer.kill()


def test_a_drive_that_has_only_a_link_counts_as_shared(owner):
    owner.work(SHARED_CASE)
    owner.sync()
    owner.work("cairn link /p; cairn mv /private/diary /p/; echo edited > private/diary")
    owner.sync(code=1)
    assert "edited" not in seen_by(owner.user, item(owner, "p"))


def test_an_open_file_that_an_editor_restores_gets_no_private_work(owner, ben):
    start_with(owner, ben, SHARED_CASE, p="write")
    top = f"{owner.user.name}:p"
    with open(owner.folder / "p/case/sub/old", "a") as file:
        ben.run(f"cairn mv {top}/case/sub/old {top}/taken; cairn rm {top}/taken")
        owner.sync(code=1)
        owner.work("mv p/case private/")
        owner.sync(code=1)
        file.write("secret")
    ben.run(f"cairn trash restore {top}/taken")
    owner.sync(code=1)
    assert seen_by(ben.user, item(owner, "p")) == {"old"}


def test_reverting_a_shared_folder_neither_publishes_nor_discards_the_work_that_has_left_it(owner, ben):
    start_with(owner, ben, SHARED_CASE, p="write")
    owner.work("mv p/case private/; echo secret | tee private/case/new > private/case/sub/old")
    owner.run("cairn sync revert Cairn/p || true")
    owner.sync(code=1)
    assert seen_by(ben.user, item(owner, "p")) == {"old"}
    assert (owner.folder / "private/case/sub/old").read_text() == "secret\n"


def test_an_edit_follows_a_move_that_gives_nobody_access(owner, ben):
    start_with(owner, ben, SHARED_CASE + "; mkdir p/done; echo 1 > p/case/doc", p="write")
    # Only Ben's own drive hides anything.
    ben.run(f"cairn mkdir /hr; cairn share /hr --with {owner.user.name} --permission none")
    ben.sync("--shared")
    ben.work(f"echo edited > '{SHARED}/p/case/doc'")
    owner.work("cairn mv /p/case/doc /p/done/; cairn mv /p/case /private/; echo new > p/case/new")
    ben.sync()
    owner.sync()
    assert owner.run("cairn cat /p/done/doc /private/case/new") == "edited\nnew"


def test_everyday_moves_are_not_held_in_a_drive_that_hides_items(owner, ben):
    start_with(owner, ben, "mkdir -p p/hr work/done old; echo 1 > work/doc; echo 2 > draft; echo 3 > report", p="write")
    share(owner, ben, "p/hr", "none")
    owner.work("cairn mv /work/doc /work/done/; mv work old/; echo edited > old/work/doc; mv draft report")
    owner.sync()
    owner.work("mv report report.1; echo 4 > report")
    owner.sync()
    assert owner.run("cairn cat /old/work/done/doc; cairn cat /report.1") == "edited\n2"


def test_a_share_that_comes_back_to_its_place_takes_no_private_work_along(owner, ben):
    start_with(owner, ben, "mkdir p; echo old > p/old", p="write")
    ben.sync("--shared")
    ben.work(f"mkdir mine; mv '{SHARED}/p' mine/; echo secret > mine/p/new")
    ben.sync(code=1)
    assert ben.problems().keys() == {"mine/p"}
    assert seen_by(owner.user, item(owner, "p")) == {"old"}


def test_a_share_that_ends_while_a_folder_is_moved_into_it_stops_nothing(owner, ben):
    start_with(owner, ben, "mkdir -p p/in; echo old > p/in/old", p="write")
    ben.work("mkdir mine other; echo 1 > mine/doc")
    ben.sync("--shared")
    ben.work(f"mv mine '{SHARED}/p/in/'; echo 2 > '{SHARED}/p/in/mine/doc'; cairn mv /mine /other/; echo new > new")
    owner.run(f"cairn share /p --revoke {ben.user.name}")
    ben.execute(["cairn", "sync", "Cairn", "--once"])
    assert ben.run("cairn cat /new /other/mine/doc") == "new\n2"


def test_a_move_from_an_ignored_place_is_reported(owner, ben):
    start_with(owner, ben, SHARED_CASE, p="write")
    owner.work("echo /p/case > .cairnignore")
    owner.sync()
    owner.work("mv p/case private/")
    owner.sync(code=1)
    assert "still has it at p/case" in owner.problems()["private/case"]
    owner.work("echo secret > private/case/new")
    owner.sync(code=1)
    assert seen_by(ben.user, item(owner, "p")) == {"old"}
    owner.run("cairn mv /p/case /private/")
    owner.sync()
    assert owner.user.names(item(owner, "private/case")) == ["new", "sub"]


@pytest.mark.parametrize("planted, first, second", [
    ({".cairnignore": b"pay"}, "true", "mv hr/pay back"),
    ({".cairnignore": b"archive"}, "mv hr archive", "mv archive back"),
    ({".cairnignore": b"archive"}, "mkdir archive; mv hr archive/", "mv archive/hr back"),
    ({"vault.cryptomator": b"", "d": b""}, "mkdir new; mv hr new/", "mv new back"),
    ({}, "mv hr ../trashed", "mv ../trashed back")],
    ids=["ignored", "ignored_name", "ignored_folder", "held", "deleted"])
def test_a_hidden_item_that_has_lost_its_id_is_held_under_any_name(owner, ben, new_computer, planted, first, second):
    start_with(owner, ben, "mkdir -p p/hr; echo secret > p/hr/pay", p="write")
    laptop, top = new_computer("laptop", owner.user, "/p"), item(owner, "p")
    laptop.sync()
    share(owner, ben, "p/hr", "none")
    files = {name: ben.user.put(top, name, content) for name, content in planted.items()}
    laptop.sync()
    laptop.work(first)
    laptop.sync(code=int("d" in files))
    for name in files.keys() - {".cairnignore"}:
        ben.user.api("DELETE", f"files/{files[name]}")
    laptop.work(second)
    laptop.sync(code=1)
    assert laptop.problems().keys() == {"back"}
    assert "secret" not in seen_by(ben.user, top)
    laptop.run("cairn sync confirm Cairn/back")
    assert "secret" in seen_by(ben.user, top)


def test_a_hidden_folder_that_has_lost_its_id_is_not_merged_into_a_namesake(owner, ben):
    start_with(owner, ben, "mkdir -p p/hr; echo old > p/hr/pay", p="write")
    share(owner, ben, "p/hr", "none")
    owner.work("mv p/hr ../trashed")
    owner.sync()
    owner.work("echo secret > ../trashed/new; mv ../trashed p/hr")
    ben.user.create_folder("hr", item(owner, "p"))
    owner.sync(code=1)
    assert seen_by(ben.user, item(owner, "p")) == set()


def test_a_move_between_two_paths_of_one_file_deletes_nothing(owner, ben):
    start_with(owner, ben, "mkdir -p p/sub; echo x > p/sub/x", p="write", **{"p/sub": "write"})
    ben.sync("--shared")
    ben.work(f"cd '{SHARED}'; mv sub/x p/sub/x")
    assert "sub/x was not deleted" in ben.sync()
    assert ben.files(ben.folder / SHARED) == {"p/sub/x": "x", "sub/x": "x"}


@needs("FUSE")
def test_a_mount_holds_no_placeholder_of_a_permanently_deleted_file(owner, ben, new_computer):
    start_with(owner, ben, "mkdir -p p/hr; head -c 2000000 /dev/urandom > p/film", p="write")
    share(owner, ben, "p/hr", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.mount()
    laptop.settle()
    laptop.run("cairn sync pause m; mv m/film m/movie")
    owner.run("cairn rm --permanent --yes /p/film")
    laptop.run("cairn sync resume m")
    laptop.settle()
    assert laptop.run("ls m") == "hr"


def test_a_hidden_file_that_is_renamed_on_its_way_back_stays_hidden(owner, ben, new_computer):
    start_with(owner, ben, "mkdir p; echo old > p/pay; echo soup > p/menu", p="write")
    share(owner, ben, "p/pay", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    laptop.work("head -c 2000000 /dev/urandom > pay")
    owner.run("cairn rm /p/pay")
    set_quota(owner.user, 1_000_000)
    laptop.sync(code=1)
    laptop.work("mv pay wages")
    set_quota(owner.user, 10_000_000)
    laptop.sync()
    top = owner.user.api("GET", "files?path=/p")["file_id"]
    assert owner.user.names(top) == ["menu", "wages"]
    assert ben.user.names(top) == ["menu"]


@pytest.mark.parametrize("hidden, removal, taking", [
    pytest.param("hr", "cairn rm -r /p/hr", "mkdir hr", marks=pytest.mark.smoke, id="deleted"),
    pytest.param("hr", "cairn mv /p/hr /private/", "mkdir hr; echo decoy > hr/pay", id="moved"),
    pytest.param("hr", "cairn rm -r /p/hr", "mv kitchen hr", id="renamed"),
    pytest.param("hr", "cairn rm -r /p/hr; cairn mv /p/kitchen /p/hr", "true", id="by the owner"),
    pytest.param("hr/pay", "cairn rm /p/hr/pay", "echo decoy > hr/pay", id="file"),
])
def test_taking_the_name_of_a_hidden_item_gets_none_of_its_edits(owner, ben, new_computer, hidden, removal, taking):
    start_with(owner, ben, "mkdir -p private p/hr p/kitchen; echo old > p/hr/pay", p="write")
    share(owner, ben, f"p/{hidden}", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    ben.sync("--shared")
    laptop.work("echo secret > hr/pay" + ("; echo secret > hr/layoffs" if hidden == "hr" else ""))
    owner.run(removal)
    ben.sync("--shared")
    ben.work(f"cd '{SHARED}/p'; {taking}")
    ben.sync("--shared")
    laptop.sync()
    ben.sync("--shared")
    owner.sync()

    def secrets(folder):
        return sum(path.read_text() == "secret\n" for path in folder.rglob("*") if path.is_file())

    assert secrets(ben.folder / SHARED) == 0
    assert secrets(owner.folder / "p") == secrets(laptop.folder) == (2 if hidden == "hr" else 1)


@pytest.mark.parametrize("rule, name", [("hr/*", "pay"), ("layoffs", "layoffs")], ids=["edited", "new"])
def test_an_ignore_rule_does_not_let_a_hidden_folder_merge_into_another(owner, ben, new_computer, rule, name):
    start_with(owner, ben, "mkdir -p p/hr; echo old > p/hr/pay; echo soup > p/menu", p="write")
    share(owner, ben, "p/hr", "none")
    laptop, top = new_computer("laptop", owner.user, "/p"), owner.user.api("GET", "files?path=/p")["file_id"]
    laptop.sync()
    rules = ben.user.put(top, ".cairnignore", rule.encode())
    laptop.sync()
    laptop.work(f"echo secret > hr/{name}")
    owner.run("cairn rm -r /p/hr")
    decoy = ben.user.create_folder("hr", top)
    laptop.run("cairn sync Cairn --once || true")
    assert list((laptop.folder / "hr").iterdir()) == []
    ben.user.api("DELETE", f"files/{rules}")
    laptop.run("cairn sync Cairn --once || true")
    for held in laptop.problems():
        laptop.run(f"cairn sync confirm 'Cairn/{held}'")
    laptop.sync()
    assert ben.user.names(decoy) == []
    assert ben.user.names(top) == ["hr", "menu"]
    assert [path.read_text() for path in laptop.folder.rglob(name)] == ["secret\n"]


def test_a_folder_is_replaced_by_its_namesake_in_a_drive_that_hides_items(owner, ben, new_computer):
    start_with(owner, ben, "mkdir -p p/hr p/site/css; echo a > p/site/a; echo b > p/site/css/b", p="write")
    share(owner, ben, "p/hr", "none")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    owner.run("cairn mkdir /p/new; cairn mv /p/site/css /p/new/; cairn rm -r /p/site; cairn mv /p/new /p/site")
    laptop.sync()
    assert laptop.files() == {"hr/": "", "site/css/b": "b"}


def test_a_read_only_folder_that_an_edit_brings_back_stays_read_only(owner, ben, new_computer):
    start_with(owner, ben, "mkdir -p p/rules; echo old > p/rules/text; echo soup > p/menu", p="write")
    share(owner, ben, "p/rules", "read")
    laptop = new_computer("laptop", owner.user, "/p")
    laptop.sync()
    laptop.work("echo new > rules/text")
    owner.run("cairn rm -r /p/rules")
    laptop.sync()
    rules = owner.user.api("GET", "files?path=/p/rules")["file_id"]
    assert ben.user.names(rules) == ["text"]
    with pytest.raises(AssertionError, match="forbidden"):
        ben.user.create_folder("mine", rules)

    # The new folder has taken over no share that could outlast this one.
    owner.run(f"cairn share /p --revoke {ben.user.name}")
    with pytest.raises(AssertionError, match="404"):
        ben.user.names(rules)


@pytest.mark.parametrize("loss", ["deletion", "move", "state"])
def test_a_remedy_brings_back_nothing_that_others_removed(laptop, desktop, loss):
    laptop.work("mkdir photos old project; for n in $(seq 60); do echo $n > photos/$n; done; echo o > old/o; echo x > project/x")
    laptop.sync()
    desktop.sync()
    laptop.work("rm -r old; mv project archive")
    laptop.sync()
    files = laptop.files()
    if loss == "deletion":
        desktop.work("rm -r photos")
        desktop.sync(code=1)
        desktop.run("cairn sync rejoin Cairn")
    elif loss == "move":
        desktop.run("mv Cairn Moved; cairn sync Moved --once; mv Moved Cairn; cairn sync status Cairn/photos")
    else:
        desktop.run(f"rm -r {desktop.state}")
        desktop.sync(code=1)
        assert list(desktop.problems()) == ["old", "project"]
        desktop.run("cairn sync revert Cairn")
    laptop.sync()
    assert laptop.files() == desktop.files() == files


@pytest.mark.parametrize("kind", ["sync", pytest.param("mount", marks=needs("FUSE"))])
def test_shares_come_and_go_while_one_process_runs(anna, new_user, owner, ben, kind):
    ben.watch("--shared") if kind == "sync" else ben.mount("--shared")
    top = ben.home / ben.synced_path

    def work(script):
        return ben.run(script, folder=top)

    start_with(owner, ben, f"mkdir p; echo a > p/a; head -c {3 * MIB} /dev/urandom > p/large; echo list > list.txt", p="write", **{"list.txt": "write"})
    team = create_team(anna, anna, write=new_user)[0]
    eventually(lambda: ben.files(top / SHARED) == {**owner.files(), f"{team}/": ""})
    large = owner.files()["p/large"]

    work(f"cd '{SHARED}'; echo more >> list.txt; mv p/large {team}/; mkdir ../d; echo own > ../d/own")
    ben.settle()
    work(f"mv d '{SHARED}/p/'")
    ben.settle()
    owner.sync()
    assert owner.files() == {"p/a": "a", "p/d/own": "own", "list.txt": "list\nmore"}
    assert ben.run(f"cairn cat team:{team}/large | sha256sum").startswith(large)
    assert len(json.loads(work(f"cairn versions './{SHARED}/list.txt' --json"))["versions"]) == 2

    work(f"cairn sync pause .; echo unsynced > '{SHARED}/p/new'")
    owner.run(f"cairn share /p --revoke {new_user.name}")
    work("cairn sync resume .")
    eventually(lambda: [item["path"] for item in ben.status(path=ben.synced_path)["problems"]] == [f"{SHARED}/p"])
    assert ben.files(top / SHARED / "p") == {"new": "unsynced"}
    work(f"cp -r '{SHARED}/p' rescued; cairn sync revert '{SHARED}/p'")
    ben.settle()
    assert not (top / SHARED / "p").exists()
    assert ben.run("cairn cat /rescued/new") == "unsynced"


def test_waiting_for_the_client_brings_back_a_share_that_was_restored_from_the_trash(owner, ben):
    start_with(owner, ben, "mkdir p; echo a > p/a", p="read")
    ben.watch("--shared")
    for command, files in ("rm", {}), ("trash restore", {"p/a": "a"}):
        ben.settle()
        owner.run(f"cairn {command} /p")
        ben.settle()
        assert ben.files(ben.folder / SHARED) == files


def test_a_folder_that_loses_its_state_still_holds_the_shares(owner, ben):
    start_with(owner, ben, "mkdir p; echo a > p/a; echo b > p/b", p="write")
    ben.sync("--shared")
    owner.run("cairn mv /p/b /private")
    ben.run(f"rm -r {ben.state}")
    ben.sync(code=1)
    assert list(ben.problems()) == [f"{SHARED}/p/b"]
    assert ben.run("cairn ls /") == ""
    assert "--shared" in ben.run("cairn sync forget Cairn")


def test_a_share_cannot_configure_the_programs_that_run_in_other_shares(owner, ben):
    names = [".git", "conftest.py", "v/vault.cryptomator", "d", "plan.odt"]
    start_with(owner, ben, "mkdir .git d v; touch conftest.py v/vault.cryptomator plan.odt", **dict.fromkeys(names, "read"))
    ben.sync("--shared")
    mark = f"({owner.run('cairn account show').split(':')[0]})"
    assert ben.files(ben.folder / SHARED).keys() == {
        f".git {mark}/", f"conftest {mark}.py", f"vault {mark}.cryptomator", "d/", "plan.odt"}


def test_a_file_is_published_only_when_its_writer_closes_it(laptop, desktop):
    laptop.work("echo old > f")
    laptop.watch()
    with open(laptop.folder / "f", "w") as file:
        file.write("half")
        file.flush()
        eventually(lambda: "open for writing" in laptop.problems().get("f", ""))
        desktop.sync()
        assert desktop.has("f", "old")
        file.write(" and the rest")
    laptop.settle()
    desktop.sync()
    assert desktop.has("f", "half and the rest")


def test_the_status_names_what_is_skipped(laptop):
    laptop.work("echo 1 > thesis.tex; mkfifo pipe")
    laptop.sync()
    laptop.work("echo '*.tex' > .cairnignore")
    assert "thesis.tex no longer syncs" in laptop.sync()
    assert "Skipped: 2 items" in laptop.run("cairn sync status Cairn")
    assert "pipe is a mount or a special file" in laptop.run("cairn sync status Cairn/pipe")


@needs("FUSE")
def test_a_viewer_finishes_reading_a_file_that_the_owner_saves(owner, ben):
    start_with(owner, ben, f"mkdir p; head -c {80 * MIB} /dev/urandom > p/film", p="read")
    before = (owner.folder / "p/film").read_bytes()
    ben.mount("--shared", "--cache", "8MB")
    with open(ben.home / "m" / SHARED / "p/film", "rb") as film:
        start = film.read(1000)
        owner.work("echo cut > p/film")
        owner.sync()
        assert start + film.read() == before
