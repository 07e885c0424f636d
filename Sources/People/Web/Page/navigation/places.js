// What the page can show, and the addresses of it.

// For each kind of place: its `title` and icon, the `path` of its list, the route that a server needs for
// it, which `time` its items show, the `view` to begin with, and what an empty one says.
export const placeKinds = {
    folder: {
        title: "Files",
        icon: "folder",
        path: (place) => `folders/${place.id}/contents`,
        isOrdered: true,
        time: "modified_at",
        timeTitle: "Changed",
        empty: ["Nothing here yet", "Drop files or folders anywhere, or press “New”."],
    },
    photos: {
        title: "Photos",
        icon: "image",
        path: () => "search",
        route: "GET search",
        view: "timeline",
        time: "modified_at",
        timeTitle: "Changed",
        empty: [
            "No photos yet",
            "Photos and videos in any of your folders appear here by themselves.",
        ],
    },
    recent: {
        title: "Recent",
        icon: "clock",
        path: () => "recent",
        route: "GET recent",
        time: "saved_at",
        timeTitle: "Saved",
        empty: ["Nothing recent", "Files that you add or change appear here."],
    },
    starred: {
        title: "Starred",
        icon: "star",
        path: () => "starred",
        route: "GET starred",
        time: "modified_at",
        timeTitle: "Changed",
        empty: ["No stars yet", "Give a star to what you need often: it is then two clicks away."],
    },
    shared: {
        title: "Shared with me",
        icon: "people",
        path: () => "shared-with-me",
        route: "GET shared-with-me",
        time: "shared_at",
        timeTitle: "Shared",
        empty: ["Nothing shared with you", "What others share with you appears here by itself."],
    },
    shares: {
        title: "Shared by me",
        icon: "link",
        path: () => "shared-by-me",
        route: "GET shared-by-me",
        time: "shared_at",
        timeTitle: "Shared",
        empty: [
            "You share nothing",
            "What you share with people or by links appears here, with whom and until when.",
        ],
    },
    trash: {
        title: "Trash",
        icon: "trash",
        path: () => "trash",
        isOrdered: true,
        time: "trashed_at",
        timeTitle: "Deleted",
        empty: [
            "The trash is empty",
            "What you delete stays here for a while, so you can take it back.",
        ],
    },
    search: {
        title: "Search",
        icon: "search",
        path: (place) => `search?${place.query}`,
        route: "GET search",
        time: "modified_at",
        timeTitle: "Changed",
        empty: ["Nothing found", "Try fewer letters, or another word of the name."],
    },
    notifications: { title: "Notifications", icon: "bell", route: "GET notifications" },
    settings: { title: "Settings", icon: "settings" },
    admin: { title: "Servers and people", icon: "server", route: "GET admin/status" },
};

const folderAddress = /^\/drive\/folder\/([^/]+)$/;
const linkAddress = /^\/s\/([^/]+)(?:\/folder\/([^/]+))?$/;

// /drive/folder/ID → { kind: "folder", id: ID }; /s/CODE → { kind: "folder", id: null, code: CODE }
export function placeOf(location) {
    const path = `/${location.pathname.split("/").filter(Boolean).join("/")}`;
    const link = linkAddress.exec(path);
    if (link) return { kind: "folder", id: link[2] ?? null, code: link[1] };
    const folder = folderAddress.exec(path);
    if (folder) return { kind: "folder", id: folder[1] };
    const kind = path.split("/")[2];
    if (kind === "search") return { kind, query: location.search.slice(1) };
    if (kind in placeKinds && kind !== "folder") return { kind };
    return { kind: "folder", id: "root" };
}

export function addressOf(place) {
    if (place.code) return `/s/${place.code}${place.id ? `/folder/${place.id}` : ""}`;
    if (place.kind === "search") return `/drive/search?${place.query}`;
    if (place.kind !== "folder") return `/drive/${place.kind}`;
    return place.id === "root" ? "/drive" : `/drive/folder/${place.id}`;
}

// Whether the address is a link for a first log-in. The link's secret stands behind `#`.
export function hasLoginLink() {
    return location.pathname === "/welcome" && location.hash.length > 1;
}
