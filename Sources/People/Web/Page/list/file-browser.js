// The view of a folder, and of other lists of files.
import { h, icon, iconButton, setAttributes } from "../base/dom.js";
import { problemText } from "../api/request.js";
import { isPossible, menuEntries, run, titleOf } from "../base/commands.js";
import { countText } from "../base/format.js";
import { isOwn, isRoot, listingOf, pathTo } from "./folder-cache.js";
import { rememberedOrder, rememberedView, rememberFolder } from "./folder-cache.js";
import { showDetails } from "./details.js";
import {
    canWriteHere,
    defineFileCommands,
    itemCommands,
    placeCommands,
} from "../actions/file-commands.js";
import { Grid } from "./grid.js";
import { isMenuKey, listenToGrid } from "./grid-input.js";
import { openMenu } from "../base/menus.js";
import { addressOf, placeKinds } from "../navigation/places.js";
import { announce } from "../base/toasts.js";
import { editName } from "../actions/rename.js";
import { Selection } from "./selection.js";
import { ask } from "../api/client.js";
import { accessRequest } from "../sharing/share-dialog.js";
import { state, update, watch } from "../base/state.js";
import { view } from "../viewer/open-viewer.js";
import { YearSlider } from "../photos/year-slider.js";

const scrollTops = new Map(); // by address
const cursors = new Map(); // address → id of the item that the cursor was on
const viewButtons = {
    list: ["list", "Show as a list"],
    tiles: ["tiles", "Show as tiles"],
    timeline: ["calendar", "Show by month"],
};
const barCommands = ["restore", "share", "download", "move", "star", "trash", "deleteForGood"];

let lastResults = null;
const grid = new Grid(sortBy);
const yearSlider = new YearSlider(grid);
grid.onscroll = () => yearSlider.follow();
const message = h("div.message", { hidden: true });
let placeName = null; // until it is told to who can't see it
const toolbar = h("div.toolbar", { role: "toolbar", "aria-label": "Files" });
const selectionStatus = h("p.unseen", { role: "status" });
export const filesView = h(
    "div.files",
    {},
    selectionStatus,
    toolbar,
    h("div.stage", {}, grid.element, yearSlider.element, message),
);
export const crumbs = h("nav.crumbs", { "aria-label": "Folders" });

// `go` shows another place.
export function setUpFiles(go) {
    watch(["routeCount"], () => state.listing && showToolbar());
    defineFileCommands({
        open: (item) => {
            if (item.type === "folder") {
                go({ kind: "folder", id: item.file_id, code: state.place.code });
            } else view(item, () => grid.reveal(state.selection.cursor));
        },
        rename: (item) => editName(grid, item),
        showInFolder: (item) => {
            const id = isRoot(item.parent_folder_id) ? "root" : item.parent_folder_id;
            const folder = { kind: "folder", id };
            cursors.set(addressOf(folder), item.file_id);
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
            cursors.set(addressOf(parent), path.at(-1).file_id);
            go(parent);
        },
    });
    listenToGrid(
        grid,
        run,
        (event, isOfItem) =>
            openMenu(menuEntries(isOfItem ? itemCommands : placeCommands), placeOfMenu(event)),
    );
}

function placeOfMenu(event) {
    if (event.target.closest?.(".more-button")) return event.target.closest(".more-button");
    if (!isMenuKey(event)) return event;
    return grid.elementAt(state.selection.cursor)?.querySelector(".label") ?? grid.head;
}

function showAs(view) {
    const { place, listing } = state;
    rememberFolder(addressOf(place), { view });
    update({ view });
    showList();
    // Months only make sense in the order of time.
    if (listing.order) listing.sort(rememberedOrder(place));
}

function sortBy(by) {
    const { order } = state.listing;
    const isDescending = order.by === by ? !order.isDescending : by !== "name";
    state.listing.sort({ ...order, by, isDescending });
    rememberFolder(addressOf(state.place), { order: { by, isDescending } });
    showList();
}

