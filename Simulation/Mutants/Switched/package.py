"""A copy of the Swift package, and two ways to compile it: a quick check and the real build."""

import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

BUILD_FLAGS = "-c release -debug-info-format none".split()
SWIFT = shlex.split(os.environ.get("SWIFT", "swift"))


def die(message):
    sys.exit(f"mutants: {message}")


def digest(*parts):
    data = b"\0".join(part if isinstance(part, bytes) else str(part).encode() for part in parts)
    return hashlib.sha256(data).hexdigest()[:16]


def attempt(command, folder=None):
    """Runs a command. Returns None if it succeeds, and otherwise all that it printed."""
    result = subprocess.run(
        command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace"
    )
    return re.sub(r"\x1b\[[0-9;]*m", "", result.stdout) if result.returncode else None


def output(command, folder=None):
    result = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    if result.returncode:
        die(f"{command[0]} failed:\n{result.stderr}")
    return result.stdout


def write(path, data):
    """Leaves an equal file untouched, so that the next build doesn't compile it again."""
    if not path.exists() or path.read_bytes() != data:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(data)


def mirror(files, folder):
    """Gives the folder these files and no others, apart from its build products."""
    for path, data in files.items():
        write(folder / path, data)
    for parent, folders, names in os.walk(folder):
        folders[:] = [name for name in folders if name != ".build"]
        for path in (Path(parent, name) for name in names):
            if str(path.relative_to(folder)) not in files:
                path.unlink()


class Package:
    """The package in `folder`. `cache` keeps the results of checks from one run to the next."""

    def __init__(self, folder, cache):
        self.folder = folder
        self.cache = cache
        self.interfaces = {}
        self.version = output(["swiftc", "-print-target-info"])
        # This folder holds the compiler's SwiftSyntax and the macros of the standard library.
        self.host = json.loads(self.version)["paths"]["runtimeResourcePath"] + "/host"
        manifest = cache / f"{digest((folder / 'Package.swift').read_bytes())}.json"
        if not manifest.exists():
            write(manifest, output(SWIFT + ["package", "dump-package"], folder).encode())
        self.targets = {each["name"]: each for each in json.loads(manifest.read_text())["targets"]}
        if "Schema" in self.targets:  # Only a build generates its code.
            output(SWIFT + ["build", "--target", "Schema"], folder)

    def path(self, module):
        return self.targets[module].get("path") or f"Sources/{module}"

    def module(self, path):
        return next((name for name in self.targets if path.startswith(self.path(name) + "/")), None)

    def folders(self, module):
        """The module's own folder, and those with its generated code."""
        generated = self.folder.glob(f".build/plugins/outputs/*/{module}/destination/*")
        return [self.folder / self.path(module), *generated]

    def sources(self, module, pattern="*.swift"):
        found = (path for folder in self.folders(module) for path in folder.rglob(pattern))
        return sorted(str(path.relative_to(self.folder)) for path in found)

    def dependencies(self, module):
        direct = [each["byName"][0] for each in self.targets[module]["dependencies"]]
        return sorted({name for each in direct for name in [each, *self.dependencies(each)]})

    def flags(self, module):
        """The frontend's flags. They name the dependencies' interfaces by their contents."""
        flags = ["-module-name", module, "-package-name", "mutants", "-parse-as-library", "-Onone"]
        flags += ["-module-cache-path", str(self.cache / "modules"), "-diagnostic-style", "llvm"]
        flags += ["-plugin-path", f"{self.host}/plugins", "-in-process-plugin-server-path"]
        flags += [f"{self.host}/libSwiftInProcPluginServer.so"]
        for setting in self.targets[module]["settings"]:
            ((kind, value),) = setting["kind"].items()
            flags += {
                "swiftLanguageMode": ["-swift-version", value.get("_0")],
                "enableUpcomingFeature": ["-enable-upcoming-feature", value.get("_0")],
                "enableExperimentalFeature": ["-enable-experimental-feature", value.get("_0")],
                "strictMemorySafety": ["-strict-memory-safety"],
                "treatAllWarnings": ["-warnings-as-errors"],
            }.get(kind, [])
        for name in self.dependencies(module):
            if name not in self.interfaces:
                make = self.swift_interface if self.sources(name) else self.c_interface
                self.interfaces[name] = make(name)
            flags += self.interfaces[name]
        return flags

    def digest(self, paths, *more):
        return digest(self.version, *more, *((self.folder / path).read_bytes() for path in paths))

    def c_interface(self, module):
        path = self.folder / self.path(module)
        module_map = path / "module.modulemap"
        if not module_map.exists():
            module_map = self.cache / module / "module.modulemap"
            write(module_map, f'module {module} {{ umbrella "{path}/include" export * }}'.encode())
        version = self.digest(self.sources(module, "*.h"))
        flags = [f"-fmodule-map-file={module_map}", *(f"-I{each}/include" for each in self.folders(module))]
        return ["-D", f"HEADERS_{version}"] + [word for flag in flags for word in ("-Xcc", flag)]

    def swift_interface(self, module):
        """Compiles only the declarations, which takes a moment."""
        flags, sources = self.flags(module), self.sources(module)
        folder = self.cache / f"{module}-{self.digest(sources, *flags)}"
        interface = folder / f"{module}.swiftmodule"
        if not interface.exists():
            folder.mkdir(exist_ok=True)
            flags += ["-emit-module", "-experimental-skip-non-inlinable-function-bodies"]
            if errors := self.frontend([*sources, *flags, "-o", interface]):
                die(f"{module} doesn't compile:\n{errors}")
        return ["-I", str(folder)]

    def frontend(self, arguments):
        return attempt(["swiftc", "-frontend", *arguments], self.folder)

    def check(self, module, changed):
        """Returns the errors that the module would have with these files, or None.

        The compiler stops before it optimises. Files that have passed once aren't checked again.
        """
        flags, sources = self.flags(module), self.sources(module)
        version = self.digest(sources, *flags)
        # The compiler reports these paths, which end with the path in the package.
        copies = {path: self.cache / "checked" / path for path in changed}
        marks = {path: self.cache / "passed" / digest(version, changed[path]) for path in changed}
        arguments = [path for path in sources if path not in changed]
        for path, data in changed.items():
            write(copies[path], data)
            if marks[path].exists():
                arguments += [copies[path]]
            else:
                arguments += ["-primary-file", copies[path], "-o", os.devnull]
        if "-primary-file" in arguments:
            if errors := self.frontend(["-emit-sib", *arguments, *flags]):
                return errors
        for mark in marks.values():
            write(mark, b"")
        return None


def build(folder):
    """Builds cairn-sim, optimised. Returns the errors, or None."""
    return attempt(SWIFT + ["build", *BUILD_FLAGS, "--product", "cairn-sim"], folder)
