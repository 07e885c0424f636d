// The servers, accounts, groups, domains and links. Loaded when an administrator opens it. `host` is { ask }.
import { permissionNames } from "../sharing/access.js";
import { problemText } from "../api/request.js";
import { askFirst, askForText, field, form, openDialog } from "../base/dialogs.js";
import { h, icon, refill } from "../base/dom.js";
import { countText, sizeText, timeText } from "../base/format.js";

// What the cluster can bear, in words: the weakest group counts.
function safetyText({ may_fail: mayFail, nodes }) {
    if (mayFail < 0) {
        return "Some files can't be reached now, because too many servers are missing.";
    }
    if (mayFail === 0 && nodes.length > 1) {
        return "Everything works, but no further server may fail. Bring back the missing one.";
    }
    if (mayFail === 0) return "There is a single server. Add two more, and one may fail.";
    return `Any ${
        mayFail === 1 ? "server" : countText(mayFail, "server")
    } may fail, and everything goes on.`;
}

// A button in a table. `subject` completes its title for screen readers.
function rowButton(title, subject, onclick) {
    return h(
        "button.command",
        { type: "button", "aria-label": `${title} ${subject}`, onclick },
        title,
    );
}

function addButton(title, onclick) {
    return h("button.command.framed", { type: "button", onclick }, icon("plus"), title);
}

function checkbox(label, name, checked) {
    return h("label.check", {}, h("input", { type: "checkbox", name, checked }), label);
}

function table(titles, rows) {
    if (rows.length === 0) return h("p.details-hint", {}, "None.");
    return h(
        "div.table",
        { tabindex: "0", role: "region", "aria-label": titles[0] },
        h(
            "table",
            {},
            h("thead", {}, h("tr", {}, titles.map((title) => h("th", { scope: "col" }, title)))),
            h(
                "tbody",
                {},
                rows.map((cells) => h("tr", {}, cells.map((cell) => h("td", {}, cell)))),
            ),
        ),
    );
}

// The link is known only now: the server keeps a hash.
function showLoginLink(name, { login_link: link, expires_at: end }) {
    const copied = h("p.details-hint", { role: "status" });
    openDialog(`The link for ${name}`, [
        h(
            "p",
            {},
            `Send it to ${name}. It opens the page where they choose a password, and works once, until ${
                timeText(end)
            }.`,
        ),
        field("Link", {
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
                            copied.textContent = "Copied.";
                        } catch {
                            copied.textContent = "Copy it from the field above.";
                        }
                    },
                },
                icon("copy"),
                "Copy",
            ),
        ]),
    ]);
}

