// Shows a banner while the server is unreachable or drained, and after an upgrade.
import { assetURL } from "../assets.js";
import { h } from "../base/dom.js";
import { t, tParts } from "../base/messages.js";
import { showToast } from "../base/toasts.js";
import { loadPreference, state, update, watch } from "../base/state.js";

export const connectionBanner = h("p.offline", { role: "alert", hidden: true });
const reloading = { title: t("Reload"), run: () => location.reload() };

export function watchConnection() {
    watch(["isConnected", "isDrained", "isOutdated"], showConnection);
    watch(["isConnected"], () => state.isConnected && checkVersion());
}

// Detects a server upgrade: the addresses of the page's files contain its version, so a server with
// another version answers 404.
export async function checkVersion() {
    const url = assetURL("contents.txt");
    const response = await fetch(url, { method: "HEAD", cache: "no-store" }).catch(() => null);
    if (response) update({ isOutdated: response.status === 404 });
}

// Reports that a bundle could not be loaded on demand. `summary` says what failed as a result.
export async function showLoadError(summary) {
    await checkVersion();
    const reason = state.isOutdated
        ? t("Cairn was updated. Reload the page, then try again.")
        : t("Check your connection, then reload the page.");
    showToast(`${summary} ${reason}`, reloading, true);
    return null;
}

function showConnection() {
    connectionBanner.hidden = state.isConnected && !state.isOutdated;
    if (!state.isConnected) {
        connectionBanner.replaceChildren(
            state.isDrained ? t("This server is out of service.") : t("Can't reach the server."),
            " ",
            t("You can browse folders you opened before, but you can't make changes."),
            ...otherServers(),
        );
    } else if (state.isOutdated) {
        connectionBanner.replaceChildren(
            t("Cairn was updated. Reload the page to keep using previews, settings and uploads."),
            h("button", { type: "button", onclick: reloading.run }, reloading.title),
        );
    }
}

// Returns a sentence with links to the same page on other nodes.
function otherServers() {
    const [first, second] = loadPreference("gateways", [])
        .filter((url) => url !== location.origin)
        .map((url) => h("a", { href: url + location.pathname }, new URL(url).host));
    if (!first || !navigator.onLine) return [];
    return [
        " ",
        ...second
            ? tParts("Your files are also available at {first} and {second}.", { first, second })
            : tParts("Your files are also available at {first}.", { first }),
    ];
}
