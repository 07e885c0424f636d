// Lists all photos and videos in the user's drive, newest first.
//
// The server returns them in upload order, so the page loads them all and sorts them:
// 1. The first page of each type has the new items, and is loaded on every refresh.
// 2. The other pages load in the background. Items that are not found again are removed.
// 3. Full reloads take at most a tenth of the time, however often the drive changes.
// 4. The newest items are cached for offline use, as responses to the first pages' requests.
import { cacheResponse } from "../api/offline-cache.js";
import { compareItems, Listing } from "../list/listing.js";

const photoKinds = ["image", "video"];
const cachedPhotoCountMax = 1000;
// A change to one of these fields requires rendering again.
const shownFields = ["name", "version", "modified_at", "path", "starred", "is_shared", "scan"];
const latestFirst = compareItems({ by: "time", isDescending: true, time: "modified_at" });

export class PhotoListing extends Listing {
    #found = new Set(); // the IDs that were found again (invariant 2)
    #reading = null; // the promise of the running full reload
    #isCoolingDown = false; // true during the pause after a full reload (invariant 3)
    #isBehind = false; // true if another full reload is due

    async refresh() {
        let responses;
        try {
            responses = await Promise.all(photoKinds.map((kind) => this.#page(kind)));
        } catch (error) {
            this.error = error;
            return this.onchange();
        }
        const isFirst = !this.isLoaded || this.error;
        this.error = null;
        this.isLoaded = true;
        this.#put(responses.flatMap(({ results }) => results), isFirst);
        if (this.#reading || this.#isCoolingDown) this.#isBehind = true;
        else this.#reading = this.#readRest(responses);
    }

    #page(kind, cursor) {
        const cursorQuery = cursor ? `&cursor=${encodeURIComponent(cursor)}` : "";
        return this.load(firstPage(kind) + cursorQuery);
    }

    async #readRest(responses) {
        const start = performance.now();
        this.#found = new Set(responses.flatMap(({ results }) => results.map(idOf)));
        let pending = [];
        try {
            await Promise.all(photoKinds.map(async (kind, index) => {
                let { cursor } = responses[index];
                while (cursor) {
                    const response = await this.#page(kind, cursor);
                    for (const item of response.results) this.#found.add(item.file_id);
                    pending = pending.concat(response.results);
                    // Sorting gets slower as the list grows, so it runs only when the list doubles.
                    if (pending.length >= this.count) this.#put(pending.splice(0));
                    cursor = response.cursor;
                }
            }));
            this.#put(pending);
            this.#keep((item) => this.#found.has(item.file_id));
            this.#cacheForOffline();
        } catch {
            this.#put(pending); // the next refresh starts over
        }
        this.#reading = null;
        this.#isCoolingDown = true;
        setTimeout(() => {
            this.#isCoolingDown = false;
            if (this.#isBehind) this.refresh();
            this.#isBehind = false;
        }, 10 * (performance.now() - start));
    }

    #cacheForOffline() {
        const latest = this.items.slice(0, cachedPhotoCountMax);
        for (const kind of photoKinds) {
            const results = latest.filter((item) => item.mime_type.startsWith(kind));
            cacheResponse(`search?${firstPage(kind)}`, { results, has_more: false, cursor: null });
        }
    }

    #put(items, isChange = false) {
        const known = new Map(this.items.map((item) => [item.file_id, item]));
        const isNew = (item) => {
            const before = known.get(item.file_id);
            return !before || shownFields.some((field) => before[field] !== item[field]);
        };
        if (!isChange && !items.some(isNew)) return;
        for (const item of items) known.set(item.file_id, item);
        this.items = [...known.values()].sort(latestFirst);
        this.onchange();
    }

    #keep(isKept) {
        const kept = this.items.filter(isKept);
        if (kept.length === this.items.length) return;
        this.items = kept;
        this.onchange();
    }

    // Does nothing, because all pages of photos load in the background anyway.
    loadRange() {
        return null;
    }

    loadAll() {
        return this.#reading;
    }

    insert(items) {
        const photos = items.filter((item) => photoKinds.includes(item.mime_type?.split("/")[0]));
        for (const item of photos) this.#found.add(item.file_id);
        if (this.isLoaded) this.#put(photos);
    }

    remove(ids) {
        this.#keep((item) => !ids.has(item.file_id));
    }
}

function firstPage(kind) {
    return `type=${kind}&owner=me&limit=1000`;
}

function idOf(item) {
    return item.file_id;
}
