// The pixels of a blur hash (https://blurha.sh).
const digits =
    "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz#$%*+,-.:;=?@[]^_{|}~";

// Of a square with so many pixels on each side.
export function pixelsOf(hash, side) {
    const number = (from, to) =>
        [...hash.slice(from, to)].reduce((sum, digit) => sum * 83 + digits.indexOf(digit), 0);
    const shape = number(0, 1);
    const [columnCount, rowCount] = [shape % 9 + 1, Math.floor(shape / 9) + 1];
    const scale = (number(1, 2) + 1) / 166;
    const mean = number(2, 6);
    const waves = [[mean >> 16, mean >> 8 & 255, mean & 255].map(linear)];
    for (let place = 6; waves.length < columnCount * rowCount; place += 2) {
        const steps = number(place, place + 2);
        const parts = [Math.floor(steps / 361), Math.floor(steps / 19) % 19, steps % 19];
        waves.push(parts.map((step) => Math.sign(step - 9) * ((step - 9) / 9) ** 2 * scale));
    }
    const pixels = new Uint8ClampedArray(4 * side * side).fill(255);
    for (let place = 0; place < side * side; place++) {
        const [x, y] = [(place % side + 0.5) / side, (Math.floor(place / side) + 0.5) / side];
        const light = [0, 0, 0];
        waves.forEach((wave, number) => {
            const factor = Math.cos(Math.PI * x * (number % columnCount)) *
                Math.cos(Math.PI * y * Math.floor(number / columnCount));
            for (let colour = 0; colour < 3; colour++) light[colour] += wave[colour] * factor;
        });
        for (let colour = 0; colour < 3; colour++) {
            pixels[4 * place + colour] = byteOf(light[colour]);
        }
    }
    return pixels;
}

function linear(byte) {
    const value = byte / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
}

function byteOf(light) {
    const value = Math.min(Math.max(light, 0), 1);
    return 255 * (value <= 0.0031308 ? value * 12.92 : 1.055 * value ** (1 / 2.4) - 0.055);
}
