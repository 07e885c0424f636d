// Applies changes made elsewhere as they happen. Without a WebSocket, the listing is refreshed when
// the tab gets the focus.
import { checkVersion } from "./connection.js";
import { hasRoute } from "./routes.js";
import { isOwn, refreshFolders, removeFromListings } from "../list/folder-cache.js";
import { api } from "./client.js";
import { refreshUser } from "../navigation/sidebar.js";
import { state, watch } from "../base/state.js";

const retrySecondsMax = 30;
let liveSocket = null;
let liveDrive = null; // the drive part of an item ID; "" is the user's drive with all shared items
let isFeedPartial = false; // too many drives are shared with the user for one feed
let changesCursor = null;
let retrySeconds = 1;
let userTimer = 0;

// Subscribes to a change feed that covers the current folder.
export async function followPlace() {
    const id = state.place.id ?? "root";
    const isCovered = !isFeedPartial || await isOwn(id).catch(() => true);
    const drive = isCovered ? "" : id.split("-")[0];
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
        api("GET", "me").catch(() => {}); // detects whether the server is unreachable too
        setTimeout(() => {
            if (liveDrive === drive && !liveSocket) connect(drive);
        }, retrySeconds * 1000);
        retrySeconds = Math.min(retrySecondsMax, retrySeconds * 2);
    });
}

let isCatchingUp = false;
let isBehind = false;

// Fetches the latest changes, one request at a time. Events that arrive meanwhile cause one more
// request.
async function catchUp() {
    // Storage usage and notifications are refreshed at most once a second.
    userTimer ||= setTimeout(() => {
        userTimer = 0;
        refreshUser().catch(() => {});
    }, 1000);
    isBehind = true;
    if (isCatchingUp) return;
    isCatchingUp = true;
    try {
        while (isBehind) {
            isBehind = false;
            await fetchChanges();
        }
    } catch {} // the next message tries again
    isCatchingUp = false;
}

async function fetchChanges() {
    const socket = liveSocket;
    const query = new URLSearchParams({
        ...(changesCursor && { cursor: changesCursor }),
        ...(liveDrive && { drive: liveDrive }),
    });
    const response = await api("GET", `sync/changes?${query}`).catch((error) => {
        if (error.status !== 410) throw error;
    });
    if (socket !== liveSocket) return; // the cursor may belong to another drive
    if (!response) { // the cursor is too old
        changesCursor = null;
        isBehind = true;
        return;
    }
    if (response.is_partial && !isFeedPartial) {
        isFeedPartial = true;
        await followPlace();
        if (socket !== liveSocket) return;
    }
    const isFirst = changesCursor === null;
    changesCursor = response.cursor;
    if (isFirst) return state.listing?.refresh();
    if (response.has_more) isBehind = true;
    const { changes } = response;
    const gone = changes.filter(({ type }) => type === "delete");
    if (state.place.kind !== "trash") removeFromListings(gone);
    const changed = new Set(changes.map((change) => change.file_id));
    const isShown = state.listing?.items.some((item) => changed.has(item.file_id));
    // The open folder may have been shared or revoked.
    const isAffected = changed.has(state.place.id) || changes.some(({ type }) => type === "rescan");
    if (isShown || isAffected || state.place.kind !== "folder") state.listing?.refresh();
    else refreshFolders(new Set(changes.map((change) => change.parent_folder_id).filter(Boolean)));
}

export function refreshWhenVisible() {
    // Notifications arrive in the user's own drive, while the socket may be subscribed to another.
    setInterval(() => liveDrive && !document.hidden && refreshUser().catch(() => {}), 10_000);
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
