// The details pane shows the selected item's properties, sharing, versions, comments and activity.
import { accessText } from "../sharing/access.js";
import { h, icon, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { errorMessage } from "../api/request.js";
import { defineCommands, run } from "../base/commands.js";
import { countText, fullTimeText, kindOf, sizeText, timeText } from "../base/format.js";
import { isSymbolicLink } from "./rows.js";
import { tagsSection } from "./tags.js";
import { versionsSection } from "./versions.js";
import { announce, showError } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { api } from "../api/client.js";
import { loadPreference, savePreference, state, update, watch } from "../base/state.js";

const waitMilliseconds = 120; // avoids requests while the cursor moves quickly
export const detailsPane = h("aside.details", { "aria-label": "Details", hidden: true });
const typeNames = {
    folder: "Folder",
    image: "Image",
    video: "Video",
    audio: "Audio",
    text: "Document",
    sheet: "Spreadsheet",
    code: "Code",
    archive: "Archive",
    file: "File",
};
// The verb for each type of activity. The affected item's name follows it on the screen.
const activityNames = {
    create: "created",
    move: "moved",
    update: "uploaded a new version of",
    metadata: "edited the details of",
    delete: "permanently deleted",
    restore: "restored",
    share: "changed sharing for",
    comment: "commented on",
};

let shownID = null;
let detailsTimer = 0;

export function setUpDetails() {
    update({ isShowingDetails: loadPreference("details", false) && innerWidth >= 1000 });
    defineCommands({
        details: {
            title: "Details",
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
        shownID = null;
        const byteCount = items.reduce((sum, item) => sum + (item.size ?? 0), 0);
        return fill(countText(items.length, "item"), null, [
            h("p.hint", {}, byteCount ? `${sizeText(byteCount)} in files` : ""),
        ]);
    }
    const id = items[0]?.file_id ?? (state.place.kind === "folder" ? state.place.id : null);
    if (!id) {
        shownID = null;
        return fill("Details", null, [
            h("p.hint", {}, "Select an item to see its details."),
        ]);
    }
    if (id === shownID && !forceReload) return;
    shownID = id;
    clearTimeout(detailsTimer);
    detailsTimer = setTimeout(() => loadDetails(id), waitMilliseconds);
}

function fill(title, item, parts) {
    const head = h(
        "header",
        {},
        item && icon(kindOf(item)),
        h("h2", {}, title),
        iconButton("close", "Close details", () => run("details")),
    );
    replaceKeepingFocus(detailsPane, [head, h("div.details-body", {}, parts)]);
}

async function loadDetails(id) {
    const isStale = () => shownID !== id || detailsPane.hidden;
    const optional = (route, path) => (hasRoute(route) ? api("GET", path).catch(() => null) : null);
    try {
        const item = await api("GET", `files/${id}`);
        const [versions, access, activity, comments] = await Promise.all([
            item.type === "file" && item.permissions.includes("write")
                ? api("GET", `files/${id}/versions`)
                : null,
            optional("GET shares", `shares?resource_id=${item.file_id}`),
            optional("GET files/{}/activity", `files/${id}/activity`),
            optional("GET files/{}/comments", `files/${id}/comments?limit=200`),
        ]);
        if (isStale()) return;
        fill(item.parent_folder_id === null ? "Files" : item.name, item, [
            access && accessSection(access),
            propertiesSection(item),
            descriptionSection(item),
            tagsSection(item),
            versions && versionsSection(item, versions, () => showDetails(true)),
            comments && commentsSection(item, comments.items),
            activity?.items.length > 0 && activitySection(item, activity.items),
        ]);
    } catch (error) {
        if (!isStale()) fill("Details", null, [h("p.hint", {}, errorMessage(error))]);
    }
}

function accessSection(access) {
    return h(
        "section",
        {},
        h(
            "p.access",
            {},
            icon(access.items.length > 0 ? "people" : "lock"),
            accessText(access, state.user?.display_name),
        ),
        h(
            "button.command.outlined",
            { type: "button", onclick: () => run("share") },
            icon("people"),
            "Share",
        ),
    );
}

function searchText({ state, reason = "" }) {
    return `${state === "searchable" ? "By name and content." : "By name only."} ${reason}`;
}

const scanTexts = {
    pending: "Not scanned yet",
    clean: "No virus found",
    infected: "Virus found. The file is blocked.",
    not_scanned: "Not scanned",
};

function propertiesSection(item) {
    const isOwn = item.modified_by === state.user?.user_id;
    const properties = {
        Type: (isSymbolicLink(item) ? "Symbolic link" : typeNames[kindOf(item)]) +
            (item.type === "file" && item.mime_type ? ` (${item.mime_type})` : ""),
        Size: item.type === "file" ? `${sizeText(item.size)}` : countText(item.child_count, "item"),
        Modified: `${fullTimeText(item.modified_at)}${isOwn ? " by you" : ""}`,
        Created: fullTimeText(item.created_at),
        ...(item.text && item.scan !== "infected" && { Search: searchText(item.text) }),
        ...(item.scan && { Scan: scanTexts[item.scan] }),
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
        "aria-label": "Description",
        placeholder: "Add a description",
        rows: 2,
        value: item.description ?? "",
        readonly: !item.permissions.includes("write"),
        onchange: async () => {
            try {
                await api("PATCH", `files/${item.file_id}`, { description: input.value });
            } catch (error) {
                showError("Couldn't save the description.", error);
            }
        },
    });
    return h("section", {}, input);
}

function commentsSection(item, comments) {
    const input = h("textarea", {
        "aria-label": "Comment",
        placeholder: "Add a comment",
        rows: 2,
    });
    const send = async (event) => {
        event.preventDefault();
        if (!input.value.trim()) return;
        try {
            await api("POST", `files/${item.file_id}/comments`, { text: input.value.trim() });
            showDetails(true);
            announce("Comment added.");
        } catch (error) {
            showError("Couldn't add the comment.", error);
        }
    };
    return h(
        "section",
        {},
        h("h3", {}, "Comments"),
        h(
            "ul.comments",
            {},
            comments.map((comment) =>
                h(
                    "li",
                    {},
                    h(
                        "p.hint",
                        {},
                        h("strong", {}, comment.user_name),
                        ` ${timeText(comment.created_at)}`,
                    ),
                    h("p.comment", {}, comment.text),
                )
            ),
        ),
        h(
            "form",
            { onsubmit: send },
            input,
            h("button.command.outlined", { type: "submit" }, "Comment"),
        ),
    );
}

function activitySection(item, entries) {
    return h(
        "section",
        {},
        h("h3", {}, "Activity"),
        h(
            "ul.comments",
            {},
            entries.map((entry) =>
                h(
                    "li.hint",
                    {},
                    `${entry.user_id === state.user?.user_id ? "You" : entry.user_name} ${
                        entry.is_trashed ? "trashed" : activityNames[entry.type] ?? "changed"
                    } ${entry.file_id === item.file_id ? "this item" : `“${entry.name}”`}, ${
                        timeText(entry.timestamp)
                    }`,
                )
            ),
        ),
    );
}
