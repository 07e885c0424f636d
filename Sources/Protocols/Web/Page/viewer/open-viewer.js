// Opens files in the viewer and keeps the URL in sync: `?view=ID` names the open file.
import { trashItems } from "../actions/operations.js";
import { isEnabled } from "../base/commands.js";
import { canWriteHere, download } from "../actions/file-commands.js";
import { updateInListings } from "../list/folder-cache.js";
import { requestWithRetry } from "../api/request.js";
import { showLoadError } from "../api/connection.js";
import { announce, showError, showToast } from "../base/toasts.js";
import { urlOf } from "../navigation/places.js";
import { api, downloadURL, pagesPath, pagesURL, scanRefusal } from "../api/client.js";
import { accessRequest } from "../sharing/share-dialog.js";
import { state } from "../base/state.js";

let shownViewer = null;

function viewURL(item) {
    const url = urlOf(state.place);
    return `${url}${url.includes("?") ? "&" : "?"}view=${item.file_id}`;
}

// Opens a file in the viewer, whose arrows step through the other files of the listing. `onclose`
// is called when the viewer closes.
export async function view(item, onclose = () => {}, startsEditing = false) {
    try {
        await import("./viewer.js");
    } catch {
        return showLoadError("Couldn't open this file.");
    }
    // During a slow startup, both the user and `viewFromURL` may open the file.
    if (shownViewer) return;
    const files = state.listing?.items.filter((other) => other?.type === "file") ?? [];
    const start = files.findIndex((other) => other.file_id === item.file_id);
    const viewer = document.createElement("cairn-viewer");
    viewer.host = {
        items: start < 0 ? [item] : files,
        start: Math.max(0, start),
        api,
        isConnected: async () => {
            await api("GET", "me").catch(() => {});
            return state.isConnected;
        },
        urlOf: downloadURL,
        scanRefusal,
        pagesOf: (shown) => ({
            get: (below) => api("GET", pagesPath(shown, below)),
            urlOf: (below) => pagesURL(shown, below),
        }),
        canWrite: () => state.permissionLoaded.then(canWriteHere),
        isInFolder: state.place?.kind === "folder",
        account: state.access ? null : state.user?.user_id,
        startsEditing,
        warn: (text) => showToast(text, null, true),
        announce,
        download: (shown) => download([shown]),
        remove: isEnabled("trash") ? (shown) => trashItems([shown]) : null,
        save: (shown, body, etag) =>
            requestWithRetry("PUT", `files/${shown.file_id}/content`, {
                body,
                access: state.access,
                headers: etag ? { "If-Match": etag } : {},
            }),
        onsaved: (saved) => updateInListings(saved.file_id, saved),
        onchange: (shown) => {
            history.replaceState(history.state, "", viewURL(shown));
            state.selection?.select([shown.file_id]);
        },
    };
    if (!new URLSearchParams(location.search).has("view")) {
        history.pushState({ isViewing: true }, "", viewURL(item));
    }
    shownViewer = viewer;
    document.body.append(viewer);
    viewer.dialog.addEventListener("close", () => {
        shownViewer = null;
        onclose();
        if (history.state?.isViewing) history.back();
        else if (new URLSearchParams(location.search).has("view")) {
            history.replaceState(null, "", urlOf(state.place));
        }
    });
}

// Closes the viewer when the user navigates back. Returns whether a viewer was open.
export function closeViewer() {
    if (!shownViewer) return false;
    if (shownViewer.canLeave()) shownViewer.dialog.close();
    else history.pushState({ isViewing: true }, "", viewURL(shownViewer.item));
    return true;
}

// Opens the file that the URL names, if any.
export async function viewFromURL() {
    const id = new URLSearchParams(location.search).get("view");
    try {
        if (id) view(await api("GET", `files/${id}`));
    } catch (error) {
        showError("Couldn't open this file.", error, accessRequest(id, error));
    }
}
