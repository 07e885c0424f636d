// The auditors' page: legal holds, and the files of held drives. It is loaded on demand.
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h, icon, replaceKeepingFocus } from "../base/dom.js";
import { fullTimeText, sizeText } from "../base/format.js";
import { t, tParts } from "../base/messages.js";
import { table } from "./table.js";
import { api } from "../api/client.js";
import { showToast } from "../base/toasts.js";

function fileRow(hold, file) {
    const href = `/api/v1/holds/${hold.case}/files/${file.resource_id}/versions/${file.version}`;
    const states = { live: t("In the drive"), trashed: t("In the trash") };
    return [
        h("a", { href, download: "" }, h("u", {}, file.name)),
        sizeText(file.size),
        states[file.state] ?? t("Deleted {time}", { time: fullTimeText(file.deleted_at) }),
    ];
}

function showFiles(hold) {
    const content = h("div", {}, h("p.hint", {}, t("Loading…")));
    const path = `holds/${hold.case}/accounts/${hold.account_id}/records`;

    async function load(known, cursor) {
        try {
            const page = await api("GET", cursor ? `${path}?cursor=${cursor}` : path);
            const files = [...known, ...page.items.filter((item) => item.version)];
            if (files.length === known.length && page.cursor) return load(files, page.cursor);
            const onclick = () => load(files, page.cursor);
            replaceKeepingFocus(content, [
                table(
                    t("Files"),
                    [t("Name"), t("Size"), t("Status")],
                    files.map((file) => fileRow(hold, file)),
                ),
                h(
                    "p",
                    {},
                    page.cursor && h("button.command", { type: "button", onclick }, t("Show more")),
                ),
            ]);
        } catch (error) {
            content.replaceChildren(h("p", { role: "alert" }, errorMessage(error)));
        }
    }

    const command = h("code", {}, `cairn admin hold export ${hold.case} --to FOLDER`);
    openDialog(t("Files of {name}", { name: hold.name }), [
        content,
        h(
            "p.hint",
            {},
            tParts("For all versions, comments and audit events, run {command}.", { command }),
        ),
    ]);
    load([], null);
}

// A browser can't resume a download of whole drives, so exports use the command line.
function showExport(hold) {
    const command = (label, value) =>
        field(label, { value, readonly: true, onfocus: (event) => event.target.select() });
    openDialog(t("Export {case}", { case: hold.case }), [
        h(
            "p",
            {},
            t("These commands export all drives of the case. An interrupted export resumes."),
        ),
        command(t("Login command"), `cairn login ${location.origin}`),
        command(t("Export command"), `cairn admin hold export ${hold.case} --to ./${hold.case}`),
    ]);
}

customElements.define(
    "cairn-holds",
    class extends HTMLElement {
        connectedCallback() {
            this.className = "panel wide";
            this.#load();
        }

        async #load() {
            try {
                const { items } = await api("GET", "holds");
                replaceKeepingFocus(this, [this.#section(items)]);
            } catch (error) {
                const text = error.status === 403
                    ? t("Only auditors can view this page.")
                    : errorMessage(error);
                this.replaceChildren(h("p", {}, text));
            }
        }

        #section(holds) {
            const rows = holds.map((hold) => {
                const button = (title, onclick) =>
                    h("button.command", {
                        type: "button",
                        "aria-label": t("{action}: {name} in {case}", {
                            action: title,
                            name: hold.name,
                            case: hold.case,
                        }),
                        onclick,
                    }, title);
                return [
                    hold.case,
                    hold.name,
                    fullTimeText(hold.created_at),
                    hold.created_by,
                    button(t("View files"), () => showFiles(hold)),
                    button(t("Export"), () => showExport(hold)),
                    button(t("Release"), () => this.#release(hold)),
                ];
            });
            const add = { type: "button", onclick: () => this.#add() };
            return h(
                "section",
                {},
                h("h2", {}, t("Drives on hold")),
                h(
                    "p.hint",
                    {},
                    t("A drive on hold keeps everything that is deleted. Its users aren't told."),
                ),
                table(
                    t("Drives on hold"),
                    [
                        t("Case"),
                        t("Drive"),
                        t("Since"),
                        t("Added by"),
                        t("Files"),
                        t("Export"),
                        t("Hold"),
                    ],
                    rows,
                ),
                h(
                    "p.button-row",
                    {},
                    h("button.command.outlined", add, icon("plus"), t("Add hold")),
                ),
            );
        }

        #add() {
            const plain = { autocapitalize: "none", spellcheck: "false", required: true };
            const fields = [
                field(t("Case, such as acme-2027"), { name: "case", ...plain }),
                field(t("Username, or team:NAME"), { name: "name", ...plain }),
            ];
            openDialog(t("Add hold"), (close) =>
                form(fields, t("Put on hold"), async (values) => {
                    const hold = { case: values.case.trim(), name: values.name.trim() };
                    if (!hold.case || !hold.name) throw { message: t("Enter a case and a name.") };
                    await api("POST", "holds", hold);
                    close();
                    this.#load();
                }));
        }

        #release(hold) {
            confirmAction(
                t("Release the drive of {name}?", { name: hold.name }),
                t("Unless another case holds the drive, its expired data will be deleted forever."),
                t("Release hold"),
                async () => {
                    const path = `holds/${hold.case}/accounts/${hold.account_id}/release`;
                    await api("POST", path);
                    showToast(t("Hold released."));
                    this.#load();
                },
            );
        }
    },
);
