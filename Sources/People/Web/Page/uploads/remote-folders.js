// The folders that an upload needs, and what was in them before.

// Folders are looked up and made once each, parents first. `ask` sends a request and gives its answer.
export class UploadFolders {
    #folders = new Map(); // path → promise of { id, items: name → what is there already }

    constructor(root, ask) {
        this.ask = ask;
        this.#folders.set("", this.#look(root));
    }

    // The folder at this path below the upload's, as "Photos/2024".
    at(path) {
        if (!this.#folders.has(path)) this.#folders.set(path, this.#make(path));
        return this.#folders.get(path);
    }

    async #make(path) {
        const slash = path.lastIndexOf("/");
        const parent = await this.at(path.slice(0, Math.max(0, slash)));
        const name = path.slice(slash + 1).normalize("NFC");
        const known = parent.items.get(name);
        if (known?.type === "folder") return this.#look(known.file_id);
        const made = await this.ask("POST", "folders", { name, parent_folder_id: parent.id });
        return { id: made.file_id, items: new Map() };
    }

    async #look(id) {
        const items = new Map();
        let cursor = null;
        do {
            const place = cursor ? `&cursor=${encodeURIComponent(cursor)}` : "";
            const answer = await this.ask("GET", `folders/${id}/contents?limit=1000${place}`).catch(
                (problem) => {
                    // A link may let files in and show none.
                    if ([403, 404].includes(problem.status)) return { items: [] };
                    throw problem;
                },
            );
            for (const item of answer.items) items.set(item.name, item);
            ({ cursor } = answer);
        } while (cursor);
        return { id, items };
    }
}

// "report.txt" → "report (2).txt", or the first number that is free.
export function freeName(name, items) {
    const dot = name.lastIndexOf(".");
    const [stem, end] = dot > 0 ? [name.slice(0, dot), name.slice(dot)] : [name, ""];
    for (let number = 2;; number += 1) {
        const free = `${stem} (${number})${end}`;
        if (!items.has(free)) return free;
    }
}
