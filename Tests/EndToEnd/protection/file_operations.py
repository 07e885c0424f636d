"""file_operations.py SEED COUNT FIRST SECOND makes the same random calls in two folders, and compares the results."""

import errno
import os
import random
import stat
import sys

CHUNK = 32 << 10
# An encrypted name is shortened from 147 bytes on.
NAMES = ["a", "b", "c.txt", "ä ö", "s" * 146, "l" * 147, "m" * 255]


def contents(top):
    """Maps each path below a folder to what programs see of it."""
    found = {}
    for parent, folders, files in os.walk(top, onerror=sys.exit):
        for name in folders + files:
            path = os.path.join(parent, name)
            status = os.lstat(path)
            if stat.S_ISLNK(status.st_mode):
                value = status.st_size, os.readlink(path)
            elif stat.S_ISREG(status.st_mode):
                with open(path, "rb") as file:
                    value = status.st_mode, status.st_size, file.read()
            else:
                value = status.st_mode
            found[os.path.relpath(path, top)] = value
    return found


def choose_call(dice, model):
    """Returns a description and a function, which works in the current folder."""
    tree = [os.path.relpath(os.path.join(parent, name), model)
            for parent, folders, files in os.walk(model) for name in folders + files]
    tree.sort()
    folders = ["."] + [path for path in tree if os.path.isdir(f"{model}/{path}") and path.count("/") < 3]

    def place():
        return os.path.join(dice.choice(folders), dice.choice(NAMES))

    def size():
        return max(0, dice.randrange(5) * CHUNK + dice.choice([-1, 0, 1, dice.randrange(CHUNK)]))

    old, new, offset = dice.choice(tree or ["a"]), place(), size()
    data = dice.randbytes(dice.choice([1, 100, size()]))

    def opened(path, flags, body):
        def call():
            file = os.open(path, flags | os.O_NOFOLLOW, 0o644)
            try:
                return body(file)
            finally:
                os.close(file)
        return call

    def edit(file):
        os.pwrite(file, data, offset)
        os.ftruncate(file, offset + len(data) // 2)
        os.fsync(file)
        return os.pwrite(file, data, offset // 2), os.fstat(file).st_size

    def read(file):
        os.posix_fadvise(file, 0, 0, os.POSIX_FADV_DONTNEED)
        return os.pread(file, len(data), offset)

    def use_removed(file):
        os.unlink(old)
        return edit(file), read(file)

    def set_time():
        os.utime(old, ns=(0, offset * 10**12 + 7), follow_symlinks=False)
        return os.lstat(old).st_mtime_ns

    calls = {
        "create": opened(new, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, lambda file: os.write(file, data)),
        "create new": opened(new, os.O_RDWR | os.O_CREAT | os.O_EXCL, edit),
        "write": opened(old, os.O_WRONLY, lambda file: os.pwrite(file, data, offset)),
        "append": opened(old, os.O_WRONLY | os.O_APPEND, lambda file: os.write(file, data)),
        "edit": opened(old, os.O_RDWR, edit),
        "read": opened(old, os.O_RDONLY, read),
        "use removed": opened(old, os.O_RDWR, use_removed),
        "truncate": lambda: os.truncate(old, offset),
        "chmod": lambda: os.chmod(old, 0o700 | offset & 0o55),
        "set time": set_time,
        "mkdir": lambda: os.mkdir(new),
        "symlink": lambda: os.symlink(f"missing-{offset}", new),
        "rename": lambda: os.rename(old, new),
        "rmdir": lambda: os.rmdir(old),
        "unlink": lambda: os.unlink(old),
    }
    name = dice.choice([*calls, "create", "rename", "rename", "mkdir"])
    return f"{name}: {old} {new} {offset} {len(data)}", calls[name]


def outcome(call, folder):
    os.chdir(folder)
    try:
        return call()
    except OSError as error:
        return errno.errorcode[errno.ENOTEMPTY if error.errno == errno.EEXIST else error.errno]


def main(seed, count, *folders):
    dice, folders = random.Random(int(seed)), [os.path.abspath(folder) for folder in folders]
    for step in range(int(count)):
        description, call = choose_call(dice, folders[0])
        expected, actual = (outcome(call, folder) for folder in folders)
        assert expected == actual, f"step {step}, {description}: {str(expected)[:80]} != {str(actual)[:80]}"
    expected, actual = map(contents, folders)
    assert expected == actual, [path for path in expected.keys() | actual.keys() if expected.get(path) != actual.get(path)]


if __name__ == "__main__":
    main(*sys.argv[1:])
