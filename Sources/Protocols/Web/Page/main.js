// The entry point: assembles the page, and handles navigation and login.
import { initialListing, initialPlace, initialUser } from "./navigation/preload.js";
import { clearSessionData, watchAccount } from "./api/offline-cache.js";
import { bindAccount, boundAccount, request } from "./api/request.js";
import { h, iconButton, keepClicksAcrossUpdates, logo } from "./base/dom.js";
import { workerURL } from "./assets.js";
import { canWriteHere } from "./actions/file-commands.js";
import { listenForShortcuts, run } from "./base/commands.js";
import { t } from "./base/messages.js";
import { connectionBanner, showLoadError, watchConnection } from "./api/connection.js";
import { detailsPane, setUpDetails, showDetails } from "./list/details.js";
import { listenToDrops } from "./actions/drag-and-drop.js";
import { breadcrumbs, filesView, leaveFiles, setUpFiles, showFiles } from "./list/file-browser.js";
import { refreshFolders } from "./list/folder-cache.js";
import { collectFiles } from "./uploads/collect-files.js";
import { openLink, showSharedFile, showUploadPage } from "./sharing/guest.js";
import { followPlace, refreshWhenVisible } from "./api/live-updates.js";
import { toastArea } from "./base/toasts.js";
import { isPanel, panelView, renewPush, setUpPanels, showPanel } from "./navigation/panels.js";
import {
    hasLoginLink,
    isConsentScreen,
    isProviderReturn,
    placeOf,
    urlOf,
} from "./navigation/places.js";
import { refreshOffice, refreshRoutes } from "./api/routes.js";
import { keepSessionAlive } from "./api/session-refresh.js";
import {
    searchFilters,
    searchForm,
    setUpSearch,
    showSearch,
    showSearchForm,
} from "./navigation/search.js";
import { setUpSharing } from "./sharing/share-commands.js";
import { api } from "./api/client.js";
import {
    applyTheme,
    bell,
    bottomTabs,
    refreshTeams,
    refreshUser,
    showAccount,
    showPlaces,
    sidebar,
} from "./navigation/sidebar.js";
import { savePreference, state, update, watch } from "./base/state.js";
import { drawer, showInterrupted, showUploads } from "./uploads/upload-panel.js";
import { isFinished, offerInterrupted, startUpload, watchUploads } from "./uploads/uploads.js";
import { closeViewer, viewFromURL } from "./viewer/open-viewer.js";
import { watchIncomingUploads } from "./uploads/incoming.js";
import { followMove } from "./navigation/moved.js";
import { go, setNavigation } from "./navigation/go.js";

const mainView = h(
    "main",
    {},
    h(
        "header.top",
        {},
        iconButton("menu", t("Main menu"), () => sidebar.togglePopover(), {
            class: "icon-button places-button",
        }),
        logo(),
        breadcrumbs,
        searchForm,
        bell,
    ),
    connectionBanner,
    searchFilters,
    filesView,
    panelView,
    bottomTabs,
);

function navigate(place, isReplaced) {
    const url = urlOf(place);
    leaveFiles();
    if (isReplaced) history.replaceState(null, "", url);
    else if (url !== location.pathname + location.search) history.pushState(null, "", url);
    return show(place);
}

// Shows a location. `response` is a promise for its listing, if that has been requested already.
function show(place, response = null) {
    if (place.code) place.id ??= state.guest.file_id;
    update({ place });
    filesView.hidden = isPanel(place);
    panelView.hidden = !isPanel(place);
    showPlaces();
    showSearch();
    const shown = isPanel(place) ? showPanel(place) : showFiles(place, response);
    showDetails();
    if (state.user) followPlace();
    return shown;
}

function closeDialogs() {
    for (const dialog of document.querySelectorAll("dialog")) dialog.close();
}

function listenToLinks() {
    addEventListener("popstate", () => {
        const place = placeOf(location);
        if (closeViewer() || urlOf(place) === urlOf(state.place)) return;
        closeDialogs(); // they would act on the new place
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
        if (event.target.closest?.("input, textarea, dialog") || !canWriteHere()) return;
        const files = event.clipboardData?.files;
        // Local files on the clipboard take precedence over items copied in the page.
        if (files?.length > 0) {
            startUpload(collectFiles(files), state.place.id, mainView.dataset.dropName);
        } else run("paste");
    });
}

