// The browser's side of single sign-on. The provider sends the browser back to /login/sso. Only the
// tab that began the login has its ticket, so a link from someone else logs nobody in.
import { request } from "../api/request.js";
import { t } from "../base/messages.js";

const channelName = "cairn.sso";
const stateOf = (url) => new URL(url).searchParams.get("state");
const storageKey = (url) => `${channelName}.${stateOf(url)}`;

// Leaves the page for the provider. After the login, the browser returns to the current address.
export function goToProvider({ url, ticket }) {
    sessionStorage.setItem(storageKey(url), JSON.stringify({ ticket, back: location.href }));
    location.assign(url);
}

// Runs at /login/sso, and finishes the login with the further `fields`.
export async function returnFromProvider(fields) {
    const url = location.href;
    const begun = JSON.parse(sessionStorage.getItem(storageKey(url)));
    sessionStorage.removeItem(storageKey(url));
    history.replaceState(null, "", location.pathname);
    if (!begun) {
        // This may be the pop-up of `confirmAtProvider`.
        const channel = new BroadcastChannel(channelName);
        channel.onmessage = ({ data }) => data.isReceived && globalThis.close();
        channel.postMessage({ url });
        await new Promise((resolve) => setTimeout(resolve, 1000));
        throw { message: t("This login has expired, or began in another tab. Start it again.") };
    }
    await finish(begun.ticket, url, fields);
    location.replace(begun.back);
}

// Logs in again in a pop-up, so that the page keeps its state.
export async function confirmAtProvider() {
    const popup = globalThis.open("", "", "popup,width=520,height=680");
    if (!popup) throw { message: t("Allow pop-ups for this site, and try again.") };
    const channel = new BroadcastChannel(channelName);
    try {
        const { url, ticket } = await request("POST", "me/confirm/sso");
        popup.location = url;
        const answer = await new Promise((resolve) => {
            channel.onmessage = ({ data }) =>
                data.url && stateOf(data.url) === stateOf(url) && resolve(data.url);
        });
        channel.postMessage({ isReceived: true });
        await finish(ticket, answer);
    } finally {
        channel.close();
        popup.close();
    }
}

function finish(ticket, url, fields = {}) {
    const { code, state, error, error_description } = Object.fromEntries(new URL(url).searchParams);
    if (!code) {
        throw {
            message: t("The identity provider refused the login: {reason}", {
                reason: error_description ?? error,
            }),
        };
    }
    return request("POST", "login/sso/finish", { body: { ticket, state, code, ...fields } });
}
