// The list of places, the space that is used, and the account.
import { forgetAccount } from "../api/offline-cache.js";
import { cairnMark, h, icon } from "../base/dom.js";
import { run } from "../base/commands.js";
import { sizeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";
import { notifyProblem } from "../base/toasts.js";
import { addressOf, placeKinds } from "./places.js";
import { hasRoute } from "../api/routes.js";
import { ask } from "../api/client.js";
import { remembered, state, update } from "../base/state.js";

const clusterTitle = h("span", {}, "Cairn");
const unseenCount = h("span.badge", { hidden: true });
const placeLinks = h("ul", {});
const space = h("div.space-used", { hidden: true });
const accountName = h("span", {});
const accountInitial = h("span.initial", { "aria-hidden": "true" });
const accountButton = h(
    "button.account",
    { type: "button", "aria-haspopup": "menu", onclick: openAccountMenu },
    accountInitial,
    accountName,
    icon("up"),
);
// On narrow screens it opens over the page.
export const sidebar = h(
    "nav.sidebar",
    { popover: "auto", "aria-label": "Places" },
    h("a.brand", { href: "/drive" }, cairnMark(), clusterTitle),
    placeLinks,
    h("div.sidebar-end", {}, space, accountButton),
);
sidebar.addEventListener("click", (event) => {
    if (event.target.closest("a") && sidebar.matches(":popover-open")) sidebar.hidePopover();
});

const listedKinds = [
    "folder",
    "photos",
    "recent",
    "starred",
    "shared",
    "shares",
    "notifications",
    "trash",
];

let placesKey = "";

export function showPlaces() {
    const key = [
        state.place.kind,
        ...listedKinds.filter((kind) => hasRoute(placeKinds[kind].route)),
    ].join();
    if (key === placesKey) return;
    placesKey = key;
    placeLinks.replaceChildren(
        ...listedKinds.filter((kind) => hasRoute(placeKinds[kind].route)).map((kind) => {
            const place = kind === "folder" ? { kind, id: "root" } : { kind };
            const isCurrent = state.place.kind === kind;
            const drop = { folder: "root", trash: "trash" }[kind];
            return h(
                "li",
                {},
                h(
                    "a",
                    {
                        href: addressOf(place),
                        "aria-current": isCurrent ? "true" : null,
                        "data-drop": drop,
                        "data-drop-name": placeKinds[kind].title,
                    },
                    icon(placeKinds[kind].icon),
                    placeKinds[kind].title,
                    kind === "notifications" && unseenCount,
                ),
            );
        }),
    );
}

export function showAccount() {
    const { person } = state;
    const name = person.display_name ?? person.name;
    clusterTitle.textContent = person.cluster_title || "Cairn";
    unseenCount.hidden = !person.unseen_count;
    unseenCount.textContent = `${person.unseen_count} new`;
    accountName.textContent = name;
    accountInitial.textContent = [...name][0].toUpperCase();
    const { quota } = person;
    space.hidden = !quota;
    if (!quota) return;
    const share = quota.total ? quota.used / quota.total : 0;
    space.classList.toggle("scarce", share > 0.9);
    space.replaceChildren(
        h("progress", { max: 1, value: share, "aria-label": "Space used" }),
        h("p", {}, `${sizeText(quota.used)} of ${sizeText(quota.total)} used`),
    );
}

// The used space and the number of new notifications.
export async function refreshSpace() {
    if (state.person) update({ person: await ask("GET", "me") });
}

export function applyTheme() {
    const theme = remembered("theme", "system");
    if (theme === "system") delete document.documentElement.dataset.theme;
    else document.documentElement.dataset.theme = theme;
}

function openAccountMenu() {
    openMenu([
        { title: "Settings", icon: "settings", run: () => run("settings") },
        ...(state.person.is_administrator && hasRoute("GET admin/status")
            ? [{ title: placeKinds.admin.title, icon: "server", run: () => run("admin") }]
            : []),
        { title: "Keys", icon: "keyboard", keys: "?", run: () => run("keys") },
        null,
        { title: "Log out", icon: "leave", run: logOut },
    ], accountButton);
}

async function logOut() {
    let problem = null;
    await ask("POST", "logout").catch((error) => {
        problem = error;
    });
    await forgetAccount();
    if (problem && problem.status !== 401) {
        return notifyProblem(
            "Your session hasn't ended yet: log out again later. This browser keeps nothing of it.",
            problem,
        );
    }
    // What this page has seen shall be gone from its memory as well.
    location.assign("/drive");
}
