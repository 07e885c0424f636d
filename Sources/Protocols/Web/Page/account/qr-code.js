// Encodes short texts as QR codes (ISO/IEC 18004): byte mode, versions 1 to 13, error correction
// level L.

// For each QR version: data bytes, error correction bytes per block, and block count.
// deno-fmt-ignore
const versions = [
    [19, 7, 1], [34, 10, 1], [55, 15, 1], [80, 20, 1], [108, 26, 1], [136, 18, 2], [156, 20, 2],
    [194, 24, 2], [232, 30, 2], [274, 18, 4], [324, 20, 4], [370, 24, 4], [428, 26, 4],
];
// From version 10 on, the length of the text takes two bytes.
const lengthNibbles = (dataCount) => dataCount > 232 ? 4 : 2;

const masks = [
    (x, y) => (x + y) % 2,
    (_x, y) => y % 2,
    (x) => x % 3,
    (x, y) => (x + y) % 3,
    (x, y) => (Math.floor(x / 3) + Math.floor(y / 2)) % 2,
    (x, y) => (x * y) % 2 + (x * y) % 3,
    (x, y) => ((x * y) % 2 + (x * y) % 3) % 2,
    (x, y) => ((x + y) % 2 + (x * y) % 3) % 2,
];

// Returns the QR code as rows of 0 and 1. Throws if the text is longer than 425 bytes.
export function encodeQRCode(text) {
    const bytes = new TextEncoder().encode(text);
    const version = versions.findIndex(([count]) =>
        count > bytes.length + lengthNibbles(count) / 2
    );
    if (version < 0) throw new Error("too long for a QR code");
    const size = 21 + 4 * version;
    const content = addErrorCorrection(bytes, ...versions[version]);
    const codes = masks.map((mask, number) => {
        const { rows, isFixed } = frame(size, number);
        putContent(rows, isFixed, content, mask);
        return rows;
    });
    // Choose the mask with the fewest runs of one colour, which scanners read best.
    return codes.toSorted((a, b) => pairCount(a) - pairCount(b))[0];
}

// Returns a canvas with four pixels per module, and the quiet zone that scanners need.
export function drawQRCode(text, label) {
    const rows = encodeQRCode(text);
    const canvas = document.createElement("canvas");
    canvas.width = canvas.height = 4 * (rows.length + 8);
    canvas.className = "code";
    canvas.setAttribute("role", "img");
    canvas.setAttribute("aria-label", label);
    const context = canvas.getContext("2d");
    context.fillStyle = "white";
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.fillStyle = "black";
    rows.forEach((row, y) =>
        row.forEach((isDark, x) => isDark && context.fillRect(4 * (x + 4), 4 * (y + 4), 4, 4))
    );
    return canvas;
}

// Returns the codewords: header, data and padding, followed by the error correction of each block.
function addErrorCorrection(bytes, dataCount, correctionCount, blockCount) {
    const length = [12, 8, 4, 0].map((shift) => bytes.length >> shift & 15);
    const nibbles = [4, ...length.slice(-lengthNibbles(dataCount))];
    for (const byte of bytes) nibbles.push(byte >> 4, byte & 15);
    nibbles.push(0);
    const data = [];
    for (let index = 0; index < nibbles.length; index += 2) {
        data.push(nibbles[index] << 4 | nibbles[index + 1]);
    }
    for (let filler = 0xec; data.length < dataCount; filler ^= 0xec ^ 0x11) {
        data.push(filler);
    }
    // The last blocks may be one byte longer.
    const blocks = Array.from(
        { length: blockCount },
        (_, block) => data.splice(0, Math.floor(data.length / (blockCount - block))),
    );
    const corrections = blocks.map((block) => correction(block, correctionCount));
    const interleave = (lists) =>
        lists.at(-1).flatMap((_, index) => lists.flatMap((list) => list[index] ?? []));
    return [...interleave(blocks), ...interleave(corrections)];
}

