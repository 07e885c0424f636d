// Caches the listings of visited places, so that going back is instant, and resolves folder paths.
import { Listing } from "./listing.js";
import { placeKinds, urlOf } from "../navigation/places.js";
import { PhotoListing } from "../photos/photo-listing.js";
import { SearchListing } from "./search-listing.js";
import { api } from "../api/client.js";
import { loadPreference, savePreference, state } from "../base/state.js";

const listingCountMax = 60;
const orderCountMax = 300;
const cachedListings = new Map(); // by URL, the most recently used last
const cachedFolders = new Map(); // id → folder
let rootID = null;

// Returns the listing of a place, which may be stale. The caller refreshes it.
export function listingOf(place) {
    // A folder's timeline has the photos of its subfolders too.
    const isTimeline = place.kind === "photos" || savedView(place) === "timeline";
    const url = urlOf(place) + (isTimeline ? "#timeline" : "");
    let listing = cachedListings.get(url);
    cachedListings.delete(url);
    if (!listing) {
        const kind = placeKinds[isTimeline ? "photos" : place.kind];
        const path = kind.path(place);
        const load = async (query) => {
            const url = `${path}${path.includes("?") ? "&" : "?"}${query}`;
            if (isTimeline) return api("GET", url);
            const response = await loadFullPage(url);
            if (place.team) {
                // Only managers can delete permanently.
                const { permission } = await api("GET", `teams/${place.team}`);
                for (const item of response.items) item.isInOwnersTrash = permission !== "owner";
            } else if (place.kind === "trash" && !response.has_more) {
                response.items = response.items.concat(await sharedTrash());
            }
            if (place.kind === "folder" && response.has_more) {
                // The server omits a folder's item count if some children may be hidden from the
                // user.
                response.total ??= (await api("GET", `files/${place.id}`)).child_count;
            }
            const items = response.items ?? response.results;
            items.forEach(cacheFolder);
            if (place.id === "root") {
                rootID ??= items[0]?.parent_folder_id ?? (await api("GET", "files/root")).file_id;
            }
            return response;
        };
        const List = isTimeline ? PhotoListing : Listing;
        listing = place.kind === "search"
            ? new SearchListing(load, place.isTyped)
            : new List(load, kind.isOrdered && !place.team ? savedOrder(place) : null);
    }
    cachedListings.set(url, listing);
    if (cachedListings.size > listingCountMax) {
        cachedListings.delete(cachedListings.keys().next().value);
    }
    return listing;
}

// Returns the items that the user has trashed in other users' folders.
async function sharedTrash() {
    const items = [];
    let position = "";
    while (position !== null) {
        const page = await api("GET", `trash/shared?limit=1000${position}`);
        items.push(...page.items.map((item) => ({ ...item, isInOwnersTrash: true })));
        position = page.cursor ? `&cursor=${encodeURIComponent(page.cursor)}` : null;
    }
    return items;
}

// The server may end a page early, but a listing expects all pages except the last to be full.
async function loadFullPage(url) {
    const [path, queryText] = url.split("?");
    const query = new URLSearchParams(queryText);
    const limit = Number(query.get("limit"));
    let response = await api("GET", url);
    const key = response.results ? "results" : "items";
    while (response.has_more && response[key].length < limit) {
        query.delete("page");
        query.set("cursor", response.cursor);
        query.set("limit", String(limit - response[key].length));
        const next = await api("GET", `${path}?${query}`);
        response = { ...response, ...next, [key]: [...response[key], ...next[key]] };
    }
    return response;
}

// MARK: View preferences per folder

function savedOrder(place) {
    const { time } = placeKinds[place.kind];
    const isByTime = time === "trashed_at";
    const { order } = loadPreference("folders", {})[urlOf(place)] ?? {};
    return { by: isByTime ? "time" : "name", isDescending: isByTime, ...order, time };
}

export function hasTimeline({ kind }) {
    return kind === "folder" || kind === "photos";
}

export function savedView(place) {
    const view = loadPreference("folders", {})[urlOf(place)]?.view ?? placeKinds[place.kind].view;
    return view === "timeline" && !hasTimeline(place) ? "tiles" : view ?? "list";
}

export function saveFolderPreferences(url, changes) {
    const all = Object.entries(loadPreference("folders", {})).filter(([known]) => known !== url);
    const entry = { ...loadPreference("folders", {})[url], ...changes };
    savePreference("folders", Object.fromEntries([...all, [url, entry]].slice(-orderCountMax)));
}

// MARK: Folder paths

function cacheFolder(item) {
    useTeamTitle(item);
    if (item.type === "folder") cachedFolders.set(item.file_id, item);
}

export function isRoot(id) {
    return id === "root" || id === rootID;
}

// Replaces "root" with its ID, because "root" means the drive of whoever is logged in.
export function resolveRoot(id) {
    return id === "root" ? rootID ?? id : id;
}

// Returns whether a folder is in the user's own drive, rather than shared from another user's.
export async function isOwn(id) {
    if (id === "root") return true;
    rootID ??= (await api("GET", "files/root")).file_id;
    return id.split("-")[0] === rootID.split("-")[0];
}

// The root of a team drive has the team's name.
export function isTeamRoot(folder) {
    return folder.is_team || (folder.parent_folder_id === null && folder.name !== "root");
}

// Gives the root of a team drive the team's display name.
export function useTeamTitle(item) {
    if (!isTeamRoot(item)) return;
    const team = state.teams.find((team) => team.root_folder_id === item.file_id);
    Object.assign(item, {
        is_team: true,
        name: team?.display_name ?? item.owner_name ?? item.name,
    });
}

// Returns a folder's ancestors and the folder itself, from the top down, without a user's root.
export async function pathTo(id) {
    const path = [];
    while (id && !isRoot(id)) {
        if (!cachedFolders.has(id)) {
            try {
                cacheFolder(await api("GET", `files/${id}`));
            } catch (error) {
                if (path.length === 0) throw error;
                break; // the parent of a shared folder may be inaccessible
            }
        }
        const folder = cachedFolders.get(id);
        if (folder.parent_folder_id === null && !isTeamRoot(folder)) break;
        path.unshift(folder);
        id = folder.parent_folder_id;
    }
    return path;
}

// MARK: Updating all cached listings

function folderListing(id) {
    return cachedListings.get(urlOf({ kind: "folder", id: isRoot(id) ? "root" : id }));
}

export function removeFromListings(items) {
    const ids = new Set(items.map((item) => item.file_id));
    for (const listing of cachedListings.values()) listing.remove(ids);
}

// Inserts each item into its folder's listing, if that is cached.
export function insertItems(items) {
    for (const folder of new Set(items.map((item) => item.parent_folder_id))) {
        items.forEach(cacheFolder);
        folderListing(folder)?.insert(items.filter((item) => item.parent_folder_id === folder));
    }
    if (state.listing instanceof PhotoListing) state.listing.insert();
}

export function updateInListings(id, fields) {
    for (const listing of cachedListings.values()) listing.change(id, fields);
    if (cachedFolders.has(id)) cachedFolders.set(id, { ...cachedFolders.get(id), ...fields });
}

// Refreshes the current listing if it is one of these folders, or contains one. Other listings are
// refreshed when they are opened.
export function refreshFolders(ids) {
    const { listing } = state;
    if (!listing) return;
    const isShown = (id) => folderListing(id) === listing || listing.indexOf(id) >= 0;
    if (listing instanceof PhotoListing || [...ids].some(isShown)) listing.refresh();
}
