// The file browser shows a folder or another list of files, with its toolbar and breadcrumbs.
import { h, icon, iconButton, replaceKeepingFocus, setAttributes } from "../base/dom.js";
import { errorMessage, request } from "../api/request.js";
import { isEnabled, menuEntries, run, titleOf } from "../base/commands.js";
import { isOwn, isRoot, isTeamRoot, listingOf, pathTo } from "./folder-cache.js";
import { hasTimeline, savedView, saveFolderPreferences } from "./folder-cache.js";
import { showDetails } from "./details.js";
import {
    canWriteHere,
    defineFileCommands,
    itemCommands,
    newCommands,
    placeCommands,
} from "../actions/file-commands.js";
import { Grid } from "./grid.js";
import { isMenuKey, listenToGrid } from "./grid-input.js";
import { openMenu } from "../base/menus.js";
import { numberText, plural, t } from "../base/messages.js";
import { placeKinds, urlOf } from "../navigation/places.js";
import { announce } from "../base/toasts.js";
import { promptForText } from "../base/dialogs.js";
import { renameItem } from "../actions/operations.js";
import { editName } from "../actions/rename.js";
import { searchNotice, showSearchSummary } from "../navigation/search.js";
import { Selection } from "./selection.js";
import { api } from "../api/client.js";
import { accessRequest } from "../sharing/share-commands.js";
import { loadPreference, state, update, watch } from "../base/state.js";
import { view } from "../viewer/open-viewer.js";
import { YearSlider } from "../photos/year-slider.js";
import { incomingUploads } from "../uploads/incoming.js";
import { go } from "../navigation/go.js";

const scrollTops = new Map(); // by URL
const cursors = new Map(); // URL → ID of the item that had the cursor
const viewButtons = {
    list: ["list", t("List view")],
    tiles: ["tiles", t("Grid view")],
    timeline: ["calendar", t("Timeline view")],
};
const barCommands = [
    "restore",
    "share",
    "download",
    "move",
    "star",
    "decline",
    "trash",
    "deletePermanently",
];

let lastResults = null;
const grid = new Grid(sortBy);
const yearSlider = new YearSlider(grid);
grid.onscroll = () => yearSlider.follow();
const message = h("div.message", { hidden: true });
let placeName = null; // set until it has been announced to screen readers
const toolbar = h("div.toolbar", { role: "toolbar", "aria-label": t("Files") });
const selectionStatus = h("p.visually-hidden", { role: "status" });
const vaultNotice = h("p.vault-notice", { role: "status" });
export const filesView = h(
    "div.files",
    {},
    selectionStatus,
    toolbar,
    h("div.stage", {}, grid.element, yearSlider.element, message),
    searchNotice,
    vaultNotice,
    incomingUploads,
);
export const breadcrumbs = h("nav.breadcrumbs", { "aria-label": t("Breadcrumb") });

export function setUpFiles() {
    watch(["routeCount", "isShowingDetails"], () => state.listing && showToolbar());
    defineFileCommands({
        open: (item) => {
            if (item.type === "folder") {
                go({ kind: "folder", id: item.file_id, code: state.place.code });
            } else view(item, () => grid.reveal(state.selection.cursor));
        },
        edit: (item) => view(item, () => grid.reveal(state.selection.cursor), true),
        rename: (item) => editName(grid, item),
        showInFolder: (item) => {
            const id = isRoot(item.parent_folder_id) ? "root" : item.parent_folder_id;
            const folder = { kind: "folder", id };
            cursors.set(urlOf(folder), item.file_id);
            go(folder);
        },
        goUp: async () => {
            const path = await pathTo(state.place.id);
            if (path.length === 0 || state.place.id === state.guest?.file_id) return;
            const parent = {
                kind: "folder",
                id: path.at(-2)?.file_id ?? "root",
                code: state.place.code,
            };
            cursors.set(urlOf(parent), path.at(-1).file_id);
            go(parent);
        },
    });
    listenToGrid(
        grid,
        run,
        (event, isItemMenu) =>
            openMenu(menuEntries(isItemMenu ? itemCommands : placeCommands), menuAnchor(event)),
    );
}

