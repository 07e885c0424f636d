// Lists that this page has seen, so that going back to a folder takes no time; and the way to a folder.
import { Listing } from "./listing.js";
import { addressOf, placeKinds } from "../navigation/places.js";
import { PhotoListing } from "../photos/photo-listing.js";
import { ask } from "../api/client.js";
import { remember, remembered, state } from "../base/state.js";

const listingCountMax = 60;
const orderCountMax = 300;
const seenListings = new Map(); // by address, the latest last
const knownFolders = new Map(); // id → folder
let rootID = null;

// The list of a place, perhaps from before; the caller refreshes it.
export function listingOf(place) {
    const address = addressOf(place);
    let listing = seenListings.get(address);
    seenListings.delete(address);
    if (!listing) {
        const kind = placeKinds[place.kind];
        const path = kind.path(place);
        const load = async (query) => {
            const answer = await ask("GET", `${path}${path.includes("?") ? "&" : "?"}${query}`);
            const items = answer.items ?? answer.results;
            items.forEach(learnFolder);
            if (place.kind === "starred") { for (const item of items) item.starred = true; }
            if (place.id === "root") {
                rootID ??= items[0]?.parent_folder_id ?? (await ask("GET", "files/root")).file_id;
            }
            return answer;
        };
        const List = place.kind === "photos" ? PhotoListing : Listing;
        listing = new List(
            load,
            kind.isOrdered ? rememberedOrder(place) : null,
            place.kind === "search" ? 100 : undefined, // somebody types meanwhile
        );
    }
    seenListings.set(address, listing);
    if (seenListings.size > listingCountMax) seenListings.delete(seenListings.keys().next().value);
    return listing;
}

// MARK: How each folder is shown

export function rememberedOrder(place) {
    const { time } = placeKinds[place.kind];
    const isByTime = time === "trashed_at" || rememberedView(place) === "timeline";
    const { order } = remembered("folders", {})[addressOf(place)] ?? {};
    return {
        by: isByTime ? "time" : "name",
        isDescending: isByTime,
        ...(rememberedView(place) !== "timeline" && order),
        time,
    };
}

export function rememberedView(place) {
    return remembered("folders", {})[addressOf(place)]?.view ?? placeKinds[place.kind].view ??
        "list";
}

export function rememberFolder(address, changes) {
    const all = Object.entries(remembered("folders", {})).filter(([known]) => known !== address);
    const entry = { ...remembered("folders", {})[address], ...changes };
    remember("folders", Object.fromEntries([...all, [address, entry]].slice(-orderCountMax)));
}

// MARK: Names of folders

export function learnFolder(item) {
    if (item.type === "folder") knownFolders.set(item.file_id, item);
}

export function isRoot(id) {
    return id === "root" || id === rootID;
}

// Folders that others share lie in their drives.
export async function isOwn(id) {
    if (id === "root") return true;
    rootID ??= (await ask("GET", "files/root")).file_id;
    return id.split("-")[0] === rootID.split("-")[0];
}

// The folders above a folder and itself, from the top. The root isn't among them.
export async function pathTo(id) {
    const path = [];
    while (id && !isRoot(id)) {
        if (!knownFolders.has(id)) {
            try {
                learnFolder(await ask("GET", `files/${id}`));
            } catch (problem) {
                if (path.length === 0) throw problem;
                break; // a folder above one that is shared isn't for us to see
            }
        }
        const folder = knownFolders.get(id);
        if (folder.parent_folder_id === null) break;
        path.unshift(folder);
        id = folder.parent_folder_id;
    }
    return path;
}

// MARK: Changes in all lists that show an item

function folderListing(id) {
    return seenListings.get(addressOf({ kind: "folder", id: isRoot(id) ? "root" : id }));
}

export function removeEverywhere(items) {
    const ids = new Set(items.map((item) => item.file_id));
    for (const listing of seenListings.values()) listing.remove(ids);
}

// Each into the list of its folder, if that was seen.
export function insertItems(items) {
    for (const folder of new Set(items.map((item) => item.parent_folder_id))) {
        items.forEach(learnFolder);
        folderListing(folder)?.insert(items.filter((item) => item.parent_folder_id === folder));
    }
    seenListings.get(addressOf({ kind: "photos" }))?.insert(items);
}

export function changeEverywhere(id, fields) {
    for (const listing of seenListings.values()) listing.change(id, fields);
    if (knownFolders.has(id)) knownFolders.set(id, { ...knownFolders.get(id), ...fields });
}

// Of the list that is shown, which may also have rows of these folders. Others are loaded anew when they are
// opened.
export function refreshFolders(ids) {
    const { listing } = state;
    if (!listing) return;
    const isShown = (id) => folderListing(id) === listing || listing.indexOf(id) >= 0;
    if ([...ids].some(isShown)) listing.refresh();
}
