// Shows a blurred placeholder while a thumbnail loads. This module is loaded on demand.
import { decodeBlurHash } from "./blurhash.js";

const side = 16; // pixels; the browser scales them up smoothly

customElements.define(
    "cairn-blur",
    class extends HTMLElement {
        connectedCallback() {
            const canvas = document.createElement("canvas");
            canvas.width = canvas.height = side;
            const pixels = new ImageData(
                decodeBlurHash(this.getAttribute("hash"), side),
                side,
                side,
            );
            canvas.getContext("2d").putImageData(pixels, 0, 0);
            this.replaceChildren(canvas);
        }
    },
);
