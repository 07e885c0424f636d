"""Checks the documents.

1. Relative links, their anchors, and source paths in backticks must exist.
2. The `$ ` lines of each console block after `<!-- tested -->` must succeed. The commands of one
   document share a shell, and all documents share a new single-node cluster. An HTTP error fails a
   command, unless the document shows curl's message for that status as its output.
3. So must those of each block after `<!-- tested in the checkout -->`. Such a block runs by itself in
   the repository's root, where `cluster/local` gets a new folder and free ports.
4. Each `cairn` command in a document or in a message of the program must exist.
5. The reference of the settings must be current. `UPDATE_REFERENCE=1` rewrites it.
"""

import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile

import pytest

from harness.cluster import Cluster
from harness.machine import CAIRN, ROOT, free_port, needs
from harness.waiting import eventually

DOCUMENTS = [
    path
    for pattern in ["*.md", "docs/**/*.md", "Simulation/README.md"]
    for path in sorted(ROOT.glob(pattern))
]
TESTED = [str(path.relative_to(ROOT)) for path in DOCUMENTS if "<!-- tested -->\n" in path.read_text()]
PASSWORD = "a password for the documents"

pytestmark = [pytest.mark.smoke, needs("curl", "jq")]


def anchors(path):
    headings = re.findall(r"^#+ (.*)", path.read_text(), re.M)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken_references(document):
    text = document.read_text()
    for link in re.findall(r"\]\((?!https?:)([^)]+)\)", text):
        name, _, anchor = link.partition("#")
        target = document.parent / name if name else document
        if not target.exists() or anchor and anchor not in anchors(target):
            yield link
    for path in re.findall(r"`((?:Sources|Tests|Simulation|cluster|docs)/[\w/+.-]*)[` ]", text):
        if not (ROOT / path).exists():
            yield path


def blocks(name, label):
    return re.findall(rf"<!-- {label} -->\n```console\n(.*?)^```", (ROOT / name).read_text(), re.S | re.M)


def commands(blocks):
    """Yields each command with the output that the document shows for it."""
    for block in blocks:
        for step in re.split(r"^\$ ", block, flags=re.M)[1:]:
            yield re.fullmatch(r"((?:[^\n]*\\\n)*[^\n]*)\n(.*)", step, re.S).groups()


def run_commands(blocks, folder, environment):
    steps = list(commands(blocks))
    assert steps
    script = ["set -o pipefail"]
    for command, shown in steps:
        error = re.search(r"curl: \(22\).*", shown)
        check = f"grep -qF {shlex.quote(error[0])} ~/output" if error else "[ $? = 0 ]"
        report = shlex.quote(f"This command did not do what the document says:\n$ {command}")
        script += [f"{{ {command}\n}} > ~/output 2>&1"]
        script += [f"{check} || {{ printf '%s\\n' {report}; cat ~/output; exit 1; }}"]
    result = subprocess.run(["bash", "-c", "\n".join(script)], cwd=folder, env=environment, stdin=subprocess.DEVNULL)
    assert result.returncode == 0


@pytest.fixture
def environment(tmp_path):
    (tmp_path / "bin").mkdir()
    (tmp_path / "bin/cairn").symlink_to(CAIRN)
    (tmp_path / ".curlrc").write_text("fail-with-body\n")
    return {"HOME": str(tmp_path), "PATH": f"{tmp_path}/bin:{ROOT}/.build/release:{os.environ['PATH']}", "LANG": "C.UTF-8"}


@pytest.fixture
def server(tmp_path, environment):
    """Yields the setup link, the URL and the fingerprint that a new server prints."""
    def setup():
        assert process.poll() is None
        return re.search(r"((https://\S+)/welcome#\S+).*--fingerprint (\S+)\n", log.read_text(), re.S)

    flags = [f"--{kind}-listen=127.0.0.1:{free_port()}" for kind in ("client", "node", "admin", "storage")]
    words, log = [CAIRN, "server", "--data", tmp_path / "cairn-data", *flags], tmp_path / "server.log"
    with log.open("w") as output, subprocess.Popen(words, env=environment, stdout=output, stderr=output) as process:
        try:
            yield eventually(setup).groups()
        finally:
            process.kill()


