// What somebody sees who opens a link, without an account.
import { cairnMark, h, icon } from "../base/dom.js";
import { problemText, request } from "../api/request.js";
import { field, form } from "../base/dialogs.js";
import { download } from "../actions/file-commands.js";
import { chooseFiles } from "../uploads/collect-files.js";
import { kindOf, sizeText, timeText } from "../base/format.js";
import { ask, downloadAddress } from "../api/client.js";
import { update } from "../base/state.js";
import { startUpload } from "../uploads/uploads.js";
import { view } from "../viewer/open-viewer.js";

// Lets the guest in. Gives the link's file or folder, once a password that it may have is right.
export async function openLink(code) {
    document.body.classList.add("is-guest");
    const card = h("main.login");
    const show = (...parts) => {
        card.replaceChildren(h("div.login-card", {}, cairnMark(), ...parts));
        document.body.append(card);
    };
    let link;
    try {
        link = await request("GET", `links/${code}`);
    } catch (problem) {
        show(
            h(
                "h1",
                {},
                problem.isTemporary ? "This link can't be opened now" : "This link doesn't work",
            ),
            h(
                "p",
                {},
                problem.status === 404
                    ? "It was deleted, has ended, or was copied incompletely. Ask who sent it for another."
                    : problemText(problem),
            ),
        );
        return new Promise(() => {});
    }
    let access = `link=${encodeURIComponent(code)}`;
    if (link.needs_password) {
        const key = await new Promise((resolve) => {
            show(
                h("h1", {}, "This link has a password"),
                h("p", {}, "Who sent you the link knows it."),
                form(
                    [field("Password", {
                        name: "password",
                        type: "password",
                        autocomplete: "off",
                    })],
                    "Open",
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

// A link that only lets files in.
export function showLetterbox(link) {
    document.title = `${link.name} – Cairn`;
    const add = (isFolder) => async () =>
        startUpload(await chooseFiles(isFolder), link.file_id, link.name);
    // `data-drop` takes what is dropped anywhere on the page.
    document.body.append(
        h(
            "main.login",
            { "data-drop": link.file_id, "data-drop-name": link.name },
            h(
                "div.login-card.shared-file",
                {},
                icon("upload"),
                h("h1", {}, `Add files to “${link.name}”`),
                h(
                    "p",
                    {},
                    `Drop them here, or choose them. ${
                        link.shared_by ?? "Who sent the link"
                    } will see them; other guests won't.`,
                ),
                h(
                    "div.form",
                    {},
                    h(
                        "button.primary",
                        { type: "button", onclick: add(false) },
                        icon("file"),
                        "Choose files",
                    ),
                    h(
                        "button.command.framed",
                        { type: "button", onclick: add(true) },
                        icon("folder"),
                        "Choose a folder",
                    ),
                ),
            ),
        ),
    );
}

function filePicture(item) {
    const isSmallImage = kindOf(item) === "image" && item.size < 8_000_000;
    return isSmallImage ? h("img", { src: downloadAddress(item), alt: "" }) : icon(kindOf(item));
}

// A link to a single file: what it is, and a large button.
export async function showSharedFile(link) {
    const item = await ask("GET", `files/${link.file_id}`);
    document.title = `${item.name} – Cairn`;
    document.body.append(
        h(
            "main.login",
            {},
            h(
                "div.login-card.shared-file",
                {},
                filePicture(item),
                h("h1", {}, item.name),
                h(
                    "p",
                    {},
                    `${sizeText(item.size)}, changed ${timeText(item.modified_at)}${
                        link.expires_at ? `. The link ends ${timeText(link.expires_at)}.` : ""
                    }`,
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
                        "Download",
                    ),
                    h(
                        "button.command.framed",
                        { type: "button", onclick: () => view(item) },
                        icon("eye"),
                        "Look at it",
                    ),
                ),
            ),
        ),
    );
}
