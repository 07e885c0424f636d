"""Helpers for tests that compare the speed of downloads. SCALE=64 gives files of 2 GiB, and checks the budgets."""

import hashlib
import json
import os
import statistics
import subprocess

SCALE = int(os.environ.get("SCALE", 1))


def check_budget(name, ratio, least):
    print(f"{name}: {ratio:.2f} (budget {least})")
    assert SCALE == 1 or ratio >= least


class RandomFile:
    """An uploaded file. `address` gives a node's host and port."""

    def __init__(self, user, address, folder, node=1, mebibytes=32 * SCALE):
        self.user, self.address, self.path = user, address, folder / os.urandom(4).hex()
        with open(self.path, "wb") as file:
            for _ in range(mebibytes):
                file.write(os.urandom(1 << 20))
            file.write(os.urandom(700_001))
        self.size = self.path.stat().st_size
        answer = subprocess.check_output(self.curl(node, f"folders/root/files/{self.path.name}", "-T", self.path))
        self.id = json.loads(answer)["file_id"]

    def curl(self, node, path, *flags):
        return ["curl", "-ksSf", "-H", f"Authorization: Bearer {self.user.token}", *flags,
                f"https://{self.address(node)}/api/v1/{path}"]

    def download(self, node, *flags):
        return self.curl(node, f"files/{self.id}/download", *flags)

    def check(self, node):
        with subprocess.Popen(self.download(node), stdout=subprocess.PIPE) as curl, open(self.path, "rb") as file:
            assert hashlib.file_digest(curl.stdout, "sha256").digest() == hashlib.file_digest(file, "sha256").digest()

    def check_ranges(self, node):
        with open(self.path, "rb") as file:
            for start, count in (0, 1), ((1 << 20) - 7, 100), (3_000_000, 2_500_000), (self.size - 5, 5):
                file.seek(start)
                assert subprocess.check_output(self.download(node, "-r", f"{start}-{start + count - 1}")) == file.read(count)

    def speed(self, node):
        command = self.download(node, "-o", os.devnull, "-w", "%{speed_download}")
        speed = statistics.median(float(subprocess.check_output(command)) for _ in range(5))
        print(f"node {node}: {speed / 1e6:.0f} MB/s")
        return speed
