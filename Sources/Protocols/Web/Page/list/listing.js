// The items of a folder or another list, in display order.
//
// 1. A folder that fits in one page is complete, and is sorted here: folders first, "2" before
//    "10".
// 2. A larger folder keeps the server's order. `items` has holes, whose pages load as the user
//    scrolls near them.
// 3. A list with an unknown total grows at its end.

const nameOrder = new Intl.Collator("en", { numeric: true, sensitivity: "accent" });

// An order is { by: "name", "time" or "size", isDescending, time: the field with the time }.
function compareItems({ by, isDescending, time }) {
    const key = { time, size: "size" }[by];
    const sign = isDescending ? -1 : 1;
    return (a, b) => {
        if (a.type !== b.type) return a.type === "folder" ? -1 : 1;
        const [first, second] = [a[key] ?? 0, b[key] ?? 0];
        if (key && first !== second) return first < second ? -sign : sign;
        return (key ? 1 : sign) * nameOrder.compare(a.name, b.name);
    };
}

function merged(items, newer) {
    const ids = new Set(newer.map((item) => item.file_id));
    return items.filter((item) => !ids.has(item.file_id)).concat(newer);
}

export class Listing {
    items = [];
    isLoaded = false;
    error = null;
    // The response for the first page, which may describe the whole list.
    firstPage = null;
    // Called after each change.
    onchange = () => {};
    #isComplete = false;
    #pages = new Map(); // the requested pages by number; reset by a refresh
    #cursors = new Map(); // page number → its cursor
    #refreshCount = 0;
    #inserted = new Map(); // the items that were created after the latest refresh began, by ID
    #pageSize;
    #visibleRange = null; // the rows to load next: [first, last]
    #isLoadingRange = false;
    #text = ""; // the displayed response as JSON, to skip rendering an identical one

    // `load` takes a query string and returns the server's response. Without `order`, the server's
    // order is kept.
    constructor(load, order, pageSize = 1000) {
        this.load = load;
        this.order = order;
        this.#pageSize = pageSize;
    }

    get count() {
        return this.items.length;
    }
    // Whether this is the folder of a Cryptomator vault, which has only a few items.
    get isVault() {
        return this.count < 100 && this.items.some((item) => item?.name === "vault.cryptomator");
    }
    // Whether the list has more items than `count`, and doesn't know how many.
    get isPartial() {
        return !this.#isComplete && !this.order;
    }
    get isLarge() {
        return !this.#isComplete;
    }

