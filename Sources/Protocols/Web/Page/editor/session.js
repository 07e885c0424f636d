// The client of an editing session. The manual's "REST API" describes the protocol.
//
// 1. The user's text is the confirmed text, with the sent edit and then the queued edit applied.
// 2. The sent edit is repeated until an update contains it. Meanwhile, typing joins the queued edit.
// 3. Only the user discards unsent text. If it can't be sent, `problem` says why.
import { errorMessage, request } from "../api/request.js";
import { apply, compose, difference, movedPosition, split, transformBoth } from "./text-edit.js";
import { t } from "../base/messages.js";

const cursorMilliseconds = 1000;
const heartbeatMilliseconds = 30_000;
// A connection counts as dead after this much silence, with and without an edit under way.
const answerMilliseconds = 15_000;
const silenceMilliseconds = 50_000;

export function randomClient() {
    return (crypto.getRandomValues(new BigUint64Array(1))[0] | 1n).toString(16);
}

export class EditingSession {
    problem = null;
    // True if the unsent text doesn't fit the server's text any more.
    hasDiverged = false;
    isConnected = false;
    #editors = [];
    #socket = null;
    #isClosed = false;
    #isSaved = true;
    #wantsSave = false;
    #failureCount = 0;
    // These timers exist only while the connection does.
    #timers = {};

    // `draft` is { client, counter, revision, confirmed, sent, queued }. `view` is { selection(),
    // onedit(edit, textBefore), onchange() }.
    constructor(fileID, draft, canEdit, view) {
        this.path = `files/${fileID}/editing`;
        this.draft = draft;
        this.canEdit = canEdit;
        this.view = view;
        this.text = apply(this.#unsent, draft.confirmed);
    }

    get #unsent() {
        return compose(this.draft.sent ?? [], this.draft.queued);
    }

    get hasUnsent() {
        return this.draft.sent !== null || this.draft.queued.length > 0;
    }

    // Whether a version of the file has all that the user sees.
    get isSaved() {
        return this.#isSaved && !this.hasUnsent;
    }

