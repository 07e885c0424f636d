// Reads the cells of an xlsx or ods file, as the texts that a table shows. Both are ZIP archives of XML.
const inflatedByteCountMax = 64 << 20;
const [rowCountMax, columnCountMax] = [20_000, 500];

// Returns [{ name, rows }]. Throws if the file is damaged or too large.
export async function readWorkbook(buffer) {
    const read = zipReader(buffer);
    const content = await read("content.xml");
    const sheets = content ? openDocumentSheets(content) : await excelSheets(read);
    if (sheets.length === 0) throw new Error("The file has no sheet.");
    return sheets;
}

// Returns a function that gives an entry's text, or "" if it is missing.
function zipReader(buffer) {
    const view = new DataView(buffer);
    const [short, long] = [(at) => view.getUint16(at, true), (at) => view.getUint32(at, true)];
    let end = buffer.byteLength - 22;
    while (long(end) !== 0x06054b50) end -= 1;
    const entries = new Map();
    for (let at = long(end + 16); long(at) === 0x02014b50;) {
        const name = new TextDecoder().decode(buffer.slice(at + 46, at + 46 + short(at + 28)));
        entries.set(name, { method: short(at + 10), size: long(at + 20), header: long(at + 42) });
        at += 46 + short(at + 28) + short(at + 30) + short(at + 32);
    }
    let byteCount = 0;
    const limit = (chunk, output) => {
        byteCount += chunk.length;
        if (byteCount > inflatedByteCountMax) throw new Error("The file is too large.");
        output.enqueue(chunk);
    };
    return (name) => {
        if (!entries.has(name)) return Promise.resolve("");
        const { method, size, header } = entries.get(name);
        const start = header + 30 + short(header + 26) + short(header + 28);
        let stream = new Blob([buffer.slice(start, start + size)]).stream();
        if (method !== 0) stream = stream.pipeThrough(new DecompressionStream("deflate-raw"));
        return new Response(stream.pipeThrough(new TransformStream({ transform: limit }))).text();
    };
}

// Yields the elements with one of these names, whatever their namespace, as { attribute, inner }. They
// must not be nested. Trusted Types forbid the browser's own parser.
function* elements(xml, names) {
    const start = new RegExp(`<((?:\\w+:)?(?:${names}))(\\s[^<>]*?)?(/?)>`, "g");
    for (let match; (match = start.exec(xml));) {
        const [, tag, attributes = "", isEmpty] = match;
        const end = isEmpty ? start.lastIndex : xml.indexOf(`</${tag}>`, start.lastIndex);
        if (end < 0) return;
        const attribute = (name) =>
            unescaped(new RegExp(`[\\s:]${name}="([^"]*)"`).exec(attributes)?.[1] ?? "");
        const inner = xml.slice(start.lastIndex, end);
        start.lastIndex = end;
        yield { attribute, inner };
    }
}

const entities = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

