// Loads the rewind dialog, and opens it.
import { api } from "../api/client.js";
import { showLoadError } from "../api/connection.js";

export async function openRewind(id, title, request) {
    try {
        await import("./rewind-dialog.js");
    } catch {
        return showLoadError("Couldn't load this dialog.");
    }
    globalThis.cairnOpenRewind(api, id, title, request);
}
