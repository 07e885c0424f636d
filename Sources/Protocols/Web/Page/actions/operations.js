// Operations on files and folders. The page shows them optimistically, and rolls back with an error
// message if the server rejects them.
import { confirmAction } from "../base/dialogs.js";
import { itemsText } from "../base/format.js";
import { pickFolder } from "../base/lazy-dialogs.js";
import { numberText, plural, t } from "../base/messages.js";
import {
    insertItems,
    refreshFolders,
    removeFromListings,
    updateInListings,
} from "../list/folder-cache.js";
import { announce, showError, showToast, showUndoToast, trackPending } from "../base/toasts.js";
import { api } from "../api/client.js";
import { requestWithRetry } from "../api/request.js";
import { state } from "../base/state.js";

const concurrencyMax = 4;
const progressMilliseconds = 2000;

// Calls `send` for each item. Returns { done: [{ item, response }], failed: [{ item, error }] }.
async function sendEach(items, send) {
    const [done, failed] = [[], []];
    const rest = items[Symbol.iterator]();
    await trackPending(Promise.all(Array.from({ length: concurrencyMax }, async () => {
        for (const item of rest) {
            try {
                done.push({ item, response: await send(item) });
            } catch (error) {
                failed.push({ item, error });
            }
        }
    })));
    return { done, failed };
}

// Returns the resulting items. The server omits an item if the user has no access to it in its new
// location.
function visibleItems(done) {
    return done.map(({ response }) => response).filter((item) => item?.file_id);
}

function reportFailures(failed, verb) {
    if (failed.length === 0) return;
    const items = itemsText(failed.map(({ item }) => item));
    const summaries = {
        move: t("Couldn't move {items}.", { items }),
        copy: t("Couldn't copy {items}.", { items }),
        delete: t("Couldn't delete {items}.", { items }),
        restore: t("Couldn't restore {items}.", { items }),
        update: t("Couldn't update {items}.", { items }),
    };
    showError(summaries[verb], failed[0].error);
}

// MARK: Moving

// Sends a copy or a move, and returns the new item. A large one takes several requests, and a toast
// shows its progress.
async function transfer(title, method, path, body) {
    let response = await api(method, path, body);
    if (!response?.token) return response;
    const warn = (event) => event.preventDefault();
    addEventListener("beforeunload", warn);
    let [dismiss, shownAt] = [null, 0];
    try {
        while (response.token) {
            if (Date.now() - shownAt > progressMilliseconds) {
                const { items_done: done, items_total: total } = response;
                const progress = done > 0
                    ? " " +
                        plural(total, "{done} of {count} item", "{done} of {count} items", {
                            done: numberText(done),
                        })
                    : "";
                [dismiss, shownAt] = [showToast(title + progress), Date.now()];
            }
            response = await api("POST", "transfers/continue", { token: response.token });
        }
        return response.item;
    } finally {
        dismiss?.();
        removeEventListener("beforeunload", warn);
    }
}

// An item's ID begins with the ID of its drive.
function isInSameDrive(item, folder) {
    if (folder === "root") return item.owner_id === state.user?.user_id;
    return item.file_id.split("-")[0] === folder.split("-")[0];
}

export async function moveItems(items, folder, folderName) {
    const moving = items.filter((item) =>
        item.parent_folder_id !== folder && item.file_id !== folder
    );
    if (moving.length === 0) return;
    if (!moving.every((item) => isInSameDrive(item, folder))) {
        return confirmAction(
            t("Move {items} to another drive?", { items: itemsText(moving) }),
            await historyWarning(folder, folderName),
            t("Move"),
            () => void moveToAnotherDrive(moving, folder, folderName),
        );
    }
    const done = await sendMoves(moving, () => folder);
    if (done.length === 0) return;
    const origins = new Map(moving.map((item) => [item.file_id, item.parent_folder_id]));
    showUndoToast(
        t("{items} moved to {folder}.", { items: itemsText(done), folder: folderName }),
        () => sendMoves(done, (item) => origins.get(item.file_id)),
    );
}

// Says who will see the history of items that move to a folder in another drive.
async function historyWarning(folder, name) {
    const target = await api("GET", `files/${folder}`).catch(() => null);
    const others = (target?.shared_with ?? []).filter(({ id }) => id !== state.user?.user_id);
    const names = others.map(({ name }) => name).join(", ");
    return [
        t(
            "Versions and comments move too. Everyone with access to “{name}” will see the comments, and its editors will see the earlier versions.",
            { name },
        ),
        names && t("It is shared with: {names}.", { names }),
        t("Shares end. Your own links keep working if you may create links there."),
    ].filter(Boolean).join(" ");
}

// Items get new IDs in another drive, so this move is not shown optimistically and can't be undone.
async function moveToAnotherDrive(items, folder, folderName) {
    const { done, failed } = await sendEach(
        items,
        (item) =>
            transfer(
                t("Moving “{name}”…", { name: item.name }),
                "PATCH",
                `files/${item.file_id}`,
                {
                    parent_folder_id: folder,
                },
            ),
    );
    const moved = done.map(({ item }) => item);
    removeFromListings(moved);
    insertItems(done.map(({ response }) => response).filter(Boolean));
    refreshFolders([folder]);
    reportFailures(failed, "move");
    if (moved.length === 0) return;
    showToast(t("{items} moved to {folder}.", { items: itemsText(moved), folder: folderName }));
}

