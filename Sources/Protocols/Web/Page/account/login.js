// The login form, which also replaces a temporary password. It is loaded on demand.
import { h, logo } from "../base/dom.js";
import { errorMessage, request } from "../api/request.js";
import { field, form } from "../base/dialogs.js";
import { t } from "../base/messages.js";
import { hasLoginLink, isProviderReturn } from "../navigation/places.js";
import { loginChoices } from "./confirm.js";
import { canUsePasskeys, usePasskey } from "./passkeys.js";
import { goToProvider, returnFromProvider } from "./provider-login.js";

// Shows the login form until the user has logged in.
export function logIn() {
    return new Promise((onloggedin) => document.body.append(h("cairn-login", { onloggedin })));
}

customElements.define(
    "cairn-login",
    class extends HTMLElement {
        connectedCallback() {
            const view = h("main.login");
            const finish = () => {
                this.remove();
                if (location.pathname === "/welcome") history.replaceState(null, "", "/drive");
                this.dispatchEvent(new Event("loggedin"));
            };
            const send = (values) =>
                request("POST", "login", {
                    body: { ...values, ...sessionFields() },
                });
            // The error code tells which further step the server requires.
            const attempt = async (values) => {
                try {
                    await send(values);
                    finish();
                } catch (error) {
                    if (error.code === "password_expired") showNewPasswordStep(values);
                    else if (error.code === "code_required") showCodeStep(values);
                    else throw error;
                }
            };
            const showPasswordStep = () =>
                show(
                    t("Welcome to Cairn"),
                    t("Log in to see your files."),
                    [
                        field(t("Username or email address"), {
                            name: "name",
                            autocomplete: "username",
                            autocapitalize: "none",
                            spellcheck: "false",
                            required: true,
                        }),
                        field(t("Password"), {
                            name: "password",
                            type: "password",
                            autocomplete: "current-password",
                            required: true,
                        }),
                    ],
                    t("Log in"),
                    async (values) => {
                        try {
                            await attempt(values);
                        } catch (error) {
                            if (error.status !== 401) throw error;
                            throw { message: t("Incorrect username or password.") };
                        }
                    },
                );
            const showResetStep = () =>
                show(
                    t("Forgot your password?"),
                    t("You'll get a link by email, to choose a new one."),
                    [
                        field(t("Username or email address"), {
                            name: "name",
                            value: view.querySelector("input").value,
                            autocomplete: "username",
                            autocapitalize: "none",
                            required: true,
                        }),
                    ],
                    t("Send link"),
                    async ({ name }) => {
                        await request("POST", "login/reset", { body: { name: name.trim() } });
                        show(
                            t("Check your email"),
                            t("If this account has an email address, a link is on its way. It works for an hour. If nothing arrives, ask your administrator."),
                            [],
                            t("Continue"),
                            () => location.reload(),
                        );
                    },
                );
            const showCodeStep = (values) =>
                show(
                    t("Two-factor authentication"),
                    t("Enter the code from your authenticator app, or one of your recovery codes."),
                    [
                        field(t("Code"), {
                            name: "code",
                            autocomplete: "one-time-code",
                            autocapitalize: "none",
                            spellcheck: "false",
                            required: true,
                        }),
                    ],
                    t("Continue"),
                    async ({ code }) => {
                        try {
                            await attempt({ ...values, code });
                        } catch (error) {
                            if (error.status !== 401) throw error;
                            throw {
                                message: t(
                                    "This code is incorrect or was already used. Try the next one.",
                                ),
                            };
                        }
                    },
                );
            const showNewPasswordStep = (values) =>
                show(
                    t("Set a new password"),
                    t("Your temporary password works only once."),
                    newPasswordFields(values.name),
                    t("Set password"),
                    async (typed) => attempt({ ...values, new_password: newPasswordIn(typed) }),
                );
            const openLoginLink = async () => {
                const code = location.hash.slice(1);
                let account;
                try {
                    account = await request("POST", "login/link", { body: { code } });
                } catch (error) {
                    const isEnded = error.code === "login_link_expired";
                    return show(
                        isEnded ? t("This link has expired") : t("Couldn't open this link"),
                        isEnded
                            ? t("It works once, and only for a while. Log in with your password, or ask for a new link.")
                            : errorMessage(error),
                        [],
                        isEnded ? t("Continue") : t("Try again"),
                        // If the login link is no longer valid, go to the drive: the user may be
                        // logged in already.
                        isEnded ? () => location.assign("/drive") : openLoginLink,
                    );
                }
                const { name, display_name } = account;
                const password = code.slice(code.indexOf("-") + 1);
                show(
                    t("Set your password"),
                    t("Your username is “{name}”.", { name }),
                    [
                        field(t("Display name"), {
                            name: "display_name",
                            value: display_name,
                            autocomplete: "name",
                        }),
                        ...newPasswordFields(name),
                    ],
                    t("Set password"),
                    async (typed) => {
                        const new_password = newPasswordIn(typed);
                        const display_name = typed.display_name.trim() || name;
                        try {
                            await attempt({ name, password, new_password, display_name });
                        } catch (error) {
                            if (error.status !== 401) throw error;
                            await openLoginLink(); // the link was used in the meantime
                        }
                    },
                );
            };
            const show = (title, text, fields, button, run) => {
                view.replaceChildren(
                    h(
                        "div.login-card",
                        {},
                        logo(),
                        h("h1", {}, title),
                        h("p", {}, text),
                        form(fields, button, run),
                    ),
                );
                view.querySelector("input:not([type=hidden]), button").focus();
            };
            document.title = "Cairn";
            this.append(view);
            if (hasLoginLink()) openLoginLink();
            else if (isProviderReturn()) {
                returnFromProvider(sessionFields()).catch((error) =>
                    show(
                        t("Couldn't log in"),
                        errorMessage(error),
                        [],
                        t("Continue"),
                        () => location.assign("/drive"),
                    )
                );
            } else {
                showPasswordStep();
                // The password form works even if this request fails.
                offerOtherLogins(view.querySelector("form"), finish, showResetStep).catch(() => {});
            }
        }
    },
);

