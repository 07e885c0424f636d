// Starts and controls uploads, and tracks the progress that the worker reports.
import { showLoadError } from "../api/connection.js";
import { boundAccount } from "../api/request.js";
import { t } from "../base/messages.js";
import { workerURL } from "../assets.js";
import { state } from "../base/state.js";
import { showError } from "../base/toasts.js";
import { resolveRoot } from "../list/folder-cache.js";
import { initialUser } from "../navigation/preload.js";
import { deleteSavedUpload, interruptedUploads, openHandles, saveUpload } from "./upload-store.js";

// Maps IDs to { id, title, folder, folderName, progress, speed }, in starting order.
export const uploads = new Map();
let worker = null;
let changeHandler = (_upload) => {};
let saveHandler = (_folders) => {};
let uploadCount = 0;

// `onchange` gets an upload whose progress has changed. `onsaved` gets the IDs of folders with new
// files.
export function watchUploads(onchange, onsaved) {
    changeHandler = onchange;
    saveHandler = onsaved;
}

function postToWorker(message) {
    if (!worker) {
        worker = new Worker(workerURL("uploads/upload-worker.js"), { type: "module" });
        worker.addEventListener("message", ({ data }) => receiveProgress(data));
        worker.addEventListener("error", cancelWithoutWorker);
    }
    worker.postMessage({ ...message, account: boundAccount });
}

// An error without a message means that the worker's script failed to load, so nothing was sent.
function cancelWithoutWorker({ message }) {
    if (message) return;
    worker = null;
    for (const { id, progress } of [...uploads.values()].filter((one) => !isFinished(one))) {
        receiveProgress({ id, progress: { ...progress, state: "cancelled" }, changed: [] });
    }
    showLoadError(t("Nothing was uploaded."));
}

function receiveProgress({ id, progress, changed }) {
    const upload = uploads.get(id);
    const now = performance.now();
    const seconds = (now - upload.measuredAt) / 1000;
    if (seconds > 1) {
        const speed = (progress.sentByteCount - upload.measuredByteCount) / seconds;
        upload.speed = upload.speed ? 0.7 * upload.speed + 0.3 * speed : speed;
        upload.measuredAt = now;
        upload.measuredByteCount = progress.sentByteCount;
    }
    upload.progress = progress;
    if (isFinished(upload)) upload.forget.then((forget) => forget());
    changeHandler(upload);
    if (changed.length > 0) saveHandler(changed);
}

// The first argument comes from `collectDrop` or `collectFiles`. With `handles`, the upload can
// resume after the tab is closed.
export function startUpload(found, folder, folderName, handles = []) {
    if (found.files.length === 0 && found.folders.length === 0) return;
    const begin = () => beginUpload(found, resolveRoot(folder), folderName, handles);
    // An upload can outlast its session, so it must know its account.
    if (initialUser && !boundAccount) initialUser.then(begin, showReadError);
    else begin();
}

function beginUpload({ files, folders }, folder, folderName, handles) {
    uploadCount += 1;
    const id = uploadCount;
    const topLevelNames = new Set(
        [...folders, ...files.map(({ path }) => path)].map((path) => path.split("/")[0]),
    );
    const [first] = topLevelNames;
    uploads.set(id, {
        id,
        folder,
        folderName,
        files,
        folders,
        speed: 0,
        measuredAt: performance.now(),
        measuredByteCount: 0,
        title: topLevelNames.size === 1 ? first : null,
        tops: [...topLevelNames],
        forget: saveUpload(
            { account: boundAccount, folder, folderName, tops: [...topLevelNames] },
            handles,
        ),
        progress: {
            state: "preparing",
            fileCount: files.length,
            doneCount: 0,
            unchangedCount: 0,
            byteCount: 0,
            sentByteCount: 0,
            failureCount: 0,
            failures: [],
        },
    });
    postToWorker({ type: "start", id, folder, access: state.access, files, folders });
    changeHandler(uploads.get(id));
}

export function showReadError(error) {
    showError(t("Nothing was uploaded."), error);
}

// Calls `offer(upload, resume, discard)` for each upload that a closed tab left unfinished.
export async function offerInterrupted(offer) {
    for (const upload of await interruptedUploads(state.user.user_id)) {
        offer(upload, async () => {
            const found = await openHandles(upload).catch(showReadError);
            await deleteSavedUpload(upload);
            if (found) startUpload(found, upload.folder, upload.folderName, upload.handles);
        }, () => deleteSavedUpload(upload));
    }
}

// Only the first failures are listed. With more, the user is asked about the files that exist.
export function retryUpload({ id, files, folders, folder, folderName, progress }) {
    const failed = new Set(progress.failures.map(({ path }) => path));
    const listed = files.filter(({ path }) => failed.has(path));
    uploads.delete(id);
    const again = listed.length === progress.failureCount ? listed : files;
    beginUpload({ files: again, folders: again === files ? folders : [] }, folder, folderName, []);
}

// `type` is "pause", "resume", "cancel", or "choose" with a `choice` that answers a question.
export function controlUpload(id, type, choice) {
    postToWorker({ type, id, choice });
}

export function isFinished({ progress }) {
    return ["done", "cancelled"].includes(progress.state);
}

export function isUploading() {
    return [...uploads.values()].some((upload) => !isFinished(upload));
}

addEventListener("beforeunload", (event) => {
    if (isUploading()) event.preventDefault();
});
