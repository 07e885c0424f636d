// The list of team drives. Administrators see all of them. It is loaded on demand.
import { roleNames } from "../sharing/access.js";
import { openAuditLog } from "../base/lazy-dialogs.js";
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog, promptForText } from "../base/dialogs.js";
import { h, icon, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { sizeText, timeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";
import { t } from "../base/messages.js";
import { openPolicies } from "./policies.js";
import { openTeamAccess } from "./team-access.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";
import { searchLanguageField } from "../account/search-language.js";
import { go } from "../navigation/go.js";
import { openSharing } from "../sharing/share-dialog.js";
import { refreshTeams } from "../navigation/sidebar.js";

const gigabyte = 1e9;

function parseQuota(text) {
    if (!text || !(Number(text) >= 0)) throw { message: t("Enter the quota as a number of GB.") };
    return Math.round(Number(text) * gigabyte);
}

// Derives the name that paths and commands use: "Sales & Marketing" → "sales-marketing".
function shortName(title) {
    if (!title.trim()) throw { message: t("Enter a name.") };
    const words = title.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "").match(/[a-z\d]+/g);
    return words?.join("-").slice(0, 50) ?? `team-${Date.now().toString(36)}`;
}

function summaryOf({ name, permission, deleted_at, used, quota, managers }) {
    const role = permission === "owner" ? t("Manager") : roleNames[permission] ?? t("Not a member");
    return [
        deleted_at ? t("Deleted {time}", { time: timeText(deleted_at) }) : role,
        t("{used} of {total} used", { used: sizeText(used), total: sizeText(quota) }),
        t("Managed by {names}", { names: managers.join(", ") }),
        `team:${name}`,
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
                    t("New team drive"),
                );
                replaceKeepingFocus(this, [h(
                    "section",
                    {},
                    h(
                        "p.hint",
                        {},
                        t("Their files belong to the team, and stay when members leave."),
                    ),
                    items.length > 0
                        ? h("ul.panel-list", {}, items.map((team) => this.#row(team)))
                        : h("p", {}, t("No team drives yet. An administrator can create one.")),
                    isAdministrator && createButton,
                )]);
            } catch (error) {
                this.replaceChildren(h("p", { role: "alert" }, errorMessage(error)));
            }
        }

        #row(team) {
            const { display_name: name, permission } = team;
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
                    t("Actions for {name}", { name }),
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
                        .catch((error) => showError(t("Couldn't restore the team drive."), error));
                return [{ title: t("Restore"), icon: "undo", run }];
            }
            const forAdministrators = [
                { title: t("Rename"), icon: "pencil", run: () => this.#rename(team) },
                { title: t("Change quota"), icon: "server", run: () => this.#changeQuota(team) },
                { title: t("Appoint manager"), icon: "plus", run: () => this.#appoint(team) },
                {
                    title: t("Delete"),
                    icon: "close",
                    isDanger: true,
                    run: () => this.#delete(team),
                },
            ];
            return [
                permission &&
                { title: t("Members"), icon: "people", run: () => this.#members(team) },
                ["write", "owner"].includes(permission) &&
                { title: t("Trash"), icon: "trash", run: () => go({ kind: "trash", team: name }) },
                permission === "owner" &&
                {
                    title: t("Who has access"),
                    icon: "link",
                    run: () => openTeamAccess(team),
                },
                permission === "owner" && {
                    title: t("Audit log"),
                    icon: "clock",
                    run: () =>
                        openAuditLog(
                            t("Audit log of “{name}”", { name: team.display_name }),
                            `teams/${name}/audit`,
                        ),
                },
                permission === "owner" &&
                { title: t("Policies"), icon: "lock", run: () => openPolicies(team) },
                permission === "owner" && {
                    title: t("Search language"),
                    icon: "search",
                    run: () => openDialog(t("Search language"), searchLanguageField(name)),
                },
                ...this.#user.is_administrator ? forAdministrators : [],
            ].filter(Boolean);
        }

        async #change(method, path, body) {
            await api(method, path, body);
            this.#load();
        }

        #members({ display_name: name, root_folder_id }) {
            const root = { file_id: root_folder_id, name, type: "folder", is_team: true };
            openSharing(root).addEventListener("close", () => this.#load());
        }

        #create() {
            const plain = { autocapitalize: "none", spellcheck: "false" };
            const fields = [
                field(t("Name"), { name: "title", placeholder: t("Sales & Marketing") }),
                field(t("Manager"), { name: "manager", value: this.#user.name, ...plain }),
                field(t("Quota in GB (optional)"), { name: "quota", inputmode: "decimal" }),
            ];
            openDialog(t("New team drive"), (close) =>
                form(fields, t("Create"), async (values) => {
                    await this.#change("POST", "teams", {
                        name: shortName(values.title),
                        display_name: values.title.trim(),
                        manager: values.manager.trim(),
                        ...(values.quota && { quota: parseQuota(values.quota) }),
                    });
                    close();
                }));
        }

        #rename({ name, display_name: title }) {
            promptForText(
                t("Rename “{title}”", { title }),
                t("Name"),
                title,
                t("Rename"),
                (text) => this.#change("PATCH", `teams/${name}`, { display_name: text }),
            );
        }

        #changeQuota({ name, display_name: title, quota }) {
            promptForText(
                t("Quota of “{title}”", { title }),
                t("Quota in GB"),
                quota / gigabyte,
                t("Save"),
                (text) => this.#change("PATCH", `teams/${name}`, { quota: parseQuota(text) }),
            );
        }

        #appoint({ name, display_name: title }) {
            promptForText(
                t("Appoint a manager of “{title}”", { title }),
                t("Username (all managers will be notified)"),
                "",
                t("Appoint"),
                (user) => this.#change("POST", `teams/${name}/managers`, { user }),
            );
        }

        #delete({ name, display_name: title }) {
            confirmAction(
                t("Delete “{title}”?", { title }),
                t("Its members and links lose access. By default, you can restore it for 30 days."),
                t("Delete"),
                () => this.#change("DELETE", `teams/${name}`),
            );
        }
    },
);
