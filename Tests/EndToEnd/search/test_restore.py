"""Texts and jobs come back from a backup, and a text that is lost is extracted again."""

import contextlib
import json
import os
import re
import signal
from pathlib import Path

import pytest

from harness.documents import docx, outcome, pdf, put
from harness.machine import needs
from harness.waiting import SECONDS_MAX, eventually
from search.searcher import Searcher, names

# The text is too long for a row, so it gets a chunk. The document is compressed, and doesn't have these bytes.
MARK = b"walrus and narwhal"
LONG = docx(f"<w:p><w:t>{MARK.decode()} {' '.join(f'word{number}' for number in range(5000))}</w:t></w:p>")
LEASE_SECONDS = 300
# A node runs this many jobs of a kind at a time.
CONCURRENCY = max(1, os.cpu_count() // 2)


@pytest.fixture
def small(start_cluster):
    return start_cluster()


@pytest.fixture
def anna(small):
    return Searcher("anna", **small.variables)


def files_with_text(folder):
    return [path for path in Path(folder).rglob("*") if path.is_file() and MARK in path.read_bytes()]


def damage_text(volume):
    """The node may have compressed the text's record, so this finds it by the sizes in its header."""
    with open(volume, "r+b") as opened:
        headers = re.finditer(rb"cairnchk\x01\0\0\0(.{4}).{8}(.{4})", opened.read(), re.S)
        starts = [header.start() for header in headers
                  if max(int.from_bytes(size, "little") for size in header.groups()) > len(LONG)]
        assert starts
        for start in starts:
            opened.seek(start + 100)
            opened.write(b"rot")


def finished_job_count(small):
    return sum(map(int, re.findall(r'^cairn_job_attempts_total{.*"text".*"done".*} (\d+)', small.metrics(), re.M)))


def text_jobs(small):
    """The numbers of running, waiting and dead jobs."""
    kinds = json.loads(small.admin("job", "status", "--json"))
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


@needs("bwrap")
@pytest.mark.parametrize("is_text_lost", [False, True])
def test_a_text_is_found_after_a_restore(small, anna, tmp_path, is_text_lost):
    put(anna, "long.docx", LONG)
    anna.find("narwhal")
    small.back_up(tmp_path / "backups")
    put(anna, "later.txt", b"narwhal")
    anna.find("narwhal", 2)
    [chunk] = files_with_text(tmp_path / "backups")
    if is_text_lost:
        chunk.unlink()
    small.restore(tmp_path / "backups")
    anna = Searcher("anna", **small.variables)
    assert names(anna.find("narwhal")) == ["long.docx"]
    eventually(lambda: finished_job_count(small) == int(is_text_lost))
    small.back_up(tmp_path / "next")
    assert files_with_text(tmp_path / "next")


@needs("bwrap")
def test_a_damaged_text_is_extracted_again_and_delays_no_other(small, anna):
    file = put(anna, "long.docx", LONG)
    anna.find("narwhal")
    small.run("down")
    damage_text(small.folder / "1/data/chunks/volumes/00000001.volume")
    small.run("up", 1)
    put(anna, "later.txt", b"narwhal")
    small.admin("search", "rebuild")
    eventually(lambda: finished_job_count(small) == 1)
    assert sorted(names(anna.find("narwhal", 2))) == ["later.txt", "long.docx"]
    assert outcome(anna, file) == {"state": "searchable"}


@needs("bwrap", "pdftotext")
def test_leased_and_waiting_jobs_run_after_a_restore(small, anna, tmp_path):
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
        put(anna, f"leased-{number}.pdf", slow)
        eventually(lambda: freeze_extractions() > number)
    put(anna, "waiting.docx", LONG)
    small.back_up(tmp_path / "backups")
    assert text_jobs(small) == [CONCURRENCY, 1, 0]
    small.restore(tmp_path / "backups")
    anna = Searcher("anna", **small.variables)
    eventually(lambda: "waiting.docx" in names(anna.search("narwhal")))
    # The lease of the old cluster has to lapse first.
    eventually(lambda: finished_job_count(small) == CONCURRENCY + 1, LEASE_SECONDS + SECONDS_MAX)
    anna.find("narwhal", CONCURRENCY + 1)
    assert text_jobs(small) == [0, 0, 0]