function setUp() {
    applyTheme();
    setNavigation(navigate);
    setUpFiles();
    setUpSearch();
    setUpSharing();
    setUpDetails();
    setUpPanels();
    listenToLinks();
    keepClicksAcrossUpdates();
    listenForShortcuts();
    listenToDrops(() => canWriteHere() || state.guest?.permission === "upload");
    listenToPaste();
    refreshWhenVisible();
    watchAccount();
    keepSessionAlive();
    watchUploads((upload) => {
        showUploads(upload);
        if (isFinished(upload)) refreshUser();
    }, refreshFolders);
    watchIncomingUploads(() => !drawer.hidden);
    watchConnection();
    watch(["section", "teams"], showPlaces);
    watch(["user"], () => {
        if (!state.user) return void showLogin();
        bindAccount(state.user.user_id);
        const isAnother = boundAccount !== state.user.user_id;
        document.body.classList.toggle("logged-out", isAnother || isShowingLogin);
        // Reload, so that this user can't see data that the previous user loaded.
        if (isAnother) return location.assign("/drive");
        showAccount();
    });
    document.body.append(sidebar, mainView, detailsPane, drawer, toastArea);
}

async function start() {
    if (isConsentScreen() || isProviderReturn()) return showStandaloneScreen();
    setUp();
    if (initialPlace.code) return startAsGuest(initialPlace);
    if (hasLoginLink()) {
        Promise.allSettled([initialUser, initialListing]); // these may fail, since a login link needs no session
        update({ place: initialPlace });
        return showLogin();
    }
    show(initialPlace, initialListing);
    try {
        update({ user: await initialUser });
        // Render the listing again if it loaded before the account, when the user's own items
        // couldn't be told from others'.
        if (state.listing?.items[0]?.path) state.listing.onchange();
    } catch (error) {
        if (error.status === 401) return; // startup continues after the login
        // The page has opened without an account, so it reloads when the server is reachable again.
        watch(["isConnected"], () => state.isConnected && !boundAccount && location.reload());
    }
    await initialListing;
    await finishStartup();
}

// Browsers reject service workers if the server's certificate isn't trusted. The page then doesn't
// open offline.
function registerServiceWorker() {
    navigator.serviceWorker?.register(workerURL("service-worker.js"), { scope: "/" })
        .catch(() => {});
}

const hasReceivedFiles = location.hash === "#received";

// Does the startup work that can wait until the first listing is shown.
async function finishStartup() {
    registerServiceWorker();
    renewPush().catch(() => {});
    refreshTeams().catch(() => {});
    await followMove();
    viewFromURL();
    if (state.user) offerInterrupted(showInterrupted);
    if (state.user && hasReceivedFiles) {
        history.replaceState(history.state, "", "/drive");
        import("./uploads/received.js").then(({ offerReceivedFiles }) => offerReceivedFiles());
    }
    if (await refreshRoutes().catch(() => false)) {
        showPlaces();
        showSearchForm();
    }
    followPlace();
    refreshOffice();
    api("GET", "gateways").then(({ gateways }) => savePreference("gateways", gateways)).catch(
        () => {},
    );
}

async function startAsGuest(place) {
    const link = await openLink(place.code);
    if (link.type === "file") {
        update({ place }); // the viewer derives its URL from the place
        return showSharedFile(link);
    }
    if (link.permission === "upload") return showUploadPage(link);
    await show(place);
    refreshRoutes().catch(() => {});
    if (link.permission === "write") refreshOffice();
}

// The consent screen and the end of single sign-on need none of the page's other parts.
async function showStandaloneScreen() {
    applyTheme();
    document.body.append(toastArea);
    document.body.classList.add("logged-out");
    const screens = await Promise.all([
        import("./account/login.js"),
        import("./account/authorize.js"),
    ]).catch(() => showLoadError(t("Couldn't load the login page.")));
    if (!screens) return;
    if (isProviderReturn()) return screens[0].logIn();
    document.body.append(h("cairn-authorize"));
}

let isShowingLogin = false;

async function showLogin() {
    if (isShowingLogin) return;
    isShowingLogin = true;
    clearSessionData();
    closeDialogs(); // even a hidden one would block the login form
    document.body.classList.add("logged-out");
    const login = await import("./account/login.js")
        .catch(() => showLoadError(t("Couldn't load the login page.")));
    if (!login) return;
    await login.logIn();
    isShowingLogin = false;
    const user = await request("GET", "me").catch(() => null);
    if (!user) return location.reload();
    update({ user });
    if (user.user_id !== boundAccount) return;
    await show(state.place);
    await finishStartup();
}

start();
