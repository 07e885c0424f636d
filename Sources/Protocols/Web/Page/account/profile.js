// The section of the settings with the user's name and email address.
import { api } from "../api/client.js";
import { promptForText } from "../base/dialogs.js";
import { h, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { t } from "../base/messages.js";
import { showError, showToast } from "../base/toasts.js";
import { refreshUser } from "../navigation/sidebar.js";

export function profileSection() {
    const list = h("ul.panel-list", {});
    const row = (title, value, action, save) =>
        h(
            "li",
            {},
            h("div", {}, h("p.hint", {}, title), h("p", {}, value || t("None"))),
            iconButton(
                "pencil",
                action,
                () => promptForText(action, title, value, t("Save"), save),
            ),
        );
    const saveName = async (name) => {
        await api("PATCH", "me", { display_name: name });
        await Promise.all([show(), refreshUser()]);
    };
    const saveAddress = async (email) => {
        await api("POST", "me/email", { email });
        showToast(t("To finish, open the link that is being sent to {email}.", { email }));
    };
    const show = async () => {
        const [user, { email }] = await Promise.all([
            api("GET", "me"),
            api("GET", "me/notification-settings"),
        ]);
        replaceKeepingFocus(list, [
            row(t("Your name"), user.display_name, t("Change your name"), saveName),
            row(t("Email address"), email ?? "", t("Change your email address"), saveAddress),
        ]);
    };
    confirmAddress().then(show).catch((error) =>
        showError(t("Couldn't load your profile."), error)
    );
    return h("section", {}, h("h2", {}, t("Profile")), list);
}

// The mailed link leads here, with its code in the fragment.
async function confirmAddress() {
    const code = new URLSearchParams(location.hash.slice(1)).get("confirm");
    if (!code) return;
    try {
        await api("PUT", "me/email", { code });
        showToast(t("Your email address was changed."));
    } catch (error) {
        if (error.code === "unauthorized") return; // this runs again after the login
        showError(t("Couldn't change your email address."), error);
    }
    history.replaceState(null, "", location.pathname);
}
