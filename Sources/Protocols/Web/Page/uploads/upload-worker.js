// Runs uploads off the main thread.
//
// The page posts { type: "start", id, folder, access, files: [{ path, file }], folders: [path] }.
// Later it may post "pause", "resume", "cancel", or "choose" with a `choice` for name conflicts:
// "replace", "keep" or "skip". The worker posts an upload's progress whenever it changes.
// Each message names the page's `account`, which is null for a guest.
// An upload into a vault reports `isVault`, and waits for "choose" or "cancel".
import { bindAccount, requestWithRetry } from "../api/request.js";
import { RemoteFolders, uniqueName } from "./remote-folders.js";
import { batchFiles, sendBatch, sendFile } from "./send-files.js";

// Browsers open six connections to a server. Two are left for the page.
const requestCountMax = 4;
// At most this many large files are hashed or sent at the same time.
const fileCountMax = 3;
const reportMilliseconds = 120;
const failureCountMax = 200;

let requestCount = 0;
const waitingRequests = [];

async function withRequestSlot(run) {
    if (requestCount === requestCountMax) {
        await new Promise((resolve) => waitingRequests.push(resolve));
    } else requestCount += 1;
    try {
        return await run();
    } finally {
        const next = waitingRequests.shift();
        if (next) next();
        else requestCount -= 1;
    }
}

async function forEachConcurrently(items, count, run) {
    const rest = items[Symbol.iterator]();
    await Promise.all(Array.from({ length: count }, async () => {
        for (const item of rest) await run(item);
    }));
}

class Upload {
    progress = {
        state: "preparing", // then "asking", "sending", "waiting", "paused", "done", "cancelled"
        fileCount: 0,
        doneCount: 0,
        unchangedCount: 0,
        skippedCount: 0,
        byteCount: 0,
        sentByteCount: 0,
        failureCount: 0,
        failures: [],
        reason: null,
    };
    #job;
    #stop = new AbortController();
    #pause = null; // { promise, resolve } while paused
    #changed = new Set(); // folders with new files
    #isReported = false;
    choose = (_choice) => {};

    constructor(job) {
        this.#job = job;
        this.progress.fileCount = job.files.length;
        this.progress.byteCount = job.files.reduce((sum, { file }) => sum + file.size, 0);
        this.run();
    }

    // MARK: Reporting progress

