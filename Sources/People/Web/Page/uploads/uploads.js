// Uploads as the page sees them: the worker sends, this module keeps what it reports.
import { notifyNotLoaded } from "../api/connection.js";
import { trustedScriptURL } from "../base/dom.js";
import { state } from "../base/state.js";
import { forgetUpload, interruptedUploads, keepUpload, openHandles } from "./upload-store.js";

// id → { id, title, folder, folderName, progress, speed }, in the order in which they began.
export const uploads = new Map();
let worker = null;
let whenChanged = () => {};
let whenSaved = () => {};
let uploadCount = 0;

// `onchange` is called with an upload whose progress has changed; `onsaved` with ids of folders that have
// new files.
export function watchUploads(onchange, onsaved) {
    whenChanged = onchange;
    whenSaved = onsaved;
}

function tellWorker(message) {
    if (!worker) {
        worker = new Worker(trustedScriptURL("./upload-worker.js"), { type: "module" });
        worker.addEventListener("message", ({ data }) => receiveProgress(data));
        worker.addEventListener("error", cancelWithoutWorker);
    }
    worker.postMessage(message);
}

// The worker's script could not be loaded, so nothing was sent. Errors of a running script have a message.
function cancelWithoutWorker({ message }) {
    if (message) return;
    worker = null;
    for (const { id, progress } of [...uploads.values()].filter((one) => !isFinished(one))) {
        receiveProgress({ id, progress: { ...progress, state: "cancelled" }, changed: [] });
    }
    notifyNotLoaded("Nothing was uploaded.");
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
    whenChanged(upload);
    if (changed.length > 0) whenSaved(changed);
}

// `found` is what `gatherDrop` and `gatherFiles` give; `handles` let the upload go on after the tab was closed.
export function startUpload({ files, folders }, folder, folderName, handles = []) {
    if (files.length === 0 && folders.length === 0) return;
    uploadCount += 1;
    const id = uploadCount;
    const tops = new Set(
        [...folders, ...files.map(({ path }) => path)].map((path) => path.split("/")[0]),
    );
    const [first] = tops;
    uploads.set(id, {
        id,
        folder,
        folderName,
        speed: 0,
        measuredAt: performance.now(),
        measuredByteCount: 0,
        title: tops.size === 1 ? first : null,
        tops: [...tops],
        forget: keepUpload(
            { account: state.person?.user_id, folder, folderName, tops: [...tops] },
            handles,
        ),
        progress: {
            state: "preparing",
            fileCount: files.length,
            doneCount: 0,
            knownCount: 0,
            byteCount: 0,
            sentByteCount: 0,
            failureCount: 0,
            failures: [],
        },
    });
    tellWorker({ type: "start", id, folder, access: state.access, files, folders });
    whenChanged(uploads.get(id));
}

// Offers to go on with uploads that a closed tab has left behind: calls `offer(upload, resume, forget)`.
export async function offerInterrupted(offer) {
    for (const upload of await interruptedUploads(state.person.user_id)) {
        offer(upload, async () => {
            const found = await openHandles(upload);
            await forgetUpload(upload);
            if (found) startUpload(found, upload.folder, upload.folderName, upload.handles);
        }, () => forgetUpload(upload));
    }
}

// "pause", "resume" or "cancel"; or "choose" with what happens to files that are there already.
export function steerUpload(id, type, choice) {
    tellWorker({ type, id, choice });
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
