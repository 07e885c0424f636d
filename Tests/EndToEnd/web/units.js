// Unit tests that need no browser. test_sources.py runs them.
import { isCacheable } from "../../../Sources/Protocols/Web/Page/api/offline-cache.js";
import {
    backupHealth,
    repairProgress,
    replicaHealth,
} from "../../../Sources/Protocols/Web/Page/admin/health.js";
import { accessText } from "../../../Sources/Protocols/Web/Page/sharing/access.js";
import { decodeBlurHash } from "../../../Sources/Protocols/Web/Page/photos/blurhash.js";
import { kindOf, sizeText } from "../../../Sources/Protocols/Web/Page/base/format.js";
import { plural } from "../../../Sources/Protocols/Web/Page/base/messages.js";
import { MonthLayout, UniformLayout } from "../../../Sources/Protocols/Web/Page/list/layouts.js";
import { Listing } from "../../../Sources/Protocols/Web/Page/list/listing.js";
import { Selection } from "../../../Sources/Protocols/Web/Page/list/selection.js";
import { PhotoListing } from "../../../Sources/Protocols/Web/Page/photos/photo-listing.js";
import { placeOf } from "../../../Sources/Protocols/Web/Page/navigation/places.js";
import { searchFiltersOf } from "../../../Sources/Protocols/Web/Page/navigation/search-filters.js";
import {
    incompleteText,
    snippetParts,
} from "../../../Sources/Protocols/Web/Page/list/search-hits.js";
import {
    pageOfSnippet,
    wordPattern,
} from "../../../Sources/Protocols/Web/Page/viewer/highlight.js";
import { thumbnailURL } from "../../../Sources/Protocols/Web/Page/api/client.js";
import { batchFiles } from "../../../Sources/Protocols/Web/Page/uploads/send-files.js";
import { uniqueName } from "../../../Sources/Protocols/Web/Page/uploads/remote-folders.js";
import { parseCSV, separatorOf } from "../../../Sources/Protocols/Web/Page/viewer/csv.js";

function assertEqual(found, wanted) {
    const [actualJSON, expectedJSON] = [JSON.stringify(found), JSON.stringify(wanted)];
    if (actualJSON !== expectedJSON) throw new Error(`${actualJSON} instead of ${expectedJSON}`);
}

const file = (name, more = {}) => ({ type: "file", file_id: name, name, size: 1, ...more });
const folder = (name) => ({ type: "folder", file_id: name, name });
const byName = { by: "name", isDescending: false, time: "modified_at" };

// Fakes a server that lists these items in pages of 1000.
function serve(items) {
    return (query) => {
        const values = new URLSearchParams(query);
        const start = values.has("cursor")
            ? Number(values.get("cursor"))
            : (Number(values.get("page") ?? 1) - 1) * 1000;
        const end = start + 1000;
        const hasMore = end < items.length;
        const response = {
            items: items.slice(start, end),
            total: items.length,
            has_more: hasMore,
            cursor: hasMore ? String(end) : null,
        };
        return Promise.resolve(structuredClone(response));
    };
}

async function listed(items) {
    const listing = new Listing(serve(items), byName);
    await listing.refresh();
    return listing;
}

const namesOf = (listing) => listing.items.map((item) => item?.name);

Deno.test("folders come first, and 2 before 10", async () => {
    const listing = await listed([
        file("10.txt"),
        file("2.txt"),
        folder("z"),
        file("B"),
        file("a"),
    ]);
    assertEqual(namesOf(listing), ["z", "2.txt", "10.txt", "a", "B"]);
});

Deno.test("a response from before an item was created doesn't remove it", async () => {
    const listing = await listed([file("a")]);
    const refreshed = listing.refresh();
    listing.insert([file("b")]);
    await refreshed;
    assertEqual(namesOf(listing), ["a", "b"]);
    await listing.refresh();
    assertEqual(namesOf(listing), ["a"]);
});

Deno.test("a large folder loads the visible pages", async () => {
    const listing = await listed(Array.from({ length: 3500 }, (_, number) => file(`f${number}`)));
    assertEqual([listing.count, listing.items[2500]], [3500, undefined]);
    await listing.loadRange(2500, 2520);
    assertEqual([listing.items[2500].name, listing.items[1500]], ["f2500", undefined]);
    listing.remove(new Set(["f0"]));
    assertEqual([listing.count, listing.items[2499].name], [3499, "f2500"]);
});

