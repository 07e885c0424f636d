"""The fixtures of all end-to-end tests."""

import contextlib
import itertools
import os
import re
import shutil
import signal
from pathlib import Path

import pytest
from xdist.scheduler import LoadScopeScheduling

pytest.register_assert_rewrite(
    "harness.accounts", "harness.computers", "search.searcher", "survival.servers", "teams.members")

from harness.cluster import Cluster, cluster
from harness.machine import FOLDER, ROOT, TRUSTED_CERTIFICATES, mounts_below, require, temporary_folder
from harness.waiting import eventually

# The tests in each of these folders share a cluster. The others start the nodes that they need.
SHARING_FOLDERS = "web", "clients", "search", "teams", "sync"
# These modules start first, so that no worker is left alone with one at the end.
LONG_MODULES = (
    "survival/test_random_damage.py", "protection/test_archive.py", "tiers/test_cold.py", "tiers/test_regions.py")


class Scheduling(LoadScopeScheduling):
    """Gives workers whole modules. Smoke tests are too short for more than one cluster in a folder."""

    def _split_scope(self, test):
        is_folder = self.config.option.markexpr == "smoke" and test.startswith(SHARING_FOLDERS)
        return test.split("/" if is_folder else "::")[0]


def pytest_xdist_make_scheduler(config, log):
    return Scheduling(config, log)


def pytest_configure():
    # Fixtures end their processes after an interrupt.
    signal.signal(signal.SIGTERM, signal.default_int_handler)


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: [not item.nodeid.startswith(path) for path in LONG_MODULES + SHARING_FOLDERS])


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    if report.failed:
        output = ROOT / ".build/test-output" / re.sub(r"[^\w.]+", "-", f"{item.nodeid[:200]} {report.when}")
        keep_output(item, report, output)
        report.sections.append(("Kept output", str(output)))
    return report


def keep_output(item, report, output):
    """Saves the failure with the clients' output, the log of each server, and a screenshot of each page."""
    shutil.rmtree(output, ignore_errors=True)
    output.mkdir(parents=True)
    (output / "test.log").write_text("\n".join([report.longreprtext, report.capstdout, report.capstderr]), errors="replace")
    mounts = mounts_below(FOLDER)
    for parent, folders, files in os.walk(FOLDER):
        # A drive whose client hangs would block the walk.
        folders[:] = [name for name in folders if name != "data" and "fuse" not in mounts.get(f"{parent}/{name}", "")]
        for log in (Path(parent, name) for name in files if name.split(".")[-1] == "log"):
            with contextlib.suppress(OSError):
                shutil.copy(log, output / "-".join(log.relative_to(FOLDER).parts))
    if browser := item.funcargs.get("browser"):
        for number, page in enumerate(page for context in browser.contexts for page in context.pages):
            with contextlib.suppress(Exception):
                page.screenshot(path=output / f"page-{number}.png")


@pytest.fixture(scope="session", autouse=True)
def worker_folder():
    """Keeps the files of all programs out of the user's home folder."""
    FOLDER.mkdir()
    FOLDER.chmod(0o755)
    shutil.copyfile("/etc/ssl/certs/ca-certificates.crt", TRUSTED_CERTIFICATES)
    os.environ |= {f"XDG_{kind}_HOME": str(FOLDER / kind.lower()) for kind in ("CONFIG", "STATE", "CACHE", "DATA")}
    yield
    shutil.rmtree(FOLDER)


@pytest.fixture(autouse=True)
def requirements(request):
    for marker in request.node.iter_markers("needs"):
        require(*marker.args)


@pytest.fixture
def tmp_path():
    with temporary_folder() as folder:
        yield folder


@pytest.fixture(scope="module", autouse=True)
def shared_cluster(request):
    """Runs the three nodes of `harness.cluster.cluster` until this worker leaves the folder."""
    if request.path.parent.name in SHARING_FOLDERS and not cluster.folder.exists():
        request.node.parent.addfinalizer(lambda: cluster.run("destroy"))
        cluster.run("up", 3)
        eventually(lambda: "1 node for metadata, 1 node for file data" in cluster.attempt("status").stdout)


@pytest.fixture(scope="module")
def single_node():
    """A cluster of one node for all tests of a module."""
    with Cluster(FOLDER / "single-node") as single:
        single.run("up", 1)
        yield single


@pytest.fixture
def start_cluster(tmp_path):
    """Starts a cluster, which is destroyed after the test."""
    def start(node_count=1, **variables):
        started = cleanup.enter_context(Cluster(tmp_path / f"cluster-{next(numbers)}", **variables))
        started.run("up", node_count)
        return started

    numbers = itertools.count()
    with contextlib.ExitStack() as cleanup:
        yield start
