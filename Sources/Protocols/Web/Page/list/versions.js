// The version history in the details pane.
import { h, icon, iconButton } from "../base/dom.js";
import { confirmAction } from "../base/dialogs.js";
import { fullTimeText, sizeText, timeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { updateInListings } from "./folder-cache.js";
import { announce, showError, showToast } from "../base/toasts.js";
import { api, downloadURL } from "../api/client.js";
import { state } from "../base/state.js";

// `page` is the first page of the file's versions. `reload` shows the pane again after a change.
export function versionsSection(item, page, reload) {
    const list = h("ul.versions", {});
    let cursor = null;
    const older = h("button.command", {
        type: "button",
        onclick: async () => {
            older.disabled = true;
            try {
                const query = `cursor=${encodeURIComponent(cursor)}`;
                append(await api("GET", `files/${item.file_id}/versions?${query}`));
            } catch (error) {
                showError(t("Couldn't load older versions."), error);
            }
            older.disabled = false;
        },
    }, t("Show older versions"));
    const append = (next) => {
        list.append(...next.items.map((version) => versionRow(item, version, reload)));
        cursor = next.cursor;
        if (!cursor) older.remove();
    };
    const section = h("section", {}, h("h3", {}, t("Version history")), list, older);
    append(page);
    return section;
}

function versionRow(item, version, reload) {
    const path = `files/${item.file_id}/versions/${version.version_id}`;
    const time = fullTimeText(version.modified_at);
    const isCurrent = Number(version.version_id) >= item.version;
    const isOwner = item.permissions.includes("owner");
    const isInfected = version.scan === "infected";
    const restore = async () => {
        try {
            updateInListings(item.file_id, await api("POST", `${path}/restore`));
            reload();
            showToast(
                t("“{name}” restored to the version from {time}.", { name: item.name, time }),
            );
        } catch (error) {
            showError(t("Couldn't restore this version."), error);
        }
    };
    const toggleKept = async () => {
        try {
            await api("PATCH", path, { keep_forever: !version.keep_forever });
            reload();
            announce(version.keep_forever ? t("This version can expire.") : t("Kept forever."));
        } catch (error) {
            showError(t("Couldn't change this version."), error);
        }
    };
    const remove = () =>
        confirmAction(
            t("Delete version?"),
            t(
                "The version from {time} will be deleted forever. Only a rewind can undo this, for a limited time.",
                { time },
            ),
            t("Delete forever"),
            async () => {
                await api("DELETE", path);
                reload();
            },
        );
    const keepButton = iconButton(
        "pin",
        t("Keep version from {time} forever", { time }),
        toggleKept,
    );
    keepButton.setAttribute("aria-pressed", String(version.keep_forever));
    const notes = [
        sizeText(version.size),
        isCurrent && t("current version"),
        version.keep_forever && t("kept forever"),
        isInfected && t("virus found"),
    ];
    return h(
        "li",
        {},
        h(
            "div",
            {},
            h("p", { title: time }, timeText(version.modified_at)),
            h("p.hint", {}, notes.filter(Boolean).join(", ")),
        ),
        !isCurrent && !isInfected &&
            iconButton("undo", t("Restore version from {time}", { time }), restore),
        !isCurrent && isOwner &&
            iconButton("trash", t("Delete version from {time}", { time }), remove),
        !state.access && (isOwner || !version.keep_forever) && keepButton,
        !isInfected && h("a.icon-button", {
            href: downloadURL(item, version.version_id),
            download: item.name,
            title: t("Download this version"),
            "aria-label": t("Download version from {time}", { time }),
        }, icon("download")),
    );
}
