// Short messages at the edge of the page, and what Ctrl+Z undoes.
import { frontDialog, h, iconButton, listOrDialog } from "./dom.js";
import { problemText } from "../api/request.js";

const noticeSeconds = 10;
const undoCountMax = 50;

// Screen readers read out what appears here.
export const noticeArea = h("div.notices", { role: "status" });
const spokenText = h("p.unseen", { role: "status" });
const undoSteps = [];
document.addEventListener("close", () => document.body.append(noticeArea, spokenText), true);

// An open dialog keeps clicks from everything outside of it, and screen readers too.
function bringToFront() {
    const place = frontDialog() ?? document.body;
    if (noticeArea.parentElement !== place || !spokenText.isConnected) {
        place.append(noticeArea, spokenText);
    }
}

let speechTimer = 0;

// For screen readers only: what others see anyway.
export function announce(text) {
    bringToFront();
    spokenText.textContent = "";
    clearTimeout(speechTimer);
    speechTimer = setTimeout(() => {
        spokenText.textContent = text;
    }, 100); // the same text again has to be a change
}

// `action` is { title, run }. Gives a function that removes the notice.
export function notify(text, action = null, isProblem = false) {
    let timer = 0;
    const remove = () => {
        clearTimeout(timer);
        const hadFocus = notice.contains(document.activeElement);
        notice.remove();
        if (hadFocus) listOrDialog().focus();
    };
    const button = action && h("button.notice-action", {
        type: "button",
        onclick: () => {
            remove();
            action.run();
        },
    }, action.title);
    const notice = h(
        `div.notice${isProblem ? ".problem" : ""}`,
        {},
        h("span", {}, text),
        button,
        iconButton("close", "Close", remove),
    );
    const wait = () => {
        clearTimeout(timer);
        timer = setTimeout(remove, noticeSeconds * 1000);
    };
    notice.addEventListener("pointerenter", () => clearTimeout(timer));
    notice.addEventListener("pointerleave", wait);
    notice.addEventListener("focusin", () => clearTimeout(timer));
    notice.addEventListener("focusout", wait);
    // One at a time; Ctrl+Z still undoes what earlier ones have said. Problems stay until they are read.
    for (const earlier of noticeArea.querySelectorAll(".notice:not(.problem)")) earlier.remove();
    if (noticeArea.children.length > 2) noticeArea.firstChild.remove();
    bringToFront();
    noticeArea.append(notice);
    wait();
    return remove;
}

// Says what failed and why.
export function notifyProblem(what, problem, action) {
    if (problem.code === "unauthorized") return; // the log-in appears instead
    notify(`${what} ${problemText(problem)}`, action, true);
}

// Says what was done, with a way back. Gives the removal of the notice.
export function notifyDone(text, undo) {
    const step = { text, undo, remove: null };
    undoSteps.push(step);
    if (undoSteps.length > undoCountMax) undoSteps.shift();
    step.remove = notify(text, { title: "Undo", run: () => undoStep(step) });
}

function undoStep(step) {
    const place = undoSteps.indexOf(step);
    if (place < 0) return;
    undoSteps.splice(place, 1);
    step.remove();
    step.undo();
}

const unsettled = new Set();

// Tells of a change that is under way, so that Ctrl+Z right after it undoes this one and none before.
export function settling(change) {
    unsettled.add(change);
    change.catch(() => {}).then(() => unsettled.delete(change));
    return change;
}

export async function undoLast() {
    if (unsettled.size > 0) {
        await Promise.allSettled(unsettled);
        await new Promise((resolve) => setTimeout(resolve)); // until the change has said how to undo it
    }
    if (undoSteps.length === 0) notify("There is nothing to undo.");
    else undoStep(undoSteps.at(-1));
}
