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

// Returns the number of the page that has a search result's `words`, and most of its `snippet`
// around them. Returns 1 if no page has them.
export function pageOfSnippet(texts, snippet, words) {
    const pattern = wordPattern(words);
    if (!pattern) return 1;
    // Each match counts by itself, and with each of its neighbours within three words.
    const contexts = (text) =>
        [...text.matchAll(pattern)].flatMap(({ index, 0: word }) => {
            const split = (start, end) => text.slice(Math.max(0, start), end).split(/\s+/);
            const before = split(index - 100, index).filter(Boolean).reverse().slice(0, 3);
            const end = index + word.length;
            const after = split(end, end + 100).filter(Boolean).slice(0, 3);
            return [
                word,
                ...before.map((other, place) => `${other} ${place} ${word}`),
                ...after.map((other, place) => `${word} ${place} ${other}`),
            ];
        });
    const wanted = new Set(contexts(snippet.toLowerCase()));
    const scores = texts.map((text) =>
        new Set(contexts(text.toLowerCase()).filter((found) => wanted.has(found))).size
    );
    return Math.max(0, scores.indexOf(Math.max(...scores))) + 1;
}

// Returns a pattern that finds a text in any case, also within words and across line breaks.
export function phrasePattern(text) {
    return new RegExp(text.replace(/[$()*+./?[\\\]^{|}]/g, "\\$&").replace(/\s+/g, "\\s+"), "giu");
}

// Highlights the matches in an element, and returns the range of the first one.
export function highlightMatches(element, pattern) {
    if (!pattern) return null;
    const ranges = [];
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    while (ranges.length < rangeCountMax && walker.nextNode()) {
        for (const { index, 0: word } of walker.currentNode.nodeValue.matchAll(pattern)) {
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
