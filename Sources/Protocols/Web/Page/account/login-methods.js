// The settings for passkeys and single sign-on.
import { confirmAction, promptForText } from "../base/dialogs.js";
import { h, replaceKeepingFocus } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { canUsePasskeys, createPasskey } from "./passkeys.js";
import { goToProvider } from "./provider-login.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

const button = (title, onclick) => h("button.command.outlined", { type: "button", onclick }, title);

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
        if (error.status !== 401) showError("Couldn't load your passkeys.", error);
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
                "Remove passkey?",
                `“${name}” will no longer log you in.`,
                "Remove",
                async () => {
                    await api("DELETE", `me/passkeys/${passkey_id}`);
                    await reload();
                },
            );
        const use = used_at ? `last used ${timeText(used_at)}` : "never used";
        return h(
            "li",
            {},
            h(
                "div",
                {},
                h("p", {}, name),
                h("p.hint", {}, `Created ${timeText(created_at)}, ${use}`),
            ),
            h(
                "button.command",
                { type: "button", "aria-label": `Remove ${name}`, onclick },
                "Remove",
            ),
        );
    };
    return [
        h("h2", {}, "Passkeys"),
        h("p.hint", {}, "Log in with your fingerprint, face or PIN, without a password or code."),
        h("ul.panel-list", {}, methods.passkeys.map(row)),
        canUsePasskeys(options)
            ? button(
                "Add a passkey",
                () => promptForText("Add a passkey", "Name", "My passkey", "Continue", add),
            )
            : elsewhere(options),
    ];
}

function providerParts(options, methods, reload) {
    const link = () =>
        api("POST", "me/sso").then(
            goToProvider,
            (error) => showError("Couldn't link your account.", error),
        );
    const unlink = () =>
        confirmAction(
            "Unlink your account?",
            "You will log in with your password.",
            "Unlink",
            async () => {
                await api("DELETE", "me/sso");
                await reload();
            },
        );
    const text = methods.has_sso
        ? `Linked. You can log in with ${options.sso}.`
        : `Link your account to log in to it with ${options.sso}.`;
    /** @type {HTMLElement[]} */
    const parts = [h("h2", {}, "Single sign-on"), h("p.hint", {}, text)];
    if (!methods.has_sso) {
        parts.push(
            options.url === location.origin ? button("Link account", link) : elsewhere(options),
        );
    } else if (methods.has_password && !options.is_sso_required) {
        parts.push(button("Unlink", unlink));
    }
    return parts;
}

function elsewhere({ url }) {
    return h(
        "p.hint",
        {},
        `To set this up, open ${url ?? "Cairn's main address"} in a current browser.`,
    );
}
