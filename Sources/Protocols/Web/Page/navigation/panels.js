// Panels are the places that aren't file lists: notifications, storage, settings and administration.
import { defineCommands } from "../base/commands.js";
import { showLoadError } from "../api/connection.js";
import { h, setAttributes } from "../base/dom.js";
import { t } from "../base/messages.js";
import { showError } from "../base/toasts.js";
import { placeKinds } from "./places.js";
import { api } from "../api/client.js";
import { loadPreference, state } from "../base/state.js";
import { view } from "../viewer/open-viewer.js";
import { movedItem } from "./moved.js";
import { go } from "./go.js";

export const panelView = h("div.panel-view", { hidden: true, role: "region", tabindex: "-1" });
const loaders = {
    settings: () => import("../account/settings.js"),
    admin: () => import("../admin/admin.js"),
    teams: () => import("../teams/teams.js"),
    holds: () => import("../admin/holds.js"),
    notifications: () => import("../account/notifications.js"),
    storage: () => import("../account/storage.js"),
};

export function isPanel(place) {
    return place.kind in loaders;
}

export function setUpPanels() {
    defineCommands({
        settings: {
            title: t("Settings"),
            icon: "settings",
            keys: ["Ctrl+,"],
            run: () => go({ kind: "settings" }),
        },
        connect: { title: t("Connect a device"), icon: "link", run: connectDevice },
        holds: { title: t("Legal holds"), icon: "lock", run: () => go({ kind: "holds" }) },
        admin: { title: t("Administration"), icon: "server", run: () => go({ kind: "admin" }) },
    });
    // The service worker sends this message when the user clicks a desktop notification.
    navigator.serviceWorker?.addEventListener("message", () => {
        if (state.user) go({ kind: "notifications" });
    });
}

// Subscribes a new session to desktop notifications, if this user has turned them on here.
export async function renewPush() {
    if (!state.user || loadPreference("push", null) !== state.user.user_id) return;
    await (await import("../account/push.js")).renewPush();
}

async function connectDevice() {
    const dialog = await import("../account/connect.js")
        .catch(() => showLoadError(t("Couldn't load this dialog.")));
    // If the settings are open, they list the new token.
    dialog?.openConnectDialog(() => panelView.querySelector("cairn-settings")?.reload());
}

export async function openByID(id) {
    try {
        const item = await movedItem(id) ?? await api("GET", `files/${id}`);
        if (item.type === "folder") go({ kind: "folder", id: item.file_id });
        else view(item);
    } catch (error) {
        showError(t("Couldn't open this item."), error);
    }
}

export async function showPanel(place) {
    const { title } = placeKinds[place.kind];
    document.title = `${title} – Cairn`;
    document.querySelector(".breadcrumbs").replaceChildren(
        h("ol", {}, h("li", {}, h("h1", {}, title))),
    );
    panelView.replaceChildren();
    try {
        await loaders[place.kind]();
    } catch {
        return showLoadError(t("Couldn't load this page."));
    }
    if (state.place !== place) return;
    panelView.append(h(`cairn-${place.kind}`));
    setAttributes(panelView, { "aria-label": title });
    if (document.activeElement === document.body) panelView.focus();
}
