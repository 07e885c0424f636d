// Shows the large files that other devices are uploading to the open folder.
import { api } from "../api/client.js";
import { h } from "../base/dom.js";
import { sizeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { state, watch } from "../base/state.js";
import { isRoot } from "../list/folder-cache.js";

// The start of an upload isn't in the change feed, so the page has to ask.
const [busyMilliseconds, idleMilliseconds] = [2000, 30_000];
export const incomingUploads = h("ul.incoming", { "aria-label": t("Arriving files") });
let timer = 0;

// `isUploading` returns whether this page has uploads of its own, which the drawer shows.
export function watchIncomingUploads(isUploading) {
    const checkSoon = (delay) => {
        clearTimeout(timer);
        timer = setTimeout(check, delay);
    };
    const check = async () => {
        const { place } = state;
        const isWanted = state.user && place.kind === "folder" && !document.hidden &&
            state.isConnected && !isUploading();
        const { items } = isWanted && await api("GET", "uploads").catch(() => null) ||
            { items: [] };
        if (place !== state.place) return;
        const isHere = ({ target_id: id }) =>
            id === place.id || place.id === "root" && isRoot(id) ||
            state.listing?.indexOf(id) >= 0 &&
                state.listing.items[state.listing.indexOf(id)].type === "file";
        const arriving = items.filter((upload) => upload.size && isHere(upload));
        incomingUploads.replaceChildren(...arriving.slice(0, 3).map(row));
        checkSoon(arriving.length > 0 ? busyMilliseconds : idleMilliseconds);
    };
    watch(["place"], () => incomingUploads.replaceChildren());
    const isBusy = () => state.user?.quota?.reserved || incomingUploads.hasChildNodes();
    watch(["place", "user"], () => checkSoon(isBusy() ? 0 : idleMilliseconds));
}

/** @param {API.Upload} upload */
function row({ name, size, received }) {
    const title = name ?? t("Unnamed file");
    return h(
        "li",
        {},
        h("span", {}, title),
        h("progress", { max: size, value: received, "aria-label": title }),
        h(
            "span.hint",
            {},
            t("{part} of {total}", { part: sizeText(received), total: sizeText(size) }),
        ),
    );
}
