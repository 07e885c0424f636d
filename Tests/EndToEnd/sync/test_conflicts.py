"""Two devices make changes before either has seen the other's."""

import json
from typing import NamedTuple

import pytest

from harness.computers import converge


class Row(NamedTuple):
    """Both devices start with `base`. `other_outcome` is for a desktop that syncs first, if it differs."""

    base: str
    laptop: str
    desktop: str
    outcome: dict
    other_outcome: dict | None = None


FILE = "echo base > a"
LINES = "seq 5 > a"
FOLDER = "mkdir d; echo a > d/a; echo b > d/b"
OLDER = "touch -h -d '1 hour ago'"

ROWS = {
    "both create the same bytes": Row("", "echo x > a", "echo x > a", {"a": "x"}),
    "both write the same bytes": Row(FILE, "echo x > a", "echo x > a", {"a": "x"}),
    "edits of distant lines": Row(LINES, "sed -i s/1/x/ a", "sed -i s/5/y/ a", {"a": "x\n2\n3\n4\ny"}),
    "edits of adjacent lines": Row(
        LINES, "sed -i s/1/x/ a", f"sed -i s/2/y/ a; {OLDER} a",
        {"a": "x\n2\n3\n4\n5", "a (desktop)": "1\ny\n3\n4\n5"}),
    "edits of a binary file": Row(
        r"printf '1\n\0\n3' > a", "sed -i s/1/x/ a", f"sed -i s/3/y/ a; {OLDER} a",
        {"a": "x\n\0\n3", "a (desktop)": "1\n\0\ny"}),
    "edits inside .git": Row(
        "mkdir .git; seq 3 > .git/a", "sed -i s/1/x/ .git/a", f"sed -i s/3/y/ .git/a; {OLDER} .git/a",
        {".git/a": "x\n2\n3", ".git/a (desktop)": "1\n2\ny"}),
    "both create a file": Row(
        "", f"echo x > a.txt; {OLDER} a.txt", "echo y > a.txt", {"a.txt": "y", "a (laptop).txt": "x"}),
    "both create a folder": Row(
        "", "mkdir d; echo x > d/x; echo same > d/a", "mkdir d; echo y > d/y; echo same > d/a",
        {"d/a": "same", "d/x": "x", "d/y": "y"}),
    # A file that yields to a folder is named after the device that has renamed it.
    "a file and a folder": Row(
        "", "echo x > a", "mkdir a; echo y > a/y", {"a/y": "y", "a (desktop)": "x"}, {"a/y": "y", "a (laptop)": "x"}),
    "a symbolic link and a folder": Row(
        "", "ln -s x a", "mkdir a", {"a/": "", "a (desktop)": "-> x"}, {"a/": "", "a (laptop)": "-> x"}),
    "an edit and a move": Row(FILE, "echo x > a", "mv a b", {"b": "x"}),
    "changes in a folder that moves": Row(
        FOLDER, "echo x > d/a; rm d/b; echo c > d/c", "mv d e", {"e/a": "x", "e/c": "c"}),
    "an edit and a deletion": Row(FILE, "echo x > a", "rm a", {"a": "x"}),
    "a new file in a deleted folder": Row(FOLDER, "echo c > d/c", "rm -r d", {"d/c": "c"}),
    "an edit in a deleted folder": Row(FOLDER, "echo x > d/a", "rm -r d", {"d/a": "x"}),
    "a move into a deleted folder": Row(f"{FOLDER}; echo c > c", "mv c d", "rm -r d", {"d/c": "c"}),
    "a move and a deletion of a file": Row(FILE, "mv a b", "rm a", {"b": "base"}),
    "a move and a deletion of a folder": Row(FOLDER, "mv d e", "rm -r d", {"e/a": "a", "e/b": "b"}),
    "a move out of a deleted folder": Row(FOLDER, "mv d/a a", "rm -r d", {"a": "a"}),
    "two moves": Row(FILE, "mv a x", "mv a y", {"x": "base"}, {"y": "base"}),
    "two moves to one name": Row(
        "echo a > a; echo b > b", "mv a c", "mv b c",
        {"c": "a", "c (desktop)": "b"}, {"c": "b", "c (laptop)": "a"}),
    "folders move into each other": Row(
        "mkdir a b; echo x > a/x; echo y > b/y", "mv a b", "mv b a",
        {"b/a/x": "x", "b/y": "y"}, {"a/x": "x", "a/b/y": "y"}),
    "new attributes and a deletion": Row(FILE, f"chmod +x a; {OLDER} a", "rm a", {}),
    "two deletions": Row(FOLDER, "rm -r d", "rm -r d", {}),
}


