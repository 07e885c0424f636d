"""An account that searches, and the administrator's commands."""

import json
import os
import subprocess
import urllib.parse
import uuid

from harness.cluster import User, cluster
from harness.machine import CAIRN
from harness.waiting import eventually


def admin(*words):
    """Runs `cairn admin` and returns its JSON, also if the command reports a problem."""
    run = cluster.attempt(*words, "--json")
    assert run.stdout, run.stderr
    return json.loads(run.stdout)


def names(answer):
    return [result["name"] for result in answer["results"]]


class Searcher(User):
    def __init__(self, name=None, **variables):
        super().__init__(name or f"user-{uuid.uuid4().hex[:8]}", **variables)

    def search(self, text, node=1, **parameters):
        """Sends one request, whatever the state of the indexes."""
        return self.api("GET", "search?" + urllib.parse.urlencode({"q": text, **parameters}), node=node)

    def find(self, text, count=1, **options):
        """Repeats a search until a complete answer has this many results, each with its snippet."""
        def look():
            answer = self.search(text, **options)
            is_whole = not answer["pending"] and not answer["partial"] and len(answer["results"]) == count
            return is_whole and all(hit["snippet"] is not None for hit in answer["results"] if hit["score"] is not None) and answer

        return eventually(look)

    def share(self, item, user, permission="read"):
        return self.api("POST", "shares", {"resource_id": item, "share_with": [user.name], "permission": permission})

    def run(self, *words):
        """Runs a command of `cairn` with this account, and returns its output."""
        run = subprocess.run([CAIRN, *words], env=os.environ | self.login, capture_output=True, text=True)
        assert run.returncode == 0, run.stderr
        return run.stdout