Deno.test("dragging the scrollbar loads the pages at its start and its end", async () => {
    const listing = await listed(Array.from({ length: 9000 }, (_, number) => file(`f${number}`)));
    const rows = [2000, 3000, 4000, 8000];
    await Promise.all(rows.map((row) => listing.loadVisibleRange(row, row + 20)));
    assertEqual(rows.filter((row) => listing.items[row]), [2000, 8000]);
});

Deno.test("the selection and the cursor stay with their items when rows move", async () => {
    const listing = await listed([file("b"), file("c"), file("d")]);
    const selection = new Selection(listing);
    selection.only(1);
    listing.insert([file("a")]);
    selection.reconcile();
    assertEqual([selection.cursor, selection.list.map((item) => item.name)], [2, ["c"]]);
    listing.remove(new Set(["c"]));
    selection.reconcile();
    assertEqual([selection.cursor, selection.count], [2, 0]);
});

Deno.test("a range begins where the selection began", async () => {
    const listing = await listed(["a", "b", "c", "d", "e"].map((name) => file(name)));
    const selection = new Selection(listing);
    selection.only(2);
    await selection.extend(4);
    await selection.extend(1);
    assertEqual(selection.list.map((item) => item.name), ["b", "c"]);
});

Deno.test("small files are batched, and large ones are sent separately", () => {
    const files = [100, 300_000, ...Array(40).fill(200_000)].map((size) => ({ file: { size } }));
    const { batches, others } = batchFiles(files);
    assertEqual([batches.map((batch) => batch.length), others.length], [[21, 20], 1]);
    assertEqual(batchFiles([]), { batches: [], others: [] });
});

Deno.test("a copy gets the first free number", () => {
    assertEqual(uniqueName("a.txt", new Map([["a (2).txt", 1]])), "a (3).txt");
    assertEqual(uniqueName(".profile", new Map()), ".profile (2)");
});

Deno.test("a file's access is described in one sentence", () => {
    const share = (name, permission, more = {}) => ({ kind: "user", name, permission, ...more });
    const link = share("", "read", { kind: "link" });
    assertEqual(accessText({ items: [] }), "Only you have access.");
    assertEqual(accessText({ items: [link] }), "Anyone with the link can view.");
    const people = ["Bob", "Carla", "Dan", "Eva"].map((name) => share(name, "write"));
    assertEqual(
        accessText({ items: [...people, link] }),
        "Bob, Carla and 2 others can edit; anyone with the link can view.",
    );
});

Deno.test("sizes, counts and kinds have plain names", () => {
    assertEqual([0, 1, 999, 1000, 48_211, 1_234_567, 16e9].map(sizeText), [
        "0 bytes",
        "1 byte",
        "999 bytes",
        "1.0 kB",
        "48 kB",
        "1.2 MB",
        "16 GB",
    ]);
    const filesText = (count) => plural(count, "{count} file", "{count} files");
    assertEqual([filesText(1), filesText(2481)], ["1 file", "2,481 files"]);
    assertEqual([file("a.swift"), file("a", { mime_type: "image/png" }), folder("a")].map(kindOf), [
        "code",
        "image",
        "folder",
    ]);
});

Deno.test("requested rows arrive even if the listing is refreshed meanwhile", async () => {
    const items = Array.from({ length: 2500 }, (_, index) => file(`entry ${index}`));
    const listing = await listed(items);
    const requests = listing.loadRange(2000, 2010);
    await listing.refresh();
    await requests;
    assertEqual(listing.items[2000]?.name, "entry 2000");
});

Deno.test("the cursor moves through tiles by rows", () => {
    const layout = new UniformLayout(10, 4, 100);
    assertEqual([1, 3, -1].map((count) => layout.move(5, count)), [9, 9, 1]);
});

