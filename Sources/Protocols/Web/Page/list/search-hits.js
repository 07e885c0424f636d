// Puts the response of `GET search` into words. This module doesn't use the DOM.
import { t } from "../base/messages.js";

// A row has little space, so at most this many characters precede the first highlight.
const leadLengthMax = 40;
const partialReasons = {
    index_unavailable: t("The content of some files couldn't be searched right now."),
    meaning_unavailable: t("Search by meaning is unavailable right now."),
    too_many_drives: t("Some shared folders weren't searched. Open one to search in it."),
    too_many_hits: t("Only the best matches are shown. Add a word or a filter."),
};

// Splits a snippet into strings that are in turn plain and highlighted. The first one is plain.
export function snippetParts({ snippet, highlights = [] }) {
    const parts = [];
    let position = 0;
    for (const { start, end } of highlights) {
        parts.push(snippet.slice(position, start), snippet.slice(start, end));
        position = end;
    }
    parts.push(snippet.slice(position));
    const lead = [...parts[0]];
    if (parts.length > 1 && lead.length > leadLengthMax) {
        parts[0] = `…${lead.slice(-leadLengthMax).join("").replace(/^\S*\s/, " ")}`;
    }
    // The dots in a table of contents would fill the row.
    return parts.map((text) => text.replace(/(\. ?){4,}/g, "… "));
}

// Returns the words of a file that matched the search, as the file spells them.
export function matchedWords({ snippet, highlights = [] }) {
    return [...new Set(highlights.map(({ start, end }) => snippet.slice(start, end)))];
}

// Says why results may be missing. The text is empty if the results are complete.
export function incompleteText({ pending = 0, partial = [] }) {
    const reasons = partial.map((code) =>
        partialReasons[code] ?? t("Some results may be missing.")
    );
    if (pending > 0) reasons.push(t("Some files are still being indexed."));
    return [...new Set(reasons)].join(" ");
}
