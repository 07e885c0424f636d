// The settings page. It is loaded on demand.
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h, icon, replaceKeepingFocus } from "../base/dom.js";
import { timeText } from "../base/format.js";
import { openAuditLog } from "../base/lazy-dialogs.js";
import { blockedUsersSection } from "./blocked-users.js";
import { codeField } from "./confirm.js";
import { loginMethodSections } from "./login-methods.js";
import { notificationSettingsSection } from "./notification-settings.js";
import { profileSection } from "./profile.js";
import { searchLanguageField } from "./search-language.js";
import { pushSection } from "./push.js";
import { drawQRCode } from "./qr-code.js";
import { takeoutSection } from "./takeout.js";
import { unfinishedUploadsSection } from "./unfinished-uploads.js";
import { run } from "../base/commands.js";
import { languageNames, t, tParts } from "../base/messages.js";
import { loadPreference, savePreference, state } from "../base/state.js";
import { applyTheme } from "../navigation/sidebar.js";
import { api } from "../api/client.js";
import { showError, showToast } from "../base/toasts.js";

const themeNames = { system: t("System"), light: t("Light"), dark: t("Dark") };

function languageSection() {
    const onchange = () => {
        savePreference("language", select.value);
        location.reload();
    };
    const select = h(
        "select",
        { onchange },
        h("option", { value: "" }, t("Same as the browser")),
        Object.entries(languageNames).map(([value, name]) =>
            h("option", { value, lang: value }, name)
        ),
    );
    select.value = loadPreference("language", "");
    return h(
        "section",
        {},
        h("h2", {}, t("Language")),
        h("label.field", {}, h("span", {}, t("Language of this page")), select),
        h("p.hint", {}, t("The translations haven't been reviewed by native speakers yet.")),
    );
}

