// The share dialog: who has access to an item, and its public links. It is loaded on demand.
import { openAuditLog } from "../base/lazy-dialogs.js";
import { accessText, effectiveShares, nameOfShare, recipientOfShare, roleNames } from "./access.js";
import { h, icon, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { copyAddress, copyLink, isWorkingLink } from "./share-commands.js";
import { linkForm } from "./link-form.js";
import { api } from "../api/client.js";
import { state } from "../base/state.js";
import { errorMessage } from "../api/request.js";
import { confirmAction, form, openDialog } from "../base/dialogs.js";
import { avatar, PeoplePicker } from "../base/people-picker.js";
import { sizeText, timeText } from "../base/format.js";
import { showError } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { openMenu } from "../base/menus.js";
import { plural, t } from "../base/messages.js";

const assignablePermissions = ["write", "comment", "read"];
const expiryOptions = {
    [t("Remove expiry date")]: 0,
    [t("Expire in 1 day")]: 1,
    [t("Expire in 7 days")]: 7,
    [t("Expire in 30 days")]: 30,
};

// The shares of a team drive's root are its members, and its owners are called managers.
function rolesOf(item) {
    return item.is_team
        ? {
            permissions: [...assignablePermissions, "owner"],
            names: { ...roleNames, owner: t("Manager") },
        }
        : { permissions: assignablePermissions, names: roleNames };
}

// Only managers choose a team's members. The others can only leave.
function mayChoose(item) {
    const team = item.is_team && state.teams.find((team) => team.root_folder_id === item.file_id);
    return !team || team.permission === "owner";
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
        t("New public link"),
    );
    const footer = h(
        "div.link-part",
        {},
        newLink,
        h(
            "button.primary",
            { type: "button", onclick: () => copyLink(item) },
            icon("link"),
            t("Copy link"),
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
    const title = item.is_team
        ? t("Members of “{name}”", { name: item.name })
        : t("Share “{name}”", { name: item.name });
    return openDialog(title, [
        mayChoose(item) && peopleForm(item, show),
        summary,
        h("h3", {}, t("People with access")),
        people,
        h("h3", {}, t("Links")),
        links,
        editor,
        footer,
    ], "sharing");
}

function peopleForm(item, onshared) {
    const { permissions, names } = rolesOf(item);
    const picker = new PeoplePicker(t("Add people or groups"));
    const role = h(
        "select",
        { name: "permission", "aria-label": t("Role") },
        permissions.map((value) => h("option", { value }, names[value])),
    );
    const element = form([picker.element, role], t("Share"), async ({ permission }) => {
        const recipients = await picker.recipients();
        if (recipients.length === 0) throw { message: t("Enter a name.") };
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
        isUser ? t("{name} (you)", { name }) : name,
        null,
        h("span.hint", {}, t("Owner")),
    );
}

function privateRow(item, isPublic) {
    return listRow(
        h("span.avatar", {}, icon("lock")),
        isPublic ? t("Private link") : t("Restricted"),
        t("Only people with access can open it"),
        iconButton("copy", t("Copy the private link"), () => copyAddress(item)),
    );
}

function shareNotes(share, isInherited) {
    return [
        share.is_ended &&
        t("ended, because {name} can no longer share it", { name: share.granted_by }),
        isInherited && t("inherited from “{name}”", { name: share.resource_name }),
        share.expires_at && t("expires {time}", { time: timeText(share.expires_at) }),
        share.has_password && t("password protected"),
        share.blocked_by && t("blocked by the policy {name}", { name: share.blocked_by }),
        share.is_disabled && t("disabled"),
        share.download_limit &&
        t("{done} of {total} downloads", {
            done: share.download_count,
            total: share.download_limit,
        }),
        share.upload_limit &&
        t("{used} of {total} uploaded", {
            used: sizeText(share.uploaded_bytes),
            total: sizeText(share.upload_limit),
        }),
        share.upload_file_limit &&
        plural(
            share.upload_file_limit,
            "{done} of {count} file uploaded",
            "{done} of {count} files uploaded",
            { done: share.upload_count },
        ),
    ].filter(Boolean).join(", ");
}

function leave(item, share) {
    confirmAction(
        t("Remove your own access to “{name}”?", { name: item.name }),
        t("You can't undo this yourself."),
        t("Remove access"),
        async () => {
            await api("DELETE", `shares/${share.share_id}`);
            location.assign("/drive");
        },
    );
}

function shareRow(share, item, { isOwnDrive, onchanged, editLink }) {
    const { permissions, names } = rolesOf(item);
    const isInherited = share.resource_id !== item.file_id;
    const isLink = share.kind === "link";
    const change = async (method, body, path = `shares/${share.share_id}`) => {
        try {
            await api(method, path, body);
        } catch (error) {
            showError(t("Couldn't save the change."), error);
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
                title,
                run: () => change("PATCH", { expiry: expiryAfter(days) }),
            }
        ),
        null,
        {
            title: share.permission === "none"
                ? t("Inherit from parent folder")
                : t("Remove access"),
            icon: "close",
            isDanger: share.permission !== "none",
            run: () => share.user_id === state.user.user_id ? leave(item, share) : change("DELETE"),
        },
    ];
    const linkChanges = [
        { title: t("Link settings"), icon: "settings", run: () => editLink(share) },
        isOwnDrive && hasRoute("GET shares/{}/log") &&
        {
            title: t("Download history"),
            icon: "clock",
            run: () => openAuditLog(t("Download history"), `shares/${share.share_id}/log`),
        },
        {
            title: share.is_disabled ? t("Enable link") : t("Disable link"),
            icon: "pause",
            run: () => change("PATCH", { is_disabled: !share.is_disabled }),
        },
        { title: t("Delete link"), icon: "close", isDanger: true, run: () => change("DELETE") },
    ];
    const changes = [
        Boolean(share.is_ended) &&
        { title: t("Restore access"), icon: "undo", run: () => change("PATCH", { adopt: true }) },
        ...isLink ? linkChanges : personChanges.slice(mayChoose(item) ? 0 : -1),
    ].filter((entry) => entry === null || entry);
    const showOrigin = ({ target }) => {
        target.closest("dialog").close();
        openSharing({ file_id: share.resource_id, name: share.resource_name, type: "folder" });
    };
    const name = isLink ? t("Anyone with the link") : nameOfShare(share);
    const role = share.is_ended ? t("Ended") : names[share.permission];
    return listRow(
        isLink ? h("span.avatar", {}, icon("link")) : avatar(share.name),
        name,
        shareNotes(share, isInherited),
        !isLink && !mayChoose(item) && share.user_id !== state.user.user_id
            ? h("span.hint", {}, role)
            : isInherited && isLink
            ? h("button.command", { type: "button", onclick: showOrigin }, role, icon("right"))
            : h(
                "button.command",
                {
                    type: "button",
                    "aria-haspopup": "menu",
                    "aria-label": t("{name}: {role}. Change access", { name, role }),
                    onclick: (event) =>
                        openMenu(isInherited ? exceptions : changes, event.currentTarget),
                },
                role,
                icon("down"),
            ),
        // An inherited link opens the whole parent folder, so it isn't offered here.
        share.share_link && !isInherited &&
            iconButton("copy", t("Copy the public link"), () => copyAddress(item, share)),
    );
}
