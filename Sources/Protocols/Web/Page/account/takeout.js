// The section of the settings that downloads all of the user's data.
import { h, icon } from "../base/dom.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";
import { showError, showToast } from "../base/toasts.js";

// The server refuses an archive of more items.
const itemCountMax = 20_000;

export function takeoutSection() {
    async function onclick() {
        try {
            if ((await api("GET", "me")).file_count > itemCountMax) {
                const text = t(
                    "You have too many files for one archive. Run “cairn account export FOLDER”.",
                );
                return showToast(text, null, true);
            }
            h("a", { href: "/api/v1/takeout", download: "takeout.zip" }).click();
        } catch (error) {
            showError(t("Couldn't start the download."), error);
        }
    }

    return h(
        "section",
        {},
        h("h2", {}, t("Export your data")),
        h("p.hint", {}, t("A ZIP file with your files, trash, old versions, shares and comments.")),
        h(
            "button.command.outlined",
            { type: "button", onclick },
            icon("download"),
            t("Download your data"),
        ),
    );
}
