// Files and folders out of drops, file fields and the clipboard, as { files: [{ path, file }], folders: [path] }.

// Has to be called before the drop event ends, because the browser takes the items away then.
export function gatherDrop(transfer) {
    const entries = [...transfer.items].map((item) => item.webkitGetAsEntry?.()).filter(Boolean);
    if (entries.length === 0) return Promise.resolve(gatherFiles(transfer.files));
    const found = { files: [], folders: [] };
    return Promise.all(entries.map((entry) => gatherEntry(entry, "", found))).then(() => found);
}

async function gatherEntry(entry, parent, found) {
    const path = parent + entry.name;
    if (entry.isFile) {
        const file = await new Promise((resolve, reject) => entry.file(resolve, reject));
        if (file.name !== ".DS_Store") found.files.push({ path, file });
        return;
    }
    found.folders.push(path);
    const reader = entry.createReader();
    for (;;) {
        // A call gives up to a hundred entries; none are left when it gives none.
        const entries = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
        if (entries.length === 0) return;
        await Promise.all(entries.map((child) => gatherEntry(child, `${path}/`, found)));
    }
}

// Handles to what is dropped, where the browser has them: they still work after the tab was closed. Has to be
// called before the drop event ends, too.
export async function handlesOfDrop(transfer) {
    const handles = await Promise.all(
        [...transfer.items].map((item) => item.getAsFileSystemHandle?.()),
    );
    return handles.filter(Boolean);
}

export async function gatherHandles(handles) {
    const found = { files: [], folders: [] };
    const gather = async (handle, path) => {
        if (handle.kind === "file") {
            if (handle.name !== ".DS_Store") {
                found.files.push({ path, file: await handle.getFile() });
            }
            return;
        }
        found.folders.push(path);
        for await (const child of handle.values()) await gather(child, `${path}/${child.name}`);
    };
    for (const handle of handles) await gather(handle, handle.name);
    return found;
}

// From a file field, also one for folders, or from the clipboard.
export function gatherFiles(files) {
    const found = { files: [], folders: [] };
    const folders = new Set();
    for (const file of files) {
        const path = file.webkitRelativePath || file.name;
        found.files.push({ path, file });
        const names = path.split("/").slice(0, -1);
        names.forEach((_, place) => folders.add(names.slice(0, place + 1).join("/")));
    }
    found.folders = [...folders];
    return found;
}

// Opens the browser's window for choosing files, or a folder.
export function chooseFiles(isFolder) {
    return new Promise((resolve) => {
        const input = document.createElement("input");
        input.type = "file";
        input.multiple = true;
        input.webkitdirectory = isFolder;
        input.addEventListener("change", () => resolve(gatherFiles(input.files)));
        input.click();
    });
}