def test_links_and_paths_exist():
    broken = [f"{path.relative_to(ROOT)}: {name}" for path in DOCUMENTS for name in broken_references(path)]
    assert not broken, "\n".join(broken)


def test_the_index_lists_every_page():
    index = ROOT / "docs/README.md"
    assert not [path for path in ROOT.glob("docs/*/*.md") if f"]({path.relative_to(index.parent)})" not in index.read_text()]


@needs("mkdocs")
def test_the_site_has_the_generated_reference(tmp_path):
    subprocess.run([ROOT / "docs/build", CAIRN, tmp_path], check=True)
    for page, entry in ("commands", "--accept-less"), ("metrics", "cairn_api_requests_total"), ("operations", "files/batch"):
        assert entry in (tmp_path / f"docs/reference/{page}.html").read_text()


def test_mentioned_commands_exist(tmp_path):
    subprocess.run([CAIRN, "manual", tmp_path], check=True)
    pages = {page.stem: page.read_text() for page in tmp_path.glob("*.1")}
    sources = [path for path in (ROOT / "Sources").rglob("*") if path.suffix in (".swift", ".js")]
    unknown = []
    for path in DOCUMENTS + sources:
        # The info of a key derivation only looks like a command.
        for words in re.findall(r"(?:(?<!info is )`|^ *\$ )cairn((?: [a-z][a-z-]*)+)(?=[ `\n])", path.read_text(), re.M):
            command = "cairn"
            for word in words.split():
                if f"{command}-{word}" not in pages:
                    if word != "help" and re.search(r"SYNOPSIS\n\.B [^[\n]* COMMAND", pages[command]):
                        unknown.append(f"{path.relative_to(ROOT)}: cairn{words}")
                    break
                command += f"-{word}"
    assert not unknown, "\n".join(unknown)


def test_the_containers_commands_have_their_flags_and_ask_nothing():
    script = (ROOT / "cluster/container/entrypoint").read_text()
    calls = re.findall(r"(?:\bremote|cairn(?= admin))((?: [a-z][a-z-]*)+)([^|;)`\n]*)", script)
    assert len(calls) > 10
    for words, rest in calls:
        known = set(re.findall(r"--[a-z-]+", subprocess.check_output([CAIRN, *words.split(), "--help"], text=True)))
        assert known & {"--yes"} <= set(re.findall(r"--[a-z-]+", rest)) <= known, words


def test_the_reference_lists_all_settings(single_node):
    reference = ROOT / "docs/reference/settings.md"
    rows = [
        f"| `{setting['name']}` | {setting['default'] and '`' + setting['default'] + '`'} | {setting['summary']} |\n"
        for setting in json.loads(single_node.admin("settings", "list", "--json"))]
    text = "".join([*reference.read_text().partition("|---|---|---|\n")[:2], *rows])
    if os.environ.get("UPDATE_REFERENCE"):
        reference.write_text(text)
    assert reference.read_text() == text


def test_the_examples_work_with_a_new_server(server, environment, tmp_path):
    link, url, fingerprint = server
    subprocess.run(
        [CAIRN, "login", link, "--fingerprint", fingerprint, "--new-password", PASSWORD],
        env=environment, stdin=subprocess.DEVNULL, check=True)
    for name in TESTED:
        print(name)
        folder = tempfile.mkdtemp(dir=tmp_path)
        shutil.copy(ROOT / "README.md", folder)
        run_commands(blocks(name, "tested"), folder, environment | {"URL": url, "PASSWORD": PASSWORD})


@pytest.mark.parametrize("block", [
    pytest.param(block, id=f"{name}-{number}")
    for name in TESTED for number, block in enumerate(blocks(name, "tested in the checkout"), 1)])
def test_an_example_works_in_the_checkout(block, environment, tmp_path):
    with Cluster(tmp_path / "cluster", CAIRN=CAIRN) as cluster:
        run_commands([block], ROOT, environment | cluster.variables)
