"""Finds mutants, draws a sample that compiles, and puts it into the code behind switches."""

import difflib
import re
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from pathlib import Path

from package import attempt, die, digest, output

HERE = Path(__file__).resolve().parent
# These files hold a checker and the text of errors.
LEFT_OUT = re.compile(r"/ConsistencyChecker[^/]*$|Error\+Text\.swift$")
QUESTION = re.compile(rb'\bisMutant\(\s*"([\w-]+)"\s*\)')


@dataclass(eq=False)
class Mutant:
    """A mechanical mutant. Its name stays the same while other code in its file changes."""

    name: str
    path: str
    change: str
    # The lines of the change and of its declaration, in the patched file.
    lines: range
    declaration: range
    # The line in the file without patches.
    line: int
    # An outer mutant has a lower number than the mutants inside it.
    number: int
    # Each edit is (start, end, text), in bytes.
    edits: list = field(repr=False)


def switch(name):
    return "is_" + name.replace("-", "_")


def site_finder(package):
    """Compiles Sites.swift against the SwiftSyntax that comes with the compiler."""
    source, host = HERE / "Sites.swift", package.host
    program = package.cache / f"sites-{digest(package.version, source.read_bytes())}"
    if not program.exists():
        flags = ["-I", host, "-L", host, "-Xlinker", "-rpath", "-Xlinker", host]
        output(["swiftc", "-swift-version", "5", *flags, source, "-o", program])
    return program


def unpatched_lines(original, patched):
    """Maps each line that no patch has changed to its number in the original."""
    if original == patched:
        return {line: line for line in range(1, original.count(b"\n") + 2)}
    matcher = difflib.SequenceMatcher(None, original.split(b"\n"), patched.split(b"\n"), False)
    blocks = matcher.get_matching_blocks()
    return {new + step: old + step for old, new, size in blocks for step in range(1, size + 1)}


def find(package, module, originals):
    """Lists all mechanical mutants of a module, except those in lines that a patch has changed."""

    def span(text):
        first, last = map(int, text.split())
        return range(first, last + 1)

    paths = [path for path in package.sources(module) if not LEFT_OUT.search(path)]
    unpatched = {
        path: unpatched_lines(originals.get(path, b""), (package.folder / path).read_bytes())
        for path in paths
    }
    seen = Counter()
    found = []
    for site in output([site_finder(package), *paths], package.folder).splitlines():
        path, lines, declaration, change, *edits = site.split("\t")
        lines = span(lines)
        seen[path, change] += 1
        if any(line not in unpatched[path] for line in lines):
            continue
        name = f"{module}-{digest(path, change, seen[path, change])[:8]}"
        edits = [edit.split(" ", 2) for edit in edits]
        edits = [(int(start), int(end), text) for start, end, text in edits]
        line = unpatched[path][lines[0]]
        found.append(Mutant(name, path, change, lines, span(declaration), line, len(found), edits))
    return found


def insert(mutants, data):
    """Applies the mutants' edits to one file."""
    edits = []
    for mutant in mutants:
        for place, (start, end, text) in enumerate(mutant.edits):
            # At one position, brackets close from the inside, and then open from the outside.
            if start < end:
                order = (2, 0)
            elif place == len(mutant.edits) - 1:
                order = (0, -mutant.number)
            else:
                order = (1, mutant.number)
            text = text.replace("SWITCH", f"MutantSwitch.{switch(mutant.name)}")
            edits.append((start, order, end, text.encode()))
    for start, _, end, text in sorted(edits, reverse=True):
        data = data[:start] + text + data[end:]
    return data


def blame(errors, mutants):
    """Picks the mutants that are nearest to the places in the compiler's errors or crash report."""
    places = re.findall(r"([^\s\"']+\.swift):(\d+):\d+: (?:fatal )?error", errors)
    for line in re.findall(r"^\d+\.\s+While .*(?:\n for .*)?", errors, re.M):
        places += re.findall(r"([^\s\"'\[]+\.swift):(\d+):\d+", line)
    blamed = set()
    for path, line in places:
        in_file = [mutant for mutant in mutants if f"/{path}".endswith(f"/{mutant.path}")]
        near = [mutant for mutant in in_file if int(line) in mutant.declaration]
        # An error in another line is usually about a variable whose assignment was dropped.
        blamed.update(
            [mutant for mutant in near if int(line) in mutant.lines]
            or [mutant for mutant in near if re.match(r"drops `[\w.]+ = ", mutant.change)]
            or near
        )
    return blamed


def apply_patches(folder, tree):
    """Applies the folder's patches. Returns the names that they ask for, and the patched paths."""
    names, paths = set(), set()
    for patch in sorted(folder.glob("*.patch")):
        command = ["patch", "-p1", "-s", "-f", "--no-backup-if-mismatch", "-i", patch.resolve()]
        if errors := attempt(command, tree):
            die(f"{patch} doesn't apply:\n{errors}")
        if not (asked := QUESTION.findall(patch.read_bytes())):
            die(f'{patch} never asks isMutant("NAME"), so it would change every run')
        names.update(name.decode() for name in asked)
        paths.update(re.findall(r"^\+\+\+ [^/\s]+/(\S+)", patch.read_text(), re.M))
    return sorted(names), paths


class Sample:
    """The mutants of one module: the first that compile in a seed's order, and those of patches."""

    def __init__(self, package, module, candidates, count, seed):
        self.package = package
        self.module = module
        self.count = count
        self.candidates = sorted(candidates, key=lambda mutant: digest(seed, mutant.name))
        self.dropped_count = 0

    @property
    def mutants(self):
        return self.candidates[: self.count]

    def drop(self, errors):
        """Replaces the mutants that caused the errors. Returns whether there were any."""
        blamed = blame(errors, self.mutants)
        self.candidates = [mutant for mutant in self.candidates if mutant not in blamed]
        self.dropped_count += len(blamed)
        return bool(blamed)

    def files(self):
        """The module's files that have switches, and the file that defines the switches."""
        by_path = defaultdict(list)
        for mutant in self.mutants:
            by_path[mutant.path].append(mutant)
        names = {mutant.name for mutant in self.mutants}
        files = {}
        for path in self.package.sources(self.module):
            data = (self.package.folder / path).read_bytes()
            if path in by_path or QUESTION.search(data):
                data = insert(by_path[path], data)
                names.update(name.decode() for name in QUESTION.findall(data))
                files[path] = QUESTION.sub(self.answer, data)
        constants = [f'    static let {switch(name)} = isOn("{name}")\n' for name in sorted(names)]
        text = (HERE / "MutantSwitch.swift").read_text()
        text += f"\nextension MutantSwitch {{\n{''.join(constants)}}}\n"
        files[f"{self.package.path(self.module)}/MutantSwitch.swift"] = text.encode()
        return files

    @staticmethod
    def answer(question):
        line_breaks = b"\n" * question[0].count(b"\n")
        return f"MutantSwitch.{switch(question[1].decode())}".encode() + line_breaks

    def check(self):
        """Replaces mutants until the module compiles."""
        while errors := self.package.check(self.module, self.files()):
            if not self.drop(errors):
                die(f"{self.module} has an error that no mechanical mutant caused:\n{errors}")
