// Shows a drive's audit trail or a link's access log in a dialog.
import { roleNames } from "./access.js";
import { h } from "../base/dom.js";
import { errorMessage } from "../api/request.js";
import { openDialog } from "../base/dialogs.js";
import { fullTimeText } from "../base/format.js";
import { api } from "../api/client.js";

function eventText(event) {
    const item = `“${event.resource_name}”`;
    const role = roleNames[event.permission];
    const action = {
        shared: `shared ${item} with ${event.recipient} (${role})`,
        unshared: `stopped sharing ${item} with ${event.recipient}`,
        link_saved: `created or changed a link to ${item} (${role})`,
        link_removed: `deleted a link to ${item}`,
        policy_changed: `changed the policy ${item}`,
        link_downloaded: `downloaded from the link to ${item}`,
        deleted: `permanently deleted ${item}`,
        rewound: `rewound ${item}`,
        version_deleted: `deleted version ${event.version} of ${item}`,
        device_added: "linked a device",
        device_removed: "unlinked a device",
    }[event.action];
    return `${event.user_id === "0" ? "A guest" : event.user_name} ${action ?? event.action}`;
}

function eventRow(event) {
    const notes = [fullTimeText(event.time), event.address].filter(Boolean).join(", from ");
    return h("li", {}, h("div", {}, h("p", {}, eventText(event)), h("p.hint", {}, notes)));
}

export function openAuditLog(title, path) {
    const list = h("ul.panel-list", {});
    const status = h("p.hint", { role: "status" }, "Loading…");
    const more = h("button.command", { type: "button", onclick: load }, "Show more");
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
            status.textContent = list.children.length > 0 ? "" : "No entries yet.";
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

// This bundle is loaded on demand, so it can't have exports.
