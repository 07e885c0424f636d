// Changes to credentials need a recent login. An older session confirms them with its password.
import { field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";

export function codeField() {
    return field("Two-factor or recovery code", {
        name: "code",
        autocomplete: "one-time-code",
        autocapitalize: "none",
        spellcheck: "false",
    });
}

// Sends a request. If the server demands it, asks for the password and the two-factor code, and
// sends the request again. Throws if the user closes the dialog.
export async function sendConfirmed(api, method, path, body = {}) {
    try {
        return await api(method, path, body);
    } catch (error) {
        if (error.code !== "confirmation_required") throw error;
    }
    const { has_two_factor: needsCode } = await api("GET", "me");
    return new Promise((resolve, reject) => {
        const fields = [
            h("p", {}, "You logged in a while ago, so this change needs your password."),
            field("Your password", {
                name: "current_password",
                type: "password",
                autocomplete: "current-password",
            }),
            needsCode && codeField(),
        ];
        const dialog = openDialog(
            "Confirm that it's you",
            (close) =>
                form(fields, "Confirm", async (values) => {
                    resolve(await api(method, path, { ...body, ...values }));
                    close();
                }),
        );
        dialog.addEventListener("close", () => reject({ message: "This needs your password." }));
    });
}
