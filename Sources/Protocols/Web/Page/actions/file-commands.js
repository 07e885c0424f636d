// The commands for files and folders.
import { confirmAction, openDialog, promptForText } from "../base/dialogs.js";
import {
    copyItems,
    createFolder,
    createTextFile,
    deletePermanently,
    moveItems,
    restoreItems,
} from "./operations.js";
import { starItems, trashItems } from "./operations.js";
import { defineCommands, listShortcuts } from "../base/commands.js";
import { h } from "../base/dom.js";
import { countText, itemsText } from "../base/format.js";
import { openRewind, pickFolder } from "../base/lazy-dialogs.js";
import { placeKinds } from "../navigation/places.js";
import { pickFiles } from "../uploads/collect-files.js";
import { showError, showToast, undoLast } from "../base/toasts.js";
import { api, downloadURL, scanRefusal, zipURL } from "../api/client.js";
import { hasRoute } from "../api/routes.js";
import { startUpload } from "../uploads/uploads.js";
import { state, update } from "../base/state.js";

// Returns whether the user may add files to the current folder.
export function canWriteHere() {
    return state.place?.kind === "folder" && canEdit();
}

// Returns whether editing is allowed: by the public link's permission for a guest, or by the role
// in the folder for a user.
function canEdit() {
    return ["write", "owner"].includes(state.guest?.permission ?? state.permission);
}

const isInTrash = () => state.place?.kind === "trash";
// Counts the user's own items in the trash. Items trashed in shared folders can be deleted only by
// their owners.
const ownTrashCount = () =>
    state.listing.count - state.listing.items.filter((item) => item?.isInOwnersTrash).length;
const hasItems = (items) => items.length > 0 && !isInTrash();
// The rows of "Shared with me" have roles of their own.
const hasEditableItems = (items) =>
    hasItems(items) && canEdit() &&
    items.every(({ permission = "write" }) => ["write", "owner"].includes(permission));
const hasDownloadableItems = (items) =>
    hasItems(items) && (hasRoute("GET files/zip") || items.every((item) => item.type === "file"));
const folderName = () => document.querySelector("main").dataset.dropName;

// Several items, or a folder, are downloaded as one ZIP file.
export async function download(items) {
    const [first] = items;
    const isZip = items.length > 1 || first.type === "folder";
    const refusal = !isZip && first.scan && await scanRefusal(first);
    if (refusal) return showToast(refusal, null, true);
    const name = items.length > 1 ? folderName() : first.name;
    const link = h("a", {
        href: isZip ? zipURL(items) : downloadURL(first),
        download: isZip ? `${name}.zip` : name,
    });
    document.body.append(link);
    link.click();
    link.remove();
}

async function uploadHere(isFolder) {
    const { id } = state.place;
    const name = folderName();
    startUpload(await pickFiles(isFolder), id, name);
}

function paste() {
    const { items, isCut } = state.clipboard;
    if (isCut) {
        update({ clipboard: null });
        moveItems(items, state.place.id, folderName());
    } else copyItems(items, state.place.id, folderName());
}

function putOnClipboard(items, isCut) {
    update({ clipboard: { items, isCut } });
    showToast(`${itemsText(items)} ${isCut ? "cut" : "copied"}. Open a folder and paste.`);
}

function showShortcuts() {
    const rows = [
        ["Select previous or next", "↑ ↓"],
        ["Extend selection", "Shift+↑ ↓"],
        ["Toggle selection", "Space"],
        ["Jump to a name", "A … Z"],
        ["Jump to a year in Photos", "2019"],
    ].map(([title, keys]) => ({ title, keys: [keys] })).concat(listShortcuts());
    openDialog(
        "Keyboard shortcuts",
        h(
            "dl.shortcuts",
            {},
            rows.map(({ title, keys }) =>
                h(
                    "div",
                    {},
                    h("dt", {}, title),
                    h("dd", {}, keys.map((key) => h("kbd", {}, key))),
                )
            ),
        ),
    );
}

