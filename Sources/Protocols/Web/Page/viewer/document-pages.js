// Shows all pages of a PDF or an office file, one below the other.
//
// 1. Every page has a placeholder. Until it has loaded, it has the shape of the page that was opened.
// 2. The server draws pages on demand. So only pages near the screen are requested, two at a time.
import { errorMessage } from "../api/request.js";
import { h, iconButton } from "../base/dom.js";
import { extensionOf } from "../base/format.js";
import { highlightWords, pageOfSnippet, revealRange } from "./highlight.js";
import { textLayer } from "./text-layer.js";

const pagedExtensions = new Set("doc docx odg odp ods odt pdf ppt pptx rtf xls xlsx".split(" "));
const pageCountMax = 10_000; // browsers limit an element's height
const concurrencyMax = 2;
const pictureAttemptCount = 3;
const zooms = [0.5, 0.75, 1, 1.25, 1.5, 2];

export function hasPages(item) {
    return pagedExtensions.has(extensionOf(item.name)) || item.mime_type === "application/pdf";
}

// A page of an absurd shape is fitted into a reasonable one.
function shapeOf({ width, height }) {
    return Math.max(0.1, Math.min(10, width / height || 1));
}

export class DocumentPages {
    #pages = [];
    #nearby = new Set(); // the numbers of the pages on or near the screen
    #requested = new Set();
    #loadingCount = 0;
    #current = 1;
    #zoom = zooms.indexOf(1);
    #start = null; // the page that was opened: { number, text }

    // `source` is { get(path), urlOf(path) }, with paths below the file's `pages`. `words` are
    // highlighted. `stage` is the element that scrolls, and `signal` ends all loading.
    constructor(source, words, stage, signal) {
        this.source = source;
        this.words = words;
        this.stage = stage;
        this.signal = signal;
    }

