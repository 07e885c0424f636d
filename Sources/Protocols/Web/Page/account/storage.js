// The storage page: what takes the user's quota, and what deleting it would free. It is loaded on
// demand.
import { errorMessage } from "../api/request.js";
import { confirmAction } from "../base/dialogs.js";
import { h, replaceKeepingFocus } from "../base/dom.js";
import { sizeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { state, watch } from "../base/state.js";
import { api } from "../api/client.js";
import { openByID } from "../navigation/panels.js";
import { refreshUser } from "../navigation/sidebar.js";
import { showError, showToast } from "../base/toasts.js";

// The server frees the quota of deleted files a moment after it has answered.
const sweepMilliseconds = 3000;

function button(title, label, onclick) {
    return h("button.command", { type: "button", "aria-label": label, onclick }, title);
}

function section(title, hint, ...content) {
    return h("section", {}, h("h2", {}, title), h("p.hint", {}, hint), content);
}

function card(title, { count, frees }, countLabel) {
    return h(
        "div.card",
        {},
        h("h2", {}, title),
        h("p.card-value", {}, sizeText(frees)),
        h("p.hint", {}, countLabel(count)),
    );
}

// Phones have no sidebar, so they show the usage here.
const usage = h("p.phone-only", {});

function showUsage() {
    const { used, metadata, total } = state.user?.quota ?? {};
    if (!total) return;
    const sizes = { used: sizeText(used + metadata), total: sizeText(total) };
    usage.textContent = t("{used} of {total} used", sizes);
}

showUsage();
watch(["user"], showUsage);

const fileCountText = (count) => plural(count, "{count} file", "{count} files");

function add(total, count, frees) {
    total.count += count;
    total.frees += frees;
}

// Examining a large drive takes long, so the following functions update the advice in place.

function forgetOldVersions(advice, id) {
    const old = advice.old_versions.find((file) => file.file_id === id);
    if (!old) return 0;
    add(advice.totals.old_versions, -old.count, -old.frees);
    advice.old_versions = advice.old_versions.filter((file) => file !== old);
    return old.frees;
}

function noteTrashed(advice, { file_id: id, frees }) {
    const isOther = (file) => file.file_id !== id;
    add(advice.totals.trash, 1, frees);
    forgetOldVersions(advice, id);
    advice.large_files = advice.large_files.filter(isOther);
    for (const set of advice.duplicates) {
        const place = set.files.findIndex((file) => !isOther(file));
        if (place < 0) continue;
        // If the oldest file is gone, the next one is no duplicate any more.
        const freed = set.files[Math.max(place, 1)].frees;
        add(set, -1, -freed);
        add(advice.totals.duplicates, -1, -freed);
        set.files.splice(place, 1);
    }
    advice.duplicates = advice.duplicates.filter((set) => set.files.length > 1);
}

function noteVersionsDeleted(advice, id) {
    const freed = forgetOldVersions(advice, id);
    const large = advice.large_files.find((file) => file.file_id === id);
    if (large) large.frees -= freed;
    for (const set of advice.duplicates) {
        const place = set.files.findIndex((file) => file.file_id === id);
        if (place >= 0) set.files[place].frees -= freed;
        if (place > 0) [set, advice.totals.duplicates].forEach((total) => add(total, 0, -freed));
    }
}

customElements.define(
    "cairn-storage",
    class extends HTMLElement {
        #advice = null;

        connectedCallback() {
            this.className = "panel wide storage";
            this.#load();
        }

        #load = async () => {
            this.#advice = null;
            this.#replace(h("p", { role: "status" }, t("Examining your files…")));
            try {
                this.#advice = await api("GET", "storage/advice");
                this.#show();
            } catch (error) {
                this.#replace(h(
                    "section",
                    {},
                    h("p", { role: "alert" }, errorMessage(error)),
                    h(
                        "button.command.outlined",
                        { type: "button", onclick: this.#load },
                        t("Try again"),
                    ),
                ));
            }
        };

        #replace(...children) {
            replaceKeepingFocus(this, children, this.parentElement);
        }

        #show() {
            const { duplicates, large_files, old_versions, totals, partial } = this.#advice;
            const list = (rows) => rows.length > 0 && h("ul.panel-list", {}, rows);
            const isListEnded = (items, total) => items.length === 0 && total.count > 0;
            const hasMore = isListEnded(duplicates, totals.duplicates) ||
                isListEnded(old_versions, totals.old_versions);
            this.#replace(
                h(
                    "section",
                    {},
                    usage,
                    h(
                        "div.cards",
                        {},
                        card(t("In the trash"), totals.trash, fileCountText),
                        card(t("In duplicates"), totals.duplicates, fileCountText),
                        card(
                            t("In old versions"),
                            totals.old_versions,
                            (count) => plural(count, "{count} version", "{count} versions"),
                        ),
                    ),
                    partial.length > 0 && h(
                        "p.hint",
                        {},
                        t("You have too many files to examine them all, so more could be freed."),
                    ),
                    h(
                        "p.button-row",
                        {},
                        totals.trash.count > 0 && h("button.command.outlined", {
                            type: "button",
                            onclick: this.#emptyTrash,
                        }, t("Empty trash")),
                        h("button.command.outlined", {
                            type: "button",
                            onclick: this.#load,
                        }, hasMore ? t("Show more") : t("Refresh")),
                    ),
                ),
                section(
                    t("Duplicates"),
                    totals.duplicates.count > 0
                        ? t("These files have the same content. The oldest of each set comes first.")
                        : t("No duplicates."),
                    duplicates.map((set) => [
                        h(
                            "h3",
                            {},
                            t("{count} copies: keeping only the oldest frees {size}", {
                                count: set.count,
                                size: sizeText(set.frees),
                            }),
                        ),
                        list(set.files.map(this.#fileRow)),
                    ]),
                ),
                section(
                    t("Old versions"),
                    totals.old_versions.count > 0
                        ? t("Versions that you keep forever aren't counted.")
                        : t("No old versions take up space."),
                    list(old_versions.map(this.#versionsRow)),
                ),
                section(
                    t("Largest files"),
                    large_files.length > 0
                        ? t("Sizes include all versions. Files use storage until they leave the trash.")
                        : t("No files."),
                    list(large_files.map(this.#fileRow)),
                ),
            );
        }

        #row(file, note, action) {
            return h(
                "li",
                {},
                h(
                    "div",
                    {},
                    h("button.item-link", {
                        type: "button",
                        onclick: () => openByID(file.file_id),
                    }, file.name),
                    h("p.hint", {}, note),
                ),
                h("span.freed", {}, sizeText(file.frees)),
                action,
            );
        }

        #fileRow = (file) =>
            this.#row(
                file,
                file.path,
                button(t("Move to trash"), t("Move to trash: {path}", { path: file.path }), () =>
                    this.#trash(file)),
            );

        #versionsRow = (file) =>
            this.#row(
                file,
                plural(
                    file.count,
                    "{count} old version of {path}",
                    "{count} old versions of {path}",
                    { path: file.path },
                ),
                button(
                    t("Delete versions"),
                    t("Delete versions of {path}", { path: file.path }),
                    () =>
                        confirmAction(
                            t("Delete old versions?"),
                            plural(
                                file.count,
                                "{count} old version of “{name}” will be deleted forever. Only a rewind can undo this, for a limited time.",
                                "{count} old versions of “{name}” will be deleted forever. Only a rewind can undo this, for a limited time.",
                                { name: file.name },
                            ),
                            t("Delete forever"),
                            () => this.#deleteOldVersions(file),
                        ),
                ),
            );

        // Runs a request, and then lets `note` update the advice that the request was based on.
        async #change(request, note) {
            const advice = this.#advice;
            await request();
            refreshUser().catch(() => {});
            if (advice !== this.#advice) return;
            note(advice);
            this.#show();
        }

        #trashing = new Set();

        async #trash(file) {
            const path = `files/${file.file_id}`;
            if (this.#trashing.has(path)) return;
            this.#trashing.add(path);
            const undo = () =>
                api("POST", `${path}/restore`, {}).then(
                    () => this.isConnected && this.#load(),
                    (error) => showError(t("Couldn't restore this file."), error),
                );
            try {
                await this.#change(
                    () => api("DELETE", path),
                    (advice) => noteTrashed(advice, file),
                );
                showToast(t("“{name}” moved to trash.", { name: file.name }), {
                    title: t("Undo"),
                    run: undo,
                });
            } catch (error) {
                showError(t("Couldn't move this file to the trash."), error);
            }
            this.#trashing.delete(path);
        }

        // Deletes only versions that were old when the user was shown the advice.
        #deleteOldVersions(file) {
            const path = `files/${file.file_id}/versions`;
            return this.#change(async () => {
                let cursor = "";
                do {
                    const query = cursor && `?cursor=${encodeURIComponent(cursor)}`;
                    const page = await api("GET", path + query);
                    for (const { version_id: id, keep_forever: isKept } of page.items) {
                        if (!isKept && Number(id) < file.version) {
                            await api("DELETE", `${path}/${id}`);
                        }
                    }
                    cursor = page.cursor;
                } while (cursor);
            }, (advice) => noteVersionsDeleted(advice, file.file_id));
        }

        #emptyTrash = () =>
            confirmAction(
                t("Empty trash?"),
                t(
                    "Everything in the trash will be deleted forever, including all versions. " +
                        "Only a rewind can undo this, for a limited time.",
                ),
                t("Empty trash"),
                () =>
                    this.#change(() => api("DELETE", "trash"), (advice) => {
                        advice.totals.trash = { count: 0, frees: 0 };
                        setTimeout(
                            () => refreshUser().catch(() => {}),
                            sweepMilliseconds,
                        );
                    }),
            );
    },
);
