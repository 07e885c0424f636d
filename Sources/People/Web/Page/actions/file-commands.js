// What people can do with files and folders.
import { askFirst, askForText, openDialog } from "../base/dialogs.js";
import { copyItems, deleteForGood, makeFolder, moveItems, restoreItems } from "./operations.js";
import { starItems, trashItems } from "./operations.js";
import { commandsWithKeys, defineCommands } from "../base/commands.js";
import { h } from "../base/dom.js";
import { countText, itemsText } from "../base/format.js";
import { chooseFolder } from "./folder-picker.js";
import { chooseFiles } from "../uploads/collect-files.js";
import { notify, notifyProblem, undoLast } from "../base/toasts.js";
import { ask, downloadAddress, zipAddress } from "../api/client.js";
import { hasRoute } from "../api/routes.js";
import { startUpload } from "../uploads/uploads.js";
import { state, update } from "../base/state.js";

// Whether files can be put into what is shown.
export function canWriteHere() {
    return state.place?.kind === "folder" && mayChange();
}

// A link says what may be done, a folder of somebody else who one is there.
function mayChange() {
    return ["write", "owner", "editor"].includes(state.guest?.permission ?? state.permission);
}

const isInTrash = () => state.place?.kind === "trash";
const some = (items) => items.length > 0 && !isInTrash();
const someToChange = (items) => some(items) && mayChange();
const someToSave = (items) =>
    some(items) && (hasRoute("GET files/zip") || items.every((item) => item.type === "file"));
const folderName = () => document.querySelector("main").dataset.dropName;

// Several come as one zip.
export function download(items) {
    const [first] = items;
    const isZip = items.length > 1 || first.type === "folder";
    const name = items.length > 1 ? folderName() : first.name;
    const link = h("a", {
        href: isZip ? zipAddress(items) : downloadAddress(first),
        download: isZip ? `${name}.zip` : name,
    });
    document.body.append(link);
    link.click();
    link.remove();
}

async function uploadHere(isFolder) {
    const { id } = state.place;
    const name = folderName();
    startUpload(await chooseFiles(isFolder), id, name);
}

function paste() {
    const { items, isCut } = state.clipboard;
    if (isCut) {
        update({ clipboard: null });
        moveItems(items, state.place.id, folderName());
    } else copyItems(items, state.place.id, folderName());
}

function take(items, isCut) {
    update({ clipboard: { items, isCut } });
    notify(`${itemsText(items)} ${isCut ? "will move" : "copied"}. Paste in another folder.`);
}

