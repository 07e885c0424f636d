"""Texts and jobs come back from a backup, and a text that is lost is extracted again."""

import contextlib
import json
import os
import re
import signal
import urllib.request
from pathlib import Path

import pytest

from documents import docx, needs, outcome, pdf, put
from local_cluster import PORT, SmallCluster
from searcher import SECONDS_MAX, Searcher, eventually, names

# The text is too long for a row, so it gets a chunk. The document is compressed, and doesn't have these bytes.
MARK = b"walrus and narwhal"
LONG = docx(f"<w:p><w:t>{MARK.decode()} {' '.join(f'word{number}' for number in range(5000))}</w:t></w:p>")
LEASE_SECONDS = 300
# A node runs this many jobs of a kind at a time.
CONCURRENCY = max(1, os.cpu_count() // 2)


@pytest.fixture
def small(tmp_path):
    small = SmallCluster(tmp_path, Searcher)
    try:
        small.start()
        yield small
    finally:
        small.run("destroy")


def files_with_text(folder):
    return [path for path in Path(folder).rglob("*") if path.is_file() and MARK in path.read_bytes()]


def finished_job_count():
    metrics = urllib.request.urlopen(f"http://127.0.0.1:{PORT + 44}/metrics").read().decode()
    return sum(map(int, re.findall(r'^cairn_job_attempts_total{.*"text".*"done".*} (\d+)', metrics, re.M)))


def text_jobs(small):
    """The numbers of running, waiting and dead jobs."""
    kinds = json.loads(small.run("cairn", "admin", "jobs", "--json"))
    return next(([kind[state] for state in ("running", "waiting", "dead")] for kind in kinds if kind["kind"] == "text"), [0, 0, 0])


def programs_below(ancestor):
    """Maps the descendants of a process to their names."""
    found, processes = {ancestor: None}, []
    for path in Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):
            processes.append(re.match(r"(\d+) \((.*)\) . (\d+)", path.read_text(), re.S).groups())
    while children := {number: name for number, name, parent in processes if parent in found and number not in found}:
        found |= children
    return found


@needs()
@pytest.mark.parametrize("is_text_lost", [False, True])
def test_a_text_is_found_after_a_restore(small, is_text_lost):
    put(small.user, "long.docx", LONG)
    small.user.find("narwhal")
    small.back_up()
    put(small.user, "later.txt", b"narwhal")
    small.user.find("narwhal", 2)
    [chunk] = files_with_text(small.backups)
    if is_text_lost:
        chunk.unlink()
    small.restore()
    assert names(small.user.find("narwhal")) == ["long.docx"]
    eventually(lambda: finished_job_count() == int(is_text_lost))
    small.run("cairn", "admin", "backup", "create", "--backups", small.backups + "-next", "--new")
    assert files_with_text(small.backups + "-next")


@needs()
def test_a_damaged_text_is_extracted_again_and_delays_no_other(small):
    file = put(small.user, "long.docx", LONG)
    small.user.find("narwhal")
    small.run("down")
    [volume] = files_with_text(small.folder / "1/data/chunks")
    with open(volume, "r+b") as opened:
        opened.seek(opened.read().index(MARK))
        opened.write(b"rot")
    small.start()
    put(small.user, "later.txt", b"narwhal")
    small.run("cairn", "admin", "search", "rebuild")
    eventually(lambda: finished_job_count() == 1)
    assert sorted(names(small.user.find("narwhal", 2))) == ["later.txt", "long.docx"]
    assert outcome(small.user, file) == {"state": "searchable"}


@needs("pdftotext")
def test_leased_and_waiting_jobs_run_after_a_restore(small):
    def freeze_extractions():
        programs = programs_below((small.folder / "1/pid").read_text().strip())
        processes = [int(number) for number, name in programs.items() if name == "pdftotext"]
        for process in processes:
            os.kill(process, signal.SIGSTOP)
        return len(processes)

    # This document takes seconds to read.
    forms = [f"/X{number + 1} Do ".encode() * 10 for number in range(6)] + [b"0 0 m 1 1 l S"]
    slow = pdf(b"/X0 Do BT /F 12 Tf 9 9 Td (A narwhal swims in the cold sea) Tj ET", forms=forms)
    for number in range(CONCURRENCY):
        put(small.user, f"leased-{number}.pdf", slow)
        eventually(lambda: freeze_extractions() > number)
    put(small.user, "waiting.docx", LONG)
    small.back_up()
    assert text_jobs(small) == [CONCURRENCY, 1, 0]
    small.restore()
    eventually(lambda: "waiting.docx" in names(small.user.search("narwhal")))
    # The lease of the old cluster has to lapse first.
    eventually(lambda: finished_job_count() == CONCURRENCY + 1, LEASE_SECONDS + SECONDS_MAX)
    small.user.find("narwhal", CONCURRENCY + 1)
    assert text_jobs(small) == [0, 0, 0]
