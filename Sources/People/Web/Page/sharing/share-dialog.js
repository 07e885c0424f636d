// The dialog in which people and links are let in.
import { accessText, permissionNames, sharesInForce } from "./access.js";
import { addressOfShare, nameOfShare } from "./access.js";
import { h, icon, refill } from "../base/dom.js";
import { problemText } from "../api/request.js";
import { defineCommands } from "../base/commands.js";
import { field, form, openDialog } from "../base/dialogs.js";
import { timeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";
import { notify, notifyProblem } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { ask } from "../api/client.js";
import { remember, remembered, state } from "../base/state.js";

const givenPermissions = ["write", "comment", "read"];
const daysOfShares = { "No end": 0, "One day": 1, "One week": 7, "One month": 30 };

function endAfter(days) {
    return Number(days) ? new Date(Date.now() + days * 86_400_000).toISOString() : null;
}

export function setUpSharing() {
    const isPossible = (items) =>
        items.length === 1 && state.place.kind !== "trash" && !state.guest &&
        hasRoute("GET shares");
    defineCommands({
        share: {
            title: "Share",
            icon: "people",
            keys: ["Alt+A"],
            isPossible,
            run: ([item]) => openSharing(item),
        },
        copyLink: {
            title: "Copy link",
            icon: "link",
            keys: ["Alt+L"],
            isPossible,
            run: ([item]) => copyLink(item),
        },
    });
}

// MARK: Links

// Browsers only let a page copy soon after a click, so the text may come later than the call.
async function copyText(promise) {
    const blob = promise.then((text) => new Blob([text], { type: "text/plain" }));
    blob.catch(() => {}); // reported through `promise`
    try {
        await navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]);
    } catch {
        const text = await promise; // a refusal of the server goes to the caller
        openDialog("The link", [
            field("Copy it from here", {
                value: text,
                readonly: true,
                onfocus: (event) => event.target.select(),
            }),
        ]);
        return false;
    }
    return true;
}

// The server keeps only a hash of a link, so the browser that made it remembers it.
const rememberedLinkCountMax = 500;

function rememberLink(share) {
    const links = Object.entries({
        ...remembered("links", {}),
        [share.share_id]: share.share_link,
    });
    remember("links", Object.fromEntries(links.slice(-rememberedLinkCountMax)));
}

async function copyKnownLink(share) {
    const address = Promise.resolve(remembered("links", {})[share.share_id]);
    if (await copyText(address)) notify("The link is copied.");
}

// One that lets anybody look, and was made here before.
async function knownLink(item) {
    const { items } = await ask("GET", `shares?resource_id=${item.file_id}`);
    return items.find((share) =>
        share.kind === "link" && share.resource_id === item.file_id && !share.is_disabled &&
        !share.has_password && !share.expires_at && !share.download_limit &&
        share.permission === "read" && share.share_id in remembered("links", {})
    );
}

async function makeLink(item, options) {
    const body = { resource_id: item.file_id, permission: "read", ...options };
    const share = await ask("POST", "shares/public", body);
    rememberLink(share);
    return share;
}

// With `options` always a new one, without them the same one again where that is possible.
async function copyLink(item, options = null) {
    let known = null;
    const found = (async () => {
        known = options ? null : await knownLink(item);
        return known ?? await makeLink(item, options);
    })();
    try {
        const address = found.then(({ share_id }) => remembered("links", {})[share_id]);
        if (!await copyText(address)) return;
        const share = await found;
        const whom = options?.password ? "Anyone who has it and the password" : "Anyone who has it";
        const undo = () =>
            ask("DELETE", `shares/${share.share_id}`).catch((problem) =>
                notifyProblem("The link is still there.", problem)
            );
        notify(
            `The link is copied. ${whom} ${permissionNames[share.permission]}.`,
            known ? null : { title: "Undo", run: undo },
        );
    } catch (problem) {
        notifyProblem("No link was made.", problem);
    }
}

// Asks for what a link allows, then makes and copies it.
function openLinkForm(item, onmade) {
    openDialog(`Link to “${item.name}”`, (close) =>
        form(
            [
                h(
                    "label.field",
                    {},
                    h("span", {}, "Anyone with the link"),
                    h(
                        "select",
                        { name: "permission" },
                        [
                            ...givenPermissions.toReversed(),
                            ...(item.type === "folder" ? ["upload"] : []),
                        ].map((name) => h("option", { value: name }, permissionNames[name])),
                    ),
                ),
                h(
                    "label.field",
                    {},
                    h("span", {}, "Ends after"),
                    h(
                        "select",
                        { name: "days" },
                        Object.entries(daysOfShares).map(([title, days]) =>
                            h("option", { value: days }, title)
                        ),
                    ),
                ),
                field("Password, if you want one", {
                    name: "password", // shown, because it has to be told to somebody
                    autocapitalize: "none",
                    spellcheck: "false",
                }),
                item.type === "file" &&
                field("Downloads at most, if you want a limit", {
                    name: "limit",
                    type: "number",
                    min: 1,
                }),
            ],
            "Make and copy the link",
            async ({ permission, days, password, limit }) => {
                close();
                await copyLink(item, {
                    permission,
                    expiry: endAfter(days),
                    ...(password && { password }),
                    ...(limit && { download_limit: Number(limit) }),
                });
                onmade();
            },
        ));
}

// MARK: People

