// Changes to credentials need a recent login. An older session confirms them by logging in again.
import { field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { errorMessage } from "../api/request.js";
import { canUsePasskeys, usePasskey } from "./passkeys.js";
import { confirmAtProvider } from "./provider-login.js";

export function codeField() {
    return field("Two-factor or recovery code", {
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

// Sends a request. If the server demands it, lets the user log in again in any of the account's
// ways, and sends the request again. Throws if the user closes the dialog.
export async function sendConfirmed(api, method, path, body = {}) {
    try {
        return await api(method, path, body);
    } catch (error) {
        if (error.code !== "confirmation_required") throw error;
    }
    const [user, methods, options] = await Promise.all(
        ["me", "me/login-methods", "login/options"].map((source) => api("GET", source)),
    );
    return new Promise((resolve, reject) => {
        const send = async (values) => {
            resolve(await api(method, path, { ...body, ...values }));
            dialog.close();
        };
        const fields = [
            field("Your password", {
                name: "current_password",
                type: "password",
                autocomplete: "current-password",
            }),
            user.has_two_factor && codeField(),
        ];
        const dialog = openDialog("Confirm that it's you", [
            h("p", {}, "You logged in a while ago, so this change needs you to log in again."),
            methods.has_password && form(fields, "Confirm", send),
            loginChoices([
                methods.has_sso && options.url === location.origin &&
                [`Continue with ${options.sso}`, () => confirmAtProvider().then(() => send())],
                methods.passkeys.length > 0 && canUsePasskeys(options) &&
                ["Use a passkey", () => usePasskey("me/confirm/passkey").then(() => send())],
            ]),
        ]);
        dialog.addEventListener("close", () => reject({ message: "This needs a recent login." }));
    });
}