export function leaveFiles() {
    if (!state.listing) return;
    const address = addressOf(state.place);
    scrollTops.set(address, grid.element.scrollTop);
    const id = state.listing.items[state.selection.cursor]?.file_id;
    if (id && !cursors.has(address)) cursors.set(address, id);
    lastResults = state.place.kind === "search" ? state.listing.items : null;
    state.listing.onchange = () => {};
    update({ listing: null, selection: null });
}

export function showFiles(place, answer = null) {
    const address = addressOf(place);
    const listing = listingOf(place);
    // While somebody types, the last results stay until the next are there.
    if (place.kind === "search" && !listing.isLoaded && lastResults) listing.items = lastResults;
    const selection = new Selection(listing);
    update({ listing, selection, view: rememberedView(place) });
    selection.onchange = () => {
        grid.showSelection();
        showToolbar();
        showDetails();
    };
    listing.onchange = () => {
        selection.follow();
        restoreCursor(address);
        grid.render();
        showMessage();
        showToolbar();
        announcePlace();
    };
    setAttributes(document.querySelector("main"), {
        "data-drop": place.kind === "folder" ? place.id : null,
    });
    placeName = null;
    showList(scrollTops.get(address));
    restoreCursor(address);
    showCrumbs(place);
    showDetails();
    // To take the focus, the grid has to be laid out, which can wait until there is something in it.
    if (listing.isLoaded) focusList();
    else requestAnimationFrame(focusList);
    return answer ?? listing.refresh();
}

// Once both the name and the list are there.
function announcePlace() {
    const { listing } = state;
    if (!placeName || !listing?.isLoaded) return;
    announce(`${placeName}: ${listing.count > 0 ? countText(listing.count, "item") : "no items"}`);
    placeName = null;
}

// Unless something else has the focus.
function focusList() {
    if (document.activeElement === document.body) grid.element.focus({ preventScroll: true });
}

