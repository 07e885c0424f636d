// The items of a folder, or of another list, in the order of their rows.
//
// 1. A folder of up to one page is complete, and sorted here: folders first, "2" before "10".
// 2. A larger folder keeps the server's order. `items` has holes, whose pages are loaded when somebody comes
//    near them.
// 3. A list whose total isn't known grows at its end.

const nameOrder = new Intl.Collator("en", { numeric: true, sensitivity: "accent" });

// An order is { by: "name", "time" or "size", isDescending, time: the field with the time }.
export function compareItems({ by, isDescending, time }) {
    const key = { time, size: "size" }[by];
    const sign = isDescending ? -1 : 1;
    return (one, other) => {
        if (one.type !== other.type) return one.type === "folder" ? -1 : 1;
        const [first, second] = [one[key] ?? 0, other[key] ?? 0];
        if (key && first !== second) return first < second ? -sign : sign;
        return (key ? 1 : sign) * nameOrder.compare(one.name, other.name);
    };
}

export class Listing {
    items = [];
    isLoaded = false;
    problem = null;
    // Called after each change.
    onchange = () => {};
    #isComplete = false;
    #pages = new Map(); // those asked for, by number; a refresh forgets them
    #cursors = new Map(); // where a page begins
    #refreshCount = 0;
    #pageSize;
    #sight = null; // the rows to load next: [first, last]
    #isLoadingSight = false;
    #text = ""; // the answer that is shown; nothing has to be drawn for the same one

    // `load` takes a query and gives an answer of the server; without `order`, the server's stays.
    constructor(load, order, pageSize = 1000) {
        this.load = load;
        this.order = order;
        this.#pageSize = pageSize;
    }

    get count() {
        return this.items.length;
    }
    get isLarge() {
        return !this.#isComplete;
    }

    // Loads the beginning anew. Later pages stay as they were until they come into sight.
    async refresh() {
        this.#refreshCount += 1;
        const refresh = this.#refreshCount;
        let answer;
        try {
            answer = await this.load(this.#query());
        } catch (problem) {
            if (refresh !== this.#refreshCount) return;
            this.problem = problem;
            this.onchange();
            return;
        }
        if (refresh !== this.#refreshCount) return;
        const items = answer.items ?? answer.results;
        const text = JSON.stringify(answer);
        // A large folder may have changed behind its first page.
        if (text === this.#text && !this.problem && !(this.order && answer.has_more)) return;
        this.#text = text;
        this.problem = null;
        this.#isComplete = !answer.has_more;
        this.#pages = new Map([[0, Promise.resolve()]]);
        this.#cursors = new Map([[1, answer.cursor]]);
        if (this.#isComplete) {
            this.items = this.order ? items.sort(compareItems(this.order)) : items;
        } else {
            if (this.isLoaded) this.items = this.items.slice(); // what is shown meanwhile
            this.items.splice(0, items.length, ...items);
            if (answer.total) this.items.length = answer.total;
        }
        this.isLoaded = true;
        this.onchange();
    }

    #query() {
        const { by, isDescending } = this.order ?? {};
        return `limit=${this.#pageSize}` +
            (by ? `&sort=${by}&order=${isDescending ? "desc" : "asc"}` : "");
    }

    // Loads the rows in sight. Rows that are scrolled past during a request are never requested.
    async loadSight(first, last) {
        this.#sight = [first, last];
        if (this.#isLoadingSight) return;
        this.#isLoadingSight = true;
        while (this.#sight) {
            const rows = this.#sight;
            this.#sight = null;
            await this.need(...rows);
        }
        this.#isLoadingSight = false;
    }

    // Loads what is missing of these rows. Pages load in turn, so that each has the cursor of the last.
    async need(first, last) {
        if (this.#isComplete || !this.isLoaded) return;
        // One page more at the end of a list that grows (3).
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
        // Pages behind unknown ones are counted by the server, which takes longer.
        const place = cursor ? `&cursor=${encodeURIComponent(cursor)}` : `&page=${page + 1}`;
        try {
            const answer = await this.load(this.#query() + place);
            if (this.#isComplete || order !== this.order) return;
            // An answer from before a refresh only fills holes, until the page is loaded again.
            const isCurrent = pages === this.#pages;
            if (isCurrent) this.#cursors.set(page + 1, answer.cursor);
            (answer.items ?? answer.results).forEach((item, place) => {
                const index = page * this.#pageSize + place;
                if (isCurrent) this.items[index] = item;
                else if (index < this.count) this.items[index] ??= item;
            });
            this.onchange();
        } catch {
            pages.delete(page); // the next look at these rows tries again
        }
    }

    loadAll() {
        return this.need(0, this.count - 1);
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

    // MARK: Changes that the server will confirm

    insert(items) {
        this.#text = "";
        if (!this.isLoaded) return;
        if (this.isLarge) return void this.refresh();
        const ids = new Set(items.map((item) => item.file_id));
        this.items = this.items.filter((item) => !ids.has(item.file_id)).concat(items);
        if (this.order) this.items.sort(compareItems(this.order));
        this.onchange();
    }

    remove(ids) {
        const isHere = (item) => ids.has(item?.file_id);
        if (!this.items.some(isHere)) return;
        this.#text = "";
        // `filter` would close the holes.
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
        if (this.#isComplete && this.order && "name" in fields) {
            this.items.sort(compareItems(this.order));
        }
        this.onchange();
    }
}
