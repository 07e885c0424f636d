// The cluster's settings, and the list of what a new cluster still lacks.
import { api } from "../api/client.js";
import { workerURL } from "../assets.js";
import { h, iconButton, outlinedButton, replaceKeepingFocus } from "../base/dom.js";
import { backupSchedules } from "./health.js";
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog, promptForText } from "../base/dialogs.js";
import { t } from "../base/messages.js";
import { showToast } from "../base/toasts.js";

// Most people change only these, so they come first, with a title.
const mainSettings = {
    "cluster.title": t("Name"),
    "cluster.url": t("Address"),
    "account.quota": t("Storage for each account"),
};

async function loadSettings() {
    const { items } = await api("GET", "admin/settings");
    return new Map(items.map((setting) => [setting.name, setting]));
}

// A browser refuses a service worker even if the user has accepted a bad certificate.
async function isCertificateTrusted() {
    if (location.protocol !== "https:") return false;
    const worker = navigator.serviceWorker?.register(workerURL("service-worker.js"), {
        scope: "/",
    });
    const error = await worker?.then(() => null, (error) => error);
    return !/certificate/i.test(error?.message ?? "");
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
        api("GET", "admin/jobs"),
        // `cairn admin doctor` asks the same, but from a server.
        fetch("/health/request").then((response) => response.json()).catch(() => ({})),
        isCertificateTrusted(),
    ]);
    requests.then(([settings, users, status, { jobs }, arrived, isTrusted]) => {
        const [obstacle] = (jobs ?? []).filter(({ kind }) => ["thumbnail", "text"].includes(kind))
            .flatMap(({ obstacles }) => obstacles);
        const steps = [
            !settings.get("cluster.url").value &&
            step(
                t("Set the address"),
                t("Links, mail and passkeys need it."),
                "/drive/admin/settings",
            ),
            !isTrusted &&
            step(
                t("Get a trusted certificate"),
                t("Browsers and apps warn, and passkeys don't work. The installation guide shows how to get one."),
            ),
            arrived.unheeded_proxy &&
            step(
                t("Trust the proxy"),
                t("All users share its limits. Add {address} to cluster.trusted-proxies.", {
                    address: arrived.unheeded_proxy,
                }),
                "/drive/admin/settings",
            ),
            obstacle && step(t("Repair the previews"), obstacle, "/drive/admin/system"),
            !settings.get("mail.server").value &&
            step(
                t("Set up mail"),
                t("It brings invitations, notifications and security alerts."),
                "/drive/admin/settings",
            ),
            backupSchedules(status).some(({ backups }) => backups?.state === "off") &&
            step(
                t("Turn on backups"),
                t("Keep a copy on another disk or in S3."),
                "/drive/admin/backups",
            ),
            users.items.length < 2 &&
            step(t("Invite people"), t("Each gets a drive of their own."), "/drive/admin/people"),
        ].filter(Boolean);
        section.hidden = steps.length === 0;
        section.append(h("h2", {}, t("Finish setting up")), h("ul.panel-list", {}, steps));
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
        placeholder: t("Search settings"),
        "aria-label": t("Search settings"),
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
        h("section", {}, h("h2", {}, t("General")), main),
        mail,
        h("section", {}, h("h2", {}, t("Advanced")), h("div.list-tools", {}, filter), all),
    );
}

/** @param {API.Setting} setting */
function settingRow({ name, value, summary, revision, default: standard }, title, onchanged) {
    const isSecret = value === "(hidden)";
    const edit = () =>
        openDialog(title, (close) => [
            h(
                "p.hint",
                {},
                summary,
                standard &&
                    [" ", t("Leave it empty for the default, {value}.", { value: standard })],
            ),
            form(
                [field(t("Value"), { name: "text", value })],
                t("Save"),
                async ({ text }) => {
                    if (isSecret && text.trim() === value) return close();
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
            h("p", {}, `${title}: `, h("strong", {}, value || t("not set"))),
            h("p.hint", {}, summary),
        ),
        iconButton("pencil", t("Change {title}", { title }), edit),
    );
}

function mailParts(settings, onchanged) {
    const [server, sender] = ["mail.server", "mail.from"].map((name) => settings.get(name).value);
    const plain = { autocapitalize: "none", spellcheck: "false" };
    const fields = () => [
        field(t("Server, such as smtp://mail.example.org:587"), {
            name: "server",
            value: server,
            ...plain,
        }),
        field(t("Sender's address"), { name: "from", type: "email", value: sender }),
        field(t("Username, if the server needs one"), { name: "user", ...plain }),
        field(t("Password"), { name: "password", type: "password", autocomplete: "new-password" }),
    ];
    const edit = () =>
        openDialog(
            t("Mail server"),
            (close) =>
                form(fields(), t("Save"), async ({ server, from, user, password }) => {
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
        promptForText(t("Send a test mail"), t("To"), "", t("Send"), async (to) => {
            const { reply } = await api("POST", "admin/mail/test", { to });
            showToast(t("The mail server accepted it: {reply}", { reply }));
        });
    const remove = () =>
        confirmAction(
            t("Turn off mail?"),
            t("Security alerts will no longer be mailed either."),
            t("Turn off"),
            async () => {
                await api("DELETE", "admin/mail");
                onchanged();
            },
        );
    return [
        h("h2", {}, t("Mail")),
        h(
            "p.hint",
            {},
            server
                ? t("Mail is sent from {sender} through {server}.", { sender, server })
                : t("No mail is sent."),
        ),
        h(
            "p.button-row",
            {},
            server
                ? [
                    outlinedButton(t("Change"), edit),
                    outlinedButton(t("Send a test mail"), test),
                    outlinedButton(t("Turn off"), remove),
                ]
                : outlinedButton(t("Set up mail"), edit),
        ),
    ];
}
