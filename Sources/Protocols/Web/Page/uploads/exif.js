// Reads a photo's capture time from its Exif data.
//
// Phones report the current time as a picked photo's modification time, so recently modified photos
// use the capture time instead.
const newFileMilliseconds = 3_600_000;
const headByteCountMax = 128 << 10; // the Exif data is at the start
const tags = { subdirectory: 0x8769, taken: 0x9003, zone: 0x9011 };

// Returns the file's modification time, or the capture time of a recently modified photo.
export async function modificationTime(file) {
    const { lastModified } = file;
    const isNew = Date.now() - lastModified < newFileMilliseconds;
    const taken = isNew ? await captureTime(file) : null;
    return taken && taken < lastModified ? taken : new Date(lastModified);
}

export async function captureTime(file) {
    if (file.type !== "image/jpeg") return null;
    // Ignore a read error here: the upload reports it later.
    const head = await file.slice(0, headByteCountMax).arrayBuffer().catch(() => null);
    return head && parseCaptureTime(head);
}

// Returns null if the time is missing or the data is malformed.
export function parseCaptureTime(buffer) {
    try {
        const block = exifBlock(new DataView(buffer));
        const subdirectory = block && readDirectory(block, block.uint32(4)).get(tags.subdirectory);
        if (!subdirectory) return null;
        const entries = readDirectory(block, block.uint32(subdirectory.at));
        const text = (tag, length) => entries.has(tag) ? block.text(entries.get(tag), length) : "";
        const time = text(tags.taken, 19);
        if (!/^\d{4}:\d\d:\d\d \d\d:\d\d:\d\d$/.test(time)) return null;
        const zone = text(tags.zone, 6);
        const [day, hour] = time.split(" ");
        const date = new Date(
            `${day.replaceAll(":", "-")}T${hour}${/^[+-]\d\d:\d\d$/.test(zone) ? zone : ""}`,
        );
        return isNaN(date.getTime()) ? null : date;
    } catch (error) {
        if (error instanceof RangeError) return null; // an offset points outside the file
        throw error;
    }
}

// A JPEG file starts with segments, each with a marker, a length and its data.
function exifBlock(view) {
    if (view.getUint16(0) !== 0xffd8) return null;
    for (let at = 2; view.getUint8(at) === 0xff; at += 2 + view.getUint16(at + 2)) {
        const isExif = view.getUint8(at + 1) === 0xe1 && view.getUint32(at + 4) === 0x45786966;
        if (isExif) return new ExifBlock(new DataView(view.buffer, at + 10));
    }
    return null;
}

// An Exif block. Offsets are relative to its start, and its first two bytes give the byte order.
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
    // Reads an Exif string. Strings of up to four bytes are stored in the directory entry itself.
    text({ at, count }, length) {
        const start = count > 4 ? this.uint32(at) : at;
        return Array.from(
            { length: Math.min(length, count) },
            (_, index) => String.fromCharCode(this.view.getUint8(start + index)),
        ).join("");
    }
}

// Returns a map from each tag to { count, at }, where `at` is the offset of its value.
function readDirectory(block, start) {
    const entries = new Map();
    for (let index = 0; index < block.uint16(start); index += 1) {
        const at = start + 2 + 12 * index;
        entries.set(block.uint16(at), { count: block.uint32(at + 4), at: at + 8 });
    }
    return entries;
}
