// What needs no browser. Run by test_sources.py.
import { isToBeKept } from "../../Sources/People/Web/Page/api/offline-cache.js";
import { accessText } from "../../Sources/People/Web/Page/sharing/access.js";
import { pixelsOf } from "../../Sources/People/Web/Page/photos/blurhash.js";
import { countText, kindOf, sizeText } from "../../Sources/People/Web/Page/base/format.js";
import { MonthLayout } from "../../Sources/People/Web/Page/list/layouts.js";
import { Listing } from "../../Sources/People/Web/Page/list/listing.js";
import { Selection } from "../../Sources/People/Web/Page/list/selection.js";
import { timeInPhoto, timeOfFile } from "../../Sources/People/Web/Page/uploads/exif.js";
import { PhotoListing } from "../../Sources/People/Web/Page/photos/photo-listing.js";
import { packFiles } from "../../Sources/People/Web/Page/uploads/send-files.js";
import { freeName } from "../../Sources/People/Web/Page/uploads/remote-folders.js";

function expectSame(found, wanted) {
    const [one, other] = [JSON.stringify(found), JSON.stringify(wanted)];
    if (one !== other) throw new Error(`${one} instead of ${other}`);
}

const file = (name, more = {}) => ({ type: "file", file_id: name, name, size: 1, ...more });
const folder = (name) => ({ type: "folder", file_id: name, name });
const byName = { by: "name", isDescending: false, time: "modified_at" };

// Answers as a server with these items does, a thousand at a time.
function serve(items) {
    return (query) => {
        const values = new URLSearchParams(query);
        const start = values.has("cursor")
            ? Number(values.get("cursor"))
            : (Number(values.get("page") ?? 1) - 1) * 1000;
        const end = start + 1000;
        const hasMore = end < items.length;
        const answer = {
            items: items.slice(start, end),
            total: items.length,
            has_more: hasMore,
            cursor: hasMore ? String(end) : null,
        };
        return Promise.resolve(structuredClone(answer));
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
    expectSame(namesOf(listing), ["z", "2.txt", "10.txt", "a", "B"]);
});

Deno.test("a large folder loads the pages that are looked at", async () => {
    const listing = await listed(Array.from({ length: 3500 }, (_, number) => file(`f${number}`)));
    expectSame([listing.count, listing.items[2500]], [3500, undefined]);
    await listing.need(2500, 2520);
    expectSame([listing.items[2500].name, listing.items[1500]], ["f2500", undefined]);
    listing.remove(new Set(["f0"]));
    expectSame([listing.count, listing.items[2499].name], [3499, "f2500"]);
});

Deno.test("dragging the scrollbar loads the pages at its start and its end", async () => {
    const listing = await listed(Array.from({ length: 9000 }, (_, number) => file(`f${number}`)));
    const rows = [2000, 3000, 4000, 8000];
    await Promise.all(rows.map((row) => listing.loadSight(row, row + 20)));
    expectSame(rows.filter((row) => listing.items[row]), [2000, 8000]);
});

Deno.test("the selection and the cursor stay with their items when rows move", async () => {
    const listing = await listed([file("b"), file("c"), file("d")]);
    const selection = new Selection(listing);
    selection.only(1);
    listing.insert([file("a")]);
    selection.follow();
    expectSame([selection.cursor, selection.list.map((item) => item.name)], [2, ["c"]]);
    listing.remove(new Set(["c"]));
    selection.follow();
    expectSame([selection.cursor, selection.count], [2, 0]);
});

Deno.test("a range begins where the selection began", async () => {
    const listing = await listed(["a", "b", "c", "d", "e"].map((name) => file(name)));
    const selection = new Selection(listing);
    selection.only(2);
    await selection.extend(4);
    await selection.extend(1);
    expectSame(selection.list.map((item) => item.name), ["b", "c"]);
});

Deno.test("small files are packed together, large ones go alone", () => {
    const files = [100, 300_000, ...Array(40).fill(200_000)].map((size) => ({ file: { size } }));
    const { packs, others } = packFiles(files);
    expectSame([packs.map((pack) => pack.length), others.length], [[21, 20], 1]);
    expectSame(packFiles([]), { packs: [], others: [] });
});

Deno.test("a copy gets the first free number", () => {
    expectSame(freeName("a.txt", new Map([["a (2).txt", 1]])), "a (3).txt");
    expectSame(freeName(".profile", new Map()), ".profile (2)");
});

Deno.test("who sees a file reads as a sentence", () => {
    const share = (name, permission, more = {}) => ({ kind: "user", name, permission, ...more });
    const link = share("", "read", { kind: "link" });
    expectSame(accessText({ items: [] }), "Only you can see this.");
    expectSame(accessText({ items: [link] }), "Anyone with the link can look.");
    const people = ["Bob", "Carla", "Dan", "Eva"].map((name) => share(name, "write"));
    expectSame(
        accessText({ items: [...people, link] }),
        "Bob, Carla and 2 others can edit; anyone with the link can look.",
    );
});

