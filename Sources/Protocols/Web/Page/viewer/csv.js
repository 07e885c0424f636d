// Reads comma-separated values, as in RFC 4180.

// Programs separate fields with commas, semicolons or tabs. The first line shows which.
export function separatorOf(text) {
    const line = text.replace(/"[^"]*"/g, "").split("\n", 1)[0];
    const count = (separator) => line.split(separator).length;
    return [",", ";", "\t"].reduce((best, other) => count(other) > count(best) ? other : best);
}

// Returns the rows, each an array of texts. A stray quote is part of its field.
export function parseCSV(text, separator) {
    const field = new RegExp(
        `(?:"([^"]*(?:""[^"]*)*)"(?=[${separator}\\r\\n]|$)|([^${separator}\\r\\n]*))(${separator}|\\r\\n?|\\n|$)`,
        "y",
    );
    const rows = [];
    let row = [];
    while (field.lastIndex < text.length || row.length > 0) {
        const [, quoted, plain, end] = field.exec(text);
        row.push(plain ?? quoted.replaceAll('""', '"'));
        if (end === separator) continue;
        rows.push(row);
        row = [];
    }
    return rows;
}