function sessionFields() {
    return { cookie: true, client_name: browserName() };
}

// Adds single sign-on and passkeys to the password form, if the cluster offers them.
async function offerOtherLogins(passwordForm, finish, reset) {
    const options = await request("GET", "login/options");
    if (options.offers_password_reset) {
        passwordForm.querySelector(".form-end").after(
            h("button.quiet", { type: "button", onclick: reset }, t("Forgot password?")),
        );
    }
    const provider = options.sso &&
        [t("Continue with {provider}", { provider: options.sso }), async () => {
            // The provider returns only to the cluster's main address, so the login must begin there.
            if (options.url && options.url !== location.origin) {
                return location.assign(location.href.replace(location.origin, options.url));
            }
            goToProvider(await request("POST", "login/sso"));
        }];
    const passkey = canUsePasskeys(options) && [t("Use a passkey"), async () => {
        await usePasskey("login/passkey", sessionFields());
        finish();
    }];
    if (!options.is_sso_required) return passwordForm.after(loginChoices([provider, passkey]));
    const choices = loginChoices([provider]);
    const local = h("details", {}, h("summary", {}, t("Administrator login")));
    passwordForm.replaceWith(choices, local);
    local.append(passwordForm, loginChoices([passkey]));
    local.parentNode.querySelector(".login-choices button").focus();
}

// The fields for a new password, with a hidden username field for password managers.
function newPasswordFields(name) {
    return [
        h("input", { type: "hidden", name: "name", autocomplete: "username", value: name }),
        field(t("New password"), {
            name: "new_password",
            type: "password",
            autocomplete: "new-password",
            required: true,
        }),
        field(t("Confirm password"), {
            name: "repeated",
            type: "password",
            autocomplete: "new-password",
            required: true,
        }),
    ];
}

function newPasswordIn({ new_password, repeated }) {
    if (new_password === repeated) return new_password;
    throw { message: t("The passwords don't match.") };
}

// Returns the name under which the session is listed, such as "Firefox on Linux".
function browserName() {
    const agent = navigator.userAgent;
    const find = (names) => names.find(([part]) => agent.includes(part))?.[1];
    const browser = find([["Firefox/", "Firefox"], ["Edg/", "Edge"], ["Chrome/", "Chrome"], [
        "Safari/",
        "Safari",
    ]]) ?? t("Browser");
    const system = find([
        ["Android", "Android"],
        ["iPhone", "iPhone"],
        ["iPad", "iPad"],
        ["Windows", "Windows"],
        ["Mac OS", "Mac"],
        ["Linux", "Linux"],
    ]);
    return system ? t("{browser} on {system}", { browser, system }) : browser;
}
