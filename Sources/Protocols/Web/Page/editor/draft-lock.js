// Gives each draft to one tab at a time.
import { allDrafts } from "./drafts.js";

// Returns a draft of the same account and file that no tab uses, or else `fresh`. The draft belongs to
// this tab until the promise `released` settles.
export async function takeDraft(fresh, released) {
    if (!navigator.locks) return fresh;
    const stored = await allDrafts() ?? [];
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
