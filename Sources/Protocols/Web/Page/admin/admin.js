// The administration page. Each of its sections has an address. It is loaded on demand.
import { roleNames } from "../sharing/access.js";
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog, promptForText } from "../base/dialogs.js";
import { h, icon, replaceKeepingFocus } from "../base/dom.js";
import { sizeText, timeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { activityCharts } from "./activity-charts.js";
import { backgroundJobs } from "./background-jobs.js";
import { auditSection } from "./cluster-audit.js";
import { policiesSection } from "./cluster-policies.js";
import {
    containAccount,
    openCredentials,
    provisioningSection,
    securityAlerts,
} from "./security.js";
import { erasureButtons } from "./erasure.js";
import { singleSignOnSection } from "./single-sign-on.js";
import { table } from "./table.js";
import { usageSections } from "./usage.js";
import { api } from "../api/client.js";
import { urlOf } from "../navigation/places.js";
import { state } from "../base/state.js";
import { settingsSections, setupChecklist } from "./cluster-settings.js";
import { backupsSection } from "./backups.js";
import { inviteSeveral } from "./invitations.js";
import { clusterStatus } from "./cluster-status.js";

// Creates a button for a table row. `label` is its name for screen readers.
function rowButton(title, label, onclick) {
    return h(
        "button.command",
        { type: "button", "aria-label": label, onclick },
        title,
    );
}

const statusNames = { active: t("Active"), disabled: t("Disabled"), deleted: t("Deleted") };

function addButton(title, onclick) {
    return h("button.command.outlined", { type: "button", onclick }, icon("plus"), title);
}

function checkbox(label, name, checked) {
    return h("label.check", {}, h("input", { type: "checkbox", name, checked }), label);
}

// Shows a user's login link. It can be shown only once, because the server stores only its hash.
function showLoginLink(name, { login_link: link, expires_at: end, mailed_to: address }) {
    const advice = address
        ? t("This link is being sent to {address}, so that {name} can set a password.", {
            address,
            name,
        })
        : t("Send this link to {name} so they can set a password.", { name });
    const copied = h("p.hint", { role: "status" });
    openDialog(t("Login link for {name}", { name }), [
        h(
            "p",
            {},
            `${advice} `,
            t("It can be used once and expires {time}.", { time: timeText(end) }),
        ),
        field(t("Link"), {
            value: link,
            readonly: true,
            onfocus: (event) => event.target.select(),
        }),
        h("div.form-end", {}, [
            copied,
            h(
                "button.primary",
                {
                    type: "button",
                    onclick: async () => {
                        try {
                            await navigator.clipboard.writeText(link);
                            copied.textContent = t("Link copied.");
                        } catch {
                            copied.textContent = t("Copy the link from the field above.");
                        }
                    },
                },
                icon("copy"),
                t("Copy"),
            ),
        ]),
    ]);
}

const sectionTitles = {
    "": t("Overview"),
    people: t("People"),
    sharing: t("Sharing"),
    login: t("Login"),
    backups: t("Backups"),
    usage: t("Usage"),
    settings: t("Settings"),
    system: t("System"),
};

function sectionLinks(current) {
    return h(
        "nav.tabs",
        { "aria-label": t("Administration") },
        Object.entries(sectionTitles).map(([section, title]) =>
            h("a", {
                href: urlOf({ kind: "admin", section }),
                "aria-current": section === current ? "page" : null,
            }, title)
        ),
    );
}

customElements.define(
    "cairn-admin",
    class extends HTMLElement {
        #timer = 0;
        #loadCount = 0;
        // Each table loads at least this many rows, if it has them.
        #rowCounts = { users: 100, groups: 100, domains: 100, links: 100 };

        #section = "";
        // These parts refresh themselves every few seconds. Each is { element, refresh }.
        #liveParts = [];
        #lists = h("div.panel-sections", {});
        #search = h("input", {
            type: "search",
            placeholder: t("Search people"),
            "aria-label": t("Search people"),
            oninput: () => this.#load(),
        });

        async connectedCallback() {
            this.className = "panel wide";
            const { section } = state.place;
            this.#section = Object.hasOwn(sectionTitles, section) ? section : "";
            const user = state.user ?? await api("GET", "me").catch(() => null);
            if (user?.is_administrator === false) {
                return this.append(h("p", {}, t("Only administrators can view this page.")));
            }
            if (!this.isConnected) return;
            this.append(sectionLinks(this.#section), ...this.#parts());
            this.#load();
            this.#timer = setInterval(() => {
                if (!document.hidden) this.#refresh();
            }, 5000);
        }

        disconnectedCallback() {
            clearInterval(this.#timer);
        }

        #parts() {
            const live = (part) => {
                this.#liveParts.push(part);
                return part.element;
            };
            const invite = addButton(t("Invite user"), () => this.#invite());
            const inviteMany = addButton(
                t("Invite several"),
                () => inviteSeveral(() => this.#load()),
            );
            const parts = {
                "": () => [
                    setupChecklist(),
                    live(clusterStatus()),
                    live(securityAlerts((user) => this.#containButton(user))),
                    live(activityCharts()),
                ],
                people:
                    () => [h("div.list-tools", {}, this.#search, invite, inviteMany), this.#lists],
                sharing: () => [this.#lists, policiesSection()],
                login: () => [singleSignOnSection(), provisioningSection()],
                backups: () => [live(backupsSection())],
                usage: () => [usageSections()],
                settings: () => [settingsSections()],
                system: () => [live(backgroundJobs()), auditSection()],
            };
            return parts[this.#section]();
        }

        #refresh() {
            for (const part of this.#liveParts) part.refresh();
        }

        async #load() {
            this.#refresh();
            const loadCount = ++this.#loadCount;
            try {
                const sections = await this.#listSections();
                // Otherwise a newer request is running.
                if (loadCount === this.#loadCount) replaceKeepingFocus(this.#lists, sections);
            } catch (error) {
                this.#lists.replaceChildren(h("p", { role: "alert" }, errorMessage(error)));
            }
        }

        async #listSections() {
            if (this.#section === "sharing") return [this.#linksSection(await this.#list("links"))];
            if (this.#section !== "people") return [];
            const text = this.#search.value.trim();
            const [people, groups, domains] = await Promise.all([
                this.#list("users", text ? { q: text } : {}),
                this.#list("groups"),
                this.#list("domains"),
            ]);
            return [
                this.#usersSection(people, groups.items),
                this.#groupsSection(groups.items, domains.items),
            ];
        }

        // Returns the items, and a "Show more" button if there are more.
        async #list(name, filter = {}) {
            const items = [];
            let cursor = "";
            do {
                const query = new URLSearchParams({ ...filter, ...cursor && { cursor } });
                const page = await api("GET", `admin/${name}?${query}`);
                items.push(...page.items);
                cursor = page.cursor;
            } while (cursor && items.length < this.#rowCounts[name]);
            const showMore = () => {
                this.#rowCounts[name] = 2 * items.length;
                this.#load();
            };
            return { items, more: cursor && addButton(t("Show more"), showMore) };
        }

        async #change(method, path, body) {
            await api(method, `admin/${path}`, body);
            this.#load();
        }

        #removeButton(label, consequence, path) {
            return rowButton(
                t("Remove"),
                label,
                () =>
                    confirmAction(
                        label,
                        consequence,
                        t("Remove"),
                        () => this.#change("DELETE", path),
                    ),
            );
        }

        #containButton(user) {
            const contain = () => containAccount(user, () => this.#load());
            return user.is_contained
                ? rowButton(
                    t("Release"),
                    t("Release {name}", { name: user.name }),
                    () => this.#release(user),
                )
                : rowButton(t("Contain"), t("Contain {name}", { name: user.name }), contain);
        }

        #release({ name, user_id: id }) {
            confirmAction(
                t("Release {name}?", { name }),
                t("The account and its older public links will work again. You'll get a link for setting a new password."),
                t("Release account"),
                async () => {
                    const body = { status: "active", reset_password: true };
                    const path = `admin/users/${id}`;
                    showLoginLink(name, await api("PATCH", path, body));
                    this.#load();
                },
            );
        }

        #usersSection({ items, more }, groups) {
            const rows = items.map((user) => [
                [user.display_name, user.display_name !== user.name && h("p.hint", {}, user.name)],
                [
                    user.is_invited ? t("Invited") : statusNames[user.status],
                    user.is_contained && t("contained"),
                    user.is_administrator && t("administrator"),
                    user.is_auditor && t("auditor"),
                ].filter(Boolean).join(", "),
                t("{part} of {total}", {
                    part: user.used === null ? t("Unknown") : sizeText(user.used),
                    total: sizeText(user.effective_quota),
                }),
                groups.filter(({ group_id }) => user.group_ids.includes(group_id)).map((
                    { name },
                ) => name).join(", "),
                rowButton(
                    t("Edit"),
                    t("Edit {name}", { name: user.name }),
                    () => this.#editUser(user, groups),
                ),
                rowButton(
                    t("Reset"),
                    t("Reset the password of {name}", { name: user.name }),
                    () => this.#resetPassword(user),
                ),
                h(
                    "span",
                    {},
                    rowButton(
                        t("Logins"),
                        t("Logins {name}", { name: user.name }),
                        () => openCredentials(user),
                    ),
                    this.#containButton(user),
                ),
            ]);
            return h(
                "section",
                {},
                h("h2", {}, t("Users")),
                table(
                    t("Users"),
                    [
                        t("Name"),
                        t("Status"),
                        t("Storage"),
                        t("Groups"),
                        t("Account"),
                        t("Password"),
                        t("Security"),
                    ],
                    rows,
                ),
                more,
            );
        }

        #groupsSection(groups, domains) {
            const consequence = t("Its members will lose access to everything shared with it.");
            const groupRows = groups.map(({ name, member_count, group_id }) => [
                `group:${name}`,
                plural(member_count, "{count} member", "{count} members"),
                this.#removeButton(
                    t("Remove the group {name}", { name }),
                    consequence,
                    `groups/${group_id}`,
                ),
            ]);
            const domainRows = domains.map(({ name }) => [
                `domain:${name}`,
                t("everyone with an email address at {name}", { name }),
                this.#removeButton(
                    t("Remove the domain {name}", { name }),
                    consequence,
                    `domains/${name}`,
                ),
            ]);
            const adding = (title, label, send) =>
                addButton(title, () =>
                    promptForText(title, label, "", t("Add"), (name) => {
                        if (!name) throw { message: t("Enter a name.") };
                        return send(name.toLowerCase());
                    }));
            return h(
                "section",
                {},
                h("h2", {}, t("Groups and domains")),
                h(
                    "p.hint",
                    {},
                    t("Share with a whole team, or with all users of an email domain."),
                ),
                table(t("Groups and domains"), [t("Share as"), t("Members"), t("Action")], [
                    ...groupRows,
                    ...domainRows,
                ]),
                h(
                    "p.button-row",
                    {},
                    adding(
                        t("Add group"),
                        t("Group name"),
                        (name) => this.#change("POST", "groups", { name }),
                    ),
                    adding(
                        t("Add email domain"),
                        t("Email domain, such as example.org"),
                        (name) => this.#change("PUT", `domains/${encodeURIComponent(name)}`),
                    ),
                ),
            );
        }

        #linksSection({ items, more }) {
            const rows = items.map((link) => [
                link.resource_name,
                link.granted_by,
                link.is_disabled || link.blocked_by ? t("Disabled") : roleNames[link.permission] +
                    (link.has_password ? `, ${t("password protected")}` : ""),
                link.expires_at ? timeText(link.expires_at) : t("Never"),
                this.#removeButton(
                    t("Remove the link to “{name}”", { name: link.resource_name }),
                    t("The link will stop working immediately. The file or folder won't be deleted."),
                    `links/${link.share_id}`,
                ),
            ]);
            return h(
                "section",
                {},
                h("h2", {}, t("Public links")),
                table(t("Public links"), [
                    t("Item"),
                    t("Created by"),
                    t("Access"),
                    t("Expires"),
                    t("Action"),
                ], rows),
                more,
            );
        }

        #editUser(user, groups) {
            const memberships = new Set(user.group_ids);
            const fields = [
                field(t("Storage limit in GB (leave empty for the default)"), {
                    name: "gigabytes",
                    inputmode: "decimal",
                    value: user.quota === null ? "" : user.quota / 1e9,
                }),
                field(t("Email address"), {
                    name: "email",
                    type: "email",
                    value: user.email ?? "",
                }),
                field(t("Display name"), { name: "displayName", value: user.display_name }),
                checkbox(t("Account enabled"), "isActive", user.status === "active"),
                checkbox(t("Administrator"), "isAdministrator", user.is_administrator),
                checkbox(
                    t("Auditor: may hold and read any drive"),
                    "isAuditor",
                    user.is_auditor,
                ),
                groups.map((group) =>
                    checkbox(
                        t("Member of {name}", { name: group.name }),
                        group.group_id,
                        memberships.has(group.group_id),
                    )
                ),
                erasureButtons(user, () => {
                    dialog.close();
                    this.#load();
                }),
            ];
            const dialog = openDialog(
                t("Edit {name}", { name: user.name }),
                (close) =>
                    form(fields, t("Save"), async (values) => {
                        const quota = values.gigabytes.trim()
                            ? Math.round(values.gigabytes * 1e9)
                            : null;
                        if (!(quota >= 0)) {
                            throw { message: t("Enter the limit as a number, such as 2.5.") };
                        }
                        const status = values.isActive ? "active" : "disabled";
                        // Send the fields that can fail validation first.
                        await this.#change("PATCH", `users/${user.user_id}`, {
                            quota,
                            email: values.email,
                            ...(values.displayName !== user.display_name &&
                                { display_name: values.displayName }),
                            ...(status !== user.status && { status }),
                            ...("isAdministrator" in values !== user.is_administrator &&
                                { is_administrator: !user.is_administrator }),
                        });
                        if ("isAuditor" in values !== user.is_auditor) {
                            await api("PATCH", `admin/users/${user.user_id}`, {
                                is_auditor: !user.is_auditor,
                            });
                            this.#load();
                        }
                        for (const { group_id: id } of groups) {
                            if (id in values === memberships.has(id)) continue;
                            const path = `groups/${id}/members/${user.user_id}`;
                            await this.#change(id in values ? "PUT" : "DELETE", path);
                            if (!memberships.delete(id)) memberships.add(id);
                        }
                        close();
                    }),
            );
        }

        #invite() {
            openDialog(t("Invite user"), (close) =>
                form(
                    [
                        field(t("Username"), {
                            name: "name",
                            autocapitalize: "none",
                            spellcheck: "false",
                            required: true,
                        }),
                        field(t("Display name"), { name: "display_name" }),
                        field(t("Email address"), { name: "email", type: "email" }),
                    ],
                    t("Create invitation link"),
                    async ({ name, display_name: displayName, email }) => {
                        if (!name.trim()) throw { message: t("Enter a name.") };
                        const created = await api("POST", "admin/users", {
                            name: name.trim(),
                            ...(displayName.trim() && { display_name: displayName.trim() }),
                            ...(email && { email }),
                        });
                        close();
                        this.#load();
                        showLoginLink(created.name, created);
                    },
                ));
        }

        #resetPassword(user) {
            confirmAction(
                t("Reset password for {name}?", { name: user.name }),
                t(
                    "The current password and all access tokens will stop working, and {name} will be logged out everywhere. You'll get a link for setting a new password.",
                    { name: user.name },
                ),
                t("Reset password"),
                async () => {
                    const path = `admin/users/${user.user_id}`;
                    const created = await api("PATCH", path, {
                        reset_password: true,
                    });
                    showLoginLink(user.name, created);
                },
            );
        }
    },
);
