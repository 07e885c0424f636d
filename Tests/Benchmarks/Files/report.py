"""Turns results into tables, and compares them with the targets."""

from typing import NamedTuple

from rows import ROWS

UNITS = {"requests": "", "MB": " MB", "files": " files"}
# A large put is at the disk's limit if its three replicas reach this part of the speed of one plain write.
DISK_SHARE = 0.8


class Target(NamedTuple):
    title: str
    value: str
    limit: str
    is_met: bool

    @property
    def cells(self):
        return [self.title, self.value, self.limit, "met" if self.is_met else "MISSED"]


def number(value):
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def at_least(title, value, limit, unit="×"):
    return Target(title, f"{number(value)}{unit}", f"≥ {number(limit)}{unit}", value >= limit)


def at_most(title, value, limit, unit="×"):
    return Target(title, f"{number(value)}{unit}", f"≤ {number(limit)}{unit}", value <= limit)


def figures_of(results, system, row):
    """Returns None if the row wasn't measured, or has failed."""
    figures = results["systems"].get(system, {}).get("rows", {}).get(row)
    return figures if figures and "failure" not in figures else None


def row_targets(results, name, row):
    if not (ours := figures_of(results, "Cairn", name)):
        return
    if row.ratio and (theirs := figures_of(results, "SeaweedFS", name)):
        yield at_least(f"{row.title}: speed over SeaweedFS's", ours["rate"] / theirs["rate"], row.ratio)
    if theirs := figures_of(results, "Garage", name):
        yield at_least(f"{row.title}: speed over Garage's", ours["rate"] / theirs["rate"], 1)
    if row.cpu:
        yield at_most(f"{row.title}: CPU", ours["cpu"] * 1e6, row.cpu, " µs")
    if "thread_share" in ours and row.clients > 1:
        title = f"{row.title}: share of a node's busiest thread ({ours['thread']})"
        yield at_most(title, ours["thread_share"] * 100, 60, " %")
    if name == "putlarge":
        share = 3e6 * ours["rate"] / results["disk_rate"]
        yield at_least(f"{row.title}: three replicas over the disk's speed", share, DISK_SHARE)


def targets(results):
    for name, row in ROWS.items():
        yield from row_targets(results, name, row)
    cairn = results["systems"].get("Cairn", {})
    if cairn.get("rows"):
        yield at_most("peak memory of a node", cairn["process_peak"] / 1e6, 300, " MB")
    if "idle" in cairn:
        yield at_most("memory of an idle node", cairn["idle"]["memory"] / 1e6, 64, " MB")
        yield at_most("CPU of an idle node", cairn["idle"]["cpu"] * 100, 0.5, " %")
    if "idle_after" in cairn:
        title = f"the same after the work, when it has {cairn['idle_after']['memory'] / 1e6:.0f} MB"
        yield at_most(title, cairn["idle_after"]["cpu"] * 100, 0.5, " %")
    yield from targets_at_scale(results)


def targets_at_scale(results):
    if nodes := results.get("nodes"):
        three, nine = nodes["3"], nodes["9"]
        for action, few, many in ("puts", three, nine), ("gets", three.get("get"), nine.get("get")):
            if few and many:
                few, many = (count / (row["cpu"] * row["busiest_node"]) for count, row in ((3, few), (9, many)))
                title = f"{action} per CPU second of the busiest node: nine nodes ({number(many)}) over three ({number(few)})"
                yield at_least(title, many / few, 2.4)
        for count, figures in nodes.items():
            title = f"CPU of the busiest of {count} nodes over the mean, {figures['users']:.0f} users"
            yield at_most(title, figures["busiest_node"], 1.5)
    if cold := results.get("cold"):
        for action in "get", "list":
            ours, theirs = (cold[system][action]["rate"] for system in ("Cairn", "SeaweedFS"))
            yield at_least(f"{action} with cold caches ({number(ours)}/s) over SeaweedFS's ({number(theirs)}/s)", ours / theirs, 1)
    if million := results.get("million"):
        few, many = million["few"], million["many"]
        for action in "put", "get", "stat", "list":
            title = (f"{action} with {many['files']:,.0f} files ({number(many[action]['rate'])}/s) "
                     f"over {few['files']:,.0f} ({number(few[action]['rate'])}/s)")
            yield at_least(title, many[action]["rate"] / few[action]["rate"], 0.8 if action in ("put", "stat") else 0.7)


def failures(results):
    return [(system, f"{system}, {name}: {figures['failure']}") for system, each in results["systems"].items()
            for name, figures in each["rows"].items() if "failure" in figures]


def table(results, title, cell, names=ROWS):
    """Returns a line of cells for each row, with a column for each system."""
    lines = [[title, *results["systems"]]]
    for name in names:
        cells = [cell(ROWS[name], figures) if (figures := figures_of(results, system, name)) else ""
                 for system in results["systems"]]
        if any(cells):
            lines.append([ROWS[name].title, *cells])
    return lines


def tables(results):
    speed = table(results, "Operations a second", lambda row, figures: number(figures["rate"]) + UNITS[row.unit])
    cpu = table(results, "Server CPU in µs per operation, MB or file", lambda _, figures: number(figures["cpu"] * 1e6))
    cpu.append(["peak memory of all processes", *(f"{each['peak'] / 1e6:,.0f} MB" for each in results["systems"].values())])
    latency = table(results, "Latency in ms: p50 / p99",
                    lambda _, figures: f"{number(figures['p50'] * 1e3)} / {number(figures['p99'] * 1e3)}",
                    [name for name, row in ROWS.items() if row.unit == "requests"])
    distinct = table(results, "Distinct files or folders that are read", lambda _, figures: f"{figures['distinct']:,.0f}",
                     ["get", "list", "get100k", "get2m"])
    checks = [["Target", "Result", "Limit", ""], *(target.cells for target in targets(results))]
    return [lines for lines in (speed, cpu, latency, distinct, checks) if len(lines) > 1 and len(lines[0]) > 1]


def conditions(results):
    scale = "" if results["scale"] == 1 else f" All sizes and numbers of files are scaled by {results['scale']}."
    return (f"Measured on {results['date']}, in a checkout of {results['commit']}. A row of requests is the median of "
            f"{results['turns']} turns of {results['seconds']:g} s.{scale} Servers and client shared {results['machine']}. "
            f"The disk wrote {results['disk_rate'] / 1e6:,.0f} MB/s, and the host took {results['steal']:.0%} of the CPU time.")


def as_text(lines):
    widths = [max(map(len, column)) for column in zip(*lines)]
    return "\n".join("  ".join([line[0].ljust(widths[0]), *map(str.rjust, line[1:], widths[1:])]) for line in lines)


def print_report(results):
    print(f"\n{conditions(results)}")
    for name, system in results["systems"].items():
        print(f"{name} {system['version']}: {system['setup']}")
    for lines in tables(results):
        print(f"\n{as_text(lines)}")
    for _, text in failures(results):
        print(f"FAILED: {text}")