function currentPasswordField() {
    return field(t("Password"), {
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
                profileSection(),
                this.#themeSection(),
                languageSection(),
                h("section", {}, h("h2", {}, t("Search")), searchLanguageField()),
                notificationSettingsSection(),
                pushSection(),
                ...loginMethodSections([
                    this.#passwordSection(),
                    h(
                        "section",
                        {},
                        h("h2", {}, t("Two-factor authentication")),
                        this.secondFactor,
                    ),
                ]),
                h("section", {}, h("h2", {}, t("Active sessions")), this.sessions),
                h("section", {}, h("h2", {}, t("Linked devices")), this.devices),
                unfinishedUploadsSection(),
                blockedUsersSection(),
                this.#auditSection(),
                takeoutSection(),
                h(
                    "section",
                    {},
                    h("h2", {}, t("Access tokens")),
                    h(
                        "p.hint",
                        {},
                        t("Scripts and apps use a token or an access key instead of your password."),
                    ),
                    this.tokens,
                    h(
                        "button.command.outlined",
                        {
                            type: "button",
                            onclick: () => run("connect"),
                        },
                        icon("link"),
                        t("Connect a device"),
                    ),
                    " ",
                    h(
                        "button.command.outlined",
                        { type: "button", onclick: () => this.#createToken() },
                        icon("plus"),
                        t("New token"),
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
                h("h2", {}, t("Theme")),
                h(
                    "div.segments",
                    { role: "radiogroup", "aria-label": t("Theme") },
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
                    field(t("Current password"), {
                        name: "password",
                        type: "password",
                        autocomplete: "current-password",
                    }),
                    field(t("New password"), {
                        name: "new_password",
                        type: "password",
                        autocomplete: "new-password",
                    }),
                    codeSlot,
                    h(
                        "label.check",
                        {},
                        h("input", { type: "checkbox", name: "revoke_tokens" }),
                        t("Also revoke my access tokens, passkeys and linked single sign-on, and remove an email address that I have changed"),
                    ),
                ],
                t("Change password"),
                async (values) => {
                    const revokes = Boolean(values.revoke_tokens);
                    try {
                        await api("PUT", "me/password", { ...values, revoke_tokens: revokes });
                    } catch (error) {
                        if (error.code !== "code_required") throw error;
                        codeSlot.replaceChildren(codeField());
                        codeSlot.hidden = false;
                        throw { message: t("Enter your two-factor code as well.") };
                    }
                    part.reset();
                    codeSlot.replaceChildren();
                    codeSlot.hidden = true;
                    showToast(t("Password changed. Your other sessions were logged out."));
                    this.reload();
                },
            );
            return h("section", {}, h("h2", {}, t("Password")), part);
        }

        async #showSecondFactor() {
            const { has_two_factor: isOn } = await api("GET", "me");
            this.secondFactor.replaceChildren(
                h(
                    "p.hint",
                    {},
                    isOn
                        ? t("On. Logging in requires a code from your authenticator app.")
                        : t("Off. Protect your account by also requiring a code from an authenticator app."),
                ),
                h("button.command.outlined", {
                    type: "button",
                    onclick: () => isOn ? this.#removeSecondFactor() : this.#addSecondFactor(),
                }, isOn ? t("Turn off") : t("Set up")),
            );
        }

        async #addSecondFactor() {
            try {
                const { secret, uri: url } = await api("POST", "me/two-factor");
                openDialog(t("Set up two-factor authentication"), (close) => [
                    h("p", {}, t("Scan this QR code with your authenticator app:")),
                    drawQRCode(url, t("QR code for the authenticator app")),
                    h(
                        "p.hint",
                        {},
                        tParts("Or enter this setup key: {key}", { key: h("code", {}, secret) }),
                    ),
                    form(
                        [
                            field(t("Verification code"), {
                                name: "code",
                                inputmode: "numeric",
                                autocomplete: "one-time-code",
                            }),
                            currentPasswordField(),
                        ],
                        t("Turn on"),
                        async (values) => {
                            const response = await api("PUT", "me/two-factor", {
                                secret,
                                ...values,
                            });
                            close();
                            this.#showSecondFactor();
                            openDialog(t("Your recovery codes"), [
                                h(
                                    "p",
                                    {},
                                    t("If you lose your phone, you can log in once with each code. Print them or store them safely. They won't be shown again."),
                                ),
                                h("pre.codes", {}, response.recovery_codes.join("\n")),
                            ]);
                        },
                    ),
                ]);
            } catch (error) {
                showError(t("Couldn't save the change."), error);
            }
        }

        #removeSecondFactor() {
            openDialog(t("Turn off two-factor authentication"), (close) =>
                form(
                    [currentPasswordField(), codeField()],
                    t("Turn off"),
                    async (values) => {
                        await api("POST", "me/two-factor/remove", values);
                        close();
                        this.#showSecondFactor();
                    },
                ));
        }

        #auditSection() {
            const onclick = () => openAuditLog(t("Activity log"), "audit");
            return h(
                "section",
                {},
                h("h2", {}, t("Activity log")),
                h(
                    "p.hint",
                    {},
                    t("See who has shared or permanently deleted your files, and when."),
                ),
                h("button.command.outlined", { type: "button", onclick }, t("Show activity log")),
            );
        }

        async #showDevices() {
            const forget = (device) =>
                api("DELETE", `devices/${device.device_id}`).then(
                    () => this.#showDevices(),
                    (error) => showError(t("Couldn't save the change."), error),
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
                                ? t("Last synced {time}", { time: timeText(device.last_sync_at) })
                                : t("Linked {time}, never synced", {
                                    time: timeText(device.last_seen_at),
                                }),
                        ),
                    ),
                    h("button.command", {
                        type: "button",
                        "aria-label": t("Unlink {name}", { name: device.device_name }),
                        onclick: () => forget(device),
                    }, t("Unlink")),
                )
            );
            const none = h("li.hint", {}, t("None."));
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
                const none = h("li.hint", {}, t("None."));
                replaceKeepingFocus(
                    this.tokens,
                    tokens.length > 0 ? tokens : [none],
                    this.parentElement,
                );
            } catch (error) {
                showError(t("Couldn't load your sessions."), error);
            }
        }

        #row(item, isSession) {
            const notes = [
                t("Created {time}", { time: timeText(item.created_at) }),
                item.address && t("from {address}", { address: item.address }),
                item.expires_at && t("expires {time}", { time: timeText(item.expires_at) }),
                item.kind === "access_key" && t("S3 access key"),
                item.is_read_only && t("read-only"),
                !isSession && item.scope === "administration" && t("for administration"),
                item.is_blocked && t("blocked, because it was created without a second factor"),
            ];
            const revoke = async () => {
                await api("DELETE", `me/tokens/${item.token_id}`);
                showToast(t("Access revoked for “{name}”.", { name: item.name }));
                this.reload();
            };
            const confirmAndRevoke = () =>
                isSession
                    ? revoke().catch((error) => showError(t("Couldn't save the change."), error))
                    : confirmAction(
                        t("Revoke “{name}”?", { name: item.name }),
                        t("Apps that use this token will lose access immediately."),
                        t("Revoke"),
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
                item.is_current ? h("span.badge", {}, t("This session")) : h("button.command", {
                    type: "button",
                    "aria-label": isSession
                        ? t("Log out {name}", { name: item.name })
                        : t("Revoke {name}", { name: item.name }),
                    onclick: confirmAndRevoke,
                }, isSession ? t("Log out") : t("Revoke")),
            );
        }

        async #createToken() {
            const user = await api("GET", "me").catch(() => state.user);
            openDialog(t("New token"), (close) =>
                form(
                    [
                        field(t("Token name"), { name: "name", placeholder: t("Laptop backup") }),
                        h(
                            "label.check",
                            {},
                            h("input", { type: "checkbox", name: "is_read_only" }),
                            t("Read-only"),
                        ),
                        Boolean(user.is_administrator || user.is_auditor) &&
                        h(
                            "label.check",
                            {},
                            h("input", { type: "checkbox", name: "administers" }),
                            t("Also read administrative data, for 90 days"),
                        ),
                    ],
                    t("Create"),
                    async ({ name, is_read_only, administers }) => {
                        if (!name.trim()) {
                            throw { message: t("Enter a name for the token.") };
                        }
                        const { token } = await api("POST", "me/tokens", {
                            name: name.trim(),
                            is_read_only: Boolean(is_read_only),
                            scope: administers ? "administration" : "files",
                        });
                        close();
                        this.reload();
                        openDialog(t("Your new token"), [
                            h("p", {}, t("Copy the token now. It won't be shown again.")),
                            field(t("Token"), {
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
