// Keeps an editor's unsent text in IndexedDB, so that it survives its tab.
import { withObjectStore } from "../base/database.js";

const withStore = (run) => withObjectStore("cairn-editor", "drafts", "readwrite", run);

export const saveDraft = (draft) => withStore((store) => store.put(draft));
export const deleteDraft = ({ key }) => withStore((store) => store.delete(key));
export const clearDrafts = () => withStore((store) => store.clear());

// Returns a draft of the same account and file that no tab uses, or else `fresh`. The draft belongs to
// this tab until the promise `released` settles.
export async function takeDraft(fresh, released) {
    if (!navigator.locks) return fresh;
    const stored = await withStore((store) => store.getAll()) ?? [];
    for (const draft of [...stored.filter(({ owner }) => owner === fresh.owner), fresh]) {
        const isFree = await new Promise((resolve) =>
            navigator.locks.request(`cairn-draft-${draft.key}`, { ifAvailable: true }, (lock) => {
                resolve(Boolean(lock));
                return released;
            })
        );
        if (isFree) return draft;
    }
}
