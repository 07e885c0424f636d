// Colours code by what all languages have in common: comments, strings, numbers and frequent words.
import { h } from "../base/dom.js";

const frequentWords = new Set(
    ("abstract and as async await bool break case catch class const continue def default defer " +
        "delete do elif else enum export extends extension false final finally float fn for from func function guard if " +
        "impl import in int interface internal is lambda let loop match mod mut new nil none not null or package pass " +
        "private protected protocol pub public raise return self static string struct super switch this throw throws " +
        "trait true try type typealias union use using var void where while with yield").split(" "),
);
const hashComments = new Set("cfg conf ini make mk pl py r rb sh toml yaml yml".split(" "));
const highlightedLengthMax = 200_000;

// Gives what to put into a `pre`.
export function highlighted(text, extension) {
    if (text.length > highlightedLengthMax) return [text];
    const comment = hashComments.has(extension)
        ? "#.*"
        : extension === "sql"
        ? "--.*"
        : "//.*|/\\*[^]*?\\*/|<!--[^]*?-->";
    const pattern = new RegExp(
        `(${comment})|("(?:[^"\\\\\\n]|\\\\.)*"|'(?:[^'\\\\\\n]|\\\\.)*'|\`[^\`]*\`)|\\b(\\d[\\w.]*)\\b|\\b([a-z]+)\\b`,
        "g",
    );
    const parts = [];
    let end = 0;
    for (const found of text.matchAll(pattern)) {
        const [whole, isComment, isString, isNumber, word] = found;
        const kind = isComment
            ? "comment"
            : isString
            ? "string"
            : isNumber
            ? "number"
            : frequentWords.has(word) && "word";
        if (!kind) continue;
        parts.push(text.slice(end, found.index), h(`span.code-${kind}`, {}, whole));
        end = found.index + whole.length;
    }
    parts.push(text.slice(end));
    return parts;
}
