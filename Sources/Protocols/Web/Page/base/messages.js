// Translates the page's texts. The English text is the key in `languages/de.json` and the like.
import { assetURL } from "../assets.js";
import { loadPreference } from "./state.js";

export const languageNames = { en: "English", de: "Deutsch", es: "Español", fr: "Français" };

const baseOf = (tag) => tag.split("-")[0];

// Workers stay in English: they send error codes, which the page translates.
const wanted = globalThis.document ? [loadPreference("language", ""), ...navigator.languages] : [];
const chosen = wanted.map(baseOf).find((name) => Object.hasOwn(languageNames, name)) ?? "en";

// Other modules translate while they are imported, so they have to wait for this.
const catalogue = chosen === "en" ? null : await fetch(assetURL(`languages/${chosen}.json`), {
    signal: AbortSignal.timeout(10_000),
}).then((response) => response.ok ? response.json() : null).catch(() => null);

export const language = catalogue ? chosen : "en";
if (globalThis.document) document.documentElement.lang = language;

// The locale of numbers and dates. It has the browser's region, as in "de-CH".
export const locale = catalogue && navigator.languages.find((tag) => baseOf(tag) === language) ||
    language;

const numberFormat = new Intl.NumberFormat(locale);
const pluralRules = catalogue && new Intl.PluralRules(language);

export function numberText(number) {
    return numberFormat.format(number);
}

function translation(text) {
    return catalogue?.[text] ?? text.split("|")[0];
}

function fill(text, values) {
    return text.split(/\{(\w+)\}/).map((part, index) => index % 2 ? values[part] : part);
}

// Like `t`, but returns a list, so that the values can be elements.
/** @type {Translate<any[]>} */
export const tParts = (text, values = undefined) => fill(translation(text), values);

// t("Rename “{name}”", { name }). A note after "|" tells two meanings apart, as in t("To|date").
/** @type {Translate<string>} */
export const t = (text, values = undefined) => fill(translation(text), values).join("");

// plural(2481, "{count} file", "{count} files") → "2,481 files". The second text is the key.
/** @type {TranslatePlural} */
export const plural = (count, one, other, values = undefined) => {
    const forms = catalogue?.[other];
    const text = forms
        ? forms[pluralRules.select(count)] ?? forms.other
        : count === 1
        ? one
        : other;
    return fill(text, { count: numberText(count), ...values }).join("");
};
