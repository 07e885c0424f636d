// A virtualized list of any length, with about 60 rows in the DOM.
//
// 1. The focus stays on the grid. `aria-activedescendant` names the cursor's row, which stays in
//    the DOM at any scroll position.
// 2. Browsers limit an element's height. In a longer list, one pixel of scrolling stands for
//    several.
// 3. When the list changes, the first visible row keeps its position.
// 4. Sizes are cached, and read only when they change. Reading them between DOM changes forces a
//    layout each time, which took most of the time of opening a folder.
// 5. A layout object decides the position and the items of each line.
// 6. A pressed item is redrawn only after its release, unless it has moved. Browsers report no click
//    on an element that was replaced in between.
import { h, icon, replaceKeepingFocus, setAttributes } from "../base/dom.js";
import { fullTimeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { MonthLayout, UniformLayout } from "./layouts.js";
import { heading, listRow, photo, tile } from "./rows.js";

const bodyHeightMax = 8_000_000;
const overscanRowCount = 4;
const overscanTileLineCount = 1;
const headHeight = 33;
// The timeline's month headings, day labels and year slider have these sizes. `page.css` repeats
// them.
const monthHeight = 48;
const dayHeight = 24;
const yearsWidth = 60;
const touchScreen = matchMedia("(max-width: 719px), (pointer: coarse)");

export class Grid {
    // The current content: { listing, selection, view, time, timeTitle }.
    #shown = null;
    #lines = new Map();
    #layout = new UniformLayout(0, 1, 36);
    #top = null; // the scroll anchor: { id, offset } of the first visible row
    #isUpdateScheduled = false;
    #isFrozen = false;
    #pressed = null; // { element, id } (invariant 6)
    #hasOldLine = false;
    #size = { width: 0, height: 0 }; // cached (invariant 4)
    #scrollTop = 0;

    constructor(onsort) {
        this.body = h("div.lines", { role: "rowgroup" });
        this.head = h("div.head", { role: "rowgroup" });
        this.element = h(
            "div.grid",
            { role: "grid", tabindex: "0", "aria-multiselectable": "true" },
            this.head,
            this.body,
        );
        this.onsort = onsort;
        this.onscroll = () => {}; // called when the visible lines have changed
        this.element.addEventListener("scroll", () => {
            this.#scrollTop = this.element.scrollTop;
            this.#scheduleUpdate();
        }, { passive: true });
        new ResizeObserver(() => {
            const { width, height } = this.#size;
            this.#readSize();
            if (width !== this.#size.width || height !== this.#size.height) this.render();
        }).observe(this.element);
        this.element.addEventListener("pointerover", ({ target }) => this.#addTimeTooltip(target));
        touchScreen.addEventListener("change", () => this.render());
        this.element.addEventListener("pointerdown", (event) => this.#press(event));
        for (const type of ["pointerup", "pointercancel"]) {
            addEventListener(type, () => this.#release(), true);
        }
    }

    #press({ target, button }) {
        const element = button === 0 && target.closest("[data-index]");
        this.#pressed = element ? { element, id: this.#idOf(element) } : null;
    }

    #release() {
        const pressed = this.#pressed;
        // The click events come first, and maybe the next press.
        setTimeout(() => {
            if (this.#pressed !== pressed) return;
            this.#pressed = null;
            if (this.#hasOldLine) this.render();
        });
    }

    #idOf(element) {
        return this.#shown.listing.items[element.dataset.index]?.file_id;
    }

    get layout() {
        return this.#layout;
    }
    get visibleLineCount() {
        return Math.max(1, Math.floor(this.#viewHeight / this.#layout.lineHeight));
    }
    get height() {
        return this.#size.height;
    }
    get #viewHeight() {
        return this.#size.height - (this.#shown.view === "list" ? headHeight : 0);
    }

    get firstLine() {
        return this.#layout.lineAt(this.#scrollTop * this.#scale + 1);
    }

    showLine(line) {
        this.#scrollTo(Math.ceil(this.#layout.topOf(line) / this.#scale));
        this.#update();
    }

    #readSize() {
        this.#size = { width: this.element.clientWidth, height: this.element.clientHeight };
    }

    #scrollTo(top) {
        this.element.scrollTop = top;
        this.#scrollTop = this.element.scrollTop;
    }

    show(shown, label, scrollTop = 0) {
        this.#shown = shown;
        this.#top = null;
        this.element.classList.toggle("tiles", shown.view === "tiles");
        this.element.classList.toggle("timeline", shown.view === "timeline");
        setAttributes(this.element, { "aria-label": label });
        this.#showHead();
        if (this.#size.height === 0) this.#readSize();
        this.#layOut();
        if (scrollTop !== this.#scrollTop) this.#scrollTo(scrollTop);
        this.#update();
    }

    // The tooltip with the exact time is created on hover.
    #addTimeTooltip(cell) {
        if (!cell.matches(".lines .time") || cell.title) return;
        const item = this.#shown.listing.items[cell.parentElement.dataset.index];
        if (item) cell.title = fullTimeText(item[this.#shown.time]);
    }

    #showHead() {
        const { listing, view, timeTitle } = this.#shown;
        if (view !== "list") return this.head.replaceChildren();
        const titles = {
            name: t("Name"),
            time: timeTitle,
            modifier: t("Modified by"),
            size: t("Size"),
        };
        const cells = Object.entries(titles).map(([by, title]) => {
            const { order } = listing;
            const isSorted = order?.by === by;
            const direction = isSorted && (order.isDescending ? "descending" : "ascending");
            return h(
                `div.${by}`,
                { role: "columnheader", "aria-sort": direction || null },
                order && by !== "modifier"
                    ? h(
                        "button",
                        { type: "button", onclick: () => this.onsort(by) },
                        title,
                        isSorted && icon(order.isDescending ? "down" : "up"),
                    )
                    : title,
            );
        });
        const row = h(
            "div.row",
            { role: "row", "aria-rowindex": 1 },
            cells,
            h(
                "div.row-end",
                { role: "columnheader" },
                h("span.visually-hidden", {}, t("More actions")),
            ),
        );
        replaceKeepingFocus(this.head, [row]);
    }

    #scheduleUpdate() {
        if (this.#isUpdateScheduled) return;
        this.#isUpdateScheduled = true;
        requestAnimationFrame(() => {
            this.#isUpdateScheduled = false;
            this.#update();
        });
    }

    #measure() {
        const isTouch = touchScreen.matches;
        const { listing, view } = this.#shown;
        if (view === "timeline") {
            const width = this.#size.width - yearsWidth;
            const perLine = Math.max(3, Math.floor(width / (isTouch ? 120 : 156)));
            const lineHeight = Math.round(width / perLine) + dayHeight;
            this.#layout = new MonthLayout(listing.items, perLine, lineHeight, monthHeight);
        } else if (view === "tiles") {
            const width = this.#size.width - 24;
            const perLine = Math.max(2, Math.floor(width / (isTouch ? 168 : 196)));
            const lineHeight = Math.round(width / perLine * 0.72) + 44;
            this.#layout = new UniformLayout(listing.count, perLine, lineHeight);
        } else {
            const hasSnippets = !listing.order && listing.items.some((item) => item?.snippet);
            const lineHeight = (isTouch ? 56 : 36) + (hasSnippets ? (isTouch ? 36 : 20) : 0);
            this.element.classList.toggle("with-snippets", hasSnippets);
            this.#layout = new UniformLayout(listing.count, 1, lineHeight);
        }
        const { lineCount, lineHeight, perLine } = this.#layout;
        setAttributes(this.element, {
            "aria-rowcount": lineCount + 1,
            style: { "--line-height": `${lineHeight}px`, "--per-line": perLine },
        });
    }

    // How many pixels of the list one scrolled pixel stands for. It exceeds 1 if the list is taller
    // than browsers allow an element to be.
    get #scale() {
        const view = this.#viewHeight;
        const { height } = this.#layout;
        return height <= bodyHeightMax ? 1 : (height - view) / (bodyHeightMax - view);
    }

    // Call this after the listing or the view has changed.
    render() {
        if (!this.#shown || this.#isFrozen) return;
        this.#layOut();
        this.#update();
    }

    #layOut() {
        this.#measure();
        const layout = this.#layout;
        this.body.style.height = `${Math.min(layout.height, bodyHeightMax)}px`;
        if (this.#top) {
            const index = this.#shown.listing.indexOf(this.#top.id);
            const top = (layout.topOf(layout.lineOf(index)) + this.#top.offset) / this.#scale;
            if (index >= 0 && Math.abs(top - this.#scrollTop) >= 1) this.#scrollTo(top);
        }
        const pressed = this.#pressed;
        const kept = pressed && pressed.id === this.#idOf(pressed.element) ? pressed.element : null;
        for (const [line, element] of this.#lines) {
            if (element.contains(kept)) continue;
            element.remove();
            this.#lines.delete(line);
        }
        this.#hasOldLine = this.#lines.size > 0;
    }

    // Puts the visible lines into the DOM and removes the others.
    #update() {
        if (!this.#shown) return;
        const { listing, selection } = this.#shown;
        const layout = this.#layout;
        const { lineCount } = layout;
        const scrollTop = this.#scrollTop;
        const top = scrollTop * this.#scale;
        const overscanCount = layout.perLine > 1 ? overscanTileLineCount : overscanRowCount;
        const first = Math.max(0, layout.lineAt(top) - overscanCount);
        const last = Math.min(
            lineCount - 1,
            layout.lineAt(top + this.#viewHeight) + 1 + overscanCount,
        );
        const wanted = new Set();
        const cursorLine = selection.cursor < 0 ? -1 : layout.lineOf(selection.cursor);
        if (cursorLine >= 0 && cursorLine < first) wanted.add(cursorLine);
        for (let line = first; line <= last; line += 1) wanted.add(line);
        if (cursorLine > last && cursorLine < lineCount) wanted.add(cursorLine);

        for (const [line, element] of this.#lines) {
            if (wanted.has(line)) continue;
            element.remove();
            this.#lines.delete(line);
        }
        let next = this.body.firstChild;
        for (const line of wanted) {
            let element = this.#lines.get(line);
            if (!element) this.#lines.set(line, element = this.#createLine(line));
            if (element === next) next = next.nextSibling;
            else this.body.insertBefore(element, next);
            element.style.transform = `translateY(${scrollTop + layout.topOf(line) - top}px)`;
        }
        this.#saveScrollAnchor(top);
        this.showSelection();
        if (last >= first) {
            listing.loadVisibleRange(layout.startOf(first), layout.startOf(last + 1) - 1);
        }
        this.onscroll();
    }

    #saveScrollAnchor(top) {
        const layout = this.#layout;
        const index = layout.startOf(layout.lineAt(top));
        const item = this.#shown.listing.items[index];
        this.#top = item && (top > 0 || this.#shown.listing.hasNewer)
            ? { id: item.file_id, offset: top - layout.topOf(layout.lineOf(index)) }
            : null;
    }

    #createLine(line) {
        const { listing, selection, view, time } = this.#shown;
        const { items } = listing;
        if (view === "list") return listRow(items[line], line, selection.has(items[line]), time);
        const title = this.#layout.titleOf(line);
        if (title) return heading(title, line);
        const end = Math.min(this.#layout.startOf(line + 1), listing.count);
        const tiles = [];
        for (let index = this.#layout.startOf(line); index < end; index += 1) {
            const isSelected = selection.has(items[index]);
            tiles.push(
                view === "tiles"
                    ? tile(items[index], index, isSelected)
                    : photo(items[index], index, isSelected, items[index - 1]),
            );
        }
        return h("div.tile-line", { role: "row", "aria-rowindex": line + 2 }, tiles);
    }

    // Updates the rows whose selection state has changed.
    showSelection() {
        const { listing, selection } = this.#shown;
        for (const element of this.body.querySelectorAll("[data-index]")) {
            const index = Number(element.dataset.index);
            const isSelected = String(selection.has(listing.items[index]));
            if (element.ariaSelected !== isSelected) element.ariaSelected = isSelected;
            element.classList.toggle("cursor", index === selection.cursor);
        }
        const isKnown = selection.cursor >= 0 && selection.cursor < listing.count;
        setAttributes(this.element, {
            "aria-activedescendant": isKnown ? `item-${selection.cursor}` : null,
        });
    }

    // Scrolls an item into view by the shortest distance.
    reveal(index) {
        const layout = this.#layout;
        const line = layout.lineOf(index);
        const scale = this.#scale;
        const top = this.#scrollTop * scale;
        const lineTop = layout.topOf(line);
        const view = this.#viewHeight;
        if (lineTop < top) {
            this.#scrollTo(layout.topOf(layout.titleOf(line - 1) ? line - 1 : line) / scale);
        } else if (lineTop + layout.lineHeight > top + view) {
            this.#scrollTo((lineTop + layout.lineHeight - view) / scale);
        }
        this.#update();
    }

    // Suspends rendering, so that a row isn't replaced while its name is being edited.
    freeze(isFrozen) {
        this.#isFrozen = isFrozen;
        this.render();
    }

    elementAt(index) {
        return this.body.querySelector(`[data-index="${index}"]`);
    }
}
