// Sends uploads beside the page's own thread.
//
// The page posts { type: "start", id, folder, access, files: [{ path, file }], folders: [path] }, and later
// "pause", "resume", "cancel", or "choose" with a `choice` about files that are there already: "replace",
// "keep" or "skip". The worker posts the state of an upload whenever it has changed.
import { problemText, requestAgain } from "../api/request.js";
import { timeOfPhoto } from "./exif.js";
import { freeName, UploadFolders } from "./remote-folders.js";
import { packFiles, sendFile, sendPack } from "./send-files.js";

// Browsers open six connections to a server. Two stay free for the page.
const requestCountMax = 4;
// Files whose hashes are made, or whose chunks are sent, at the same time.
const fileCountMax = 3;
const reportMilliseconds = 120;
const failureCountMax = 200;

let requestCount = 0;
const waitingRequests = [];

async function inTurn(run) {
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

async function atOnce(items, count, run) {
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
        knownCount: 0,
        skippedCount: 0,
        byteCount: 0,
        sentByteCount: 0,
        failureCount: 0,
        failures: [],
        reason: "",
    };
    #order;
    #stop = new AbortController();
    #pause = null; // { promise, resolve } while paused
    #changed = new Set(); // folders with new files
    #isReported = false;
    choose = () => {};

    constructor(order) {
        this.#order = order;
        this.progress.fileCount = order.files.length;
        this.progress.byteCount = order.files.reduce((sum, { file }) => sum + file.size, 0);
        this.run();
    }

    // MARK: What the page is told

    report(changes = {}) {
        Object.assign(this.progress, changes);
        if (this.#isReported) return;
        this.#isReported = true;
        setTimeout(() => {
            this.#isReported = false;
            postMessage({
                id: this.#order.id,
                progress: this.progress,
                changed: [...this.#changed],
            });
            this.#changed.clear();
        }, reportMilliseconds);
    }

    fail(path, problem) {
        this.progress.failureCount += 1;
        if (this.progress.failures.length < failureCountMax) {
            this.progress.failures.push({ path, reason: problemText(problem) });
        }
        this.report();
    }

    // MARK: What the page asks for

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

    // Waits as long as it takes for a server that doesn't answer, or a session that has ended.
    ask = async (method, path, body) => {
        for (let attempt = 0;; attempt += 1) {
            await this.#pause?.promise;
            if (this.isCancelled) throw new DOMException("cancelled", "AbortError");
            try {
                const options = { body, access: this.#order.access, signal: this.#stop.signal };
                const answer = await inTurn(() => requestAgain(method, path, options, 3));
                if (this.progress.state === "waiting") {
                    this.report({ state: "sending", reason: "" });
                }
                return answer;
            } catch (problem) {
                if (this.isCancelled || !(problem.isTemporary || problem.status === 401)) {
                    throw problem;
                }
                if (body instanceof Blob && !(await isReadable(body))) throw unreadable();
                if (!this.#pause) this.report({ state: "waiting", reason: problemText(problem) });
                await new Promise((resolve) =>
                    setTimeout(resolve, Math.min(8000, 500 * 2 ** attempt))
                );
            }
        }
    };

    async run() {
        try {
            const files = await this.#prepare();
            this.report({ state: "sending" });
            const { packs, others } = packFiles(files);
            await Promise.all([
                atOnce(packs, requestCountMax, (pack) => this.#sendPack(pack)),
                atOnce(others, fileCountMax, (item) => this.#sendFile(item)),
            ]);
            if (!this.isCancelled) this.report({ state: "done" });
        } catch (problem) {
            if (this.isCancelled) return;
            this.fail("", problem);
            this.report({ state: "done" });
        }
    }

    // Makes the folders, and settles what happens to files that are there already.
    async #prepare() {
        const { folder, files, folders: paths } = this.#order;
        const folders = new UploadFolders(folder, this.ask);
        await atOnce(paths, requestCountMax, (path) => folders.at(path));
        if (paths.length > 0) this.#changed.add(folder);
        const placed = [];
        const taken = [];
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
                const known = items.get(item.name);
                if (!known) placed.push(item);
                else if (await isSame(known, file)) this.#finish(item, { isKnown: true });
                else taken.push(item);
            } catch (problem) {
                if (this.isCancelled) throw problem;
                this.fail(path, problem);
            }
        }
        if (taken.length === 0) return placed;
        const names = taken.slice(0, 5).map(({ path }) => path);
        const choice = await new Promise((resolve) => {
            this.choose = resolve;
            this.report({ state: "asking", takenCount: taken.length, takenNames: names });
        });
        if (choice === "skip") {
            this.report({
                skippedCount: taken.length,
                fileCount: this.progress.fileCount - taken.length,
                byteCount: this.progress.byteCount -
                    taken.reduce((sum, { file }) => sum + file.size, 0),
            });
            return placed;
        }
        if (choice === "keep") {
            for (const item of taken) {
                item.name = freeName(item.name, item.items);
                item.items.set(item.name, item);
            }
        }
        return placed.concat(taken);
    }

    #finish({ file, folder }, { isKnown = false, isCounted = false } = {}) {
        this.progress.doneCount += 1;
        if (isKnown) this.progress.knownCount += 1;
        if (!isCounted) this.progress.sentByteCount += file.size;
        if (!isKnown) this.#changed.add(folder);
        this.report();
    }

    async #sendPack(pack) {
        try {
            const results = await sendPack(pack, this.ask);
            results.forEach((result, place) => {
                if (result.error) this.fail(pack[place].path, result.error);
                else this.#finish(pack[place]);
            });
        } catch (problem) {
            if (this.isCancelled) return;
            // One file that can't be read spoils its pack. Send the files one by one.
            if (pack.length > 1) { for (const item of pack) await this.#sendPack([item]); }
            else this.fail(pack[0].path, problem);
        }
    }

    async #sendFile(item) {
        try {
            await sendFile(item, this.ask, (byteCount) => {
                this.report({ sentByteCount: this.progress.sentByteCount + byteCount });
            });
            this.#finish(item, { isCounted: true });
        } catch (problem) {
            if (!this.isCancelled) {
                this.fail(item.path, problem.name === "NotReadableError" ? unreadable() : problem);
            }
        }
    }
}

// Files that an earlier attempt has sent are not sent again. The server tells their time to the second, so a
// file that was uploaded in the second of its last change may have changed once more since: that one is asked
// about. So are files with several versions, because the time of the last upload isn't known. New photos were
// sent with the time when they were taken.
async function isSame(item, file) {
    const changed = Math.floor(file.lastModified / 1000);
    const isSettled = item.version === 1 && Date.parse(item.created_at) / 1000 > changed + 2;
    if (item.type !== "file" || item.size !== file.size || !isSettled) return false;
    const time = Math.floor(Date.parse(item.modified_at) / 1000);
    if (time === changed) return true;
    const taken = await timeOfPhoto(file);
    return taken !== null && time === Math.floor(taken / 1000);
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
    return {
        code: "unreadable",
        message: "This file was moved or changed on this computer. Add it again.",
    };
}

const runningUploads = new Map();

addEventListener("message", ({ data }) => {
    if (data.type === "start") runningUploads.set(data.id, new Upload(data));
    else if (data.type === "choose") runningUploads.get(data.id)?.choose(data.choice);
    else runningUploads.get(data.id)?.[data.type]();
});
