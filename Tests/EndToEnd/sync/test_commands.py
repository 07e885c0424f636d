"""What the commands around `cairn sync` remember and report."""

from harness.computers import converge


def test_a_folder_that_moved_on_both_sides_finds_its_remote_folder(laptop):
    laptop.work("echo a > a")
    laptop.sync()
    moved = "/" + laptop.environment["REMOTE"].strip("/") + "-moved"
    laptop.run(f"cairn mv $REMOTE {moved}")
    laptop.sync()
    assert laptop.status()["remote"] == moved
    laptop.sync()
    assert f"--remote {moved}`" in laptop.run("mv Cairn G; cairn sync forget Cairn")
    laptop.run("echo b > G/b; cairn sync G --once; ! cairn ls $REMOTE")
    assert laptop.status(path="G")["remote"] == moved
    assert laptop.run(f"cairn cat {moved}/b") == "b"


def test_excluding_uploads_the_changes_first(laptop):
    laptop.work("mkdir d; echo old > d/a")
    laptop.sync()
    laptop.work("echo edit > d/a; echo new > d/b; cairn sync exclude d; test ! -e d")
    assert laptop.run("cairn cat $REMOTE/d/a; cairn cat $REMOTE/d/b") == "edit\nnew"
    assert "There is no folder typo" in laptop.work("cairn sync exclude typo")


def test_the_status_remembers_a_stop_until_a_run_succeeds(laptop):
    laptop.sync()
    laptop.run("cairn rm -r $REMOTE")
    laptop.sync(code=1)
    assert laptop.status()["stop"] == "remote_folder_gone"
    laptop.run("cairn trash restore $REMOTE")
    laptop.sync()
    assert laptop.status()["up_to_date"]


def test_an_ignored_or_missing_item_is_not_up_to_date(laptop):
    laptop.work("echo '*.log' > .cairnignore; touch a a.log")
    laptop.sync()
    assert "Up to date" in laptop.work("cairn sync status a")
    assert "a.log is ignored" in laptop.work("cairn sync status a.log")
    assert "b doesn't exist" in laptop.work("! cairn sync status b --wait")


def test_a_conflicted_copy_is_announced_once(laptop, desktop):
    laptop.work("echo one > a")
    desktop.work("echo two > a")
    laptop.sync()
    assert "conflicted copy: a (conflicted copy, laptop, " in desktop.sync("--quiet")
    converge(laptop, desktop)
    assert desktop.sync("--quiet") == ""


def test_a_service_outlasts_the_session_that_installed_it(new_computer, new_user):
    laptop = new_computer("laptop", new_user)
    laptop.log_in(new_user)
    assert "new API token" in laptop.run("cairn sync service install Cairn --remote $REMOTE")
    laptop.run("""
        cp -r .config/cairn login; cairn logout; cp -rT login .config/cairn
        echo a > Cairn/a; ! cairn sync Cairn --once || exit 1
        env $(cat .local/state/cairn/sync/*/service.env) cairn sync Cairn --once""")
    laptop.log_in(new_user)
    laptop.run("cairn sync service remove Cairn")
    assert "sync-" not in laptop.run("cairn token list")


def test_a_rewind_finds_a_device_by_the_name_that_it_was_given(new_computer, new_user):
    laptop = new_computer("laptop", new_user)
    laptop.sync()
    before = laptop.run("sleep 1; date -u +%FT%T.%3NZ; sleep 1")
    laptop.work("echo pay > ransom")
    laptop.sync()
    assert "ransom" in laptop.run(f"cairn rewind $REMOTE --to {before} --by laptop --dry-run")


def test_a_problem_elsewhere_does_not_make_an_edited_file_up_to_date(laptop):
    laptop.work("echo old > a")
    laptop.sync()
    assert "Up to date" not in laptop.work(r"echo edit > a; touch $(printf '\377'); cairn sync status a || true")
