// Requests to the server. This module has no state, so that the worker for uploads can use it too.

// A refusal, or (with status 0) an answer that didn't come.
export class Problem extends Error {
    constructor(status, code, message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    // Whether this server answers no request at all for now.
    get isOutage() {
        return this.status === 0 || this.code === "node_drained";
    }

    // Whether the same request may work later.
    get isTemporary() {
        return this.status === 0 || this.status === 429 ||
            (this.status >= 500 && this.status !== 507);
    }
}

const problemTexts = {
    name_taken: "The name is taken; choose another.",
    name_empty: "A name needs at least one letter.",
    name_too_long: "The name is too long; shorten it.",
    name_malformed: "Such a name has letters, digits, dots and dashes, and no spaces.",
    name_slash: "A name can't have a slash in it.",
    name_reserved: "This name has a special meaning; choose another.",
    no_node: "It isn't there any more, or not for you to see.",
    forbidden: "You may look at this, but not change it. Ask its owner for access.",
    cycle: "A folder can't go into itself. Choose another place.",
    quota_exceeded: "Your space is used up. Empty the trash, or ask for more.",
    storage_full: "The disks of the servers are full. Tell who runs them.",
    unreachable: "The server doesn't answer. Check your connection.",
    node_drained: "This server is out of service. Use another one, or try again later.",
    changed: "Somebody else has changed it meanwhile. Look at it again.",
    other_drive: "It belongs to somebody else's files, so it can't move here. Copy it instead.",
    unauthorized: "Your session has ended. Log in again.",
    wrong_password: "The password isn't right. Try again.",
};

// What went wrong and what to do, for people.
export function problemText(problem) {
    const known = problemTexts[problem.code];
    if (known) return known;
    const text = problem.message || "Something went wrong.";
    return text[0].toUpperCase() + text.slice(1) + (/[.!?]$/.test(text) ? "" : ".");
}

// Sends one request below /api/v1/ and gives the JSON of its answer. An object as `body` becomes JSON.
// `access` is the part of the query with which the guest of a link is let in.
export async function request(method, path, { body, headers = {}, access = "", signal } = {}) {
    const isObject = body?.constructor === Object;
    const address = `/api/v1/${path}${access && (path.includes("?") ? "&" : "?")}${access}`;
    let answer;
    try {
        answer = await fetch(address, {
            method,
            signal,
            body: isObject ? JSON.stringify(body) : body,
            headers: isObject ? { "Content-Type": "application/json", ...headers } : headers,
        });
        if (answer.status === 204) return null;
        const isJSON = answer.headers.get("Content-Type")?.startsWith("application/json");
        const value = isJSON ? await answer.json() : null;
        if (answer.ok) return value;
        const { code = "failed", message = `The server answered ${answer.status}.` } =
            value?.error ?? {};
        throw new Problem(answer.status, code, message);
    } catch (error) {
        if (error instanceof Problem || signal?.aborted) throw error;
        throw new Problem(0, "unreachable", error.message);
    }
}

// Sends a request again while its problem is temporary, after longer and longer waits. All attempts have the
// same key, so the server does the change once.
export async function requestAgain(method, path, options = {}, attemptCount = 5) {
    const key = method === "GET"
        ? {}
        : { "Idempotency-Key": crypto.randomUUID?.() ?? String(Math.random()) };
    const headers = { ...key, ...options.headers };
    for (let attempt = 1;; attempt += 1) {
        try {
            return await request(method, path, { ...options, headers });
        } catch (problem) {
            if (!problem.isTemporary || attempt === attemptCount) throw problem;
            await new Promise((resolve) => setTimeout(resolve, 150 * 2 ** attempt));
        }
    }
}
