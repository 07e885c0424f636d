// Uploads the files that another app has sent to the installed page.
import { pickFolder } from "../base/lazy-dialogs.js";
import { itemsText } from "../base/format.js";
import { t } from "../base/messages.js";
import { showToast } from "../base/toasts.js";
import { collectFiles } from "./collect-files.js";
import { startUpload } from "./uploads.js";

// Any site can send files, so the user always confirms.
export async function offerReceivedFiles() {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => {
        const files = data.filter((file) => file instanceof File);
        if (files.length === 0) return showToast(t("No files arrived. Share them again."));
        pickFolder(
            t("Upload {items}", { items: itemsText(files) }),
            (name) => t("Upload to “{name}”", { name }),
            "root",
            new Set(),
            (id, name) => startUpload(collectFiles(files), id, name),
        );
    };
    (await navigator.serviceWorker.ready).active.postMessage("files", [port2]);
}
