// The details pane shows the selected item's properties, sharing, versions, comments and activity.
import { accessText } from "../sharing/access.js";
import { h, icon, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { errorMessage } from "../api/request.js";
import { defineCommands, itemButton, run } from "../base/commands.js";
import { fullTimeText, kindOf, sizeText, timeText, typeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { isSymbolicLink } from "./rows.js";
import { tagsSection } from "./tags.js";
import { versionsSection } from "./versions.js";
import { showError } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { api } from "../api/client.js";
import { loadPreference, savePreference, state, update, watch } from "../base/state.js";
import { commentsSection } from "./comments.js";
import { isRoot, isTeamRoot, useTeamTitle } from "./folder-cache.js";

const waitMilliseconds = 120; // avoids requests while the cursor moves quickly
export const detailsPane = h("aside.details", { "aria-label": t("Details"), hidden: true });
// The verb for each type of activity. The affected item's name follows it on the screen.
function activityText(type, values) {
    switch (type) {
        case "create":
            return t("{user} created {item}", values);
        case "move":
            return t("{user} moved {item}", values);
        case "update":
            return t("{user} uploaded a new version of {item}", values);
        case "metadata":
            return t("{user} edited the details of {item}", values);
        case "trash":
            return t("{user} trashed {item}", values);
        case "delete":
            return t("{user} permanently deleted {item}", values);
        case "restore":
            return t("{user} restored {item}", values);
        case "share":
            return t("{user} changed sharing for {item}", values);
        case "comment":
            return t("{user} commented on {item}", values);
        default:
            return t("{user} changed {item}", values);
    }
}

let shownID = null;
let detailsTimer = 0;

export function setUpDetails() {
    update({ isShowingDetails: loadPreference("details", false) && innerWidth >= 1000 });
    defineCommands({
        details: {
            title: t("Details"),
            icon: "info",
            keys: ["Alt+Enter"],
            isEnabled: () => Boolean(state.listing) && !state.guest,
            run: () => {
                const hadFocus = detailsPane.contains(document.activeElement);
                update({ isShowingDetails: !state.isShowingDetails });
                if (hadFocus) document.querySelector(".grid").focus();
                savePreference("details", state.isShowingDetails);
            },
        },
    });
    watch(["isShowingDetails"], () => showDetails(true));
}

// Call this after the selection or the location has changed.
export function showDetails(forceReload = false) {
    detailsPane.hidden = !state.isShowingDetails || !state.listing;
    if (detailsPane.hidden) return;
    const items = state.selection.list;
    if (items.length > 1) {
        const byteCount = items.reduce((sum, item) => sum + (item.size ?? 0), 0);
        const size = byteCount ? t("{size} in files", { size: sizeText(byteCount) }) : "";
        return showHint(plural(items.length, "{count} item", "{count} items"), size);
    }
    const id = items[0]?.file_id ?? (state.place.kind === "folder" ? state.place.id : null);
    if (!id) return showHint(t("Details"), t("Select an item to see its details."));
    if (id === shownID && !forceReload) return;
    shownID = id;
    clearTimeout(detailsTimer);
    detailsTimer = setTimeout(() => loadDetails(id), waitMilliseconds);
}

function showHint(title, text) {
    shownID = null;
    const hint = h("p.hint", {}, text);
    replaceKeepingFocus(detailsPane, paneContent(title, null, () => run("details"), [hint]));
}

function paneContent(title, item, close, parts) {
    const head = h(
        "header",
        {},
        item && icon(kindOf(item)),
        h("h2", {}, title),
        iconButton("close", t("Close details"), close),
    );
    return [head, h("div.details-body", {}, parts)];
}

async function loadDetails(id) {
    const content = await detailsOf(id, () => showDetails(true), () => run("details"));
    if (shownID === id && !detailsPane.hidden) replaceKeepingFocus(detailsPane, content);
}

// Returns the content of a details pane. `reload` is called after a change.
export async function detailsOf(id, reload, close) {
    const optional = (route, path) => (hasRoute(route) ? api("GET", path).catch(() => null) : null);
    try {
        const item = await api("GET", `files/${id}`);
        useTeamTitle(item);
        const [versions, access, activity, comments] = await Promise.all([
            item.type === "file" && item.permissions.includes("write")
                ? api("GET", `files/${id}/versions`)
                : null,
            optional("GET shares", `shares?resource_id=${item.file_id}`),
            optional("GET files/{}/activity", `files/${id}/activity`),
            commentsSection(item).catch(() => null),
        ]);
        return paneContent(isRoot(item.file_id) ? t("Files") : item.name, item, close, [
            access && accessSection(item, access),
            propertiesSection(item),
            descriptionSection(item),
            tagsSection(item),
            comments,
            versions && versionsSection(item, versions, reload),
            activity?.items.length > 0 && activitySection(item, activity.items),
        ]);
    } catch (error) {
        return paneContent(t("Details"), null, close, [h("p.hint", {}, errorMessage(error))]);
    }
}

function accessSection(item, access) {
    return h(
        "section",
        {},
        h(
            "p.access",
            {},
            icon(access.items.length > 0 ? "people" : "lock"),
            accessText(access, state.user?.display_name),
        ),
        itemButton("share", { ...item, is_team: isTeamRoot(item) }, "button.command.outlined"),
    );
}

function searchText({ state, reason = "" }) {
    return `${state === "searchable" ? t("By name and content.") : t("By name only.")} ${reason}`;
}

const scanTexts = {
    pending: t("Not scanned yet"),
    clean: t("No virus found"),
    infected: t("Virus found. The file is blocked."),
    not_scanned: t("Not scanned"),
};

function propertiesSection(item) {
    const [time, name] = [fullTimeText(item.modified_at), item.modified_by_name];
    const isByUser = item.modified_by === state.user?.user_id;
    const properties = {
        [t("Type")]: isSymbolicLink(item) ? t("Symbolic link") : typeText(item),
        [t("Size")]: item.type === "file"
            ? `${sizeText(item.size)}`
            : plural(item.child_count, "{count} item", "{count} items"),
        [t("Modified")]: isByUser
            ? t("{time} by you", { time })
            : name
            ? t("{time} by {name}", { time, name })
            : time,
        [t("Created")]: fullTimeText(item.created_at),
        ...(item.text && item.scan !== "infected" && { [t("Search")]: searchText(item.text) }),
        ...(item.scan && { [t("Scan")]: scanTexts[item.scan] }),
    };
    return h(
        "dl.properties",
        {},
        Object.entries(properties).map(([name, value]) =>
            h("div", {}, h("dt", {}, name), h("dd", {}, value))
        ),
    );
}

function descriptionSection(item) {
    const input = h("textarea", {
        "aria-label": t("Description"),
        placeholder: t("Add a description"),
        rows: 2,
        value: item.description ?? "",
        readonly: !item.permissions.includes("write"),
        onchange: async () => {
            try {
                await api("PATCH", `files/${item.file_id}`, { description: input.value });
            } catch (error) {
                showError(t("Couldn't save the description."), error);
            }
        },
    });
    return h("section", {}, input);
}

function activitySection(item, entries) {
    return h(
        "section",
        {},
        h("h3", {}, t("Activity")),
        h(
            "ul.comments",
            {},
            entries.map((entry) =>
                h(
                    "li.hint",
                    {},
                    activityText(entry.is_trashed ? "trash" : entry.type, {
                        user: entry.user_id === state.user?.user_id ? t("You") : entry.user_name,
                        item: entry.file_id === item.file_id
                            ? t("this item")
                            : t("“{name}”", { name: entry.name }),
                    }),
                    `, ${timeText(entry.timestamp)}`,
                )
            ),
        ),
    );
}
