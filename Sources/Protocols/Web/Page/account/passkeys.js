// Creates and uses passkeys. WebAuthn's binary values travel in Base64URL.
import { request } from "../api/request.js";
import { t } from "../base/messages.js";

const es256 = -7;
const rs256 = -257;

function encode(buffer) {
    return btoa(String.fromCharCode(...new Uint8Array(buffer)))
        .replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

function decode(text) {
    const binary = atob(text.replaceAll("-", "+").replaceAll("_", "/"));
    return Uint8Array.from(binary, (letter) => letter.charCodeAt(0));
}

// `options` is the response of `login/options`.
export function canUsePasskeys(options) {
    return options.offers_passkeys && options.url === location.origin &&
        "PublicKeyCredential" in globalThis;
}

// `method` is "create" or "get". For privacy, browsers give one error for a cancelled prompt and for a
// missing passkey.
function askBrowser(method, publicKey) {
    return navigator.credentials[method]({ publicKey }).catch((error) => {
        if (error.name !== "NotAllowedError") throw error;
        throw {
            message: t("The passkey prompt was cancelled, or this device has no suitable passkey."),
        };
    });
}

// Returns the fields for `me/passkeys`.
export async function createPasskey(challenge, user) {
    const publicKey = {
        challenge: decode(challenge),
        rp: { name: user.cluster_title },
        user: {
            id: new TextEncoder().encode(user.user_id),
            name: user.name,
            displayName: user.display_name,
        },
        pubKeyCredParams: [es256, rs256].map((alg) => ({ type: "public-key", alg })),
        authenticatorSelection: { residentKey: "required", userVerification: "required" },
    };
    const { id, response } = await askBrowser("create", publicKey);
    return {
        credential_id: id,
        client_data: encode(response.clientDataJSON),
        authenticator_data: encode(response.getAuthenticatorData()),
        public_key: encode(response.getPublicKey()),
    };
}

// Signs a challenge from `path`, and finishes the login with the further `fields`.
export async function usePasskey(path, fields = {}) {
    const { challenge } = await request("POST", path);
    const publicKey = { challenge: decode(challenge), userVerification: "required" };
    const { id, response } = await askBrowser("get", publicKey);
    const body = {
        credential_id: id,
        client_data: encode(response.clientDataJSON),
        authenticator_data: encode(response.authenticatorData),
        signature: encode(response.signature),
        user_id: new TextDecoder().decode(response.userHandle),
        ...fields,
    };
    return request("POST", "login/passkey/finish", { body });
}
