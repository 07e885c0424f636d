// The share dialog, and the commands for public links.
import { accessText, effectiveShares, permissionPhrases } from "./access.js";
import { nameOfShare, recipientOfShare, roleNames } from "./access.js";
import { openAuditLog } from "../base/lazy-dialogs.js";
import { h, icon, replaceKeepingFocus } from "../base/dom.js";
import { errorMessage } from "../api/request.js";
import { defineCommands } from "../base/commands.js";
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { timeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";
import { showError, showToast } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { api } from "../api/client.js";
import { state } from "../base/state.js";
import { showUploadLimits, uploadLimitFields, uploadLimits, uploadNotes } from "./upload-limits.js";

const assignablePermissions = ["write", "comment", "read"];
const expiryOptions = { "Never": 0, "In 1 day": 1, "In 7 days": 7, "In 30 days": 30 };

// The shares of a team drive's root are its members, and its owners are called managers.
function rolesOf(item) {
    return item.is_team
        ? [[...assignablePermissions, "owner"], { ...roleNames, owner: "Manager" }]
        : [assignablePermissions, roleNames];
}

function expiryAfter(days) {
    return Number(days) ? new Date(Date.now() + days * 86_400_000).toISOString() : null;
}

export function setUpSharing() {
    const isEnabled = (items) =>
        items.length === 1 && state.place.kind !== "trash" && !state.guest &&
        hasRoute("GET shares");
    defineCommands({
        share: {
            title: "Share",
            icon: "people",
            keys: ["Alt+A"],
            isEnabled,
            run: ([item]) => openSharing(item),
        },
        copyLink: {
            title: "Copy link",
            icon: "link",
            keys: ["Alt+L"],
            isEnabled,
            run: ([item]) => copyLink(item),
        },
        decline: {
            title: "Remove",
            icon: "close",
            isEnabled: (items) => isIncoming(items),
            run: decline,
        },
        block: {
            title: "Block sender",
            icon: "lock",
            isEnabled: (items) => isIncoming(items) && items.length === 1,
            run: ([item]) => block(item),
        },
    });
}

// MARK: Shared with me

const isIncoming = (items) =>
    state.place.kind === "shared" && items.length > 0 && !items.some((item) => item.is_team);

async function decline(items) {
    const set = (is_declined) =>
        Promise.all(
            items.map((item) => api("PATCH", `shared-with-me/${item.file_id}`, { is_declined })),
        )
            .finally(() => state.listing.refresh());
    try {
        await set(true);
        const undo = () => set(false).catch((error) => showError("Couldn't undo that.", error));
        showToast("Removed from Shared with me.", { title: "Undo", run: undo });
    } catch (error) {
        showError("Couldn't remove the share.", error);
    }
}

function block({ shared_by, shared_by_user, shared_by_id }) {
    confirmAction(
        `Block ${shared_by}${shared_by === shared_by_user ? "" : ` (${shared_by_user})`}?`,
        "You won't see what they share with you, or their requests for access. You can unblock them in the settings.",
        "Block",
        async () => {
            await api("PUT", `me/blocked-users/${shared_by_id}`);
            state.listing.refresh();
        },
    );
}

// MARK: Links

// Browsers allow copying only shortly after a click, so the text is passed as a promise.
async function copyText(promise) {
    const blob = promise.then((text) => new Blob([text], { type: "text/plain" }));
    blob.catch(() => {}); // reported through `promise`
    try {
        await navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]);
    } catch {
        const text = await promise; // a server error propagates to the caller
        openDialog("Copy link", [
            field("Link", {
                value: text,
                readonly: true,
                onfocus: (event) => event.target.select(),
            }),
        ]);
        return false;
    }
    return true;
}

async function copyKnownLink(share) {
    if (await copyText(Promise.resolve(share.share_link))) showToast("Link copied.");
}

