// The buttons with which an administrator deletes an account, or its data before it would expire.
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";
import { showToast } from "../base/toasts.js";

function convertToTeam(name, id, finish) {
    openDialog(t("Delete the account of {name}?", { name }), (close) => [
        h("p", {}, t("Its drive becomes a team drive, with all files. This can't be undone.")),
        form(
            [
                field(t("Name of the new team"), { name: "team", value: `${name}-archive` }),
                field(t("Username of its manager"), { name: "manager" }),
            ],
            t("Delete account"),
            async (values) => {
                await api("POST", `admin/users/${id}/to-team`, values);
                close();
                finish();
            },
            close,
        ),
    ]);
}

export function erasureButtons({ name, user_id: id }, finish) {
    function button(title, question, route, consequence, outcome) {
        const send = async () => {
            await api("POST", `admin/users/${id}/${route}`);
            finish();
            showToast(outcome);
        };
        const onclick = () =>
            confirmAction(
                question,
                `${consequence} ${t("This can't be undone.")}`,
                title,
                send,
            );
        return h("button.command.outlined", { type: "button", onclick }, `${title}…`);
    }
    return h(
        "p.button-row",
        {},
        h(
            "button.command.outlined",
            { type: "button", onclick: () => convertToTeam(name, id, finish) },
            t("Delete account, keep files…"),
        ),
        button(
            t("Purge deleted data"),
            t("Purge deleted data of {name}?", { name }),
            "purge",
            t("A rewind will no longer bring back permanently deleted files and versions."),
            t("The deleted data is being purged."),
        ),
        button(
            t("Erase account"),
            t("Erase account of {name}?", { name }),
            "erase",
            t(
                "The account, its files, its name and its IP addresses will be removed. " +
                    "Its files and comments in other drives stay. Backups keep its data until they expire.",
            ),
            t("The account is being erased."),
        ),
    );
}
