// Dialogs that are loaded when they are first opened. Each bundle defines a global function.
import { showLoadError } from "../api/connection.js";

const lazy = (load, name) => async (...options) => {
    try {
        await load();
    } catch {
        return showLoadError("Couldn't load this dialog.");
    }
    globalThis[name](...options);
};

export const openAuditLog = lazy(() => import("../sharing/audit-log.js"), "cairnOpenAuditLog");
export const pickFolder = lazy(() => import("../actions/folder-picker.js"), "cairnPickFolder");
export const openRewind = lazy(() => import("../rewind/rewind-dialog.js"), "cairnOpenRewind");
