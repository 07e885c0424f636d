// The account's settings. Loaded when they are opened. `host` is { ask, person, notify, notifyProblem,
// theme, setTheme(name) }.
import { askFirst, field, form, openDialog } from "../base/dialogs.js";
import { h, icon, refill } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { drawCode } from "./qr-code.js";

const themeNames = { system: "As the system", light: "Light", dark: "Dark" };

function ownPasswordField() {
    return field("Your password", {
        name: "password",
        type: "password",
        autocomplete: "current-password",
    });
}

customElements.define(
    "cairn-settings",
    class extends HTMLElement {
        connectedCallback() {
            this.className = "panel";
            this.sessions = h("ul.panel-list", {});
            this.tokens = h("ul.panel-list", {});
            this.devices = h("ul.panel-list", {});
            this.secondFactor = h("div", {});
            this.replaceChildren(
                this.#themePart(),
                this.#passwordPart(),
                h("section", {}, h("h2", {}, "Second factor"), this.secondFactor),
                h("section", {}, h("h2", {}, "Where you are logged in"), this.sessions),
                h("section", {}, h("h2", {}, "Devices that keep a copy"), this.devices),
                h(
                    "section",
                    {},
                    h("h2", {}, "Programs with access"),
                    h(
                        "p.details-hint",
                        {},
                        "Scripts, sync programs and others log in with a token of their own instead of your password.",
                    ),
                    this.tokens,
                    h(
                        "button.command.framed",
                        { type: "button", onclick: () => this.#makeToken() },
                        icon("plus"),
                        "New token",
                    ),
                ),
            );
            this.#load();
        }

        #themePart() {
            const { theme, setTheme } = this.host;
            return h(
                "section",
                {},
                h("h2", {}, "Colours"),
                h(
                    "div.segments",
                    { role: "radiogroup", "aria-label": "Colours" },
                    Object.entries(themeNames).map(([name, title]) =>
                        h(
                            "label",
                            {},
                            h("input", {
                                type: "radio",
                                name: "theme",
                                value: name,
                                checked: name === theme,
                                onchange: () => setTheme(name),
                            }),
                            title,
                        )
                    ),
                ),
            );
        }

        #passwordPart() {
            const { ask, notify } = this.host;
            const part = form(
                [
                    field("Current password", {
                        name: "password",
                        type: "password",
                        autocomplete: "current-password",
                    }),
                    field("New password", {
                        name: "new_password",
                        type: "password",
                        autocomplete: "new-password",
                    }),
                ],
                "Change the password",
                async (values) => {
                    await ask("PUT", "me/password", values);
                    part.reset();
                    notify("The password is changed. Everywhere else you are logged out.");
                    this.#load();
                },
            );
            return h("section", {}, h("h2", {}, "Password"), part);
        }

        async #showSecondFactor() {
            const { has_second_factor: isOn } = await this.host.ask("GET", "me");
            this.secondFactor.replaceChildren(
                h(
                    "p.details-hint",
                    {},
                    isOn
                        ? "Log-ins ask for the code of your authenticator app."
                        : "Log-ins can ask for a code as well, which an app on your phone shows. So a stolen password isn't enough.",
                ),
                h("button.command.framed", {
                    type: "button",
                    onclick: () => isOn ? this.#removeSecondFactor() : this.#addSecondFactor(),
                }, isOn ? "Turn it off" : "Set it up"),
            );
        }

        async #addSecondFactor() {
            const { ask, notifyProblem } = this.host;
            try {
                const { secret, address } = await ask("POST", "me/second-factor");
                openDialog("Set up the second factor", (close) => [
                    h("p", {}, "Scan this with your authenticator app:"),
                    drawCode(address, "QR code for the app"),
                    h("p.details-hint", {}, "Or type into it: ", h("code", {}, secret)),
                    form(
                        [
                            field("The code that it shows now", {
                                name: "code",
                                inputmode: "numeric",
                                autocomplete: "one-time-code",
                            }),
                            ownPasswordField(),
                        ],
                        "Turn it on",
                        async (values) => {
                            const answer = await ask("PUT", "me/second-factor", {
                                secret,
                                ...values,
                            });
                            close();
                            this.#showSecondFactor();
                            openDialog("Your recovery codes", [
                                h(
                                    "p",
                                    {},
                                    "Each replaces the app once, for when your phone is lost. Print them, or keep them in a safe place. They are shown only this once.",
                                ),
                                h("pre.codes", {}, answer.recovery_codes.join("\n")),
                            ]);
                        },
                    ),
                ]);
            } catch (problem) {
                notifyProblem("Nothing has changed.", problem);
            }
        }

        #removeSecondFactor() {
            openDialog("Turn off the second factor", (close) =>
                form(
                    [ownPasswordField()],
                    "Turn it off",
                    async (values) => {
                        await this.host.ask("POST", "me/second-factor/remove", values);
                        close();
                        this.#showSecondFactor();
                    },
                ));
        }

        async #showDevices() {
            const { ask, notifyProblem } = this.host;
            const forget = (device) =>
                ask("DELETE", `devices/${device.device_id}`).then(
                    () => this.#showDevices(),
                    (problem) => notifyProblem("Nothing has changed.", problem),
                );
            const rows = (await ask("GET", "devices")).items.map((device) =>
                h(
                    "li",
                    {},
                    h(
                        "div",
                        {},
                        h("p", {}, device.device_name),
                        h("p.details-hint", {}, `last seen ${timeText(device.last_seen_at)}`),
                    ),
                    h("button.command", {
                        type: "button",
                        "aria-label": `Forget ${device.device_name}`,
                        onclick: () => forget(device),
                    }, "Forget"),
                )
            );
            const none = h("li.details-hint", {}, "None yet.");
            refill(this.devices, rows.length > 0 ? rows : [none], this.parentElement);
        }

        async #load() {
            try {
                this.#showSecondFactor();
                await this.#showDevices();
                const { items } = await this.host.ask("GET", "me/tokens");
                const rows = (isSession) =>
                    items.filter((item) => (item.kind === "session") === isSession)
                        .toSorted((one, other) =>
                            Number(other.is_current) - Number(one.is_current) ||
                            (one.created_at < other.created_at ? 1 : -1)
                        )
                        .map((item) => this.#row(item, isSession));
                refill(this.sessions, rows(true));
                const tokens = rows(false);
                const none = h("li.details-hint", {}, "None yet.");
                refill(this.tokens, tokens.length > 0 ? tokens : [none], this.parentElement);
            } catch (problem) {
                this.host.notifyProblem("The list of sessions could not be loaded.", problem);
            }
        }

        #row(item, isSession) {
            const notes = [
                `since ${timeText(item.created_at)}`,
                item.expires_at && `until ${timeText(item.expires_at)}`,
                item.is_read_only && "may only read",
            ];
            const revoke = async () => {
                await this.host.ask("DELETE", `me/tokens/${item.token_id}`);
                this.host.notify(`“${item.name}” has no access any more.`);
                this.#load();
            };
            const askAndRevoke = () =>
                isSession
                    ? revoke().catch((problem) =>
                        this.host.notifyProblem("Nothing has changed.", problem)
                    )
                    : askFirst(
                        `Revoke “${item.name}”?`,
                        "Programs that log in with this token lose access at once.",
                        "Revoke",
                        revoke,
                    );
            return h(
                "li",
                {},
                h(
                    "div",
                    {},
                    h("p", {}, item.name),
                    h("p.details-hint", {}, notes.filter(Boolean).join(", ")),
                ),
                item.is_current ? h("span.badge", {}, "You are here") : h("button.command", {
                    type: "button",
                    "aria-label": `${isSession ? "Log out" : "Revoke"} ${item.name}`,
                    onclick: askAndRevoke,
                }, isSession ? "Log out" : "Revoke"),
            );
        }

        #makeToken() {
            openDialog("New token", (close) =>
                form(
                    [
                        field("For what?", { name: "name", placeholder: "Backup of my laptop" }),
                        h(
                            "label.check",
                            {},
                            h("input", { type: "checkbox", name: "is_read_only" }),
                            "It may only read",
                        ),
                    ],
                    "Make it",
                    async ({ name, is_read_only }) => {
                        if (!name.trim()) {
                            throw { message: "Say what it is for, so that you know it later." };
                        }
                        const { token } = await this.host.ask("POST", "me/tokens", {
                            name: name.trim(),
                            is_read_only: Boolean(is_read_only),
                        });
                        close();
                        this.#load();
                        openDialog("Your new token", [
                            h("p", {}, "Copy it now. It is shown only this once."),
                            field("Token", {
                                value: token,
                                readonly: true,
                                onfocus: (event) => event.target.select(),
                            }),
                        ]);
                    },
                ));
        }
    },
);