    report(changes = {}) {
        Object.assign(this.progress, changes);
        if (this.#isReported) return;
        this.#isReported = true;
        setTimeout(() => {
            this.#isReported = false;
            postMessage({
                id: this.#job.id,
                progress: this.progress,
                changed: [...this.#changed],
            });
            this.#changed.clear();
        }, reportMilliseconds);
    }

    fail(path, error) {
        this.progress.failureCount += 1;
        if (this.progress.failures.length < failureCountMax) {
            this.progress.failures.push({ path, reason: reasonOf(error) });
        }
        this.report();
    }

    #ask(question) {
        this.#stop.signal.throwIfAborted();
        return new Promise((resolve) => {
            this.choose = resolve;
            this.report(question);
        });
    }

    // MARK: Commands from the page

    pause() {
        if (this.#pause) return;
        this.#pause = Promise.withResolvers();
        this.report({ state: "paused" });
    }

    resume() {
        this.#pause?.resolve();
        this.#pause = null;
        this.report({ state: "sending" });
    }

    cancel() {
        this.#stop.abort();
        this.#pause?.resolve();
        this.choose("skip");
        this.report({ state: "cancelled" });
    }

    get isCancelled() {
        return this.#stop.signal.aborted;
    }

    // MARK: Sending

    // Retries indefinitely while the server is unreachable or the session has expired.
    api = async (method, path, body) => {
        for (let attempt = 0;; attempt += 1) {
            await this.#pause?.promise;
            if (this.isCancelled) throw new DOMException("cancelled", "AbortError");
            try {
                const options = { body, access: this.#job.access, signal: this.#stop.signal };
                const response = await withRequestSlot(() =>
                    requestWithRetry(method, path, options, 3)
                );
                if (this.progress.state === "waiting") {
                    this.report({ state: "sending", reason: null });
                }
                return response;
            } catch (error) {
                if (this.isCancelled || !(error.isTemporary || error.status === 401)) {
                    throw error;
                }
                if (body instanceof Blob && !(await isReadable(body))) throw unreadable();
                if (!this.#pause) this.report({ state: "waiting", reason: reasonOf(error) });
                await new Promise((resolve) =>
                    setTimeout(resolve, Math.min(8000, 500 * 2 ** attempt))
                );
            }
        }
    };

    async run() {
        try {
            const files = await this.#prepare();
            if (this.isCancelled) return;
            this.report({ state: "sending" });
            const { batches, others } = batchFiles(files);
            await Promise.all([
                forEachConcurrently(batches, requestCountMax, (batch) => this.#sendBatch(batch)),
                forEachConcurrently(others, fileCountMax, (item) => this.#sendFile(item)),
            ]);
            if (!this.isCancelled) this.report({ state: "done" });
        } catch (error) {
            if (this.isCancelled) return;
            this.fail("", error);
            this.report({ state: "done" });
        }
    }

    // Creates the folders and resolves name conflicts. Returns the files to upload.
    async #prepare() {
        const { folder, files, folders: paths } = this.#job;
        const folders = new RemoteFolders(folder, this.api);
        const target = await folders.at("").catch(() => null); // each file reports the error below
        if (target?.items.has("vault.cryptomator")) await this.#ask({ isVault: true });
        await forEachConcurrently(paths, requestCountMax, async (path) => {
            try {
                await folders.at(path);
            } catch (error) {
                if (this.isCancelled) throw error;
                // A folder's files fail below, so only a folder without files counts here.
                if (!files.some((file) => file.path.startsWith(`${path}/`))) this.fail(path, error);
            }
        });
        if (paths.length > 0) this.#changed.add(folder);
        const placed = [];
        const conflicts = [];
        for (const { path, file } of files) {
            const slash = path.lastIndexOf("/");
            try {
                const { id, items } = await folders.at(path.slice(0, Math.max(0, slash)));
                const item = {
                    path,
                    file,
                    folder: id,
                    items,
                    name: path.slice(slash + 1).normalize("NFC"),
                };
                const existing = items.get(item.name);
                if (!existing) placed.push(item);
                else if (isSame(existing, file)) this.#finish(item, { isUnchanged: true });
                else conflicts.push(item);
            } catch (error) {
                if (this.isCancelled) throw error;
                this.fail(path, error);
            }
        }
        if (conflicts.length === 0) return placed;
        const names = conflicts.slice(0, 5).map(({ path }) => path);
        const choice = await this.#ask({
            state: "asking",
            conflictCount: conflicts.length,
            conflictNames: names,
        });
        if (choice === "skip") {
            this.report({
                skippedCount: conflicts.length,
                fileCount: this.progress.fileCount - conflicts.length,
                byteCount: this.progress.byteCount -
                    conflicts.reduce((sum, { file }) => sum + file.size, 0),
            });
            return placed;
        }
        if (choice === "keep") {
            // The other files of this upload need their names too.
            for (const item of placed) item.items.set(item.name, item);
            for (const item of conflicts) {
                item.name = uniqueName(item.name, item.items);
                item.items.set(item.name, item);
            }
        }
        return placed.concat(conflicts);
    }

    #finish({ file, folder }, { isUnchanged = false, isCounted = false } = {}) {
        this.progress.doneCount += 1;
        if (isUnchanged) this.progress.unchangedCount += 1;
        if (!isCounted) this.progress.sentByteCount += file.size;
        if (!isUnchanged) this.#changed.add(folder);
        this.report();
    }

    async #sendBatch(batch) {
        try {
            const results = await sendBatch(batch, this.api);
            results.forEach((result, index) => {
                if (result.error) this.fail(batch[index].path, result.error);
                else this.#finish(batch[index]);
            });
        } catch (error) {
            if (this.isCancelled) return;
            // One unreadable file fails its whole batch, so send the files one by one.
            if (batch.length > 1) { for (const item of batch) await this.#sendBatch([item]); }
            else this.fail(batch[0].path, error);
        }
    }

    async #sendFile(item) {
        try {
            const onsent = (byteCount) =>
                this.report({ sentByteCount: this.progress.sentByteCount + byteCount });
            // Cancels an upload on the server. If the request fails, the upload expires later.
            const discard = (id) =>
                requestWithRetry("DELETE", `uploads/${id}`, { access: this.#job.access }, 2)
                    .catch(() => {});
            await sendFile(item, this.api, onsent, discard);
            this.#finish(item, { isCounted: true });
        } catch (error) {
            if (!this.isCancelled) {
                this.fail(item.path, error.name === "NotReadableError" ? unreadable() : error);
            }
        }
    }
}

// Returns whether an earlier attempt has uploaded this file. The server's times have a resolution
// of one second, so a file uploaded right after its last change may have changed again, and counts
// as a conflict. So does a file with several versions, whose last upload time is unknown.
function isSame(item, file) {
    const changed = Math.floor(file.lastModified / 1000);
    const isStable = item.version === 1 && Date.parse(item.created_at) / 1000 > changed + 2;
    if (item.type !== "file" || item.size !== file.size || !isStable) return false;
    return Math.floor(Date.parse(item.modified_at) / 1000) === changed;
}

async function isReadable(blob) {
    try {
        const reader = blob.stream().getReader();
        while (!(await reader.read()).done);
        return true;
    } catch {
        return false;
    }
}

function unreadable() {
    return { code: "upload_unreadable" };
}

// The page turns this into a message in its language.
function reasonOf({ code, message }) {
    return { code, message };
}

const runningUploads = new Map();

addEventListener("message", ({ data }) => {
    bindAccount(data.account);
    if (data.type === "start") runningUploads.set(data.id, new Upload(data));
    else if (data.type === "choose") runningUploads.get(data.id)?.choose(data.choice);
    else runningUploads.get(data.id)?.[data.type]();
});
