// Drag and drop: files of the computer are uploaded, those of the page move. An element with `data-drop`
// takes what is dropped on it: the id of a folder, or "trash".
import { h } from "../base/dom.js";
import { countText } from "../base/format.js";
import { moveItems, trashItems } from "./operations.js";
import { gatherDrop, handlesOfDrop } from "../uploads/collect-files.js";
import { startUpload } from "../uploads/uploads.js";
import { downloadAddress } from "../api/client.js";
import { state } from "../base/state.js";

let draggedItems = [];
let markedTarget = null;

function mark(target) {
    if (markedTarget === target) return;
    markedTarget?.classList.remove("drop-target");
    target?.classList.add("drop-target");
    markedTarget = target;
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
    const [first] = draggedItems;
    const badge = h(
        "div.drag-badge",
        {},
        draggedItems.length === 1 ? first.name : countText(draggedItems.length, "item"),
    );
    document.body.append(badge);
    event.dataTransfer.setDragImage(badge, -8, -8);
    requestAnimationFrame(() => badge.remove());
    event.dataTransfer.effectAllowed = "copyMove";
    event.dataTransfer.setData("text/plain", draggedItems.map((item) => item.name).join("\n"));
    if (draggedItems.length === 1 && first.type === "file") {
        // Chromium saves a file that is dragged out of the window.
        const type = first.mime_type ?? "application/octet-stream";
        const address = new URL(downloadAddress(first), location.href);
        event.dataTransfer.setData(
            "DownloadURL",
            `${type}:${first.name.replaceAll(":", "_")}:${address}`,
        );
    }
}

function targetOf(event) {
    const isFromOutside = event.dataTransfer.types.includes("Files");
    if (!isFromOutside && draggedItems.length === 0) return null;
    for (
        let target = event.target.closest?.("[data-drop]");
        target;
        target = target.parentElement?.closest("[data-drop]")
    ) {
        const { drop } = target.dataset;
        if (isFromOutside && drop !== "trash") return target;
        const isItself = draggedItems.some((item) =>
            item.file_id === drop || item.parent_folder_id === drop
        );
        if (!isFromOutside && !isItself && !target.matches("main")) return target;
    }
    return null;
}

// `canChange` says whether files may be put into what is shown.
export function listenToDrops(canChange) {
    document.addEventListener("dragstart", startDrag);
    document.addEventListener("dragend", () => {
        draggedItems = [];
        mark(null);
    });
    document.addEventListener("dragover", (event) => {
        const target = canChange() ? targetOf(event) : null;
        mark(target);
        event.preventDefault(); // or the browser would open a dropped file
        event.dataTransfer.dropEffect = !target
            ? "none"
            : draggedItems.length > 0
            ? "move"
            : "copy";
    });
    document.addEventListener("dragleave", (event) => {
        if (!event.relatedTarget) mark(null);
    });
    document.addEventListener("drop", async (event) => {
        event.preventDefault();
        const target = canChange() ? targetOf(event) : null;
        mark(null);
        if (!target) return;
        const { drop } = target.dataset;
        const name = nameOfTarget(target);
        if (draggedItems.length > 0) {
            if (drop === "trash") trashItems(draggedItems);
            else moveItems(draggedItems, drop, name);
        } else {
            const [found, handles] = await Promise.all([
                gatherDrop(event.dataTransfer),
                handlesOfDrop(event.dataTransfer),
            ]);
            startUpload(found, drop, name, handles);
        }
    });
}
