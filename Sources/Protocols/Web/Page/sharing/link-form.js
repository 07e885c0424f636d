// The form that creates or changes a public link.
import { h } from "../base/dom.js";
import { roleNames } from "./access.js";
import { field, form } from "../base/dialogs.js";
import { api } from "../api/client.js";
import { copyAddress } from "./share-commands.js";
import { timeText } from "../base/format.js";
import { t } from "../base/messages.js";

// Returns the day in the format of a date field, in local time.
function dayOf(time) {
    const date = new Date(time);
    return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}

// `link` is null for a new one. `finish` is called when the form is saved or cancelled.
export function linkForm(item, link, finish) {
    const isFolder = item.type === "folder";
    // Guests can't comment, so only a link that has this role keeps it.
    const permissions = new Set([
        "read",
        link?.permission ?? "read",
        "write",
        isFolder && "upload",
    ]);
    permissions.delete(false);
    const role = h(
        "select",
        { name: "permission", onchange: () => showUploadLimits() },
        [...permissions].map((value) =>
            h("option", { value, selected: value === link?.permission }, roleNames[value])
        ),
    );
    const number = (label, name, value, more = {}) =>
        field(label, { name, type: "number", min: 1, value: value ?? "", ...more });
    const uploadLimits = h(
        "details",
        {},
        h("summary", {}, t("Upload limits")),
        number(t("Total size in GB (optional)"), "gigabytes", link?.upload_limit / 1e9 || null, {
            min: 0.001,
            step: "any",
        }),
        number(t("Number of files (optional)"), "fileCount", link?.upload_file_limit),
        h(
            "p.hint",
            {},
            t("By default, a link accepts 10,000 files and half your storage, up to 10 GB."),
        ),
    );
    const showUploadLimits = () => {
        uploadLimits.hidden = !isFolder || !["write", "upload"].includes(role.value);
    };
    showUploadLimits();
    const day = link?.expires_at ? dayOf(link.expires_at) : "";
    const fields = [
        h("label.field", {}, h("span", {}, t("Anyone with the link")), role),
        field(t("Expires (optional)"), {
            name: "day",
            type: "date",
            min: dayOf(Date.now()),
            value: day,
        }),
        field(link?.has_password ? t("New password (optional)") : t("Password (optional)"), {
            name: "password", // not masked, because the user has to pass it on
            autocapitalize: "none",
            spellcheck: "false",
        }),
        !isFolder && number(t("Download limit (optional)"), "limit", link?.download_limit),
        link?.has_password &&
        h(
            "label.check",
            {},
            h("input", { type: "checkbox", name: "isOpen" }),
            t("Remove the password"),
        ),
        uploadLimits,
    ];
    let latest = Infinity; // the last moment that the policies allow

    const save = async (values) => {
        const { day: dayField, password } = element.elements;
        if (password.required && !values.password) {
            throw { message: t("Enter a password. A policy requires one.") };
        }
        // An incomplete date or number has no value, which would mean "no limit".
        if ([...element.elements].some((input) => input.validity.badInput)) {
            throw { message: t("Complete the date and the numbers, or clear them.") };
        }
        if (values.day !== day && !dayField.validity.valid) {
            throw { message: dayField.validationMessage };
        }
        const end = Math.min(new Date(`${values.day}T23:59:59`).getTime(), latest);
        const settings = {
            permission: values.permission,
            ...(values.day !== day && { expiry: values.day ? new Date(end).toISOString() : null }),
            ...((values.password || values.isOpen) && { password: values.password || null }),
            ...(!isFolder && { download_limit: values.limit ? Number(values.limit) : null }),
            ...(!uploadLimits.hidden && {
                upload_limit: values.gigabytes ? Math.round(values.gigabytes * 1e9) : null,
                upload_file_limit: values.fileCount ? Number(values.fileCount) : null,
            }),
        };
        if (link) await api("PATCH", `shares/${link.share_id}`, settings);
        else {
            const created = api("POST", "shares/public", {
                resource_id: item.file_id,
                ...settings,
            });
            // If it fails, the form shows the error, and stays open.
            await Promise.all([created, copyAddress(item, created, () => {})]);
        }
        finish();
    };
    /** @type {any} */
    const element = form(fields, link ? t("Save") : t("Create and copy link"), save);
    const cancel = h("button.command", { type: "button", onclick: finish }, t("Cancel"));
    element.querySelector(".form-end").prepend(cancel);
    element.classList.add("link-form");

    // The server enforces the policies, so the form works without knowing them.
    api("GET", `policies?resource_id=${item.file_id}`).then(({ effective: policy }) => {
        if (policy["links.allowed"] === false || policy["sharing.members-only"]) {
            const text = t(
                "A policy forbids public links in this drive. Share with people instead.",
            );
            return element.replaceChildren(h("p", { role: "alert" }, text), cancel);
        }
        const { day: dayField, password } = element.elements;
        password.required = Boolean(policy["links.need-password"]) && !link?.has_password;
        if (password.required) password.previousSibling.textContent = t("Password (required)");
        if (!policy["links.max-age"]) return;
        latest = (link ? Date.parse(link.granted_at) : Date.now()) + policy["links.max-age"] * 1000;
        dayField.max = dayOf(latest);
        dayField.previousSibling.textContent = t("Expires ({time} at the latest)", {
            time: timeText(latest),
        });
    }, () => {});
    return element;
}