// Returns the Reed-Solomon remainder, computed in GF(256).
function correction(data, count) {
    const powers = [1];
    for (let power = 1; power < 255; power++) {
        const next = powers[power - 1] << 1;
        powers.push(next > 255 ? next ^ 0x11d : next);
    }
    const times = (a, b) => a && b ? powers[(powers.indexOf(a) + powers.indexOf(b)) % 255] : 0;
    let divisor = [1];
    for (let power = 0; power < count; power++) {
        divisor = [...divisor, 0].map((factor, index) =>
            factor ^ times(divisor[index - 1] ?? 0, powers[power])
        );
    }
    const rest = [...data, ...Array(count).fill(0)];
    data.forEach((_, start) => {
        const factor = rest[start];
        divisor.forEach((value, index) => rest[start + index] ^= times(value, factor));
    });
    return rest.slice(data.length);
}

// Draws the finder, timing and alignment patterns, and the format and version information.
function frame(size, mask) {
    const rows = Array.from({ length: size }, () => Array(size).fill(0));
    const isFixed = rows.map((row) => row.map(() => false));
    const set = (x, y, isDark) => {
        if (x < 0 || y < 0 || x >= size || y >= size) return;
        rows[y][x] = isDark ? 1 : 0;
        isFixed[y][x] = true;
    };
    const square = (left, top, radius, isDark) => {
        for (let y = -radius; y <= radius; y++) {
            for (let x = -radius; x <= radius; x++) {
                set(left + x, top + y, isDark(Math.max(Math.abs(x), Math.abs(y))));
            }
        }
    };
    for (let index = 8; index < size - 8; index++) {
        set(index, 6, index % 2 === 0);
        set(6, index, index % 2 === 0);
    }
    for (const [x, y] of [[3, 3], [size - 4, 3], [3, size - 4]]) {
        square(x, y, 4, (distance) => distance < 2 || distance === 3);
    }
    const version = (size - 17) / 4;
    const [middle, last] = [(size - 1) / 2, size - 7];
    const centers = version < 7
        ? [[last, last]]
        : [[last, last], [middle, middle], [6, middle], [middle, 6], [last, middle], [
            middle,
            last,
        ]];
    for (const [x, y] of version > 1 ? centers : []) square(x, y, 2, (distance) => distance !== 1);
    let check = version;
    for (let bit = 0; bit < 12; bit++) check = check << 1 ^ (check >> 11) * 0x1f25;
    for (let bit = 0; bit < 18 && version >= 7; bit++) {
        const isDark = (version << 12 | check) >> bit & 1;
        set(size - 11 + bit % 3, Math.floor(bit / 3), isDark);
        set(Math.floor(bit / 3), size - 11 + bit % 3, isDark);
    }
    let rest = 8 | mask;
    for (let bit = 0; bit < 10; bit++) rest = rest << 1 ^ (rest >> 9) * 0x537;
    const format = ((8 | mask) << 10 | rest) ^ 0x5412;
    for (let bit = 0; bit < 15; bit++) {
        const isDark = format >> bit & 1;
        // Skip the timing pattern.
        const near = bit < 6 ? bit : bit + 1;
        if (bit < 8) set(8, near, isDark);
        else set(bit === 8 ? 7 : 14 - bit, 8, isDark);
        if (bit < 8) set(size - 1 - bit, 8, isDark);
        else set(8, size - 15 + bit, isDark);
    }
    set(8, size - 8, true);
    return { rows, isFixed };
}

// Places the codewords in two-module columns, zigzagging up and down from the right.
function putContent(rows, isFixed, content, mask) {
    const size = rows.length;
    let bit = 0;
    for (let right = size - 1, isUp = true; right > 0; right -= 2, isUp = !isUp) {
        if (right === 6) right = 5;
        for (let step = 0; step < size; step++) {
            const y = isUp ? size - 1 - step : step;
            for (const x of [right, right - 1]) {
                if (isFixed[y][x]) continue;
                const isDark = content[bit >> 3] >> (7 - (bit & 7)) & 1;
                rows[y][x] = mask(x, y) ? isDark : isDark ^ 1;
                bit++;
            }
        }
    }
}

// Counts adjacent modules of the same colour.
function pairCount(rows) {
    let count = 0;
    rows.forEach((row, y) =>
        row.forEach((dot, x) => {
            if (dot === row[x + 1]) count++;
            if (dot === rows[y + 1]?.[x]) count++;
        })
    );
    return count;
}
