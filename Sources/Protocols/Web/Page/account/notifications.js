// The notifications page, with shares, comments, access requests and alerts. It is loaded on demand.
import { permissionPhrases } from "../sharing/access.js";
import { openRewind } from "../base/lazy-dialogs.js";
import { errorMessage } from "../api/request.js";
import { h } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { t, tParts } from "../base/messages.js";
import { api } from "../api/client.js";
import { state } from "../base/state.js";
import { refreshTeams, refreshUser } from "../navigation/sidebar.js";
import { openByID } from "../navigation/panels.js";
import { showError } from "../base/toasts.js";

// `item` is a button that opens the item.
const messages = {
    shared: ({ user_name: user, file_id }, item) =>
        file_id.endsWith("-1")
            ? tParts("You are now a member of the team {item}", { item })
            : tParts("{user} shared {item}", { user, item }),
    commented: ({ user_name: user, text }, item) =>
        text.startsWith(`${user} mentioned you `)
            ? tParts("{user} mentioned you in a comment on {item}", { user, item })
            : tParts("{user} commented on {item}", { user, item }),
    conflict: (_, item) =>
        tParts("Two versions were saved at the same time. The conflicted copy is {item}", { item }),
    quota: ({ text }, item) =>
        !text.endsWith("% full")
            ? [`${text}.`]
            : item
            ? tParts("A team drive is 90% full: {item}", { item })
            : t("Your storage is 90% full. Empty the trash to free up space."),
    // Show the username too, because anyone can choose any display name.
    access_requested: ({ user_name, share_with: name = user_name }, item) =>
        tParts("{user} requested access to {item}", {
            user: name === user_name ? name : `${user_name} (${name})`,
            item,
        }),
    infected: (_, item) => tParts("A virus was found in {item}", { item }),
    damaged: ({ text }, item) => [`${text}. `, item],
    security: ({ text }, item) => [`${text}.`, item],
    link_upload: (_, item) => tParts("Files were uploaded through a link to {item}", { item }),
};

const teamOf = ({ file_id }) => state.teams.find((team) => team.root_folder_id === file_id);

customElements.define(
    "cairn-notifications",
    class extends HTMLElement {
        async connectedCallback() {
            this.className = "panel";
            try {
                const [{ items }] = await Promise.all([
                    api("GET", "notifications"),
                    refreshTeams().catch(() => {}),
                ]);
                const rows = items.filter(({ type }) => type in messages).map(this.#row);
                this.replaceChildren(
                    rows.length > 0 ? h("ul.panel-list.notifications", {}, rows) : h(
                        "p",
                        {},
                        t("No notifications. Shares, comments and access requests appear here."),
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
                        messages[item.type](
                            item,
                            item.file_id && h("button.item-link", {
                                type: "button",
                                onclick: () => openByID(item.file_id),
                            }, teamOf(item)?.display_name ?? item.name),
                        ),
                    ),
                    h("p.hint", {}, timeText(item.time)),
                    item.share_with && this.#actions(item),
                    item.alert?.kind === "mass_change" && item.alert.item &&
                        this.#rewindButton(item.alert),
                ),
                !item.is_read && h("span.badge", {}, t("New|notification")),
            );

        // An old alert shows the changes first, because the account may have done real work since.
        #rewindButton({ item, since, time, user, user_id }) {
            const onclick = () =>
                openRewind(
                    item,
                    user ? t("Undo changes by {user}", { user }) : t("Undo changes by guests"),
                    {
                        to: since,
                        by: `user:${user_id ?? 0}`,
                        dry_run: Date.now() - Date.parse(time) > 3_600_000,
                    },
                );
            return h(
                "button.command.outlined",
                { type: "button", onclick },
                t("Rewind to {time}", { time: timeText(since) }),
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
                    actions.replaceChildren(
                        `${t("Shared.")} ${permissionPhrases[permission](name)}.`,
                    );
                    actions.focus();
                } catch (error) {
                    showError(t("Couldn't share this item."), error);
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
                button(t("Share as viewer"), "read"),
                button(t("Share as editor"), "write"),
            );
            return actions;
        }
    },
);
