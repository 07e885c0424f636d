// Checks the page's catalogues against the texts in its sources. Missing translations are only
// reported, since they fall back to English. `--list` prints all texts as an English catalogue.
import { languageNames } from "../../../Sources/Protocols/Web/Page/base/messages.js";

const page = new URL("../../../Sources/Protocols/Web/Page/", import.meta.url);
const string = String.raw`"(?:[^"\\]|\\.)*"`;
const literal = String.raw`\s*(${string}(?:\s*\+\s*${string})*)\s*`;
const callPattern = new RegExp(
    String
        .raw`\b(?:(?:t|tParts)\((?:${literal}[,)])?|plural\((?:[^"]*?,${literal},${literal}[,)])?)`,
    "g",
);
const problems = [];

function* scripts(folder) {
    for (const { name, isDirectory } of Deno.readDirSync(folder)) {
        if (isDirectory) yield* scripts(new URL(`${name}/`, folder));
        else if (name.endsWith(".js") && name !== "messages.js") yield new URL(name, folder);
    }
}

function valueOf(source) {
    return source.match(new RegExp(string, "g")).map((part) => JSON.parse(part)).join("");
}

function englishCatalogue() {
    const texts = new Map();
    for (const script of [...scripts(page)].sort()) {
        for (
            const [call, text, one, other] of Deno.readTextFileSync(script).matchAll(callPattern)
        ) {
            if (text) texts.set(valueOf(text), valueOf(text).split("|")[0]);
            else if (other) texts.set(valueOf(other), { one: valueOf(one), other: valueOf(other) });
            else problems.push(`${script.pathname}: ${call}…) needs a string literal`);
        }
    }
    return texts;
}

function placeholdersOf(text) {
    return [...new Set(text.match(/\{\w*\}|[{}]/g))].sort().join();
}

// Rare forms, such as the French one for millions, fall back to "other".
function pluralForms(language) {
    const rules = new Intl.PluralRules(language);
    return new Set([...Array.from({ length: 200 }, (_, count) => rules.select(count)), "other"]);
}

function problemOf(key, english, translation, forms) {
    if (!english) return "no source uses it";
    const texts = english.other ? Object.values(translation) : [translation];
    const missing = english.other && [...forms].find((form) => !translation[form]);
    if (missing) return `the plural form "${missing}" is missing`;
    if (texts.some((text) => typeof text !== "string" || !text)) return "it is not a text";
    if (texts.some((text) => placeholdersOf(text) !== placeholdersOf(key))) {
        return "its placeholders differ";
    }
}

const texts = englishCatalogue();
if (Deno.args.includes("--list")) {
    const lines = [...texts].map((entry) => entry.map((part) => JSON.stringify(part)).join(": "));
    console.log(`{\n${lines.join(",\n")}\n}`);
} else {
    for (const language of Object.keys(languageNames).filter((name) => name !== "en")) {
        const name = `languages/${language}.json`;
        const catalogue = JSON.parse(Deno.readTextFileSync(new URL(name, page)));
        const forms = pluralForms(language);
        for (const [key, translation] of Object.entries(catalogue)) {
            const problem = problemOf(key, texts.get(key), translation, forms);
            if (problem) problems.push(`${name}: "${key}": ${problem}`);
        }
        for (const key of texts.keys()) {
            if (!Object.hasOwn(catalogue, key)) console.log(`${name}: "${key}" is not translated`);
        }
    }
}
for (const problem of problems) console.error(problem);
if (problems.length > 0) Deno.exitCode = 1;