    // Reloads the first page. Later pages are reloaded when they become visible.
    async refresh() {
        this.#refreshCount += 1;
        const refresh = this.#refreshCount;
        this.#inserted.clear();
        let response;
        try {
            response = await this.load(this.#query());
        } catch (error) {
            if (refresh !== this.#refreshCount) return;
            this.error = error;
            // The folder was deleted, or the user has lost access.
            if ([403, 404].includes(error.status)) [this.items, this.isLoaded] = [[], false];
            this.onchange();
            return;
        }
        if (refresh !== this.#refreshCount) return;
        const items = response.items ?? response.results;
        const text = JSON.stringify(response);
        // A large folder may have changed beyond its first page.
        if (text === this.#text && !this.error && !(this.order && response.has_more)) return;
        this.#text = text;
        this.firstPage = response;
        this.error = null;
        this.#isComplete = !response.has_more;
        this.#pages = new Map([[0, Promise.resolve()]]);
        this.#cursors = new Map([[1, response.cursor]]);
        if (this.#isComplete) {
            // The server may have answered before these were created.
            const all = this.#inserted.size > 0
                ? merged(items, [...this.#inserted.values()])
                : items;
            if (all !== items) this.#text = "";
            this.items = this.order ? all.sort(compareItems(this.order)) : all;
        } else {
            if (this.isLoaded) this.items = this.items.slice(); // keep showing the old rows meanwhile
            this.items.splice(0, items.length, ...items);
            if (response.total) this.items.length = response.total;
        }
        this.isLoaded = true;
        this.onchange();
    }

    #query() {
        const { by, isDescending } = this.order ?? {};
        return `limit=${this.#pageSize}` +
            (by ? `&sort=${by}&order=${isDescending ? "desc" : "asc"}` : "");
    }

    // Loads the visible rows. Rows that are scrolled past during a request are never requested.
    async loadVisibleRange(first, last) {
        this.#visibleRange = [first, last];
        if (this.#isLoadingRange) return;
        this.#isLoadingRange = true;
        while (this.#visibleRange) {
            const rows = this.#visibleRange;
            this.#visibleRange = null;
            await this.loadRange(...rows);
        }
        this.#isLoadingRange = false;
    }

    // Loads the missing pages of a range. Pages load in sequence, because each request needs the
    // previous page's cursor.
    async loadRange(first, last) {
        if (this.#isComplete || !this.isLoaded) return;
        // A list of unknown length loads a little beyond the visible rows.
        const end = this.order ? Math.min(last, this.count - 1) : last + 50;
        for (
            let page = Math.floor(first / this.#pageSize);
            page <= Math.floor(end / this.#pageSize);
            page += 1
        ) {
            if (!this.#pages.has(page)) this.#pages.set(page, this.#loadPage(page));
            await this.#pages.get(page);
        }
    }

    async #loadPage(page) {
        const [pages, order] = [this.#pages, this.order];
        const cursor = this.#cursors.get(page);
        if (cursor === null || (!cursor && !this.order)) return;
        // Pass the page's cursor if it is known. Without it the server has to count rows, which is
        // slower.
        const position = cursor ? `&cursor=${encodeURIComponent(cursor)}` : `&page=${page + 1}`;
        try {
            const response = await this.load(this.#query() + position);
            if (this.#isComplete || order !== this.order) return;
            // A response requested before the last refresh may be stale, so it only fills in
            // missing items.
            const isCurrent = pages === this.#pages;
            if (isCurrent) this.#cursors.set(page + 1, response.cursor);
            (response.items ?? response.results).forEach((item, offset) => {
                const index = page * this.#pageSize + offset;
                if (isCurrent) this.items[index] = item;
                else if (index < this.count) this.items[index] ??= item;
            });
            this.onchange();
        } catch {
            pages.delete(page); // retried when these rows are next visible
        }
    }

    loadAll() {
        return this.loadRange(0, this.count - 1);
    }

    indexOf(id) {
        return this.items.findIndex((item) => item?.file_id === id);
    }

    sort(order) {
        this.order = order;
        this.#text = "";
        if (!this.#isComplete) return this.refresh();
        this.items.sort(compareItems(order));
        this.onchange();
    }

    // MARK: Optimistic updates

    insert(items) {
        this.#text = "";
        if (!this.isLoaded) return;
        if (this.isLarge) return void this.refresh();
        for (const item of items) this.#inserted.set(item.file_id, item);
        this.items = merged(this.items, items);
        if (this.order) this.items.sort(compareItems(this.order));
        this.onchange();
    }

    remove(ids) {
        for (const id of ids) this.#inserted.delete(id);
        const isHere = (item) => ids.has(item?.file_id);
        if (!this.items.some(isHere)) return;
        this.#text = "";
        // Don't use `filter`: it would close the array's holes, which stand for items not loaded
        // yet.
        const kept = this.items.slice();
        for (let index = kept.length - 1; index >= 0; index -= 1) {
            if (index in kept && isHere(kept[index])) kept.splice(index, 1);
        }
        this.items = this.#isComplete ? this.items.filter((item) => !isHere(item)) : kept;
        this.onchange();
    }

    // Changes fields of one item.
    change(id, fields) {
        const index = this.indexOf(id);
        if (index < 0) return;
        this.#text = "";
        this.items[index] = { ...this.items[index], ...fields };
        if (this.#inserted.has(id)) this.#inserted.set(id, this.items[index]);
        if (this.#isComplete && this.order && "name" in fields) {
            this.items.sort(compareItems(this.order));
        }
        this.onchange();
    }
}
