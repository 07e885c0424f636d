// The notifications page, with shares, comments, access requests and alerts. It is loaded on demand.
import { permissionPhrases } from "../sharing/access.js";
import { openRewind } from "../base/lazy-dialogs.js";
import { errorMessage } from "../api/request.js";
import { h } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { api } from "../api/client.js";
import { refreshUser } from "../navigation/sidebar.js";
import { openByID } from "../navigation/panels.js";
import { showError } from "../base/toasts.js";

const messagePrefixes = {
    shared: ({ user_name }) => `${user_name} shared `,
    commented: ({ user_name }) => `${user_name} commented on `,
    conflict: () => "Two versions were saved at the same time. The conflicted copy is ",
    quota: ({ file_id }) =>
        file_id
            ? "A team drive is 90% full: "
            : "Your storage is 90% full. Empty the trash to free up space.",
    // Show the username too, because anyone can choose any display name.
    access_requested: ({ user_name, share_with: name = user_name }) =>
        `${user_name}${name === user_name ? "" : ` (${name})`} requested access to `,
    infected: () => "A virus was found in ",
    damaged: ({ text }) => `${text}. `,
    security: ({ text }) => `${text}.`,
    link_upload: () => "Files were uploaded through a link to ",
};

customElements.define(
    "cairn-notifications",
    class extends HTMLElement {
        async connectedCallback() {
            this.className = "panel";
            try {
                const { items } = await api("GET", "notifications");
                const rows = items.filter(({ type }) => type in messagePrefixes).map(this.#row);
                this.replaceChildren(
                    rows.length > 0 ? h("ul.panel-list.notifications", {}, rows) : h(
                        "p",
                        {},
                        "No notifications. Shares, comments and access requests appear here.",
                    ),
                );
                if (items.every(({ is_read }) => is_read)) return;
                await api("POST", "notifications/read", {
                    notification_id: items[0].notification_id,
                });
                await refreshUser();
            } catch (error) {
                this.append(h("p", { role: "alert" }, errorMessage(error)));
            }
        }

        #row = (item) =>
            h(
                "li",
                {},
                h(
                    "div",
                    {},
                    h(
                        "p",
                        {},
                        messagePrefixes[item.type](item),
                        item.file_id && h("button.item-link", {
                            type: "button",
                            onclick: () => openByID(item.file_id),
                        }, item.name),
                    ),
                    h("p.hint", {}, timeText(item.time)),
                    item.share_with && this.#actions(item),
                    item.alert?.kind === "mass_change" && item.alert.item &&
                        this.#rewindButton(item.alert),
                ),
                !item.is_read && h("span.badge", {}, "New"),
            );

        // An old alert shows the changes first, because the account may have done real work since.
        #rewindButton({ item, since, time, user, user_id }) {
            const onclick = () =>
                openRewind(item, `Undo changes by ${user ?? "guests"}`, {
                    to: since,
                    by: `user:${user_id ?? 0}`,
                    dry_run: Date.now() - Date.parse(time) > 3_600_000,
                });
            return h(
                "button.command.outlined",
                { type: "button", onclick },
                `Rewind to ${timeText(since)}`,
            );
        }

        #actions({ file_id, share_with: name }) {
            const share = async (permission) => {
                try {
                    await api("POST", "shares", {
                        resource_id: file_id,
                        share_with: [name],
                        permission,
                    });
                    actions.replaceChildren(`Shared. ${name} ${permissionPhrases[permission]}.`);
                    actions.focus();
                } catch (error) {
                    showError("Couldn't share this item.", error);
                }
            };
            const button = (title, permission) =>
                h(
                    "button.command.outlined",
                    { type: "button", onclick: () => share(permission) },
                    title,
                );
            const actions = h(
                "p.button-row",
                { tabindex: "-1" },
                button("Share as viewer", "read"),
                button("Share as editor", "write"),
            );
            return actions;
        }
    },
);
