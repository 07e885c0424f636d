// Shares, comments, conflicts and requests for access. Loaded when somebody opens them.
// `host` is { ask, notifyProblem, openItem(id), refreshPerson }.
import { permissionNames } from "../sharing/access.js";
import { problemText } from "../api/request.js";
import { h } from "../base/dom.js";
import { timeText } from "../base/format.js";

const sentenceStarts = {
    shared: ({ user_name }) => `${user_name} has shared `,
    commented: ({ user_name }) => `${user_name} has commented on `,
    conflict: () => "Two versions were saved at the same time. The later one is ",
    quota: () => "Nine tenths of your space are used. Emptying the trash makes room.",
    // With the name to log in with, since anybody can choose any name to be shown.
    access_requested: ({ user_name, share_with: name = user_name }) =>
        `${user_name}${name === user_name ? "" : ` (${name})`} asks for access to `,
};

customElements.define(
    "cairn-notifications",
    class extends HTMLElement {
        async connectedCallback() {
            this.className = "panel";
            try {
                const { items } = await this.host.ask("GET", "notifications");
                const rows = items.filter(({ type }) => type in sentenceStarts).map(this.#row);
                this.replaceChildren(
                    rows.length > 0 ? h("ul.panel-list.notifications", {}, rows) : h(
                        "p",
                        {},
                        "Nothing yet. Shares, comments and requests for access appear here.",
                    ),
                );
                if (items.every(({ is_seen }) => is_seen)) return;
                await this.host.ask("POST", "notifications/seen", {
                    notification_id: items[0].notification_id,
                });
                await this.host.refreshPerson();
            } catch (problem) {
                this.append(h("p", { role: "alert" }, problemText(problem)));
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
                        sentenceStarts[item.type](item),
                        item.file_id && h("button.item-link", {
                            type: "button",
                            onclick: () => this.host.openItem(item.file_id),
                        }, item.name),
                    ),
                    h("p.details-hint", {}, timeText(item.time)),
                    item.share_with && this.#answers(item),
                ),
                !item.is_seen && h("span.badge", {}, "New"),
            );

        #answers({ file_id, share_with: name }) {
            const share = async (permission) => {
                try {
                    await this.host.ask("POST", "shares", {
                        resource_id: file_id,
                        share_with: [name],
                        permission,
                    });
                    answers.replaceChildren(`${name} ${permissionNames[permission]} now.`);
                    answers.focus();
                } catch (problem) {
                    this.host.notifyProblem("It wasn't shared.", problem);
                }
            };
            const button = (title, permission) =>
                h(
                    "button.command.framed",
                    { type: "button", onclick: () => share(permission) },
                    title,
                );
            const answers = h(
                "p.answers",
                { tabindex: "-1" },
                button("Let them look", "read"),
                button("Let them edit", "write"),
            );
            return answers;
        }
    },
);
