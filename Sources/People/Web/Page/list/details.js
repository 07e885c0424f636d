// The pane beside the list: what is known about the selected file, who sees it, and what it was.
import { accessText } from "../sharing/access.js";
import { h, icon, iconButton, refill } from "../base/dom.js";
import { problemText } from "../api/request.js";
import { defineCommands, run } from "../base/commands.js";
import { countText, fullTimeText, kindOf, sizeText, timeText } from "../base/format.js";
import { changeEverywhere } from "./folder-cache.js";
import { announce, notify, notifyProblem } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { ask, downloadAddress } from "../api/client.js";
import { remember, remembered, state, update, watch } from "../base/state.js";

const waitMilliseconds = 120; // while the cursor runs through the list, nothing is asked
export const detailsPane = h("aside.details", { "aria-label": "Details", hidden: true });
const kindNames = {
    folder: "Folder",
    image: "Image",
    video: "Video",
    audio: "Audio",
    text: "Document",
    sheet: "Table",
    code: "Code",
    archive: "Archive",
    file: "File",
};
// Behind each stands what was changed: it, or something in it.
const activityNames = {
    created: "made",
    moved: "moved",
    content: "saved a new version of",
    details: "changed details of",
    trashed: "deleted",
    restored: "restored",
    deleted: "deleted for good",
    access: "changed who sees",
    commented: "wrote a comment on",
};

let shownID = null;
let detailsTimer = 0;

export function setUpDetails() {
    update({ isShowingDetails: remembered("details", false) && innerWidth >= 1000 });
    defineCommands({
        details: {
            title: "Details",
            icon: "info",
            keys: ["Alt+Enter"],
            isPossible: () => Boolean(state.listing) && !state.guest,
            run: () => {
                const hadFocus = detailsPane.contains(document.activeElement);
                update({ isShowingDetails: !state.isShowingDetails });
                if (hadFocus) document.querySelector(".grid").focus();
                remember("details", state.isShowingDetails);
            },
        },
    });
    watch(["isShowingDetails"], () => showDetails(true));
}

// After the selection or the place has changed.
export function showDetails(isAnew = false) {
    detailsPane.hidden = !state.isShowingDetails || !state.listing;
    if (detailsPane.hidden) return;
    const items = state.selection.list;
    if (items.length > 1) {
        shownID = null;
        const byteCount = items.reduce((sum, item) => sum + (item.size ?? 0), 0);
        return fill(countText(items.length, "item"), null, [
            h("p.details-hint", {}, byteCount ? `${sizeText(byteCount)} in files` : ""),
        ]);
    }
    const id = items[0]?.file_id ?? (state.place.kind === "folder" ? state.place.id : null);
    if (!id) {
        shownID = null;
        return fill("Details", null, [
            h("p.details-hint", {}, "Select a file to see more about it."),
        ]);
    }
    if (id === shownID && !isAnew) return;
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
        iconButton("close", "Close the details", () => run("details")),
    );
    refill(detailsPane, [head, h("div.details-body", {}, parts)]);
}

async function loadDetails(id) {
    const isStale = () => shownID !== id || detailsPane.hidden;
    const optional = (route, path) => (hasRoute(route) ? ask("GET", path).catch(() => null) : null);
    try {
        const item = await ask("GET", `files/${id}`);
        const [versions, access, activity, comments] = await Promise.all([
            item.type === "file" ? ask("GET", `files/${id}/versions`) : null,
            optional("GET shares", `shares?resource_id=${item.file_id}`),
            optional("GET files/{}/activity", `files/${id}/activity`),
            optional("GET files/{}/comments", `files/${id}/comments`),
        ]);
        if (isStale()) return;
        fill(item.parent_folder_id === null ? "Files" : item.name, item, [
            access && accessPart(access),
            factsPart(item),
            descriptionPart(item),
            versions && versionsPart(item, versions.versions),
            comments && commentsPart(item, comments.items),
            activity?.items.length > 0 && activityPart(item, activity.items),
        ]);
    } catch (problem) {
        if (!isStale()) fill("Details", null, [h("p.details-hint", {}, problemText(problem))]);
    }
}

