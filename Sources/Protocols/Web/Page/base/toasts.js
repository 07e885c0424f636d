// Toast messages, announcements for screen readers, and the undo stack.
import { defaultFocusTarget, h, iconButton, topDialog } from "./dom.js";
import { t } from "./messages.js";
import { errorMessage } from "../api/request.js";

const toastSeconds = 10;
const undoCountMax = 50;

// Screen readers announce whatever appears in these live regions.
export const toastArea = h("div.toasts", { role: "status" });
const liveRegion = h("p.visually-hidden", { role: "status" });
const undoSteps = [];
document.addEventListener("close", () => document.body.append(toastArea, liveRegion), true);

// Everything outside an open modal dialog is inert, so the ARIA live regions move into it.
function bringToFront() {
    const parent = topDialog() ?? document.body;
    if (toastArea.parentElement !== parent || !liveRegion.isConnected) {
        parent.append(toastArea, liveRegion);
    }
}

let announceTimer = 0;

// Announces a text to screen readers without showing it.
export function announce(text) {
    bringToFront();
    liveRegion.textContent = "";
    clearTimeout(announceTimer);
    announceTimer = setTimeout(() => {
        liveRegion.textContent = text;
    }, 100); // the delay makes a repeated text count as a change
}

// `action` is { title, run }. Returns a function that dismisses the toast.
export function showToast(text, action = null, isError = false) {
    let timer = 0;
    const remove = () => {
        clearTimeout(timer);
        const hadFocus = toast.contains(document.activeElement);
        toast.remove();
        if (hadFocus) defaultFocusTarget().focus();
    };
    const button = action && h("button.toast-action", {
        type: "button",
        onclick: () => {
            remove();
            action.run();
        },
    }, action.title);
    const toast = h(
        `div.toast${isError ? ".error" : ""}`,
        {},
        h("span", {}, text),
        button,
        iconButton("close", t("Close"), remove),
    );
    const wait = () => {
        clearTimeout(timer);
        timer = setTimeout(remove, toastSeconds * 1000);
    };
    toast.addEventListener("pointerenter", () => clearTimeout(timer));
    toast.addEventListener("pointerleave", wait);
    toast.addEventListener("focusin", () => clearTimeout(timer));
    toast.addEventListener("focusout", wait);
    // A new toast replaces earlier ones, except for errors. Ctrl+Z can still undo their operations.
    for (const earlier of toastArea.querySelectorAll(".toast:not(.error)")) earlier.remove();
    if (toastArea.children.length > 2) toastArea.firstChild.remove();
    bringToFront();
    toastArea.append(toast);
    wait();
    return remove;
}

// Shows what failed and why.
export function showError(summary, error, action) {
    if (error.code === "unauthorized") return; // the login form appears instead
    showToast(`${summary} ${errorMessage(error)}`, action, true);
}

// Confirms an operation with an Undo button, and adds it to the undo stack.
export function showUndoToast(text, undo) {
    const step = { text, undo, remove: null };
    undoSteps.push(step);
    if (undoSteps.length > undoCountMax) undoSteps.shift();
    step.remove = showToast(text, { title: t("Undo"), run: () => undoStep(step) });
}

function undoStep(step) {
    const index = undoSteps.indexOf(step);
    if (index < 0) return;
    undoSteps.splice(index, 1);
    step.remove();
    step.undo();
}

const pendingChanges = new Set();

// Tracks a running operation, so that an immediate Ctrl+Z undoes it instead of an earlier one.
export function trackPending(change) {
    pendingChanges.add(change);
    change.catch(() => {}).then(() => pendingChanges.delete(change));
    return change;
}

export async function undoLast() {
    if (pendingChanges.size > 0) {
        await Promise.allSettled(pendingChanges);
        await new Promise((resolve) => setTimeout(resolve)); // lets the operation push its undo step
    }
    if (undoSteps.length === 0) showToast(t("Nothing to undo."));
    else undoStep(undoSteps.at(-1));
}

addEventListener("partiallist", () => {
    showToast(t("A region is unavailable, so some items may be missing."));
});
