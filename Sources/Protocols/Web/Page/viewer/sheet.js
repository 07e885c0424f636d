// Shows a CSV file or a workbook as a table.
import { parseCSV, separatorOf } from "./csv.js";
import { h } from "../base/dom.js";
import { plural, t } from "../base/messages.js";

const cellCountMax = 20_000; // a larger table would freeze the page

export function sheet(text, extension) {
    return table(parseCSV(text, extension === "tsv" ? "\t" : separatorOf(text)));
}

// Shows one of the sheets, given as { name, rows }, and a button for each.
export function workbook(sheets) {
    const tabs = h("div.sheet-tabs", { role: "group", "aria-label": t("Sheets") });
    const element = h("div", {}, sheets.length > 1 && tabs, h("div"));
    const show = (index) => {
        [...tabs.children].forEach((tab, other) => tab.ariaPressed = String(other === index));
        element.lastChild.replaceWith(table(sheets[index].rows));
    };
    tabs.append(
        ...sheets.map(({ name }, index) =>
            h("button.command", { type: "button", onclick: () => show(index) }, name)
        ),
    );
    show(0);
    return element;
}

function table(rows) {
    const width = Math.min(500, rows.reduce((most, row) => Math.max(most, row.length), 1));
    const shown = rows.slice(0, Math.floor(cellCountMax / width));
    const isWhole = shown.length === rows.length && rows.every((row) => row.length <= width);
    const cells = (row) =>
        Array.from({ length: width }, (_, index) => {
            const text = row[index] ?? "";
            return h(/^-?[\d.,]+%?$/.test(text) ? "td.number" : "td", {}, text);
        });
    return h(
        "div.sheet",
        {},
        h(
            "table",
            {},
            shown.map((row, index) =>
                h("tr", {}, h("th", { scope: "row" }, index + 1), cells(row))
            ),
        ),
        !isWhole &&
            h(
                "p.hint",
                {},
                plural(
                    rows.length,
                    "This is a part of {count} row. Download the file to see all.",
                    "This is a part of {count} rows. Download the file to see all.",
                ),
            ),
    );
}
