// Refreshes the session while the page is in use, so that an active user stays logged in.
import { loadPreference, savePreference, state } from "../base/state.js";

const hour = 3_600_000;

export function keepSessionAlive() {
    // A failed attempt is repeated while the previous token still works.
    setInterval(refreshIfDue, 15_000);
}

async function refreshIfDue() {
    // All tabs share the time. Only a visible one refreshes, because a hidden one may be frozen
    // before it has stored the new cookie.
    const last = loadPreference("refreshed", 0);
    if (!state.user || document.hidden || Math.abs(Date.now() - last) < 6 * hour) return;
    savePreference("refreshed", Date.now());
    if (last === 0) return;
    const response = await fetch("/api/v1/login/refresh", { method: "POST", keepalive: true })
        .catch(() => null);
    if (!response?.ok) savePreference("refreshed", last);
}
