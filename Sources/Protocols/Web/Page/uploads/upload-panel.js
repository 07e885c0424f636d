// The upload panel appears with the first upload, and stays until the user closes it.
import { errorMessage } from "../api/request.js";
import { h, icon, iconButton, setAttributes } from "../base/dom.js";
import { durationText, sizeText } from "../base/format.js";
import { confirmAction, openDialog } from "../base/dialogs.js";
import { numberText, plural, t, tParts } from "../base/messages.js";
import { announce } from "../base/toasts.js";
import { controlUpload, isFinished, retryUpload, uploads } from "./uploads.js";

const uploadList = h("ul.uploads");
const drawerTitle = h("h2", {});
const collapseButton = iconButton(
    "down",
    t("Minimize"),
    () => collapse(!drawer.classList.contains("collapsed")),
    { "aria-expanded": true },
);
const closeButton = iconButton("close", t("Close"), () => {
    for (const [id, upload] of uploads) if (isFinished(upload)) uploads.delete(id);
    showUploads();
});
export const drawer = h(
    "section.drawer",
    { "aria-label": t("Uploads"), hidden: true },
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
        ? plural(remainingCount(running), "Uploading {count} file", "Uploading {count} files")
        : failureCount > 0
        ? plural(failureCount, "{count} file not uploaded", "{count} files not uploaded")
        : all.every(isSkipped)
        ? t("Nothing uploaded")
        : all.some(({ progress }) => progress.state === "cancelled")
        ? t("Upload cancelled")
        : t("Upload complete");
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
    if (changed.progress.isVault) askAboutVault(changed);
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
    const name = upload.tops.length === 1
        ? upload.tops[0]
        : plural(upload.tops.length, "{count} item", "{count} items");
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
            h("p.upload-name", {}, uploadTitle(name, upload)),
            h("p.upload-state", {}, t("The page was closed before this upload finished.")),
            h(
                "button.command.outlined",
                { type: "button", onclick: finish(resume) },
                icon("play"),
                t("Resume"),
            ),
        ),
        iconButton("close", t("Discard"), finish(discard)),
    );
    drawer.hidden = false;
    drawerTitle.textContent = t("Upload interrupted");
    uploadList.prepend(row);
}

function uploadTitle(name, { folderName: folder }) {
    return tParts("{name} to {folder}", { name: h("strong", {}, name), folder });
}

function remainingCount(running) {
    return running.reduce((sum, { progress }) => sum + progress.fileCount - progress.doneCount, 0);
}

function createUploadRow(upload) {
    const name = upload.title ?? plural(upload.tops.length, "{count} item", "{count} items");
    const row = {
        bar: h("progress", { max: 1, "aria-label": t("Upload of {name}", { name }) }),
        text: h("p.upload-state", {}),
        failures: h("ul.failures", {}),
        pause: iconButton("pause", t("Pause"), () => controlUpload(upload.id, "pause")),
        resume: iconButton("play", t("Resume"), () => controlUpload(upload.id, "resume")),
        cancel: iconButton("close", t("Cancel"), () => controlUpload(upload.id, "cancel")),
        retry: iconButton("undo", t("Try again"), () => retryUpload(upload)),
        sign: h("span.upload-icon", {}, icon("upload")),
    };
    row.element = h(
        "li.upload",
        {},
        row.sign,
        h(
            "div.upload-main",
            {},
            h("p.upload-name", {}, uploadTitle(name, upload)),
            row.bar,
            row.text,
            row.failures,
        ),
        row.pause,
        row.resume,
        row.cancel,
        row.retry,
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
    row.retry.hidden = progress.state !== "done" || progress.failureCount === 0;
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
        ...progress.failures.map(({ path, reason }) =>
            h("li", {}, h("b", {}, path), ` ${errorMessage(reason)}`)
        ),
    );
}

function progressText(upload) {
    const { progress, speed } = upload;
    const { skippedCount, doneCount, fileCount, sentByteCount, byteCount, unchangedCount } =
        progress;
    const values = { done: numberText(doneCount) };
    const done = plural(fileCount, "{done} of {count} file", "{done} of {count} files", values);
    switch (progress.state) {
        case "preparing":
            return t("Checking for existing files");
        case "asking":
            return t("Some files already exist");
        case "paused":
            return `${done} · ${t("paused")}`;
        case "waiting":
            return `${done} · ${errorMessage(progress.reason)} ` +
                t("The upload will resume automatically.");
        case "cancelled":
            return plural(
                doneCount,
                "Cancelled. {count} file uploaded.",
                "Cancelled. {count} files uploaded.",
            );
        case "done": {
            const skipped = skippedCount > 0
                ? " " + plural(skippedCount, "{count} file skipped.", "{count} files skipped.")
                : "";
            if (fileCount === 0) return skipped.trim() || t("Done.");
            const known = unchangedCount > 0
                ? " " +
                    plural(unchangedCount, "{count} file unchanged.", "{count} files unchanged.")
                : "";
            return plural(
                fileCount,
                "{done} of {count} file uploaded.",
                "{done} of {count} files uploaded.",
                values,
            ) + known + skipped;
        }
        default: {
            const rest = speed > 0 ? ` · ${durationText((byteCount - sentByteCount) / speed)}` : "";
            const sizes = { part: sizeText(sentByteCount), total: sizeText(byteCount) };
            return `${done} · ${t("{part} of {total}", sizes)}${rest}`;
        }
    }
}

function askAboutVault(upload) {
    if (upload.hasWarned || isFinished(upload)) return;
    upload.hasWarned = true;
    let answer = "cancel";
    confirmAction(
        t("Upload without encryption?"),
        t("This page can’t encrypt. The server could read these files, and they wouldn’t appear in the vault."),
        t("Upload unencrypted"),
        () => answer = "choose",
    ).addEventListener("close", () => controlUpload(upload.id, answer));
}

// Asks once for all name conflicts of an upload.
function askAboutConflicts(upload) {
    if (upload.hasAsked) return;
    upload.hasAsked = true;
    const { conflictCount, conflictNames } = upload.progress;
    let choice = "skip";
    const choose = (name, close) => () => {
        choice = name;
        close();
    };
    const dialog = openDialog(
        plural(conflictCount, "{count} file already exists", "{count} files already exist"),
        (close) => [
            h(
                "ul.names",
                {},
                conflictNames.map((name) => h("li", {}, name)),
                conflictCount > conflictNames.length &&
                    h(
                        "li",
                        {},
                        t("and {count} more", { count: conflictCount - conflictNames.length }),
                    ),
            ),
            h(
                "div.choices",
                {},
                choiceButton(
                    t("Replace"),
                    t("The existing files stay in the version history."),
                    choose("replace", close),
                    true,
                ),
                choiceButton(
                    t("Keep both"),
                    t("A number is added to the new files' names."),
                    choose("keep", close),
                ),
                choiceButton(t("Skip"), t("Upload only the other files."), choose("skip", close)),
            ),
        ],
    );
    dialog.addEventListener("close", () => controlUpload(upload.id, "choose", choice));
}

function choiceButton(title, text, onclick, isFirst = false) {
    return h(
        "button.choice",
        { type: "button", autofocus: isFirst, onclick },
        h("strong", {}, title),
        h("span", {}, text),
    );
}
