// The settings for passkeys and single sign-on.
import { confirmAction, promptForText } from "../base/dialogs.js";
import { h, outlinedButton, replaceKeepingFocus } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { canUsePasskeys, createPasskey } from "./passkeys.js";
import { goToProvider } from "./provider-login.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

// Returns the sections for all ways to log in. An account without a password doesn't see
// `passwordSections`.
export function loginMethodSections(passwordSections) {
    const passkeys = h("section", { hidden: true });
    const provider = h("section", { hidden: true });
    const load = async () => {
        const [options, methods] = await Promise.all(
            ["login/options", "me/login-methods"].map((path) => api("GET", path)),
        );
        for (const section of passwordSections) section.hidden = !methods.has_password;
        const isOffered = options.offers_passkeys &&
            (methods.has_password || !options.is_sso_required);
        passkeys.hidden = !isOffered && methods.passkeys.length === 0;
        provider.hidden = !options.sso;
        if (!passkeys.hidden) {
            replaceKeepingFocus(passkeys, passkeyParts(options, methods, load));
        }
        if (!provider.hidden) {
            replaceKeepingFocus(provider, providerParts(options, methods, load));
        }
    };
    load().catch((error) => {
        if (error.status !== 401) showError(t("Couldn't load your passkeys."), error);
    });
    return [...passwordSections, passkeys, provider];
}

function passkeyParts(options, methods, reload) {
    const add = async (name) => {
        if (!name) throw { code: "name_empty" };
        const { challenge } = await api("POST", "me/passkeys/challenge");
        const passkey = await createPasskey(challenge, await api("GET", "me"));
        await api("POST", "me/passkeys", { name, ...passkey });
        await reload();
    };
    const row = ({ passkey_id, name, created_at, used_at }) => {
        const onclick = () =>
            confirmAction(
                t("Remove passkey?"),
                t("“{name}” will no longer log you in.", { name }),
                t("Remove"),
                async () => {
                    await api("DELETE", `me/passkeys/${passkey_id}`);
                    await reload();
                },
            );
        const use = used_at ? t("last used {time}", { time: timeText(used_at) }) : t("never used");
        return h(
            "li",
            {},
            h(
                "div",
                {},
                h("p", {}, name),
                h("p.hint", {}, t("Created {time}", { time: timeText(created_at) }), `, ${use}`),
            ),
            h(
                "button.command",
                { type: "button", "aria-label": t("Remove {name}", { name }), onclick },
                t("Remove"),
            ),
        );
    };
    return [
        h("h2", {}, t("Passkeys")),
        h(
            "p.hint",
            {},
            t("Log in with your fingerprint, face or PIN, without a password or code."),
        ),
        h("ul.panel-list", {}, methods.passkeys.map(row)),
        canUsePasskeys(options)
            ? outlinedButton(
                t("Add a passkey"),
                () =>
                    promptForText(
                        t("Add a passkey"),
                        t("Name"),
                        t("My passkey"),
                        t("Continue"),
                        add,
                    ),
            )
            : elsewhere(options),
    ];
}

function providerParts(options, methods, reload) {
    const link = () =>
        api("POST", "me/sso").then(
            goToProvider,
            (error) => showError(t("Couldn't link your account."), error),
        );
    const unlink = () =>
        confirmAction(
            t("Unlink your account?"),
            t("You will log in with your password."),
            t("Unlink"),
            async () => {
                await api("DELETE", "me/sso");
                await reload();
            },
        );
    const text = methods.has_sso
        ? t("Linked. You can log in with {provider}.", { provider: options.sso })
        : t("Link your account to log in to it with {provider}.", { provider: options.sso });
    /** @type {HTMLElement[]} */
    const parts = [h("h2", {}, t("Single sign-on")), h("p.hint", {}, text)];
    if (!methods.has_sso) {
        parts.push(
            options.url === location.origin
                ? outlinedButton(t("Link account"), link)
                : elsewhere(options),
        );
    } else if (methods.has_password && !options.is_sso_required) {
        parts.push(outlinedButton(t("Unlink"), unlink));
    }
    return parts;
}

function elsewhere({ url }) {
    return h(
        "p.hint",
        {},
        t("To set this up, open {address} in a current browser.", {
            address: url ?? t("Cairn's main address"),
        }),
    );
}
