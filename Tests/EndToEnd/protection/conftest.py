"""Each test starts the nodes that it needs."""

from clusters import start_cluster  # noqa: F401
