// Describes who has access to an item. A share is { kind, name, permission, expires_at, … }, as the
// server lists it.
import { countText, timeText } from "../base/format.js";

export const permissionPhrases = {
    read: "can view",
    comment: "can comment",
    write: "can edit",
    owner: "can manage",
    upload: "can upload only",
    none: "has no access",
};
export const roleNames = {
    read: "Viewer",
    comment: "Commenter",
    write: "Editor",
    owner: "Owner",
    upload: "File request",
    none: "No access",
};
const permissionsByStrength = ["owner", "write", "comment", "read", "upload"];

// Joins names, as in "Anna, Bob and 2 others".
function namesText(names) {
    if (names.length <= 2) return names.join(" and ");
    if (names.length === 3) return `${names[0]}, ${names[1]} and ${names[2]}`;
    return `${names[0]}, ${names[1]} and ${countText(names.length - 2, "other")}`;
}

export function nameOfShare(share) {
    return share.kind === "group" ? `everyone in ${share.name}` : share.name;
}

// Returns a share's recipient in the format of `share_with`.
export function recipientOfShare({ kind, name, user_id }) {
    return `${kind}:${user_id ?? (kind === "domain" ? name.split(" ").at(-1) : name)}`;
}

// Returns an item's public links, and the effective share of each user or group. The server lists
// the share on the nearest ancestor first.
export function effectiveShares(items) {
    return items.filter((share) => {
        const sameRecipient = items.filter((other) =>
            recipientOfShare(other) === recipientOfShare(share)
        );
        const best = sameRecipient.find((other) => other.permission === other.effective_permission);
        return share.kind === "link" || share === (best ?? sameRecipient[0]);
    });
}

// Describes who has access, as in "Bob can edit, Carla and Dan can view; anyone with the link can
// view until 3 May."
export function accessText({ items }, currentUserName) {
    items = items.filter((share) => !share.is_ended);
    const people = effectiveShares(items).filter((share) => share.kind !== "link");
    const links = items.filter((share) => share.kind === "link" && !share.is_disabled);
    const parts = permissionsByStrength.map((permission) => {
        const names = people.filter((share) => share.permission === permission).map(nameOfShare);
        return names.length > 0 &&
            `${namesText(names.map((name) => (name === currentUserName ? "you" : name)))} ${
                permissionPhrases[permission]
            }`;
    }).filter(Boolean);
    const linkTexts = new Set(
        links.map((link) =>
            `anyone with the link ${permissionPhrases[link.permission]}` +
            `${link.has_password ? ", with a password" : ""}${
                link.expires_at ? `, until ${timeText(link.expires_at)}` : ""
            }`
        ),
    );
    const text = [parts.join(", "), ...linkTexts].filter(Boolean).join("; ");
    // Capitalize the sentence, unless it starts with a name.
    return text
        ? `${
            text.replace(
                /^(anyone|everyone|you)\b/,
                (word) => word[0].toUpperCase() + word.slice(1),
            )
        }.`
        : "Only you have access.";
}
