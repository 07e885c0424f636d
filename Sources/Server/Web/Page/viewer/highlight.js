// Highlights the words of a search in the viewer. The DOM isn't changed, so selecting and copying
// work as usual.

const rangeCountMax = 1000; // for each element
// These scripts have no spaces between words.
const unspaced = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u;

// Returns a pattern that finds whole words in any case.
export function wordPattern(words) {
    const patterns = words.flatMap((text) => text.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).map((word) =>
        unspaced.test(word) ? word : `(?<![\\p{L}\\p{N}])${word}(?![\\p{L}\\p{N}])`
    );
    return patterns.length > 0 ? new RegExp(patterns.join("|"), "giu") : null;
}

// Highlights the matches in an element, and returns the range of the first one.
export function highlightWords(element, words) {
    const pattern = wordPattern(words);
    if (!pattern) return null;
    const ranges = [];
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (ranges.length < rangeCountMax && walker.nextNode()) {
        for (const { index, 0: word } of walker.currentNode.data.matchAll(pattern)) {
            const range = document.createRange();
            range.setStart(walker.currentNode, index);
            range.setEnd(walker.currentNode, index + word.length);
            if (ranges.push(range) === rangeCountMax) break;
        }
    }
    // An older browser scrolls to the match without highlighting it.
    CSS.highlights?.set("match", new Highlight(...CSS.highlights.get("match") ?? [], ...ranges));
    return ranges[0] ?? null;
}

export function clearHighlights() {
    CSS.highlights?.delete("match");
}

// Scrolls a range to the middle of `scroller`, unless it is well in view.
export function revealRange(range, scroller) {
    if (!range) return;
    const { top, height } = scroller.getBoundingClientRect();
    const offset = range.getBoundingClientRect().top - top;
    if (offset < 0 || offset > 0.8 * height) scroller.scrollTop += offset - height / 2;
}