Deno.test("a timeline has a heading above each month, and the cursor keeps its column when it moves up or down", () => {
    const items = [...Array(3).fill("2026-05-20"), "2024-12-31"].map((day) => ({ photo_at: day }));
    const layout = new MonthLayout(items, 2, 100, 40);
    const lines = Array.from({ length: layout.lineCount }, (_, line) => [
        layout.titleOf(line),
        layout.startOf(line),
        layout.topOf(line),
    ]);
    assertEqual(lines, [
        ["May 2026", 0, 0],
        [null, 0, 40],
        [null, 2, 140],
        ["December 2024", 3, 240],
        [null, 3, 280],
    ]);
    assertEqual([layout.height, layout.lineAt(139), layout.lineOf(2)], [380, 1, 2]);
    assertEqual([layout.move(1, 1), layout.move(2, 1), layout.move(3, -9)], [2, 3, 0]);
    assertEqual([layout.monthAbove(2), layout.lineOfMonth("2024-12")], ["2026-05", 3]);
});

// Fakes the API of the timeline. `photos` has the newest first.
function servePhotos(photos) {
    const requests = [];
    const load = (query) => {
        requests.push(query);
        const { order, start, cursor } = Object.fromEntries(new URLSearchParams(query));
        const [bound, position] = JSON.parse(cursor ?? JSON.stringify([start, 0]));
        const month = (index) => photos[index]?.taken_at.slice(0, 7);
        const found = {
            desc: photos.filter((item) => !bound || item.taken_at < bound),
            asc: photos.filter((item) => item.taken_at >= bound).reverse(),
            monthly: photos.filter((_, index) => month(index) !== month(index - 1)),
        }[order];
        const end = position + 200;
        const next = end < found.length ? JSON.stringify([bound, end]) : null;
        return Promise.resolve({ items: found.slice(position, end), cursor: next });
    };
    return { requests, load };
}

Deno.test("a jump to a month takes one request, and the timeline grows from there in both directions", async () => {
    const photos = Array.from(
        { length: 2500 },
        (_, day) => file(`p${day}`, { taken_at: new Date(1.6e12 - day * 864e5).toJSON() }),
    );
    const { requests, load } = servePhotos(photos);
    const listing = new PhotoListing(load);
    await listing.refresh();
    assertEqual([listing.count, listing.months.length, requests.length], [200, 83, 2]);
    await listing.jumpTo("2017-03");
    assertEqual([listing.items[0].photo_at.slice(0, 10), requests.length], ["2017-03-31", 3]);
    await listing.loadRange(0, 30);
    const shown = listing.items[200].name;
    photos.splice(photos.findIndex(({ name }) => name === shown) + 1, 1);
    await listing.refresh();
    assertEqual(listing.items[200].name, shown);
    await listing.loadAll();
    assertEqual(listing.items.map(({ name }) => name), photos.map(({ name }) => name));
});

// Fakes the parts of CacheStorage that the service worker uses.
class FakeCacheStorage extends Map {
    open(name) {
        if (!this.has(name)) this.set(name, new FakeCache());
        return Promise.resolve(this.get(name));
    }
    async match(request) {
        for (const store of this.values()) {
            const found = await store.match(request);
            if (found) return found;
        }
    }
}

