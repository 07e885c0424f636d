"""Times programs, and prints results beside their targets."""

import os
import time

from systems import running

LINE = "{:<46} {:>10} {:>20} {:>7} {:>8}  {}"
missed, reported = [], []


def show(value, unit):
    if unit == "B":
        return f"{value / 1e6:,.1f} MB" if value >= 1e5 else f"{value / 1e3:.1f} kB"
    return f"{value:.3g} s" if unit == "s" else f"{value:g}"


def report(title, unit, ours, target, peer=None, theirs=None):
    """`target` is the highest ratio to the peer, or without a peer the highest value."""
    is_met = ours <= target * (theirs if peer else 1)
    missed.extend([] if is_met else [title])
    comparison = (f"{peer} {show(theirs, unit)}", f"{ours / theirs:.2f}", f"{target}×") if peer else (
        "", "", show(target, unit))
    reported.append([title, show(ours, unit), *comparison, "met" if is_met else "MISSED"])
    print(LINE.format(*reported[-1]), flush=True)


def note(text):
    print(f"    {text}", flush=True)


def timed(*words, **options):
    """Runs a program, and returns its seconds, its CPU seconds and its peak of resident bytes."""
    start = time.monotonic()
    with running(*words, **options) as process:
        _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, words
    return time.monotonic() - start, usage.ru_utime + usage.ru_stime, usage.ru_maxrss * 1024


def markdown(lines):
    head, *body = ("| " + " | ".join(line) + " |" for line in lines)
    return "\n".join([head, "|---|" + "---:|" * (len(lines[0]) - 1), *body])


def write_part(path, program, paragraphs):
    """Replaces the part of a document that is marked as written by the program."""
    begin, end = f"<!-- Written by {program} --publish. -->\n", "<!-- End of the written part. -->\n"
    before, rest = path.read_text().split(begin)
    path.write_text(before + begin + "\n" + "\n\n".join(paragraphs) + "\n\n" + end + rest.split(end, 1)[1])
