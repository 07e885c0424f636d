// Dialogs that are loaded when they are first opened.
import { showLoadError } from "../api/connection.js";
import { t } from "./messages.js";

const lazy = (load, name) => async (...options) => {
    const module = await load().catch(() => showLoadError(t("Couldn't load this dialog.")));
    module?.[name](...options);
};

export const openAuditLog = lazy(() => import("../sharing/audit-log.js"), "openAuditLog");
export const pickFolder = lazy(() => import("../actions/folder-picker.js"), "pickFolder");
export const openRewind = lazy(() => import("../rewind/rewind-dialog.js"), "openRewind");
export const openSharing = lazy(() => import("../sharing/share-dialog.js"), "openSharing");
