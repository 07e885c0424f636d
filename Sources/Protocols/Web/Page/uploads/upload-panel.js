// The upload panel appears with the first upload, and stays until the user closes it.
import { h, icon, iconButton, setAttributes } from "../base/dom.js";
import { countText, durationText, sizeText } from "../base/format.js";
import { openDialog } from "../base/dialogs.js";
import { announce } from "../base/toasts.js";
import { controlUpload, isFinished, uploads } from "./uploads.js";

const uploadList = h("ul.uploads");
const drawerTitle = h("h2", {});
const collapseButton = iconButton(
    "down",
    "Minimize",
    () => collapse(!drawer.classList.contains("collapsed")),
    { "aria-expanded": true },
);
const closeButton = iconButton("close", "Close", () => {
    for (const [id, upload] of uploads) if (isFinished(upload)) uploads.delete(id);
    showUploads();
});
export const drawer = h(
    "section.drawer",
    { "aria-label": "Uploads", hidden: true },
    h("header", {}, drawerTitle, collapseButton, closeButton),
    uploadList,
);
const uploadRows = new Map();
const collapseMilliseconds = 10_000;
let wasRunning = false;
let collapseTimer = 0;

export function showUploads(changed) {
    const all = [...uploads.values()];
    const running = all.filter((upload) => !isFinished(upload));
    drawer.hidden = all.length === 0;
    closeButton.hidden = running.length > 0;
    const failureCount = all.reduce((sum, { progress }) => sum + progress.failureCount, 0);
    drawerTitle.textContent = running.length > 0
        ? `Uploading ${countText(remainingCount(running), "file")}`
        : failureCount > 0
        ? `${countText(failureCount, "file")} not uploaded`
        : all.every(isSkipped)
        ? "Nothing uploaded"
        : "Upload complete";
    const isRunning = running.length > 0;
    if (isRunning !== wasRunning) {
        announce(drawerTitle.textContent);
        clearTimeout(collapseTimer);
        if (isRunning) collapse(false);
        else if (failureCount === 0) {
            collapseTimer = setTimeout(() => collapse(true), collapseMilliseconds);
        }
    }
    wasRunning = isRunning;
    for (const [id, row] of uploadRows) {
        if (uploads.has(id)) continue;
        row.element.remove();
        uploadRows.delete(id);
    }
    if (!changed) return;
    if (!uploadRows.has(changed.id)) {
        const row = createUploadRow(changed);
        uploadRows.set(changed.id, row);
        uploadList.prepend(row.element);
    }
    showProgress(uploadRows.get(changed.id), changed);
    if (changed.progress.state === "asking") askAboutConflicts(changed);
}

function collapse(isCollapsed) {
    drawer.classList.toggle("collapsed", isCollapsed);
    setAttributes(collapseButton, { "aria-expanded": !isCollapsed });
}

// Returns whether all files already existed and were skipped.
function isSkipped({ progress }) {
    return progress.skippedCount > 0 && progress.fileCount === 0;
}

// Offers to resume an upload whose tab was closed.
export function showInterrupted(upload, resume, discard) {
    const name = upload.tops.length === 1 ? upload.tops[0] : countText(upload.tops.length, "item");
    const finish = (run) => () => {
        row.remove();
        if (uploads.size === 0 && uploadList.children.length === 0) drawer.hidden = true;
        run();
    };
    const row = h(
        "li.upload",
        {},
        h("span.upload-icon", {}, icon("pause")),
        h(
            "div.upload-main",
            {},
            h("p.upload-name", {}, h("strong", {}, name), ` to ${upload.folderName}`),
            h("p.upload-state", {}, "The page was closed before this upload finished."),
            h(
                "button.command.outlined",
                { type: "button", onclick: finish(resume) },
                icon("play"),
                "Resume",
            ),
        ),
        iconButton("close", "Discard", finish(discard)),
    );
    drawer.hidden = false;
    drawerTitle.textContent = "Upload interrupted";
    uploadList.prepend(row);
}

function remainingCount(running) {
    return running.reduce((sum, { progress }) => sum + progress.fileCount - progress.doneCount, 0);
}

