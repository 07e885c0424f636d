// Shows a drive's audit trail or a link's access log in a dialog.
import { roleNames } from "./access.js";
import { h } from "../base/dom.js";
import { errorMessage } from "../api/request.js";
import { openDialog } from "../base/dialogs.js";
import { fullTimeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";

function eventText(event) {
    const user = event.user_id === "0" ? t("A guest") : event.user_name;
    const { resource_name: name, recipient, version } = event;
    const role = roleNames[event.permission];
    return {
        shared: t("{user} shared “{name}” with {recipient} ({role})", {
            user,
            name,
            recipient,
            role,
        }),
        unshared: t("{user} stopped sharing “{name}” with {recipient}", { user, name, recipient }),
        link_saved: t("{user} created or changed a link to “{name}” ({role})", {
            user,
            name,
            role,
        }),
        link_removed: t("{user} deleted a link to “{name}”", { user, name }),
        policy_changed: t("{user} changed the policy “{name}”", { user, name }),
        link_downloaded: t("{user} downloaded from the link to “{name}”", { user, name }),
        deleted: t("{user} permanently deleted “{name}”", { user, name }),
        rewound: t("{user} rewound “{name}”", { user, name }),
        version_deleted: t("{user} deleted version {version} of “{name}”", { user, version, name }),
        device_added: t("{user} linked a device", { user }),
        device_removed: t("{user} unlinked a device", { user }),
    }[event.action] ?? `${user} ${event.action}`;
}

function eventRow(event) {
    const notes = [
        fullTimeText(event.time),
        event.address && t("from {address}", { address: event.address }),
    ].filter(Boolean).join(", ");
    return h("li", {}, h("div", {}, h("p", {}, eventText(event)), h("p.hint", {}, notes)));
}

export function openAuditLog(title, path) {
    const list = h("ul.panel-list", {});
    const status = h("p.hint", { role: "status" }, t("Loading…"));
    const more = h("button.command", { type: "button", onclick: load }, t("Show more"));
    const end = h("div", {});
    let cursor = null;
    let isLoading = false;

    async function load() {
        if (isLoading) return;
        isLoading = true;
        try {
            let page;
            // Keep fetching, because a page of the audit log can be empty without being the last.
            do {
                const query = cursor ? `?cursor=${encodeURIComponent(cursor)}` : "";
                page = await api("GET", path + query);
                cursor = page.cursor;
            } while (page.items.length === 0 && cursor);
            list.append(...page.items.map(eventRow));
            status.textContent = list.children.length > 0 ? "" : t("No entries yet.");
            if (!cursor) more.remove();
            else if (!more.isConnected) end.append(more);
        } catch (error) {
            status.textContent = errorMessage(error);
        }
        isLoading = false;
    }

    openDialog(title, [list, status, end]);
    load();
}
