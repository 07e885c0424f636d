// Collects dropped, picked and pasted files as { files: [{ path, file }], folders: [path] }.

// Call this during the drop event, because the browser clears the items afterwards.
export function collectDrop(transfer) {
    const entries = [...transfer.items].map((item) => item.webkitGetAsEntry?.()).filter(Boolean);
    if (entries.length === 0) return Promise.resolve(collectFiles(transfer.files));
    const found = { files: [], folders: [] };
    return Promise.all(entries.map((entry) => collectEntry(entry, "", found))).then(() => found);
}

async function collectEntry(entry, parent, found) {
    const path = parent + entry.name;
    if (entry.isFile) {
        const file = await new Promise((resolve, reject) => entry.file(resolve, reject));
        if (file.name !== ".DS_Store") found.files.push({ path, file });
        return;
    }
    found.folders.push(path);
    const reader = entry.createReader();
    for (;;) {
        // Each `readEntries` call returns up to 100 entries, and an empty array at the end.
        const entries = await new Promise((resolve, reject) => reader.readEntries(resolve, reject));
        if (entries.length === 0) return;
        await Promise.all(entries.map((child) => collectEntry(child, `${path}/`, found)));
    }
}

// Returns file system handles if the browser supports them. They stay valid after the tab is
// closed. Call this during the drop event too.
export async function handlesOfDrop(transfer) {
    const handles = await Promise.all(
        [...transfer.items].map((item) => item.getAsFileSystemHandle?.()),
    );
    return handles.filter(Boolean);
}

export async function collectHandles(handles) {
    const found = { files: [], folders: [] };
    const collect = async (handle, path) => {
        if (handle.kind === "file") {
            if (handle.name !== ".DS_Store") {
                found.files.push({ path, file: await handle.getFile() });
            }
            return;
        }
        found.folders.push(path);
        for await (const child of handle.values()) await collect(child, `${path}/${child.name}`);
    };
    for (const handle of handles) await collect(handle, handle.name);
    return found;
}

// `files` come from a file input, a folder input or the clipboard.
export function collectFiles(files) {
    const found = { files: [], folders: [] };
    const folders = new Set();
    for (const file of files) {
        const path = file.webkitRelativePath || file.name;
        found.files.push({ path, file });
        const names = path.split("/").slice(0, -1);
        names.forEach((_, index) => folders.add(names.slice(0, index + 1).join("/")));
    }
    found.folders = [...folders];
    return found;
}

// Opens the browser's file or folder picker.
export function pickFiles(isFolder) {
    return new Promise((resolve) => {
        const input = document.createElement("input");
        input.type = "file";
        input.multiple = true;
        input.webkitdirectory = isFolder;
        input.addEventListener("change", () => resolve(collectFiles(input.files)));
        input.click();
    });
}
