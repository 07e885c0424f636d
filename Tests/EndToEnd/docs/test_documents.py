#!/usr/bin/env python3
"""Checks the documents. CAIRN is the program to test.

1. Relative links, their anchors, and source paths in backticks must exist.
2. The `$ ` lines of each console block after `<!-- tested -->` must succeed. The commands of one
   document share a shell, and all documents share a new single-node cluster. An HTTP error fails a
   command, unless the document shows curl's message for that status as its output.
"""

import os
import re
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCUMENTS = [
    path
    for pattern in ["*.md", "docs/*.md", "cluster/README.md", "Simulation/README.md"]
    for path in sorted(ROOT.glob(pattern))
]
TESTED = ["README.md", "docs/user-guide.md", "docs/api.md"]
PASSWORD = "a password for the documents"
TIMEOUT_SECONDS = 120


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


def commands(document):
    """Yields each tested command with the output that the document shows for it."""
    blocks = re.findall(r"<!-- tested -->\n```console\n(.*?)^```", document.read_text(), re.S | re.M)
    for block in blocks:
        for step in re.split(r"^\$ ", block, flags=re.M)[1:]:
            yield re.fullmatch(r"((?:[^\n]*\\\n)*[^\n]*)\n(.*)", step, re.S).groups()


def run_commands(name, home, environment):
    """Returns whether all commands of the document succeed."""
    steps = list(commands(ROOT / name))
    if not steps:
        sys.exit(f"{name} has no tested commands")
    script = ["set -o pipefail"]
    for command, shown in steps:
        error = re.search(r"curl: \(22\).*", shown)
        check = f"grep -qF {shlex.quote(error[0])} ~/output" if error else "[ $? = 0 ]"
        report = shlex.quote(f"{name}: this command did not do what the document says:\n$ {command}")
        script += [f"{{ {command}\n}} > ~/output 2>&1"]
        script += [f"{check} || {{ printf '%s\\n' {report}; cat ~/output; exit 1; }}"]
    folder = Path(tempfile.mkdtemp(dir=home))
    (folder / "README.md").write_text((ROOT / "README.md").read_text())
    result = subprocess.run(
        ["bash", "-c", "\n".join(script)],
        cwd=folder, env=environment, stdin=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS,
    )
    if result.returncode == 0:
        print(f"{name}: {len(steps)} commands passed", flush=True)
    return result.returncode == 0


def listen_flags():
    """Returns the flags for a node's four addresses, each with a free loopback port."""
    sockets = {kind: socket.create_server(("127.0.0.1", 0))
               for kind in ["client", "node", "admin", "storage"]}
    flags = [f"--{kind}-listen=127.0.0.1:{s.getsockname()[1]}" for kind, s in sockets.items()]
    for s in sockets.values():
        s.close()
    return flags


def wait_for_setup(server, log):
    """Returns the setup link, the server's URL and the fingerprint that the server prints."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while server.poll() is None and time.monotonic() < deadline:
        found = re.search(r"((https://\S+)/welcome#\S+).*--fingerprint (\S+)\n", log.read_text(), re.S)
        if found:
            return found.groups()
        time.sleep(0.1)
    sys.exit(f"The server printed no setup link:\n{log.read_text()}")


def run_documents(program, home):
    (home / "bin").mkdir()
    (home / "bin/cairn").symlink_to(program)
    (home / ".curlrc").write_text("fail-with-body\n")
    environment = {"HOME": str(home), "PATH": f"{home}/bin:{os.environ['PATH']}", "LANG": "C.UTF-8"}
    log = home / "server.log"
    with log.open("w") as output:
        server = subprocess.Popen(
            [program, "server", "--data", home / "cairn-data", *listen_flags()],
            env=environment, stdout=output, stderr=output,
        )
    try:
        link, url, fingerprint = wait_for_setup(server, log)
        subprocess.run(
            [program, "login", link, "--fingerprint", fingerprint, "--new-password", PASSWORD],
            env=environment, stdin=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS, check=True,
        )
        environment |= {"URL": url, "PASSWORD": PASSWORD}
        return all([run_commands(name, home, environment) for name in TESTED])
    finally:
        server.kill()
        server.wait()


def main():
    # An exception unwinds the stack, which stops the server and deletes its folder.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    broken = [(path, name) for path in DOCUMENTS for name in broken_references(path)]
    for path, name in broken:
        print(f"{path.relative_to(ROOT)}: {name} does not exist", flush=True)
    program = Path(os.environ.get("CAIRN", ROOT / ".build/release/cairn")).resolve()
    with tempfile.TemporaryDirectory(prefix="cairn-docs-") as home:
        passed = run_documents(program, Path(home))
    sys.exit(0 if passed and not broken else 1)


if __name__ == "__main__":
    main()
