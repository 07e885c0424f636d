// The dialog in which a team's managers tighten the cluster's policies.
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";

const day = 86_400;
// Each switch has a label, and the value that restricts.
const switches = {
    "sharing.members-only": ["Only members have access", true],
    "links.allowed": ["Forbid public links", false],
    "links.need-password": ["Require a password for links", true],
};
const times = {
    "links.max-age": "Days until a link expires",
    "trash.time": "Days that the trash keeps items",
    "versions.time": "Days that old versions are kept",
};

function daysText(seconds) {
    return seconds === null ? "" : String(Number((seconds / day).toPrecision(5)));
}

function fields({ cluster, team, effective }) {
    return [
        h("p.hint", {}, "Policies also apply to existing shares, links, trash and versions."),
        ...Object.entries(switches).map(([name, [label]]) => {
            const [checked, disabled] = [effective[name] !== null, cluster[name] !== null];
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
                value: daysText(team[name]),
                placeholder: daysText(cluster[name]) || "No limit",
            })
        ),
    ];
}

// Returns only the settings that the user has changed.
function changesOf(values, { cluster, team }) {
    const changes = {};
    for (const [name, [, restricting]] of Object.entries(switches)) {
        const value = name in values ? restricting : null;
        if (cluster[name] === null && value !== team[name]) changes[name] = value;
    }
    for (const name of Object.keys(times)) {
        const text = values[name].trim();
        if (text === daysText(team[name])) continue;
        if (text && !(text > 0 && text <= 36_500)) throw { message: "Enter a number of days." };
        changes[name] = text ? Math.ceil(text * day) : null;
    }
    return changes;
}

export async function openPolicies({ name, root_folder_id: root }, { api, showError }) {
    let policies;
    try {
        policies = await api("GET", `policies?resource_id=${root}`);
    } catch (error) {
        return showError("Couldn't load the policies.", error);
    }
    openDialog(
        `Policies of “${name}”`,
        (close) =>
            form(fields(policies), "Save", async (values) => {
                const changes = changesOf(values, policies);
                const save = async () => {
                    await api("PATCH", `teams/${name}/policies`, changes);
                    close();
                };
                const isShorter = (key) => changes[key] && changes[key] < policies.effective[key];
                if (Object.keys(changes).length === 0) close();
                else if (!["trash.time", "versions.time"].some(isShorter)) await save();
                else {
                    const text =
                        "Trashed items or versions that exceed the new time are deleted now.";
                    confirmAction("Shorten the retention?", text, "Shorten", save);
                }
            }),
    );
}