customElements.define(
    "cairn-admin",
    class extends HTMLElement {
        #timer = 0;
        #loadCount = 0;
        // Rows that each list shows at least, if it has that many.
        #rowCounts = { users: 100, groups: 100, domains: 100, links: 100 };

        connectedCallback() {
            this.className = "panel wide";
            this.servers = h("section", {});
            this.lists = h("div.panel-sections", {});
            this.replaceChildren(this.servers, this.lists);
            this.#load();
            this.#timer = setInterval(() => {
                if (!document.hidden) this.#loadServers();
            }, 5000);
        }

        disconnectedCallback() {
            clearInterval(this.#timer);
        }

        async #loadServers() {
            try {
                const status = await this.host.ask("GET", "admin/status");
                const isWell = status.is_well;
                this.servers.replaceChildren(
                    h(
                        "div.state-line",
                        { class: `state-line ${isWell ? "well" : "unwell"}` },
                        icon(isWell ? "check" : "warning"),
                        h(
                            "div",
                            {},
                            h("h2", {}, isWell ? "All is well" : "Something needs you"),
                            h("p", {}, safetyText(status)),
                        ),
                    ),
                    table(
                        ["Server", "State", "Problems"],
                        status.nodes.map((node) => [
                            node.name,
                            h(
                                "span",
                                { class: node.is_reached ? "fine" : "bad" },
                                node.is_reached ? node.state : "unreachable",
                            ),
                            node.problems.join("; ") || "none",
                        ]),
                    ),
                );
            } catch (problem) {
                const isRefused = problem.status === 403;
                const text = isRefused ? "Only administrators see this." : problemText(problem);
                this.servers.replaceChildren(h("p", {}, text));
            }
        }

        async #load() {
            this.#loadServers();
            const loadCount = ++this.#loadCount;
            try {
                const [people, groups, domains, links] = await Promise.all(
                    Object.keys(this.#rowCounts).map((name) => this.#list(name)),
                );
                if (loadCount !== this.#loadCount) return; // a later answer is coming
                refill(this.lists, [
                    this.#peopleSection(people, groups.items),
                    this.#groupsSection(groups.items, domains.items),
                    this.#linksSection(links),
                ]);
            } catch (problem) {
                if (problem.status === 403) return; // the other part says so
                this.lists.replaceChildren(h("p", {}, problemText(problem)));
            }
        }

        // Gives the items, and a button if there are more.
        async #list(name) {
            const items = [];
            let cursor = "";
            do {
                const page = await this.host.ask("GET", `admin/${name}?cursor=${cursor}`);
                items.push(...page.items);
                cursor = page.cursor;
            } while (cursor && items.length < this.#rowCounts[name]);
            const showMore = () => {
                this.#rowCounts[name] = 2 * items.length;
                this.#load();
            };
            return { items, more: cursor && addButton("Show more", showMore) };
        }

        async #change(method, path, body) {
            await this.host.ask(method, `admin/${path}`, body);
            this.#load();
        }

        #removeButton(subject, consequence, path) {
            return rowButton(
                "Remove…",
                subject,
                () =>
                    askFirst(
                        `Remove ${subject}`,
                        consequence,
                        "Remove",
                        () => this.#change("DELETE", path),
                    ),
            );
        }

        #peopleSection({ items, more }, groups) {
            const rows = items.map((person) => [
                person.name,
                person.status + (person.is_administrator ? ", administrator" : ""),
                `${sizeText(person.used)} of ${sizeText(person.quota_in_force)}`,
                groups.filter(({ group_id }) => person.group_ids.includes(group_id)).map((
                    { name },
                ) => name).join(", "),
                rowButton("Change…", person.name, () => this.#changePerson(person, groups)),
                rowButton(
                    "Reset…",
                    `the password of ${person.name}`,
                    () => this.#resetPassword(person),
                ),
            ]);
            return h(
                "section",
                {},
                h("h2", {}, "People"),
                table(["Name", "Account", "Space", "Groups", "Details", "Password"], rows),
                h("p.answers", {}, addButton("Invite somebody", () => this.#invite()), more),
            );
        }

        #groupsSection(groups, domains) {
            const consequence = "Its members lose access to everything that was shared with it.";
            const groupRows = groups.map(({ name, member_count, group_id }) => [
                `group:${name}`,
                countText(member_count, "member"),
                this.#removeButton(`the group ${name}`, consequence, `groups/${group_id}`),
            ]);
            const domainRows = domains.map(({ name }) => [
                `domain:${name}`,
                `everybody with a mail address at ${name}`,
                this.#removeButton(`the domain ${name}`, consequence, `domains/${name}`),
            ]);
            const adding = (title, label, send) =>
                addButton(title, () =>
                    askForText(title, label, "", "Add", (name) => {
                        if (!name) throw { message: "Type a name first." };
                        return send(name.toLowerCase());
                    }));
            return h(
                "section",
                {},
                h("h2", {}, "Groups and domains"),
                table(["Name to share with", "Members", "Action"], [...groupRows, ...domainRows]),
                h(
                    "p.answers",
                    {},
                    adding(
                        "Add a group",
                        "Name of the group",
                        (name) => this.#change("POST", "groups", { name }),
                    ),
                    adding(
                        "Add a domain",
                        "Domain, such as example.org",
                        (name) => this.#change("PUT", `domains/${encodeURIComponent(name)}`),
                    ),
                ),
            );
        }

        #linksSection({ items, more }) {
            const rows = items.map((link) => [
                link.resource_name,
                link.granted_by,
                link.is_disabled ? "nothing, it is turned off" : permissionNames[link.permission] +
                    (link.has_password ? ", with its password" : ""),
                link.expires_at ? timeText(link.expires_at) : "no end",
                this.#removeButton(
                    `the link to “${link.resource_name}”`,
                    "It stops working at once. The file or folder stays.",
                    `links/${link.share_id}`,
                ),
            ]);
            return h(
                "section",
                {},
                h("h2", {}, "Links that are open to anyone"),
                table(["Link to", "Made by", "Anyone", "Until", "Action"], rows),
                more,
            );
        }

        #changePerson(person, groups) {
            const memberships = new Set(person.group_ids);
            const fields = [
                field("Space in GB; empty for the usual", {
                    name: "gigabytes",
                    inputmode: "decimal",
                    value: person.quota === null ? "" : person.quota / 1e9,
                }),
                field("Mail address", { name: "email", type: "email", value: person.email ?? "" }),
                checkbox("May log in", "isActive", person.status === "active"),
                groups.map((group) =>
                    checkbox(
                        `Member of ${group.name}`,
                        group.group_id,
                        memberships.has(group.group_id),
                    )
                ),
            ];
            openDialog(
                `Account of ${person.name}`,
                (close) =>
                    form(fields, "Save", async (values) => {
                        const quota = values.gigabytes.trim()
                            ? Math.round(values.gigabytes * 1e9)
                            : null;
                        if (!(quota >= 0)) {
                            throw { message: "Type the space as a number, such as 2.5." };
                        }
                        const status = values.isActive ? "active" : "disabled";
                        // First what may be refused for a typing mistake.
                        await this.#change("PATCH", `users/${person.user_id}`, {
                            quota,
                            email: values.email,
                            ...(status !== person.status && { status }),
                        });
                        for (const { group_id: id } of groups) {
                            if (id in values === memberships.has(id)) continue;
                            const path = `groups/${id}/members/${person.user_id}`;
                            await this.#change(id in values ? "PUT" : "DELETE", path);
                            if (!memberships.delete(id)) memberships.add(id);
                        }
                        close();
                    }),
            );
        }

        #invite() {
            openDialog("Invite somebody", (close) =>
                form(
                    [
                        field("Name to log in with", {
                            name: "name",
                            autocapitalize: "none",
                            spellcheck: "false",
                            required: true,
                        }),
                        field("Name that others see", { name: "display_name" }),
                    ],
                    "Make a link",
                    async ({ name, display_name: shownName }) => {
                        if (!name.trim()) throw { message: "Type a name first." };
                        const made = await this.host.ask("POST", "admin/users", {
                            name: name.trim(),
                            ...(shownName.trim() && { display_name: shownName.trim() }),
                        });
                        close();
                        this.#load();
                        showLoginLink(made.name, made);
                    },
                ));
        }

        #resetPassword(person) {
            askFirst(
                `New password for ${person.name}`,
                `You get a link with which ${person.name} chooses one. The old password ends now, and so does everything where ${person.name} is logged in.`,
                "End it, and make a link",
                async () => {
                    const made = await this.host.ask("PATCH", `admin/users/${person.user_id}`, {
                        reset_password: true,
                    });
                    showLoginLink(person.name, made);
                },
            );
        }
    },
);