export function defineFileCommands({ open, edit, rename, goUp, showInFolder }) {
    defineCommands({
        open: {
            title: "Open",
            icon: "eye",
            keys: ["Enter"],
            isEnabled: (items) => hasItems(items) && items.length === 1,
            run: ([item]) => open(item),
        },
        download: {
            title: "Download",
            icon: "download",
            keys: ["Ctrl+S"],
            isEnabled: hasDownloadableItems,
            run: download,
        },
        downloadAll: {
            title: "Download all",
            icon: "download",
            isEnabled: () => state.place?.kind === "folder" && hasRoute("GET files/zip"),
            run: () => download([{ type: "folder", file_id: state.place.id, name: folderName() }]),
        },
        showInFolder: {
            title: "Show file location",
            icon: "folder",
            keys: ["Alt+O"],
            isEnabled: (items) =>
                hasItems(items) && items.length === 1 && state.place.kind !== "folder" &&
                Boolean(items[0].parent_folder_id),
            run: ([item]) => showInFolder(item),
        },
        rename: {
            title: "Rename",
            icon: "pencil",
            keys: ["F2"],
            isEnabled: (items) => hasEditableItems(items) && items.length === 1,
            run: ([item]) => rename(item),
        },
        move: {
            title: "Move to…",
            icon: "move",
            keys: ["Alt+M"],
            isEnabled: (items) => hasEditableItems(items) && !state.guest,
            run: (items) =>
                pickFolder(
                    `Move ${itemsText(items)}`,
                    "Move to",
                    state.place.id ?? "root",
                    new Set(items.map((item) => item.file_id)),
                    (id, name) => moveItems(items, id, name),
                ),
        },
        copy: {
            title: "Copy",
            icon: "copy",
            keys: ["Ctrl+C"],
            isEnabled: (items) => (state.guest ? hasEditableItems(items) : hasItems(items)),
            run: (items) => putOnClipboard(items, false),
        },
        cut: {
            title: "Cut",
            icon: "move",
            keys: ["Ctrl+X"],
            isEnabled: hasEditableItems,
            run: (items) => putOnClipboard(items, true),
        },
        paste: {
            title: "Paste",
            icon: "copy",
            keys: ["Ctrl+V"],
            isEvent: true,
            isEnabled: () => Boolean(state.clipboard) && canWriteHere(),
            run: paste,
        },
        star: {
            title: (
                items,
            ) => (items.every((item) => item.starred) ? "Remove from starred" : "Add to starred"),
            shortcutTitle: "Add to starred",
            icon: "star",
            keys: ["Alt+S"],
            isEnabled: (items) => hasItems(items) && !state.guest,
            run: (items) => starItems(items, !items.every((item) => item.starred)),
        },
        trash: {
            title: "Move to trash",
            icon: "trash",
            keys: ["Delete"],
            isEnabled: hasEditableItems,
            run: trashItems,
        },
        restore: {
            title: "Restore",
            icon: "undo",
            keys: ["Enter"],
            isEnabled: (items) => items.length > 0 && isInTrash(),
            run: restoreItems,
        },
        deletePermanently: {
            title: "Delete forever",
            icon: "trash",
            keys: ["Delete"],
            isDanger: true,
            isEnabled: (items) =>
                items.length > 0 && isInTrash() && !items.some((item) => item.isInOwnersTrash),
            run: (items) =>
                confirmAction(
                    `Delete ${itemsText(items)} forever?`,
                    "All versions will be deleted too. Only a rewind can undo this, for a limited time.",
                    "Delete forever",
                    () => deletePermanently(items),
                ),
        },
        emptyTrash: {
            title: "Empty trash",
            icon: "trash",
            isDanger: true,
            isEnabled: () => isInTrash() && ownTrashCount() > 0,
            run: () =>
                confirmAction(
                    "Empty trash?",
                    `${
                        countText(ownTrashCount(), "item")
                    } will be deleted forever, including all versions. Only a rewind can undo this, for a limited time.`,
                    "Empty trash",
                    async () => {
                        await api("DELETE", placeKinds.trash.path(state.place));
                        state.listing.refresh();
                    },
                ),
        },
        rewind: {
            title: "Rewind…",
            icon: "clock",
            isEnabled: (items) =>
                canWriteHere() && !state.guest && state.permission === "owner" &&
                items.length <= 1 && items[0]?.type !== "file" &&
                hasRoute("POST folders/{}/rewind"),
            run: ([item]) =>
                openRewind(
                    item?.file_id ?? state.place.id,
                    `Rewind “${item?.name ?? folderName()}”`,
                ),
        },
        newFolder: {
            title: "New folder",
            icon: "newFolder",
            keys: ["Alt+N"],
            isEnabled: canWriteHere,
            run: () =>
                promptForText(
                    "New folder",
                    "Name",
                    "",
                    "Create",
                    (name) => createFolder(name, state.place.id),
                ),
        },
        newTextFile: {
            title: "New text file",
            icon: "text",
            isEnabled: canWriteHere,
            run: () =>
                promptForText("New text file", "Name", "Untitled.md", "Create", async (name) => {
                    edit(await createTextFile(name, state.place.id));
                }),
        },
        uploadFiles: {
            title: "Upload files",
            icon: "upload",
            keys: ["Alt+U"],
            isEnabled: canWriteHere,
            run: () => uploadHere(false),
        },
        uploadFolder: {
            title: "Upload folder",
            icon: "upload",
            isEnabled: canWriteHere,
            run: () => uploadHere(true),
        },
        selectAll: {
            title: "Select all",
            icon: "check",
            keys: ["Ctrl+A"],
            isEnabled: () => state.listing?.count > 0,
            run: () =>
                state.selection.all().catch((error) =>
                    showError("Couldn't select all items.", error)
                ),
        },
        clear: {
            title: "Clear selection",
            icon: "close",
            keys: ["Escape"],
            isEnabled: (items) => items.length > 0,
            run: () => state.selection.clear(),
        },
        undo: { title: "Undo", icon: "undo", keys: ["Ctrl+Z"], run: undoLast },
        up: {
            title: "Go to parent folder",
            icon: "up",
            keys: ["Alt+ArrowUp", "Backspace"],
            isEnabled: () => state.place?.kind === "folder",
            run: goUp,
        },
        keys: { title: "Keyboard shortcuts", icon: "keyboard", keys: ["?"], run: showShortcuts },
    });
}

export const itemCommands = [
    "open",
    "showInFolder",
    "download",
    null,
    "share",
    "copyLink",
    null,
    "rename",
    "move",
    "copy",
    "cut",
    "star",
    null,
    "details",
    "rewind",
    null,
    "decline",
    "block",
    "restore",
    "trash",
    "deletePermanently",
];
export const placeCommands = [
    "newFolder",
    "newTextFile",
    "uploadFiles",
    "uploadFolder",
    null,
    "paste",
    "selectAll",
    "downloadAll",
    "details",
    "rewind",
    null,
    "emptyTrash",
];
