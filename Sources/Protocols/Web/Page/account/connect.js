// "Connect a device": creates credentials for one app, and shows what to enter there. It is loaded
// on demand.
import { field, form, openDialog } from "../base/dialogs.js";
import { h, iconButton } from "../base/dom.js";
import { t } from "../base/messages.js";
import { drawQRCode } from "./qr-code.js";
import { api } from "../api/client.js";

const kinds = {
    nextcloud: {
        title: t("Nextcloud or ownCloud app"),
        hint: t("Syncs on Windows, macOS and Linux. On phones, its Auto upload saves your photos."),
        path: "me/tokens",
        steps: syncAppSteps,
    },
    webdav: {
        title: t("File manager (WebDAV)"),
        hint: t("Finder, Windows Explorer, GNOME Files, rclone."),
        path: "me/tokens",
        steps: webDAVSteps,
    },
    s3: {
        title: t("Backup program (S3)"),
        hint: t("restic, rclone, the AWS command line and SDKs."),
        path: "me/access-keys",
        steps: s3Steps,
    },
};

// `onCreated` is called once the credentials exist.
export function openConnectDialog(onCreated) {
    openDialog(t("Connect a device"), (close) =>
        form(
            [
                h(
                    "div.choices",
                    { role: "radiogroup", "aria-label": t("Kind of app") },
                    Object.entries(kinds).map(([value, { title, hint }], index) =>
                        h(
                            "label.check",
                            {},
                            h("input", {
                                type: "radio",
                                name: "kind",
                                value,
                                checked: index === 0,
                            }),
                            h("span", {}, title, h("span.hint", {}, hint)),
                        )
                    ),
                ),
                field(t("Device name"), { name: "name", placeholder: t("My phone") }),
                h(
                    "label.check",
                    {},
                    h("input", { type: "checkbox", name: "is_read_only" }),
                    t("Read-only"),
                ),
            ],
            t("Continue"),
            async ({ kind, name, is_read_only }) => {
                const { title, path, steps } = kinds[kind];
                const user = await api("GET", "me");
                const created = await api("POST", path, {
                    name: name.trim() || title,
                    is_read_only: Boolean(is_read_only),
                });
                close();
                onCreated();
                openDialog(title, [
                    steps(location.origin, user.name, created),
                    h(
                        "p.hint",
                        {},
                        t("The secret won't be shown again. You can revoke it in Settings."),
                    ),
                ], "connect");
            },
        ));
}

function syncAppSteps(origin, name, { token }) {
    return [
        h("p", {}, t("In the Nextcloud app, enter the server address and choose Log in.")),
        copyable(t("Server address"), origin),
        h("p", {}, t("The ownCloud app asks for these as well:")),
        copyable(t("User name"), name),
        copyable(t("App password"), token),
        phoneLogin(`nc://login/user:${name}&password:${token}&server:${origin}`),
        snippets({
            nextcloudcmd: "mkdir -p ~/Cairn && " +
                `nextcloudcmd --user ${name} --password ${token} ~/Cairn ${origin}`,
        }),
    ];
}

// Only an address of about 300 characters doesn't fit into the QR codes that we can draw.
function phoneLogin(url) {
    try {
        return h(
            "details",
            {},
            h("summary", {}, t("Log in with a QR code on a phone")),
            drawQRCode(url, t("QR code for the Nextcloud app")),
        );
    } catch {
        return null;
    }
}

function webDAVSteps(origin, name, { token }) {
    const url = `${origin}/dav`;
    return [
        copyable(t("Address"), url),
        copyable(t("User name"), name),
        copyable(t("App password"), token),
        snippets({
            [t("GNOME Files (Other Locations)")]: url.replace(/^http(s?):\/\//, `dav$1://${name}@`),
            [t("Windows (Command Prompt)")]: `net use Z: ${url} /user:${name} ${token}`,
            rclone: `rclone config create cairn webdav vendor=nextcloud user=${name} ` +
                `pass=${token} url=${origin}/remote.php/dav/files/${name} --obscure`,
            curl: `curl --fail-with-body -u ${name}:${token} -T notes.txt ${url}/`,
        }),
    ];
}

function s3Steps(url, _name, { access_key_id: id, secret_access_key: secret }) {
    const variables = `export AWS_ACCESS_KEY_ID=${id} AWS_SECRET_ACCESS_KEY=${secret}`;
    return [
        h("p", {}, t("Buckets are the folders at the top of your drive. Any region works.")),
        copyable(t("Endpoint"), url),
        copyable(t("Access key ID"), id),
        copyable(t("Secret access key"), secret),
        snippets({
            rclone: `rclone config create cairn-s3 s3 provider=Other endpoint=${url} ` +
                `access_key_id=${id} secret_access_key=${secret}`,
            "AWS CLI": `${variables}; aws --endpoint-url ${url} s3 ls`,
            restic: `${variables}; restic -r s3:${url}/backups init`,
        }),
    ];
}

function snippets(lines) {
    return h(
        "details",
        {},
        h("summary", {}, t("Commands to copy")),
        Object.entries(lines).map(([title, line]) => copyable(title, line)),
        h(
            "p.hint",
            {},
            t(
                "If a program doesn't trust the server's certificate, ask your administrator for the " +
                    "CA's certificate, and install it on that device.",
            ),
        ),
    );
}

function copyable(label, value) {
    const part = field(label, { value, readonly: true, onfocus: (event) => event.target.select() });
    const status = h("span.hint", { role: "status" });
    const copy = async () => {
        part.querySelector("input").select();
        status.replaceChildren();
        // Without HTTPS there is no clipboard, and the text stays selected for Ctrl+C.
        await navigator.clipboard?.writeText(value).then(
            () => status.append(t("Copied.")),
            () => {},
        );
    };
    return h(
        "div.copyable",
        {},
        part,
        status,
        iconButton("copy", t("Copy {label}", { label }), copy),
    );
}
