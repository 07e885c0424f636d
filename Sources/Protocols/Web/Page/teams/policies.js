// The dialog in which administrators set the cluster's policies, and managers tighten a team's.
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

const day = 86_400;
// Each switch has a label, and the value that restricts.
const switches = {
    "sharing.members-only": ["Only team members have access", true],
    "links.allowed": ["Forbid public links", false],
    "links.need-password": ["Require a password for links", true],
};
const times = {
    "links.max-age": "Days until a link expires",
    "trash.time": "Days that the trash keeps items",
    "versions.time": "Days that old versions are kept",
};
const retention = ["trash.time", "versions.time"];

const isSet = (value) => value !== null && value !== undefined;

function daysText(seconds) {
    return seconds ? String(Number((seconds / day).toPrecision(5))) : "";
}

function fields({ cluster, own, effective }) {
    return [
        h("p.hint", {}, "Policies also apply to existing shares, links, trash and versions."),
        ...Object.entries(switches).map(([name, [label]]) => {
            const [checked, disabled] = [effective[name] !== null, isSet(cluster[name])];
            return h(
                "label.check",
                {},
                h("input", { type: "checkbox", name, checked, disabled }),
                disabled ? `${label} (set by an administrator)` : label,
            );
        }),
        ...Object.entries(times).map(([name, label]) =>
            field(cluster[name] ? `${label} (at most ${daysText(cluster[name])})` : label, {
                name,
                inputmode: "decimal",
                value: daysText(own[name]),
                placeholder: daysText(cluster[name]) ||
                    (retention.includes(name) ? "" : "No limit"),
            })
        ),
    ];
}

// Returns only the settings that the user has changed.
function changesOf(values, { cluster, own }) {
    const changes = {};
    for (const [name, [, restricting]] of Object.entries(switches)) {
        const value = name in values ? restricting : null;
        if (!isSet(cluster[name]) && value !== own[name]) changes[name] = value;
    }
    for (const name of Object.keys(times)) {
        const text = values[name].trim();
        if (text === daysText(own[name])) continue;
        const needsNumber = text || retention.includes(name) && !cluster[name];
        if (needsNumber && !(text > 0 && text <= 36_500)) {
            throw { message: "Enter a number of days." };
        }
        changes[name] = text ? Math.ceil(text * day) : null;
    }
    return changes;
}

// Edits `policies.own`, within the limits of `policies.cluster`.
export function editPolicies(title, policies, send) {
    openDialog(title, (close) =>
        form(fields(policies), "Save", async (values) => {
            const changes = changesOf(values, policies);
            const save = async () => {
                await send(changes);
                close();
            };
            const isShorter = (key) => changes[key] && changes[key] < policies.effective[key];
            if (Object.keys(changes).length === 0) close();
            else if (!retention.some(isShorter)) await save();
            else {
                const text = "Trashed items or versions that exceed the new time are deleted now.";
                confirmAction("Shorten the retention?", text, "Shorten", save);
            }
        }));
}

export async function openPolicies({ name, root_folder_id: root }) {
    let policies;
    try {
        policies = await api("GET", `policies?resource_id=${root}`);
    } catch (error) {
        return showError("Couldn't load the policies.", error);
    }
    editPolicies(
        `Policies of “${name}”`,
        { ...policies, own: policies.team },
        (changes) => api("PATCH", `teams/${name}/policies`, changes),
    );
}
