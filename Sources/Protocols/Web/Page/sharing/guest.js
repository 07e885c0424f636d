// The pages that a guest sees after opening a public link.
import { h, icon, logo } from "../base/dom.js";
import { errorMessage, request } from "../api/request.js";
import { field, form } from "../base/dialogs.js";
import { download } from "../actions/file-commands.js";
import { pickFiles } from "../uploads/collect-files.js";
import { kindOf, sizeText, timeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { api, downloadURL } from "../api/client.js";
import { update } from "../base/state.js";
import { startUpload } from "../uploads/uploads.js";
import { view } from "../viewer/open-viewer.js";

// Asks for the link's password if it has one, and returns the link's file or folder.
export async function openLink(code) {
    document.body.classList.add("is-guest");
    const card = h("main.login");
    const show = (...parts) => {
        card.replaceChildren(h("div.login-card", {}, logo(), ...parts));
        document.body.append(card);
    };
    let link;
    try {
        link = await request("GET", `links/${code}`);
    } catch (error) {
        show(
            h(
                "h1",
                {},
                error.isTemporary ? t("Couldn't open this link") : t("This link isn't available"),
            ),
            h(
                "p",
                {},
                error.status === 404
                    ? t("It may have expired, been deleted or been copied incompletely. Ask the sender for a new one.")
                    : errorMessage(error),
            ),
        );
        return new Promise(() => {});
    }
    let access = `link=${encodeURIComponent(code)}`;
    if (link.needs_password) {
        const key = await new Promise((resolve) => {
            show(
                h("h1", {}, t("This link is password protected")),
                h("p", {}, t("Enter the password that you got from the sender.")),
                form(
                    [field(t("Password"), {
                        name: "password",
                        type: "password",
                        autocomplete: "off",
                    })],
                    t("Open"),
                    async ({ password }) =>
                        resolve(
                            (await request("POST", `links/${code}/open`, { body: { password } }))
                                .key,
                        ),
                ),
            );
            card.querySelector("input").focus();
        });
        access += `&key=${encodeURIComponent(key)}`;
        link = await request("GET", `links/${code}`, { access });
    }
    card.remove();
    update({ access, guest: link });
    return link;
}

// Shows the page of an upload-only link (a file request).
export function showUploadPage(link) {
    document.title = `${link.name} – Cairn`;
    const add = (isFolder) => async () =>
        startUpload(await pickFiles(isFolder), link.file_id, link.name);
    // `data-drop` makes the whole page a drop target.
    document.body.append(
        h(
            "main.login",
            { "data-drop": link.file_id, "data-drop-name": link.name },
            h(
                "div.login-card.shared-file",
                {},
                icon("upload"),
                h("h1", {}, t("Upload files to “{name}”", { name: link.name })),
                h(
                    "p",
                    {},
                    t(
                        "Drop files here, or select them below. {name} can see your uploads. Other guests can't.",
                        { name: link.shared_by ?? t("The owner") },
                    ),
                ),
                h(
                    "div.form",
                    {},
                    h(
                        "button.primary",
                        { type: "button", onclick: add(false) },
                        icon("file"),
                        t("Select files"),
                    ),
                    h(
                        "button.command.outlined",
                        { type: "button", onclick: add(true) },
                        icon("folder"),
                        t("Select folder"),
                    ),
                ),
            ),
        ),
    );
}

function filePreview(item) {
    const isSmallImage = kindOf(item) === "image" && item.size < 8_000_000;
    return isSmallImage ? h("img", { src: downloadURL(item), alt: "" }) : icon(kindOf(item));
}

// Shows the page of a link to a single file.
export async function showSharedFile(link) {
    const item = await api("GET", `files/${link.file_id}`);
    document.title = `${item.name} – Cairn`;
    document.body.append(
        h(
            "main.login",
            {},
            h(
                "div.login-card.shared-file",
                {},
                filePreview(item),
                h("h1", {}, item.name),
                h(
                    "p",
                    {},
                    t("{size}, modified {time}", {
                        size: sizeText(item.size),
                        time: timeText(item.modified_at),
                    }),
                    link.expires_at &&
                        [". ", t("Link expires {time}.", { time: timeText(link.expires_at) })],
                ),
                h(
                    "div.form",
                    {},
                    h(
                        "button.primary",
                        {
                            type: "button",
                            autofocus: true,
                            onclick: () => download([item]),
                        },
                        icon("download"),
                        t("Download"),
                    ),
                    h(
                        "button.command.outlined",
                        { type: "button", onclick: () => view(item) },
                        icon("eye"),
                        t("Preview"),
                    ),
                ),
            ),
        ),
    );
}
