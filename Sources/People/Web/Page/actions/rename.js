// Edits a name in its row.
import { h } from "../base/dom.js";
import { problemText } from "../api/request.js";
import { renameItem } from "./operations.js";
import { state } from "../base/state.js";

// After a refusal the row is edited again, with what was typed and the reason.
export function editName(grid, item, typed = item.name, reason = "") {
    const index = state.listing.indexOf(item.file_id);
    grid.reveal(index);
    const label = grid.elementAt(index)?.querySelector(".label");
    if (!label) return;
    const input = h("input.name-input", {
        value: typed,
        "aria-label": `New name of ${item.name}`,
        spellcheck: "false",
    });
    const problem = h("span.name-problem", { role: "alert" }, reason);
    let isOver = false;
    const finish = async (isWanted) => {
        if (isOver) return;
        isOver = true;
        const name = input.value.trim();
        grid.hold(false);
        grid.element.focus({ preventScroll: true });
        if (!isWanted || !name || name === item.name) return;
        try {
            await renameItem(item, name);
        } catch (error) {
            editName(grid, item, name, problemText(error));
        }
    };
    input.addEventListener("keydown", (event) => {
        event.stopPropagation();
        if (event.key === "Enter") finish(true);
        if (event.key === "Escape") finish(false);
    });
    input.addEventListener("blur", () => finish(!reason || input.value !== typed));
    grid.hold(true);
    label.replaceWith(h("span.name-editor", {}, input, problem));
    input.focus();
    const dot = item.type === "file" ? typed.lastIndexOf(".") : -1;
    input.setSelectionRange(0, dot > 0 ? dot : typed.length);
}
