// What a picture looks like from far away, while the picture is on its way. Loaded with the first one.
import { pixelsOf } from "./blurhash.js";

const side = 16; // pixels; the browser smooths them

customElements.define(
    "cairn-blur",
    class extends HTMLElement {
        connectedCallback() {
            const canvas = document.createElement("canvas");
            canvas.width = canvas.height = side;
            const pixels = new ImageData(pixelsOf(this.getAttribute("hash"), side), side, side);
            canvas.getContext("2d").putImageData(pixels, 0, 0);
            this.replaceChildren(canvas);
        }
    },
);
