// Sends HTTP requests to the API. The upload worker uses this module too.
import { t } from "../base/messages.js";

// An error response, or a network failure (status 0).
export class APIError extends Error {
    constructor(status, code, message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    // True if the server currently can't serve any request.
    get isOutage() {
        return this.status === 0 || this.code === "node_drained";
    }

    // True if a retry may succeed.
    get isTemporary() {
        return this.status === 0 || this.status === 429 ||
            (this.status >= 500 && this.status !== 507);
    }
}

const errorMessages = {
    name_taken: t("This name is already in use. Choose another one."),
    name_empty: t("The name can't be empty."),
    name_too_long: t("The name is too long. Choose a shorter one."),
    name_malformed: t("Use only letters, digits, dots and hyphens."),
    name_slash: t("A name can't contain a slash."),
    name_reserved: t("This name is reserved. Choose another one."),
    no_item: t("This item doesn't exist, or you don't have access to it."),
    forbidden: t("You don't have permission to do this. Ask the owner for access."),
    cycle: t("A folder can't be moved into itself. Choose another destination."),
    quota_exceeded: t(
        "Your storage is full. Empty the trash, cancel unfinished uploads in the " +
            "settings, or ask your administrator for more.",
    ),
    link_byte_limit: t("This link can't accept that much data. Ask its owner to raise the limit."),
    link_file_limit: t("This link can't accept more files. Ask its owner to raise the limit."),
    storage_full: t("The server is out of disk space. Contact your administrator."),
    unreachable: t("Can't reach the server. Check your connection."),
    node_drained: t("This server is out of service. Use another one, or try again later."),
    changed: t("Someone else has changed this item. Reload it and try again."),
    unauthorized: t("Your session has expired. Log in again."),
    account_changed: t("Your session has expired. Log in again."),
    wrong_password: t("Incorrect password. Try again."),
    upload_unreadable: t("This file was moved or modified during the upload. Upload it again."),
};

// Returns a message for the user that says what went wrong and what to do.
export function errorMessage(error) {
    const known = errorMessages[error.code];
    if (known) return known;
    const text = error.message || t("Something went wrong.");
    return text[0].toUpperCase() + text.slice(1) + (/[.!?]$/.test(text) ? "" : ".");
}

// All tabs share the session's cookie, so a login can replace it at any time. Requests therefore
// name the page's first account, and the server refuses them under any other.
export let boundAccount = null;
// These requests find out or change who is logged in.
const unboundRequests = /^(GET me$|POST logout$|\w+ login\b)/;

export function bindAccount(id) {
    boundAccount ??= id;
}

// Sends one request below /api/v1/ and returns the response's JSON. A plain object as `body` is
// sent as JSON. `access` holds the query parameters that authorize a guest of a link.
export async function request(method, path, options = {}) {
    const { body, access = "", signal } = options;
    const headers = { ...options.headers };
    if (boundAccount && !unboundRequests.test(`${method} ${path}`)) {
        headers["Cairn-Account"] = boundAccount;
    }
    const isObject = body?.constructor === Object;
    const url = `/api/v1/${path}${access && (path.includes("?") ? "&" : "?")}${access}`;
    let response;
    try {
        response = await fetch(url, {
            method,
            signal,
            body: isObject ? JSON.stringify(body) : body,
            headers: isObject ? { "Content-Type": "application/json", ...headers } : headers,
        });
        if (response.status === 204) return null;
        if (response.headers.has("Cairn-Partial")) dispatchEvent(new Event("partiallist"));
        const isJSON = response.headers.get("Content-Type")?.startsWith("application/json");
        const value = isJSON ? await response.json() : null;
        if (response.ok) return value;
        const {
            code = "failed",
            message = t("The server responded with status {status}.", { status: response.status }),
        } = value?.error ?? {};
        throw new APIError(response.status, code, message);
    } catch (error) {
        if (error instanceof APIError || signal?.aborted) throw error;
        throw new APIError(0, "unreachable", error.message);
    }
}

// Retries temporary errors with exponential backoff. All attempts carry the same idempotency key,
// so the server applies a change only once.
export async function requestWithRetry(method, path, options = {}, attemptCount = 5) {
    const key = method === "GET"
        ? {}
        : { "Idempotency-Key": crypto.randomUUID?.() ?? String(Math.random()) };
    const headers = { ...key, ...options.headers };
    for (let attempt = 1;; attempt += 1) {
        try {
            return await request(method, path, { ...options, headers });
        } catch (error) {
            if (!error.isTemporary || attempt === attemptCount) throw error;
            await new Promise((resolve) => setTimeout(resolve, 150 * 2 ** attempt));
        }
    }
}
