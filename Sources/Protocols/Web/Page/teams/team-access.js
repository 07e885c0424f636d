// Everybody who can reach anything in a team drive, for its managers.
import { errorMessage } from "../api/request.js";
import { openDialog } from "../base/dialogs.js";
import { h, replaceKeepingFocus } from "../base/dom.js";
import { t } from "../base/messages.js";
import { nameOfShare, permissionPhrases } from "../sharing/access.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

const endedPhrases = {
    read: (who) => t("{who} could view", { who }),
    comment: (who) => t("{who} could comment", { who }),
    write: (who) => t("{who} could edit", { who }),
    owner: (who) => t("{who} could manage", { who }),
    upload: (who) => t("{who} could upload only", { who }),
};

async function allShares(name) {
    const rows = [];
    let cursor = "";
    do {
        const query = cursor && `&cursor=${encodeURIComponent(cursor)}`;
        const page = await api("GET", `teams/${name}/shares?limit=500${query}`);
        rows.push(...page.items.flatMap((item) => item.shares.map((share) => ({ item, share }))));
        cursor = page.cursor;
    } while (cursor);
    // Ended shares need a decision, so they come first. The members are on the last page.
    return rows.reverse().sort((a, b) => Number(!a.share.is_ended) - Number(!b.share.is_ended));
}

export function openTeamAccess({ name, display_name: title, root_folder_id }) {
    const list = h("ul.panel-list", {}, h("li.hint", {}, t("Loading…")));

    function row({ item, share }) {
        const who = share.kind === "link" ? t("Anyone with the link") : nameOfShare(share);
        const place = item.file_id === root_folder_id
            ? t("the whole drive")
            : t("“{name}”", { name: item.name });
        const phrase = share.is_ended && endedPhrases[share.permission] ||
            permissionPhrases[share.permission];
        const button = (title, method, body) =>
            h("button.command", {
                type: "button",
                "aria-label": `${title}: ${who}, ${place}`,
                onclick: () =>
                    api(method, `shares/${share.share_id}`, body).then(load, (error) =>
                        showError(t("Couldn't save the change."), error)),
            }, title);
        const notes = [
            share.is_ended
                ? t("Ended, because {name} can no longer share it", { name: share.granted_by })
                : t("Shared by {name}", { name: share.granted_by }),
            share.members?.join(", "),
        ];
        return h(
            "li",
            {},
            h(
                "div",
                {},
                h(
                    "p",
                    {},
                    `${phrase(who)}: ${place}`,
                ),
                h("p.hint", {}, notes.filter(Boolean).join(" · ")),
            ),
            Boolean(share.is_ended) && button(t("Restore"), "PATCH", { adopt: true }),
            button(t("Remove"), "DELETE"),
        );
    }

    async function load() {
        try {
            replaceKeepingFocus(list, (await allShares(name)).map(row));
        } catch (error) {
            list.replaceChildren(h("li", { role: "alert" }, errorMessage(error)));
        }
    }

    openDialog(t("Who has access to “{title}”", { title }), [list]);
    load();
}
