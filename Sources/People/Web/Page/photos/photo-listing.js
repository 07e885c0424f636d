// All photos and videos of the own drive, the latest first.
//
// The server finds them in the order in which they came. So the page reads them all and puts them in order:
// 1. The first page of each kind has what is new, and is read at each refresh.
// 2. Everything else follows in the background. What wasn't found again is gone.
// 3. Reading everything takes at most a tenth of the time, however often something changes.
// 4. The browser keeps the latest for when there is no connection. They are answers to the same questions.
import { keepAnswer } from "../api/offline-cache.js";
import { compareItems, Listing } from "../list/listing.js";

const photoKinds = ["image", "video"];
const keptPhotoCountMax = 1000;
// Those that change, and are to be seen.
const shownFields = ["name", "version", "modified_at", "path", "starred", "is_shared"];
const latestFirst = compareItems({ by: "time", isDescending: true, time: "modified_at" });

export class PhotoListing extends Listing {
    #found = new Set(); // ids that were found again (2)
    #reading = null; // a promise until everything was read
    #isResting = false; // (3)
    #isBehind = false; // something has changed since

    async refresh() {
        let answers;
        try {
            answers = await Promise.all(photoKinds.map((kind) => this.#page(kind)));
        } catch (problem) {
            this.problem = problem;
            return this.onchange();
        }
        const isFirst = !this.isLoaded || this.problem;
        this.problem = null;
        this.isLoaded = true;
        this.#put(answers.flatMap(({ results }) => results), isFirst);
        if (this.#reading || this.#isResting) this.#isBehind = true;
        else this.#reading = this.#readRest(answers);
    }

    #page(kind, cursor) {
        const place = cursor ? `&cursor=${encodeURIComponent(cursor)}` : "";
        return this.load(firstPage(kind) + place);
    }

    async #readRest(answers) {
        const start = performance.now();
        this.#found = new Set(answers.flatMap(({ results }) => results.map(idOf)));
        let pending = [];
        try {
            await Promise.all(photoKinds.map(async (kind, place) => {
                let { cursor } = answers[place];
                while (cursor) {
                    const answer = await this.#page(kind, cursor);
                    for (const item of answer.results) this.#found.add(item.file_id);
                    pending = pending.concat(answer.results);
                    // Putting them in order takes longer the more there are, so it is done ever less often.
                    if (pending.length >= this.count) this.#put(pending.splice(0));
                    cursor = answer.cursor;
                }
            }));
            this.#put(pending);
            this.#keep((item) => this.#found.has(item.file_id));
            this.#keepForLater();
        } catch {
            this.#put(pending); // the next refresh begins again
        }
        this.#reading = null;
        this.#isResting = true;
        setTimeout(() => {
            this.#isResting = false;
            if (this.#isBehind) this.refresh();
            this.#isBehind = false;
        }, 10 * (performance.now() - start));
    }

    // (4)
    #keepForLater() {
        const latest = this.items.slice(0, keptPhotoCountMax);
        for (const kind of photoKinds) {
            const results = latest.filter((item) => item.mime_type.startsWith(kind));
            keepAnswer(`search?${firstPage(kind)}`, { results, has_more: false, cursor: null });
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
        if (this.items.every(isKept)) return;
        this.items = this.items.filter(isKept);
        this.onchange();
    }

    // What is missing is on its way already.
    need() {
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
    return `type=${kind}&limit=1000`;
}

function idOf(item) {
    return item.file_id;
}
