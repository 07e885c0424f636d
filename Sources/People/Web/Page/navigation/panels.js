// Places that aren't lists of files: notifications, the settings, and the servers.
import { defineCommands } from "../base/commands.js";
import { notifyNotLoaded } from "../api/connection.js";
import { h, setAttributes } from "../base/dom.js";
import { notify, notifyProblem } from "../base/toasts.js";
import { placeKinds } from "./places.js";
import { ask } from "../api/client.js";
import { applyTheme, refreshSpace } from "./sidebar.js";
import { remember, remembered, state } from "../base/state.js";
import { view } from "../viewer/open-viewer.js";

export const panelView = h("div.panel-view", { hidden: true, role: "region", tabindex: "-1" });
const loaders = {
    settings: () => import("../account/settings.js"),
    admin: () => import("../admin/admin.js"),
    notifications: () => import("../account/notifications.js"),
};
let goToPlace = null;

export function isPanel(place) {
    return place.kind in loaders;
}

export function setUpPanels(go) {
    goToPlace = go;
    defineCommands({
        settings: {
            title: "Settings",
            icon: "settings",
            keys: ["Ctrl+,"],
            run: () => go({ kind: "settings" }),
        },
        admin: { title: "Servers and people", icon: "server", run: () => go({ kind: "admin" }) },
    });
}

async function openByID(id) {
    try {
        const item = await ask("GET", `files/${id}`);
        if (item.type === "folder") goToPlace({ kind: "folder", id });
        else view(item);
    } catch (problem) {
        notifyProblem("It can't be opened.", problem);
    }
}

export async function showPanel(place) {
    const { title } = placeKinds[place.kind];
    document.title = `${title} – Cairn`;
    document.querySelector(".crumbs").replaceChildren(h("ol", {}, h("li", {}, h("h1", {}, title))));
    panelView.replaceChildren();
    try {
        await loaders[place.kind]();
    } catch {
        return notifyNotLoaded("This can't be shown.");
    }
    if (state.place !== place) return;
    const panel = document.createElement(`cairn-${place.kind}`);
    panel.host = {
        ask,
        notify,
        notifyProblem,
        openItem: openByID,
        refreshPerson: refreshSpace,
        person: state.person,
        theme: remembered("theme", "system"),
        setTheme: (name) => {
            remember("theme", name);
            applyTheme();
        },
    };
    panelView.append(panel);
    setAttributes(panelView, { "aria-label": title });
    if ([document.body, null].includes(document.activeElement)) panelView.focus();
}