Deno.test("sizes, counts and kinds have plain names", () => {
    expectSame([0, 1, 999, 1000, 48_211, 1_234_567, 16e9].map(sizeText), [
        "0 bytes",
        "1 byte",
        "999 bytes",
        "1.0 kB",
        "48 kB",
        "1.2 MB",
        "16 GB",
    ]);
    expectSame([countText(1, "file"), countText(2481, "file")], ["1 file", "2,481 files"]);
    expectSame([file("a.swift"), file("a", { mime_type: "image/png" }), folder("a")].map(kindOf), [
        "code",
        "image",
        "folder",
    ]);
});

Deno.test("rows that are on their way arrive although the list is refreshed meanwhile", async () => {
    const items = Array.from({ length: 2500 }, (_, place) => file(`entry ${place}`));
    const listing = await listed(items);
    const asked = listing.need(2000, 2010);
    await listing.refresh();
    await asked;
    expectSame(listing.items[2000]?.name, "entry 2000");
});

const taken = (name, time) => file(name, { modified_at: time, mime_type: "image/jpeg" });

Deno.test("a timeline has a heading above each month, and its columns stay when one moves up or down", () => {
    const items = [
        folder("z"),
        ...["c", "b", "a"].map((name) => taken(name, "2026-05-20T12:00:00Z")),
        undefined, // is still on its way
        taken("old", "2024-12-31T12:00:00Z"),
    ];
    const layout = new MonthLayout(items, "modified_at", 2, 100, 40);
    const lines = Array.from({ length: layout.lineCount }, (_, line) => [
        layout.titleOf(line),
        layout.startOf(line),
        layout.topOf(line),
    ]);
    expectSame(lines, [
        ["Folders", 0, 0],
        [null, 0, 40],
        ["May 2026", 1, 140],
        [null, 1, 180],
        [null, 3, 280],
        ["December 2024", 5, 380],
        [null, 5, 420],
    ]);
    expectSame([layout.height, layout.lineAt(279), layout.lineOf(4)], [520, 3, 4]);
    expectSame([layout.move(2, 1), layout.move(4, 1), layout.move(5, -9)], [4, 5, 0]);
    expectSame(layout.years.map(({ year, line }) => [year, line]), [[2026, 2], [2024, 5]]);
});

// As the search does: pages of 1000, in the order in which the files came.
function servePhotos(photos) {
    const asked = [];
    const load = (query) => {
        const values = new URLSearchParams(query);
        asked.push(query);
        const found = photos.filter((item) => item.mime_type.startsWith(values.get("type")));
        const start = Number(values.get("cursor") ?? 0);
        const cursor = start + 1000 < found.length ? String(start + 1000) : null;
        return Promise.resolve({
            results: structuredClone(found.slice(start, start + 1000)),
            cursor,
        });
    };
    return { asked, load };
}

Deno.test("all photos are put in the order of their time, and those that are gone disappear", async () => {
    const photos = Array.from(
        { length: 2500 },
        (_, place) => taken(`p${place}`, new Date(1e12 + (place * 7919 % 2500) * 1e9).toJSON()),
    );
    const { asked, load } = servePhotos(photos);
    const listing = new PhotoListing(load);
    await listing.refresh();
    expectSame(listing.isLoaded, true);
    await listing.loadAll();
    const times = listing.items.map((item) => item.modified_at);
    expectSame([times.length, times], [2500, times.toSorted().reverse()]);

    photos.splice(2400, 1);
    await listing.refresh();
    await new Promise((resolve) => {
        listing.onchange = resolve;
    });
    expectSame(listing.indexOf("p2400"), -1);
    expectSame(asked.length <= 12, true);
});

// A browser's stores of answers, as far as the service worker needs them.
class Stores extends Map {
    open(name) {
        if (!this.has(name)) this.set(name, new Store());
        return Promise.resolve(this.get(name));
    }
    async match(request) {
        for (const store of this.values()) {
            const found = await store.match(request);
            if (found) return found;
        }
    }
}

