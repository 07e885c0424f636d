// Undo and redo for the user's own edits. Other editors' changes stay.
import { compose, invert, transformBoth } from "./text-edit.js";

const depthMax = 200;
const groupingMilliseconds = 800;

export class UndoHistory {
    // The last edit of each stack applies to the current text.
    #stacks = { undo: [], redo: [] };
    #lastTyping = -Infinity;

    // Records an edit of `text`. Keys that follow each other quickly are undone together.
    record(edit, text, isTyping) {
        const { undo } = this.#stacks;
        const isJoined = isTyping && performance.now() - this.#lastTyping < groupingMilliseconds;
        undo.push(compose(invert(edit, text), isJoined && undo.pop() || []));
        this.#stacks = { undo: undo.slice(-depthMax), redo: [] };
        this.#lastTyping = isTyping ? performance.now() : -Infinity;
    }

    transform(remote) {
        for (const stack of Object.values(this.#stacks)) {
            let other = remote;
            for (let index = stack.length - 1; index >= 0; index -= 1) {
                [stack[index], other] = transformBoth(stack[index], other);
            }
        }
    }

    // `direction` is "undo" or "redo". Returns the edit to make to `text`, if there is one.
    take(direction, text) {
        const edit = this.#stacks[direction].pop();
        if (edit?.length === 0) return this.take(direction, text);
        if (edit) this.#stacks[direction === "undo" ? "redo" : "undo"].push(invert(edit, text));
        this.#lastTyping = -Infinity;
        return edit;
    }
}
