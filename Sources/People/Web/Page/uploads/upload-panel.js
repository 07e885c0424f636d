// The drawer with uploads. It appears with the first one and stays until it is closed.
import { h, icon, iconButton, setAttributes } from "../base/dom.js";
import { countText, durationText, sizeText } from "../base/format.js";
import { openDialog } from "../base/dialogs.js";
import { announce } from "../base/toasts.js";
import { isFinished, steerUpload, uploads } from "./uploads.js";

const listOfUploads = h("ul.uploads");
const drawerTitle = h("h2", {});
const foldButton = iconButton(
    "down",
    "Fold",
    () => fold(!drawer.classList.contains("folded")),
    { "aria-expanded": true },
);
const closeButton = iconButton("close", "Close", () => {
    for (const [id, upload] of uploads) if (isFinished(upload)) uploads.delete(id);
    showTransfers();
});
export const drawer = h(
    "section.drawer",
    { "aria-label": "Uploads", hidden: true },
    h("header", {}, drawerTitle, foldButton, closeButton),
    listOfUploads,
);
const uploadRows = new Map();
const foldMilliseconds = 10_000;
let wasRunning = false;
let foldTimer = 0;

export function showTransfers(changed) {
    const all = [...uploads.values()];
    const running = all.filter((upload) => !isFinished(upload));
    drawer.hidden = all.length === 0;
    closeButton.hidden = running.length > 0;
    const failureCount = all.reduce((sum, { progress }) => sum + progress.failureCount, 0);
    drawerTitle.textContent = running.length > 0
        ? `Uploading ${countText(leftCount(running), "file")}`
        : failureCount > 0
        ? `${countText(failureCount, "file")} not uploaded`
        : all.every(isSkipped)
        ? "Nothing uploaded"
        : "Uploads are done";
    const isRunning = running.length > 0;
    if (isRunning !== wasRunning) {
        announce(drawerTitle.textContent);
        clearTimeout(foldTimer);
        if (isRunning) fold(false);
        else if (failureCount === 0) foldTimer = setTimeout(() => fold(true), foldMilliseconds);
    }
    wasRunning = isRunning;
    for (const [id, row] of uploadRows) {
        if (uploads.has(id)) continue;
        row.element.remove();
        uploadRows.delete(id);
    }
    if (!changed) return;
    if (!uploadRows.has(changed.id)) {
        const row = makeUploadRow(changed);
        uploadRows.set(changed.id, row);
        listOfUploads.prepend(row.element);
    }
    showProgress(uploadRows.get(changed.id), changed);
    if (changed.progress.state === "asking") askAboutTaken(changed);
}

function fold(isFolded) {
    drawer.classList.toggle("folded", isFolded);
    setAttributes(foldButton, { "aria-expanded": !isFolded });
}

// All files were there already, and stay as they are.
function isSkipped({ progress }) {
    return progress.skippedCount > 0 && progress.fileCount === 0;
}

// An upload whose tab was closed, with a way to go on.
export function showInterrupted(upload, resume, forget) {
    const name = upload.tops.length === 1 ? upload.tops[0] : countText(upload.tops.length, "item");
    const finish = (run) => () => {
        row.remove();
        if (uploads.size === 0 && listOfUploads.children.length === 0) drawer.hidden = true;
        run();
    };
    const row = h(
        "li.upload",
        {},
        h("span.upload-sign", {}, icon("pause")),
        h(
            "div.upload-main",
            {},
            h("p.upload-name", {}, h("strong", {}, name), ` to ${upload.folderName}`),
            h("p.upload-state", {}, "The page was closed before this was done."),
            h(
                "button.command.framed",
                { type: "button", onclick: finish(resume) },
                icon("play"),
                "Go on",
            ),
        ),
        iconButton("close", "Forget it", finish(forget)),
    );
    drawer.hidden = false;
    drawerTitle.textContent = "Not finished yet";
    listOfUploads.prepend(row);
}

function leftCount(running) {
    return running.reduce((sum, { progress }) => sum + progress.fileCount - progress.doneCount, 0);
}

