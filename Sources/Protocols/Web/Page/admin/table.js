// The tables of the administration page.
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";

// Each row is an array of cells. A wide table scrolls, so it is a focusable region named `label`.
export function table(label, titles, rows) {
    if (rows.length === 0) return h("p.hint", {}, t("None."));
    return h(
        "div.table",
        { tabindex: "0", role: "region", "aria-label": label },
        h(
            "table",
            {},
            h("thead", {}, h("tr", {}, titles.map((title) => h("th", { scope: "col" }, title)))),
            h(
                "tbody",
                {},
                rows.map((cells) => h("tr", {}, cells.map((cell) => h("td", {}, cell)))),
            ),
        ),
    );
}