function showKeys() {
    const rows = [
        ["Move, select", "↑ ↓"],
        ["Select more", "Shift+↑ ↓"],
        ["Select or not", "Space"],
        ["Jump to a name", "A … Z"],
        ["Jump to a year of photos", "2019"],
    ].map(([title, keys]) => ({ title, keys: [keys] })).concat(commandsWithKeys());
    openDialog(
        "Keys",
        h(
            "dl.keys",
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

export function defineFileCommands({ open, rename, goUp, showInFolder }) {
    defineCommands({
        open: {
            title: "Open",
            icon: "eye",
            keys: ["Enter"],
            isPossible: (items) => some(items) && items.length === 1,
            run: ([item]) => open(item),
        },
        download: {
            title: "Download",
            icon: "download",
            keys: ["Ctrl+S"],
            isPossible: someToSave,
            run: download,
        },
        downloadAll: {
            title: "Download all",
            icon: "download",
            isPossible: () => state.place?.kind === "folder" && hasRoute("GET files/zip"),
            run: () => download([{ type: "folder", file_id: state.place.id, name: folderName() }]),
        },
        showInFolder: {
            title: "Show in its folder",
            icon: "folder",
            keys: ["Alt+O"],
            isPossible: (items) =>
                some(items) && items.length === 1 && state.place.kind !== "folder" &&
                Boolean(items[0].parent_folder_id),
            run: ([item]) => showInFolder(item),
        },
        rename: {
            title: "Rename",
            icon: "pencil",
            keys: ["F2"],
            isPossible: (items) => someToChange(items) && items.length === 1,
            run: ([item]) => rename(item),
        },
        move: {
            title: "Move to…",
            icon: "move",
            keys: ["Alt+M"],
            isPossible: (items) => someToChange(items) && !state.guest,
            run: (items) =>
                chooseFolder(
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
            isPossible: someToChange,
            run: (items) => take(items, false),
        },
        cut: {
            title: "Cut",
            icon: "move",
            keys: ["Ctrl+X"],
            isPossible: someToChange,
            run: (items) => take(items, true),
        },
        paste: {
            title: "Paste",
            icon: "copy",
            keys: ["Ctrl+V"],
            isEvent: true,
            isPossible: () => Boolean(state.clipboard) && canWriteHere(),
            run: paste,
        },
        star: {
            title: (
                items,
            ) => (items.every((item) => item.starred) ? "Take the star away" : "Give a star"),
            keysTitle: "Give a star",
            icon: "star",
            keys: ["Alt+S"],
            isPossible: (items) => someToChange(items) && !state.guest,
            run: (items) => starItems(items, !items.every((item) => item.starred)),
        },
        trash: {
            title: "Delete",
            icon: "trash",
            keys: ["Delete"],
            isPossible: someToChange,
            run: trashItems,
        },
        restore: {
            title: "Restore",
            icon: "undo",
            keys: ["Enter"],
            isPossible: (items) => items.length > 0 && isInTrash(),
            run: restoreItems,
        },
        deleteForGood: {
            title: "Delete for good",
            icon: "trash",
            keys: ["Delete"],
            isDanger: true,
            isPossible: (items) => items.length > 0 && isInTrash(),
            run: (items) =>
                askFirst(
                    `Delete ${itemsText(items)} for good?`,
                    "All versions go with it, and nobody can bring it back.",
                    "Delete for good",
                    () => deleteForGood(items),
                ),
        },
        emptyTrash: {
            title: "Empty the trash",
            icon: "trash",
            isDanger: true,
            isPossible: () => isInTrash() && state.listing.count > 0,
            run: () =>
                askFirst(
                    "Empty the trash?",
                    `${
                        countText(state.listing.count, "item")
                    } will be gone for good, with all versions.`,
                    "Empty the trash",
                    async () => {
                        await ask("DELETE", "trash");
                        state.listing.refresh();
                    },
                ),
        },
        newFolder: {
            title: "New folder",
            icon: "newFolder",
            keys: ["Alt+N"],
            isPossible: canWriteHere,
            run: () =>
                askForText(
                    "New folder",
                    "Name",
                    "",
                    "Make it",
                    (name) => makeFolder(name, state.place.id),
                ),
        },
        uploadFiles: {
            title: "Upload files",
            icon: "upload",
            keys: ["Alt+U"],
            isPossible: canWriteHere,
            run: () => uploadHere(false),
        },
        uploadFolder: {
            title: "Upload a folder",
            icon: "upload",
            isPossible: canWriteHere,
            run: () => uploadHere(true),
        },
        selectAll: {
            title: "Select all",
            icon: "check",
            keys: ["Ctrl+A"],
            isPossible: () => state.listing?.count > 0,
            run: () =>
                state.selection.all().catch((problem) =>
                    notifyProblem("Not everything could be selected.", problem)
                ),
        },
        clear: {
            title: "Select nothing",
            icon: "close",
            keys: ["Escape"],
            isPossible: (items) => items.length > 0,
            run: () => state.selection.clear(),
        },
        undo: { title: "Undo", icon: "undo", keys: ["Ctrl+Z"], run: undoLast },
        up: {
            title: "To the folder above",
            icon: "up",
            keys: ["Alt+ArrowUp", "Backspace"],
            isPossible: () => state.place?.kind === "folder",
            run: goUp,
        },
        keys: { title: "Keys", icon: "keyboard", keys: ["?"], run: showKeys },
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
    null,
    "restore",
    "trash",
    "deleteForGood",
];
export const placeCommands = [
    "newFolder",
    "uploadFiles",
    "uploadFolder",
    null,
    "paste",
    "selectAll",
    "downloadAll",
    "details",
    null,
    "emptyTrash",
];
