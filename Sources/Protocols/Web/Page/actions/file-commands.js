// The commands for files and folders.
import { confirmAction, openDialog, promptForText } from "../base/dialogs.js";
import {
    copyItems,
    createEmptyFile,
    createFolder,
    deletePermanently,
    moveItems,
    restoreItems,
    starItems,
    trashItems,
} from "./operations.js";
import { defineCommands, listShortcuts, shortcutText } from "../base/commands.js";
import { h } from "../base/dom.js";
import { extensionOf, itemsText } from "../base/format.js";
import { openRewind, pickFolder } from "../base/lazy-dialogs.js";
import { plural, t } from "../base/messages.js";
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
    showToast(
        isCut
            ? t("{items} cut. Open a folder and paste.", { items: itemsText(items) })
            : t("{items} copied. Open a folder and paste.", { items: itemsText(items) }),
    );
}

function showShortcuts() {
    const rows = [
        [t("Select previous or next"), "↑ ↓"],
        [t("Extend selection"), shortcutText("Shift+↑ ↓")],
        [t("Toggle selection"), t("Space")],
        [t("Jump to a name"), "A … Z"],
        [t("Jump to a year in Photos"), "2019"],
    ].map(([title, keys]) => ({ title, keys: [keys] })).concat(listShortcuts());
    openDialog(
        t("Keyboard shortcuts"),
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
    // The office editor fills an empty file according to its extension.
    const newFile = (title, icon, extension) => ({
        title,
        icon,
        isEnabled: () => canWriteHere() && ["md", ...state.office.edit].includes(extension),
        run: () =>
            promptForText(
                title,
                t("Name"),
                `${t("Untitled")}.${extension}`,
                t("Create"),
                async (name) => {
                    if (!name) throw { code: "name_empty" };
                    const isComplete = name.includes(".") &&
                        ["md", extensionOf(name)].includes(extension);
                    edit(
                        await createEmptyFile(
                            isComplete ? name : `${name}.${extension}`,
                            state.place.id,
                        ),
                    );
                },
            ),
    });
    defineCommands({
        open: {
            title: t("Open"),
            icon: "eye",
            keys: ["Enter"],
            isEnabled: (items) => hasItems(items) && items.length === 1,
            run: ([item]) => open(item),
        },
        download: {
            title: t("Download"),
            icon: "download",
            keys: ["Ctrl+S"],
            isEnabled: hasDownloadableItems,
            run: download,
        },
        downloadAll: {
            title: t("Download all"),
            icon: "download",
            isEnabled: () => state.place?.kind === "folder" && hasRoute("GET files/zip"),
            run: () => download([{ type: "folder", file_id: state.place.id, name: folderName() }]),
        },
        showInFolder: {
            title: t("Show file location"),
            icon: "folder",
            keys: ["Alt+O"],
            isEnabled: (items) =>
                hasItems(items) && items.length === 1 && state.place.kind !== "folder" &&
                Boolean(items[0].parent_folder_id),
            run: ([item]) => showInFolder(item),
        },
        rename: {
            title: t("Rename"),
            icon: "pencil",
            keys: ["F2"],
            isEnabled: (items) => hasEditableItems(items) && items.length === 1,
            run: ([item]) => rename(item),
        },
        move: {
            title: t("Move to…"),
            icon: "move",
            keys: ["Alt+M"],
            isEnabled: (items) => hasEditableItems(items) && !state.guest,
            run: (items) =>
                pickFolder(
                    t("Move {items}", { items: itemsText(items) }),
                    (name) => t("Move to “{name}”", { name }),
                    state.place.id ?? "root",
                    new Set(items.map((item) => item.file_id)),
                    (id, name) => moveItems(items, id, name),
                ),
        },
        copyTo: {
            title: t("Copy to…"),
            icon: "copy",
            isEnabled: (items) => hasItems(items) && !state.guest,
            run: (items) =>
                pickFolder(
                    t("Copy {items}", { items: itemsText(items) }),
                    (name) => t("Copy to “{name}”", { name }),
                    state.place.id ?? "root",
                    new Set(items.map((item) => item.file_id)),
                    (id, name) => copyItems(items, id, name),
                ),
        },
        copy: {
            title: t("Copy"),
            icon: "copy",
            keys: ["Ctrl+C"],
            isEnabled: (items) => (state.guest ? hasEditableItems(items) : hasItems(items)),
            run: (items) => putOnClipboard(items, false),
        },
        cut: {
            title: t("Cut"),
            icon: "move",
            keys: ["Ctrl+X"],
            isEnabled: hasEditableItems,
            run: (items) => putOnClipboard(items, true),
        },
        paste: {
            title: t("Paste"),
            icon: "copy",
            keys: ["Ctrl+V"],
            isEvent: true,
            isEnabled: () => Boolean(state.clipboard) && canWriteHere(),
            run: paste,
        },
        star: {
            title: (
                items,
            ) => (items.every((item) => item.starred)
                ? t("Remove from starred")
                : t("Add to starred")),
            shortcutTitle: t("Add to starred"),
            icon: "star",
            keys: ["Alt+S"],
            isEnabled: (items) => hasItems(items) && !state.guest,
            run: (items) => starItems(items, !items.every((item) => item.starred)),
        },
        trash: {
            title: t("Move to trash"),
            icon: "trash",
            keys: ["Delete"],
            // In "Shared with me", users mean to remove the share, and not the owner's item.
            isEnabled: (items) => hasEditableItems(items) && state.place.kind !== "shared",
            run: trashItems,
        },
        restore: {
            title: t("Restore"),
            icon: "undo",
            keys: ["Enter"],
            isEnabled: (items) => items.length > 0 && isInTrash(),
            run: restoreItems,
        },
        deletePermanently: {
            title: t("Delete forever"),
            icon: "trash",
            keys: ["Delete"],
            isDanger: true,
            isEnabled: (items) =>
                items.length > 0 && isInTrash() && !items.some((item) => item.isInOwnersTrash),
            run: (items) =>
                confirmAction(
                    t("Delete {items} forever?", { items: itemsText(items) }),
                    t("All versions will be deleted too. Only a rewind can undo this, for a limited time."),
                    t("Delete forever"),
                    () => deletePermanently(items),
                ),
        },
        emptyTrash: {
            title: t("Empty trash"),
            icon: "trash",
            isDanger: true,
            isEnabled: () => isInTrash() && ownTrashCount() > 0,
            run: () =>
                confirmAction(
                    t("Empty trash?"),
                    plural(
                        ownTrashCount(),
                        "{count} item will be deleted forever, including all versions. Only a rewind can undo this, for a limited time.",
                        "{count} items will be deleted forever, including all versions. Only a rewind can undo this, for a limited time.",
                    ),
                    t("Empty trash"),
                    async () => {
                        await api("DELETE", placeKinds.trash.path(state.place));
                        state.listing.refresh();
                    },
                ),
        },
        rewind: {
            title: t("Rewind…"),
            icon: "clock",
            isEnabled: (items) =>
                canWriteHere() && !state.guest && state.permission === "owner" &&
                items.length <= 1 && items[0]?.type !== "file" &&
                hasRoute("POST folders/{}/rewind"),
            run: ([item]) =>
                openRewind(
                    item?.file_id ?? state.place.id,
                    t("Rewind “{name}”", { name: item?.name ?? folderName() }),
                ),
        },
        newFolder: {
            title: t("New folder"),
            icon: "newFolder",
            keys: ["Alt+N"],
            isEnabled: canWriteHere,
            run: () =>
                promptForText(
                    t("New folder"),
                    t("Name"),
                    "",
                    t("Create"),
                    (name) => createFolder(name, state.place.id),
                ),
        },
        newTextFile: newFile(t("New text file"), "text", "md"),
        newDocument: newFile(t("New document"), "file", "docx"),
        newSpreadsheet: newFile(t("New spreadsheet"), "sheet", "xlsx"),
        newPresentation: newFile(t("New presentation"), "slides", "pptx"),
        uploadFiles: {
            title: t("Upload files"),
            icon: "upload",
            keys: ["Alt+U"],
            isEnabled: canWriteHere,
            run: () => uploadHere(false),
        },
        uploadFolder: {
            title: t("Upload folder"),
            icon: "upload",
            isEnabled: canWriteHere,
            run: () => uploadHere(true),
        },
        selectAll: {
            title: t("Select all"),
            icon: "check",
            keys: ["Ctrl+A"],
            isEnabled: () => state.listing?.count > 0,
            run: () =>
                state.selection.all().catch((error) =>
                    showError(t("Couldn't select all items."), error)
                ),
        },
        clear: {
            title: t("Clear selection"),
            icon: "close",
            keys: ["Escape"],
            isEnabled: (items) => items.length > 0,
            run: () => state.selection.clear(),
        },
        undo: { title: t("Undo"), icon: "undo", keys: ["Ctrl+Z"], run: undoLast },
        up: {
            title: t("Go to parent folder"),
            icon: "up",
            keys: ["Alt+ArrowUp", "Backspace"],
            isEnabled: () => state.place?.kind === "folder",
            run: goUp,
        },
        keys: { title: t("Keyboard shortcuts"), icon: "keyboard", keys: ["?"], run: showShortcuts },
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
    "copyTo",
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
export const newCommands = [
    "newFolder",
    "newDocument",
    "newSpreadsheet",
    "newPresentation",
    "newTextFile",
    "uploadFiles",
    "uploadFolder",
];
export const placeCommands = [
    ...newCommands,
    null,
    "paste",
    "selectAll",
    "downloadAll",
    "details",
    "rewind",
    null,
    "emptyTrash",
];
