// When a photo was taken, as its camera has written into it.
//
// Phones hand over photos as if they had just been made. So the time inside is taken for files that are new.
const newFileMilliseconds = 3_600_000;
const headByteCountMax = 128 << 10; // cameras write it first
const tags = { details: 0x8769, taken: 0x9003, zone: 0x9011 };

// The file's own time, or that of the photo.
export async function timeOfFile(file) {
    const { lastModified } = file;
    const isNew = Date.now() - lastModified < newFileMilliseconds;
    const taken = isNew ? await timeOfPhoto(file) : null;
    return taken && taken < lastModified ? taken : new Date(lastModified);
}

export async function timeOfPhoto(file) {
    if (file.type !== "image/jpeg") return null;
    // A file that can't be read fails when it is sent.
    const head = await file.slice(0, headByteCountMax).arrayBuffer().catch(() => null);
    return head && timeInPhoto(head);
}

// Null if there is none, or if the bytes aren't as they should be.
export function timeInPhoto(buffer) {
    try {
        const block = exifBlock(new DataView(buffer));
        const details = block && readDirectory(block, block.uint32(4)).get(tags.details);
        if (!details) return null;
        const entries = readDirectory(block, block.uint32(details.at));
        const text = (tag, length) => entries.has(tag) ? block.text(entries.get(tag), length) : "";
        const time = text(tags.taken, 19);
        if (!/^\d{4}:\d\d:\d\d \d\d:\d\d:\d\d$/.test(time)) return null;
        const zone = text(tags.zone, 6);
        const [day, hour] = time.split(" ");
        const date = new Date(
            `${day.replaceAll(":", "-")}T${hour}${/^[+-]\d\d:\d\d$/.test(zone) ? zone : ""}`,
        );
        return isNaN(date) ? null : date;
    } catch (problem) {
        if (problem instanceof RangeError) return null; // an offset that leads out of the file
        throw problem;
    }
}

// A JPEG file begins with segments: a marker, a length, and that many bytes.
function exifBlock(view) {
    if (view.getUint16(0) !== 0xffd8) return null;
    for (let at = 2; view.getUint8(at) === 0xff; at += 2 + view.getUint16(at + 2)) {
        const isExif = view.getUint8(at + 1) === 0xe1 && view.getUint32(at + 4) === 0x45786966;
        if (isExif) return new ExifBlock(new DataView(view.buffer, at + 10));
    }
    return null;
}

// Offsets are counted from its beginning, whose first letters say the order of bytes.
class ExifBlock {
    constructor(view) {
        this.view = view;
        this.isLittleEndian = view.getUint16(0) === 0x4949;
    }
    uint16(at) {
        return this.view.getUint16(at, this.isLittleEndian);
    }
    uint32(at) {
        return this.view.getUint32(at, this.isLittleEndian);
    }
    // Texts of up to four bytes stand in the entry itself.
    text({ at, count }, length) {
        const start = count > 4 ? this.uint32(at) : at;
        return Array.from(
            { length: Math.min(length, count) },
            (_, place) => String.fromCharCode(this.view.getUint8(start + place)),
        ).join("");
    }
}

// tag → { count, at: where its value is }
function readDirectory(block, start) {
    const entries = new Map();
    for (let place = 0; place < block.uint16(start); place += 1) {
        const at = start + 2 + 12 * place;
        entries.set(block.uint16(at), { count: block.uint32(at + 4), at: at + 8 });
    }
    return entries;
}
