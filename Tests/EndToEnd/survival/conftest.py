import pytest

from survival.servers import Server


@pytest.fixture
def server(start_cluster, tmp_path):
    """A cluster of one node."""
    return Server(start_cluster(), tmp_path / "home")