// Finds a working view-only link whose address the user may see.
async function knownLink(item) {
    const { items } = await api("GET", `shares?resource_id=${item.file_id}`);
    return items.find((share) =>
        share.kind === "link" && share.resource_id === item.file_id && share.share_link &&
        share.permission === "read" && !share.is_disabled && !share.blocked_by && !share.is_ended &&
        !(share.expires_at && new Date(share.expires_at) < new Date()) &&
        !(share.download_limit && share.download_count >= share.download_limit)
    );
}

function createLink(item, options) {
    const body = { resource_id: item.file_id, permission: "read", ...options };
    return api("POST", "shares/public", body);
}

function linkCopiedText({ has_password, permission, expires_at }) {
    const audience = has_password ? "Anyone with the link and password" : "Anyone with the link";
    const end = expires_at ? ` It expires ${timeText(expires_at)}.` : "";
    return `Link copied. ${audience} ${permissionPhrases[permission]}.${end}`;
}

// Copies an item's public link. If a new link is needed, the user has to confirm, because it makes
// the item public.
async function copyLink(item, oncreated = () => {}) {
    const known = knownLink(item);
    const url = known.then((share) =>
        share ? share.share_link : Promise.reject(new Error("no link"))
    );
    const copied = copyText(url).catch(() => false);
    try {
        const share = await known;
        if (!share) openLinkSettings(item, oncreated);
        else if (await copied) showToast(linkCopiedText(share));
    } catch (error) {
        showError("Couldn't copy the link.", error);
    }
}

async function createAndCopyLink(item, options) {
    const created = createLink(item, options);
    try {
        if (!await copyText(created.then((share) => share.share_link))) return;
        const share = await created;
        const undo = () =>
            api("DELETE", `shares/${share.share_id}`).catch((error) =>
                showError("Couldn't delete the link.", error)
            );
        showToast(linkCopiedText(share), { title: "Undo", run: undo });
    } catch (error) {
        showError("Couldn't create a link.", error);
    }
}

// Asks for the link's settings, then creates and copies it.
function openLinkSettings(item, oncreated) {
    const dialog = openDialog(`Create a public link to “${item.name}”`, (close) =>
        form(
            [
                h("p", {}, "A public link works for anyone who has it, without signing in."),
                h(
                    "label.field",
                    {},
                    h("span", {}, "Anyone with the link"),
                    h(
                        "select",
                        { name: "permission", onchange: ({ target }) => showUploadLimits(target) },
                        [
                            ...assignablePermissions.toReversed(),
                            ...(item.type === "folder" ? ["upload"] : []),
                        ].map((name) => h("option", { value: name }, roleNames[name])),
                    ),
                ),
                h(
                    "label.field",
                    {},
                    h("span", {}, "Expires"),
                    h(
                        "select",
                        { name: "days" },
                        Object.entries(expiryOptions).map(([title, days]) =>
                            h("option", { value: days }, title)
                        ),
                    ),
                ),
                field("Password (optional)", {
                    name: "password", // not masked, because the user has to pass it on
                    autocapitalize: "none",
                    spellcheck: "false",
                }),
                item.type === "file" &&
                field("Download limit (optional)", {
                    name: "limit",
                    type: "number",
                    min: 1,
                }),
                item.type === "folder" && uploadLimitFields(),
            ],
            "Create and copy link",
            async ({ permission, days, password, limit, ...values }) => {
                if (!password && dialog.querySelector("[name=password]").required) {
                    throw { message: "Enter a password. A policy requires one." };
                }
                close();
                await createAndCopyLink(item, {
                    permission,
                    expiry: expiryAfter(days),
                    ...(password && { password }),
                    ...(limit && { download_limit: Number(limit) }),
                    ...uploadLimits(values),
                });
                oncreated();
            },
        ));
    // The server enforces the policies, so the dialog works without knowing them.
    api("GET", `policies?resource_id=${item.file_id}`)
        .then(({ effective }) => showLinkPolicy(dialog.querySelector("form"), effective), () => {});
}

