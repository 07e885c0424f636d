// The results of a search.
//
// 1. While the user types, only names are searched. Content is searched when the typing pauses.
// 2. Incomplete results are requested again, less and less often, while they are on the screen.
import { Listing } from "./listing.js";
import { state } from "../base/state.js";

const pageSize = 100; // small pages keep up with typing
const pauseMilliseconds = 150;
const retrySecondsMax = 60;

export class SearchListing extends Listing {
    #isTyped;
    #retrySeconds = 1;
    #retryTimer = 0;

    constructor(load, isTyped) {
        super(load, null, pageSize);
        this.#isTyped = isTyped;
    }

    async refresh() {
        if (this.#isTyped && !this.isLoaded) {
            const pause = new Promise((resolve) => setTimeout(resolve, pauseMilliseconds));
            await Promise.all([this.#showNames(), pause]);
            if (state.listing !== this) return;
        }
        await super.refresh();
        this.#retryIfIncomplete();
    }

    async #showNames() {
        // The complete search follows, and reports any error.
        const response = await this.load(`limit=${pageSize}&in=names`).catch(() => null);
        if (this.isLoaded || !response?.results.length) return;
        this.items = response.results;
        this.onchange();
    }

    #retryIfIncomplete() {
        clearTimeout(this.#retryTimer);
        const { pending, partial } = this.firstPage ?? {};
        if (!pending && !partial?.some((code) => code.endsWith("_unavailable"))) {
            this.#retrySeconds = 1;
            return;
        }
        this.#retryTimer = setTimeout(() => {
            if (state.listing !== this) return;
            if (document.hidden) this.#retryIfIncomplete();
            else this.refresh();
        }, this.#retrySeconds * 1000);
        this.#retrySeconds = Math.min(retrySecondsMax, this.#retrySeconds * 1.5);
    }
}
