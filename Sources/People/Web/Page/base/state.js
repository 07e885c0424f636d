// What the parts of the page share. They read it directly and change it through `update`, which tells
// those who watch the changed fields.

export const state = {
    // The account; null when somebody has to log in, undefined until that is known and for guests of links.
    person: undefined,
    // What the address names, as `placeOf` makes it.
    place: null,
    // Answers only arrive while this is true.
    isConnected: true,
    // Without a connection: the server runs, but an operator has taken it out of service.
    isDrained: false,
    // The server has another version of the page, and no longer the parts that this one loads later.
    isOutdated: false,
    // "list", "tiles" or "timeline"
    view: "list",
    isShowingDetails: false,
    // Of a link's guest: what each request adds to its query, and what the link allows.
    access: "",
    // Who one is in the folder that is shown: "owner", "editor", "commenter" or "viewer".
    permission: "owner",
    guest: null,
    // Files that Ctrl+C or Ctrl+X took: { items, isCut }
    clipboard: null,
    // Of the servers, as far as is known; commands depend on them.
    routeCount: 0,
};

const watchers = [];

// Calls `run` after each change of one of the fields.
export function watch(fields, run) {
    watchers.push({ fields, run });
}

export function update(changes) {
    const changed = Object.keys(changes).filter((field) => state[field] !== changes[field]);
    Object.assign(state, changes);
    for (const { fields, run } of watchers) {
        if (fields.some((field) => changed.includes(field))) run();
    }
}

// What this browser remembers: a word for each key. A full or forbidden store forgets.
export function remember(key, value) {
    try {
        localStorage.setItem(`cairn.${key}`, JSON.stringify(value));
    } catch {}
}

export function remembered(key, otherwise) {
    try {
        return JSON.parse(localStorage.getItem(`cairn.${key}`)) ?? otherwise;
    } catch {
        return otherwise;
    }
}
