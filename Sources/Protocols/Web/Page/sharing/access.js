// Describes who has access to an item. A share is { kind, name, permission, expires_at, … }, as the
// server lists it.
import { timeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";

export const permissionPhrases = {
    read: (who) => t("{who} can view", { who }),
    comment: (who) => t("{who} can comment", { who }),
    write: (who) => t("{who} can edit", { who }),
    owner: (who) => t("{who} can manage", { who }),
    upload: (who) => t("{who} can upload only", { who }),
    none: (who) => t("{who} has no access", { who }),
};
export const roleNames = {
    read: t("Viewer"),
    comment: t("Commenter"),
    write: t("Editor"),
    owner: t("Owner"),
    upload: t("File request"),
    none: t("No access"),
};
const permissionsByStrength = ["owner", "write", "comment", "read", "upload"];

// Joins names, as in "Anna, Bob and 2 others".
function namesText(names) {
    const [first, second, third] = names;
    if (names.length === 1) return first;
    if (names.length === 2) return t("{first} and {second}", { first, second });
    if (names.length === 3) return t("{first}, {second} and {third}", { first, second, third });
    return plural(
        names.length - 2,
        "{first}, {second} and {count} other",
        "{first}, {second} and {count} others",
        { first, second },
    );
}

export function nameOfShare(share) {
    return share.kind === "group" ? t("everyone in {name}", { name: share.name }) : share.name;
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
            permissionPhrases[permission](
                namesText(names.map((name) => (name === currentUserName ? t("you") : name))),
            );
    }).filter(Boolean);
    const linkTexts = new Set(
        links.map((link) =>
            [
                permissionPhrases[link.permission](t("anyone with the link")),
                link.has_password && t("with a password"),
                link.expires_at && t("until {time}", { time: timeText(link.expires_at) }),
            ].filter(Boolean).join(", ")
        ),
    );
    const text = [parts.join(", "), ...linkTexts].filter(Boolean).join("; ");
    if (!text) return t("Only you have access.");
    // Capitalize the sentence, unless it starts with a name.
    const startsWithName = people.some(({ kind, name }) =>
        kind === "user" && (text.startsWith(`${name} `) || text.startsWith(`${name},`))
    );
    return `${startsWithName ? text : text[0].toUpperCase() + text.slice(1)}.`;
}
