// The dialog in which administrators set the cluster's policies, and managers tighten a team's.
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { api } from "../api/client.js";
import { showError } from "../base/toasts.js";

const day = 86_400;
// Each switch has a label, and the value that restricts.
const switches = {
    "sharing.members-only": [t("Only team members have access"), true],
    "links.allowed": [t("Forbid public links"), false],
    "links.need-password": [t("Require a password for links"), true],
};
const times = {
    "links.max-age": t("Days until a link expires"),
    "trash.time": t("Days that the trash keeps items"),
    "versions.time": t("Days that old versions are kept"),
};
const retention = ["trash.time", "versions.time"];

const isSet = (value) => value !== null && value !== undefined;

function daysText(seconds) {
    return seconds ? String(Number((seconds / day).toPrecision(5))) : "";
}

function fields({ cluster, own, effective }) {
    return [
        h("p.hint", {}, t("Policies also apply to existing shares, links, trash and versions.")),
        ...Object.entries(switches).map(([name, [label]]) => {
            const [checked, disabled] = [effective[name] !== null, isSet(cluster[name])];
            return h(
                "label.check",
                {},
                h("input", { type: "checkbox", name, checked, disabled }),
                disabled ? t("{label} (set by an administrator)", { label }) : label,
            );
        }),
        ...Object.entries(times).map(([name, label]) =>
            field(
                cluster[name]
                    ? t("{label} (at most {days})", { label, days: daysText(cluster[name]) })
                    : label,
                {
                    name,
                    inputmode: "decimal",
                    value: daysText(own[name]),
                    placeholder: daysText(cluster[name]) ||
                        (retention.includes(name) ? "" : t("No limit")),
                },
            )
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
            throw { message: t("Enter a number of days.") };
        }
        changes[name] = text ? Math.ceil(text * day) : null;
    }
    return changes;
}

// Edits `policies.own`, within the limits of `policies.cluster`.
export function editPolicies(title, policies, send) {
    openDialog(title, (close) =>
        form(fields(policies), t("Save"), async (values) => {
            const changes = changesOf(values, policies);
            const save = async () => {
                await send(changes);
                close();
            };
            const isShorter = (key) => changes[key] && changes[key] < policies.effective[key];
            if (Object.keys(changes).length === 0) close();
            else if (!retention.some(isShorter)) await save();
            else {
                const text = t(
                    "Trashed items or versions that exceed the new time are deleted now.",
                );
                confirmAction(t("Shorten the retention?"), text, t("Shorten"), save);
            }
        }));
}

export async function openPolicies({ name, display_name: title, root_folder_id: root }) {
    let policies;
    try {
        policies = await api("GET", `policies?resource_id=${root}`);
    } catch (error) {
        return showError(t("Couldn't load the policies."), error);
    }
    editPolicies(
        t("Policies of “{title}”", { title }),
        { ...policies, own: policies.team },
        (changes) => api("PATCH", `teams/${name}/policies`, changes),
    );
}
