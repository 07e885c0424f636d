// The page: what it consists of, and how it goes from place to place.
import { firstList, firstPerson, firstPlace } from "./navigation/preload.js";
import { forgetSession, watchAccount } from "./api/offline-cache.js";
import { request } from "./api/request.js";
import { cairnMark, h, iconButton, trustedScriptURL } from "./base/dom.js";
import { canWriteHere } from "./actions/file-commands.js";
import { listenToKeys, run } from "./base/commands.js";
import { connectionNote, notifyNotLoaded, watchConnection } from "./api/connection.js";
import { detailsPane, setUpDetails } from "./list/details.js";
import { listenToDrops } from "./actions/drag-and-drop.js";
import { crumbs, filesView, leaveFiles, setUpFiles, showFiles } from "./list/file-browser.js";
import { refreshFolders } from "./list/folder-cache.js";
import { gatherFiles } from "./uploads/collect-files.js";
import { openLink, showLetterbox, showSharedFile } from "./sharing/guest.js";
import { followPlace, refreshWhenSeen } from "./api/live-updates.js";
import { noticeArea } from "./base/toasts.js";
import { isPanel, panelView, setUpPanels, showPanel } from "./navigation/panels.js";
import { addressOf, hasLoginLink, placeOf } from "./navigation/places.js";
import { refreshRoutes } from "./api/routes.js";
import { searchFilters, searchForm, setUpSearch, showSearch } from "./navigation/search.js";
import { setUpSharing } from "./sharing/share-dialog.js";
import { ask } from "./api/client.js";
import {
    applyTheme,
    refreshSpace,
    showAccount,
    showPlaces,
    sidebar,
} from "./navigation/sidebar.js";
import { remember, state, update, watch } from "./base/state.js";
import { drawer, showInterrupted, showTransfers } from "./uploads/upload-panel.js";
import { isFinished, offerInterrupted, startUpload, watchUploads } from "./uploads/uploads.js";
import { closeViewer, viewFromAddress } from "./viewer/open-viewer.js";

const mainView = h(
    "main",
    {},
    h(
        "header.top",
        {},
        iconButton("menu", "Places", () => sidebar.togglePopover(), {
            class: "icon-button places-button",
        }),
        cairnMark(),
        crumbs,
        searchForm,
    ),
    connectionNote,
    searchFilters,
    filesView,
    panelView,
);

// `isReplaced`: the address stands for what it stood for before, as while typing a search.
function go(place, isReplaced = false) {
    const address = addressOf(place);
    leaveFiles();
    if (isReplaced) history.replaceState(null, "", address);
    else if (address !== location.pathname + location.search) history.pushState(null, "", address);
    return show(place);
}

// `answer` is a promise for the list, if it has been asked for.
function show(place, answer = null) {
    if (place.code) place.id ??= state.guest.file_id;
    update({ place });
    filesView.hidden = isPanel(place);
    panelView.hidden = !isPanel(place);
    showPlaces();
    showSearch();
    const shown = isPanel(place) ? showPanel(place) : showFiles(place, answer);
    if (state.person) followPlace();
    return shown;
}

function listenToLinks() {
    addEventListener("popstate", () => {
        const place = placeOf(location);
        if (closeViewer() || addressOf(place) === addressOf(state.place)) return;
        leaveFiles();
        show(place);
    });
    document.addEventListener("click", (event) => {
        const link = event.target.closest("a[href^='/drive'], a[href^='/s/']");
        if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        go(placeOf(new URL(link.href)));
    });
}

function listenToPaste() {
    document.addEventListener("paste", (event) => {
        if (event.target.closest?.("input, textarea") || !canWriteHere()) return;
        const files = event.clipboardData?.files;
        // What was copied last counts: files of the computer, or those of the page.
        if (files?.length > 0) {
            startUpload(gatherFiles(files), state.place.id, mainView.dataset.dropName);
        } else run("paste");
    });
}

function setUp() {
    applyTheme();
    setUpFiles(go);
    setUpSearch(go);
    setUpSharing();
    setUpDetails();
    setUpPanels(go);
    listenToLinks();
    listenToKeys();
    listenToDrops(() => canWriteHere() || state.guest?.permission === "upload");
    listenToPaste();
    refreshWhenSeen();
    watchAccount();
    watchUploads((upload) => {
        showTransfers(upload);
        if (isFinished(upload)) refreshSpace();
    }, refreshFolders);
    watchConnection();
    watch(["person"], () => {
        if (!state.person) return void askForPerson();
        lastPersonID = state.person.user_id;
        showAccount();
    });
    document.body.append(sidebar, mainView, detailsPane, drawer, noticeArea);
}

async function start() {
    setUp();
    if (firstPlace.code) return startAsGuest(firstPlace);
    if (hasLoginLink()) {
        Promise.allSettled([firstPerson, firstList]); // nobody needs to be logged in
        update({ place: firstPlace });
        return askForPerson();
    }
    show(firstPlace, firstList);
    try {
        update({ person: await firstPerson });
    } catch (problem) {
        if (problem.status === 401) return; // the log-in goes on from there
        // The page has opened without its account, and begins again when the server answers.
        watch(["isConnected"], () => state.isConnected && !lastPersonID && location.reload());
    }
    await firstList;
    await settle();
}

// Browsers refuse this where the server's certificate isn't trusted; then the page needs the connection to open.
function openWithoutConnection() {
    navigator.serviceWorker?.register(trustedScriptURL("./service-worker.js"), { scope: "/" })
        .catch(() => {});
}

// What can wait until the first list is there.
async function settle() {
    openWithoutConnection();
    viewFromAddress();
    if (state.person) offerInterrupted(showInterrupted);
    if (await refreshRoutes().catch(() => false)) {
        showPlaces();
        showSearch();
    }
    followPlace();
    ask("GET", "gateways").then(({ gateways }) => remember("gateways", gateways)).catch(() => {});
}

async function startAsGuest(place) {
    const link = await openLink(place.code);
    if (link.type === "file") return showSharedFile(link);
    if (link.permission === "upload") return showLetterbox(link);
    await show(place);
    refreshRoutes().catch(() => {});
}

let isAskingForPerson = false;
let lastPersonID = null;

async function askForPerson() {
    if (isAskingForPerson) return;
    isAskingForPerson = true;
    forgetSession();
    document.body.classList.add("logged-out");
    try {
        await import("./account/login.js");
    } catch {
        return notifyNotLoaded("The log-in can't be shown.");
    }
    await new Promise((finish) => {
        const login = h("cairn-login");
        login.host = { finish };
        document.body.append(login);
    });
    document.body.classList.remove("logged-out");
    isAskingForPerson = false;
    const person = await request("GET", "me");
    // Nobody shall see what somebody else has loaded.
    if (lastPersonID && lastPersonID !== person.user_id) return location.assign("/drive");
    update({ person });
    await show(state.place);
    await settle();
}

start();
