// Says what the page can't do: while its server is away or drained, and after an upgrade.
import { h } from "../base/dom.js";
import { notify } from "../base/toasts.js";
import { remembered, state, update, watch } from "../base/state.js";

export const connectionNote = h("p.offline", { role: "alert", hidden: true });
const reloading = { title: "Reload", run: () => location.reload() };

export function watchConnection() {
    watch(["isConnected", "isDrained", "isOutdated"], showConnection);
    watch(["isConnected"], () => state.isConnected && checkVersion());
}

// The name of this script has its hash, so a server with another version doesn't know it.
export async function checkVersion() {
    const address = import.meta.url.replace("/kept/", "/web/");
    const answer = await fetch(address, { method: "HEAD", cache: "no-store" }).catch(() => null);
    if (answer) update({ isOutdated: answer.status === 404 });
}

// For a part of the page that is loaded when it is needed. `what` is a sentence about the consequence.
export async function notifyNotLoaded(what) {
    await checkVersion();
    const reason = state.isOutdated
        ? "Cairn was updated. Reload the page, then try again."
        : "Check your connection, then reload the page.";
    notify(`${what} ${reason}`, reloading, true);
}

function showConnection() {
    connectionNote.hidden = state.isConnected && !state.isOutdated;
    if (!state.isConnected) {
        connectionNote.replaceChildren(
            state.isDrained ? "This server is out of service." : "The server doesn't answer.",
            " You can look at what you have opened before. Changes have to wait.",
            ...otherServers(),
        );
    } else if (state.isOutdated) {
        connectionNote.replaceChildren(
            "Cairn was updated. Previews, settings and new uploads may need the new page.",
            h("button", { type: "button", onclick: reloading.run }, reloading.title),
        );
    }
}

// A sentence with links to the same place on other servers.
function otherServers() {
    const [first, second] = remembered("gateways", [])
        .filter((address) => address !== location.origin)
        .map((address) => h("a", { href: address + location.pathname }, new URL(address).host));
    if (!first || !navigator.onLine) return [];
    return [" Your files are also at ", first, ...(second ? [" and ", second] : []), "."];
}