class Store {
    #answers = new Map();
    #address = (request) => new URL(request.url ?? request, location.href).href;
    match(request) {
        return Promise.resolve(this.#answers.get(this.#address(request))?.clone());
    }
    put(request, answer) {
        return Promise.resolve(void this.#answers.set(this.#address(request), answer));
    }
    delete(request) {
        return Promise.resolve(this.#answers.delete(this.#address(request)));
    }
    keys() {
        return Promise.resolve([...this.#answers.keys()].map((url) => ({ url })));
    }
}

Deno.test("without a connection the latest page opens, and files of older ones are gone", async () => {
    const listeners = {};
    const server = {};
    const serve = (version) => {
        for (const path of Object.keys(server)) delete server[path];
        Object.assign(server, {
            "/drive": `<script src="/web/main-${version}.js">`,
            [`/web/main-${version}.js`]: `import("/web/viewer-${version}.js")`,
            [`/web/viewer-${version}.js`]: "view()",
            "/metrics": "up 1",
        });
    };
    let isConnected = true;
    const fakes = {
        addEventListener: (name, run) => listeners[name] = run,
        caches: new Stores(),
        location: new URL("https://cairn/web/service-worker.js"),
        skipWaiting: () => {},
        fetch: (address) => {
            const text = server[new URL(address, "https://cairn").pathname];
            const headers = { "Content-Type": text?.startsWith("<") ? "text/html" : "text/plain" };
            if (!isConnected) return Promise.reject(new TypeError("no connection"));
            return Promise.resolve(new Response(text, { status: text ? 200 : 404, headers }));
        },
    };
    const own = Object.getOwnPropertyDescriptors(globalThis);
    for (const [name, value] of Object.entries(fakes)) {
        Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
    }
    try {
        await import("../../Sources/People/Web/Page/service-worker.js");
        const dispatch = async (name, event) => {
            const promises = [];
            let answer;
            listeners[name]({
                ...event,
                waitUntil: (promise) => promises.push(promise),
                respondWith: (promise) => answer = promise,
            });
            const text = await (await answer)?.text();
            await Promise.all(promises);
            return text;
        };
        const open = (path, mode = "navigate") =>
            dispatch("fetch", { request: { url: `https://cairn${path}`, mode } });

        serve("one");
        await dispatch("install", {});
        expectSame(await open("/metrics"), "up 1"); // must not replace the cached page
        isConnected = false;
        expectSame(await open("/drive/photos"), '<script src="/kept/main-one.js">');
        expectSame(await open("/kept/main-one.js", "cors"), 'import("/kept/viewer-one.js")');
        expectSame(await open("/kept/viewer-one.js", "cors"), "view()");
        expectSame(await open("/api/v1/files/zip?ids=1"), undefined); // isn't for the worker

        isConnected = true;
        serve("two");
        expectSame(await open("/drive"), '<script src="/web/main-two.js">');
        const store = await fakes.caches.open("cairn-page");
        const kept = (await store.keys()).map(({ url }) => new URL(url).pathname);
        expectSame(kept.toSorted(), ["/drive", "/kept/main-two.js", "/kept/viewer-two.js"]);
    } finally {
        for (const name of Object.keys(fakes)) {
            delete globalThis[name];
            if (own[name]) Object.defineProperty(globalThis, name, own[name]);
        }
    }
});

// A JPEG file whose camera has written these texts, from the tags of Exif.
function photoTaken(texts, isLittleEndian = true) {
    const view = new DataView(new ArrayBuffer(300));
    const letters = (at, text) =>
        [...text].forEach((letter, place) => view.setUint8(at + place, letter.charCodeAt(0)));
    view.setUint32(0, 0xffd8ffe1);
    view.setUint16(4, 290);
    letters(6, "Exif");
    const start = 12;
    letters(start, isLittleEndian ? "II" : "MM");
    const uint16 = (at, value) => view.setUint16(start + at, value, isLittleEndian);
    const uint32 = (at, value) => view.setUint32(start + at, value, isLittleEndian);
    uint32(4, 8);
    uint16(8, 1);
    uint16(10, 0x8769);
    uint32(18, 30);
    uint16(30, texts.length);
    texts.forEach(([tag, text], place) => {
        uint16(32 + 12 * place, tag);
        uint32(36 + 12 * place, text.length + 1);
        uint32(40 + 12 * place, 100 + 50 * place);
        letters(start + 100 + 50 * place, text);
    });
    return view.buffer;
}

Deno.test("a photo tells when it was taken, and damaged ones tell nothing", () => {
    const texts = [[0x9003, "2019:06:12 14:20:05"], [0x9011, "+02:00"]];
    for (const isLittleEndian of [true, false]) {
        const photo = photoTaken(texts, isLittleEndian);
        expectSame(timeInPhoto(photo), "2019-06-12T12:20:05.000Z");
        for (let length = 0; length < photo.byteLength; length += 1) {
            timeInPhoto(photo.slice(0, length)); // throws nothing
        }
    }
    expectSame(timeInPhoto(photoTaken([[0x9003, "0000:00:00 00:00:00"]])), null);
    expectSame(timeInPhoto(photoTaken([])), null);
});

Deno.test("only new files take the time of their photo", async () => {
    const photo = photoTaken([[0x9003, "2019:06:12 14:20:05"], [0x9011, "+02:00"]]);
    const timeOf = (lastModified, type = "image/jpeg") =>
        timeOfFile(new File([photo], "a.jpg", { type, lastModified }));
    const now = Date.now();
    expectSame(await timeOf(now), "2019-06-12T12:20:05.000Z");
    expectSame(await timeOf(now, "text/plain"), new Date(now));
    expectSame(await timeOf(now - 86_400_000), new Date(now - 86_400_000));
});

Deno.test("the browser keeps lists from their beginning, and nothing about sessions and people", () => {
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
        expectSame([path, isToBeKept(path)], [path, isKept]);
    }
});

Deno.test("a blur hash gives back the colours that it was made of", () => {
    expectSame([...pixelsOf("00TI:j", 2)], Array(4).fill([255, 0, 0, 255]).flat());
});
