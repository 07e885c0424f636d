// Tracks the selected items and the keyboard cursor. Items are tracked by ID, so they stay selected
// when rows move.
export class Selection {
    items = new Map();
    cursor = -1;
    #cursorID = null;
    #anchor = -1;
    #listing;
    #isWaiting = false; // the cursor's row will be selected once it has loaded
    onchange = () => {};

    constructor(listing) {
        this.#listing = listing;
    }

    get count() {
        return this.items.size;
    }
    has(item) {
        return item !== undefined && this.items.has(item.file_id);
    }

    // The selected items, which commands act on.
    get list() {
        return [...this.items.values()];
    }

    #put(index) {
        const item = this.#listing.items[index];
        if (item) this.items.set(item.file_id, item);
    }

    #moveCursor(index) {
        this.cursor = index;
        this.#cursorID = this.#listing.items[index]?.file_id ?? null;
    }

    only(index) {
        this.items.clear();
        this.#put(index);
        this.#isWaiting = this.items.size === 0;
        this.#anchor = index;
        this.#moveCursor(index);
        this.onchange();
    }

    toggle(index) {
        const item = this.#listing.items[index];
        if (this.has(item)) this.items.delete(item.file_id);
        else this.#put(index);
        this.#anchor = index;
        this.#moveCursor(index);
        this.onchange();
    }

    // Selects the range from the anchor to `index`.
    async extend(index) {
        const [first, last] = [Math.min(this.#anchor, index), Math.max(this.#anchor, index)];
        this.#moveCursor(index);
        await this.#listing.loadRange(Math.max(0, first), last);
        this.items.clear();
        for (let row = Math.max(0, first); row <= last; row += 1) this.#put(row);
        this.onchange();
    }

    async all() {
        await this.#listing.loadAll();
        this.items = new Map(this.#listing.items.map((item) => [item.file_id, item]));
        this.onchange();
    }

    move(index) {
        this.#moveCursor(index);
        this.onchange();
    }

    clear() {
        this.items.clear();
        this.#isWaiting = false;
        this.onchange();
    }

    select(ids) {
        const indexes = ids.map((id) => this.#listing.indexOf(id)).filter((index) => index >= 0);
        if (indexes.length === 0) return;
        this.items.clear();
        for (const index of indexes) this.#put(index);
        this.#moveCursor(indexes[0]);
        this.#anchor = this.cursor;
        this.onchange();
    }

    // Call this after the listing has changed. It deselects removed items and finds the cursor's
    // row again. If the cursor's item is gone, the cursor keeps its index.
    reconcile() {
        const listing = this.#listing;
        if (this.items.size > 0) {
            const here = new Map();
            listing.items.forEach((item) => {
                if (this.items.has(item.file_id)) here.set(item.file_id, item);
            });
            this.items = here;
        }
        if (this.#isWaiting && listing.items[this.cursor]) return this.only(this.cursor);
        const index = this.#cursorID === null ? -1 : listing.indexOf(this.#cursorID);
        if (index >= 0) this.cursor = index;
        else this.#moveCursor(Math.min(this.cursor, listing.count - 1));
        if (this.#anchor >= listing.count || this.items.size === 0) this.#anchor = this.cursor;
    }
}