// Back in a folder, the cursor is where it was.
function restoreCursor(address) {
    if (!cursors.has(address) || !state.listing.isLoaded) return;
    const index = state.listing.indexOf(cursors.get(address));
    cursors.delete(address);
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

// MARK: Around the list

async function showCrumbs(place) {
    const kind = placeKinds[place.kind];
    const isGuest = Boolean(state.guest);
    let top = isGuest
        ? { name: state.guest.name, address: `/s/${place.code}`, id: state.guest.file_id }
        : { name: kind.title, address: "/drive", id: "root" };
    const show = (steps) => {
        const name = steps.at(-1).name;
        document.title = `${name} – Cairn`;
        setAttributes(document.querySelector("main"), { "data-drop-name": name });
        setAttributes(grid.element, { "aria-label": name });
        placeName = name;
        announcePlace();
        crumbs.replaceChildren(h(
            "ol",
            {},
            steps.map((step, index) => {
                if (index === steps.length - 1) {
                    return h("li", {}, h("h1", { "aria-current": "page" }, step.name));
                }
                return h(
                    "li",
                    {},
                    h("a", {
                        href: step.address,
                        "data-drop": step.id,
                        "data-drop-name": step.name,
                    }, step.name),
                    icon("right"),
                );
            }),
        ));
    };
    update({ permission: "owner" });
    if (place.kind !== "folder" || isRoot(place.id) || place.id === state.guest?.file_id) {
        return show([top]);
    }
    try {
        let path = await pathTo(place.id);
        if (isGuest) {
            path = path.slice(
                path.findIndex((folder) => folder.file_id === state.guest.file_id) + 1,
            );
        } else if (!await isOwn(place.id)) {
            const { permissions } = await ask("GET", `files/${place.id}`);
            if (state.place !== place) return;
            top = { name: placeKinds.shared.title, address: "/drive/shared" };
            update({ permission: permissions });
            showToolbar();
        }
        if (state.place !== place) return;
        show([
            top,
            ...path.map((folder) => ({
                name: folder.name,
                id: folder.file_id,
                address: addressOf({ ...place, id: folder.file_id }),
            })),
        ]);
    } catch {
        if (state.place === place) show([top]); // the list says what is wrong
    }
}

function showMessage() {
    const { listing, place } = state;
    const kind = placeKinds[place.kind];
    const isEmpty = listing.isLoaded && listing.count === 0;
    message.hidden = !listing.problem && listing.isLoaded && !isEmpty;
    setAttributes(grid.element, { "aria-busy": !listing.isLoaded && !listing.problem });
    message.className = "message";
    if (listing.problem && !listing.isLoaded) {
        // The address of a file also names its folder, which the person may not want.
        const id = new URLSearchParams(location.search).get("view") ?? place.id;
        const action = accessRequest(id, listing.problem) ??
            { title: "Try again", run: () => listing.refresh() };
        message.replaceChildren(
            icon("warning"),
            h("h2", {}, "This can't be shown"),
            h(
                "p",
                {},
                state.isConnected
                    ? problemText(listing.problem)
                    : "You haven't opened it here before. It appears when the server answers again.",
            ),
            h("button.primary", { type: "button", onclick: action.run }, action.title),
        );
    } else if (!listing.isLoaded) {
        message.classList.add("waiting"); // appears after a moment only
        message.replaceChildren(h("p", {}, "Loading…"));
    } else if (isEmpty) {
        const [title, text] = kind.empty;
        message.replaceChildren(icon(kind.icon), h("h2", {}, title), h("p", {}, text));
    }
}

let toolbarKey = "";

function showToolbar() {
    // Most steps of the cursor leave it as it is.
    const { selection, listing, view, isShowingDetails } = state;
    const key = JSON.stringify([
        selection.count,
        listing.count,
        listing.isLoaded,
        view,
        isShowingDetails,
        canWriteHere(),
        hasPhotos(listing),
        [...barCommands, "emptyTrash", "downloadAll"].map((name) =>
            isPossible(name) && titleOf(name)
        ),
    ]);
    if (key === toolbarKey) return;
    toolbarKey = key;
    fillToolbar();
    if (listing.isLoaded) focusList(); // a button that is gone leaves the focus nowhere
}

// Of a large folder, the beginning tells.
function hasPhotos({ items }) {
    return items.slice(0, 200).some((item) => /^(image|video)\//.test(item?.mime_type));
}

function fillToolbar() {
    const { selection, listing, view } = state;
    const text = selection.count > 0 ? `${countText(selection.count, "item")} selected` : "";
    if (selectionStatus.textContent !== text) selectionStatus.textContent = text;
    const end = [
        h(
            "span.count",
            {},
            listing.isLoaded && listing.count > 0 && countText(listing.count, "item"),
        ),
        ...Object.entries(viewButtons)
            .filter(([name]) => name !== view && (name !== "timeline" || hasPhotos(listing)))
            .map(([name, [sign, title]]) => iconButton(sign, title, () => showAs(name))),
        isPossible("details") &&
        iconButton("info", "Details", () => run("details"), {
            "aria-pressed": state.isShowingDetails,
        }),
    ];
    if (selection.count > 0) {
        toolbar.replaceChildren(
            iconButton("close", "Select nothing", () => run("clear")),
            h(
                "span.selected-count",
                {},
                selection.count.toLocaleString("en"),
                h("span", {}, " selected"),
            ),
            ...barCommands.filter(isPossible).map((name) => commandButton(name)),
            iconButton(
                "more",
                "More",
                (event) => openMenu(menuEntries(itemCommands), event.currentTarget),
                { "aria-haspopup": "menu" },
            ),
            ...end.filter(Boolean),
        );
        return;
    }
    const isWritable = canWriteHere();
    toolbar.replaceChildren(...[
        isWritable && h(
            "button.primary.new-button",
            {
                type: "button",
                "aria-haspopup": "menu",
                onclick: (event) =>
                    openMenu(
                        menuEntries(["newFolder", "uploadFiles", "uploadFolder", "paste"]),
                        event.currentTarget,
                    ),
            },
            icon("plus"),
            "New",
        ),
        isWritable && commandButton("uploadFiles", "Upload"),
        state.guest && isPossible("downloadAll") && commandButton("downloadAll"),
        isPossible("emptyTrash") && commandButton("emptyTrash"),
        h("span.space"),
        ...end,
    ].filter(Boolean));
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