// What somebody can do about a file or folder that isn't shown: { title, run }, or null.
export function accessRequest(id, problem) {
    if (!id || problem.status !== 404 || state.guest) return null;
    const run = () =>
        ask("POST", "access-requests", { resource_id: id }).then(
            () =>
                notify(
                    "If it exists, its owner has your request. You get a notification when it is shared.",
                ),
            (failure) => notifyProblem("The request wasn't sent.", failure),
        );
    return { title: "Ask for access", run };
}

export function openSharing(item) {
    const summary = h("p.access", { role: "status" });
    const list = h("ul.shares", {});
    const show = async () => {
        try {
            const access = await ask("GET", `shares?resource_id=${item.file_id}`);
            summary.replaceChildren(
                icon(access.items.length > 0 ? "people" : "lock"),
                accessText(access, state.person?.display_name),
            );
            refill(list, sharesInForce(access.items).map((share) => shareRow(share, item, show)));
        } catch (problem) {
            summary.textContent = problemText(problem);
        }
    };
    openDialog(`Share “${item.name}”`, [
        peopleForm(item, show),
        summary,
        list,
        h(
            "div.link-part",
            {},
            h(
                "button.primary",
                { type: "button", onclick: () => copyLink(item).then(show) },
                icon("link"),
                "Copy a link",
            ),
            h(
                "button.command",
                { type: "button", onclick: () => openLinkForm(item, show) },
                "With password or end…",
            ),
        ),
    ], "sharing");
    show();
}

function peopleForm(item, onshared) {
    const suggestions = h("datalist", { id: "people" });
    const name = h("input", {
        name: "name",
        list: "people",
        placeholder: "Name of a person or group",
        "aria-label": "Name of a person or group",
        autocomplete: "off",
        autocapitalize: "none",
    });
    name.addEventListener("input", async () => {
        if (name.value.length < 1 || !hasRoute("GET users")) return;
        const { items, groups = [] } = await ask("GET", `users?q=${encodeURIComponent(name.value)}`)
            .catch(
                () => ({ items: [] }),
            );
        const names = [...items.map((person) => person.name), ...groups];
        suggestions.replaceChildren(...names.map((value) => h("option", { value })));
    });
    return form(
        [h(
            "div.people-row",
            {},
            name,
            suggestions,
            h(
                "select",
                { name: "permission", "aria-label": "What they may do" },
                givenPermissions.map((value) => h("option", { value }, permissionNames[value])),
            ),
        )],
        "Share",
        async ({ name: wanted, permission }) => {
            if (!wanted.trim()) throw { message: "Type a name first." };
            await ask("POST", "shares", {
                resource_id: item.file_id,
                share_with: [wanted.trim()],
                permission,
            });
            name.value = "";
            await onshared();
        },
    );
}

function shareRow(share, item, onchanged) {
    const isInherited = share.resource_id !== item.file_id;
    const isLink = share.kind === "link";
    const change = async (method, body, path = `shares/${share.share_id}`) => {
        try {
            await ask(method, path, body);
        } catch (problem) {
            notifyProblem("Nothing has changed.", problem);
        }
        onchanged();
    };
    const notes = [
        isInherited && `through “${share.resource_name}”`,
        share.expires_at && `until ${timeText(share.expires_at)}`,
        share.has_password && "with a password",
        share.is_disabled && "switched off",
        share.download_limit && `${share.download_count} of ${share.download_limit} downloads`,
    ].filter(Boolean).join(", ");
    // A share from above stays as it is, and gets an exception here.
    const exceptions = [...givenPermissions, "none"].map((permission) => ({
        title: permissionNames[permission],
        isChecked: share.permission === permission,
        run: () =>
            change("POST", {
                resource_id: item.file_id,
                share_with: [addressOfShare(share)],
                permission,
                expiry: permission === "none" ? null : share.expires_at,
            }, "shares"),
    }));
    const changes = [
        ...givenPermissions.map((permission) => ({
            title: permissionNames[permission],
            isChecked: share.permission === permission,
            run: () => change("PATCH", { permission }),
        })),
        null,
        ...Object.entries(daysOfShares).map(([title, days]) =>
            Boolean(days || share.expires_at) && {
                title: days ? `End in ${title.toLowerCase()}` : title,
                run: () => change("PATCH", { expiry: endAfter(days) }),
            }
        ),
        null,
        isLink && share.share_id in remembered("links", {}) &&
        { title: "Copy", icon: "link", run: () => copyKnownLink(share) },
        isLink &&
        {
            title: share.is_disabled ? "Switch on" : "Switch off",
            icon: "pause",
            run: () => change("PATCH", { is_disabled: !share.is_disabled }),
        },
        {
            title: isLink
                ? "Delete the link"
                : share.permission === "none"
                ? "As in the folder above"
                : "Take access away",
            icon: "close",
            isDanger: share.permission !== "none",
            run: () => change("DELETE"),
        },
    ].filter((entry) => entry !== false);
    const openPermissions = (event) =>
        openMenu(isInherited ? exceptions : changes, event.currentTarget);
    const name = isLink ? "Anyone with the link" : nameOfShare(share);
    return h(
        "li",
        {},
        isLink
            ? h("span.initial", {}, icon("link"))
            : h("span.initial", { "aria-hidden": "true" }, [...share.name][0].toUpperCase()),
        h("div", {}, h("p", {}, name), notes && h("p.details-hint", {}, notes)),
        isInherited && isLink ? h("span.details-hint", {}, permissionNames[share.permission]) : h(
            "button.command",
            {
                type: "button",
                "aria-haspopup": "menu",
                "aria-label": `${name} ${permissionNames[share.permission]}: change`,
                onclick: openPermissions,
            },
            permissionNames[share.permission],
            icon("down"),
        ),
    );
}
