// The section of the administration page that sets the policies of all drives.
import { errorMessage } from "../api/request.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";
import { editPolicies } from "../teams/policies.js";
import { api } from "../api/client.js";

async function edit() {
    const { cluster: own } = await api("GET", "policies?resource_id=root");
    const save = async (changes) => {
        // A request changes one setting. After a failure, `own` shows which ones were saved.
        for (const [name, value] of Object.entries(changes)) {
            await api("PATCH", "admin/policies", { [name]: value });
            own[name] = value;
        }
    };
    editPolicies(t("Policies of all drives"), { cluster: {}, own, effective: own }, save);
}

export function policiesSection() {
    const problem = h("p.field-error", { role: "alert" });
    const onclick = () => {
        problem.textContent = "";
        edit().catch((error) => problem.textContent = errorMessage(error));
    };
    const button = h("button.command.outlined", { type: "button", onclick }, t("Edit policies"));
    return h(
        "section",
        {},
        h("h2", {}, t("Policies")),
        h("p.hint", {}, t("Set limits for sharing and retention. Teams can tighten them.")),
        h("p.button-row", {}, button),
        problem,
    );
}
