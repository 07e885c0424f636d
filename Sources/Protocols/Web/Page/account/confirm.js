// Parts of the forms in which a user logs in, or confirms a login.
import { field } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { errorMessage } from "../api/request.js";

export function codeField() {
    return field(t("Two-factor or recovery code"), {
        name: "code",
        autocomplete: "one-time-code",
        autocapitalize: "none",
        spellcheck: "false",
    });
}

// Creates the buttons for logging in without a password. Each choice is [title, run], or false.
export function loginChoices(choices) {
    const errorText = h("p.field-error", { role: "alert" });
    const buttons = choices.filter(Boolean).map(([title, run]) => {
        const onclick = () => {
            errorText.textContent = "";
            run().catch((error) => errorText.textContent = errorMessage(error));
        };
        return h("button.command.outlined", { type: "button", onclick }, title);
    });
    return buttons.length > 0 ? h("div.login-choices", {}, buttons, errorText) : "";
}
