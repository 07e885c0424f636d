// Creates the server-side folders of an upload, and lists their existing items.

// Each folder is listed or created once, parents first. `api` sends a request.
export class RemoteFolders {
    #folders = new Map(); // path → promise of { id, items: name → existing item }

    constructor(root, api) {
        this.api = api;
        this.#folders.set("", this.#list(root));
    }

    // Returns the folder at a path relative to the upload's target, such as "Photos/2024".
    at(path) {
        if (!this.#folders.has(path)) this.#folders.set(path, this.#create(path));
        return this.#folders.get(path);
    }

    async #create(path) {
        const slash = path.lastIndexOf("/");
        const parent = await this.at(path.slice(0, Math.max(0, slash)));
        const name = path.slice(slash + 1).normalize("NFC");
        const existing = parent.items.get(name);
        if (existing?.type === "folder") return this.#list(existing.file_id);
        const created = await this.api("POST", "folders", { name, parent_folder_id: parent.id });
        return { id: created.file_id, items: new Map() };
    }

    async #list(id) {
        const items = new Map();
        let cursor = null;
        do {
            const cursorQuery = cursor ? `&cursor=${encodeURIComponent(cursor)}` : "";
            const response = await this.api(
                "GET",
                `folders/${id}/contents?limit=1000${cursorQuery}`,
            ).catch(
                (error) => {
                    // An upload-only link doesn't allow listing.
                    if ([403, 404].includes(error.status)) return { items: [] };
                    throw error;
                },
            );
            for (const item of response.items) items.set(item.name, item);
            ({ cursor } = response);
        } while (cursor);
        return { id, items };
    }
}

// "report.txt" → "report (2).txt", or the first number that is free.
export function uniqueName(name, items) {
    const dot = name.lastIndexOf(".");
    const [stem, end] = dot > 0 ? [name.slice(0, dot), name.slice(dot)] : [name, ""];
    for (let number = 2;; number += 1) {
        const free = `${stem} (${number})${end}`;
        if (!items.has(free)) return free;
    }
}
