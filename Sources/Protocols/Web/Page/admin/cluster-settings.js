// The cluster's settings, and the list of what a new cluster still lacks.
import { api } from "../api/client.js";
import { h, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { backupSchedules } from "./health.js";
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog, promptForText } from "../base/dialogs.js";
import { showToast } from "../base/toasts.js";

// Most people change only these, so they come first, with a title.
const mainSettings = {
    "cluster.title": "Name",
    "cluster.url": "Address",
    "account.quota": "Storage for each account",
};

async function loadSettings() {
    const { items } = await api("GET", "admin/settings");
    return new Map(items.map((setting) => [setting.name, setting]));
}

// Lists the steps that remain. It is hidden if there are none.
export function setupChecklist() {
    const section = h("section", { hidden: true });
    const step = (title, reason, href) =>
        h(
            "li",
            {},
            h(
                "div",
                {},
                href ? h("a.item-link", { href }, title) : h("p", {}, title),
                h("p.hint", {}, reason),
            ),
        );
    const requests = Promise.all([
        loadSettings(),
        api("GET", "admin/users?limit=2"),
        api("GET", "admin/status"),
    ]);
    requests.then(([settings, users, status]) => {
        const steps = [
            !settings.get("cluster.url").value &&
            step("Set the address", "Links, mail and passkeys need it.", "/drive/admin/settings"),
            !settings.get("mail.server").value &&
            step(
                "Set up mail",
                "It brings invitations, notifications and security alerts.",
                "/drive/admin/settings",
            ),
            backupSchedules(status).some(({ backups }) => backups?.state === "off") &&
            step("Turn on backups", "Run “cairn admin backup schedule set” on a server."),
            users.items.length < 2 &&
            step("Invite people", "Each gets a drive of their own.", "/drive/admin/people"),
        ].filter(Boolean);
        section.hidden = steps.length === 0;
        section.append(h("h2", {}, "Finish setting up"), h("ul.panel-list", {}, steps));
    }, () => {}); // the cluster's status shows the error
    return section;
}

export function settingsSections() {
    const main = h("ul.panel-list", {});
    const mail = h("section", {});
    const all = h("ul.panel-list", {});
    const problem = h("p.field-error", { role: "alert" });
    const filter = h("input", {
        type: "search",
        placeholder: "Search settings",
        "aria-label": "Search settings",
        oninput: () => applyFilter(),
    });
    const applyFilter = () => {
        for (const row of all.querySelectorAll("li")) {
            row.hidden = !row.textContent.toLowerCase().includes(filter.value.trim().toLowerCase());
        }
    };
    const show = async () => {
        try {
            const settings = await loadSettings();
            replaceKeepingFocus(
                main,
                Object.entries(mainSettings).map(([name, title]) =>
                    settingRow(settings.get(name), title, show)
                ),
            );
            replaceKeepingFocus(mail, mailParts(settings, show));
            const others = [...settings.values()].filter(({ name }) =>
                !(name in mainSettings) && !/^mail\.(server|from|credentials)$/.test(name)
            );
            replaceKeepingFocus(
                all,
                others.map((setting) => settingRow(setting, setting.name, show)),
            );
            applyFilter();
            problem.textContent = "";
        } catch (error) {
            problem.textContent = errorMessage(error);
        }
    };
    show();
    return h(
        "div.panel-sections",
        {},
        problem,
        h("section", {}, h("h2", {}, "General"), main),
        mail,
        h("section", {}, h("h2", {}, "Advanced"), h("div.list-tools", {}, filter), all),
    );
}

/** @param {API.Setting} setting */
function settingRow({ name, value, summary, revision, default: standard }, title, onchanged) {
    const isSecret = value === "(hidden)";
    const edit = () =>
        openDialog(title, (close) => [
            h("p.hint", {}, summary, standard && ` Leave it empty for the default, ${standard}.`),
            form(
                [field("Value", { name: "text", value: isSecret ? "" : value })],
                "Save",
                async ({ text }) => {
                    // The revision keeps two administrators from overwriting each other's change unseen.
                    try {
                        if (!text.trim()) {
                            await api("DELETE", `admin/settings/${name}?if_revision=${revision}`);
                        } else {await api("PUT", `admin/settings/${name}`, {
                                value: text.trim(),
                                if_revision: revision,
                            });}
                    } finally {
                        onchanged();
                    }
                    close();
                },
            ),
        ]).querySelector("input").select();
    return h(
        "li",
        {},
        h(
            "div",
            {},
            h("p", {}, `${title}: `, h("strong", {}, value || "not set")),
            h("p.hint", {}, summary),
        ),
        iconButton("pencil", `Change ${title}`, edit),
    );
}

function mailParts(settings, onchanged) {
    const [server, sender] = ["mail.server", "mail.from"].map((name) => settings.get(name).value);
    const button = (title, onclick) =>
        h("button.command.outlined", { type: "button", onclick }, title);
    const plain = { autocapitalize: "none", spellcheck: "false" };
    const fields = () => [
        field("Server, such as smtp://mail.example.org:587", {
            name: "server",
            value: server,
            ...plain,
        }),
        field("Sender's address", { name: "from", type: "email", value: sender }),
        field("Username, if the server needs one", { name: "user", ...plain }),
        field("Password", { name: "password", type: "password", autocomplete: "new-password" }),
    ];
    const edit = () =>
        openDialog(
            "Mail server",
            (close) =>
                form(fields(), "Save", async ({ server, from, user, password }) => {
                    await api("PUT", "admin/mail", {
                        server,
                        from,
                        ...user && { credentials: `${user}:${password}` },
                    });
                    close();
                    onchanged();
                }),
        );
    const test = () =>
        promptForText("Send a test mail", "To", "", "Send", async (to) => {
            const { reply } = await api("POST", "admin/mail/test", { to });
            showToast(`The mail server accepted it: ${reply}`);
        });
    const remove = () =>
        confirmAction(
            "Turn off mail?",
            "Security alerts will no longer be mailed either.",
            "Turn off",
            async () => {
                await api("DELETE", "admin/mail");
                onchanged();
            },
        );
    return [
        h("h2", {}, "Mail"),
        h(
            "p.hint",
            {},
            server ? `Mail is sent from ${sender} through ${server}.` : "No mail is sent.",
        ),
        h(
            "p.button-row",
            {},
            server
                ? [
                    button("Change", edit),
                    button("Send a test mail", test),
                    button("Turn off", remove),
                ]
                : button("Set up mail", edit),
        ),
    ];
}
