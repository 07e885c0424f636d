// Shows what others change, as it happens. A server without events is asked again when the page is looked at.
import { checkVersion } from "./connection.js";
import { hasRoute } from "./routes.js";
import { isOwn, refreshFolders, removeEverywhere } from "../list/folder-cache.js";
import { ask } from "./client.js";
import { refreshSpace } from "../navigation/sidebar.js";
import { state, watch } from "../base/state.js";

const retrySecondsMax = 30;
let liveSocket = null;
let liveDrive = null; // the part of an id that names the drive; "" is the own one
let changesCursor = null;
let retrySeconds = 1;
let personTimer = 0;

// Listens for changes in the drive of what is shown.
export async function followPlace() {
    const id = state.place.id ?? "root";
    const drive = await isOwn(id).catch(() => true) ? "" : id.split("-")[0];
    if (drive === liveDrive && liveSocket) return;
    liveDrive = drive;
    liveSocket?.close();
    liveSocket = null;
    if (hasRoute("GET events") && !state.access) connect(drive);
}

function connect(drive) {
    const socket = new WebSocket(`/api/v1/events${drive && `?drive=${drive}`}`);
    liveSocket = socket;
    changesCursor = null;
    socket.addEventListener("open", () => {
        if (retrySeconds > 1) checkVersion(); // the server may have been upgraded meanwhile
        retrySeconds = 1;
        catchUp();
    });
    socket.addEventListener("message", catchUp);
    socket.addEventListener("close", () => {
        if (liveSocket !== socket) return;
        liveSocket = null;
        ask("GET", "me").catch(() => {}); // tells whether the connection has ended as well
        setTimeout(() => {
            if (liveDrive === drive && !liveSocket) connect(drive);
        }, retrySeconds * 1000);
        retrySeconds = Math.min(retrySecondsMax, retrySeconds * 2);
    });
}

let isCatchingUp = false;
let isBehind = false;

// One question at a time. News that arrive meanwhile lead to one more.
async function catchUp() {
    // Many changes lead to one question for the used space and for notifications.
    personTimer ||= setTimeout(() => {
        personTimer = 0;
        refreshSpace().catch(() => {});
    }, 1000);
    isBehind = true;
    if (isCatchingUp) return;
    isCatchingUp = true;
    try {
        while (isBehind) {
            isBehind = false;
            await takeChanges();
        }
    } catch {} // the next message tries again
    isCatchingUp = false;
}

async function takeChanges() {
    const socket = liveSocket;
    const query = new URLSearchParams({
        ...(changesCursor && { cursor: changesCursor }),
        ...(liveDrive && { drive: liveDrive }),
    });
    const answer = await ask("GET", `sync/changes?${query}`).catch((problem) => {
        if (problem.status !== 410) throw problem;
    });
    if (socket !== liveSocket) return; // the cursor may belong to another drive
    if (!answer) { // the cursor is too old
        changesCursor = null;
        isBehind = true;
        return;
    }
    const isFirst = changesCursor === null;
    changesCursor = answer.cursor;
    if (isFirst) return state.listing?.refresh();
    if (answer.has_more) isBehind = true;
    const { changes } = answer;
    const gone = changes.filter(({ type }) => type === "trashed" || type === "deleted");
    if (state.place.kind !== "trash") removeEverywhere(gone);
    const changed = new Set(changes.map((change) => change.file_id));
    const isShown = state.listing?.items.some((item) => changed.has(item.file_id));
    if (isShown || state.place.kind !== "folder") state.listing?.refresh();
    else refreshFolders(new Set(changes.map((change) => change.parent_folder_id).filter(Boolean)));
}

export function refreshWhenSeen() {
    // Notifications come to the own drive, while the socket may follow another one.
    setInterval(() => liveDrive && !document.hidden && refreshSpace().catch(() => {}), 10_000);
    watch(["isConnected"], () => {
        if (!state.isConnected) return;
        state.listing?.refresh();
        if (!liveSocket && liveDrive !== null && hasRoute("GET events")) connect(liveDrive);
    });
    document.addEventListener("visibilitychange", () => {
        if (!document.hidden && !liveSocket) state.listing?.refresh();
    });
    addEventListener("focus", () => {
        if (!liveSocket) state.listing?.refresh();
    });
}
