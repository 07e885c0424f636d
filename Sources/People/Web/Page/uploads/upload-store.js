// Uploads that outlive their tab. Chromium gives a handle to what was dropped, which the page keeps until the
// upload is done. After that, what is there already isn't sent again.
import { gatherHandles } from "./collect-files.js";

function openMemory() {
    return new Promise((resolve, reject) => {
        const opening = indexedDB.open("cairn", 1);
        opening.onupgradeneeded = () =>
            opening.result.createObjectStore("uploads", { keyPath: "key" });
        opening.onsuccess = () => resolve(opening.result);
        opening.onerror = () => reject(opening.error);
    });
}

async function inMemory(mode, run) {
    try {
        const memory = await openMemory();
        return await new Promise((resolve, reject) => {
            const request = run(memory.transaction("uploads", mode).objectStore("uploads"));
            request.onsuccess = () => resolve(request.result);
            request.onerror = () => reject(request.error);
        });
    } catch {
        return null; // private windows have no memory
    }
}

// Keeps an upload, and a lock that other tabs see. Gives a function that forgets both.
export async function keepUpload(upload, handles) {
    if (handles.length === 0 || !navigator.locks) return () => {};
    const key = crypto.randomUUID();
    await inMemory("readwrite", (store) => store.put({ key, ...upload, handles }));
    let release;
    navigator.locks.request(`cairn-upload-${key}`, () =>
        new Promise((resolve) => {
            release = resolve;
        }));
    return () => {
        inMemory("readwrite", (store) => store.delete(key));
        release?.();
    };
}

export function forgetUploads() {
    return inMemory("readwrite", (store) => store.clear());
}

export function forgetUpload({ key }) {
    return inMemory("readwrite", (store) => store.delete(key));
}

// Those whose tab is gone.
export async function interruptedUploads(account) {
    const all = await inMemory("readonly", (store) => store.getAll());
    const { held = [] } = await navigator.locks?.query() ?? {};
    const running = new Set(held.map(({ name }) => name));
    return (all ?? []).filter((upload) =>
        upload.account === account && !running.has(`cairn-upload-${upload.key}`)
    );
}

// Has to be called by a click, because the browser asks for permission. Gives the files again.
export async function openHandles({ handles }) {
    for (const handle of handles) {
        if (await handle.requestPermission({ mode: "read" }) !== "granted") return null;
    }
    return gatherHandles(handles);
}