function createUploadRow(upload) {
    const name = upload.title ?? countText(upload.tops.length, "item");
    const row = {
        bar: h("progress", { max: 1, "aria-label": `Upload of ${name}` }),
        text: h("p.upload-state", {}),
        failures: h("ul.failures", {}),
        pause: iconButton("pause", "Pause", () => controlUpload(upload.id, "pause")),
        resume: iconButton("play", "Resume", () => controlUpload(upload.id, "resume")),
        cancel: iconButton("close", "Cancel", () => controlUpload(upload.id, "cancel")),
        sign: h("span.upload-icon", {}, icon("upload")),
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
    const isEnded = isFinished(upload);
    row.bar.value = progress.byteCount ? progress.sentByteCount / progress.byteCount : 0;
    row.bar.hidden = isEnded;
    row.pause.hidden = !["sending", "waiting"].includes(progress.state);
    row.resume.hidden = progress.state !== "paused";
    row.cancel.hidden = isEnded;
    row.text.textContent = progressText(upload);
    if (isEnded) {
        row.sign.replaceChildren(
            icon(
                progress.state === "done" && !progress.failureCount && !isSkipped(upload)
                    ? "check"
                    : "warning",
            ),
        );
    }
    row.element.classList.toggle(
        "complete",
        progress.state === "done" && progress.failureCount === 0,
    );
    if (row.failures.children.length === progress.failures.length) return;
    row.failures.replaceChildren(
        ...progress.failures.map(({ path, reason }) => h("li", {}, h("b", {}, path), ` ${reason}`)),
    );
}

function progressText(upload) {
    const { progress, speed } = upload;
    const { skippedCount, doneCount, fileCount, sentByteCount, byteCount, unchangedCount } =
        progress;
    const done = `${doneCount.toLocaleString("en")} of ${countText(fileCount, "file")}`;
    switch (progress.state) {
        case "preparing":
            return "Checking for existing files";
        case "asking":
            return "Some files already exist";
        case "paused":
            return `${done} · paused`;
        case "waiting":
            return `${done} · ${progress.reason} The upload will resume automatically.`;
        case "cancelled":
            return `Cancelled. ${countText(doneCount, "file")} uploaded.`;
        case "done": {
            const skipped = skippedCount > 0 ? ` ${countText(skippedCount, "file")} skipped.` : "";
            if (fileCount === 0) return skipped.trim() || "Done.";
            const known = unchangedCount > 0
                ? ` ${countText(unchangedCount, "file")} unchanged.`
                : "";
            return `${done} uploaded.${known}${skipped}`;
        }
        default: {
            const rest = speed > 0 ? ` · ${durationText((byteCount - sentByteCount) / speed)}` : "";
            return `${done} · ${sizeText(sentByteCount)} of ${sizeText(byteCount)}${rest}`;
        }
    }
}

let isAskingAboutConflicts = false;

// Asks once for all name conflicts of an upload.
function askAboutConflicts(upload) {
    if (isAskingAboutConflicts) return;
    isAskingAboutConflicts = true;
    const { conflictCount, conflictNames } = upload.progress;
    let choice = "skip";
    const choose = (name, close) => () => {
        choice = name;
        close();
    };
    const dialog = openDialog(
        `${countText(conflictCount, "file")} already ${conflictCount === 1 ? "exists" : "exist"}`,
        (close) => [
            h(
                "ul.names",
                {},
                conflictNames.map((name) => h("li", {}, name)),
                conflictCount > conflictNames.length &&
                    h("li", {}, `and ${conflictCount - conflictNames.length} more`),
            ),
            h(
                "div.choices",
                {},
                choiceButton(
                    "Replace",
                    "The existing files stay in the version history.",
                    choose("replace", close),
                    true,
                ),
                choiceButton(
                    "Keep both",
                    "A number is added to the new files' names.",
                    choose("keep", close),
                ),
                choiceButton("Skip", "Upload only the other files.", choose("skip", close)),
            ),
        ],
    );
    dialog.addEventListener("close", () => {
        isAskingAboutConflicts = false;
        controlUpload(upload.id, "choose", choice);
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
