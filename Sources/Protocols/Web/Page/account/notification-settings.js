// The section of the settings in which users choose the notifications that are sent to them.
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

const kindNames = {
    shared: t("Items shared with me"),
    commented: t("Comments"),
    access_requested: t("Access requests"),
    link_upload: t("Uploads through my links"),
    conflict: t("Conflicted copies"),
    quota: t("Storage almost full"),
    infected: t("Viruses found"),
    damaged: t("Damaged files"),
    security: t("Security alerts"),
};
const channelNames = { mail: t("Email"), push: t("Browser") };

function mailHint({ sends_mail: sendsMail, email }) {
    if (!sendsMail) return t("This server doesn't send email.");
    if (!email) return t("Your account has no email address. Ask an administrator to add one.");
    return t(
        "Notifications that you haven't seen are sent to {email}. Security alerts are always sent.",
        { email },
    );
}

export function notificationSettingsSection() {
    const hint = h("p.hint", {});
    const rows = h("tbody", {});
    const titles = [t("Notify me about"), ...Object.values(channelNames)];
    const table = h(
        "table.notification-kinds",
        { hidden: true },
        h("thead", {}, h("tr", {}, titles.map((title) => h("th", { scope: "col" }, title)))),
        rows,
    );
    // Each request has the whole list, so a later one mustn't overtake an earlier one.
    let saving = Promise.resolve();
    const save = (channel) => {
        const kinds = [...rows.querySelectorAll(`[name=${channel}]:checked`)].map((box) =>
            box.value
        );
        saving = saving.then(() => api("PATCH", "me/notification-settings", { [channel]: kinds }))
            .catch((error) => {
                showError(t("Couldn't save the change."), error);
                return show();
            });
    };
    const checkbox = (settings, channel, kind) =>
        h("input", {
            type: "checkbox",
            name: channel,
            value: kind,
            checked: settings[channel].includes(kind),
            disabled: channel === "mail" && kind === "security",
            "aria-label": `${channelNames[channel]}: ${kindNames[kind]}`,
            onchange: () => save(channel),
        });
    const show = async () => {
        try {
            const settings = await api("GET", "me/notification-settings");
            hint.textContent = mailHint(settings);
            rows.replaceChildren(
                ...Object.entries(kindNames).map(([kind, name]) =>
                    h(
                        "tr",
                        {},
                        h("th", { scope: "row" }, name),
                        Object.keys(channelNames).map((channel) =>
                            h("td", {}, checkbox(settings, channel, kind))
                        ),
                    )
                ),
            );
            table.hidden = false;
        } catch (error) {
            showError(t("Couldn't load your notification settings."), error);
        }
    };
    show();
    return h("section", {}, h("h2", {}, t("Notifications")), hint, table);
}
