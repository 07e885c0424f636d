// Opens the page without a connection. It keeps the page's own files, which are the same for everybody; what the
// page shows of people is kept elsewhere, and goes with a log-out.
//
// 1. The server is always asked first for the page. So a new version appears with the next visit, and then
//    replaces what is kept of the old one.
// 2. Everything else goes past this worker, because asking it takes longer than reading a file. So the kept page
//    has names of its own for its files, `/kept/` in the place of `/web/`.
const pageStore = "cairn-page";
const pageAddress = "/drive";
const fileNames = /\/web\/[\w-]+\.(?:js|css)/g;
const answerMilliseconds = 5000;

addEventListener("install", (event) => {
    // Browsers that know such rules don't wait for this worker, which may have to be started first.
    const rule = (pathname, source) => ({ condition: { urlPattern: { pathname } }, source });
    event.addRoutes?.([
        rule("/api/*", "network"),
        rule("/web/*", "network"),
        rule("/kept/*", "cache"),
        rule("/*", "race-network-and-fetch-handler"),
    ]);
    skipWaiting();
    event.waitUntil(fetch(pageAddress).then(keepPage));
});

addEventListener("activate", (event) => event.waitUntil(clients.claim()));

addEventListener("fetch", (event) => {
    const { request } = event;
    const { origin, pathname } = new URL(request.url);
    if (origin !== location.origin) return;
    if (pathname.startsWith("/kept/")) event.respondWith(caches.match(request));
    else if (request.mode === "navigate" && !/^\/(api|web)\//.test(pathname)) {
        event.respondWith(openPage(event));
    }
});

async function openPage(event) {
    try {
        const answer = await fetch(event.request.url, {
            signal: AbortSignal.timeout(answerMilliseconds),
        });
        // Other addresses, such as /metrics, must not replace the cached page.
        const isPage = answer.ok && answer.headers.get("Content-Type")?.startsWith("text/html");
        if (isPage) event.waitUntil(keepPage(answer.clone()).catch(() => {}));
        return answer;
    } catch (problem) {
        const kept = await caches.match(pageAddress);
        if (kept) return kept;
        throw problem;
    }
}

function keptName(name) {
    return name.replace("/web/", "/kept/");
}

// Keeps this version of the page with all files that it names, and forgets every other.
async function keepPage(answer) {
    const store = await caches.open(pageStore);
    const text = await answer.text();
    const keptText = text.replaceAll(fileNames, keptName);
    const isKnown = await (await store.match(pageAddress))?.text() === keptText;
    if (!answer.ok || isKnown) return;
    const names = new Set(text.match(fileNames));
    // The loop also comes to names that are found on the way.
    for (const name of names) {
        const file = await fetch(name);
        if (!file.ok) return; // this server is of another version; the next visit tries again
        const script = await file.text();
        for (const other of script.match(fileNames) ?? []) names.add(other);
        await store.put(keptName(name), copyOf(file, script.replaceAll(fileNames, keptName)));
    }
    await store.put(pageAddress, copyOf(answer, keptText));
    const kept = new Set([pageAddress, ...[...names].map(keptName)]);
    for (const request of await store.keys()) {
        if (!kept.has(new URL(request.url).pathname)) await store.delete(request);
    }
}

// With the same type and policy, but no longer compressed.
function copyOf(answer, text) {
    const headers = new Headers(answer.headers);
    for (const name of ["Content-Encoding", "Content-Length", "Vary"]) headers.delete(name);
    return new Response(text, { headers });
}
