"""The fixtures of the search tests. Each test has accounts of its own."""

import pytest

from search.searcher import Searcher


@pytest.fixture
def anna():
    return Searcher()


@pytest.fixture
def ben():
    return Searcher()
