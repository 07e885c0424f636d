// What the browser keeps of an account, so that folders seen before open without a connection: the last answers
// of the server, by their paths.
//
// 1. Answers are kept for the account that the page has seen last, and read for no other.
// 2. A log-out deletes them, and so does the end of a session.
import { remember, remembered, state, watch } from "../base/state.js";
import { forgetUploads } from "../uploads/upload-store.js";

// Lists from their beginning, files and folders, and the account.
const keptPaths =
    /^(me|recent|starred|shared-with-me|trash|files\/[^/?]+|folders\/[^/]+\/contents)(\?|$)/;
const laterPages = /[?&](cursor|page)=/;
const answerCountMax = 500;
const storePrefix = "cairn-answers-";
const logOuts = globalThis.BroadcastChannel && new BroadcastChannel("cairn-log-outs");

const storingMilliseconds = 1000; // people come first
const newAnswers = new Map();
let storeTimer = 0;

export function isToBeKept(path) {
    return keptPaths.test(path) && !laterPages.test(path);
}

export function keepAnswer(path, answer) {
    if (!globalThis.caches) return;
    newAnswers.set(path, answer);
    storeTimer ||= setTimeout(storeAnswers, storingMilliseconds);
}

async function storeAnswers() {
    storeTimer = 0;
    if (!state.person) return; // (1)
    const answers = [...newAnswers];
    newAnswers.clear();
    const store = await caches.open(storePrefix + state.person.user_id);
    for (const [path, answer] of answers) {
        await store.put(addressOfAnswer(path), Response.json(answer));
    }
    // The oldest come first.
    const all = await store.keys();
    for (const request of all.slice(0, -answerCountMax)) await store.delete(request);
}

function addressOfAnswer(path) {
    return `/api/v1/${path}`;
}

// Gives null if there is none.
export async function keptAnswer(path) {
    const account = state.person?.user_id ?? remembered("account", null);
    if (!globalThis.caches || !account) return null;
    const answer = await caches.match(addressOfAnswer(path), { cacheName: storePrefix + account });
    return answer?.json() ?? null;
}

async function forgetAnswers(isForgotten) {
    for (const name of await globalThis.caches?.keys() ?? []) {
        if (name.startsWith(storePrefix) && isForgotten(name)) await caches.delete(name);
    }
}

export function watchAccount() {
    watch(["person"], () => {
        if (!state.person) return;
        const account = state.person.user_id;
        remember("account", account);
        forgetAnswers((name) => name !== storePrefix + account);
    });
    // Other tabs have the account's files in memory.
    if (logOuts) logOuts.onmessage = () => state.person && location.assign("/drive");
}

// After the end of a session, with or without a log-out.
export function forgetSession() {
    remember("account", null);
    newAnswers.clear();
    return forgetAnswers(() => true);
}

// Deletes everything of the account that this browser has. What is about the browser stays, such as its colours.
export async function forgetAccount() {
    remember("folders", {});
    await Promise.all([forgetSession(), forgetUploads()]);
    logOuts?.postMessage("");
}
