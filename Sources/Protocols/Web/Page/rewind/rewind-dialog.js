// The dialog that rewinds a folder: choose a time, review the changes, and follow the progress.
import { errorMessage } from "../api/request.js";
import { field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { fullTimeText } from "../base/format.js";
import { numberText, plural, t } from "../base/messages.js";
import { api } from "../api/client.js";

const countLabels = {
    reverted: t("Reverted to an earlier version"),
    restored: t("Restored"),
    moved: t("Moved or renamed back"),
    trashed: t("Moved to trash"),
    skipped: t("Skipped"),
};
const actionLabels = {
    revert: t("Revert"),
    restore: t("Restore"),
    move: t("Move or rename back"),
    move_out: t("Move back out of this folder"),
    trash: t("Move to trash"),
};
const minute = 60_000;

const isRunning = ({ state }) => ["planning", "running"].includes(state);
const totalOf = (rewind) => rewind.reverted + rewind.restored + rewind.moved + rewind.trashed;

function inputValue(time) {
    return new Date(time - new Date(time).getTimezoneOffset() * minute).toISOString().slice(0, 19);
}

class RewindDialog {
    #body = h("div", { tabindex: "-1" });
    #status = h("p", { role: "status" });
    #error = h("p.field-error", { role: "alert" });
    #choice = { to: inputValue(Math.floor(Date.now() / minute - 60) * minute), by: "" };
    #call;
    #dialog;

    constructor(id, title) {
        this.#call = (method, path, body) => api(method, `folders/${id}/rewind${path}`, body);
        this.#dialog = openDialog(title, [this.#status, this.#body, this.#error], "rewind");
    }

    async attempt(step) {
        this.#error.textContent = "";
        try {
            await step();
        } catch (error) {
            this.#error.textContent = error.code === "forbidden"
                ? t("Only the owner of the drive, or a manager of the team, can rewind it.")
                : errorMessage(error);
        }
    }

    #show(status, ...parts) {
        this.#status.textContent = status;
        this.#body.replaceChildren(...parts.filter(Boolean));
        (this.#body.querySelector("input") ?? this.#body).focus();
    }

    #button(title, step, kind = "command") {
        const onclick = async () => {
            if (button.ariaDisabled === "true") return;
            button.ariaDisabled = "true";
            await this.attempt(step);
            button.ariaDisabled = "false";
        };
        const button = h(`button.${kind}`, { type: "button", onclick }, title);
        return button;
    }

    async chooseTime() {
        const { earliest, rewinds } = await this.#call("GET", "");
        const running = rewinds.find(isRunning);
        if (running) return this.#follow(running);
        const last = rewinds.find((rewind) => rewind.undo_to);
        const fields = [
            field(t("Date and time"), {
                name: "to",
                type: "datetime-local",
                step: 1,
                value: this.#choice.to,
                min: inputValue(Date.parse(earliest)),
                max: inputValue(Date.now()),
            }),
            field(t("Only undo changes by (optional)"), {
                name: "by",
                value: this.#choice.by,
                placeholder: t("Username or device name"),
            }),
        ];
        this.#show(
            t("You can take this folder back to any time since {time}.", {
                time: fullTimeText(earliest),
            }),
            form(fields, t("Review changes"), (choice) =>
                this.attempt(() => {
                    if (!choice.to) return this.#error.append(t("Enter a date and a time."));
                    this.#choice = choice;
                    const to = new Date(choice.to).toISOString();
                    return this.begin({ to, by: choice.by.trim() || null, dry_run: true });
                })),
            last &&
                this.#button(t("Show the last rewind"), () => this.#showResult(last), "item-link"),
        );
    }

    async begin(request) {
        await this.#follow(await this.#call("POST", "", request));
    }

    async #follow(first) {
        let rewind = first;
        const bar = h("progress", { "aria-label": t("Progress") });
        const hint = h("p.hint");
        const stop = this.#button(
            t("Stop"),
            () => this.#call("POST", `/${first.rewind_id}/cancel`),
        );
        this.#show(t("Looking for changes…"), bar, hint, h("div.form-end", {}, stop));
        while (isRunning(rewind)) {
            if (rewind.state === "running") {
                if (!hint.textContent) {
                    this.#status.textContent = t(
                        "Rewinding… This continues if you close the dialog.",
                    );
                }
                Object.assign(bar, { max: totalOf(rewind) || 1, value: rewind.done });
                hint.textContent = plural(
                    totalOf(rewind),
                    "{done} of {count} item",
                    "{done} of {count} items",
                    { done: numberText(rewind.done) },
                );
            }
            await new Promise((resolve) => setTimeout(resolve, 400));
            if (!this.#dialog.open) return;
            try {
                rewind = await this.#call("GET", `/${first.rewind_id}`);
            } catch (error) {
                if (!error.isTemporary) throw error;
            }
        }
        await (rewind.state === "ready" ? this.#showPreview(rewind) : this.#showResult(rewind));
    }

    async #showPreview(rewind) {
        const confirm = async () =>
            this.#follow(await this.#call("POST", `/${rewind.rewind_id}/confirm`));
        const hasChanges = totalOf(rewind) > 0;
        const time = fullTimeText(rewind.to);
        this.#show(
            hasChanges
                ? t("Rewinding to {time} makes these changes:", { time })
                : t("There is nothing to undo since {time}.", { time }),
            this.#counts(rewind),
            await this.#items(rewind, false),
            hasChanges &&
                h(
                    "p.hint",
                    {},
                    t("Nothing is deleted, so you can undo this. Sharing settings stay as they are."),
                ),
            h(
                "div.form-end",
                {},
                this.#button(t("Back"), () => this.chooseTime()),
                hasChanges && this.#button(t("Rewind"), confirm, "primary"),
            ),
        );
    }

    async #showResult(rewind) {
        const undo = () => this.begin({ to: rewind.undo_to, dry_run: true });
        const status = {
            done: t("Rewound to {time}.", { time: fullTimeText(rewind.to) }),
            cancelled: plural(
                rewind.done,
                "The rewind was stopped after {count} item.",
                "The rewind was stopped after {count} items.",
            ),
            failed: plural(
                rewind.done,
                "The rewind failed after {count} item, because its history has expired.",
                "The rewind failed after {count} items, because its history has expired.",
            ),
        };
        this.#show(
            status[rewind.state],
            rewind.state === "done" && this.#counts(rewind),
            rewind.skipped > 0 && await this.#items(rewind, true),
            h(
                "div.form-end",
                {},
                rewind.undo_to && this.#button(t("Undo…"), undo),
                this.#button(t("Done"), () => this.#dialog.close(), "primary"),
            ),
        );
    }

    #counts(rewind) {
        const rows = Object.entries(countLabels).filter(([key]) => rewind[key] > 0).map((
            [key, label],
        ) => h(
            "div",
            {},
            h("dt", {}, label),
            h("dd", {}, plural(rewind[key], "{count} item", "{count} items")),
        ));
        return rows.length > 0 && h("dl", {}, rows);
    }

    async #items(rewind, onlySkipped) {
        const label = onlySkipped ? t("Skipped items") : t("Changes");
        const list = h("ul.panel-list", { tabindex: "0", "aria-label": label });
        let cursor = null;
        const load = async () => {
            let page;
            // A page can be empty without being the last.
            do {
                const query = new URLSearchParams({
                    skipped: onlySkipped,
                    ...cursor && { cursor },
                });
                page = await this.#call("GET", `/${rewind.rewind_id}/items?${query}`);
                cursor = page.cursor;
            } while (page.items.length === 0 && cursor);
            more.before(...page.items.map(itemRow));
            if (!cursor) more.remove();
        };
        const more = h("li", {}, this.#button(t("Show more"), load));
        list.append(more);
        await load();
        return list.children.length > 0 && list;
    }
}

function itemRow({ path, action, skipped, message }) {
    const note = skipped ? t("Skipped: {message}", { message }) : actionLabels[action];
    return h("li", {}, h("div", {}, h("p", {}, path), h("p.hint", {}, note)));
}

// With a `request`, the dialog skips the choice of a time.
export function openRewind(id, title, request) {
    const dialog = new RewindDialog(id, title);
    dialog.attempt(() => request ? dialog.begin(request) : dialog.chooseTime());
}
