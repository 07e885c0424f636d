// A place is a location that the page can navigate to. This module maps places to URLs and back.
import { t } from "../base/messages.js";

// Each kind of place has a `title`, an `icon`, the API `path` of its listing and the `route` that
// it requires. It also names the `time` field to display, the default `view`, and the text for an
// `empty` listing.
export const placeKinds = {
    folder: {
        title: t("Files"),
        icon: "folder",
        path: (place) => `folders/${place.id}/contents`,
        isOrdered: true,
        time: "modified_at",
        timeTitle: t("Modified"),
        empty: [t("This folder is empty"), t("Drop files here, or use the “New” button.")],
    },
    photos: {
        title: t("Photos"),
        icon: "image",
        path: ({ id }) => id ? `photos?folder_id=${id}` : "photos",
        route: "GET photos",
        view: "timeline",
        time: "photo_at",
        timeTitle: t("Taken"),
        empty: [
            t("No photos yet"),
            t("Photos and videos from your folders, your teams and shared folders appear here."),
        ],
    },
    recent: {
        title: t("Recent"),
        icon: "clock",
        path: () => "recent",
        route: "GET recent",
        time: "saved_at",
        timeTitle: t("Uploaded"),
        empty: [t("No recent files"), t("Files that you upload or edit appear here.")],
    },
    starred: {
        title: t("Starred"),
        icon: "star",
        path: () => "starred",
        route: "GET starred",
        time: "modified_at",
        timeTitle: t("Modified"),
        empty: [t("No starred files"), t("Add stars to items that you want to find easily.")],
    },
    shared: {
        title: t("Shared with me"),
        icon: "people",
        path: () => "shared-with-me",
        route: "GET shared-with-me",
        time: "shared_at",
        timeTitle: t("Shared"),
        empty: [
            t("Nothing shared with you"),
            t("Files and folders that others share with you appear here."),
        ],
    },
    shares: {
        title: t("Shared by me"),
        icon: "link",
        path: () => "shared-by-me",
        route: "GET shared-by-me",
        time: "shared_at",
        timeTitle: t("Shared"),
        empty: [
            t("Nothing shared yet"),
            t("Files and folders that you share with people or by link appear here."),
        ],
    },
    trash: {
        title: t("Trash"),
        icon: "trash",
        path: ({ team }) => (team ? `teams/${team}/trash` : "trash"),
        isOrdered: true,
        time: "trashed_at",
        timeTitle: t("Deleted"),
        empty: [
            t("Trash is empty"),
            t("Deleted items stay here for a while, so you can restore them."),
        ],
    },
    search: {
        title: t("Search"),
        icon: "search",
        path: (place) => `search?${place.query}`,
        route: "GET search",
        time: "modified_at",
        timeTitle: t("Modified"),
        empty: [t("No results"), t("Try other words, or remove a filter.")],
    },
    teams: { title: t("Team drives"), icon: "team", route: "GET teams" },
    notifications: { title: t("Notifications"), icon: "bell", route: "GET notifications" },
    storage: { title: t("Storage"), icon: "server", route: "GET storage/advice" },
    settings: { title: t("Settings"), icon: "settings" },
    holds: { title: t("Legal holds"), icon: "lock", route: "GET holds" },
    admin: { title: t("Administration"), icon: "server", route: "GET admin/status" },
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
