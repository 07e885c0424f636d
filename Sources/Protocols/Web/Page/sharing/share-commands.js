// The commands for sharing and for copying links.
import { openSharing } from "../base/lazy-dialogs.js";
import { state } from "../base/state.js";
import { hasRoute } from "../api/routes.js";
import { isRoot } from "../list/folder-cache.js";
import { defineCommands } from "../base/commands.js";
import { api } from "../api/client.js";
import { showError, showToast } from "../base/toasts.js";
import { confirmAction, field, openDialog } from "../base/dialogs.js";
import { timeText } from "../base/format.js";
import { t } from "../base/messages.js";
import { permissionPhrases } from "./access.js";

export function setUpSharing() {
    const isEnabled = (items) =>
        items.length === 1 && state.place.kind !== "trash" && !state.guest &&
        hasRoute("GET shares") && !isRoot(items[0].file_id);
    defineCommands({
        share: {
            title: t("Share"),
            icon: "people",
            keys: ["Alt+A"],
            isEnabled,
            run: ([item]) => openSharing(item),
        },
        copyLink: {
            title: t("Copy link"),
            icon: "link",
            keys: ["Alt+L"],
            isEnabled,
            run: ([item]) => copyLink(item),
        },
        decline: {
            title: t("Remove"),
            icon: "close",
            isEnabled: (items) => isIncoming(items),
            run: decline,
        },
        block: {
            title: t("Block sender"),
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
            .finally(() => state.listing?.refresh());
    try {
        await set(true);
        const undo = () => set(false).catch((error) => showError(t("Couldn't undo that."), error));
        showToast(t("Removed from Shared with me."), { title: t("Undo"), run: undo });
    } catch (error) {
        showError(t("Couldn't remove the share."), error);
    }
}

function block({ shared_by, shared_by_user, shared_by_id }) {
    confirmAction(
        t("Block {name}?", {
            name: shared_by === shared_by_user ? shared_by : `${shared_by} (${shared_by_user})`,
        }),
        t("You won't see what they share with you, or their requests for access. You can unblock them in the settings."),
        t("Block"),
        async () => {
            await api("PUT", `me/blocked-users/${shared_by_id}`);
            state.listing.refresh();
        },
    );
}

// MARK: Links

// Returns whether a share is a public link that currently opens.
export function isWorkingLink(share) {
    return share.kind === "link" && !share.is_disabled && !share.blocked_by && !share.is_ended &&
        !(share.expires_at && new Date(share.expires_at) < new Date()) &&
        !(share.download_limit && share.download_count >= share.download_limit);
}

// Copies the item's view-only public link if it has one, and otherwise its own address. Copying never
// gives anyone access.
export function copyLink(item) {
    const find = async () => {
        const { items } = await api("GET", `shares?resource_id=${item.file_id}`);
        const links = items.filter((share) =>
            isWorkingLink(share) && share.resource_id === item.file_id && share.share_link &&
            share.permission === "read"
        );
        return links.find((link) => link.has_password) ?? links[0];
    };
    return copyAddress(item, find());
}

// Copies the address of a public link, or the item's own if `link` is or becomes empty. Browsers allow
// copying only shortly after a click, so the link can be a promise.
export async function copyAddress(item, link = null, onerror = showCopyError) {
    const path = item.type === "folder" ? `folder/${item.file_id}` : `shared?view=${item.file_id}`;
    const url = Promise.resolve(link)
        .then((share) => share?.share_link ?? `${location.origin}/drive/${path}`);
    const blob = url.then((text) => new Blob([text], { type: "text/plain" }));
    blob.catch(() => {}); // reported through `url`
    try {
        await navigator.clipboard.write([new ClipboardItem({ "text/plain": blob })]);
        showToast(`${t("Link copied.")} ${audienceText(await link)}`);
    } catch {
        await url.then(showAddress, onerror);
    }
}

const showCopyError = (error) => showError(t("Couldn't copy the link."), error);

// For browsers that refuse to copy.
function showAddress(value) {
    openDialog(t("Copy link"), [
        field(t("Link"), { value, readonly: true, onfocus: (event) => event.target.select() }),
    ]);
}

function audienceText(link) {
    if (!link) return t("Only people with access can open it.");
    const audience = link.has_password
        ? t("Anyone with the link and password")
        : t("Anyone with the link");
    const end = link.expires_at
        ? " " + t("It expires {time}.", { time: timeText(link.expires_at) })
        : "";
    return `${permissionPhrases[link.permission](audience)}.${end}`;
}

// Returns the "Request access" action, { title, run }, for an item that can't be opened, or null.
export function accessRequest(id, error) {
    if (!id || error.status !== 404 || state.guest) return null;
    const run = () =>
        api("POST", "access-requests", { resource_id: id }).then(
            () =>
                showToast(
                    t("Request sent. You'll be notified if the owner shares this item with you."),
                ),
            (failure) => showError(t("Couldn't send the request."), failure),
        );
    return { title: t("Request access"), run };
}
