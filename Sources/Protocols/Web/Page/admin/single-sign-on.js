// The section of the administration page that sets up single sign-on.
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h, outlinedButton, replaceKeepingFocus } from "../base/dom.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

export function singleSignOnSection() {
    const section = h("section", { hidden: true });
    const result = h("p.hint", { role: "status" });
    const check = async () => {
        result.textContent = t("Checking…");
        result.textContent = await api("POST", "admin/sso/check")
            .then(
                () => t("The provider is reachable, and doesn't refuse the client."),
                errorMessage,
            );
    };
    const turnOff = () =>
        confirmAction(
            t("Turn off single sign-on?"),
            t("Users without a password or passkey won't be able to log in."),
            t("Turn off"),
            async () => {
                await api("DELETE", "admin/sso");
                await load();
            },
        );
    const load = async () => {
        const [provider, options] = await Promise.all([
            api("GET", "admin/sso"),
            api("GET", "login/options"),
        ]);
        const edit = () => editProvider(provider, options.url ?? location.origin, load);
        const text = provider.issuer
            ? options.is_sso_required
                ? t("Users must log in through {issuer}.", { issuer: provider.issuer })
                : t("Users can log in through {issuer}.", { issuer: provider.issuer })
            : t("Let users log in through your OpenID Connect provider.");
        const buttons = provider.issuer
            ? [
                outlinedButton(t("Edit provider"), edit),
                outlinedButton(t("Test connection"), check),
                outlinedButton(t("Turn off"), turnOff),
            ]
            : [outlinedButton(t("Set up single sign-on"), edit)];
        result.textContent = "";
        section.hidden = false;
        replaceKeepingFocus(section, [
            h("h2", {}, t("Single sign-on")),
            h("p.hint", {}, text),
            h("p.button-row", {}, buttons),
            result,
        ]);
    };
    load().catch((error) => showError(t("Couldn't load this page."), error));
    return section;
}

function editProvider(provider, site, reload) {
    const text = (label, name, placeholder = "") =>
        field(label, { name, value: provider[name], placeholder, spellcheck: "false" });
    const fields = [
        field(t("Redirect URI"), { value: `${site}/login/sso`, readonly: true }),
        field(t("Back-channel logout URI"), {
            value: `${site}/api/v1/login/sso/logout`,
            readonly: true,
        }),
        text(t("Issuer URL"), "issuer", "https://login.example.org"),
        text(t("Client ID"), "client_id"),
        field(t("Client secret"), {
            name: "client_secret",
            type: "password",
            autocomplete: "new-password",
            placeholder: provider.issuer && t("Unchanged"),
        }),
        text(t("Name on the login page (optional)"), "label"),
        text(t("Scopes (optional)"), "scopes", "openid profile email"),
        text(t("Subject claim (optional)"), "subject_claim", "sub"),
        text(t("Groups claim (optional)"), "groups_claim"),
        text(t("Administrators' group (optional)"), "admin_group"),
    ];
    openDialog(t("Single sign-on"), (close) => [
        h(
            "p",
            {},
            t("Register a client with these addresses at your provider, then enter its details."),
        ),
        form(fields, t("Save"), async (values) => {
            const save = async () => {
                await api("PUT", "admin/sso", {
                    ...values,
                    client_secret: values.client_secret || undefined,
                });
                close();
                await reload();
            };
            const keepsLinks = values.issuer === provider.issuer &&
                (values.subject_claim || "sub") === (provider.subject_claim || "sub");
            if (!provider.issuer || keepsLinks) return save();
            confirmAction(
                t("Change the issuer or subject claim?"),
                t("Linked users may get new, empty accounts until they are linked again."),
                t("Change"),
                save,
            );
        }),
    ]);
}
