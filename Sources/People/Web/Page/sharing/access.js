// Who can see a file, in words. A share is { kind, name, permission, expires_at, … } as the server lists them.
import { countText, timeText } from "../base/format.js";

export const permissionNames = {
    read: "can look",
    comment: "can comment",
    write: "can edit",
    owner: "can do everything",
    upload: "can add files, and see none",
    none: "has no access here",
};
const strength = ["owner", "write", "comment", "read", "upload"];

// "Anna, Bob and 2 others"
function namesText(names) {
    if (names.length <= 2) return names.join(" and ");
    if (names.length === 3) return `${names[0]}, ${names[1]} and ${names[2]}`;
    return `${names[0]}, ${names[1]} and ${countText(names.length - 2, "other")}`;
}

export function nameOfShare(share) {
    return share.kind === "group" ? `everybody in ${share.name}` : share.name;
}

// How `share_with` names the people of a share.
export function addressOfShare({ kind, name, user_id }) {
    return `${kind}:${user_id ?? (kind === "domain" ? name.split(" ").at(-1) : name)}`;
}

// All links, and for each person or group the share that counts here. The server lists the nearest first.
export function sharesInForce(items) {
    return items.filter((share) => {
        const rivals = items.filter((other) => addressOfShare(other) === addressOfShare(share));
        const best = rivals.find((other) => other.permission === other.permission_here);
        return share.kind === "link" || share === (best ?? rivals[0]);
    });
}

// "Bob can edit, Carla and Dan can look; anyone with the link can look until 3 May."
export function accessText({ items }, ownName) {
    const people = sharesInForce(items).filter((share) => share.kind !== "link");
    const links = items.filter((share) => share.kind === "link" && !share.is_disabled);
    const parts = strength.map((permission) => {
        const names = people.filter((share) => share.permission === permission).map(nameOfShare);
        return names.length > 0 &&
            `${namesText(names.map((name) => (name === ownName ? "you" : name)))} ${
                permissionNames[permission]
            }`;
    }).filter(Boolean);
    const linkTexts = new Set(
        links.map((link) =>
            `anyone with the link ${permissionNames[link.permission]}` +
            `${link.has_password ? ", with its password" : ""}${
                link.expires_at ? `, until ${timeText(link.expires_at)}` : ""
            }`
        ),
    );
    const text = [parts.join(", "), ...linkTexts].filter(Boolean).join("; ");
    // Names of people keep their first letter as it is.
    return text
        ? `${
            text.replace(
                /^(anyone|everybody|you)\b/,
                (word) => word[0].toUpperCase() + word.slice(1),
            )
        }.`
        : "Only you can see this.";
}
