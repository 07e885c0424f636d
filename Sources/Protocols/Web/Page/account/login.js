// The login form, which also replaces a temporary password. It is loaded on demand.
import { h, logo } from "../base/dom.js";
import { errorMessage, request } from "../api/request.js";
import { field, form } from "../base/dialogs.js";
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
                    "Welcome to Cairn",
                    "Log in to see your files.",
                    [
                        field("Username", {
                            name: "name",
                            autocomplete: "username",
                            autocapitalize: "none",
                            spellcheck: "false",
                            required: true,
                        }),
                        field("Password", {
                            name: "password",
                            type: "password",
                            autocomplete: "current-password",
                            required: true,
                        }),
                    ],
                    "Log in",
                    async (values) => {
                        try {
                            await attempt(values);
                        } catch (error) {
                            if (error.status !== 401) throw error;
                            throw { message: "Incorrect username or password." };
                        }
                    },
                );
            const showCodeStep = (values) =>
                show(
                    "Two-factor authentication",
                    "Enter the code from your authenticator app, or one of your recovery codes.",
                    [
                        field("Code", {
                            name: "code",
                            autocomplete: "one-time-code",
                            autocapitalize: "none",
                            spellcheck: "false",
                            required: true,
                        }),
                    ],
                    "Continue",
                    async ({ code }) => {
                        try {
                            await attempt({ ...values, code });
                        } catch (error) {
                            if (error.status !== 401) throw error;
                            throw {
                                message:
                                    "This code is incorrect or was already used. Try the next one.",
                            };
                        }
                    },
                );
            const showNewPasswordStep = (values) =>
                show(
                    "Set a new password",
                    "Your temporary password works only once.",
                    newPasswordFields(values.name),
                    "Set password",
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
                        isEnded ? "This link has expired" : "Couldn't open this link",
                        isEnded
                            ? "It can be used once, within a week. Log in with your password, or ask the sender for a new link."
                            : errorMessage(error),
                        [],
                        isEnded ? "Continue" : "Try again",
                        // If the login link is no longer valid, go to the drive: the user may be
                        // logged in already.
                        isEnded ? () => location.assign("/drive") : openLoginLink,
                    );
                }
                const { name, display_name } = account;
                const password = code.slice(code.indexOf("-") + 1);
                show(
                    "Set your password",
                    `Your username is “${name}”.`,
                    [
                        field("Display name", {
                            name: "display_name",
                            value: display_name,
                            autocomplete: "name",
                        }),
                        ...newPasswordFields(name),
                    ],
                    "Set password",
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
                        "Couldn't log in",
                        errorMessage(error),
                        [],
                        "Continue",
                        () => location.assign("/drive"),
                    )
                );
            } else {
                showPasswordStep();
                // The password form works even if this request fails.
                offerOtherLogins(view.querySelector("form"), finish).catch(() => {});
            }
        }
    },
);

function sessionFields() {
    return { cookie: true, client_name: browserName() };
}

// Adds single sign-on and passkeys to the password form, if the cluster offers them.
async function offerOtherLogins(passwordForm, finish) {
    const options = await request("GET", "login/options");
    const provider = options.sso && [`Continue with ${options.sso}`, async () => {
        // The provider returns only to the cluster's main address, so the login must begin there.
        if (options.url && options.url !== location.origin) {
            return location.assign(location.href.replace(location.origin, options.url));
        }
        goToProvider(await request("POST", "login/sso"));
    }];
    const passkey = canUsePasskeys(options) && ["Use a passkey", async () => {
        await usePasskey("login/passkey", sessionFields());
        finish();
    }];
    if (!options.is_sso_required) return passwordForm.after(loginChoices([provider, passkey]));
    const choices = loginChoices([provider]);
    const local = h("details", {}, h("summary", {}, "Administrator login"));
    passwordForm.replaceWith(choices, local);
    local.append(passwordForm, loginChoices([passkey]));
    local.parentNode.querySelector(".login-choices button").focus();
}

// The fields for a new password, with a hidden username field for password managers.
function newPasswordFields(name) {
    return [
        h("input", { type: "hidden", name: "name", autocomplete: "username", value: name }),
        field("New password", {
            name: "new_password",
            type: "password",
            autocomplete: "new-password",
            required: true,
        }),
        field("Confirm password", {
            name: "repeated",
            type: "password",
            autocomplete: "new-password",
            required: true,
        }),
    ];
}

function newPasswordIn({ new_password, repeated }) {
    if (new_password === repeated) return new_password;
    throw { message: "The passwords don't match." };
}

// Returns the name under which the session is listed, such as "Firefox on Linux".
function browserName() {
    const agent = navigator.userAgent;
    const find = (names) => names.find(([part]) => agent.includes(part))?.[1];
    const browser = find([["Firefox/", "Firefox"], ["Edg/", "Edge"], ["Chrome/", "Chrome"], [
        "Safari/",
        "Safari",
    ]]) ?? "Browser";
    const system = find([
        ["Android", "Android"],
        ["iPhone", "iPhone"],
        ["iPad", "iPad"],
        ["Windows", "Windows"],
        ["Mac OS", "Mac"],
        ["Linux", "Linux"],
    ]);
    return system ? `${browser} on ${system}` : browser;
}
