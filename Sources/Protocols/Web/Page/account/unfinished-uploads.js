// The section of the settings that lists unfinished uploads, which hold storage until they end.
import { h, replaceKeepingFocus } from "../base/dom.js";
import { sizeText, timeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";
import { state } from "../base/state.js";

export function unfinishedUploadsSection() {
    const list = h("ul.panel-list", {});
    const hint = h(
        "p.hint",
        {},
        t("These use your storage until they finish, expire or are cancelled."),
    );
    const section = h("section", {}, h("h2", {}, t("Unfinished uploads")), hint, list);
    const cancel = async (upload) => {
        try {
            await api("DELETE", `uploads/${upload.upload_id}`);
        } catch (error) {
            if (error.code !== "no_upload") showError(t("Couldn't cancel the upload."), error);
        }
        show();
    };
    const row = (upload) => {
        const name = upload.name ?? t("Unnamed file");
        const notes = [
            sizeText(upload.reserved),
            upload.user_name && upload.user_id !== state.user?.user_id &&
            t("by {name}", { name: upload.user_name }),
            t("expires {time}", { time: timeText(upload.expires_at) }),
        ];
        return h(
            "li",
            {},
            h("div", {}, h("p", {}, name), h("p.hint", {}, notes.filter(Boolean).join(", "))),
            h("button.command", {
                type: "button",
                "aria-label": t("Cancel the upload of {name}", { name }),
                onclick: () => cancel(upload),
            }, t("Cancel")),
        );
    };
    const show = async () => {
        try {
            const { items, has_more } = await api("GET", "uploads");
            const rows = items.map(row);
            if (has_more) rows.push(h("li.hint", {}, t("Cancel some of these to see the others.")));
            if (rows.length === 0) rows.push(h("li.hint", {}, t("No unfinished uploads.")));
            replaceKeepingFocus(list, rows, section.closest(".panel")?.parentElement);
        } catch (error) {
            showError(t("Couldn't load your unfinished uploads."), error);
        }
    };
    show();
    return section;
}
