// An item gets a new ID when it moves to another drive. Its old address leads to the new one.
import { api } from "../api/client.js";
import { state } from "../base/state.js";
import { pathTo } from "../list/folder-cache.js";
import { go } from "./go.js";
import { urlOf } from "./places.js";

// Returns an item from its new drive, or null if it hasn't moved.
export function movedItem(id) {
    return api("GET", `files/${id}/moved`).catch(() => null);
}

// Replaces the page's address if its file or folder has moved.
export async function followMove() {
    const { place, user } = state;
    const file = new URLSearchParams(location.search).get("view");
    if (!user || !file && (place.kind !== "folder" || place.id === "root")) return;
    // The original of a move is in the trash, or gone.
    const isGone = (path) => path.some((folder) => folder.trashed_at);
    if (!file && !await pathTo(place.id).then(isGone, () => true)) return;
    const item = await movedItem(file ?? place.id);
    if (!item || state.place !== place) return;
    const folder = { kind: "folder", id: file ? item.parent_folder_id : item.file_id };
    await go(folder, true);
    if (file) history.replaceState(null, "", `${urlOf(folder)}?view=${item.file_id}`);
}
