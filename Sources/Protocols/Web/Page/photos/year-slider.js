// The slider beside the timeline, for jumping to a month or a year.
import { h, setAttributes } from "../base/dom.js";

const labelHeight = 22;
const thumbHeight = 24;

export class YearSlider {
    #grid;
    #marksKey = "";

    constructor(grid) {
        this.#grid = grid;
        this.marks = h("div.year-marks", { "aria-hidden": "true" });
        this.month = h("span.month-shown", { "aria-hidden": "true" });
        this.input = h("input", {
            type: "range",
            min: "0",
            max: "1",
            step: "any",
            "aria-label": "Month",
            "aria-orientation": "vertical",
            oninput: () => grid.scrollToFraction(Number(this.input.value)),
            onkeydown: (event) => this.#handleKey(event),
        });
        this.element = h("div.years", { hidden: true }, this.marks, this.input, this.month);
    }

    // Call this after the grid has scrolled or changed.
    follow() {
        const { layout, position } = this.#grid;
        this.element.hidden = !layout.years || layout.count === 0;
        if (this.element.hidden) return;
        const title = layout.titleAbove(position.line);
        this.input.value = position.fraction;
        setAttributes(this.input, { "aria-valuetext": title });
        this.month.textContent = title;
        this.element.style.setProperty("--fraction", position.fraction);
        this.#showMarks(layout);
    }

    #showMarks(layout) {
        const height = this.#grid.height - thumbHeight;
        const key = `${layout.height} ${layout.years.length} ${height}`;
        if (key === this.#marksKey) return;
        this.#marksKey = key;
        let free = -Infinity; // the lowest offset at which the next label fits
        const marks = [];
        for (const { year, line } of layout.years) {
            const top = layout.topOf(line) / layout.height * height;
            if (top < free) continue;
            free = top + labelHeight;
            marks.push(h("span", { style: { top: `${top}px` } }, String(year)));
        }
        this.marks.replaceChildren(...marks);
    }

    // The arrow keys move by month, and PageUp and PageDown by year.
    #handleKey(event) {
        const { layout, position } = this.#grid;
        const steps = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };
        const isYear = event.key === "PageDown" || event.key === "PageUp";
        const step = isYear ? (event.key === "PageDown" ? 1 : -1) : steps[event.key];
        if (!step) return;
        event.preventDefault();
        const lines = isYear ? layout.years.map(({ line }) => line) : layout.titleLines;
        const line = step > 0
            ? lines.find((one) => one > position.line)
            : lines.findLast((one) => one < position.line);
        if (line !== undefined) this.#grid.showLine(line);
    }
}
