// Changes to files and folders. They show at once; what the server refuses is put back, with the reason.
import { itemsText } from "../base/format.js";
import {
    changeEverywhere,
    insertItems,
    refreshFolders,
    removeEverywhere,
} from "../list/folder-cache.js";
import { announce, notifyDone, notifyProblem, settling } from "../base/toasts.js";
import { ask } from "../api/client.js";
import { state } from "../base/state.js";

const changesAtOnce = 4;

// Calls `send` for each item. Gives { done: [{ item, answer }], refused: [{ item, problem }] }.
async function sendEach(items, send) {
    const [done, refused] = [[], []];
    const rest = items[Symbol.iterator]();
    await settling(Promise.all(Array.from({ length: changesAtOnce }, async () => {
        for (const item of rest) {
            try {
                done.push({ item, answer: await send(item) });
            } catch (problem) {
                refused.push({ item, problem });
            }
        }
    })));
    return { done, refused };
}

function tellRefused(refused, verb) {
    if (refused.length === 0) return;
    notifyProblem(
        `${itemsText(refused.map(({ item }) => item))} could not be ${verb}.`,
        refused[0].problem,
    );
}

// MARK: Moving

export async function moveItems(items, folder, folderName) {
    const moving = items.filter((item) =>
        item.parent_folder_id !== folder && item.file_id !== folder
    );
    if (moving.length === 0) return;
    const done = await sendMoves(moving, () => folder);
    if (done.length === 0) return;
    const back = new Map(moving.map((item) => [item.file_id, item.parent_folder_id]));
    notifyDone(
        `${itemsText(done)} moved to ${folderName}.`,
        () => sendMoves(done, (item) => back.get(item.file_id)),
    );
}

async function sendMoves(items, folderOf) {
    removeEverywhere(items);
    insertItems(items.map((item) => ({ ...item, parent_folder_id: folderOf(item) })));
    const { done, refused } = await sendEach(
        items,
        (item) => ask("PATCH", `files/${item.file_id}`, { parent_folder_id: folderOf(item) }),
    );
    removeEverywhere(refused.map(({ item }) => item));
    insertItems(refused.map(({ item }) => item));
    tellRefused(refused, "moved");
    refreshFolders(new Set(items.map(folderOf)));
    return done.map(({ answer }) => answer);
}

export async function copyItems(items, folder, folderName) {
    const { done, refused } = await sendEach(
        items,
        (item) => ask("POST", `files/${item.file_id}/copy`, { parent_folder_id: folder }),
    );
    tellRefused(refused, "copied");
    const copies = done.map(({ answer }) => answer);
    if (copies.length === 0) return;
    insertItems(copies);
    refreshFolders([folder]);
    selectShown(copies);
    notifyDone(`${itemsText(copies)} copied to ${folderName}.`, () => sendToTrash(copies));
}

function selectShown(items) {
    state.selection?.select(items.map((item) => item.file_id));
}

// MARK: The trash

async function sendToTrash(items) {
    removeEverywhere(items);
    const { done, refused } = await sendEach(
        items,
        (item) => ask("DELETE", `files/${item.file_id}`),
    );
    insertItems(refused.map(({ item }) => item));
    tellRefused(refused, "deleted");
    return done.map(({ item }) => item);
}

// With the keyboard one goes on from there.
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
    if (done.length > 0) notifyDone(`${itemsText(done)} moved to the trash.`, () => sendBack(done));
}

async function sendBack(items) {
    const { done, refused } = await sendEach(
        items,
        (item) => ask("POST", `files/${item.file_id}/restore`, {}),
    );
    const restored = done.map(({ answer }) => answer);
    insertItems(restored);
    selectShown(restored);
    tellRefused(refused, "restored");
    return restored;
}

export async function restoreItems(items) {
    removeEverywhere(items);
    selectNext();
    const restored = await sendBack(items);
    if (restored.length < items.length) state.listing?.refresh();
    if (restored.length > 0) {
        notifyDone(`${itemsText(restored)} restored.`, () => sendToTrash(restored));
    }
}

export async function deleteForGood(items) {
    removeEverywhere(items);
    const { refused } = await sendEach(
        items,
        (item) => ask("DELETE", `files/${item.file_id}?for_good=true`),
    );
    if (refused.length > 0) state.listing?.refresh();
    tellRefused(refused, "deleted");
}

// MARK: Names and stars

// Throws if the name is refused, so that the caller can keep what was typed.
export async function renameItem(item, name) {
    changeEverywhere(item.file_id, { name });
    try {
        await settling(ask("PATCH", `files/${item.file_id}`, { name }));
    } catch (problem) {
        changeEverywhere(item.file_id, { name: item.name });
        throw problem;
    }
    notifyDone(`“${item.name}” is now “${name}”.`, () =>
        renameItem({ ...item, name }, item.name)
            .catch((problem) => notifyProblem("The old name could not be given back.", problem)));
}

export async function starItems(items, isStarred) {
    for (const item of items) changeEverywhere(item.file_id, { starred: isStarred });
    const { refused } = await sendEach(
        items,
        (item) => ask("PATCH", `files/${item.file_id}`, { starred: isStarred }),
    );
    for (const { item } of refused) changeEverywhere(item.file_id, { starred: !isStarred });
    if (refused.length === 0) {
        announce(`${itemsText(items)} ${isStarred ? "has a star." : "has no star any more."}`);
    }
    tellRefused(refused, "changed");
}

export async function makeFolder(name, parent) {
    const folder = await ask("POST", "folders", { name, parent_folder_id: parent });
    insertItems([folder]);
    selectShown([folder]);
}
