// Changes to a text, for operational transformation. The results must equal those of TextEdit.swift.
//
// An edit is a list of steps. A positive number keeps that many code points, a negative one deletes
// them, and a string is inserted. The text after the last step is kept.

const surrogates = /[\ud800-\udbff]/g;
// The server takes 64 KiB in 4,096 steps. Transforming an edit may add steps.
const insertedCountMax = 16_000;
const stepCountMax = 1000;

const isInsert = (step) => typeof step === "string";
const isKeep = (step) => !isInsert(step) && step > 0;
const isDelete = (step) => !isInsert(step) && step < 0;
const countOf = (step) => isInsert(step) ? codePointCount(step) : Math.abs(step);

export function codePointCount(text) {
    return text.length - (text.match(surrogates)?.length ?? 0);
}

// Returns the string index that is `count` code points after the index `start`.
export function indexAfter(text, count, start = 0) {
    if (text.slice(start, start + count).search(surrogates) < 0) return start + count;
    let index = start;
    for (let left = count; left > 0; left -= 1) index += text.codePointAt(index) > 0xffff ? 2 : 1;
    return index;
}

// Removes empty steps, and joins neighbours of one kind.
export function normalize(steps) {
    const edit = [];
    for (const step of steps.filter(Boolean)) {
        if ([isInsert, isKeep, isDelete].some((is) => is(step) && is(edit.at(-1)))) {
            edit[edit.length - 1] += step;
        } else edit.push(step);
    }
    if (isKeep(edit.at(-1))) edit.pop();
    return edit;
}

// Returns each step with the range of string indexes that it covers in the text.
function* located(edit, text) {
    let to = 0;
    for (const step of edit) {
        const from = to;
        if (!isInsert(step)) to = indexAfter(text, Math.abs(step), from);
        yield { step, from, to };
    }
}

// Returns the edit as [{ from, to, inserted }], in string indexes.
export function replacements(edit, text) {
    return [...located(edit, text)].filter(({ step }) => !isKeep(step))
        .map(({ step, from, to }) => ({ from, to, inserted: isInsert(step) ? step : "" }));
}

export function apply(edit, text) {
    let [result, end] = ["", 0];
    for (const { from, to, inserted } of replacements(edit, text)) {
        result += text.slice(end, from) + inserted;
        end = to;
    }
    return result + text.slice(end);
}

// Returns the edit that undoes an edit of `text`.
export function invert(edit, text) {
    return [...located(edit, text)].map(({ step, from, to }) => {
        if (isInsert(step)) return -countOf(step);
        // A slice would keep the whole text in memory.
        return isDelete(step) ? [...text.slice(from, to)].join("") : step;
    });
}

// Returns an edit that replaces whatever lies between the equal beginning and end of two texts.
export function difference(oldText, newText) {
    const [before, after] = [[...oldText], [...newText]];
    const shared = Math.min(before.length, after.length);
    let [start, end] = [0, 0];
    while (start < shared && before[start] === after[start]) start += 1;
    while (start + end < shared && before.at(-1 - end) === after.at(-1 - end)) end += 1;
    const inserted = after.slice(start, after.length - end).join("");
    return normalize([start, start + end - before.length, inserted]);
}

// Returns where a position is after the edit. It stays before text that is inserted there.
export function movedPosition(edit, position) {
    let [left, moved] = [position, position];
    for (const step of edit) {
        if (left <= 0) break;
        if (isDelete(step)) moved -= Math.min(-step, left);
        if (isInsert(step)) moved += countOf(step);
        else left -= countOf(step);
    }
    return moved;
}

// Returns the position after the edit's last change.
export function endOf(edit) {
    return edit.reduce((end, step) => end + (isDelete(step) ? 0 : countOf(step)), 0);
}

// Reads an edit in pieces. After the last step, it keeps any number of code points.
class Reader {
    constructor(edit) {
        this.rest = edit.toReversed();
    }

    get step() {
        return this.rest.at(-1) ?? Infinity;
    }

    take(count = countOf(this.step)) {
        const step = this.rest.pop();
        if (step === undefined) return count;
        /** @type {any} */
        const taken = isInsert(step)
            ? step.slice(0, indexAfter(step, count))
            : Math.sign(step) * count;
        const left = isInsert(step) ? step.slice(taken.length) : step - taken;
        if (left) this.rest.push(left);
        return taken;
    }
}

// Returns `edit` as it applies after `other`, which was made to the same text. If both insert at one
// position, `isFirst` says whether the text of `edit` comes first.
export function transform(edit, other, isFirst) {
    const [own, others, result] = [new Reader(edit), new Reader(other), []];
    while (own.rest.length > 0) {
        if (isInsert(others.step) && !(isInsert(own.step) && isFirst)) {
            result.push(countOf(others.take()));
        } else if (isInsert(own.step)) result.push(own.take());
        else {
            const count = Math.min(countOf(own.step), countOf(others.step));
            const step = own.take(count);
            if (isKeep(others.take(count))) result.push(step);
        }
    }
    return normalize(result);
}

// Transforms two edits past each other. The server has ordered `remote` first.
export function transformBoth(local, remote) {
    return [transform(local, remote, false), transform(remote, local, true)];
}

// Returns one edit with the effect of `edit` and then `next`.
export function compose(edit, next) {
    const [first, second, result] = [new Reader(edit), new Reader(next), []];
    while (first.rest.length + second.rest.length > 0) {
        if (isInsert(second.step)) result.push(second.take());
        else if (isDelete(first.step)) result.push(first.take());
        else {
            const count = Math.min(countOf(first.step), countOf(second.step));
            const [earlier, later] = [first.take(count), second.take(count)];
            if (isKeep(later)) result.push(earlier);
            else if (isKeep(earlier)) result.push(later);
        }
    }
    return normalize(result);
}

// Splits an edit into a part that the server accepts, and the rest, which applies after it.
export function split(edit) {
    const [reader, part] = [new Reader(edit), []];
    let left = insertedCountMax;
    while (reader.rest.length > 0 && left > 0 && part.length < stepCountMax) {
        const step = isInsert(reader.step) ? reader.take(left) : reader.take();
        if (isInsert(step)) left -= countOf(step);
        part.push(step);
    }
    return [normalize(part), normalize([endOf(part), ...reader.rest.toReversed()])];
}
