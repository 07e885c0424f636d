// The API client for the current user. It detects an expired session and a lost connection.
import { cachedResponse, cacheResponse, isCacheable } from "./offline-cache.js";
import { request, requestWithRetry } from "./request.js";
import { t } from "../base/messages.js";
import { state, update } from "../base/state.js";

// Returns the response's JSON, or throws an `APIError`. While offline, listings come from the
// cache.
/** @type {API.Call} */
export async function api(method, path, body) {
    try {
        if (method === "GET" && !state.access) return await read(path);
        const options = { body, access: state.access };
        const response = await requestWithRetry(method, path, options, attemptCount());
        update({ isConnected: true });
        return response;
    } catch (error) {
        if (error.code === "confirmation_required") {
            const { confirmLogin } = await import("../account/confirm-dialog.js");
            await confirmLogin();
            return api(method, path, body);
        }
        if (error.code === "unauthorized" && !state.access) update({ user: null });
        if (error.code === "account_changed") followAccountChange();
        if (error.isOutage) loseConnection(error);
        throw error;
    }
}

async function followAccountChange() {
    const user = await request("GET", "me").catch(() => null);
    if (user && user.user_id !== state.user?.user_id) update({ user });
}

// Don't retry when the server is known to be unreachable, so that errors appear at once.
function attemptCount() {
    return state.isConnected && navigator.onLine ? 5 : 1;
}

async function read(path) {
    const count = attemptCount();
    try {
        const response = await request("GET", path);
        update({ isConnected: true });
        if (isCacheable(path)) cacheResponse(path, response);
        return response;
    } catch (error) {
        if (!error.isTemporary) throw error;
        if (error.isOutage) {
            loseConnection(error);
            const cached = await cachedResponse(path);
            if (cached) return cached;
        }
        if (count === 1 || !navigator.onLine || error.code === "node_drained") throw error;
        return requestWithRetry("GET", path, {}, count - 1);
    }
}

let isProbing = false;

addEventListener("offline", () => loseConnection());

async function loseConnection(cause) {
    update({ isConnected: false, isDrained: cause?.code === "node_drained" });
    if (isProbing) return;
    isProbing = true;
    while (!state.isConnected) {
        await new Promise((resolve) => setTimeout(resolve, 1000));
        try {
            await request("GET", "me", { access: state.access });
            update({ isConnected: true });
        } catch (error) {
            update({ isConnected: !error.isOutage, isDrained: error.code === "node_drained" });
        }
    }
    isProbing = false;
}

// Returns the URL of a file's content, which also works as a `src`. A folder is a ZIP file.
export function downloadURL(item, version) {
    if (item.type === "folder") return zipURL([item]);
    const query = [version && `version=${version}`, state.access].filter(Boolean).join("&");
    return `/api/v1/files/${item.file_id}/download${query && "?"}${query}`;
}

// Returns why the virus scan blocks a file, if it does. A listing's state may be outdated.
export async function scanRefusal(item) {
    if (!["pending", "infected"].includes(item.scan)) return;
    const { status } = await fetch(downloadURL(item), { method: "HEAD" }).catch(Response.error);
    if (status === 403) return t("This file contains a virus and is blocked.");
    if (status === 503) return t("This file is being scanned for viruses. Try again in a moment.");
}

// The items of "Shared with me" have no `version`, and get the thumbnail of the current one.
export function thumbnailURL(item, size = "medium") {
    const query = [`size=${size}`, item.version && `version=${item.version}`, state.access];
    return `/api/v1/files/${item.file_id}/thumbnail?${query.filter(Boolean).join("&")}`;
}

// Returns the API path of a document's pages. `below` is "", "/3" or "/3/text".
export function pagesPath(item, below) {
    return `files/${item.file_id}/pages${below}${item.version ? `?version=${item.version}` : ""}`;
}

export function pagesURL(item, below) {
    const path = pagesPath(item, below);
    return `/api/v1/${path}${state.access && (item.version ? "&" : "?")}${state.access}`;
}

export function zipURL(items) {
    const ids = items.map((item) => item.file_id).join(",");
    return `/api/v1/files/zip?${[`ids=${ids}`, state.access].filter(Boolean).join("&")}`;
}
