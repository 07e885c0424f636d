"""Real programs work in a folder that two devices are watching."""

import json

import pytest

from harness.computers import settle
from harness.machine import needs


@pytest.fixture(autouse=True)
def watching(laptop, desktop):
    laptop.watch()
    desktop.watch()


def file_id(computer, name):
    return json.loads(computer.run(f"cairn file show $REMOTE/{name} --json"))["id"]


@needs("git")
def test_a_git_checkout_switches_branches_and_stays_intact(laptop, desktop):
    for computer in (laptop, desktop):
        computer.run("git config --global user.name Anna; git config --global user.email anna@example.org")
    laptop.work("""
        git init -qb main; mkdir src lib docs; echo text > docs/a; echo file > shape
        seq 10000 | split -l 100 - src/; seq 20000 22000 | split -l 100 - lib/
        git add src lib docs shape; git commit -qm one
        git switch -qc other; git mv lib library; git rm -qr docs shape src/a[a-m]; sed -i s/7/seven/ src/b*
        ln -s src docs; mkdir shape; echo folder > shape/a; git add src docs shape; git commit -qm two""")
    for computer, script in [
        (laptop, "for n in 1 2 3 4 5; do git switch -q main; sleep 0.$n; git switch -q other; sleep 0.1; done"),
        (desktop, "git switch -q main; echo more >> shape; git commit -qam three; git gc -q"),
        (laptop, "git switch -q other"),
    ]:
        settle(laptop, desktop)
        computer.work(script)
    assert [path for path in settle(laptop, desktop) if "(" in path] == []
    for computer in (laptop, desktop):
        assert computer.work("git fsck --full --no-dangling; git --no-optional-locks status -s -- . :!.cairn") == ""
        assert computer.work("git branch --show-current; git log --format=%s main") == "other\nthree\none"


@needs("vim")
@pytest.mark.parametrize("backup", ["backupcopy=no", "backupcopy=yes"])
def test_saves_in_vim_are_versions_of_one_file(laptop, desktop, backup):
    laptop.work("echo start > notes.txt")
    settle(laptop, desktop)
    before = file_id(laptop, "notes.txt")
    saves = "for n in range(6) | put =n | write | exe 'sleep' (1 + 60 * n) 'm' | endfor"
    for computer in (laptop, desktop):
        computer.work(f'vim -Nes -u NONE -c "set backupskip= updatecount=1 {backup}" -c "{saves}" -c quit notes.txt')
        files = settle(laptop, desktop)
    assert files == {"notes.txt": "\n".join(["start", *"012345" * 2])}
    assert file_id(laptop, "notes.txt") == before


@needs("soffice")
def test_saves_in_libreoffice_are_versions_of_one_file(laptop, desktop):
    ids = set()
    for text in ("first", "second"):
        laptop.run(f"echo {text} > report.txt; soffice --headless --convert-to odt --outdir Cairn report.txt")
        assert settle(laptop, desktop).keys() == {"report.odt"}
        ids.add(file_id(laptop, "report.odt"))
    assert len(ids) == 1
    assert "second" in desktop.run("soffice --headless --cat Cairn/report.odt")


@needs("make")
def test_a_build_that_writes_thousands_of_files_ends_equal(laptop, desktop):
    (laptop.folder / "Makefile").write_text(
        "all: $(addprefix build/,$(shell seq 30))\n"
        "build/%: version\n"
        "\trm -rf $@ $@.tmp; mkdir -p $@.tmp; seq -f \"$* $$(cat version) %g\" 100 | split -l 1 - $@.tmp/\n"
        "\tsleep 0.05; mv $@.tmp $@\n")
    for version in ("one", "two"):
        laptop.work(f"echo {version} > version; make -j4")
        files = settle(laptop, desktop)
        assert len(files) == 3002 and files["build/30/aa"] == f"30 {version} 1"
