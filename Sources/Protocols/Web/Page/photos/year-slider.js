// The slider beside the timeline, for jumping to a month or a year. Each month has the same length.
import { h, setAttributes } from "../base/dom.js";
import { monthText } from "../base/format.js";
import { t } from "../base/messages.js";
import { state } from "../base/state.js";

const labelHeight = 22;
const thumbHeight = 24;

const yearOf = (month) => month.slice(0, 4);

export class YearSlider {
    #grid;
    #marksKey = "";
    #wanted = null; // the month that is being loaded

    constructor(grid) {
        this.#grid = grid;
        this.marks = h("div.year-marks", { "aria-hidden": "true" });
        this.month = h("span.month-shown", { "aria-hidden": "true" });
        this.input = h("input", {
            type: "range",
            min: "0",
            "aria-label": t("Month"),
            "aria-orientation": "vertical",
            oninput: () => this.#go(this.#months[Number(this.input.value)]),
            onkeydown: (event) => this.#handleKey(event),
        });
        this.element = h("div.years", { hidden: true }, this.marks, this.input, this.month);
    }

    get #months() {
        return state.view === "timeline" && state.listing?.months || [];
    }

    // Call this after the grid has scrolled or changed.
    follow() {
        const months = this.#months;
        this.element.hidden = months.length === 0 || this.#grid.layout.count === 0;
        if (this.element.hidden) return;
        const shown = this.#wanted ?? this.#grid.layout.monthAbove(this.#grid.firstLine);
        const index = Math.max(0, months.findLastIndex((month) => month >= shown));
        const title = monthText(months[index]);
        setAttributes(this.input, {
            max: months.length - 1,
            value: index,
            "aria-valuetext": title,
        });
        this.month.textContent = title;
        this.element.style.setProperty("--fraction", String(index / (months.length - 1 || 1)));
        this.#showMarks(months);
    }

    #showMarks(months) {
        const height = this.#grid.height - thumbHeight;
        const key = `${months} ${height}`;
        if (key === this.#marksKey) return;
        this.#marksKey = key;
        let free = -Infinity; // the lowest offset at which the next label fits
        const marks = [];
        months.forEach((month, index) => {
            const top = index / (months.length - 1 || 1) * height;
            if (top < free || index > 0 && yearOf(months[index - 1]) === yearOf(month)) return;
            free = top + labelHeight;
            marks.push(h("span", { style: { top: `${top}px` } }, yearOf(month)));
        });
        this.marks.replaceChildren(...marks);
    }

    // While the slider is dragged, the months that it passes during a request are never requested.
    async #go(month) {
        const isLoading = this.#wanted !== null;
        const { listing } = state;
        this.#wanted = month;
        if (isLoading) return this.follow();
        while (state.listing === listing) {
            const wanted = this.#wanted;
            // The first month that is loaded may be incomplete.
            const line = this.#grid.layout.lineOfMonth(wanted);
            if (line === undefined || line === 0 && listing.hasNewer) await listing.jumpTo(wanted);
            if (state.listing === listing) {
                this.#grid.showLine(this.#grid.layout.lineOfMonth(wanted) ?? 0);
            }
            if (wanted === this.#wanted) break;
        }
        this.#wanted = null;
        this.follow();
    }

    // The arrow keys move by month, and PageUp and PageDown to the latest month of a year.
    #handleKey(event) {
        const steps = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };
        const yearStep = { PageDown: 1, PageUp: -1 }[event.key];
        const step = yearStep ?? steps[event.key];
        if (!step) return;
        event.preventDefault();
        const months = this.#months;
        const current = months[Number(this.input.value)];
        const stops = months.filter((month, index) =>
            !yearStep || index === 0 || yearOf(months[index - 1]) !== yearOf(month)
        );
        const month = step > 0
            ? stops.find((one) => one < current)
            : stops.findLast((one) => one > current);
        if (month) this.#go(month);
    }
}