def make_changes(laptop, desktop, base, on_laptop, on_desktop):
    laptop.work(base)
    laptop.sync()
    desktop.sync()
    laptop.work(on_laptop)
    desktop.work(on_desktop)


@pytest.mark.parametrize("first", ["laptop", "desktop"])
@pytest.mark.parametrize("name", [
    pytest.param(name, marks=[pytest.mark.smoke] * name.startswith("edits of adjacent")) for name in ROWS])
def test_concurrent_changes_have_the_documented_outcome(laptop, desktop, name, first):
    row = ROWS[name]
    make_changes(laptop, desktop, row.base, row.laptop, row.desktop)
    if first == "laptop":
        assert converge(laptop, desktop) == row.outcome
    else:
        assert converge(desktop, laptop) == (row.other_outcome or row.outcome)


@pytest.mark.parametrize("order", [1, -1])
def test_a_new_mode_an_edit_and_a_move_all_apply(laptop, desktop, order):
    make_changes(laptop, desktop, FILE, "chmod 750 a", "echo x > a; mv a b")
    assert converge(*[laptop, desktop][::order]) == {"b": "x"}
    assert laptop.work("stat -c %a b") == "750"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("other", ["rm a", f"echo y > a; {OLDER} a"], ids=["deletion", "older edit"])
def test_the_winning_edit_keeps_the_id_of_its_file(laptop, desktop, other, order):
    def file_id():
        return json.loads(laptop.run("cairn info $REMOTE/a --json"))["id"]

    make_changes(laptop, desktop, FILE, "echo x > new; mv new a", other)
    before = file_id()
    assert converge(*[laptop, desktop][::order])["a"] == "x"
    assert file_id() == before


def test_the_output_has_the_new_name_of_a_file_that_yields(laptop, desktop):
    make_changes(laptop, desktop, "", "echo x > a", "mkdir a")
    laptop.sync()
    assert "moved remotely a -> a (conflicted copy, " in desktop.sync()


@pytest.mark.parametrize("kept, text", [("copy", "y\n2\n3"), ("original", "1\n2\nx")])
def test_both_devices_list_a_conflict_and_either_resolves_it(laptop, desktop, kept, text):
    make_changes(laptop, desktop, "seq 3 > a", "sed -i s/3/x/ a", f"sed -i s/1/y/ a; {OLDER} a")
    laptop.sync()
    desktop.sync("--no-merge")
    laptop.sync()
    assert "a (conflicted copy, desktop, " in desktop.run("cairn sync conflicts")
    laptop.run(f'cairn sync conflicts "$(cairn sync conflicts)" --keep {kept}')
    assert converge(laptop, desktop) == {"a": text}
    assert desktop.run("cairn sync conflicts") == ""


def test_devices_that_create_the_remote_folder_at_once_share_it(new_computer, remote):
    computers = [new_computer(name, remote=f"{remote}/a/b/c") for name in ("laptop", "desktop", "server", "tablet")]
    for computer in computers:
        computer.work(f"mkdir d; echo {computer.name} > d/{computer.name}")
    for computer in computers:
        computer.start("--once")
    assert [computer.process.wait(120) for computer in computers] == [0] * 4
    assert converge(*computers) == {f"d/{computer.name}": computer.name for computer in computers}
    assert computers[0].run(f"cairn ls {remote}").rstrip("/") == "a"
