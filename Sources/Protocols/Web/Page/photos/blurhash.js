// Decodes a BlurHash (https://blurha.sh).
const digits =
    "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz#$%*+,-.:;=?@[]^_{|}~";

// Returns the RGBA pixels of a square that is `side` pixels wide.
export function decodeBlurHash(hash, side) {
    const number = (from, to) =>
        [...hash.slice(from, to)].reduce((sum, digit) => sum * 83 + digits.indexOf(digit), 0);
    const shape = number(0, 1);
    const [columnCount, rowCount] = [shape % 9 + 1, Math.floor(shape / 9) + 1];
    const scale = (number(1, 2) + 1) / 166;
    const mean = number(2, 6);
    const components = [[mean >> 16, mean >> 8 & 255, mean & 255].map(sRGBToLinear)];
    for (let index = 6; components.length < columnCount * rowCount; index += 2) {
        const steps = number(index, index + 2);
        const parts = [Math.floor(steps / 361), Math.floor(steps / 19) % 19, steps % 19];
        components.push(parts.map((step) => Math.sign(step - 9) * ((step - 9) / 9) ** 2 * scale));
    }
    const pixels = new Uint8ClampedArray(4 * side * side).fill(255);
    for (let index = 0; index < side * side; index++) {
        const [x, y] = [(index % side + 0.5) / side, (Math.floor(index / side) + 0.5) / side];
        const light = [0, 0, 0];
        components.forEach((component, number) => {
            const factor = Math.cos(Math.PI * x * (number % columnCount)) *
                Math.cos(Math.PI * y * Math.floor(number / columnCount));
            for (let channel = 0; channel < 3; channel++) {
                light[channel] += component[channel] * factor;
            }
        });
        for (let channel = 0; channel < 3; channel++) {
            pixels[4 * index + channel] = linearToSRGB(light[channel]);
        }
    }
    return pixels;
}

function sRGBToLinear(byte) {
    const value = byte / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
}

function linearToSRGB(light) {
    const value = Math.min(Math.max(light, 0), 1);
    return 255 * (value <= 0.0031308 ? value * 12.92 : 1.055 * value ** (1 / 2.4) - 0.055);
}
