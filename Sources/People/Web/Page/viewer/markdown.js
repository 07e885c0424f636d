// Shows Markdown as elements. Markup in the text stays text, and links only lead to the web.
import { h } from "../base/dom.js";

const inlinePattern =
    /`([^`]+)`|\*\*(.+?)\*\*|__(.+?)__|\*([^*\s][^*]*)\*|_([^_\s][^_]*)_|~~(.+?)~~|!?\[([^\]]*)\]\(([^)\s]+)[^)]*\)|(https?:\/\/[^\s<>)]+)/;

function inline(text) {
    const parts = [];
    let rest = text;
    for (let found = inlinePattern.exec(rest); found; found = inlinePattern.exec(rest)) {
        const [whole, code, strong, strong2, emphasis, emphasis2, deleted, title, address, bare] =
            found;
        parts.push(rest.slice(0, found.index));
        if (code) parts.push(h("code", {}, code));
        else if (strong ?? strong2) parts.push(h("strong", {}, inline(strong ?? strong2)));
        else if (emphasis ?? emphasis2) parts.push(h("em", {}, inline(emphasis ?? emphasis2)));
        else if (deleted) parts.push(h("del", {}, inline(deleted)));
        else if (/^https?:\/\//.test(bare ?? address)) {
            parts.push(
                h(
                    "a",
                    { href: bare ?? address, target: "_blank", rel: "noopener noreferrer" },
                    bare ?? (title || address),
                ),
            );
        } else parts.push(title || address);
        rest = rest.slice(found.index + whole.length);
    }
    parts.push(rest);
    return parts;
}

const listPattern = /^(\s*)([-*+]|\d+[.)])\s+(.*)$/;

export function markdownElement(text) {
    const lines = text.replaceAll("\r\n", "\n").split("\n");
    const result = h("article.markdown");
    let place = 0;
    const takeWhile = (test) => {
        const start = place;
        while (place < lines.length && test(lines[place])) place += 1;
        return lines.slice(start, place);
    };
    while (place < lines.length) {
        const line = lines[place];
        const heading = /^(#{1,6})\s+(.*?)\s*#*$/.exec(line);
        const fence = /^\s*(```|~~~)/.exec(line);
        if (!line.trim()) place += 1;
        else if (heading) {
            result.append(h(`h${Math.min(6, heading[1].length + 1)}`, {}, inline(heading[2])));
            place += 1;
        } else if (fence) {
            place += 1;
            const code = takeWhile((next) => !next.trim().startsWith(fence[1]));
            place += 1;
            result.append(h("pre", {}, code.join("\n")));
        } else if (/^\s*([-*_])(\s*\1){2,}\s*$/.test(line)) {
            result.append(h("hr"));
            place += 1;
        } else if (line.startsWith(">")) {
            const quoted = takeWhile((next) => next.startsWith(">")).map((next) =>
                next.replace(/^>\s?/, "")
            );
            result.append(h("blockquote", {}, ...markdownElement(quoted.join("\n")).childNodes));
        } else if (line.includes("|") && /^[\s|:-]*-[\s|:-]*$/.test(lines[place + 1] ?? "")) {
            result.append(tableElement(takeWhile((next) => next.includes("|"))));
        } else if (listPattern.test(line)) {
            result.append(
                listElement(takeWhile((next) => listPattern.test(next) || /^\s+\S/.test(next))),
            );
        } else {
            const paragraph = takeWhile((next) =>
                next.trim() && !/^(#{1,6}\s|>|\s*```)/.test(next) && !listPattern.test(next)
            );
            result.append(h("p", {}, inline(paragraph.join(" "))));
        }
    }
    return result;
}

function tableElement(lines) {
    const rows = lines.filter((_, place) => place !== 1).map((line) =>
        line.replace(/^\s*\||\|\s*$/g, "").split("|")
    );
    return h(
        "table",
        {},
        rows.map((cells, place) =>
            h("tr", {}, cells.map((cell) => h(place === 0 ? "th" : "td", {}, inline(cell.trim()))))
        ),
    );
}

// Deeper items belong to the one above them.
function listElement(lines) {
    const list = h(/^\s*\d/.test(lines[0]) ? "ol" : "ul");
    const indent = listPattern.exec(lines[0])[1].length;
    let inner = [];
    const closeInner = () => {
        if (inner.length > 0) {
            list.lastChild.append(
                listPattern.test(inner[0]) ? listElement(inner) : ` ${inner.join(" ").trim()}`,
            );
        }
        inner = [];
    };
    for (const line of lines) {
        const found = listPattern.exec(line);
        if (!found || found[1].length > indent) {
            inner.push(line);
            continue;
        }
        closeInner();
        const task = /^\[([ xX])\]\s+(.*)$/.exec(found[3]);
        list.append(
            h("li", {}, task ? [task[1] === " " ? "☐ " : "☑ ", inline(task[2])] : inline(found[3])),
        );
    }
    closeInner();
    return list;
}
