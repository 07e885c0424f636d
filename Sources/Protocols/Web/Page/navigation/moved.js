// An item gets a new ID when it moves to another drive. Its old address leads to the new one.
import { api } from "../api/client.js";
import { t } from "../base/messages.js";
import { state } from "../base/state.js";
import { showError } from "../base/toasts.js";
import { pathTo } from "../list/folder-cache.js";
import { go } from "./go.js";
import { urlOf } from "./places.js";

// Returns an item from its new drive, or null if it hasn't moved.
export function movedItem(id) {
    return api("GET", `files/${encodeURIComponent(id)}/moved`).catch(() => null);
}

// The links that Nextcloud's apps make have only an item's number.
const linkedNumber = new URLSearchParams(location.search).get("number");

async function showItem(item) {
    const isFile = item.type === "file";
    const folder = { kind: "folder", id: isFile ? item.parent_folder_id : item.file_id };
    await go(folder, true);
    if (isFile) history.replaceState(null, "", `${urlOf(folder)}?view=${item.file_id}`);
}

// Replaces the page's address if its file or folder has moved, or is named by its number.
export async function followMove() {
    const { place, user } = state;
    if (user && linkedNumber) {
        return api("GET", `files?path=/&number=${encodeURIComponent(linkedNumber)}`)
            .then(showItem, (error) => showError(t("Couldn't open this file."), error));
    }
    const file = new URLSearchParams(location.search).get("view");
    if (!user || !file && (place.kind !== "folder" || place.id === "root")) return;
    // The original of a move is in the trash, or gone.
    const isGone = (path) => path.some((folder) => folder.trashed_at);
    if (!file && !await pathTo(place.id).then(isGone, () => true)) return;
    const item = await movedItem(file ?? place.id);
    if (item && state.place === place) await showItem(item);
}
