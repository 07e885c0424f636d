// Drag and drop uploads local files and moves items of the page. An element with `data-drop` is a
// drop target; the value is a folder ID or "trash".
import { h } from "../base/dom.js";
import { plural } from "../base/messages.js";
import { moveItems, trashItems } from "./operations.js";
import { collectDrop, handlesOfDrop } from "../uploads/collect-files.js";
import { showReadError, startUpload } from "../uploads/uploads.js";
import { downloadURL } from "../api/client.js";
import { state } from "../base/state.js";

let draggedItems = [];
let highlightedTarget = null;

function highlight(target) {
    if (highlightedTarget === target) return;
    highlightedTarget?.classList.remove("drop-target");
    target?.classList.add("drop-target");
    highlightedTarget = target;
}

function nameOfTarget(target) {
    return target.dataset.dropName ?? target.querySelector(".label")?.textContent ?? "";
}

function startDrag(event) {
    const row = event.target.closest?.("[data-index]");
    if (!row) return;
    const index = Number(row.dataset.index);
    if (!state.selection.has(state.listing.items[index])) state.selection.only(index);
    draggedItems = state.selection.list;
    // The event doesn't reach the document if the row has been redrawn or removed meanwhile.
    row.addEventListener("dragend", () => {
        draggedItems = [];
        highlight(null);
    }, { once: true });
    const [first] = draggedItems;
    const badge = h(
        "div.drag-badge",
        {},
        draggedItems.length === 1
            ? first.name
            : plural(draggedItems.length, "{count} item", "{count} items"),
    );
    document.body.append(badge);
    event.dataTransfer.setDragImage(badge, -8, -8);
    requestAnimationFrame(() => badge.remove());
    event.dataTransfer.effectAllowed = "copyMove";
    event.dataTransfer.setData("text/plain", draggedItems.map((item) => item.name).join("\n"));
    if (draggedItems.length === 1 && first.type === "file") {
        // Chromium saves a file that is dragged out of the window.
        const type = first.mime_type ?? "application/octet-stream";
        const url = new URL(downloadURL(first), location.href);
        event.dataTransfer.setData(
            "DownloadURL",
            `${type}:${first.name.replaceAll(":", "_")}:${url}`,
        );
    }
}

function targetOf(event) {
    const isExternal = event.dataTransfer.types.includes("Files");
    if (!isExternal && draggedItems.length === 0) return null;
    for (
        let target = event.target.closest?.("[data-drop]");
        target;
        target = target.parentElement?.closest("[data-drop]")
    ) {
        const { drop } = target.dataset;
        if (isExternal && drop !== "trash") return target;
        const isItself = draggedItems.some((item) =>
            item.file_id === drop || item.parent_folder_id === drop
        );
        if (!isExternal && !isItself && !target.matches("main")) return target;
    }
    return null;
}

// `canChange` returns whether the user may add files to the current folder.
export function listenToDrops(canChange) {
    document.addEventListener("dragstart", startDrag);
    document.addEventListener("dragover", (event) => {
        const target = canChange() ? targetOf(event) : null;
        highlight(target);
        event.preventDefault(); // otherwise the browser would open the dropped file
        event.dataTransfer.dropEffect = !target
            ? "none"
            : draggedItems.length > 0
            ? "move"
            : "copy";
    });
    document.addEventListener("dragleave", (event) => {
        if (!event.relatedTarget) highlight(null);
    });
    document.addEventListener("drop", async (event) => {
        event.preventDefault();
        const target = canChange() ? targetOf(event) : null;
        highlight(null);
        if (!target) return;
        const { drop } = target.dataset;
        const name = nameOfTarget(target);
        if (draggedItems.length > 0) {
            if (drop === "trash") trashItems(draggedItems);
            else moveItems(draggedItems, drop, name);
        } else {
            const [found, handles] = await Promise.all([
                collectDrop(event.dataTransfer),
                handlesOfDrop(event.dataTransfer),
            ]).catch(showReadError) || [];
            if (found) startUpload(found, drop, name, handles);
        }
    });
}