class FakeCache {
    #responses = new Map();
    #url = (request) => new URL(request.url ?? request, location.href).href;
    match(request) {
        return Promise.resolve(this.#responses.get(this.#url(request))?.clone());
    }
    put(request, response) {
        return Promise.resolve(void this.#responses.set(this.#url(request), response));
    }
    delete(request) {
        return Promise.resolve(this.#responses.delete(this.#url(request)));
    }
    keys() {
        return Promise.resolve([...this.#responses.keys()].map((url) => ({ url })));
    }
}

Deno.test("the latest page opens offline, and older versions are deleted", async () => {
    const listeners = {};
    const server = {};
    const serve = (version) => {
        for (const path of Object.keys(server)) delete server[path];
        Object.assign(server, {
            "/drive": `<script src="/web/${version}/main.js">`,
            [`/web/${version}/contents.txt`]: "main.js\nviewer.js",
            [`/web/${version}/main.js`]: "start()",
            [`/web/${version}/viewer.js`]: "view()",
            "/metrics": "up 1",
        });
    };
    let isConnected = true;
    const accepted = new Map();
    const fakes = {
        addEventListener: (name, run) => listeners[name] = run,
        caches: new FakeCacheStorage(),
        location: new URL("https://cairn/web/service-worker.js"),
        skipWaiting: () => {},
        fetch: (url, options) => {
            accepted.set(url, options?.headers?.Accept);
            const text = server[new URL(url, "https://cairn").pathname];
            const headers = { "Content-Type": text?.startsWith("<") ? "text/html" : "text/plain" };
            if (!isConnected) return Promise.reject(new TypeError("offline"));
            return Promise.resolve(new Response(text, { status: text ? 200 : 404, headers }));
        },
    };
    const own = Object.getOwnPropertyDescriptors(globalThis);
    for (const [name, value] of Object.entries(fakes)) {
        Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
    }
    try {
        await import("../../../Sources/Protocols/Web/Page/service-worker.js");
        const dispatch = async (name, event) => {
            const promises = [];
            let response;
            listeners[name]({
                ...event,
                waitUntil: (promise) => promises.push(promise),
                respondWith: (promise) => response = promise,
            });
            const text = await (await response)?.text();
            await Promise.all(promises);
            return text;
        };
        const headers = new Headers({ Accept: "text/html" });
        const open = (path, mode = "navigate") =>
            dispatch("fetch", { request: { url: `https://cairn${path}`, mode, headers } });
        // Without this header, the server would answer an unknown address with JSON.
        await open("/nothing");
        assertEqual(accepted.get("https://cairn/nothing"), "text/html");

        serve("one");
        await dispatch("install", {});
        assertEqual(await open("/metrics"), "up 1"); // must not replace the cached page
        isConnected = false;
        assertEqual(await open("/drive/photos"), '<script src="/kept/one/main.js">');
        assertEqual(await open("/kept/one/main.js", "cors"), "start()");
        assertEqual(await open("/kept/one/viewer.js", "cors"), "view()");
        assertEqual(await open("/api/v1/files/zip?ids=1"), undefined); // bypasses the worker

        isConnected = true;
        serve("two");
        assertEqual(await open("/drive"), '<script src="/web/two/main.js">');
        const store = await fakes.caches.open("cairn-page");
        const kept = (await store.keys()).map(({ url }) => new URL(url).pathname);
        assertEqual(kept.toSorted(), ["/drive", "/kept/two/main.js", "/kept/two/viewer.js"]);
    } finally {
        for (const name of Object.keys(fakes)) {
            delete globalThis[name];
            if (own[name]) Object.defineProperty(globalThis, name, own[name]);
        }
    }
});

Deno.test("only first pages are cached, and nothing about sessions or other users", () => {
    const paths = {
        "me": true,
        "files/3-1f": true,
        "folders/root/contents?limit=1000&sort=name": true,
        "folders/root/contents?limit=1000&cursor=a": false,
        "me/tokens": false,
        "files/3-1f/activity": false,
        "shares?resource_id=3-1f": false,
        "users?q=a": false,
    };
    for (const [path, isKept] of Object.entries(paths)) {
        assertEqual([path, isCacheable(path)], [path, isKept]);
    }
});

Deno.test("a BlurHash decodes to its original colours", () => {
    assertEqual([...decodeBlurHash("00TI:j", 2)], Array(4).fill([255, 0, 0, 255]).flat());
});

Deno.test("replicas are called complete only on evidence", () => {
    const node = { state: "active", reachable: true, problems: [], chunks: 100 };
    const titles = (changes, storageChanges, lastNode = node) => {
        const storage = {
            state: "healthy",
            chunks_lost: 0,
            chunks_below_target: 0,
            replicas_missing: 0,
            seconds_left: null,
            ...storageChanges,
        };
        const status = {
            healthy: false,
            failure_tolerance: 1,
            file_data_failure_tolerance: 1,
            nodes: [node, node, lastNode],
            storage,
            ...changes,
        };
        return [replicaHealth, repairProgress].map((part) => part(status).title)
            .join(" | ");
    };
    const down = { ...node, reachable: false };
    const stuck = { state: "degraded", needs_operator: true };
    assertEqual(titles({ healthy: true }), "Fully replicated | Idle");
    assertEqual(
        titles({ healthy: true }, {}, { ...down, state: "drained" }),
        "Fully replicated | Idle",
    );
    const backups = { state: "overdue", needs_operator: true, last_error: { reason: "no disk" } };
    assertEqual(backupHealth({ backups }).text, "No backup yet. Error: no disk");
    assertEqual(titles({}, { state: "unknown" }), "Not known yet | Idle");
    assertEqual(
        titles({ failure_tolerance: 0 }, stuck, down),
        "Replicas unavailable | Waiting",
    );
    assertEqual(
        titles({}, { state: "degraded", chunks_below_target: 1200, replicas_missing: 1200 }),
        "1,200 chunks under-replicated | 1,200 replicas to copy",
    );
    assertEqual(
        titles({}, { ...stuck, chunks_lost: 1 }, down),
        "1 chunk unreadable | Waiting",
    );
});

Deno.test("a search sends only the parameters that the API knows", () => {
    const url = new URL("https://cairn.test/drive/search?q=a+b&mime=image%2F&view=1-2&utm_id=x");
    assertEqual(placeOf(url), { kind: "search", query: "q=a+b&mime=image%2F" });
});

Deno.test("the thumbnail of an item without a version is that of the current one", () => {
    assertEqual(thumbnailURL({ file_id: "1-2" }), "/api/v1/files/1-2/thumbnail?size=medium");
});

Deno.test("a snippet starts shortly before its first highlight, and splits no character", () => {
    const parts = (lead) =>
        snippetParts({
            snippet: `${lead}hit end`,
            highlights: [{ start: lead.length, end: lead.length + 3 }],
        });
    assertEqual(parts("a ........ 7 ")[0], "a … 7 ");
    assertEqual(parts("a "), ["a ", "hit", " end"]);
    assertEqual(parts("eleven long ".repeat(9))[0], `… ${"eleven long ".repeat(3)}`);
    assertEqual(parts(`${"😀".repeat(50)}.`)[0], `…${"😀".repeat(39)}.`);
    assertEqual(snippetParts({ snippet: "x".repeat(99) }), ["x".repeat(99)]);
});

Deno.test("unknown reasons for incomplete results are named once", () => {
    assertEqual(incompleteText({ pending: 0, partial: [] }), "");
    assertEqual(incompleteText({ partial: ["new", "newer"] }), "Some results may be missing.");
});

Deno.test("highlights are whole words, and never a pattern", () => {
    assertEqual("Café cafés café.".match(wordPattern(["café"])), ["Café", "café"]);
    assertEqual("在東京都".match(wordPattern(["東京"])), ["東京"]);
    assertEqual("aaa a".match(wordPattern(["(a+)+["])), ["a"]);
    assertEqual(wordPattern([".*"]), null);
});

Deno.test("a result opens at the page that has its word among the same neighbours", () => {
    const texts = ["Contents: the lease", "When it comes to an end, the", "Lease is\nrenewed.", ""];
    assertEqual(pageOfSnippet(texts, "…comes to an end, the Lease is renewed.", ["Lease"]), 3);
    assertEqual(pageOfSnippet(["京都", "在東京都", "東京"], "在東京都", ["東京"]), 2);
    assertEqual(pageOfSnippet(texts, "only in a comment", ["comment"]), 1);
    assertEqual(pageOfSnippet([], "the lease", ["lease"]), 1);
});

Deno.test("filters sum the subtypes of images, and keep a choice that has no results", () => {
    const type = [
        { value: "image/png", count: 2 },
        { value: "image/jpeg", count: 3 },
        { value: "text/csv", count: 1 },
    ];
    const chosenType = (query, facets) => {
        const { choices, chosen } = searchFiltersOf(new URLSearchParams(query), facets)[1];
        return [choices[chosen].title, choices[chosen].count];
    };
    assertEqual(chosenType("type=image", { type }), ["Images", 5]);
    assertEqual(chosenType("type=text/csv", { type }), ["CSV", 1]);
    assertEqual(chosenType("type=text/csv", {}), ["CSV", null]);
    assertEqual(chosenType("mime=font", {}), ["Type: custom", null]);
});

Deno.test("CSV fields can have quotes, separators and line breaks", () => {
    assertEqual(parseCSV('a,"b,""c""\nd",\r\n\n5" disk,"x"y,"open', ","), [["a", 'b,"c"\nd', ""], [
        "",
    ], ['5" disk', '"x"y', '"open']]);
    assertEqual(parseCSV("a,", ","), [["a", ""]]);
    assertEqual(parseCSV("", ","), []);
    assertEqual(separatorOf('"a,b,c";d\n1,5;2,5,0'), ";");
});
