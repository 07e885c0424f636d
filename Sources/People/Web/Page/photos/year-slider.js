// Beside a timeline: its years, and a slider that runs through them.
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
            oninput: () => grid.scrollToShare(Number(this.input.value)),
            onkeydown: (event) => this.#press(event),
        });
        this.element = h("div.years", { hidden: true }, this.marks, this.input, this.month);
    }

    // After the list has been scrolled, or has changed.
    follow() {
        const { layout, position } = this.#grid;
        this.element.hidden = !layout.years || layout.count === 0;
        if (this.element.hidden) return;
        const title = layout.titleAbove(position.line);
        this.input.value = position.share;
        setAttributes(this.input, { "aria-valuetext": title });
        this.month.textContent = title;
        this.element.style.setProperty("--share", position.share);
        this.#showMarks(layout);
    }

    #showMarks(layout) {
        const height = this.#grid.height - thumbHeight;
        const key = `${layout.height} ${layout.years.length} ${height}`;
        if (key === this.#marksKey) return;
        this.#marksKey = key;
        let free = -Infinity; // where the next label has room
        const marks = [];
        for (const { year, line } of layout.years) {
            const top = layout.topOf(line) / layout.height * height;
            if (top < free) continue;
            free = top + labelHeight;
            marks.push(h("span", { style: { top: `${top}px` } }, String(year)));
        }
        this.marks.replaceChildren(...marks);
    }

    // The arrows go from month to month, PageUp and PageDown from year to year.
    #press(event) {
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
