// Requests of the person at the page: they notice when the session or the connection ends.
import { isToBeKept, keepAnswer, keptAnswer } from "./offline-cache.js";
import { request, requestAgain } from "./request.js";
import { state, update } from "../base/state.js";

// Gives the JSON of the answer. Throws a `Problem`. Without a connection, lists are as they were last seen.
export async function ask(method, path, body) {
    try {
        if (method === "GET" && !state.access) return await read(path);
        const options = { body, access: state.access };
        const answer = await requestAgain(method, path, options, attemptCount());
        update({ isConnected: true });
        return answer;
    } catch (problem) {
        if (problem.code === "unauthorized" && !state.access) update({ person: null });
        if (problem.isOutage) loseConnection(problem);
        throw problem;
    }
}

// Once it is known that nobody answers, people are told at once.
function attemptCount() {
    return state.isConnected && navigator.onLine ? 5 : 1;
}

async function read(path) {
    const count = attemptCount();
    try {
        const answer = await request("GET", path);
        update({ isConnected: true });
        if (isToBeKept(path)) keepAnswer(path, answer);
        return answer;
    } catch (problem) {
        if (!problem.isTemporary) throw problem;
        if (problem.isOutage) {
            loseConnection(problem);
            const kept = await keptAnswer(path);
            if (kept) return kept;
        }
        if (count === 1 || !navigator.onLine || problem.code === "node_drained") throw problem;
        return requestAgain("GET", path, {}, count - 1);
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
        } catch (problem) {
            update({ isConnected: !problem.isOutage, isDrained: problem.code === "node_drained" });
        }
    }
    isProbing = false;
}

// Where the bytes of a file are, also for an element's `src`. A folder comes as a zip.
export function downloadAddress(item, version) {
    if (item.type === "folder") return zipAddress([item]);
    const query = [version && `version=${version}`, state.access].filter(Boolean).join("&");
    return `/api/v1/files/${item.file_id}/download${query && "?"}${query}`;
}

// A small picture of it.
export function thumbnailAddress(item) {
    const query = [`version=${item.version}`, state.access].filter(Boolean).join("&");
    return `/api/v1/files/${item.file_id}/thumbnail?${query}`;
}

export function zipAddress(items) {
    const ids = items.map((item) => item.file_id).join(",");
    return `/api/v1/files/zip?${[`ids=${ids}`, state.access].filter(Boolean).join("&")}`;
}
