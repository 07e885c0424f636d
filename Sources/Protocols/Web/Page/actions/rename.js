// Renames an item inline.
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { errorMessage } from "../api/request.js";
import { renameItem } from "./operations.js";
import { state } from "../base/state.js";
import { showError } from "../base/toasts.js";

// If the name is rejected, the editor reopens with the user's input and the error message.
export function editName(grid, item, typed = item.name, reason = "") {
    const index = state.listing.indexOf(item.file_id);
    grid.reveal(index);
    const label = grid.elementAt(index)?.querySelector(".label");
    if (!label) return;
    const input = h("input.name-input", {
        value: typed,
        "aria-label": t("New name for {name}", { name: item.name }),
        spellcheck: "false",
    });
    const errorText = h("span.name-error", { role: "alert" }, reason);
    let isEnded = false;
    const finish = async (shouldSave) => {
        if (isEnded) return;
        isEnded = true;
        const name = input.value.trim();
        grid.freeze(false);
        grid.element.focus({ preventScroll: true });
        if (!shouldSave || !name || name === item.name) return;
        try {
            await renameItem(item, name);
        } catch (error) {
            const isShown = state.listing?.indexOf(item.file_id) >= 0;
            if (isShown) editName(grid, item, name, errorMessage(error));
            else showError(t("Couldn't save the change."), error);
        }
    };
    input.addEventListener("keydown", (event) => {
        event.stopPropagation();
        if (event.key === "Enter") finish(true);
        if (event.key === "Escape") finish(false);
    });
    input.addEventListener("blur", () => finish(!reason || input.value !== typed));
    grid.freeze(true);
    label.replaceWith(h("span.name-editor", {}, input, errorText));
    input.focus();
    const dot = item.type === "file" ? typed.lastIndexOf(".") : -1;
    input.setSelectionRange(0, dot > 0 ? dot : typed.length);
}
