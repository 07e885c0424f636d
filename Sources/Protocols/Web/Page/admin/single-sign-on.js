// The section of the administration page that sets up single sign-on.
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h, replaceKeepingFocus } from "../base/dom.js";
import { api } from "../api/client.js";

const button = (title, onclick) => h("button.command.outlined", { type: "button", onclick }, title);

export function singleSignOnSection() {
    const section = h("section", { hidden: true });
    const result = h("p.hint", { role: "status" });
    const check = async () => {
        result.textContent = "Checking…";
        result.textContent = await api("POST", "admin/sso/check")
            .then(() => "The provider is reachable, and doesn't refuse the client.", errorMessage);
    };
    const turnOff = () =>
        confirmAction(
            "Turn off single sign-on?",
            "Users without a password or passkey won't be able to log in.",
            "Turn off",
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
            ? `Users ${options.is_sso_required ? "must" : "can"} log in through ${provider.issuer}.`
            : "Let users log in through your OpenID Connect provider.";
        const buttons = provider.issuer
            ? [
                button("Edit provider", edit),
                button("Test connection", check),
                button("Turn off", turnOff),
            ]
            : [button("Set up single sign-on", edit)];
        result.textContent = "";
        section.hidden = false;
        replaceKeepingFocus(section, [
            h("h2", {}, "Single sign-on"),
            h("p.hint", {}, text),
            h("p.button-row", {}, buttons),
            result,
        ]);
    };
    // The status section shows why requests fail.
    load().catch(() => {});
    return section;
}

function editProvider(provider, site, reload) {
    const text = (label, name, placeholder = "") =>
        field(label, { name, value: provider[name], placeholder, spellcheck: "false" });
    const fields = [
        field("Redirect URI", { value: `${site}/login/sso`, readonly: true }),
        field("Back-channel logout URI", {
            value: `${site}/api/v1/login/sso/logout`,
            readonly: true,
        }),
        text("Issuer URL", "issuer", "https://login.example.org"),
        text("Client ID", "client_id"),
        field("Client secret", {
            name: "client_secret",
            type: "password",
            autocomplete: "new-password",
            placeholder: provider.issuer && "Unchanged",
        }),
        text("Name on the login page (optional)", "label"),
        text("Scopes (optional)", "scopes", "openid profile email"),
        text("Subject claim (optional)", "subject_claim", "sub"),
        text("Groups claim (optional)", "groups_claim"),
        text("Administrators' group (optional)", "admin_group"),
    ];
    openDialog("Single sign-on", (close) => [
        h(
            "p",
            {},
            "Register a client with these addresses at your provider, then enter its details.",
        ),
        form(fields, "Save", async (values) => {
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
                "Change the issuer or subject claim?",
                "Linked users may get new, empty accounts until they are linked again.",
                "Change",
                save,
            );
        }),
    ]);
}
