// Keeps an editor's unsent text in IndexedDB, so that it survives its tab.
import { withObjectStore } from "../base/database.js";

const withStore = (run) => withObjectStore("cairn-editor", "drafts", "readwrite", run);

export const allDrafts = () => withStore((store) => store.getAll());
export const saveDraft = (draft) => withStore((store) => store.put(draft));
export const deleteDraft = ({ key }) => withStore((store) => store.delete(key));
export const clearDrafts = () => withStore((store) => store.clear());
