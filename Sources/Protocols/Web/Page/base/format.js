// Formats sizes, dates and file types for display.
import { language, locale, plural, t } from "./messages.js";

const sizeUnits = ["", t("kB"), t("MB"), t("GB"), t("TB"), t("PB")];
const tenthsFormat = new Intl.NumberFormat(locale, { minimumFractionDigits: 1 });

// Formats a size with three digits, which is enough for comparing: 1,234,567 → "1.2 MB".
export function sizeText(byteCount) {
    let value = byteCount;
    let unit = 0;
    while (value >= 999.5 && unit < sizeUnits.length - 1) {
        value /= 1000;
        unit += 1;
    }
    if (unit === 0) return plural(byteCount, "{count} byte", "{count} bytes");
    const digits = value < 9.95 ? tenthsFormat.format(Number(value.toFixed(1))) : Math.round(value);
    return `${digits} ${sizeUnits[unit]}`;
}

// English dates follow the user's English locale.
const dateLanguage = language === "en"
    ? navigator.languages?.find((tag) => tag.startsWith("en")) ?? "en-GB"
    : locale;
const dateFormats = new Map();
const dateOptions = {
    today: { hour: "numeric", minute: "2-digit" },
    thisYear: { day: "numeric", month: "short" },
    before: { day: "numeric", month: "short", year: "numeric" },
    full: { dateStyle: "long", timeStyle: "short" },
    month: { month: "long", year: "numeric" },
    day: { weekday: "short", day: "numeric", month: "short" },
};

// Formatters are cached, because creating one is slow.
function dateText(date, name) {
    if (!dateFormats.has(name)) {
        dateFormats.set(name, new Intl.DateTimeFormat(dateLanguage, dateOptions[name]));
    }
    return dateFormats.get(name).format(date);
}

// Returns "14:20" for today, "5 Mar" for this year, and "5 Mar 2024" for earlier dates.
export function timeText(text, now = new Date()) {
    const date = new Date(text);
    if (date.toDateString() === now.toDateString()) return dateText(date, "today");
    return dateText(date, date.getFullYear() === now.getFullYear() ? "thisYear" : "before");
}

export function fullTimeText(text) {
    return dateText(new Date(text), "full");
}

// monthText("2019-06") → "June 2019"
export function monthText(month) {
    return dateText(new Date(`${month}-15T00:00`), "month");
}

// Formats a day, as in "Wed 12 Jun".
export function dayText(text) {
    return dateText(new Date(text), "day");
}

// Names one item or counts several, as in “Budget.xlsx” or “3 items”.
export function itemsText(items) {
    return items.length === 1
        ? t("“{name}”", { name: items[0].name })
        : plural(items.length, "{count} item", "{count} items");
}

// Formats a rough duration, as in "about 3 minutes".
export function durationText(seconds) {
    if (seconds < 50) return t("less than a minute");
    if (seconds < 55 * 60) {
        return plural(Math.round(seconds / 60), "about {count} minute", "about {count} minutes");
    }
    return plural(Math.round(seconds / 3600), "about {count} hour", "about {count} hours");
}

const codeExtensions = new Set(
    ("c cc cfg cpp cs css diff go h hs html ini java js json jsx kt lua mjs mk php pl proto py " +
        "rb rs sh sql swift toml ts tsx xml yaml yml").split(" "),
);
const archiveExtensions = new Set("7z bz2 deb gz rar rpm tar tgz xz zip zst".split(" "));
const sheetExtensions = new Set("csv numbers ods tsv xls xlsx".split(" "));
const slideExtensions = new Set("key odp ppt pptx".split(" "));
const textExtensions = new Set("doc docx epub log markdown md odt pages rtf tex txt".split(" "));

export function extensionOf(name) {
    const dot = name.lastIndexOf(".");
    return dot > 0 ? name.slice(dot + 1).toLowerCase() : "";
}

// Returns an item's kind, which is also the name of its icon.
export function kindOf(item) {
    if (item.type === "folder") return "folder";
    const [main] = (item.mime_type ?? "").split("/");
    if (["image", "video", "audio"].includes(main)) return main;
    const extension = extensionOf(item.name);
    if (codeExtensions.has(extension)) return "code";
    if (archiveExtensions.has(extension)) return "archive";
    if (sheetExtensions.has(extension)) return "sheet";
    if (slideExtensions.has(extension)) return "slides";
    if (extension === "pdf") return "pdf";
    return textExtensions.has(extension) || main === "text" ? "text" : "file";
}

const kindNames = {
    text: (format) => t("{format} document", { format }),
    sheet: (format) => t("{format} spreadsheet", { format }),
    slides: (format) => t("{format} presentation", { format }),
    pdf: (format) => t("{format} document", { format }),
    code: (format) => t("{format} source code", { format }),
    image: (format) => t("{format} image", { format }),
    video: (format) => t("{format} video", { format }),
    audio: (format) => t("{format} audio", { format }),
    archive: (format) => t("{format} archive", { format }),
    file: (format) => t("{format} file", { format }),
};
const formatNames = {
    doc: "Word",
    docx: "Word",
    xls: "Excel",
    xlsx: "Excel",
    ppt: "PowerPoint",
    pptx: "PowerPoint",
    odt: "OpenDocument",
    ods: "OpenDocument",
    odp: "OpenDocument",
    md: "Markdown",
    txt: t("Text"),
};

// Names an item's type, as in "Excel spreadsheet" or "PNG image".
export function typeText(item) {
    const [kind, extension] = [kindOf(item), extensionOf(item.name)];
    if (kind === "folder") return t("Folder");
    if (!extension) return t("File");
    const format = Object.hasOwn(formatNames, extension)
        ? formatNames[extension]
        : extension.toUpperCase();
    return kindNames[kind](format);
}