function accessPart(access) {
    return h(
        "section",
        {},
        h(
            "p.access",
            {},
            icon(access.items.length > 0 ? "people" : "lock"),
            accessText(access, state.person?.display_name),
        ),
        h(
            "button.command.framed",
            { type: "button", onclick: () => run("share") },
            icon("people"),
            "Share",
        ),
    );
}

function factsPart(item) {
    const isOwn = item.modified_by === state.person?.user_id;
    const facts = {
        Kind: kindNames[kindOf(item)] +
            (item.type === "file" && item.mime_type ? ` (${item.mime_type})` : ""),
        Size: item.type === "file" ? `${sizeText(item.size)}` : countText(item.child_count, "item"),
        Changed: `${fullTimeText(item.modified_at)}${isOwn ? " by you" : ""}`,
        Made: fullTimeText(item.created_at),
    };
    return h(
        "dl.facts",
        {},
        Object.entries(facts).map(([name, value]) =>
            h("div", {}, h("dt", {}, name), h("dd", {}, value))
        ),
    );
}

function descriptionPart(item) {
    const input = h("textarea", {
        "aria-label": "Description",
        placeholder: "Add a description",
        rows: 2,
        value: item.description ?? "",
        readonly: !["owner", "editor"].includes(item.permissions),
        onchange: async () => {
            try {
                await ask("PATCH", `files/${item.file_id}`, { description: input.value });
            } catch (problem) {
                notifyProblem("The description could not be saved.", problem);
            }
        },
    });
    return h("section", {}, input);
}

function versionsPart(item, versions) {
    const restore = async (version) => {
        try {
            const restored = await ask(
                "POST",
                `files/${item.file_id}/versions/${version.version_id}/restore`,
            );
            changeEverywhere(item.file_id, restored);
            showDetails(true);
            notify(`“${item.name}” is again as on ${fullTimeText(version.modified_at)}.`);
        } catch (problem) {
            notifyProblem("This version could not be restored.", problem);
        }
    };
    return h(
        "section",
        {},
        h("h3", {}, "Versions"),
        h(
            "ul.versions",
            {},
            versions.map((version, place) =>
                h(
                    "li",
                    {},
                    h(
                        "span",
                        { title: fullTimeText(version.modified_at) },
                        timeText(version.modified_at),
                    ),
                    h(
                        "span.details-hint",
                        {},
                        place === 0 ? `${sizeText(version.size)}, now` : sizeText(version.size),
                    ),
                    place > 0 && iconButton(
                        "undo",
                        `Restore the version of ${fullTimeText(version.modified_at)}`,
                        () => restore(version),
                    ),
                    h("a.icon-button", {
                        href: downloadAddress(item, version.version_id),
                        download: item.name,
                        title: "Download this version",
                        "aria-label": `Download the version of ${
                            fullTimeText(version.modified_at)
                        }`,
                    }, icon("download")),
                )
            ),
        ),
    );
}

function commentsPart(item, comments) {
    const input = h("textarea", {
        "aria-label": "Comment",
        placeholder: "Write a comment",
        rows: 2,
    });
    const send = async (event) => {
        event.preventDefault();
        if (!input.value.trim()) return;
        try {
            await ask("POST", `files/${item.file_id}/comments`, { text: input.value.trim() });
            showDetails(true);
            announce("The comment is sent.");
        } catch (problem) {
            notifyProblem("The comment could not be sent.", problem);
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
                        "p.details-hint",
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
            h("button.command.framed", { type: "submit" }, "Send"),
        ),
    );
}

function activityPart(item, entries) {
    return h(
        "section",
        {},
        h("h3", {}, "Activity"),
        h(
            "ul.comments",
            {},
            entries.map((entry) =>
                h(
                    "li.details-hint",
                    {},
                    `${entry.user_id === state.person?.user_id ? "You" : entry.user_name} ${
                        activityNames[entry.type] ?? "changed"
                    } ${entry.file_id === item.file_id ? "it" : `“${entry.name}”`}, ${
                        timeText(entry.time)
                    }`,
                )
            ),
        ),
    );
}