// Adapts the form for a new link to the drive's policies.
function showLinkPolicy(linkForm, policy) {
    const { days, password } = linkForm.elements;
    if (policy["links.allowed"] === false || policy["sharing.members-only"]) {
        const text = "A policy forbids public links in this drive. Share with people instead.";
        return linkForm.replaceWith(h("p", { role: "alert" }, text));
    }
    password.required = Boolean(policy["links.need-password"]);
    if (password.required) password.previousSibling.textContent = "Password (required)";
    const seconds = policy["links.max-age"];
    if (!seconds) return;
    const latest = timeText(expiryAfter(seconds / 86_400));
    days.options[0].text = `${latest} (the latest allowed)`;
    for (const option of [...days.options]) if (option.value * 86_400 >= seconds) option.remove();
}

// MARK: People

// Returns the "Request access" action, { title, run }, for an item that can't be opened, or null.
export function accessRequest(id, error) {
    if (!id || error.status !== 404 || state.guest) return null;
    const run = () =>
        api("POST", "access-requests", { resource_id: id }).then(
            () =>
                showToast(
                    "Request sent. You'll be notified if the owner shares this item with you.",
                ),
            (failure) => showError("Couldn't send the request.", failure),
        );
    return { title: "Request access", run };
}

export function openSharing(item) {
    const summary = h("p.access", { role: "status" });
    const list = h("ul.shares", {});
    const show = async () => {
        try {
            const access = await api("GET", `shares?resource_id=${item.file_id}`);
            const isOwnDrive = access.owner.user_id === state.user?.user_id;
            summary.replaceChildren(
                icon(access.items.length > 0 ? "people" : "lock"),
                accessText(access, state.user?.display_name),
            );
            replaceKeepingFocus(
                list,
                effectiveShares(access.items).map((share) =>
                    shareRow(share, item, isOwnDrive, show)
                ),
            );
        } catch (error) {
            summary.textContent = errorMessage(error);
        }
    };
    show();
    return openDialog(`${item.is_team ? "Members of" : "Share"} “${item.name}”`, [
        peopleForm(item, show),
        summary,
        list,
        h(
            "div.link-part",
            {},
            h(
                "button.primary",
                { type: "button", onclick: () => copyLink(item, show) },
                icon("link"),
                "Copy link",
            ),
            h(
                "button.command",
                { type: "button", onclick: () => openLinkSettings(item, show) },
                "New link",
            ),
        ),
    ], "sharing");
}

function peopleForm(item, onshared) {
    const [permissions, names] = rolesOf(item);
    const suggestions = h("datalist", { id: "people" });
    const name = h("input", {
        name: "name",
        list: "people",
        placeholder: "Add people or groups",
        "aria-label": "Add people or groups",
        autocomplete: "off",
        autocapitalize: "none",
    });
    name.addEventListener("input", async () => {
        if (name.value.length < 1 || !hasRoute("GET users")) return;
        const { items, groups = [] } = await api("GET", `users?q=${encodeURIComponent(name.value)}`)
            .catch(
                () => ({ items: [] }),
            );
        const found = [...items.map((user) => user.name), ...groups];
        suggestions.replaceChildren(...found.map((value) => h("option", { value })));
    });
    return form(
        [h(
            "div.people-row",
            {},
            name,
            suggestions,
            h(
                "select",
                { name: "permission", "aria-label": "Role" },
                permissions.map((value) => h("option", { value }, names[value])),
            ),
        )],
        "Share",
        async ({ name: wanted, permission }) => {
            if (!wanted.trim()) throw { message: "Enter a name." };
            await api("POST", "shares", {
                resource_id: item.file_id,
                share_with: [wanted.trim()],
                permission,
            });
            name.value = "";
            await onshared();
        },
    );
}

