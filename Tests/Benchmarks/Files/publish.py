"""Writes results into the documents, and draws the README's chart."""

import json
import textwrap

import capacity
from report import UNITS, conditions, failures, figures_of, number, tables, targets_at_scale
from rows import ROWS
from servers import ROOT
from reporting import markdown, write_part  # `servers` has put its folder on the path.

DOCS = ROOT / "docs/reference"
CHARTED_ROWS = ["put", "get", "stat", "put1", "get1", "list", "put100k", "get100k", "puttree", "put2m", "get2m", "gettree"]
# The chart has no background. These colours have enough contrast on white and on black.
TEXT, OURS, THEIRS = "#768390", "#2f81f7", "#8c959f"
PANEL_WIDTH, LABEL_WIDTH, BAR_WIDTH, LINE_HEIGHT = 290, 78, 125, 18


def replace_part(path, paragraphs):
    write_part(path, "Tests/Benchmarks/Files/run", paragraphs)


def wrapped(text, indent=""):
    return textwrap.fill(text, 118, subsequent_indent=indent, break_on_hyphens=False)


def panel(results, name):
    """Yields the elements of one row's bars. Each panel has its own linear scale from zero."""
    rates = {system: figures["rate"] for system in results["systems"] if (figures := figures_of(results, system, name))}
    yield f'<text y="14" font-weight="600" font-size="14">{ROWS[name].title}</text>'
    for line, (system, rate) in enumerate(rates.items()):
        top, width = 23 + line * LINE_HEIGHT, max(1, BAR_WIDTH * rate / max(rates.values()))
        style = f' fill="{OURS}" font-weight="600"' if system == "Cairn" else ""
        yield f'<text y="{top + 11}"{style}>{system}</text>'
        yield (f'<rect x="{LABEL_WIDTH}" y="{top}" width="{width:.1f}" height="13" rx="2" '
               f'fill="{OURS if system == "Cairn" else THEIRS}"/>')
        yield f'<text x="{LABEL_WIDTH + width + 5:.1f}" y="{top + 11}"{style}>{number(rate)}{UNITS[ROWS[name].unit]}</text>'


def chart(results):
    names = [name for name in CHARTED_ROWS if figures_of(results, "Cairn", name)]
    panel_height = 38 + LINE_HEIGHT * len(results["systems"])
    width, height = 3 * PANEL_WIDTH, -(-len(names) // 3) * panel_height + 20
    versions = ", ".join(f"{name} {system['version']}" for name, system in results["systems"].items())
    lines = [f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" '
             f'font-family="system-ui, Helvetica, Arial, sans-serif" font-size="12" fill="{TEXT}" role="img">',
             f"<title>Operations a second of {versions}</title>"]
    for place, name in enumerate(names):
        lines += [f'<g transform="translate({place % 3 * PANEL_WIDTH} {place // 3 * panel_height})">',
                  *panel(results, name), "</g>"]
    lines.append(f'<text y="{height - 6}">Operations a second; longer is better. {versions}.</text>')
    return "\n".join([*lines, "</svg>\n"])


def losses(results):
    """Returns a table of the rows in which a peer is faster."""
    lines = [["Where a peer wins", "Cairn", "Fastest peer", "Ratio"]]
    for name, row in ROWS.items():
        rates = {system: figures["rate"] for system in results["systems"] if (figures := figures_of(results, system, name))}
        if "Cairn" in rates and (best := max(rates, key=rates.get)) != "Cairn":
            ours, theirs = (number(rates[system]) + UNITS[row.unit] for system in ("Cairn", best))
            lines.append([row.title, ours, f"{best}: {theirs}", f"{rates['Cairn'] / rates[best]:.2f}"])
    return lines


def publish(results):
    (DOCS / "benchmark-files.json").write_text(json.dumps(results, indent=1) + "\n")
    (ROOT / "docs/images/benchmark.svg").write_text(chart(results))
    setups = "\n".join(
        wrapped(f"- **{name} {system['version']}.** {system['setup']}", "  ") for name, system in results["systems"].items())
    at_scale = [["More nodes, more files, cold caches", "Result", "Target", ""], *(each.cells for each in targets_at_scale(results))]
    replace_part(DOCS / "benchmarks.md", [wrapped(conditions(results)), markdown(losses(results)), markdown(at_scale)])
    *figures, checks = tables(results)
    missed = [["Missed target", "Result", "Limit"], *(line[:3] for line in checks if line[3] == "MISSED")]
    replace_part(DOCS / "benchmark-details.md", [
        wrapped(conditions(results)), setups, *map(markdown, [*figures, missed]),
        *(wrapped(f"This row has failed: {text}") for _, text in failures(results))])
    if lines := capacity.table(results):
        source = f"The costs are those of the [benchmark](benchmarks.md#files) of {results['date']}."
        replace_part(DOCS / "capacity.md", [source, markdown(lines)])
    else:
        print(f"docs/reference/capacity.md is unchanged, because it needs the rows {', '.join(capacity.NEEDED_ROWS)}.")
