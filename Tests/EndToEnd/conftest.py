"""Clusters for tests that start their own nodes."""

import pytest

from local_cluster import PORT, User, cluster


class Cluster:
    """A cluster of `cluster/local` in a folder of its own. Its ports follow PORT + `offset`."""

    def __init__(self, folder, offset, **variables):
        self.folder = folder
        self.variables = {"LOCAL_FOLDER": str(folder), "LOCAL_PORT": str(PORT + offset), **variables}

    def run(self, *words):
        return cluster(*map(str, words), **self.variables)

    def admin(self, *words):
        return self.run("cairn", "admin", *words)

    def user(self, name):
        return User(name, **self.variables)

    def data(self, node):
        return self.folder / str(node) / "data"


@pytest.fixture
def start_cluster(tmp_path):
    """Starts a cluster, which is destroyed after the test. A test can start a second if the first has up to four nodes."""
    clusters = []

    def start(node_count=1, **variables):
        clusters.append(Cluster(tmp_path / f"cluster-{len(clusters)}", 50 * len(clusters), **variables))
        clusters[-1].run("up", node_count)
        return clusters[-1]

    yield start
    for started in clusters:
        started.run("destroy")
