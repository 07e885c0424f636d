// The state of the scheduled backups, and the form that sets them up.
import { api } from "../api/client.js";
import { errorMessage } from "../api/request.js";
import { confirmAction, field, form, openDialog } from "../base/dialogs.js";
import { h, outlinedButton, replaceKeepingFocus } from "../base/dom.js";
import { t } from "../base/messages.js";
import { card } from "./cluster-status.js";
import { backupHealth, backupSchedules } from "./health.js";

export function backupsSection() {
    const element = h("section", {});
    const stop = () =>
        confirmAction(
            t("Turn off backups?"),
            t("The backups that were made stay where they are."),
            t("Turn off"),
            () => api("DELETE", "admin/backups").then(refresh),
        );
    const render = (status) => {
        const isOn = status.backups?.state !== "off";
        return [
            h("h2", {}, t("Backups")),
            h("p.hint", {}, t("Changes are backed up every minute, and verified every day.")),
            h(
                "div.cards",
                {},
                backupSchedules(status).map((one) =>
                    card(
                        one.region ? t("Status in {region}", { region: one.region }) : t("Status"),
                        backupHealth(one),
                    )
                ),
            ),
            h(
                "p.button-row",
                {},
                outlinedButton(t("Back up to a folder"), () => setUp(folderFields(), refresh)),
                outlinedButton(t("Back up to S3"), () => setUp(bucketFields(), refresh)),
                isOn && outlinedButton(t("Turn off"), stop),
            ),
        ];
    };
    const refresh = async () => {
        const parts = await api("GET", "admin/status")
            .then(render, (error) => [h("p", {}, errorMessage(error))]);
        replaceKeepingFocus(element, parts);
    };
    return { element, refresh };
}

const plain = { autocapitalize: "none", spellcheck: "false" };

function folderFields() {
    return [
        field(t("Folder on this server"), {
            name: "location",
            placeholder: "/mnt/backups",
            ...plain,
        }),
        h("p.hint", {}, t("Choose another disk than the one with Cairn's data.")),
    ];
}

function bucketFields() {
    return [
        field(t("Bucket"), { name: "location", placeholder: "s3://backups/cairn", ...plain }),
        field(t("Endpoint"), { name: "endpoint", placeholder: "https://s3.example.org", ...plain }),
        field(t("Region (optional)"), { name: "region", ...plain }),
        field(t("Access key"), { name: "access_key", ...plain }),
        field(t("Secret key"), {
            name: "secret_key",
            type: "password",
            autocomplete: "new-password",
        }),
    ];
}

// Nobody can restore without the key, so it has to be saved before it is used.
function setUp(fields, onchanged) {
    const keyField = field(t("Encryption key"), { name: "key", ...plain });
    const createKey = async () => {
        const { key } = await api("POST", "admin/backups/key");
        keyField.querySelector("input").value = key;
        const href = URL.createObjectURL(new Blob([`${key}\n`]));
        h("a", { href, download: "cairn-backup.key" }).click();
    };
    const problem = h("p.field-error", { role: "alert" });
    const keyParts = [
        keyField,
        h(
            "p.hint",
            {},
            t("A restore needs this key, so keep it away from this server. Enter the same key to continue earlier backups."),
        ),
        h("button.command.outlined", {
            type: "button",
            onclick: () => createKey().catch((error) => problem.textContent = errorMessage(error)),
        }, t("Create and download a key")),
        problem,
        h("label.check", {}, h("input", { type: "checkbox", name: "plain" }), t("Don't encrypt")),
    ];
    openDialog(
        t("Set up backups"),
        (close) =>
            form([fields, keyParts], t("Test and turn on"), async (values) => {
                const filled = Object.entries(values).filter(([, text]) => text.trim());
                if (Boolean(values.key.trim()) === Boolean(values.plain)) {
                    throw { message: t("Either enter a key, or choose “Don't encrypt”.") };
                }
                await api("PUT", "admin/backups", {
                    ...Object.fromEntries(filled.map(([name, text]) => [name, text.trim()])),
                    plain: Boolean(values.plain),
                });
                close();
                onchanged();
            }),
    );
}