    // Resolves to the elements for the stage. Call `start` once they are in it.
    async open({ page, snippet }) {
        const { count } = await this.source.get("");
        const wantedNumber = page ?? (count > 1 ? await this.#findPage(snippet) : 1);
        const shownCount = Math.min(count, pageCountMax);
        const number = this.#current = Math.min(wantedNumber, shownCount);
        this.#start = { number, text: await this.source.get(`/${number}/text`) };
        this.#pages = Array.from({ length: shownCount }, (_, index) =>
            h("div.page", {
                role: "group",
                "aria-label": `Page ${index + 1}`,
                "data-page": index + 1,
            }));
        this.element = h(
            "div.pages",
            { style: { "--shape": shapeOf(this.#start.text) } },
            this.#pages,
            count > shownCount && h("p.hint", {}, "Download the file to see the other pages."),
        );
        return [this.element, this.#controls(count)];
    }

    start() {
        const { stage, signal } = this;
        const observer = new IntersectionObserver((entries) => {
            for (const { target, isIntersecting } of entries) {
                this.#nearby[isIntersecting ? "add" : "delete"](Number(target.dataset.page));
            }
            this.#loadNearby();
        }, { root: stage, rootMargin: "50% 0px" });
        this.#goTo(this.#current);
        for (const page of this.#pages) observer.observe(page);
        signal.addEventListener("abort", () => observer.disconnect());
        stage.addEventListener("scroll", () => this.#follow(), { passive: true, signal });
        // The browser would animate these jumps, and a busy one may drop the animation.
        stage.addEventListener("keydown", (event) => {
            const number = { Home: 1, End: this.#pages.length }[event.key];
            if (!number || event.target === this.input || event.shiftKey) return;
            event.preventDefault();
            this.#goTo(number);
        }, { signal });
    }

    // A search result in a text document or a spreadsheet has no page, since only its preview has.
    async #findPage(snippet) {
        if (this.words.length === 0) return 1;
        const { texts } = await this.source.get("/texts").catch(() => ({ texts: [] }));
        return pageOfSnippet(texts, snippet, this.words);
    }

    #controls(count) {
        this.input = h("input", {
            "aria-label": "Page",
            inputmode: "numeric",
            onfocus: () => this.input.select(),
            onblur: () => this.input.value = this.#current,
            onkeydown: (event) => {
                if (event.key !== "Enter") return;
                this.#goTo(parseInt(this.input.value) || this.#current);
                this.stage.focus();
            },
        });
        const toggleText = ({ currentTarget: button }) => {
            button.ariaPressed = this.element.classList.toggle("as-text");
            this.#goTo(this.#current);
        };
        return h(
            "div.page-controls",
            {},
            h("span", {}, "Page"),
            this.input,
            `of ${count.toLocaleString("en")}`,
            iconButton("minus", "Zoom out", () => this.#zoomBy(-1)),
            iconButton("plus", "Zoom in", () => this.#zoomBy(1)),
            iconButton("text", "Text only", toggleText, { "aria-pressed": false }),
        );
    }

    #zoomBy(step) {
        this.#zoom = Math.max(0, Math.min(zooms.length - 1, this.#zoom + step));
        this.element.style.setProperty("--zoom", String(zooms[this.#zoom]));
        this.#goTo(this.#current);
    }

    #goTo(number) {
        this.input.value = this.#current = Math.max(1, Math.min(this.#pages.length, number));
        this.#pages[this.#current - 1].scrollIntoView({ block: "start" });
    }

    // The current page is the one of which most is visible. It stays so while it is wholly visible.
    #follow() {
        const view = this.stage.getBoundingClientRect();
        const boxOf = (number) => this.#pages[number - 1].getBoundingClientRect();
        const { top, bottom } = boxOf(this.#current);
        if (top >= view.top && bottom <= view.bottom) return;
        let [low, high] = [1, this.#pages.length];
        while (low < high) {
            const middle = Math.floor((low + high) / 2);
            if (boxOf(middle).bottom < view.top + view.height / 2) low = middle + 1;
            else high = middle;
        }
        this.#current = low;
        if (document.activeElement !== this.input) this.input.value = low;
    }

    #loadNearby() {
        const distance = (number) => Math.abs(number - this.#current);
        const wanted = [...this.#nearby].filter((number) => !this.#requested.has(number))
            .sort((a, b) => distance(a) - distance(b));
        for (const number of wanted) {
            if (this.#loadingCount === concurrencyMax || this.signal.aborted) return;
            this.#requested.add(number);
            this.#loadingCount += 1;
            this.#load(number).catch((error) => this.#showFailure(number, error)).finally(() => {
                this.#loadingCount -= 1;
                this.#loadNearby();
            });
        }
    }

    async #load(number) {
        const page = this.#pages[number - 1];
        const isStart = number === this.#start.number;
        const text = isStart ? this.#start.text : await this.source.get(`/${number}/text`);
        if (this.signal.aborted) return;
        const image = h("img", { alt: "", draggable: "false" });
        const layer = textLayer(text);
        const plain = h("p.page-text", {}, text.text.trim() || "No text was found on this page.");
        page.style.setProperty("--shape", shapeOf(text));
        page.replaceChildren(image, layer ?? "", plain);
        highlightWords(plain, this.words);
        const match = layer && highlightWords(layer, this.words);
        if (isStart && number === this.#current) revealRange(match, this.stage);
        await this.#loadPicture(image, this.source.urlOf(`/${number}`));
    }

    // An image doesn't tell why it has failed. Usually the server is busy.
    async #loadPicture(image, url) {
        for (let attempt = 1; !this.signal.aborted; attempt += 1) {
            const isLoaded = await new Promise((resolve) => {
                image.onload = image.onerror = ({ type }) => resolve(type === "load");
                image.src = url;
            });
            if (isLoaded) return;
            image.removeAttribute("src");
            if (attempt === pictureAttemptCount) throw { message: "Couldn't load this page." };
            await new Promise((resolve) => setTimeout(resolve, 500 * attempt));
        }
    }

    #showFailure(number, error) {
        const page = this.#pages[number - 1];
        const retry = () => {
            this.stage.focus();
            page.replaceChildren();
            this.#requested.delete(number);
            this.#loadNearby();
        };
        page.replaceChildren(h(
            "div.viewer-none",
            {},
            h("p", {}, errorMessage(error)),
            h("button.primary", { type: "button", onclick: retry }, "Try again"),
        ));
    }
}
