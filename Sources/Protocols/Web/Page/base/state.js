// The page's shared state. Modules read it directly and change it through `update`, which notifies
// the watchers of the changed fields.

export const state = {
    // The current account. It is null when a login is required, and undefined while loading and for
    // guests.
    /** @type {API.User} */
    user: undefined,
    // The current location, as `placeOf` parses it from the URL.
    place: null,
    // Where the current folder is: "folder" in the user's drive, "shared", or the ID of a team's root.
    section: "folder",
    // The team drives that the user is a member of.
    /** @type {API.Team[]} */
    teams: [],
    // The files of the current location, and the selected ones. Both are null on other screens.
    listing: null,
    selection: null,
    // False while the server is unreachable or drained.
    isConnected: true,
    // True if the server runs, but an operator has drained it.
    isDrained: false,
    // True if the server has another version of the page, so this version's bundles can't be
    // loaded.
    isOutdated: false,
    // How files are displayed: "list", "tiles" or "timeline".
    view: "list",
    isShowingDetails: false,
    // The query parameters that authorize a guest's requests.
    access: "",
    // The user's role in the current folder: "owner", "editor", "commenter" or "viewer".
    permission: "owner",
    // `permission` is a guess until this promise resolves.
    permissionLoaded: Promise.resolve(),
    guest: null,
    // The items that were copied or cut: { items, isCut }.
    clipboard: null,
    // The number of API routes that the server offers. Modules watch it, because routes decide
    // which commands are enabled.
    routeCount: 0,
    // The extensions that the office editor can edit, and those that it can only show.
    office: { edit: [], view: [] },
};

const watchers = [];

// Calls `run` after each change of one of the fields.
export function watch(fields, run) {
    watchers.push({ fields, run });
}

/** @param {Partial<typeof state>} changes */
export function update(changes) {
    const changed = Object.keys(changes).filter((field) => state[field] !== changes[field]);
    Object.assign(state, changes);
    for (const { fields, run } of watchers) {
        if (fields.some((field) => changed.includes(field))) run();
    }
}

// Saves a value in local storage. Nothing is saved if the storage is full or disabled.
export function savePreference(key, value) {
    try {
        localStorage.setItem(`cairn.${key}`, JSON.stringify(value));
    } catch {}
}

export function loadPreference(key, fallback) {
    try {
        return JSON.parse(localStorage.getItem(`cairn.${key}`)) ?? fallback;
    } catch {
        return fallback;
    }
}
