// Lays invisible words over the picture of a page, so that they can be selected and copied.
import { h } from "../base/dom.js";

const unit = 10_000; // the API gives positions in this fraction of the page's width and height
const wordCountMax = 10_000;
const measuredFontSize = 100;
let measuringContext = null;

// Returns the width of a text in units of its font size.
function textWidth(text) {
    if (!measuringContext) {
        measuringContext = h("canvas").getContext("2d");
        measuringContext.font = `${measuredFontSize}px sans-serif`;
    }
    return measuringContext.measureText(text).width / measuredFontSize;
}

// `page` is the response of `GET files/ID/pages/N/text`.
export function textLayer(page) {
    // A scan has no positions. Its text is there for screen readers and the text view.
    if (page.words.length === 0) return null;
    const words = page.words.slice(0, wordCountMax).map((word, index) => {
        const next = page.words[index + 1];
        const endsLine = !next || Math.abs(next.y - word.y) > word.height / 2;
        const fontSize = word.height * page.height / page.width; // in the unit of widths
        const style = {
            left: `${100 * word.x / unit}%`,
            top: `${100 * word.y / unit}%`,
            "font-size": `${100 * fontSize / unit}cqw`,
            scale: `${word.width / (fontSize * textWidth(word.text))} 1`,
        };
        return [h("span", { style }, word.text, !endsLine && " "), endsLine && h("br")];
    });
    return h("div.text-layer", {}, words);
}