function menuAnchor(event) {
    if (event.target.closest?.(".more-button")) return event.target.closest(".more-button");
    if (!isMenuKey(event)) return event;
    return grid.elementAt(state.selection.cursor)?.querySelector(".label") ?? grid.head;
}

function showAs(view) {
    const { place, listing } = state;
    saveFolderPreferences(urlOf(place), { view });
    if (listingOf(place) === listing) {
        update({ view });
        return showList();
    }
    leaveFiles();
    scrollTops.delete(urlOf(place));
    showFiles(place);
    showDetails();
}

function sortBy(by) {
    const { order } = state.listing;
    const isDescending = order.by === by ? !order.isDescending : by !== "name";
    state.listing.sort({ ...order, by, isDescending });
    saveFolderPreferences(urlOf(state.place), { order: { by, isDescending } });
    showList();
}

export function leaveFiles() {
    if (!state.listing) return;
    const url = urlOf(state.place);
    scrollTops.set(url, grid.element.scrollTop);
    const id = state.listing.items[state.selection.cursor]?.file_id;
    if (id && !cursors.has(url)) cursors.set(url, id);
    lastResults = state.place.kind === "search" ? state.listing.items : null;
    state.listing.onchange = () => {};
    update({ listing: null, selection: null });
}

// Brings a folder's small files back from the cold store, once the user stays in it. Files under
// 256 KiB never go there.
function warmSoon(place, listing) {
    if (place.kind !== "folder" || state.guest) return;
    setTimeout(() => {
        const hasCandidate = listing.items.some((item) => item?.size >= 256 << 10);
        if (state.listing !== listing || !hasCandidate) return;
        request("POST", `files/${place.id}/warm`).catch(() => {});
    }, 1000);
}

export function showFiles(place, response = null) {
    const url = urlOf(place);
    const listing = listingOf(place);
    // While the user types, the previous results stay until new ones arrive.
    if (place.kind === "search" && !listing.isLoaded && lastResults) listing.items = lastResults;
    const selection = new Selection(listing);
    update({ listing, selection, view: savedView(place) });
    selection.onchange = () => {
        grid.showSelection();
        showToolbar();
        showDetails();
    };
    listing.onchange = () => {
        if (state.guest && state.view === "list" && isAlbum(place, listing)) showAs("tiles");
        selection.reconcile();
        restoreCursor(url);
        grid.render();
        showMessage();
        showToolbar();
        showSearchSummary();
        announcePlace();
    };
    setAttributes(document.querySelector("main"), {
        "data-drop": place.kind === "folder" ? place.id : null,
    });
    placeName = null;
    showList(scrollTops.get(url));
    restoreCursor(url);
    update({ permissionLoaded: showBreadcrumbs(place) });
    showSearchSummary();
    warmSoon(place, listing);
    // Focusing the grid forces a layout, so that waits until the grid has content.
    if (listing.isLoaded) focusList();
    else requestAnimationFrame(focusList);
    return response ?? listing.refresh();
}

