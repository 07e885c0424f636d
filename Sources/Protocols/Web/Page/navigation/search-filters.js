// The choices of the search filters. This module doesn't use the DOM.
//
// The query in the URL is the only state. A filter is { label, names, choices, chosen }, where
// `names` are the query parameters that it sets. A choice is { title, parameters, count }.
import { t } from "../base/messages.js";

const dayMilliseconds = 86_400_000;
const periods = {
    [t("Last 24 hours")]: 1,
    [t("Last 7 days")]: 7,
    [t("Last 30 days")]: 30,
    [t("Last 12 months")]: 365,
};
// These are always offered. A type without a slash covers all of its subtypes.
const commonTypes = {
    folder: t("Folders"),
    image: t("Images"),
    video: t("Videos"),
    audio: t("Audio"),
    "application/pdf": t("PDFs"),
};
/** @type {[RegExp, string][]} */
const typeTitles = [
    [/wordprocessingml\.document$/, "Word"],
    [/spreadsheetml\.sheet$/, "Excel"],
    [/presentationml\.presentation$/, "PowerPoint"],
    [/\/msword$/, "Word 97"],
    [/\.ms-excel$/, "Excel 97"],
    [/\.ms-powerpoint$/, "PowerPoint 97"],
    [/opendocument\.text$/, t("OpenDocument text")],
    [/opendocument\.spreadsheet$/, t("OpenDocument sheets")],
    [/opendocument\.presentation$/, t("OpenDocument slides")],
    [/^text\/plain$/, t("Text")],
    [/^text\/markdown$/, "Markdown"],
    [/\/octet-stream$/, t("Other")],
];

function typeTitle(type) {
    return typeTitles.find(([pattern]) => pattern.test(type))?.[1] ??
        type.replace(/^.*\/(x-|vnd\.)?/, "").toUpperCase();
}

function typeChoices(facet) {
    const choices = new Map();
    for (const [type, title] of Object.entries(commonTypes)) {
        choices.set(type, { title, parameters: { type } });
    }
    for (const { value, count } of facet) {
        const [main] = value.split("/");
        const type = choices.has(main) ? main : value;
        if (!type) continue;
        const choice = choices.get(type) ?? { title: typeTitle(type), parameters: { type } };
        choices.set(type, { ...choice, count: (choice.count ?? 0) + count });
    }
    return [...choices.values()];
}

// A period starts on the hour, so that its query stays the same for a while.
function timeChoices(facet, now) {
    const hour = new Date(now).setUTCMinutes(0, 0, 0);
    const recent = Object.entries(periods).map(([title, days]) => ({
        title,
        parameters: { modified_after: new Date(hour - days * dayMilliseconds).toISOString() },
    }));
    const years = facet.toSorted((a, b) => b.value - a.value).map(({ value, count }) => ({
        title: value,
        count,
        parameters: {
            modified_after: `${value}-01-01T00:00:00Z`,
            modified_before: `${Number(value) + 1}-01-01T00:00:00Z`,
        },
    }));
    return [...recent, ...years];
}

// Titles of earlier choices by their parameters. A choice without results is missing in the facets.
const knownTitles = new Map();

function filter(query, label, anyTitle, names, offered) {
    const keyOf = (parameters) => JSON.stringify(names.map((name) => parameters[name]));
    const choices = [{ title: anyTitle, parameters: {} }, ...offered];
    for (const { title, parameters } of offered) knownTitles.set(label + keyOf(parameters), title);
    const parameters = Object.fromEntries([...query].filter(([name]) => names.includes(name)));
    const key = keyOf(parameters);
    let chosen = choices.findIndex((choice) => keyOf(choice.parameters) === key);
    if (chosen < 0) {
        chosen = choices.length;
        choices.push({
            title: knownTitles.get(label + key) ?? t("{label}: custom", { label }),
            parameters,
        });
    }
    return { label, names, choices, chosen };
}

// `query` is a `URLSearchParams`. `folder` is { id, name } if the search began in a folder.
export function searchFiltersOf(query, facets = {}, folder = null, now = Date.now()) {
    const { type = [], owner = [], year = [] } = facets;
    const folders = folder
        ? [{ title: t("In “{name}”", { name: folder.name }), parameters: { folder_id: folder.id } }]
        : [];
    const owners = owner.map(({ value, label, count }) => (
        { title: label ?? value, parameters: { owner: value }, count }
    ));
    const times = timeChoices(year, now);
    return [
        filter(query, t("Location"), t("Anywhere"), ["folder_id"], folders),
        filter(query, t("Type"), t("Any type"), ["type", "mime"], typeChoices(type)),
        filter(query, t("Owner"), t("Any owner"), ["owner"], owners),
        filter(query, t("Modified"), t("Any time"), ["modified_after", "modified_before"], times),
    ];
}
