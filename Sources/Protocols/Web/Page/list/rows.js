// Renders an item as a list row, a tile or a timeline photo.
import { accessText } from "../sharing/access.js";
import { h, icon } from "../base/dom.js";
import { dayText, extensionOf, fullTimeText } from "../base/format.js";
import { kindOf, sizeText, timeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { state } from "../base/state.js";
import { snippetParts } from "./search-hits.js";
import { queueThumbnail } from "../photos/thumbnails.js";
import { downloadURL, thumbnailURL } from "../api/client.js";

// If the server can't create a thumbnail, a tile shows the original image up to this size.
const previewByteCountMax = 4_000_000;

// Long names are truncated in the middle, because names often differ at the end.
function nameLabel(name) {
    if (name.length < 20) return h("span.label", {}, h("span", {}, name));
    const end = name.length - name.slice(-9).trimStart().length;
    return h(
        "span.label",
        { title: name },
        h("span", {}, name.slice(0, end)),
        h("span.tail", {}, name.slice(end)),
    );
}

// The command line stores a symbolic link as a file whose content is the link's target.
export function isSymbolicLink(item) {
    return item.mime_type === "inode/symlink";
}

function indicators(item) {
    return [
        isSymbolicLink(item) &&
        h(
            "span.indicator",
            { title: t("Symbolic link") },
            icon("shortcut"),
            h("span.visually-hidden", {}, t("symbolic link")),
        ),
        item.type === "folder" && h("span.visually-hidden", {}, t("folder")),
        item.scan === "infected" &&
        h(
            "span.indicator",
            { title: t("Virus found") },
            icon("warning"),
            h("span.visually-hidden", {}, t("virus found")),
        ),
        item.starred &&
        h(
            "span.indicator",
            { title: t("Starred") },
            icon("star"),
            h("span.visually-hidden", {}, t("starred")),
        ),
        item.is_shared &&
        h(
            "span.indicator",
            { title: t("Shared") },
            icon("people"),
            h("span.visually-hidden", {}, t("shared")),
        ),
    ];
}

function moreButton() {
    return h("button.icon-button.more-button", {
        type: "button",
        tabindex: "-1",
        "aria-label": t("More actions"),
    }, icon("more"));
}

function sizeCell(item) {
    if (item.type === "file") return item.size === undefined ? "–" : sizeText(item.size);
    if (item.child_count === undefined) return "";
    return item.child_count === 0
        ? t("Empty")
        : plural(item.child_count, "{count} item", "{count} items");
}

// Rows and tiles share these attributes. The grid finds items by `data-index`, and `data-drop`
// makes a folder a drop target.
function rowAttributes(item, index, isSelected) {
    return {
        id: `item-${index}`,
        "data-index": index,
        "aria-selected": isSelected,
        draggable: "true",
        "data-drop": item.type === "folder" ? item.file_id : null,
    };
}

// Returns who an item is shared with or by, or the folder of a search result.
function subtitle(item) {
    if (item.shares) {
        const text = accessText({ items: item.shares });
        return h("span.path.shared-with", { title: text }, text);
    }
    if (item.isInOwnersTrash) {
        return h("span.path", {}, t("Owned by {name}", { name: item.owner_name }));
    }
    if (item.is_team) return h("span.path", {}, t("Team drive"));
    if (item.shared_by) {
        return h("span.path.shared-with", {}, t("Shared by {name}", { name: item.shared_by }));
    }
    if (!item.path || !state.user) return null;
    const folders = item.path.split("/").slice(1, -1);
    if (item.owner_id === state.user?.user_id) {
        return h("span.path", {}, folders.join(" / ") || t("Files"));
    }
    return h(
        "span.path",
        {},
        [t("Shared by {name}", { name: item.owner_name }), ...folders].join(" / "),
    );
}

// Returns the passage of a search result that contains the searched words.
function snippet(item) {
    return h(
        "span.snippet",
        {},
        item.page && h("span.snippet-page", {}, t("Page {number}", { number: item.page }), " "),
        snippetParts(item).map((text, index) => index % 2 ? h("mark", {}, text) : text),
    );
}

export function listRow(item, index, isSelected, time) {
    const attributes = { role: "row", "aria-rowindex": index + 2 };
    if (!item) {
        return h(
            "div.row.missing",
            { ...attributes, id: `item-${index}` },
            h("div", { role: "gridcell" }, "…"),
        );
    }
    return h(
        "div.row",
        { ...attributes, ...rowAttributes(item, index, isSelected) },
        h(
            "div.name",
            { role: "gridcell" },
            h("span.select-box", {}, icon(kindOf(item)), smallThumbnail(item)),
            nameLabel(item.name),
            indicators(item),
            subtitle(item),
            item.snippet && snippet(item),
        ),
        h("div.time", { role: "gridcell" }, item[time] ? timeText(item[time]) : ""),
        h("div.modifier", { role: "gridcell" }, item.modified_by_name),
        h("div.size", { role: "gridcell" }, sizeCell(item)),
        h("div.row-end", { role: "gridcell" }, moreButton()),
    );
}

// A list shows only the thumbnails that the server has made already.
function smallThumbnail(item) {
    if (!item.blur_hash || kindOf(item) !== "image") return null;
    const image = h("img", { alt: "", draggable: "false", onerror: () => image.remove() });
    queueThumbnail(image, thumbnailURL(item));
    return image;
}

function thumbnail(item) {
    const kind = kindOf(item);
    if (!["image", "video", "pdf"].includes(kind)) return fileIcon(item);
    if (item.blur_hash) import("../photos/placeholder.js").catch(() => {});
    const placeholder = item.blur_hash
        ? h("cairn-blur", { hash: item.blur_hash, "aria-hidden": true })
        : fileIcon(item);
    if (!item.blur_hash) placeholder.classList.add("delayed"); // appears only if the thumbnail is slow
    const image = h(kind === "pdf" ? "img.document" : "img", {
        alt: "",
        decoding: "async",
        draggable: "false",
        onload: () => placeholder.remove(),
        onerror: () => {
            const original = downloadURL(item);
            const isLast = kind !== "image" || item.size > previewByteCountMax ||
                image.getAttribute("src") === original;
            if (!isLast) return queueThumbnail(image, original);
            image.remove();
            placeholder.classList.remove("delayed");
        },
    });
    queueThumbnail(image, thumbnailURL(item));
    return [placeholder, image];
}

function fileIcon(item) {
    const kind = kindOf(item);
    const extension = item.type === "file" ? extensionOf(item.name).slice(0, 5) : "";
    return h(
        "span.file-icon",
        { "aria-hidden": true },
        icon(kind),
        extension && h("span.extension", {}, extension),
    );
}

// Renders the heading of a month in the timeline.
export function heading(title, line) {
    return h(
        "div.month",
        { role: "row", "aria-rowindex": line + 2 },
        h("div", { role: "rowheader" }, title),
    );
}

// Renders a photo in the timeline. The first photo of each day has a date label.
export function photo(item, index, isSelected, previous) {
    const isFirst = previous?.photo_at.slice(0, 10) !== item.photo_at.slice(0, 10);
    return h(
        "div.photo",
        {
            role: "gridcell",
            ...rowAttributes(item, index, isSelected),
            title: `${item.name}\n${fullTimeText(item.photo_at)}`,
        },
        h("div.thumbnail", {}, thumbnail(item)),
        h("span.select-box"),
        h("div.caption", {}, nameLabel(item.name), indicators(item), moreButton()),
        isFirst && h("span.day", {}, dayText(item.photo_at)),
        kindOf(item) === "video" && h("span.indicator.play", {}, icon("play")),
    );
}

export function tile(item, index, isSelected) {
    if (!item) return h("div.tile.missing", { role: "gridcell", id: `item-${index}` }, "…");
    return h(
        "div.tile",
        { role: "gridcell", ...rowAttributes(item, index, isSelected) },
        h("div.thumbnail", {}, thumbnail(item)),
        h("span.select-box"),
        h("div.caption", {}, nameLabel(item.name), indicators(item), moreButton()),
    );
}
