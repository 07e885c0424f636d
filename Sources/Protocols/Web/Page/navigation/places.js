// A place is a location that the page can navigate to. This module maps places to URLs and back.

// Each kind of place has a `title`, an `icon`, the API `path` of its listing and the `route` that
// it requires. It also names the `time` field to display, the default `view`, and the text for an
// `empty` listing.
export const placeKinds = {
    folder: {
        title: "Files",
        icon: "folder",
        path: (place) => `folders/${place.id}/contents`,
        isOrdered: true,
        time: "modified_at",
        timeTitle: "Modified",
        empty: ["This folder is empty", "Drop files here, or use the “New” button."],
    },
    photos: {
        title: "Photos",
        icon: "image",
        path: () => "search",
        route: "GET search",
        view: "timeline",
        time: "modified_at",
        timeTitle: "Modified",
        empty: [
            "No photos yet",
            "Photos and videos from all your folders appear here.",
        ],
    },
    recent: {
        title: "Recent",
        icon: "clock",
        path: () => "recent",
        route: "GET recent",
        time: "saved_at",
        timeTitle: "Uploaded",
        empty: ["No recent files", "Files that you upload or edit appear here."],
    },
    starred: {
        title: "Starred",
        icon: "star",
        path: () => "starred",
        route: "GET starred",
        time: "modified_at",
        timeTitle: "Modified",
        empty: ["No starred files", "Add stars to items that you want to find easily."],
    },
    shared: {
        title: "Shared with me",
        icon: "people",
        path: () => "shared-with-me",
        route: "GET shared-with-me",
        time: "shared_at",
        timeTitle: "Shared",
        empty: [
            "Nothing shared with you",
            "Files and folders that others share with you appear here.",
        ],
    },
    shares: {
        title: "Shared by me",
        icon: "link",
        path: () => "shared-by-me",
        route: "GET shared-by-me",
        time: "shared_at",
        timeTitle: "Shared",
        empty: [
            "Nothing shared yet",
            "Files and folders that you share with people or by link appear here.",
        ],
    },
    trash: {
        title: "Trash",
        icon: "trash",
        path: ({ team }) => (team ? `teams/${team}/trash` : "trash"),
        isOrdered: true,
        time: "trashed_at",
        timeTitle: "Deleted",
        empty: [
            "Trash is empty",
            "Deleted items stay here for a while, so you can restore them.",
        ],
    },
    search: {
        title: "Search",
        icon: "search",
        path: (place) => `search?${place.query}`,
        route: "GET search",
        time: "modified_at",
        timeTitle: "Modified",
        empty: ["No results", "Try other words, or remove a filter."],
    },
    teams: { title: "Team drives", icon: "team", route: "GET teams" },
    notifications: { title: "Notifications", icon: "bell", route: "GET notifications" },
    storage: { title: "Storage", icon: "server", route: "GET storage/advice" },
    settings: { title: "Settings", icon: "settings" },
    holds: { title: "Legal holds", icon: "lock", route: "GET holds" },
    admin: { title: "Administration", icon: "server", route: "GET admin/status" },
};

const searchParameters = new Set([
    ...["q", "type", "mime", "owner", "tag", "folder_id", "min_size", "max_size"],
    ...["modified_by", "modified_after", "modified_before"],
]);
const folderPattern = /^\/drive\/folder\/([^/]+)$/;
const teamTrashPattern = /^\/drive\/teams\/(\w[\w.-]*)\/trash$/;
const linkPattern = /^\/s\/([^/]+)(?:\/folder\/([^/]+))?$/;

// /drive/folder/ID → { kind: "folder", id: ID }; /s/CODE → { kind: "folder", id: null, code: CODE }
export function placeOf(location) {
    const path = `/${location.pathname.split("/").filter(Boolean).join("/")}`;
    const link = linkPattern.exec(path);
    if (link) return { kind: "folder", id: link[2] ?? null, code: link[1] };
    const folder = folderPattern.exec(path);
    if (folder) return { kind: "folder", id: folder[1] };
    const team = teamTrashPattern.exec(path)?.[1];
    if (team) return { kind: "trash", team };
    const kind = path.split("/")[2];
    if (kind === "search") return { kind, query: searchQueryOf(location) };
    if (kind === "admin") return { kind, section: path.split("/")[3] };
    if (kind in placeKinds && kind !== "folder") return { kind };
    return { kind: "folder", id: "root" };
}

// The API refuses unknown parameters, and a URL may have others, such as the viewer's `view`.
function searchQueryOf(location) {
    const all = [...new URLSearchParams(location.search)];
    return String(new URLSearchParams(all.filter(([name]) => searchParameters.has(name))));
}

export function urlOf(place) {
    if (place.code) return `/s/${place.code}${place.id ? `/folder/${place.id}` : ""}`;
    if (place.team) return `/drive/teams/${place.team}/trash`;
    if (place.section) return `/drive/admin/${place.section}`;
    if (place.kind === "search") return `/drive/search?${place.query}`;
    if (place.kind !== "folder") return `/drive/${place.kind}`;
    return place.id === "root" ? "/drive" : `/drive/folder/${place.id}`;
}

// Returns whether the URL is a link for a first login. The link's secret is in the URL fragment.
export function hasLoginLink() {
    return location.pathname === "/welcome" && location.hash.length > 1;
}

// Returns whether an app has opened the page to ask for access. Its request is in the URL fragment.
export function isConsentScreen() {
    return location.pathname === "/authorize";
}

// The identity provider sends the browser here after a login.
export function isProviderReturn() {
    return location.pathname === "/login/sso";
}
