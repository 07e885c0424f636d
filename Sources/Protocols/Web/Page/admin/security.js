// Security alerts, containing an account, and the SCIM token, for the administration page.
import { errorMessage } from "../api/request.js";
import { confirmAction, field, openDialog } from "../base/dialogs.js";
import { h, outlinedButton, replaceKeepingFocus } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { table } from "./table.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

function copyField(label, value) {
    return field(label, { value, readonly: true, onfocus: (event) => event.target.select() });
}

// `actionFor({ user_id, name })` returns the button for the account of an alert.
export function securityAlerts(actionFor) {
    const element = h("section.alerts", { hidden: true });
    let rowCount = 5;
    let shown = "";
    function showMore() {
        rowCount *= 4;
        refresh();
    }
    async function refresh() {
        // The status section reports errors.
        const page = await api("GET", "admin/alerts").catch(() => null);
        const items = page?.items.slice(0, rowCount);
        if (!items || JSON.stringify(items) === shown) return;
        shown = JSON.stringify(items);
        const hasMore = page.items.length > rowCount;
        const rows = items.map(({ time, text, user_id, user }) => [
            timeText(time),
            text,
            user_id ? actionFor({ user_id, name: user }) : "",
        ]);
        element.hidden = false;
        replaceKeepingFocus(element, [
            h("h2", {}, t("Security alerts")),
            table(t("Security alerts"), [t("Time"), t("Alert"), t("Action")], rows),
            ...hasMore
                ? [h("p.button-row", {}, outlinedButton(t("Show older alerts"), showMore))]
                : [],
        ]);
    }
    return { element, refresh };
}

export function containAccount({ user_id: id, name }, onDone) {
    confirmAction(
        t("Contain {name}?", { name }),
        t(
            "Do this if someone else may be using the account. {name} will be logged out everywhere, and the password, tokens and public links will stop working. No files are changed. You can release the account later.",
            { name },
        ),
        t("Contain account"),
        async () => {
            await api("POST", `admin/users/${id}/contain`, {});
            onDone();
            const advice = await api("GET", `admin/users/${id}/rewinds`).then(
                rewindAdvice,
                (
                    error,
                ) => [h("p", {}, `${t("Its changes can't be listed.")} ${errorMessage(error)}`)],
            );
            openDialog(t("{name} is contained", { name }), advice);
        },
    );
}

function rewindAdvice({ items }) {
    if (items.length === 0) return [h("p", {}, t("It has changed no files in the last 24 hours."))];
    return [
        h("p", {}, t("To undo its last 24 hours, the owner of each drive can run this command.")),
        ...items.map(({ owner, change_count: count, command }) =>
            copyField(`${owner}: ${plural(count, "{count} change", "{count} changes")}`, command)
        ),
    ];
}

export function provisioningSection() {
    const create = async () => {
        const { url, token } = await api("POST", "admin/scim-token", {});
        openDialog(t("SCIM token"), [
            h("p", {}, t("Enter these at your identity provider. The token is shown only once.")),
            copyField(t("SCIM URL"), url),
            copyField(t("Token"), token),
        ]);
    };
    const revoke = () => api("DELETE", "admin/scim-token");
    const action = (verb, title, question, text, run) =>
        outlinedButton(title, () => confirmAction(question, text, verb, run));
    return h(
        "section",
        {},
        h("h2", {}, t("Provisioning")),
        h("p.hint", {}, t("Let your identity provider manage users and groups with SCIM.")),
        h(
            "p.button-row",
            {},
            action(
                t("Generate"),
                t("Generate SCIM token"),
                t("Generate SCIM token?"),
                t("Any previous token will stop working. New users of single sign-on can then log in only after SCIM has created their accounts."),
                create,
            ),
            action(
                t("Revoke"),
                t("Revoke SCIM token"),
                t("Revoke SCIM token?"),
                t("Provisioning will stop. Users and groups will stay."),
                revoke,
            ),
        ),
    );
}

const credentialNames = {
    password: t("Password"),
    passkey: t("Passkey"),
    sso_identity: t("Single sign-on"),
    session: t("Session"),
    program: t("Access token"),
    access_key: t("S3 access key"),
    administrator: t("Admin token"),
};

// Shows every way into an account.
export async function openCredentials({ name, user_id: id }) {
    const row = (item) => {
        const notes = [
            item.created_at && t("Created {time}", { time: timeText(item.created_at) }),
            item.address && t("from {address}", { address: item.address }),
            item.is_blocked && t("blocked"),
        ];
        return h(
            "li",
            {},
            h(
                "div",
                {},
                h("p", {}, [credentialNames[item.kind], item.name].filter(Boolean).join(": ")),
                h("p.hint", {}, notes.filter(Boolean).join(", ")),
            ),
        );
    };
    try {
        const { items } = await api("GET", `admin/users/${id}/credentials`);
        openDialog(t("Ways to log in as {name}", { name }), [
            items.length > 0 ? h("ul.panel-list", {}, items.map(row)) : h("p", {}, t("None.")),
            h("p.hint", {}, t("Resetting the password or containing the account closes them.")),
        ]);
    } catch (error) {
        showError(t("Couldn't load the list."), error);
    }
}
