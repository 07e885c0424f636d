// Opens files in the viewer, and keeps the address in step: `?view=ID` is the file that is shown.
import { trashItems } from "../actions/operations.js";
import { isPossible } from "../base/commands.js";
import { canWriteHere, download } from "../actions/file-commands.js";
import { changeEverywhere } from "../list/folder-cache.js";
import { requestAgain } from "../api/request.js";
import { notifyNotLoaded } from "../api/connection.js";
import { announce, notifyProblem } from "../base/toasts.js";
import { addressOf } from "../navigation/places.js";
import { ask, downloadAddress, thumbnailAddress } from "../api/client.js";
import { accessRequest } from "../sharing/share-dialog.js";
import { state } from "../base/state.js";

let shownViewer = null;

function viewAddress(item) {
    const address = addressOf(state.place);
    return `${address}${address.includes("?") ? "&" : "?"}view=${item.file_id}`;
}

// The arrows go on to the other files of the list. `onclose` may show where they have ended.
export async function view(item, onclose = () => {}) {
    try {
        await import("./viewer.js");
    } catch {
        return notifyNotLoaded("The file can't be shown.");
    }
    const files = state.listing?.items.filter((other) => other?.type === "file") ?? [];
    const start = files.findIndex((other) => other.file_id === item.file_id);
    const viewer = document.createElement("cairn-viewer");
    viewer.host = {
        items: start < 0 ? [item] : files,
        start: Math.max(0, start),
        ask,
        isConnected: async () => {
            await ask("GET", "me").catch(() => {});
            return state.isConnected;
        },
        addressOf: downloadAddress,
        pictureOf: (shown) => `${thumbnailAddress(shown)}&size=large`,
        canWrite: canWriteHere(),
        announce,
        download: (shown) => download([shown]),
        remove: isPossible("trash") ? (shown) => trashItems([shown]) : null,
        save: (shown, body, tag) =>
            requestAgain("PUT", `files/${shown.file_id}/content`, {
                body,
                access: state.access,
                headers: tag ? { "If-Match": tag } : {},
            }),
        onsaved: (saved) => changeEverywhere(saved.file_id, saved),
        onchange: (shown) => {
            history.replaceState(history.state, "", viewAddress(shown));
            state.selection?.select([shown.file_id]);
        },
    };
    if (!new URLSearchParams(location.search).has("view")) {
        history.pushState({ isViewing: true }, "", viewAddress(item));
    }
    shownViewer = viewer;
    document.body.append(viewer);
    viewer.dialog.addEventListener("close", () => {
        shownViewer = null;
        onclose();
        if (history.state?.isViewing) history.back();
        else if (new URLSearchParams(location.search).has("view")) {
            history.replaceState(null, "", addressOf(state.place));
        }
    });
}

// The Back button closes the viewer. Gives whether that was all.
export function closeViewer() {
    if (!shownViewer) return false;
    if (shownViewer.mayLeave()) shownViewer.dialog.close();
    else history.pushState({ isViewing: true }, "", viewAddress(shownViewer.item));
    return true;
}

// For an address that names a file.
export async function viewFromAddress() {
    const id = new URLSearchParams(location.search).get("view");
    try {
        if (id) view(await ask("GET", `files/${id}`));
    } catch (problem) {
        notifyProblem("The file can't be shown.", problem, accessRequest(id, problem));
    }
}
