// Opens files in the viewer and keeps the URL in sync: `?view=ID` names the open file.
import { showLoadError } from "../api/connection.js";
import { t } from "../base/messages.js";
import { showError } from "../base/toasts.js";
import { urlOf } from "../navigation/places.js";
import { api } from "../api/client.js";
import { accessRequest } from "../sharing/share-commands.js";
import { state } from "../base/state.js";

let shownViewer = null;

function viewURL(item) {
    const url = urlOf(state.place);
    return `${url}${url.includes("?") ? "&" : "?"}view=${item.file_id}`;
}

// Opens a file in the viewer, whose arrows step through the other files of the listing. `onclose`
// is called when the viewer closes.
export async function view(item, onclose = () => {}, startsEditing = false) {
    const module = await import("./viewer.js")
        .catch(() => showLoadError(t("Couldn't open this file.")));
    // During a slow startup, both the user and `viewFromURL` may open the file.
    if (!module || shownViewer) return;
    const files = state.listing?.items.filter((other) => other?.type === "file") ?? [];
    const start = files.findIndex((other) => other.file_id === item.file_id);
    const viewer = new module.Viewer(start < 0 ? [item] : files, Math.max(0, start), startsEditing);
    viewer.addEventListener("step", () => {
        history.replaceState(history.state, "", viewURL(viewer.item));
        state.selection?.select([viewer.item.file_id]);
    });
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
        if (id) view(await api("GET", `files/${encodeURIComponent(id)}`));
    } catch (error) {
        showError(t("Couldn't open this file."), error, accessRequest(id, error));
    }
}