// A guest sees a folder of photos as a gallery, until they choose a view.
function isAlbum(place, { items }) {
    return !loadPreference("folders", {})[urlOf(place)]?.view && items.length > 2 &&
        items.slice(0, 200).every((item) => /^(image|video)\//.test(item?.mime_type));
}

// Announces the current location to screen readers once its name and its listing have loaded.
function announcePlace() {
    const { listing } = state;
    if (!placeName || !listing?.isLoaded) return;
    announce(
        `${placeName}: ${
            listing.count > 0
                ? plural(listing.count, "{count} item", "{count} items")
                : t("no items")
        }`,
    );
    placeName = null;
}

// Focuses the grid, unless another element has the focus.
function focusList() {
    if (document.activeElement === document.body) grid.element.focus({ preventScroll: true });
}

// Restores the cursor when the user returns to a folder.
function restoreCursor(url) {
    if (!cursors.has(url) || !state.listing.isLoaded) return;
    const index = state.listing.indexOf(cursors.get(url));
    cursors.delete(url);
    if (index < 0) return;
    state.selection.only(index);
    grid.reveal(index);
}

function showList(scrollTop) {
    const { listing, selection, view, place } = state;
    const kind = placeKinds[place.kind];
    grid.show(
        { listing, selection, view, time: kind.time, timeTitle: kind.timeTitle },
        kind.title,
        scrollTop,
    );
    showMessage();
    showToolbar();
}

// MARK: Breadcrumbs, empty state and toolbar

function listStep(kind) {
    return { name: placeKinds[kind].title, url: urlOf({ kind }), id: null };
}

function folderMenuButton(folder) {
    const open = (event) => {
        run("clear");
        const rename = async (name) => {
            await renameItem(folder, name);
            showBreadcrumbs(state.place);
        };
        const own = [
            ...menuEntries(["share", "copyLink"], [folder]),
            ...canWriteHere() && !isTeamRoot(folder)
                ? [{
                    title: t("Rename"),
                    icon: "pencil",
                    run: () =>
                        promptForText(t("Rename"), t("Name"), folder.name, t("Save"), rename),
                }]
                : [],
        ];
        const entries = [
            ...own,
            ...own.length ? [null] : [],
            ...menuEntries(placeCommands),
        ];
        openMenu(entries, event.currentTarget);
    };
    return iconButton("down", t("Folder menu"), open, { "aria-haspopup": "menu" });
}

async function showBreadcrumbs(place) {
    const kind = placeKinds[place.kind];
    const isGuest = Boolean(state.guest);
    let top = isGuest
        ? { name: state.guest.name, url: `/s/${place.code}`, id: state.guest.file_id }
        : { name: kind.title, url: "/drive", id: "root" };
    const show = (steps) => {
        const name = steps.at(-1).name;
        document.title = `${name} – Cairn`;
        setAttributes(document.querySelector("main"), { "data-drop-name": name });
        setAttributes(grid.element, { "aria-label": name });
        placeName = name;
        announcePlace();
        breadcrumbs.replaceChildren(h(
            "ol",
            {},
            steps.map((step, index) => {
                if (index === steps.length - 1) {
                    return h(
                        "li",
                        {},
                        h("h1", { "aria-current": "page" }, step.name),
                        step.folder && folderMenuButton(step.folder),
                    );
                }
                return h(
                    "li",
                    {},
                    h("a", {
                        href: step.url,
                        "data-drop": step.id,
                        "data-drop-name": step.name,
                    }, step.name),
                    icon("right"),
                );
            }),
        ));
    };
    update({ permission: "owner" });
    if (place.team) {
        return show([listStep("teams"), {
            name: t("Trash of {name}", {
                name: state.teams.find(({ name }) => name === place.team)?.display_name ??
                    place.team,
            }),
        }]);
    }
    if (place.kind !== "folder" || isRoot(place.id) || place.id === state.guest?.file_id) {
        update({ section: "folder" });
        return show([top]);
    }
    try {
        let [path, section] = [await pathTo(place.id), "folder"];
        if (isGuest) {
            path = path.slice(
                path.findIndex((folder) => folder.file_id === state.guest.file_id) + 1,
            );
        } else if (!await isOwn(place.id)) {
            const { permissions } = await api("GET", `files/${place.id}`);
            if (state.place !== place) return;
            section = path.find(isTeamRoot)?.file_id ?? "shared";
            top = listStep(section === "shared" ? "shared" : "teams");
            update({ permission: permissions.at(-1) });
            showToolbar();
        }
        if (state.place !== place) return;
        update({ section });
        show([
            top,
            ...path.map((folder) => ({
                folder,
                name: folder.name,
                id: folder.file_id,
                url: urlOf({ ...place, id: folder.file_id }),
            })),
        ]);
    } catch {
        if (state.place === place) show([top]); // the listing shows the error
    }
}

function showMessage() {
    vaultNotice.textContent = state.place.kind === "folder" && state.listing.isVault
        ? t("This folder is an encrypted vault. Open it with Cryptomator or “cairn vault unlock”.")
        : "";
    const { listing, place } = state;
    const kind = placeKinds[place.kind];
    const isEmpty = listing.isLoaded && listing.count === 0;
    const hasFailed = listing.error && !listing.isLoaded;
    message.hidden = !hasFailed && listing.count > 0;
    setAttributes(grid.element, { "aria-busy": !listing.isLoaded && !listing.error });
    message.className = "message";
    if (hasFailed) {
        // A file's URL also names its folder. Request access to the file only.
        const id = new URLSearchParams(location.search).get("view") ?? place.id;
        const action = accessRequest(id, listing.error) ??
            { title: t("Try again"), run: () => listing.refresh() };
        message.replaceChildren(
            icon("warning"),
            h("h2", {}, t("Couldn't open this folder")),
            h(
                "p",
                {},
                state.isConnected
                    ? errorMessage(listing.error)
                    : t("This folder isn't available offline. It will load when you reconnect."),
            ),
            h("button.primary", { type: "button", onclick: action.run }, action.title),
        );
    } else if (!listing.isLoaded) {
        message.classList.add("delayed"); // appears only if loading is slow
        message.replaceChildren(h("p", {}, t("Loading…")));
    } else if (isEmpty) {
        const [title, text] = (state.view === "timeline" ? placeKinds.photos : kind).empty;
        message.replaceChildren(icon(kind.icon), h("h2", {}, title), h("p", {}, text));
    }
}

let toolbarKey = "";

function showToolbar() {
    // Most cursor moves don't change the toolbar, so it is rebuilt only when one of these values
    // changes.
    const { selection, listing, view, isShowingDetails } = state;
    const key = JSON.stringify([
        selection.count,
        listing.count,
        listing.isLoaded,
        listing.isPartial,
        view,
        isShowingDetails,
        canWriteHere(),
        hasPhotos(listing),
        [...barCommands, "emptyTrash", "downloadAll"].map((name) =>
            isEnabled(name) && titleOf(name)
        ),
    ]);
    if (key === toolbarKey) return;
    toolbarKey = key;
    fillToolbar();
    if (listing.isLoaded) focusList(); // the focused button may have been removed
}

// Returns whether a listing has photos. Only the first items of a large folder are checked.
function hasPhotos({ items }) {
    return hasTimeline(state.place) &&
        items.slice(0, 200).some((item) => /^(image|video)\//.test(item?.mime_type));
}

function fillToolbar() {
    const { selection, listing, view } = state;
    const text = selection.count > 0
        ? plural(selection.count, "{count} item selected", "{count} items selected")
        : "";
    if (selectionStatus.textContent !== text) selectionStatus.textContent = text;
    const end = [
        h(
            "span.count",
            {},
            listing.count > 0 && !listing.isPartial &&
                plural(listing.count, "{count} item", "{count} items"),
        ),
        ...Object.entries(viewButtons)
            .filter(([name]) => name !== view && (name !== "timeline" || hasPhotos(listing)))
            .map(([name, [iconName, title]]) => iconButton(iconName, title, () => showAs(name))),
        isEnabled("details") &&
        iconButton("info", t("Details"), () => run("details"), {
            "aria-pressed": state.isShowingDetails,
        }),
    ];
    if (selection.count > 0) {
        replaceKeepingFocus(toolbar, [
            iconButton("close", t("Clear selection"), () => run("clear")),
            h(
                "span.selected-count",
                {},
                numberText(selection.count),
                h("span", {}, " ", plural(selection.count, "selected", "selected")),
            ),
            ...barCommands.filter(isEnabled).map((name) => commandButton(name)),
            iconButton(
                "more",
                t("More actions"),
                (event) => openMenu(menuEntries(itemCommands), event.currentTarget),
                { "aria-haspopup": "menu" },
            ),
            ...end.filter(Boolean),
        ]);
        return;
    }
    const isWritable = canWriteHere();
    const controls = [
        isWritable && h(
            "button.primary.new-button",
            {
                type: "button",
                "aria-haspopup": "menu",
                onclick: (event) =>
                    openMenu(menuEntries([...newCommands, "paste"]), event.currentTarget),
            },
            icon("plus"),
            t("New"),
        ),
        isWritable && commandButton("uploadFiles", t("Upload")),
        state.guest && isEnabled("downloadAll") && commandButton("downloadAll"),
        isEnabled("emptyTrash") && commandButton("emptyTrash"),
        h("span.spacer"),
        ...end,
    ];
    replaceKeepingFocus(toolbar, controls.filter(Boolean));
}

function commandButton(name, title = titleOf(name)) {
    const entry = menuEntries([name])[0];
    return h(
        "button.command",
        {
            type: "button",
            "data-command": name,
            title: entry.keys ? `${title} (${entry.keys})` : title,
            onclick: entry.run,
        },
        icon(entry.icon),
        h("span", {}, title),
    );
}