function unescaped(text) {
    return text.replace(
        /&(#?)(\w+);/g,
        (whole, isNumber, name) =>
            isNumber ? String.fromCodePoint(Number(`0${name}`)) : entities[name] ?? whole,
    );
}

function textsOf(xml, name) {
    return [...elements(xml, name)].map(({ inner }) => unescaped(inner.replace(/<[^<>]*>/g, "")));
}

function openDocumentSheets(xml) {
    return [...elements(xml, "table")].map((table) => {
        const rows = [];
        let index = 0;
        for (const row of elements(table.inner, "table-row")) {
            const cells = [];
            let column = 0;
            for (const cell of elements(row.inner, "table-cell|covered-table-cell")) {
                const text = textsOf(cell.inner, "p").join("\n");
                const end = column + Number(cell.attribute("number-columns-repeated") || 1);
                if (text) {
                    for (; column < Math.min(end, columnCountMax); column += 1) {
                        cells[column] = text;
                    }
                }
                column = end;
            }
            const end = index + Number(row.attribute("number-rows-repeated") || 1);
            if (cells.length > 0) {
                for (; index < Math.min(end, rowCountMax); index += 1) rows[index] = cells;
            }
            index = end;
        }
        return { name: table.attribute("name"), rows: Array.from(rows, (row) => row ?? []) };
    });
}

async function excelSheets(read) {
    const [workbook, relations, strings, styles] = await Promise.all(
        ["workbook.xml", "_rels/workbook.xml.rels", "sharedStrings.xml", "styles.xml"]
            .map((name) => read(`xl/${name}`)),
    );
    const shared = [...elements(strings, "si")].map(({ inner }) => textsOf(inner, "t").join(""));
    const paths = new Map(
        [...elements(relations, "Relationship")].map((
            { attribute },
        ) => [attribute("Id"), attribute("Target").replace(/^\/?(xl\/)?/, "xl/")]),
    );
    const formats = numberFormats(styles);
    const firstDay = /date1904="(1|true)"/.test(workbook)
        ? Date.UTC(1904, 0, 1)
        : Date.UTC(1899, 11, 30);
    const cellText = ({ attribute, inner }) => {
        const value = textsOf(inner, "v|t").join("");
        const type = attribute("t") || "n";
        if (type === "s") return shared[Number(value)];
        if (type === "b") return value === "1" ? "TRUE" : "FALSE";
        if (type !== "n" || !value) return value;
        return numberText(Number(value), formats[Number(attribute("s"))] ?? "", firstDay);
    };
    const sheets = [];
    for (const { attribute } of elements(workbook, "sheet")) {
        if (/hidden/i.test(attribute("state"))) continue;
        const rows = [];
        for (const row of elements(await read(paths.get(attribute("id"))), "row")) {
            const index = Number(row.attribute("r") || rows.length + 1) - 1;
            if (!(index < rowCountMax)) break;
            const cells = [];
            let column = -1;
            for (const cell of elements(row.inner, "c")) {
                column = columnOf(cell.attribute("r")) ?? column + 1;
                if (cell.inner && column < columnCountMax) cells[column] = cellText(cell);
            }
            if (cells.length > 0) rows[index] = cells;
        }
        sheets.push({ name: attribute("name"), rows: Array.from(rows, (row) => row ?? []) });
    }
    return sheets;
}

// columnOf("AB12") → 27
function columnOf(reference) {
    const letters = /^[A-Z]+/.exec(reference)?.[0];
    return letters &&
        [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0) - 1;
}

// Returns the format code of each cell style.
function numberFormats(styles) {
    const codes = { 1: "0", 2: "0.00", 3: "#,##0", 4: "#,##0.00", 9: "0%", 10: "0.00%", 22: "d h" };
    for (const id of [14, 15, 16, 17]) codes[id] = "d";
    for (const id of [18, 19, 20, 21]) codes[id] = "h";
    for (const { attribute } of elements(styles, "numFmt")) {
        codes[attribute("numFmtId")] = attribute("formatCode").replace(
            /"[^"]*"|\[[^\][]*\]|\\./g,
            "",
        );
    }
    const [cellStyles] = elements(styles, "cellXfs");
    return [...elements(cellStyles?.inner ?? "", "xf")].map(({ attribute }) =>
        codes[attribute("numFmtId")]
    );
}

function numberText(value, code, firstDay) {
    const [hasDay, hasHour] = [/[dy]/i.test(code), /h/i.test(code)];
    if (hasDay || hasHour) {
        return new Date(firstDay + Math.round(value * 86_400) * 1000).toLocaleString(undefined, {
            timeZone: "UTC",
            dateStyle: hasDay ? "medium" : undefined,
            timeStyle: hasHour ? "short" : undefined,
        });
    }
    if (!code.includes("0")) return String(Number(value.toPrecision(15)));
    const digitCount = Math.min(15, /\.(0+)/.exec(code)?.[1].length ?? 0);
    return value.toLocaleString(undefined, {
        style: code.includes("%") ? "percent" : "decimal",
        useGrouping: code.includes(","),
        minimumFractionDigits: digitCount,
        maximumFractionDigits: digitCount,
    });
}
