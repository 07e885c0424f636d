// Shows push messages, and makes the page open offline. It caches only the page's own files, which
// are the same for all users. User data is in `api/offline-cache.js`, and is deleted on logout.
//
// 1. The page is always requested from the server first. So a new version appears on the next
//    visit, and replaces the cached one.
// 2. Other requests bypass this worker, which would slow them down. So the cached page refers to
//    its files below `/kept/` instead of `/web/`.
// 3. The viewer's libraries are not cached, since file contents aren't available offline.
const pageCache = "cairn-page";
const pageURL = "/drive";
const receivePath = "/drive/receive";
const timeoutMilliseconds = 5000;
// These addresses never show the page. Some serve users' files, which must not be cached as the
// page, and whose download must not end at the timeout.
const otherPaths = /^\/(api|web|s3|dav|ocs|wopi|remote\.php|index\.php)\//;
const signedQuery = /[?&](X-Amz-Credential|AWSAccessKeyId)=/;

addEventListener("install", (event) => {
    // With the Static Routing API, requests don't have to wait for this service worker to start.
    const rule = (pathname, source) => ({ condition: { urlPattern: { pathname } }, source });
    event.addRoutes?.([
        rule("/api/*", "network"),
        rule("/web/*", "network"),
        rule("/kept/*", "cache"),
        rule(receivePath, "fetch-event"),
        rule("/*", "race-network-and-fetch-handler"),
    ]);
    skipWaiting();
    event.waitUntil(fetch(pageURL).then(cachePage));
});

addEventListener("activate", (event) => event.waitUntil(clients.claim()));

addEventListener("fetch", (event) => {
    const { request } = event;
    const { origin, pathname, search } = new URL(request.url);
    if (origin !== location.origin) return;
    if (pathname.startsWith("/kept/")) event.respondWith(caches.match(request));
    else if (pathname === receivePath && request.method === "POST") receiveFiles(event);
    else if (
        request.mode === "navigate" && !otherPaths.test(pathname) && !signedQuery.test(search)
    ) {
        event.respondWith(openPage(event));
    }
});

// Takes files from a phone's share sheet, and hands them to the page once it asks, which is after
// the login. They are kept in memory only.
function receiveFiles(event) {
    const form = event.request.formData();
    event.respondWith(form.then(() => Response.redirect(`${pageURL}#received`, 303)));
    const handedOver = new Promise((resolve) => {
        handOver = async (page) => resolve(page.postMessage((await form).getAll("files")));
    });
    event.waitUntil(handedOver);
}

let handOver = null;

addEventListener("message", ({ ports: [page] }) => {
    if (handOver) handOver(page);
    else page.postMessage([]);
    handOver = null;
});

async function openPage(event) {
    try {
        const response = await fetch(event.request.url, {
            // Without this header, the server answers an unknown address with JSON.
            headers: { Accept: event.request.headers.get("Accept") },
            signal: AbortSignal.timeout(timeoutMilliseconds),
        });
        // Other addresses, such as /metrics, must not replace the cached page.
        const isPage = response.ok &&
            response.headers.get("Content-Type")?.startsWith("text/html") &&
            response.headers.get("Content-Security-Policy") !== "sandbox";
        if (isPage) event.waitUntil(cachePage(response.clone()).catch(() => {}));
        return response;
    } catch (error) {
        const cached = await caches.match(pageURL);
        if (cached) return cached;
        throw error;
    }
}

function cachedName(name) {
    return name.replaceAll("/web/", "/kept/");
}

// Caches this version of the page with its files, and deletes other versions.
async function cachePage(response) {
    const cache = await caches.open(pageCache);
    const text = await response.text();
    const cachedText = cachedName(text);
    const isKnown = await (await cache.match(pageURL))?.text() === cachedText;
    if (!response.ok || isKnown) return;
    const [folder] = text.match(/\/web\/\w+\//);
    const contents = await fetch(`${folder}contents.txt`);
    // If a file is missing, the server has another version. The next visit tries again.
    if (!contents.ok) return;
    const names = (await contents.text()).split("\n").map((name) => folder + name);
    for (const name of names) {
        const file = await fetch(name);
        if (!file.ok) return;
        await cache.put(cachedName(name), copyOf(file, await file.text()));
    }
    await cache.put(pageURL, copyOf(response, cachedText));
    const cached = new Set([pageURL, ...names.map(cachedName)]);
    for (const request of await cache.keys()) {
        if (!cached.has(new URL(request.url).pathname)) await cache.delete(request);
    }
}

// Copies a response with the same content type and security policy, but without compression.
function copyOf(response, text) {
    const headers = new Headers(response.headers);
    for (const name of ["Content-Encoding", "Content-Length", "Vary"]) headers.delete(name);
    return new Response(text, { headers });
}

addEventListener("push", (event) => {
    const { title, body, tag, time } = event.data.json();
    // A message that arrives twice has the same tag, and replaces its first copy.
    event.waitUntil(registration.showNotification(title, { body, tag, timestamp: time }));
});

addEventListener("notificationclick", (event) => {
    event.notification.close();
    event.waitUntil(showNotificationsPage());
});

// An open tab navigates by itself, because loading the page again would interrupt its uploads.
async function showNotificationsPage() {
    const tabs = await clients.matchAll({ type: "window" });
    const tab = tabs.find(({ url }) => new URL(url).pathname.startsWith(pageURL));
    if (!tab) return clients.openWindow(`${pageURL}/notifications`);
    tab.postMessage("notifications");
    return tab.focus();
}
