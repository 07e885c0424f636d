// The settings' list of blocked users. It is hidden while it is empty.
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

export function blockedUsersSection() {
    const list = h("ul.panel-list", {});
    const section = h("section", { hidden: true }, h("h2", {}, t("Blocked users")), list);
    const row = ({ user_id, name, display_name }) =>
        h(
            "li",
            {},
            h("div", {}, h("p", {}, display_name === name ? name : `${display_name} (${name})`)),
            h("button.command", {
                type: "button",
                "aria-label": t("Unblock {name}", { name }),
                onclick: () =>
                    api("DELETE", `me/blocked-users/${user_id}`).then(
                        load,
                        (error) => showError(t("Couldn't unblock the user."), error),
                    ),
            }, t("Unblock")),
        );

    async function load() {
        const { items } = await api("GET", "me/blocked-users");
        list.replaceChildren(...items.map(row));
        section.hidden = items.length === 0;
    }

    load().catch((error) => showError(t("Couldn't load the blocked users."), error));
    return section;
}
