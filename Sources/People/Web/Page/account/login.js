// The log-in, which also replaces a temporary password. Loaded when somebody has to log in. `host.finish` gets
// the account.
import { cairnMark, h } from "../base/dom.js";
import { problemText, request } from "../api/request.js";
import { field, form } from "../base/dialogs.js";
import { hasLoginLink } from "../navigation/places.js";

customElements.define(
    "cairn-login",
    class extends HTMLElement {
        connectedCallback() {
            const view = h("main.login");
            const finish = (answer) => {
                this.remove();
                if (location.pathname === "/welcome") history.replaceState(null, "", "/drive");
                this.host.finish(answer.user);
            };
            const send = (values) =>
                request("POST", "login", {
                    body: { ...values, cookie: true, program: browserName() },
                });
            // The server says what else it wants.
            const attempt = async (values) => {
                try {
                    finish(await send(values));
                } catch (problem) {
                    if (problem.code === "password_expired") askForNewPassword(values);
                    else if (problem.code === "second_factor") askForCode(values);
                    else throw problem;
                }
            };
            const askForPassword = () =>
                show(
                    "Welcome to Cairn",
                    "Log in to see your files.",
                    [
                        field("Name", {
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
                        } catch (problem) {
                            if (problem.status !== 401) throw problem;
                            throw { message: "Name and password don't fit together. Try again." };
                        }
                    },
                );
            const askForCode = (values) =>
                show(
                    "One more step",
                    "Type the code that your authenticator app shows, or one of your recovery codes.",
                    [
                        field("Code", {
                            name: "code",
                            autocomplete: "one-time-code",
                            autocapitalize: "none",
                            spellcheck: "false",
                            required: true,
                        }),
                    ],
                    "Go on",
                    async ({ code }) => {
                        try {
                            await attempt({ ...values, code });
                        } catch (problem) {
                            if (problem.status !== 401) throw problem;
                            throw {
                                message:
                                    "This code isn't right, or was used. Wait for the next one.",
                            };
                        }
                    },
                );
            const askForNewPassword = (values) =>
                show(
                    "Choose your own password",
                    "The one that you were given works only once.",
                    newPasswordFields(values.name),
                    "Save and go on",
                    async (typed) => attempt({ ...values, new_password: newPasswordIn(typed) }),
                );
            const openLoginLink = async () => {
                const code = location.hash.slice(1);
                let account;
                try {
                    account = await request("POST", "login/link", { body: { code } });
                } catch (problem) {
                    const isOver = problem.code === "login_link_over";
                    return show(
                        isOver ? "This link has ended" : "This link can't be opened now",
                        isOver
                            ? "It works once, for a week. Log in with the password that you chose, or ask whoever sent the link for a new one."
                            : problemText(problem),
                        [],
                        isOver ? "Go on" : "Try again",
                        // Where somebody is perhaps logged in already.
                        isOver ? () => location.assign("/drive") : openLoginLink,
                    );
                }
                const { name, display_name } = account;
                const password = code.slice(code.indexOf("-") + 1);
                show(
                    "Choose your password",
                    `You log in with it as “${name}”.`,
                    [
                        field("Your name, as others see it", {
                            name: "display_name",
                            value: display_name,
                            autocomplete: "name",
                        }),
                        ...newPasswordFields(name),
                    ],
                    "Save and go on",
                    async (typed) => {
                        const new_password = newPasswordIn(typed);
                        const display_name = typed.display_name.trim() || name;
                        try {
                            await attempt({ name, password, new_password, display_name });
                        } catch (problem) {
                            if (problem.status !== 401) throw problem;
                            await openLoginLink(); // somebody has used it meanwhile
                        }
                    },
                );
            };
            const show = (title, text, fields, button, run) => {
                view.replaceChildren(
                    h(
                        "div.login-card",
                        {},
                        cairnMark(),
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
            else askForPassword();
        }
    },
);

// The hidden name is for password managers.
function newPasswordFields(name) {
    return [
        h("input", { type: "hidden", name: "name", autocomplete: "username", value: name }),
        field("New password", {
            name: "new_password",
            type: "password",
            autocomplete: "new-password",
            required: true,
        }),
        field("Once more", {
            name: "repeated",
            type: "password",
            autocomplete: "new-password",
            required: true,
        }),
    ];
}

function newPasswordIn({ new_password, repeated }) {
    if (new_password === repeated) return new_password;
    throw { message: "The two passwords differ. Type them again." };
}

// As the session is listed: "Firefox on Linux".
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
