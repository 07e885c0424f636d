"""Two devices make changes before either has seen the other's. The table of outcomes is in test_outcomes.py."""

import json

import pytest

from harness.computers import converge

FILE = "echo base > a"
OLDER = "touch -h -d '1 hour ago'"


def make_changes(laptop, desktop, base, on_laptop, on_desktop):
    laptop.work(base)
    laptop.sync()
    desktop.sync()
    laptop.work(on_laptop)
    desktop.work(on_desktop)


@pytest.mark.smoke
def test_edits_of_adjacent_lines_are_both_kept(laptop, desktop):
    make_changes(laptop, desktop, "seq 3 > a", "sed -i s/1/x/ a", f"sed -i s/2/y/ a; {OLDER} a")
    assert converge(laptop, desktop) == {"a": "x\n2\n3", "a (desktop)": "1\ny\n3"}


@pytest.mark.parametrize("order", [1, -1])
def test_a_new_mode_an_edit_and_a_move_all_apply(laptop, desktop, order):
    make_changes(laptop, desktop, FILE, "chmod 750 a", "echo x > a; mv a b")
    assert converge(*[laptop, desktop][::order]) == {"b": "x"}
    assert laptop.work("stat -c %a b") == "750"


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("other", ["rm a", f"echo y > a; {OLDER} a"], ids=["deletion", "older edit"])
def test_the_winning_edit_keeps_the_id_of_its_file(laptop, desktop, other, order):
    def file_id():
        return json.loads(laptop.run("cairn file show $REMOTE/a --json"))["id"]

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
