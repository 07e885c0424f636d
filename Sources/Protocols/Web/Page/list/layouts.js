// Layouts compute the position and the items of each grid line. They don't use the DOM, so they can
// be tested without a browser.
import { monthText } from "../base/format.js";

// All lines have the same height. A line is a list row or a row of tiles.
export class UniformLayout {
    constructor(count, perLine, lineHeight) {
        this.count = count;
        this.perLine = perLine;
        this.lineHeight = lineHeight;
        this.lineCount = Math.ceil(count / perLine);
        this.height = this.lineCount * lineHeight;
    }

    topOf(line) {
        return line * this.lineHeight;
    }
    lineAt(top) {
        return Math.floor(top / this.lineHeight);
    }
    lineOf(index) {
        return Math.floor(index / this.perLine);
    }
    startOf(line) {
        return line * this.perLine;
    }
    titleOf(_line) {
        return null;
    }

    // Returns the item that is `lineCount` lines further down in the same column.
    move(index, lineCount) {
        return Math.max(0, Math.min(this.count - 1, index + lineCount * this.perLine));
    }
}

// Lays out photos from newest to oldest, with a heading above each month. Folders come first.
//
// `items` may have holes, and may be out of order while a new order is loading. Such items count as
// part of the preceding month.
export class MonthLayout {
    // These hold each line's first item and top offset, plus one entry for the end of the list.
    #starts = [];
    #lineOffsets = [];
    #titles = new Map();
    // This holds { year, line } for the first line of each year.
    years = [];

    constructor(items, time, perLine, lineHeight, headingHeight) {
        this.count = items.length;
        this.perLine = perLine;
        this.lineHeight = lineHeight;
        this.headingHeight = headingHeight;
        let top = 0;
        const add = (start, height) => {
            this.#starts.push(start);
            this.#lineOffsets.push(top);
            top += height;
        };
        for (const { start, end, title, year } of monthsOf(items, time)) {
            const line = this.#starts.length;
            if (year && this.years.at(-1)?.year !== year) this.years.push({ year, line });
            this.#titles.set(line, title);
            add(start, headingHeight);
            for (let index = start; index < end; index += perLine) add(index, lineHeight);
        }
        this.lineCount = this.#starts.length;
        this.height = top;
        add(items.length, 0);
    }

    topOf(line) {
        return this.#lineOffsets[line];
    }
    lineAt(top) {
        return lastAtMost(this.#lineOffsets, top, this.lineCount);
    }
    // Returns the grid line that shows an item. A month heading has the same first item as the line
    // below it.
    lineOf(index) {
        return lastAtMost(this.#starts, index, this.lineCount);
    }
    startOf(line) {
        return this.#starts[line];
    }
    titleOf(line) {
        return this.#titles.get(line) ?? null;
    }

    get titleLines() {
        return [...this.#titles.keys()];
    }

    // Returns the title of the month that contains a line.
    titleAbove(line) {
        return this.titleOf(this.titleLines.findLast((title) => title <= line)) ?? "";
    }

    move(index, lineCount) {
        const step = Math.sign(lineCount);
        let line = this.lineOf(index);
        const column = index - this.#starts[line];
        for (let left = Math.abs(lineCount); left > 0; left -= 1) {
            let next = line + step;
            if (this.#titles.has(next)) next += step;
            if (next < 0 || next >= this.lineCount) break;
            line = next;
        }
        return Math.min(this.#starts[line] + column, this.#starts[line + 1] - 1);
    }
}

// Returns the last index below `count` whose number is at most `wanted`. The numbers are sorted.
function lastAtMost(numbers, wanted, count) {
    let [low, high] = [0, count - 1];
    while (low < high) {
        const middle = Math.ceil((low + high) / 2);
        if (numbers[middle] <= wanted) low = middle;
        else high = middle - 1;
    }
    return low;
}

function monthsOf(items, time) {
    const months = [];
    let monthStart = null; // in ISO 8601 like the items' times, so that strings can be compared
    const begin = (start, title, year) => {
        if (months.length > 0) months.at(-1).end = start;
        months.push({ start, end: items.length, title, year });
    };
    for (let index = 0; index < items.length; index += 1) {
        const item = items[index];
        if (item?.type === "folder") {
            if (months.length === 0) begin(index, "Folders", null);
        } else if (months.length === 0 || (item && (!monthStart || item[time] < monthStart))) {
            const date = new Date(item?.[time] ?? Date.now());
            monthStart = new Date(date.getFullYear(), date.getMonth()).toISOString();
            begin(index, monthText(date), date.getFullYear());
        }
    }
    return months;
}
