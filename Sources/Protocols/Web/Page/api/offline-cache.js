// Caches the server's latest responses by path, so that visited folders open offline.
//
// 1. Responses are cached for the most recent account, and never read for another.
// 2. The cache is deleted on logout and when the session expires.
import { loadPreference, savePreference, state, watch } from "../base/state.js";
import { clearDrafts } from "../editor/drafts.js";
import { clearSavedUploads } from "../uploads/upload-store.js";

// Only the account, single items and the first page of each listing are cached.
const cachedPaths =
    /^(me|photos|recent|starred|shared-with-me|trash|trash\/shared|files\/[^/?]+|folders\/[^/]+\/contents)(\?|$)/;
const laterPages = /[?&](cursor|page|start)=/;
const responseCountMax = 500;
const cachePrefix = "cairn-answers-";
const logoutChannel = globalThis.BroadcastChannel && new BroadcastChannel("cairn-log-outs");

const writeDelayMilliseconds = 1000; // so that rendering goes first
const pendingResponses = new Map();
let writeTimer = 0;

export function isCacheable(path) {
    return cachedPaths.test(path) && !laterPages.test(path);
}

export function cacheResponse(path, response) {
    if (!globalThis.caches) return;
    pendingResponses.set(path, response);
    writeTimer ||= setTimeout(writeResponses, writeDelayMilliseconds);
}

async function writeResponses() {
    writeTimer = 0;
    if (!state.user) return;
    const responses = [...pendingResponses];
    pendingResponses.clear();
    const cache = await caches.open(cachePrefix + state.user.user_id);
    for (const [path, response] of responses) {
        await cache.put(cacheKey(path), Response.json(response));
    }
    // The cache's keys are ordered from oldest to newest.
    const all = await cache.keys();
    for (const request of all.slice(0, -responseCountMax)) await cache.delete(request);
}

function cacheKey(path) {
    return `/api/v1/${path}`;
}

// Returns null if the response isn't cached.
export async function cachedResponse(path) {
    const account = state.user?.user_id ?? loadPreference("account", null);
    if (!globalThis.caches || !account) return null;
    const response = await caches.match(cacheKey(path), { cacheName: cachePrefix + account });
    return response?.json() ?? null;
}

async function deleteCaches(shouldDelete) {
    for (const name of await globalThis.caches?.keys() ?? []) {
        if (name.startsWith(cachePrefix) && shouldDelete(name)) await caches.delete(name);
    }
}

export function watchAccount() {
    let hadUser = false;
    watch(["user"], () => {
        if (!state.user) return;
        hadUser = true;
        const account = state.user.user_id;
        savePreference("account", account);
        deleteCaches((name) => name !== cachePrefix + account);
    });
    // React to a logout in another tab, because each tab has the account's files in memory.
    // The server may have refused this tab's requests already, so `state.user` doesn't tell.
    if (logoutChannel) logoutChannel.onmessage = () => hadUser && location.assign("/drive");
}

// Call this when a session ends, by logout or by expiry.
export function clearSessionData() {
    savePreference("account", null);
    pendingResponses.clear();
    return deleteCaches(() => true);
}

// Deletes all of the account's data from this browser. Preferences such as the theme are kept.
export async function clearAccountData() {
    savePreference("folders", {});
    savePreference("push", null);
    await Promise.all([
        clearSessionData(),
        clearSavedUploads(),
        clearDrafts(),
        endPush().catch(() => {}),
    ]);
    logoutChannel?.postMessage("");
}

// Messages that wait at the push service must not appear after a logout.
async function endPush() {
    const registration = await navigator.serviceWorker.getRegistration();
    for (const shown of await registration.getNotifications()) shown.close();
    await (await registration.pushManager.getSubscription())?.unsubscribe();
}
