// The consent screen, on which a user lets an app such as Nextcloud's log in. The app has opened
// /authorize#FLOW, and polls the server until the user has granted access. It is loaded on demand.
import { h, logo } from "../base/dom.js";
import { api } from "../api/client.js";
import { errorMessage, request } from "../api/request.js";
import { form } from "../base/dialogs.js";
import { t } from "../base/messages.js";
import { clearAccountData, clearSessionData } from "../api/offline-cache.js";
import { logIn } from "./login.js";

customElements.define(
    "cairn-authorize",
    class extends HTMLElement {
        connectedCallback() {
            document.title = `${t("Connect an app")} – Cairn`;
            addEventListener("hashchange", () => location.reload());
            this.#start();
        }

        async #start() {
            const flow = location.hash.slice(1);
            try {
                const app = await api("POST", "login/flow", { flow });
                this.#showConsent(flow, app, await this.#user());
            } catch (error) {
                if (error.code === "login_flow_expired") {
                    return this.#show(
                        t("This request has expired"),
                        t("Start the login again in the app."),
                    );
                }
                const retry = form([], t("Try again"), () => this.#start());
                this.#show(t("Couldn't open this request"), errorMessage(error), retry);
            }
        }

        // Returns the account, after a login if there is no session.
        async #user() {
            try {
                return await api("GET", "me");
            } catch (error) {
                if (error.status !== 401) throw error;
            }
            this.replaceChildren();
            clearSessionData();
            await logIn();
            return api("GET", "me");
        }

        #showConsent(flow, app, user) {
            const grant = async () => {
                await api("POST", "me/login-flows", { flow });
                this.#show(
                    t("Access granted"),
                    t(
                        "You can close this window and return to the app. " +
                            "To revoke its access later, open your settings.",
                    ),
                );
            };
            const switchAccount = async () => {
                await request("POST", "logout").catch(() => {});
                await clearAccountData();
                this.#start();
            };
            const deny = () => this.#show(t("Access not granted"), t("You can close this window."));
            const button = (title, onclick) =>
                h("button.command", { type: "button", onclick }, title);
            const facts = [[t("App"), app.app_name], [t("IP address"), app.address], [
                t("Account"),
                user.name,
            ]];
            this.#show(
                t("Connect this app?"),
                t("It will be able to read, change, delete and share all your files."),
                h(
                    "dl",
                    {},
                    facts.flatMap(([name, text]) => [h("dt", {}, name), h("dd", {}, text)]),
                ),
                h(
                    "p",
                    {},
                    t(
                        "Continue only if you started this login yourself. " +
                            "If someone sent you this link, cancel.",
                    ),
                ),
                form([], t("Grant access"), grant),
                h(
                    "footer",
                    {},
                    button(t("Cancel"), deny),
                    button(t("Use another account"), switchAccount),
                ),
            );
        }

        // The heading gets the focus, so that a stray Enter grants nothing.
        #show(title, text, ...parts) {
            const heading = h("h1", { tabindex: "-1" }, title);
            const card = h("div.login-card", {}, logo(), heading, h("p", {}, text), parts);
            this.replaceChildren(h("main.login", {}, card));
            heading.focus();
        }
    },
);