function makeUploadRow(upload) {
    const name = upload.title ?? countText(upload.tops.length, "item");
    const row = {
        bar: h("progress", { max: 1, "aria-label": `Upload of ${name}` }),
        text: h("p.upload-state", {}),
        failures: h("ul.failures", {}),
        pause: iconButton("pause", "Pause", () => steerUpload(upload.id, "pause")),
        resume: iconButton("play", "Go on", () => steerUpload(upload.id, "resume")),
        cancel: iconButton("close", "Cancel", () => steerUpload(upload.id, "cancel")),
        sign: h("span.upload-sign", {}, icon("upload")),
    };
    row.element = h(
        "li.upload",
        {},
        row.sign,
        h(
            "div.upload-main",
            {},
            h("p.upload-name", {}, h("strong", {}, name), ` to ${upload.folderName}`),
            row.bar,
            row.text,
            row.failures,
        ),
        row.pause,
        row.resume,
        row.cancel,
    );
    return row;
}

function showProgress(row, upload) {
    const { progress } = upload;
    const isOver = isFinished(upload);
    row.bar.value = progress.byteCount ? progress.sentByteCount / progress.byteCount : 0;
    row.bar.hidden = isOver;
    row.pause.hidden = !["sending", "waiting"].includes(progress.state);
    row.resume.hidden = progress.state !== "paused";
    row.cancel.hidden = isOver;
    row.text.textContent = progressText(upload);
    if (isOver) {
        row.sign.replaceChildren(
            icon(
                progress.state === "done" && !progress.failureCount && !isSkipped(upload)
                    ? "check"
                    : "warning",
            ),
        );
    }
    row.element.classList.toggle("safe", progress.state === "done" && progress.failureCount === 0);
    if (row.failures.children.length === progress.failures.length) return;
    row.failures.replaceChildren(
        ...progress.failures.map(({ path, reason }) => h("li", {}, h("b", {}, path), ` ${reason}`)),
    );
}

function progressText(upload) {
    const { progress, speed } = upload;
    const { skippedCount, doneCount, fileCount, sentByteCount, byteCount, knownCount } = progress;
    const done = `${doneCount.toLocaleString("en")} of ${countText(fileCount, "file")}`;
    switch (progress.state) {
        case "preparing":
            return "Looking at what is there already";
        case "asking":
            return "Some files are there already";
        case "paused":
            return `${done} · paused`;
        case "waiting":
            return `${done} · ${progress.reason} It goes on by itself.`;
        case "cancelled":
            return `Cancelled. ${countText(doneCount, "file")} had arrived.`;
        case "done": {
            const skipped = skippedCount > 0
                ? ` ${countText(skippedCount, "file")} skipped: there already.`
                : "";
            if (fileCount === 0) return skipped.trim() || "Done.";
            const known = knownCount > 0
                ? ` ${knownCount.toLocaleString("en")} of them were there already.`
                : "";
            return `${done} safe on the servers.${known}${skipped}`;
        }
        default: {
            const rest = speed > 0 ? ` · ${durationText((byteCount - sentByteCount) / speed)}` : "";
            return `${done} · ${sizeText(sentByteCount)} of ${sizeText(byteCount)}${rest}`;
        }
    }
}

let isAskingAboutTaken = false;

// Once for all files of an upload.
function askAboutTaken(upload) {
    if (isAskingAboutTaken) return;
    isAskingAboutTaken = true;
    const { takenCount, takenNames } = upload.progress;
    let choice = "skip";
    const choose = (name, close) => () => {
        choice = name;
        close();
    };
    const dialog = openDialog(
        `${countText(takenCount, "file")} ${takenCount === 1 ? "is" : "are"} there already`,
        (close) => [
            h(
                "ul.names",
                {},
                takenNames.map((name) => h("li", {}, name)),
                takenCount > takenNames.length &&
                    h("li", {}, `and ${takenCount - takenNames.length} more`),
            ),
            h(
                "div.choices",
                {},
                choiceButton(
                    "Replace",
                    "What was there stays as an older version.",
                    choose("replace", close),
                    true,
                ),
                choiceButton("Keep both", "The new ones get a number.", choose("keep", close)),
                choiceButton("Skip", "Only upload the others.", choose("skip", close)),
            ),
        ],
    );
    dialog.addEventListener("close", () => {
        isAskingAboutTaken = false;
        steerUpload(upload.id, "choose", choice);
    });
}

export function choiceButton(title, text, onclick, isFirst = false) {
    return h(
        "button.choice",
        { type: "button", autofocus: isFirst, onclick },
        h("strong", {}, title),
        h("span", {}, text),
    );
}
