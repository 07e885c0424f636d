// Shows a session's text in CodeMirror, with the other editors' cursors, and turns typing into edits.
import { h } from "../base/dom.js";
import { codePointCount, endOf, indexAfter, normalize, replacements } from "./text-edit.js";
import { UndoHistory } from "./undo-history.js";

const colourCount = 6;

export function colourOf({ user_id: id }) {
    return `colour-${[...id].reduce((sum, digit) => sum + digit.charCodeAt(0), 0) % colourCount}`;
}

export class SourceView {
    #history = new UndoHistory();
    #marks = [];
    #isApplying = false;

    constructor(parent, session, label) {
        const { text } = session;
        const extraKeys = { Tab: false, "Shift-Tab": false, Esc: false };
        for (const key of ["Ctrl", "Cmd"]) {
            extraKeys[`${key}-Z`] = () => this.revert("undo");
            extraKeys[`${key}-Y`] = extraKeys[`Shift-${key}-Z`] = () => this.revert("redo");
        }
        this.session = session;
        this.mirror = globalThis.CodeMirror(parent, {
            value: text,
            // With a fixed separator, CodeMirror keeps all other line ends as they are.
            lineSeparator: text.includes("\n") && !/(?<!\r)\n/.test(text) ? "\r\n" : "\n",
            lineWrapping: true,
            screenReaderLabel: label,
            undoDepth: 0,
            dragDrop: false,
            extraKeys,
        });
        this.mirror.on("beforeChange", (_, change) => this.#isApplying || this.#typed(change));
        this.mirror.on("cursorActivity", () => this.#isApplying || session.moveCursor());
    }

    #offsetOf(place) {
        return codePointCount(this.session.text.slice(0, this.mirror.indexFromPos(place)));
    }

    #placeOf(offset) {
        return this.mirror.posFromIndex(indexAfter(this.session.text, offset));
    }

    get selection() {
        const offset = (end) => this.#offsetOf(this.mirror.getCursor(end));
        return { anchor: offset("anchor"), head: offset("head") };
    }

    #typed(change) {
        // Only changes from CodeMirror's own history lack `update`.
        if (!change.update) return change.cancel();
        const { mirror, session } = this;
        // An input method may replace only the second half of a surrogate pair.
        const index = mirror.indexFromPos(change.from);
        const half = session.text.codePointAt(index - 1) > 0xffff ? session.text[index - 1] : "";
        const from = this.#offsetOf(change.from) - half.length;
        const to = this.#offsetOf(change.to);
        const lines = (half + change.text.join("\n")).toWellFormed().replaceAll("\0", "").split(
            /\r?\n/,
        );
        change.update(this.#placeOf(from), this.#placeOf(to), lines);
        const edit = normalize([from, from - to, lines.join(mirror.lineSeparator())]);
        this.#history.record(edit, session.text, /^[+*]/.test(change.origin));
        session.edit(edit);
    }

    // `direction` is "undo" or "redo".
    revert(direction) {
        const before = this.session.text;
        const edit = !this.mirror.isReadOnly() && this.#history.take(direction, before);
        if (!edit) return;
        this.session.edit(edit);
        this.#apply(edit, before);
        this.mirror.setCursor(this.#placeOf(endOf(edit)));
    }

    showRemote(edit, before) {
        this.#history.transform(edit);
        this.#apply(edit, before);
    }

    #apply(edit, before) {
        const { mirror, session } = this;
        this.#isApplying = true;
        mirror.operation(() => {
            for (const { from, to, inserted } of replacements(edit, before).toReversed()) {
                const [start, end] = [mirror.posFromIndex(from), mirror.posFromIndex(to)];
                const isAtCursor = !mirror.somethingSelected() &&
                    mirror.indexFromPos(mirror.getCursor()) === from;
                mirror.replaceRange(inserted, start, end);
                // The cursor stays before the other editor's text, so that words don't interleave.
                if (isAtCursor) mirror.setCursor(start, null, { scroll: false });
            }
            // CodeMirror has no position between the two characters of a line separator.
            if (mirror.getValue() !== session.text) mirror.setValue(session.text);
        });
        this.#isApplying = false;
    }

    showCursors(editors) {
        const { mirror } = this;
        mirror.operation(() => {
            for (const mark of this.#marks) mark.clear();
            this.#marks = editors.flatMap((editor) => {
                const { anchor, head, user_name: name } = editor;
                const colour = colourOf(editor);
                const widget = h(`span.other-cursor.${colour}`, {
                    "data-name": name,
                    "aria-hidden": true,
                });
                const [from, to] = [Math.min(anchor, head), Math.max(anchor, head)];
                return [
                    mirror.setBookmark(this.#placeOf(head), { widget, insertLeft: true }),
                    mirror.markText(this.#placeOf(from), this.#placeOf(to), {
                        className: `other-selection ${colour}`,
                    }),
                ];
            });
        });
    }
}
