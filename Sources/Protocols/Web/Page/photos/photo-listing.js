// Lists photos and videos by the date they were taken, newest first.
//
// 1. `items` is one stretch of the timeline, which grows at both ends as the user scrolls. So a jump to
//    any month costs one request, however many photos there are.
// 2. `photo_at` has no time zone, so every browser shows the day that the camera has recorded.
import { Listing } from "../list/listing.js";
import { state } from "../base/state.js";

const pageSize = 200;
const marginCount = 100; // so many items are loaded beyond the visible ones
const recheckMilliseconds = 5000;

function dated(item) {
    return { ...item, photo_at: (item.taken_at ?? item.modified_at).slice(0, 19) };
}

// Returns whether the server may still be reading the photo's date.
function isUnread(item) {
    return !item.blur_hash && Date.now() - Date.parse(item.version_created_at) < 600_000;
}

export class PhotoListing extends Listing {
    // The months that have photos, newest first, such as "2026-05".
    months = [];
    // The queries that continue at each end; null at an end of the timeline.
    #older = null;
    #newer = null;
    #start = null; // the time before which the stretch begins; null if it begins with the newest
    #firstVisible = 0;
    #loadCount = 0; // counts the stretches, so that a response for a former one is dropped
    #recheck = 0;

    get isPartial() {
        return Boolean(this.#older || this.#newer);
    }
    get hasNewer() {
        return Boolean(this.#newer);
    }

    // Loads the items around the visible ones again.
    async refresh() {
        const top = this.#firstVisible - pageSize;
        const start = top > 0 && this.items[top]
            ? new Date(Date.parse(`${this.items[top].photo_at}Z`) + 1000)
            : this.#start;
        const count = Math.min(this.count, this.#firstVisible + pageSize) - Math.max(0, top);
        await Promise.all([this.#loadStretch(start, count), this.#loadMonths()]);
    }

    // Replaces the items with those from a month on.
    jumpTo(month) {
        const end = new Date(`${month}-01T00:00:00Z`);
        end.setUTCMonth(end.getUTCMonth() + 1);
        this.#firstVisible = 0;
        return this.#loadStretch(month === this.months[0] ? null : end, 1);
    }

    // Returns at least `count` items, unless the list ends, and the query that continues it.
    async #read(query, count) {
        const items = [];
        const order = new URLSearchParams(query).get("order");
        do {
            const page = await this.load(`${query}&limit=${pageSize}`);
            items.push(...page.items.map(dated));
            query = page.cursor && `order=${order}&cursor=${encodeURIComponent(page.cursor)}`;
        } while (query && items.length < count);
        return { items, next: query };
    }

    async #loadStretch(start, count) {
        const loadCount = ++this.#loadCount;
        const from = start ? `&start=${start.toISOString()}` : "";
        try {
            const found = await this.#read(`order=desc${from}`, count || 1);
            if (loadCount !== this.#loadCount) return;
            if (start && found.items.length === 0) return this.#loadStretch(null, 1);
            this.#loadCount += 1;
            [this.items, this.#older, this.#start] = [found.items, found.next, start];
            this.#newer = start && `order=asc${from}`;
            [this.isLoaded, this.error] = [true, null];
            this.#recheckIfUnread();
        } catch (error) {
            if (loadCount !== this.#loadCount) return;
            this.error = error;
        }
        this.onchange();
    }

    #recheckIfUnread() {
        clearTimeout(this.#recheck);
        if (!this.items.some(isUnread)) return;
        const recheck = () => state.listing === this && this.refresh();
        this.#recheck = setTimeout(recheck, recheckMilliseconds);
    }

    async #loadMonths() {
        try {
            const { items } = await this.#read("order=monthly", Infinity);
            const months = items.map((item) => item.photo_at.slice(0, 7));
            if (months.join() === this.months.join()) return;
            this.months = months;
            if (this.isLoaded) this.onchange();
        } catch {} // the items show the error
    }

    async loadRange(first, last) {
        this.#firstVisible = first;
        if (last + marginCount > this.count) await this.#extend(false);
        if (first < marginCount) await this.#extend(true);
    }

    // Returns whether it has added items.
    async #extend(isNewer) {
        const [query, loadCount] = [isNewer ? this.#newer : this.#older, this.#loadCount];
        // After an error, scrolling tries again.
        const found = query && await this.#read(query, 1).catch(() => null);
        const isCurrent = query === (isNewer ? this.#newer : this.#older);
        if (!found || loadCount !== this.#loadCount || !isCurrent) return false;
        // A photo whose date has just been read may come twice.
        const known = new Set(this.items.map((item) => item.file_id));
        const added = found.items.filter((item) => !known.has(item.file_id));
        if (isNewer) {
            this.items = added.reverse().concat(this.items);
            this.#firstVisible += added.length;
            this.#newer = found.next;
            this.#start = found.next && new Date(Date.parse(`${this.items[0].photo_at}Z`) + 1000);
        } else [this.items, this.#older] = [this.items.concat(added), found.next];
        this.onchange();
        return true;
    }

    async loadAll() {
        while (await this.#extend(false) || await this.#extend(true));
    }

    insert() {
        this.refresh();
    }

    remove(ids) {
        if (!this.items.some((item) => ids.has(item.file_id))) return;
        this.items = this.items.filter((item) => !ids.has(item.file_id));
        this.onchange();
    }
}
