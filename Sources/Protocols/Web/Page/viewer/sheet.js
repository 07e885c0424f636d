// Shows a CSV file as a table.
import { parseCSV, separatorOf } from "./csv.js";
import { h } from "../base/dom.js";
import { countText } from "../base/format.js";

const cellCountMax = 20_000; // a larger table would freeze the page

export function sheet(text, extension) {
    const rows = parseCSV(text, extension === "tsv" ? "\t" : separatorOf(text));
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
                `This is a part of ${countText(rows.length, "row")}. Download the file to see all.`,
            ),
    );
}
