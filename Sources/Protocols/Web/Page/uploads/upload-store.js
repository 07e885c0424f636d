// Saves running uploads in IndexedDB, so that they can resume after their tab is closed. This needs
// the file system handles that Chromium provides for dropped items.
import { collectHandles } from "./collect-files.js";
import { withObjectStore } from "../base/database.js";

const withStore = (mode, run) => withObjectStore("cairn", "uploads", mode, run);

// Saves an upload, and holds a lock that other tabs can see. Returns a function that removes both.
export async function saveUpload(upload, handles) {
    if (handles.length === 0 || !navigator.locks) return () => {};
    const key = crypto.randomUUID();
    await withStore("readwrite", (store) => store.put({ key, ...upload, handles }));
    let release;
    navigator.locks.request(`cairn-upload-${key}`, () =>
        new Promise((resolve) => {
            release = resolve;
        }));
    return () => {
        withStore("readwrite", (store) => store.delete(key));
        release?.();
    };
}

export function clearSavedUploads() {
    return withStore("readwrite", (store) => store.clear());
}

export function deleteSavedUpload({ key }) {
    return withStore("readwrite", (store) => store.delete(key));
}

// Returns the saved uploads whose tab was closed.
export async function interruptedUploads(account) {
    const all = await withStore("readonly", (store) => store.getAll());
    const { held = [] } = await navigator.locks?.query() ?? {};
    const running = new Set(held.map(({ name }) => name));
    return (all ?? []).filter((upload) =>
        upload.account === account && !running.has(`cairn-upload-${upload.key}`)
    );
}

// Returns the upload's files. Call this from a click handler, because the browser asks for
// permission.
export async function openHandles({ handles }) {
    for (const handle of handles) {
        if (await handle.requestPermission({ mode: "read" }) !== "granted") return null;
    }
    return collectHandles(handles);
}
