// The language in which search matches the forms of words in a drive.
import { api } from "../api/client.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { showError, showToast } from "../base/toasts.js";

const capitalized = (name) => name[0].toUpperCase() + name.slice(1);

// Without `team`, it is the language of the user's own drive.
export function searchLanguageField(team = undefined) {
    const save = () =>
        api("PUT", "search/language", { team, language: select.value || undefined }).then(
            () => showToast(t("Saved. Searching in texts is incomplete for a while.")),
            (error) => showError(t("Couldn't save the change."), error),
        );
    const select = h("select", { onchange: save });
    api("GET", `search/language?${new URLSearchParams(team && { team })}`).then((found) => {
        select.append(
            h("option", { value: "" }, t("Default ({name})", { name: capitalized(found.default) })),
            ...found.choices.map((name) => h("option", { value: name }, capitalized(name))),
        );
        select.value = found.language ?? "";
    }, (error) => showError(t("Couldn't load the language."), error));
    return [
        h("label.field", {}, h("span", {}, t("Language of the documents")), select),
        h("p.hint", {}, t("Search also finds other forms of a word, such as its plural.")),
    ];
}
