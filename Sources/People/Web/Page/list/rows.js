// What an item looks like: as a row of a list, and as a tile.
import { accessText } from "../sharing/access.js";
import { h, icon } from "../base/dom.js";
import { countText, dayText, extensionOf, fullTimeText, isSameDay } from "../base/format.js";
import { kindOf, sizeText, timeText } from "../base/format.js";
import { showInTurn } from "../photos/thumbnails.js";
import { downloadAddress, thumbnailAddress } from "../api/client.js";

// Up to this size, a tile shows the picture itself if the server can't make a small one.
const previewByteCountMax = 4_000_000;

// Cut in the middle where it is too long, because names often differ at their end.
export function nameLabel(name) {
    if (name.length < 20) return h("span.label", {}, h("span", {}, name));
    const end = name.length - name.slice(-9).trimStart().length;
    return h(
        "span.label",
        { title: name },
        h("span", {}, name.slice(0, end)),
        h("span.tail", {}, name.slice(end)),
    );
}

function marks(item) {
    return [
        item.type === "folder" && h("span.unseen", {}, "folder"),
        item.starred &&
        h("span.sign", { title: "Starred" }, icon("star"), h("span.unseen", {}, "starred")),
        item.is_shared &&
        h("span.sign", { title: "Shared" }, icon("people"), h("span.unseen", {}, "shared")),
    ];
}

function moreButton() {
    return h("button.icon-button.more-button", {
        type: "button",
        tabindex: "-1",
        "aria-label": "More",
    }, icon("more"));
}

function sizeCell(item) {
    if (item.type === "file") return sizeText(item.size ?? 0);
    if (item.child_count === undefined) return "";
    return item.child_count === 0 ? "empty" : countText(item.child_count, "item");
}

// What rows and tiles have in common: the grid finds an item by `data-index`, and `data-drop` is the folder
// that takes what is dropped there.
function rowAttributes(item, index, isSelected) {
    return {
        id: `item-${index}`,
        "data-index": index,
        "aria-selected": isSelected,
        draggable: "true",
        "data-drop": item.type === "folder" ? item.file_id : null,
    };
}

// With whom it is shared, in the list of that, or the folder of something that was found.
function noteOn(item) {
    if (item.shares) {
        const text = accessText({ items: item.shares });
        return h("span.path.whom", { title: text }, text);
    }
    if (item.shared_by) return h("span.path.whom", {}, `from ${item.shared_by}`);
    return item.path &&
        h("span.path", {}, item.path.split("/").filter(Boolean).join(" / ") || "Files");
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
            h("span.pick", {}, icon(kindOf(item))),
            nameLabel(item.name),
            marks(item),
            noteOn(item),
        ),
        h("div.time", { role: "gridcell" }, item[time] ? timeText(item[time]) : ""),
        h("div.size", { role: "gridcell" }, sizeCell(item)),
        h("div.row-end", { role: "gridcell" }, moreButton()),
    );
}

function tilePicture(item) {
    const kind = kindOf(item);
    if (!["image", "video"].includes(kind) && extensionOf(item.name) !== "pdf") return sheet(item);
    if (item.blur_hash) import("../photos/placeholder.js").catch(() => {});
    const symbol = item.blur_hash
        ? h("cairn-blur", { hash: item.blur_hash, "aria-hidden": true })
        : sheet(item);
    if (!item.blur_hash) symbol.classList.add("waiting"); // seen only if the picture takes a while
    const image = h("img", {
        alt: "",
        decoding: "async",
        draggable: "false",
        onload: () => symbol.remove(),
        onerror: () => {
            const whole = downloadAddress(item);
            const isLast = kind !== "image" || item.size > previewByteCountMax ||
                image.getAttribute("src") === whole;
            if (!isLast) return showInTurn(image, whole);
            image.remove();
            symbol.classList.remove("waiting");
        },
    });
    showInTurn(image, thumbnailAddress(item));
    return [symbol, image];
}

function sheet(item) {
    const kind = kindOf(item);
    const extension = item.type === "file" ? extensionOf(item.name).slice(0, 5) : "";
    return h(
        "span.sheet",
        { "aria-hidden": true },
        icon(kind),
        extension && h("span.extension", {}, extension),
    );
}

// Above the photos of a month.
export function heading(title, line) {
    return h(
        "div.month",
        { role: "row", "aria-rowindex": line + 2 },
        h("div", { role: "rowheader" }, title),
    );
}

// In a timeline. The first one of a day has the day above it.
export function photo(item, index, isSelected, time, previous) {
    if (!item) return h("div.photo.missing", { role: "gridcell", id: `item-${index}` });
    const isFirst = previous?.type !== "file" || !isSameDay(previous[time], item[time]);
    return h(
        "div.photo",
        {
            role: "gridcell",
            ...rowAttributes(item, index, isSelected),
            title: `${item.name}\n${fullTimeText(item[time])}`,
        },
        h("div.picture", {}, tilePicture(item)),
        h("span.pick"),
        h("div.caption", {}, nameLabel(item.name), marks(item), moreButton()),
        item.type === "file" && isFirst && h("span.day", {}, dayText(item[time])),
        kindOf(item) === "video" && h("span.sign.play", {}, icon("play")),
    );
}

export function tile(item, index, isSelected) {
    if (!item) return h("div.tile.missing", { role: "gridcell", id: `item-${index}` }, "…");
    return h(
        "div.tile",
        { role: "gridcell", ...rowAttributes(item, index, isSelected) },
        h("div.picture", {}, tilePicture(item)),
        h("span.pick"),
        h("div.caption", {}, nameLabel(item.name), marks(item), moreButton()),
    );
}
