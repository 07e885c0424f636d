// The sidebar has the navigation, the storage meter and the account menu.
import { clearAccountData } from "../api/offline-cache.js";
import { h, icon, logo, replaceKeepingFocus } from "../base/dom.js";
import { run } from "../base/commands.js";
import { sizeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";
import { t } from "../base/messages.js";
import { showError } from "../base/toasts.js";
import { placeKinds, urlOf } from "./places.js";
import { hasRoute } from "../api/routes.js";
import { api } from "../api/client.js";
import { loadPreference, state, update } from "../base/state.js";

const clusterTitle = h("span", {}, "Cairn");
const unreadBadge = h("span.badge", { hidden: true });
const placeLinks = h("ul", {});
const storageMeter = h("a.storage-meter", { href: "/drive/storage", hidden: true });
export const bell = h(
    "a.icon-button.bell",
    { href: "/drive/notifications", title: placeKinds.notifications.title },
    icon("bell"),
    h("span.visually-hidden", {}, placeKinds.notifications.title),
    unreadBadge,
);
// Phones show the main places at the bottom.
export const bottomTabs = h("nav.bottom-tabs", { "aria-label": t("Main places") });
const tabTitles = {
    folder: t("Files"),
    photos: t("Photos"),
    shared: t("Shared"),
    recent: t("Recent"),
};
const accountName = h("span", {});
const avatar = h("span.avatar", { "aria-hidden": "true" });
const accountButton = h(
    "button.account",
    { type: "button", "aria-haspopup": "menu", onclick: openAccountMenu },
    avatar,
    accountName,
    icon("up"),
);
// On narrow screens the sidebar opens over the page.
export const sidebar = h(
    "nav.sidebar",
    { popover: "auto", "aria-label": t("Main navigation") },
    h("a.brand", { href: "/drive" }, logo(), clusterTitle),
    placeLinks,
    h("div.sidebar-end", {}, storageMeter, accountButton),
);
sidebar.addEventListener("click", (event) => {
    if (event.target.closest("a") && sidebar.matches(":popover-open")) sidebar.hidePopover();
});

const listedKinds = [
    "folder",
    "teams",
    "photos",
    "recent",
    "starred",
    "shared",
    "shares",
    "trash",
];

const listedTeamCountMax = 8;
let placesKey = "";

// Returns the sidebar's links. A team is listed by name, and its `key` is the ID of its root.
function listedPlaces() {
    return listedKinds.filter((kind) => hasRoute(placeKinds[kind].route)).flatMap((kind) => {
        const { title, icon } = placeKinds[kind];
        const drop = { folder: "root", trash: "trash" }[kind];
        const teams = kind === "teams" ? state.teams.slice(0, listedTeamCountMax) : [];
        return [
            { key: kind, href: urlOf({ kind, id: "root" }), title, icon, drop },
            ...teams.map(({ display_name: name, root_folder_id: id }) => ({
                key: id,
                href: urlOf({ kind: "folder", id }),
                title: name,
                icon: null,
                drop: id,
            })),
        ];
    });
}

export function showPlaces() {
    const { place, section } = state;
    const places = listedPlaces();
    let current = place.team ? "teams" : place.kind === "folder" ? section : place.kind;
    if (current.includes("-") && !places.some(({ key }) => key === current)) current = "teams";
    const key = [current, ...places.map(({ key, title }) => key + title)].join();
    if (key === placesKey) return;
    placesKey = key;
    const link = (entry) =>
        h(
            "a",
            {
                href: entry.href,
                "aria-current": current === entry.key ? "true" : null,
                "data-drop": entry.drop,
                "data-drop-name": entry.title,
            },
            entry.icon ? icon(entry.icon) : h("span.icon"),
            h("span.place-name", {}, entry.title),
        );
    replaceKeepingFocus(placeLinks, places.map((entry) => h("li", {}, link(entry))));
    const tabs = places.filter(({ key }) => key in tabTitles);
    replaceKeepingFocus(bottomTabs, tabs.map((tab) => link({ ...tab, title: tabTitles[tab.key] })));
}

export async function refreshTeams() {
    const { items } = await api("GET", "teams");
    update({ teams: items.filter((team) => team.permission && !team.deleted_at) });
}

export function showAccount() {
    const { user } = state;
    const name = user.display_name ?? user.name;
    clusterTitle.textContent = user.cluster_title || "Cairn";
    unreadBadge.hidden = !user.unread_count;
    unreadBadge.replaceChildren(
        String(user.unread_count),
        h("span.visually-hidden", {}, " ", t("new")),
    );
    accountName.textContent = name;
    avatar.textContent = [...name][0].toUpperCase();
    const { quota } = user;
    storageMeter.hidden = !quota;
    if (!quota) return;
    const used = quota.used + quota.metadata;
    const fraction = quota.total ? used / quota.total : 0;
    storageMeter.classList.toggle("almost-full", fraction > 0.9);
    storageMeter.replaceChildren(
        h("progress", { max: 1, value: fraction, "aria-label": t("Storage used") }),
        h("p", {
            title: t("{files} of files, {metadata} of names, comments and other details", {
                files: sizeText(quota.used),
                metadata: sizeText(quota.metadata),
            }),
        }, t("{used} of {total} used", { used: sizeText(used), total: sizeText(quota.total) })),
        ...quota.reserved
            ? [h("p", {}, t("{size} in unfinished uploads", { size: sizeText(quota.reserved) }))]
            : [],
    );
}

// Reloads the account, which includes the storage usage and the unread count.
export async function refreshUser() {
    if (state.user) update({ user: await api("GET", "me") });
}

export function applyTheme() {
    const theme = loadPreference("theme", "system");
    if (theme === "system") delete document.documentElement.dataset.theme;
    else document.documentElement.dataset.theme = theme;
}

function openAccountMenu() {
    openMenu([
        { title: t("Settings"), icon: "settings", run: () => run("settings") },
        { title: t("Connect a device"), icon: "link", run: () => run("connect") },
        ...(state.user.is_administrator && hasRoute("GET admin/status")
            ? [{ title: placeKinds.admin.title, icon: "server", run: () => run("admin") }]
            : []),
        ...(state.user.is_auditor
            ? [{ title: placeKinds.holds.title, icon: "lock", run: () => run("holds") }]
            : []),
        { title: t("Keyboard shortcuts"), icon: "keyboard", keys: "?", run: () => run("keys") },
        null,
        { title: t("Log out"), icon: "leave", run: logOut },
    ], accountButton);
}

async function logOut() {
    const failure = await api("POST", "logout").then(() => null, (error) => error);
    await clearAccountData();
    if (failure && failure.status !== 401) {
        return showError(
            t("Couldn't log you out on the server, so try again later. Your data was removed from this browser."),
            failure,
        );
    }
    // Reloading also clears the account's data from memory.
    location.assign("/drive");
}