    // The other editors, with their selections in the user's text.
    get editors() {
        const unsent = this.#unsent;
        return this.#editors.map((editor) => ({
            ...editor,
            anchor: movedPosition(unsent, editor.anchor),
            head: movedPosition(unsent, editor.head),
        }));
    }

    edit(edit) {
        this.text = apply(edit, this.text);
        this.draft.queued = compose(this.draft.queued, edit);
        // The view moves its selection first.
        queueMicrotask(() => this.#proceed());
    }

    moveCursor() {
        if (!this.#timers.cursor) this.#after("cursor", cursorMilliseconds, this.#sendCursor);
    }

    save() {
        this.#wantsSave = true;
        this.#proceed();
    }

    discardUnsent() {
        this.#disconnect();
        this.#show(difference(this.text, this.draft.confirmed));
        Object.assign(this.draft, { sent: null, queued: [] });
        this.problem = null;
        this.hasDiverged = false;
        this.#reconnect(true);
    }

    close() {
        this.#isClosed = true;
        this.#disconnect();
    }

    connect() {
        const { revision, client } = this.draft;
        const socket = new WebSocket(`/api/v1/${this.path}?revision=${revision}&client=${client}`);
        this.#socket = socket;
        socket.onclose = () => this.#reconnect();
        socket.onmessage = ({ data }) => {
            const message = JSON.parse(data);
            if (message.type === "update") this.#update(message);
            else if (message.type === "error") this.#fail(message);
        };
        this.#after("silence", answerMilliseconds, this.#reconnect);
    }

    #disconnect() {
        Object.values(this.#timers).forEach(clearTimeout);
        if (this.#socket) this.#socket.onclose = this.#socket.onmessage = null;
        this.#socket?.close();
        [this.#socket, this.#timers, this.#editors, this.isConnected] = [null, {}, [], false];
    }

    #after(name, milliseconds, run) {
        clearTimeout(this.#timers[name]);
        this.#timers[name] = setTimeout(() => {
            delete this.#timers[name];
            run.call(this);
        }, milliseconds);
    }

    #reconnect(needsText = false) {
        this.#disconnect();
        const delay = Math.min(100 * 2 ** this.#failureCount++, 4000) * (0.5 + Math.random());
        const timers = this.#timers;
        const isCurrent = () => timers === this.#timers && !this.#isClosed;
        this.#after("reconnect", delay, async () => {
            try {
                // Browsers don't tell why a WebSocket was refused, but this request does.
                const latest = (needsText || this.#failureCount > 2) &&
                    await request("GET", `${this.path}/text`);
                if (!isCurrent()) return;
                if (needsText) this.#restartFrom(latest);
                else this.connect();
            } catch (error) {
                if (!isCurrent()) return;
                if (!error.isTemporary) [this.problem, this.canEdit] = [errorMessage(error), false];
                this.#reconnect(needsText);
            }
        });
        this.view.onchange();
    }

    // Continues from the server's text, because the edits that lead to it are unknown.
    #restartFrom({ text, revision }) {
        if (!this.hasUnsent || text === this.text) {
            Object.assign(this.draft, { sent: null, queued: [] });
            this.#show(difference(this.text, text));
        } else if (text !== this.draft.confirmed) {
            this.hasDiverged = true;
            this.problem = t("The file has changed too much to add your latest changes.");
            return this.view.onchange();
        }
        Object.assign(this.draft, { confirmed: text, revision });
        this.connect();
    }

    #show(edit) {
        const before = this.text;
        this.text = apply(edit, before);
        if (edit.length > 0) this.view.onedit(edit, before);
    }

    #update({ edits, editors, can_edit: canEdit, is_saved: isSaved }) {
        const { draft } = this;
        let shown = [];
        for (const { revision, steps, counter } of edits) {
            if (counter === null) {
                let remote = steps;
                if (draft.sent) [draft.sent, remote] = transformBoth(draft.sent, remote);
                [draft.queued, remote] = transformBoth(draft.queued, remote);
                shown = compose(shown, remote);
            } else if (
                counter === draft.counter && JSON.stringify(steps) === JSON.stringify(draft.sent)
            ) {
                [draft.sent, this.problem] = [null, null];
                clearTimeout(this.#timers.retry);
            } else {
                // The draft is older than the last edit that its closed tab has sent.
                this.#show(shown);
                return this.#reconnect(true);
            }
            Object.assign(draft, { revision, confirmed: apply(steps, draft.confirmed) });
        }
        this.#show(shown);
        [this.#editors, this.canEdit, this.#isSaved] = [editors ?? [], canEdit, isSaved];
        this.#after(
            "silence",
            draft.sent ? answerMilliseconds : silenceMilliseconds,
            this.#reconnect,
        );
        if (editors && !this.isConnected) {
            [this.isConnected, this.problem, this.#failureCount] = [true, null, 0];
            this.#sendEdit();
            this.#sendCursor();
        }
        this.#proceed();
    }

    #fail(error) {
        if (["revision_gone", "edit_invalid"].includes(error.code)) return this.#reconnect(true);
        if (!error.is_temporary || error.code === "cluster_read_only") {
            this.problem = errorMessage(error);
        }
        if (error.request === "edit") {
            this.#after("retry", this.problem ? 3000 : 300, this.#sendEdit);
        }
        this.view.onchange();
    }

    #proceed() {
        const { draft } = this;
        if (this.isConnected && !draft.sent && draft.queued.length > 0) {
            [draft.sent, draft.queued] = split(draft.queued);
            draft.counter += 1;
            this.#sendEdit();
        } else if (this.isConnected && !draft.sent && this.#wantsSave) {
            this.#wantsSave = false;
            if (this.canEdit && !this.#isSaved) this.#socket.send(JSON.stringify({ type: "save" }));
        }
        this.view.onchange();
    }

    #sendEdit() {
        const { sent: steps, counter } = this.draft;
        if (!steps) return;
        this.#send({ type: "edit", counter, steps });
        this.#after("silence", answerMilliseconds, this.#reconnect);
    }

    #sendCursor() {
        if (!this.isConnected || !this.canEdit) return;
        if (this.hasUnsent) this.moveCursor();
        else this.#send({ type: "cursor" });
    }

    #send(message) {
        const { revision } = this.draft;
        this.#socket.send(JSON.stringify({ ...message, revision, ...this.view.selection() }));
        clearTimeout(this.#timers.cursor);
        delete this.#timers.cursor;
        this.#after("heartbeat", heartbeatMilliseconds, this.#sendCursor);
    }
}
