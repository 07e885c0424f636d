// The settings page. It is loaded on demand.
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h, icon, replaceKeepingFocus } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { openAuditLog } from "../base/lazy-dialogs.js";
import { blockedUsersSection } from "./blocked-users.js";
import { codeField } from "./confirm.js";
import { loginMethodSections } from "./login-methods.js";
import { notificationSettingsSection } from "./notification-settings.js";
import { pushSection } from "./push.js";
import { drawQRCode } from "./qr-code.js";
import { takeoutSection } from "./takeout.js";
import { unfinishedUploadsSection } from "./unfinished-uploads.js";
import { run } from "../base/commands.js";
import { loadPreference, savePreference, state } from "../base/state.js";
import { applyTheme } from "../navigation/sidebar.js";
import { api } from "../api/client.js";
import { showError, showToast } from "../base/toasts.js";

const themeNames = { system: "System", light: "Light", dark: "Dark" };

function currentPasswordField() {
    return field("Password", {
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
                this.#themeSection(),
                notificationSettingsSection(),
                pushSection(),
                ...loginMethodSections([
                    this.#passwordSection(),
                    h("section", {}, h("h2", {}, "Two-factor authentication"), this.secondFactor),
                ]),
                h("section", {}, h("h2", {}, "Active sessions"), this.sessions),
                h("section", {}, h("h2", {}, "Linked devices"), this.devices),
                unfinishedUploadsSection(),
                blockedUsersSection(),
                this.#auditSection(),
                takeoutSection(),
                h(
                    "section",
                    {},
                    h("h2", {}, "Access tokens"),
                    h(
                        "p.hint",
                        {},
                        "Scripts and apps use a token or an access key instead of your password.",
                    ),
                    this.tokens,
                    h(
                        "button.command.outlined",
                        {
                            type: "button",
                            onclick: () => run("connect"),
                        },
                        icon("link"),
                        "Connect a device",
                    ),
                    " ",
                    h(
                        "button.command.outlined",
                        { type: "button", onclick: () => this.#createToken() },
                        icon("plus"),
                        "New token",
                    ),
                ),
            );
            this.reload();
        }

        #themeSection() {
            const theme = loadPreference("theme", "system");
            const setTheme = (name) => {
                savePreference("theme", name);
                applyTheme();
            };
            return h(
                "section",
                {},
                h("h2", {}, "Theme"),
                h(
                    "div.segments",
                    { role: "radiogroup", "aria-label": "Theme" },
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

        #passwordSection() {
            // The field for a one-time code is hidden at first. Only an older session of an account
            // with two-factor authentication needs it.
            const codeSlot = h("div", { hidden: true });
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
                    codeSlot,
                    h(
                        "label.check",
                        {},
                        h("input", { type: "checkbox", name: "revoke_tokens" }),
                        "Also revoke my access tokens, passkeys and linked single sign-on",
                    ),
                ],
                "Change password",
                async (values) => {
                    const revokes = Boolean(values.revoke_tokens);
                    try {
                        await api("PUT", "me/password", { ...values, revoke_tokens: revokes });
                    } catch (error) {
                        if (error.code !== "code_required") throw error;
                        codeSlot.replaceChildren(codeField());
                        codeSlot.hidden = false;
                        throw { message: "Enter your two-factor code as well." };
                    }
                    part.reset();
                    codeSlot.replaceChildren();
                    codeSlot.hidden = true;
                    showToast("Password changed. Your other sessions were logged out.");
                    this.reload();
                },
            );
            return h("section", {}, h("h2", {}, "Password"), part);
        }

        async #showSecondFactor() {
            const { has_two_factor: isOn } = await api("GET", "me");
            this.secondFactor.replaceChildren(
                h(
                    "p.hint",
                    {},
                    isOn
                        ? "On. Logging in requires a code from your authenticator app."
                        : "Off. Protect your account by also requiring a code from an authenticator app.",
                ),
                h("button.command.outlined", {
                    type: "button",
                    onclick: () => isOn ? this.#removeSecondFactor() : this.#addSecondFactor(),
                }, isOn ? "Turn off" : "Set up"),
            );
        }

        async #addSecondFactor() {
            try {
                const { secret, uri: url } = await api("POST", "me/two-factor");
                openDialog("Set up two-factor authentication", (close) => [
                    h("p", {}, "Scan this QR code with your authenticator app:"),
                    drawQRCode(url, "QR code for the authenticator app"),
                    h("p.hint", {}, "Or enter this setup key: ", h("code", {}, secret)),
                    form(
                        [
                            field("Verification code", {
                                name: "code",
                                inputmode: "numeric",
                                autocomplete: "one-time-code",
                            }),
                            currentPasswordField(),
                        ],
                        "Turn on",
                        async (values) => {
                            const response = await api("PUT", "me/two-factor", {
                                secret,
                                ...values,
                            });
                            close();
                            this.#showSecondFactor();
                            openDialog("Your recovery codes", [
                                h(
                                    "p",
                                    {},
                                    "If you lose your phone, you can log in once with each code. Print them or store them safely. They won't be shown again.",
                                ),
                                h("pre.codes", {}, response.recovery_codes.join("\n")),
                            ]);
                        },
                    ),
                ]);
            } catch (error) {
                showError("Couldn't save the change.", error);
            }
        }

        #removeSecondFactor() {
            openDialog("Turn off two-factor authentication", (close) =>
                form(
                    [currentPasswordField(), codeField()],
                    "Turn off",
                    async (values) => {
                        await api("POST", "me/two-factor/remove", values);
                        close();
                        this.#showSecondFactor();
                    },
                ));
        }

        #auditSection() {
            const onclick = () => openAuditLog("Activity log", "audit");
            return h(
                "section",
                {},
                h("h2", {}, "Activity log"),
                h("p.hint", {}, "See who has shared or permanently deleted your files, and when."),
                h("button.command.outlined", { type: "button", onclick }, "Show activity log"),
            );
        }

        async #showDevices() {
            const forget = (device) =>
                api("DELETE", `devices/${device.device_id}`).then(
                    () => this.#showDevices(),
                    (error) => showError("Couldn't save the change.", error),
                );
            const rows = (await api("GET", "devices")).items.map((device) =>
                h(
                    "li",
                    {},
                    h(
                        "div",
                        {},
                        h("p", {}, device.device_name),
                        h(
                            "p.hint",
                            {},
                            device.last_sync_at
                                ? `Last synced ${timeText(device.last_sync_at)}`
                                : `Linked ${timeText(device.last_seen_at)}, never synced`,
                        ),
                    ),
                    h("button.command", {
                        type: "button",
                        "aria-label": `Unlink ${device.device_name}`,
                        onclick: () => forget(device),
                    }, "Unlink"),
                )
            );
            const none = h("li.hint", {}, "None.");
            replaceKeepingFocus(this.devices, rows.length > 0 ? rows : [none], this.parentElement);
        }

        async reload() {
            try {
                await Promise.all([this.#showSecondFactor(), this.#showDevices()]);
                const { items } = await api("GET", "me/tokens");
                const rows = (isSession) =>
                    items.filter((item) => (item.kind === "session") === isSession)
                        .toSorted((a, b) =>
                            Number(b.is_current) - Number(a.is_current) ||
                            (a.created_at < b.created_at ? 1 : -1)
                        )
                        .map((item) => this.#row(item, isSession));
                replaceKeepingFocus(this.sessions, rows(true));
                const tokens = rows(false);
                const none = h("li.hint", {}, "None.");
                replaceKeepingFocus(
                    this.tokens,
                    tokens.length > 0 ? tokens : [none],
                    this.parentElement,
                );
            } catch (error) {
                showError("Couldn't load your sessions.", error);
            }
        }

        #row(item, isSession) {
            const notes = [
                `Created ${timeText(item.created_at)}`,
                item.address && `from ${item.address}`,
                item.expires_at && `expires ${timeText(item.expires_at)}`,
                item.kind === "access_key" && "S3 access key",
                item.is_read_only && "read-only",
                !isSession && item.scope === "administration" && "for administration",
                item.is_blocked && "blocked, because it was created without a second factor",
            ];
            const revoke = async () => {
                await api("DELETE", `me/tokens/${item.token_id}`);
                showToast(`Access revoked for “${item.name}”.`);
                this.reload();
            };
            const confirmAndRevoke = () =>
                isSession
                    ? revoke().catch((error) => showError("Couldn't save the change.", error))
                    : confirmAction(
                        `Revoke “${item.name}”?`,
                        "Apps that use this token will lose access immediately.",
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
                    h("p.hint", {}, notes.filter(Boolean).join(", ")),
                ),
                item.is_current ? h("span.badge", {}, "This session") : h("button.command", {
                    type: "button",
                    "aria-label": `${isSession ? "Log out" : "Revoke"} ${item.name}`,
                    onclick: confirmAndRevoke,
                }, isSession ? "Log out" : "Revoke"),
            );
        }

        async #createToken() {
            const user = await api("GET", "me").catch(() => state.user);
            openDialog("New token", (close) =>
                form(
                    [
                        field("Token name", { name: "name", placeholder: "Laptop backup" }),
                        h(
                            "label.check",
                            {},
                            h("input", { type: "checkbox", name: "is_read_only" }),
                            "Read-only",
                        ),
                        Boolean(user.is_administrator || user.is_auditor) &&
                        h(
                            "label.check",
                            {},
                            h("input", { type: "checkbox", name: "administers" }),
                            "Also read administrative data, for 90 days",
                        ),
                    ],
                    "Create",
                    async ({ name, is_read_only, administers }) => {
                        if (!name.trim()) {
                            throw { message: "Enter a name for the token." };
                        }
                        const { token } = await api("POST", "me/tokens", {
                            name: name.trim(),
                            is_read_only: Boolean(is_read_only),
                            scope: administers ? "administration" : "files",
                        });
                        close();
                        this.reload();
                        openDialog("Your new token", [
                            h("p", {}, "Copy the token now. It won't be shown again."),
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
