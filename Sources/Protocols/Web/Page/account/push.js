// Desktop notifications: the browser's subscription to web push.
//
// The server ends a subscription with its session. The preference "push" names the user who has
// turned notifications on here, so that the page can subscribe again after a session has expired.
import { errorMessage } from "../api/request.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { savePreference } from "../base/state.js";
import { api } from "../api/client.js";

const blockedText = t("Notifications are blocked. Allow them in your browser's site settings.");

// Returns undefined if the browser lacks web push, or has refused the service worker.
async function pushManager() {
    // `serviceWorker.ready` never settles if a registration that is under way fails.
    for (;;) {
        const registered = await navigator.serviceWorker?.getRegistration();
        if (!registered || registered.active) return registered?.pushManager;
        await new Promise((resolve) => setTimeout(resolve, 200));
    }
}

async function isSubscribed(manager, { endpoint }) {
    return Boolean(endpoint) && (await manager.getSubscription())?.endpoint === endpoint;
}

async function subscribe(manager, { public_key: applicationServerKey }) {
    // The old subscription may have expired, or belong to another user.
    await (await manager.getSubscription())?.unsubscribe();
    const subscription = await manager.subscribe({ userVisibleOnly: true, applicationServerKey })
        .catch(() => {
            throw { message: t("Your browser couldn't reach its push service. Try again later.") };
        });
    const { endpoint, keys } = subscription.toJSON();
    await api("POST", "me/push", { endpoint, p256dh: keys.p256dh, auth: keys.auth });
}

export async function renewPush() {
    const manager = await pushManager();
    if (!manager || Notification.permission !== "granted") return;
    const status = await api("GET", "me/push");
    if (status.public_key && !await isSubscribed(manager, status)) {
        await subscribe(manager, status);
    }
}

export function pushSection() {
    const hint = h("p.hint", { role: "status" });
    const toggle = h("input", { type: "checkbox", role: "switch", disabled: true });
    const usualText = t(
        "Get notifications on this device until you log out, even if Cairn is closed.",
    );

    async function turnOn(manager, status) {
        if (await Notification.requestPermission() !== "granted") throw { message: blockedText };
        await subscribe(manager, status);
        savePreference("push", (await api("GET", "me")).user_id);
    }

    async function turnOff(manager) {
        await api("DELETE", "me/push");
        savePreference("push", null);
        await (await manager.getSubscription())?.unsubscribe();
    }

    async function load() {
        const status = await api("GET", "me/push");
        if (!status.public_key) {
            throw { message: t("Desktop notifications are off on this server.") };
        }
        const manager = await pushManager();
        if (!manager) {
            throw {
                message: t("This needs a browser with web push, and a trusted HTTPS address."),
            };
        }
        toggle.checked = await isSubscribed(manager, status);
        toggle.disabled = false;
        hint.textContent = Notification.permission === "denied" ? blockedText : usualText;
        // Disabling the switch during a change would take the focus from it.
        let isBusy = false;
        toggle.onclick = () => !isBusy;
        toggle.onchange = async () => {
            const isOn = toggle.checked;
            isBusy = true;
            hint.textContent = t("Saving…");
            try {
                await (isOn ? turnOn : turnOff)(manager, status);
                hint.textContent = usualText;
            } catch (error) {
                toggle.checked = !isOn;
                hint.textContent = errorMessage(error);
            }
            isBusy = false;
        };
    }

    load().catch((error) => hint.textContent = errorMessage(error));
    return h(
        "section",
        {},
        h("h2", {}, t("Desktop notifications")),
        h("label.check", {}, toggle, t("Show notifications on this device")),
        hint,
    );
}
