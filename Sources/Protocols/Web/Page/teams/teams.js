// The list of team drives. Administrators see all of them. It is loaded on demand.
import { roleNames } from "../sharing/access.js";
import { openAuditLog } from "../base/lazy-dialogs.js";
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog, promptForText } from "../base/dialogs.js";
import { h, icon, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { sizeText, timeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";
import { openPolicies } from "./policies.js";
import { openTeamAccess } from "./team-access.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";
import { go } from "../navigation/go.js";
import { openSharing } from "../sharing/share-dialog.js";
import { refreshTeams } from "../navigation/sidebar.js";

const gigabyte = 1e9;

function parseQuota(text) {
    if (!text || !(Number(text) >= 0)) throw { message: "Enter the quota as a number of GB." };
    return Math.round(Number(text) * gigabyte);
}

function summaryOf({ permission, deleted_at, used, quota, managers }) {
    const role = permission === "owner" ? "Manager" : roleNames[permission] ?? "Not a member";
    return [
        deleted_at ? `Deleted ${timeText(deleted_at)}` : role,
        `${sizeText(used)} of ${sizeText(quota)} used`,
        `Managed by ${managers.join(", ")}`,
    ].join(" · ");
}

customElements.define(
    "cairn-teams",
    class extends HTMLElement {
        #user = null;

        connectedCallback() {
            this.className = "panel wide";
            this.#load();
        }

        async #load() {
            try {
                this.#user ??= await api("GET", "me");
                const isAdministrator = this.#user.is_administrator;
                const { items } = await api("GET", isAdministrator ? "admin/teams" : "teams");
                refreshTeams().catch(() => {});
                const createButton = h(
                    "button.command.outlined",
                    { type: "button", onclick: () => this.#create() },
                    icon("plus"),
                    "New team drive",
                );
                replaceKeepingFocus(this, [h(
                    "section",
                    {},
                    h("p.hint", {}, "Their files belong to the team, and stay when members leave."),
                    items.length > 0
                        ? h("ul.panel-list", {}, items.map((team) => this.#row(team)))
                        : h("p", {}, "No team drives yet. An administrator can create one."),
                    isAdministrator && createButton,
                )]);
            } catch (error) {
                this.replaceChildren(h("p", { role: "alert" }, errorMessage(error)));
            }
        }

        #row(team) {
            const { name, permission } = team;
            const title = permission
                ? h("a.item-link", { href: `/drive/folder/${team.root_folder_id}` }, name)
                : name;
            return h(
                "li",
                {},
                icon("team"),
                h("div", {}, h("p", {}, title), h("p.hint", {}, summaryOf(team))),
                iconButton(
                    "more",
                    `Actions for ${name}`,
                    (event) => openMenu(this.#actions(team), event.currentTarget),
                    { "aria-haspopup": "menu" },
                ),
            );
        }

        #actions(team) {
            const { name, permission } = team;
            if (team.deleted_at) {
                const run = () =>
                    this.#change("POST", `teams/${name}/restore`)
                        .catch((error) => showError("Couldn't restore the team drive.", error));
                return [{ title: "Restore", icon: "undo", run }];
            }
            const forAdministrators = [
                { title: "Change quota", icon: "server", run: () => this.#changeQuota(team) },
                { title: "Appoint manager", icon: "plus", run: () => this.#appoint(team) },
                { title: "Delete", icon: "close", isDanger: true, run: () => this.#delete(team) },
            ];
            return [
                permission && { title: "Members", icon: "people", run: () => this.#members(team) },
                ["write", "owner"].includes(permission) &&
                { title: "Trash", icon: "trash", run: () => go({ kind: "trash", team: name }) },
                permission === "owner" &&
                {
                    title: "Who has access",
                    icon: "link",
                    run: () => openTeamAccess(team),
                },
                permission === "owner" && {
                    title: "Audit log",
                    icon: "clock",
                    run: () => openAuditLog(`Audit log of “${name}”`, `teams/${name}/audit`),
                },
                permission === "owner" &&
                { title: "Policies", icon: "lock", run: () => openPolicies(team) },
                ...this.#user.is_administrator ? forAdministrators : [],
            ].filter(Boolean);
        }

        async #change(method, path, body) {
            await api(method, path, body);
            this.#load();
        }

        #members({ name, root_folder_id }) {
            const root = { file_id: root_folder_id, name, type: "folder", is_team: true };
            openSharing(root).addEventListener("close", () => this.#load());
        }

        #create() {
            const plain = { autocapitalize: "none", spellcheck: "false" };
            const fields = [
                field("Name (letters, digits and hyphens)", { name: "name", ...plain }),
                field("Manager", { name: "manager", value: this.#user.name, ...plain }),
                field("Quota in GB (optional)", { name: "quota", inputmode: "decimal" }),
            ];
            openDialog("New team drive", (close) =>
                form(fields, "Create", async (values) => {
                    await this.#change("POST", "teams", {
                        name: values.name.trim(),
                        manager: values.manager.trim(),
                        ...(values.quota && { quota: parseQuota(values.quota) }),
                    });
                    close();
                }));
        }

        #changeQuota({ name, quota }) {
            promptForText(
                `Quota of “${name}”`,
                "Quota in GB",
                quota / gigabyte,
                "Save",
                (text) => this.#change("PATCH", `teams/${name}`, { quota: parseQuota(text) }),
            );
        }

        #appoint({ name }) {
            promptForText(
                `Appoint a manager of “${name}”`,
                "Username (all managers will be notified)",
                "",
                "Appoint",
                async (user) => {
                    await api("POST", `teams/${name}/managers`, { user });
                    this.#load();
                },
            );
        }

        #delete({ name }) {
            confirmAction(
                `Delete “${name}”?`,
                "Its members and links lose access. By default, you can restore it for 30 days.",
                "Delete",
                () => this.#change("DELETE", `teams/${name}`),
            );
        }
    },
);
