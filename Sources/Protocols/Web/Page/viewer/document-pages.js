// Shows all pages of a PDF or an office file, one below the other.
//
// 1. Every page has a placeholder. Until it has loaded, it has the shape of the page that was opened.
// 2. The server draws pages on demand. So only pages near the screen are requested, two at a time.
import { api, pagesPath, pagesURL } from "../api/client.js";
import { errorMessage } from "../api/request.js";
import { h, iconButton } from "../base/dom.js";
import { extensionOf } from "../base/format.js";
import { numberText, plural, t } from "../base/messages.js";
import {
    clearHighlights,
    highlightMatches,
    pageOfSnippet,
    phrasePattern,
    revealRange,
    wordPattern,
} from "./highlight.js";
import { textLayer } from "./text-layer.js";
import { showError, showToast } from "../base/toasts.js";

const pagedExtensions = new Set("doc docx odg odp ods odt pdf ppt pptx rtf xls xlsx".split(" "));
const pageCountMax = 10_000; // browsers limit an element's height
const printedPageCountMax = 300;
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
    #wanted = 1; // the number of the page whose match is scrolled to
    #pattern;
    #foundText = "";
    #texts = null;
    #findBar = null;

    // `words` are highlighted. `stage` is the element that scrolls, and `signal` ends all loading.
    constructor(item, words, stage, signal) {
        this.item = item;
        this.words = words;
        this.#pattern = wordPattern(words);
        this.stage = stage;
        this.signal = signal;
    }

    #get(below) {
        return api("GET", pagesPath(this.item, below));
    }

    // Resolves to the elements for the stage. Call `start` once they are in it.
    async open() {
        const { page, snippet } = this.item;
        const { count } = await this.#get("");
        const wantedNumber = page ?? (count > 1 ? await this.#findPage(snippet) : 1);
        const shownCount = Math.min(count, pageCountMax);
        const number = this.#wanted = this.#current = Math.min(wantedNumber, shownCount);
        this.#start = { number, text: await this.#get(`/${number}/text`) };
        this.#pages = Array.from({ length: shownCount }, (_, index) =>
            h("div.page", {
                role: "group",
                "aria-label": t("Page {number}", { number: index + 1 }),
                "data-page": index + 1,
            }));
        this.element = h(
            "div.pages",
            { style: { "--shape": shapeOf(this.#start.text) } },
            this.#pages,
            count > shownCount && h("p.hint", {}, t("Download the file to see the other pages.")),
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
        stage.closest("dialog").addEventListener("keydown", (event) => {
            if (event.key !== "f" || !(event.ctrlKey || event.metaKey)) return;
            event.preventDefault(); // the browser would search only the pages that have loaded
            this.#showFindBar();
        }, { signal });
        // The browser would animate these jumps, and a busy one may drop the animation.
        stage.addEventListener("keydown", (event) => {
            const number = { Home: 1, End: this.#pages.length }[event.key];
            if (!number || event.target.matches("input") || event.shiftKey) return;
            event.preventDefault();
            this.#goTo(number);
        }, { signal });
    }

    // A search result in a text document or a spreadsheet has no page, since only its preview has.
    async #findPage(snippet) {
        if (this.words.length === 0) return 1;
        const { texts } = await this.#get("/texts").catch(() => ({ texts: [] }));
        return pageOfSnippet(texts, snippet, this.words);
    }

    #controls(count) {
        this.input = h("input", {
            "aria-label": t("Page"),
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
            h("span", {}, t("Page")),
            this.input,
            t("of {total}", { total: numberText(count) }),
            iconButton("minus", t("Zoom out"), () => this.#zoomBy(-1)),
            iconButton("plus", t("Zoom in"), () => this.#zoomBy(1)),
            iconButton("text", t("Text only"), toggleText, { "aria-pressed": false }),
            iconButton("search", t("Find in document"), () => this.#showFindBar()),
            iconButton(
                "print",
                t("Print"),
                () => this.#print().catch((error) => showError(t("Couldn't print."), error)),
            ),
        );
    }

    #showFindBar() {
        this.#findBar ??= this.#makeFindBar();
        this.stage.append(this.#findBar);
        this.#findBar.querySelector("input").select();
    }

    #makeFindBar() {
        const status = h("span.hint", { role: "status" });
        const find = (step) =>
            this.#find(input.value.trim(), step).then(
                (text) => status.textContent = text,
                (error) => status.textContent = errorMessage(error),
            );
        const close = () => {
            this.#findBar.remove();
            this.stage.focus();
        };
        const input = h("input", {
            "aria-label": t("Find"),
            placeholder: t("Find"),
            onkeydown: (event) => {
                if (event.key === "Enter") find(event.shiftKey ? -1 : 1);
                else if (event.key === "Escape") close();
                else return;
                event.preventDefault();
            },
        });
        return h(
            "div.find-bar",
            { role: "search" },
            input,
            status,
            iconButton("up", t("Previous match"), () => find(-1)),
            iconButton("down", t("Next match"), () => find(1)),
            iconButton("close", t("Close the search"), close),
        );
    }

    // Goes to the next or previous page that has a text. Returns what was found, in words.
    async #find(text, step) {
        if (!text) return "";
        this.#texts ??= (await this.#get("/texts")).texts;
        const pattern = phrasePattern(text);
        const numbers = this.#texts.flatMap((page, index) =>
            page.search(pattern) < 0 ? [] : [index + 1]
        );
        const from = text === this.#foundText ? this.#current + step : this.#current;
        [this.#foundText, this.#pattern] = [text, pattern];
        clearHighlights();
        const matches = this.#pages.map((page) => page.firstChild && this.#highlight(page));
        const isPartial = this.#texts.length < this.#pages.length;
        const scope = (result) =>
            isPartial
                ? plural(
                    this.#texts.length,
                    "{result} in the first {count} page",
                    "{result} in the first {count} pages",
                    { result },
                )
                : result;
        if (numbers.length === 0) return scope(t("Not found"));
        const number = step > 0
            ? numbers.find((other) => other >= from) ?? numbers[0]
            : numbers.findLast((other) => other <= from) ?? numbers.at(-1);
        this.#goTo(number);
        this.#wanted = number;
        revealRange(matches[number - 1], this.stage);
        const position = numbers.indexOf(number) + 1;
        return scope(
            plural(numbers.length, "{position} of {count} page", "{position} of {count} pages", {
                position,
            }),
        );
    }

    // Returns the range of a page's first visible match.
    #highlight(page) {
        const [layer, plain] = [".text-layer", ".page-text"].map((part) =>
            page.querySelector(part)
        );
        if (plain) highlightMatches(plain, this.#pattern);
        return layer && highlightMatches(layer, this.#pattern);
    }

    // The browser prints pictures of the pages, which are all drawn first.
    async #print() {
        const count = this.#pages.length;
        if (count > printedPageCountMax) {
            throw {
                message: plural(
                    printedPageCountMax,
                    "Download the file to print more than {count} page.",
                    "Download the file to print more than {count} pages.",
                ),
            };
        }
        const dismiss = showToast(
            plural(count, "Preparing {count} page…", "Preparing {count} pages…"),
        );
        const printed = h("div.printed", {});
        try {
            for (let number = 1; number <= count; number += 1) {
                await this.#loadPicture(
                    printed.appendChild(h("img", { alt: "" })),
                    pagesURL(this.item, `/${number}`),
                );
            }
        } finally {
            dismiss();
        }
        if (this.signal.aborted) return;
        document.querySelector(".printed")?.remove();
        document.body.append(printed);
        this.signal.addEventListener("abort", () => printed.remove());
        globalThis.print();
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
        const text = isStart ? this.#start.text : await this.#get(`/${number}/text`);
        if (this.signal.aborted) return;
        const image = h("img", { alt: "", draggable: "false" });
        const layer = textLayer(text);
        const plain = h(
            "p.page-text",
            {},
            text.text.trim() || t("No text was found on this page."),
        );
        page.style.setProperty("--shape", shapeOf(text));
        page.replaceChildren(image, layer ?? "", plain);
        const match = this.#highlight(page);
        if (number === this.#wanted && number === this.#current) revealRange(match, this.stage);
        await this.#loadPicture(image, pagesURL(this.item, `/${number}`));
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
            if (attempt === pictureAttemptCount) throw { message: t("Couldn't load this page.") };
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
            h("button.primary", { type: "button", onclick: retry }, t("Try again")),
        ));
    }
}
