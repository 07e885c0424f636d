// The audit log of the cluster and all drives. A search reads every drive, so none runs by itself.
import { errorMessage } from "../api/request.js";
import { field, form } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { fullTimeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { table } from "./table.js";
import { api } from "../api/client.js";

const columns = [
    t("Time"),
    t("User"),
    t("Address"),
    t("Action"),
    t("Drive"),
    t("Name"),
    t("Details"),
];
const actionNames = {
    granted: t("Shared"),
    revoked: t("Unshared"),
    linkPut: t("Link saved"),
    linkUsed: t("Link download"),
    devicePut: t("Device linked"),
};

function actionText(action) {
    const words = action.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
    return actionNames[action] ?? words[0].toUpperCase() + words.slice(1);
}

function cells(entry) {
    return [
        fullTimeText(entry.time),
        entry.user_name,
        entry.address,
        actionText(entry.action),
        entry.drive,
        h("span", { title: entry.subject }, entry.name ?? entry.subject),
        entry.details,
    ];
}

export function auditSection() {
    const results = h("div", {});
    const status = h("p.hint", { "aria-live": "polite" });
    const more = h("button.command.outlined", { type: "button" }, t("Show older entries"));
    let loadCount = 0;

    async function load(query, rows) {
        const count = ++loadCount;
        const page = await api("GET", `admin/audit?${new URLSearchParams(query)}`);
        if (count !== loadCount) return; // a newer request is running
        const all = [...rows, ...page.items.map(cells)];
        results.replaceChildren(table(t("Audit log"), columns, all));
        status.textContent = plural(all.length, "{count} entry shown.", "{count} entries shown.", {
            count: all.length,
        });
        more.onclick = () =>
            load({ ...query, cursor: page.cursor }, all).catch((error) => {
                status.textContent = errorMessage(error);
            });
        if (!page.cursor) more.remove();
        else if (!more.isConnected) results.after(more);
    }

    function search({ since, until, ...names }) {
        const filters = Object.entries({
            ...names,
            since: since && new Date(`${since}T00:00`).toISOString(),
            until: until && new Date(`${until}T23:59:59.999`).toISOString(),
        }).map(([name, value]) => [name, value.trim()]);
        return load(Object.fromEntries(filters.filter(([, value]) => value)), []);
    }

    const plain = { autocapitalize: "none", spellcheck: "false" };
    const filters = h("div.filter-row", {}, [
        field(t("Done by"), { name: "user", placeholder: "anna", ...plain }),
        field(t("In the drive of"), { name: "drive", placeholder: "team:design", ...plain }),
        field(t("File ID"), { name: "file_id", ...plain }),
        field(t("From|date"), { name: "since", type: "date" }),
        field(t("To|date"), { name: "until", type: "date" }),
    ]);
    return h(
        "section",
        {},
        h("h2", {}, t("Audit log")),
        form([filters], t("Show entries"), search),
        status,
        results,
    );
}
