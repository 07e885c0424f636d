"""Rules for the page's sources."""

import json
import os
import re
import subprocess
import sys
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

from harness.machine import ROOT

pytestmark = pytest.mark.smoke

FOLDER = Path(ROOT, "Sources/Protocols/Web/Page").resolve()
SOURCES = {path: path.read_text() for path in sorted(FOLDER.rglob("*")) if path.is_file()}
TESTS = Path(__file__).parent
SCRIPTS = [path for path in SOURCES if path.suffix == ".js"] + [TESTS / "units.js"]
# Deno doesn't know these globals.
BROWSER_GLOBALS = set("""
    CSS ClipboardItem Element HTMLElement Highlight IntersectionObserver NodeFilter Notification ResizeObserver clients
    customElements document getSelection history indexedDB innerHeight innerWidth matchMedia
    registration requestAnimationFrame skipWaiting visualViewport""".split())
IMPORT = re.compile(r'from "(\.\.?/[\w./-]+\.js)";$', re.MULTILINE)


def test_imports_have_no_cycles():
    imports = {path: [(path.parent / name).resolve() for name in IMPORT.findall(text)] for path, text in SOURCES.items()}
    TopologicalSorter(imports).prepare()


def test_no_text_becomes_markup_or_code():
    for name, text in SOURCES.items():
        assert not re.search(r"innerHTML|outerHTML|insertAdjacentHTML|document\.write|\beval\(|new Function", text), name


def test_every_icon_has_a_shape():
    shapes = re.findall(r'^    (\w+):\s+"M', SOURCES[FOLDER / "base/icon-shapes.js"], re.MULTILINE)
    for path, text in SOURCES.items():
        assert set(re.findall(r'\bicon(?:Button\(|\(|: )\s*"(\w+)"', text)) <= set(shapes), path


def deno(*arguments):
    command = [f"{sys.prefix}/bin/deno", *arguments, "--config", TESTS / "deno.json"]
    return subprocess.run(command, capture_output=True, text=True, env=os.environ | {"NO_COLOR": "1"})


@pytest.mark.parametrize("arguments", [
    ["fmt", "--check", *SCRIPTS], ["lint", *SCRIPTS], ["test", "--no-check", "--quiet", TESTS / "units.js"],
], ids=lambda arguments: arguments[0])
def test_deno_finds_no_problems(arguments):
    run = deno(*arguments)
    assert run.returncode == 0, run.stdout + run.stderr


def test_every_name_is_defined_or_imported():
    findings = json.loads(deno("lint", "--json", "--rules-include=no-undef", *SCRIPTS).stdout)["diagnostics"]
    undefined = {finding["message"].split()[0] for finding in findings if finding["code"] == "no-undef"}
    assert undefined - BROWSER_GLOBALS == set()


def test_the_server_knows_the_address_of_every_view():
    kinds = re.findall(r"^    (\w+): \{", SOURCES[FOLDER / "navigation/places.js"], re.MULTILINE)
    swift = Path(ROOT, "Sources/Server/Gateway/Web/WebPage.swift").read_text()
    views = re.findall(r'"(\w+)"', re.search(r"let views.*?= \[(.*?)\]", swift, re.DOTALL)[1])
    assert sorted(kinds) == sorted([*views, "folder"])
