"""Tests wait for conditions, not for seconds."""

import subprocess
import time

# No test depends on this limit. It ends a test that hangs, also on a busy machine.
SECONDS_MAX = 300


def eventually(condition, seconds=SECONDS_MAX, pause_max=1, ignoring=()):
    """Returns the first true result of a function. The exceptions in `ignoring` count as false."""
    start, cause = time.monotonic(), None
    while True:
        try:
            if result := condition():
                return result
        except ignoring as error:
            cause = error
        waited = time.monotonic() - start
        if waited > seconds:
            raise AssertionError(f"the condition isn't met after {seconds} s") from cause
        time.sleep(min(0.03 + waited / 5, pause_max))


def until_done(action):
    """Repeats an action until it succeeds, and returns its result."""
    return eventually(lambda: [action()], ignoring=(AssertionError, OSError, subprocess.CalledProcessError))[0]