function shareRow(share, item, isOwnDrive, onchanged) {
    const [permissions, names] = rolesOf(item);
    const isInherited = share.resource_id !== item.file_id;
    const isLink = share.kind === "link";
    const change = async (method, body, path = `shares/${share.share_id}`) => {
        try {
            await api(method, path, body);
        } catch (error) {
            showError("Couldn't save the change.", error);
        }
        onchanged();
    };
    const notes = [
        share.is_ended && `ended, because ${share.granted_by} can no longer share it`,
        isInherited && `inherited from “${share.resource_name}”`,
        share.expires_at && `expires ${timeText(share.expires_at)}`,
        share.has_password && "password protected",
        share.blocked_by && `blocked by the policy ${share.blocked_by}`,
        share.is_disabled && "disabled",
        share.download_limit && `${share.download_count} of ${share.download_limit} downloads`,
        ...uploadNotes(share),
    ].filter(Boolean).join(", ");
    // A share inherited from a parent folder isn't changed. These menu entries override it for this
    // item only.
    const exceptions = [...assignablePermissions, "none"].map((permission) => ({
        title: roleNames[permission],
        isChecked: share.permission === permission,
        run: () =>
            change("POST", {
                resource_id: item.file_id,
                share_with: [recipientOfShare(share)],
                permission,
                expiry: permission === "none" ? null : share.expires_at,
            }, "shares"),
    }));
    const changePassword = () =>
        openDialog(
            "Link password",
            (close) =>
                form(
                    [field("New password (leave empty for none)", {
                        name: "password",
                        autocapitalize: "none",
                        spellcheck: "false",
                    })],
                    "Save",
                    async ({ password }) => {
                        await api("PATCH", `shares/${share.share_id}`, {
                            password: password || null,
                        });
                        close();
                        onchanged();
                    },
                ),
        );
    const changes = [
        Boolean(share.is_ended) &&
        { title: "Restore access", icon: "undo", run: () => change("PATCH", { adopt: true }) },
        ...(isLink ? assignablePermissions : permissions).map((permission) => ({
            title: names[permission],
            isChecked: share.permission === permission,
            run: () => change("PATCH", { permission }),
        })),
        null,
        ...Object.entries(expiryOptions).map(([title, days]) =>
            Boolean(days || share.expires_at) && {
                title: days ? `Expire ${title.toLowerCase()}` : "Remove expiry date",
                run: () => change("PATCH", { expiry: expiryAfter(days) }),
            }
        ),
        null,
        Boolean(share.share_link) &&
        { title: "Copy link", icon: "link", run: () => copyKnownLink(share) },
        isLink &&
        {
            title: share.has_password ? "Change password" : "Set password",
            icon: "lock",
            run: changePassword,
        },
        isLink && isOwnDrive && hasRoute("GET shares/{}/log") &&
        {
            title: "Download history",
            run: () => openAuditLog("Download history", `shares/${share.share_id}/log`),
        },
        isLink &&
        {
            title: share.is_disabled ? "Enable link" : "Disable link",
            icon: "pause",
            run: () => change("PATCH", { is_disabled: !share.is_disabled }),
        },
        {
            title: isLink
                ? "Delete link"
                : share.permission === "none"
                ? "Inherit from parent folder"
                : "Remove access",
            icon: "close",
            isDanger: share.permission !== "none",
            run: () => change("DELETE"),
        },
    ].filter((entry) => entry !== false);
    const openPermissions = (event) =>
        openMenu(isInherited ? exceptions : changes, event.currentTarget);
    const name = isLink ? "Anyone with the link" : nameOfShare(share);
    const role = share.is_ended ? "Ended" : names[share.permission];
    return h(
        "li",
        {},
        isLink
            ? h("span.avatar", {}, icon("link"))
            : h("span.avatar", { "aria-hidden": "true" }, [...share.name][0].toUpperCase()),
        h("div", {}, h("p", {}, name), notes && h("p.hint", {}, notes)),
        isInherited && isLink ? h("span.hint", {}, role) : h(
            "button.command",
            {
                type: "button",
                "aria-haspopup": "menu",
                "aria-label": `${name}: ${role}. Change access`,
                onclick: openPermissions,
            },
            role,
            icon("down"),
        ),
    );
}
