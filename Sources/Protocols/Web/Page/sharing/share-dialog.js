// The share dialog: who has access to an item, and its public links. It is loaded on demand.
import { openAuditLog } from "../base/lazy-dialogs.js";
import { accessText, effectiveShares, nameOfShare, recipientOfShare, roleNames } from "./access.js";
import { h, icon, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { copyAddress, copyLink, isWorkingLink } from "./share-commands.js";
import { linkForm } from "./link-form.js";
import { api } from "../api/client.js";
import { state } from "../base/state.js";
import { errorMessage } from "../api/request.js";
import { form, openDialog } from "../base/dialogs.js";
import { avatar, PeoplePicker } from "../base/people-picker.js";
import { countText, sizeText, timeText } from "../base/format.js";
import { showError } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { openMenu } from "../base/menus.js";

const assignablePermissions = ["write", "comment", "read"];
const expiryOptions = { "Never": 0, "In 1 day": 1, "In 7 days": 7, "In 30 days": 30 };

// The shares of a team drive's root are its members, and its owners are called managers.
function rolesOf(item) {
    return item.is_team
        ? {
            permissions: [...assignablePermissions, "owner"],
            names: { ...roleNames, owner: "Manager" },
        }
        : { permissions: assignablePermissions, names: roleNames };
}

function expiryAfter(days) {
    return days ? new Date(Date.now() + days * 86_400_000).toISOString() : null;
}

export function openSharing(item) {
    const summary = h("p.access", { role: "status" });
    const people = h("ul.shares", {});
    const links = h("ul.shares", {});
    const editor = h("div", {});
    const newLink = h(
        "button.command",
        { type: "button", onclick: () => editLink(null) },
        icon("plus"),
        "New public link",
    );
    const footer = h(
        "div.link-part",
        {},
        newLink,
        h(
            "button.primary",
            { type: "button", onclick: () => copyLink(item) },
            icon("link"),
            "Copy link",
        ),
    );
    const editLink = (link) => {
        footer.hidden = true;
        editor.replaceChildren(linkForm(item, link, () => {
            footer.hidden = false;
            editor.replaceChildren();
            newLink.focus();
            show();
        }));
        editor.querySelector("select").focus();
        editor.scrollIntoView({ block: "nearest" });
    };
    const show = async () => {
        try {
            const access = await api("GET", `shares?resource_id=${item.file_id}`);
            const isOwnDrive = access.owner.user_id === state.user?.user_id;
            const rows = (isLink) =>
                effectiveShares(access.items).filter((share) => (share.kind === "link") === isLink)
                    .map((share) =>
                        shareRow(share, item, { isOwnDrive, onchanged: show, editLink })
                    );
            summary.replaceChildren(
                icon(access.items.length > 0 ? "people" : "lock"),
                accessText(access, state.user?.display_name),
            );
            const owner = item.is_team ? [] : [ownerRow(access.owner.name, isOwnDrive)];
            replaceKeepingFocus(people, [...owner, ...rows(false)]);
            replaceKeepingFocus(links, [
                privateRow(item, access.items.some(isWorkingLink)),
                ...rows(true),
            ]);
        } catch (error) {
            summary.textContent = errorMessage(error);
        }
    };
    show();
    return openDialog(`${item.is_team ? "Members of" : "Share"} “${item.name}”`, [
        peopleForm(item, show),
        summary,
        h("h3", {}, "People with access"),
        people,
        h("h3", {}, "Links"),
        links,
        editor,
        footer,
    ], "sharing");
}

function peopleForm(item, onshared) {
    const { permissions, names } = rolesOf(item);
    const picker = new PeoplePicker("Add people or groups");
    const role = h(
        "select",
        { name: "permission", "aria-label": "Role" },
        permissions.map((value) => h("option", { value }, names[value])),
    );
    const element = form([picker.element, role], "Share", async ({ permission }) => {
        const recipients = await picker.recipients();
        if (recipients.length === 0) throw { message: "Enter a name." };
        try {
            await api("POST", "shares", {
                resource_id: item.file_id,
                share_with: recipients,
                permission,
            });
            picker.clear();
        } finally {
            await onshared(); // an error may concern only some of the recipients
        }
    });
    element.classList.add("people-form");
    return element;
}

function listRow(picture, title, note, ...end) {
    return h(
        "li",
        {},
        picture,
        h("div", {}, h("p", {}, title), note && h("p.hint", {}, note)),
        end,
    );
}

function ownerRow(name, isUser) {
    return listRow(
        avatar(name),
        isUser ? `${name} (you)` : name,
        null,
        h("span.hint", {}, "Owner"),
    );
}

function privateRow(item, isPublic) {
    return listRow(
        h("span.avatar", {}, icon("lock")),
        isPublic ? "Private link" : "Restricted",
        "Only people with access can open it",
        iconButton("copy", "Copy the private link", () => copyAddress(item)),
    );
}

function shareNotes(share, isInherited) {
    return [
        share.is_ended && `ended, because ${share.granted_by} can no longer share it`,
        isInherited && `inherited from “${share.resource_name}”`,
        share.expires_at && `expires ${timeText(share.expires_at)}`,
        share.has_password && "password protected",
        share.blocked_by && `blocked by the policy ${share.blocked_by}`,
        share.is_disabled && "disabled",
        share.download_limit && `${share.download_count} of ${share.download_limit} downloads`,
        share.upload_limit &&
        `${sizeText(share.uploaded_bytes)} of ${sizeText(share.upload_limit)} uploaded`,
        share.upload_file_limit &&
        `${share.upload_count} of ${countText(share.upload_file_limit, "file")} uploaded`,
    ].filter(Boolean).join(", ");
}

function shareRow(share, item, { isOwnDrive, onchanged, editLink }) {
    const { permissions, names } = rolesOf(item);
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
    const personChanges = [
        ...permissions.map((permission) => ({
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
        {
            title: share.permission === "none" ? "Inherit from parent folder" : "Remove access",
            icon: "close",
            isDanger: share.permission !== "none",
            run: () => change("DELETE"),
        },
    ];
    const linkChanges = [
        { title: "Link settings", icon: "settings", run: () => editLink(share) },
        isOwnDrive && hasRoute("GET shares/{}/log") &&
        {
            title: "Download history",
            icon: "clock",
            run: () => openAuditLog("Download history", `shares/${share.share_id}/log`),
        },
        {
            title: share.is_disabled ? "Enable link" : "Disable link",
            icon: "pause",
            run: () => change("PATCH", { is_disabled: !share.is_disabled }),
        },
        { title: "Delete link", icon: "close", isDanger: true, run: () => change("DELETE") },
    ];
    const changes = [
        Boolean(share.is_ended) &&
        { title: "Restore access", icon: "undo", run: () => change("PATCH", { adopt: true }) },
        ...isLink ? linkChanges : personChanges,
    ].filter((entry) => entry === null || entry);
    const name = isLink ? "Anyone with the link" : nameOfShare(share);
    const role = share.is_ended ? "Ended" : names[share.permission];
    return listRow(
        isLink ? h("span.avatar", {}, icon("link")) : avatar(share.name),
        name,
        shareNotes(share, isInherited),
        isInherited && isLink ? h("span.hint", {}, role) : h(
            "button.command",
            {
                type: "button",
                "aria-haspopup": "menu",
                "aria-label": `${name}: ${role}. Change access`,
                onclick: (event) =>
                    openMenu(isInherited ? exceptions : changes, event.currentTarget),
            },
            role,
            icon("down"),
        ),
        // An inherited link opens the whole parent folder, so it isn't offered here.
        share.share_link && !isInherited &&
            iconButton("copy", "Copy the public link", () => copyAddress(item, share)),
    );
}