async function sendMoves(items, folderOf) {
    removeFromListings(items);
    insertItems(items.map((item) => ({ ...item, parent_folder_id: folderOf(item) })));
    const { done, failed } = await sendEach(
        items,
        (item) => api("PATCH", `files/${item.file_id}`, { parent_folder_id: folderOf(item) }),
    );
    removeFromListings(failed.map(({ item }) => item));
    insertItems(failed.map(({ item }) => item));
    reportFailures(failed, "move");
    refreshFolders(new Set(items.map(folderOf)));
    return visibleItems(done);
}

export async function copyItems(items, folder, folderName) {
    const { done, failed } = await sendEach(
        items,
        (item) =>
            transfer(
                t("Copying “{name}”…", { name: item.name }),
                "POST",
                `files/${item.file_id}/copy`,
                {
                    parent_folder_id: folder,
                },
            ),
    );
    reportFailures(failed, "copy");
    const copies = done.map(({ response }) => response);
    if (copies.length === 0) return;
    insertItems(copies);
    refreshFolders([folder]);
    selectItems(copies);
    showUndoToast(
        t("{items} copied to {folder}.", { items: itemsText(copies), folder: folderName }),
        () => sendToTrash(copies),
    );
}

function selectItems(items) {
    state.selection?.select(items.map((item) => item.file_id));
}

// MARK: The trash

async function sendToTrash(items) {
    removeFromListings(items);
    const { done, failed } = await sendEach(
        items,
        (item) => api("DELETE", `files/${item.file_id}`),
    );
    insertItems(failed.map(({ item }) => item));
    reportFailures(failed, "delete");
    return done.map(({ item }) => item);
}

// Selects the next item, so that keyboard users can continue from there.
function selectNext() {
    const { selection } = state;
    if (selection?.count === 0 && selection.cursor >= 0 && document.querySelector(".by-keyboard")) {
        selection.only(selection.cursor);
    }
}

export async function trashItems(items) {
    const sending = sendToTrash(items);
    selectNext();
    const done = await sending;
    if (done.length > 0) {
        showUndoToast(
            t("{items} moved to trash.", { items: itemsText(done) }),
            () => sendRestores(done),
        );
    }
}

async function sendRestores(items, parent_folder_id) {
    const { done, failed } = await sendEach(
        items,
        (item) => api("POST", `files/${item.file_id}/restore`, { parent_folder_id }),
    );
    const restored = visibleItems(done);
    insertItems(restored);
    selectItems(restored);
    // The top of a shared drive might show these items to more users than their deleted folder did.
    const needsFolder = ({ error }) => !parent_folder_id && error.code === "access_kept";
    reportFailures(failed.filter((failure) => !needsFolder(failure)), "restore");
    const rest = failed.filter(needsFolder).map(({ item }) => item);
    if (rest.length > 0) {
        pickFolder(
            t("Restore {items}", { items: itemsText(rest) }),
            (name) => t("Restore to “{name}”", { name }),
            `${rest[0].file_id.split("-")[0]}-1`,
            new Set(),
            (folder) => restoreItems(rest, folder),
        );
    }
    return restored;
}

export async function restoreItems(items, folder) {
    removeFromListings(items);
    selectNext();
    const restored = await sendRestores(items, folder);
    if (restored.length < items.length) state.listing?.refresh();
    if (restored.length > 0) {
        showUndoToast(
            t("{items} restored.", { items: itemsText(restored) }),
            () => sendToTrash(restored),
        );
    }
}

export async function deletePermanently(items) {
    removeFromListings(items);
    const { failed } = await sendEach(
        items,
        (item) => api("DELETE", `files/${item.file_id}?permanent=true`),
    );
    if (failed.length > 0) state.listing?.refresh();
    reportFailures(failed, "delete");
}

// MARK: Names and stars

// Throws if the name is rejected, so that the caller can keep the user's input.
export async function renameItem(item, name) {
    updateInListings(item.file_id, { name });
    try {
        await trackPending(api("PATCH", `files/${item.file_id}`, { name }));
    } catch (error) {
        updateInListings(item.file_id, { name: item.name });
        throw error;
    }
    showUndoToast(
        t("“{old}” renamed to “{name}”.", { old: item.name, name }),
        () =>
            renameItem({ ...item, name }, item.name)
                .catch((error) => showError(t("Couldn't restore the previous name."), error)),
    );
}

export async function starItems(items, isStarred) {
    for (const item of items) updateInListings(item.file_id, { starred: isStarred });
    const { failed } = await sendEach(
        items,
        (item) => api("PATCH", `files/${item.file_id}`, { starred: isStarred }),
    );
    for (const { item } of failed) updateInListings(item.file_id, { starred: !isStarred });
    if (failed.length === 0) {
        announce(
            isStarred
                ? t("{items} added to starred.", { items: itemsText(items) })
                : t("{items} removed from starred.", { items: itemsText(items) }),
        );
    }
    reportFailures(failed, "update");
}

export async function createFolder(name, parent) {
    const folder = await api("POST", "folders", { name, parent_folder_id: parent });
    insertItems([folder]);
    selectItems([folder]);
}

export async function createEmptyFile(name, parent) {
    if (name.includes("/")) throw { code: "name_slash" };
    const encodedName = encodeURIComponent(name);
    const file = await requestWithRetry("PUT", `folders/${parent}/files/${encodedName}`, {
        body: new Blob([]),
        access: state.access,
        headers: { "If-None-Match": "*" },
    }).catch((error) => {
        throw error.status === 412 ? { code: "name_taken" } : error;
    });
    insertItems([file]);
    selectItems([file]);
    return file;
}
