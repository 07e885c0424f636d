// Changes to credentials, and all that administrators change, need a recent login. An older session
// logs in again here. The dialog is loaded on demand.
import { field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { codeField, loginChoices } from "./confirm.js";
import { canUsePasskeys, usePasskey } from "./passkeys.js";
import { confirmAtProvider } from "./provider-login.js";
import { api } from "../api/client.js";

// Lets the user log in again in any of the account's ways. Throws if they close the dialog.
export async function confirmLogin() {
    const [user, methods, options] = await Promise.all(
        ["me", "me/login-methods", "login/options"].map((source) => api("GET", source)),
    );
    return new Promise((resolve, reject) => {
        const done = () => {
            resolve();
            dialog.close();
        };
        const fields = [
            field(t("Your password"), {
                name: "password",
                type: "password",
                autocomplete: "current-password",
            }),
            user.has_two_factor && codeField(),
        ];
        const dialog = openDialog(t("Confirm that it's you"), [
            h("p", {}, t("This change needs you to log in again.")),
            methods.has_password &&
            form(fields, t("Confirm"), (values) => api("POST", "me/confirm", values).then(done)),
            loginChoices([
                methods.has_sso && options.url === location.origin &&
                [
                    t("Continue with {provider}", { provider: options.sso }),
                    () => confirmAtProvider().then(done),
                ],
                methods.passkeys.length > 0 && canUsePasskeys(options) &&
                [t("Use a passkey"), () => usePasskey("me/confirm/passkey").then(done)],
            ]),
        ]);
        dialog.addEventListener(
            "close",
            () => reject({ message: t("This needs a recent login.") }),
        );
    });
}
