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

// Lays out photos from newest to oldest, with a heading above each month, such as "2026-05".
export class MonthLayout {
    // These hold each line's first item and top offset, plus one entry for the end of the list.
    #starts = [];
    #lineOffsets = [];
    #months = new Map(); // by the line of their heading

    constructor(items, perLine, lineHeight, headingHeight) {
        this.count = items.length;
        this.perLine = perLine;
        this.lineHeight = lineHeight;
        let [top, month, monthStart] = [0, "", 0];
        const add = (start, height) => {
            this.#starts.push(start);
            this.#lineOffsets.push(top);
            top += height;
        };
        items.forEach((item, index) => {
            if (!month || !item.photo_at.startsWith(month)) {
                [month, monthStart] = [item.photo_at.slice(0, 7), index];
                this.#months.set(this.#starts.length, month);
                add(index, headingHeight);
            }
            if ((index - monthStart) % perLine === 0) add(index, lineHeight);
        });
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
        return this.#months.has(line) ? monthText(this.#months.get(line)) : null;
    }

    // Returns the month that contains a line.
    monthAbove(line) {
        return [...this.#months].findLast(([heading]) => heading <= line)?.[1];
    }

    lineOfMonth(wanted) {
        return [...this.#months].find(([, month]) => month === wanted)?.[0];
    }

    move(index, lineCount) {
        const step = Math.sign(lineCount);
        let line = this.lineOf(index);
        const column = index - this.#starts[line];
        for (let left = Math.abs(lineCount); left > 0; left -= 1) {
            let next = line + step;
            if (this.#months.has(next)) next += step;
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
