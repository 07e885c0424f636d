// The buttons with which an administrator destroys an account's data before it would expire.
import { confirmAction } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { api } from "../api/client.js";
import { showToast } from "../base/toasts.js";

export function erasureButtons({ name, user_id: id }, finish) {
    function button(title, route, consequence, outcome) {
        const send = async () => {
            await api("POST", `admin/users/${id}/${route}`);
            finish();
            showToast(outcome);
        };
        const onclick = () =>
            confirmAction(
                `${title} of ${name}?`,
                `${consequence} This can't be undone.`,
                title,
                send,
            );
        return h("button.command.outlined", { type: "button", onclick }, `${title}…`);
    }
    return h(
        "p.button-row",
        {},
        button(
            "Purge deleted data",
            "purge",
            "A rewind will no longer bring back permanently deleted files and versions.",
            "The deleted data is being purged.",
        ),
        button(
            "Erase account",
            "erase",
            "The account, its files, its name and its IP addresses will be removed. " +
                "Its files and comments in other drives stay. Backups keep its data until they expire.",
            "The account is being erased.",
        ),
    );
}
