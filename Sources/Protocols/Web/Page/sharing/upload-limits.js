// The upload limits of a public link: their fields in the link dialog, and their notes in the list.
import { field } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { countText, sizeText } from "../base/format.js";

export function uploadLimitFields() {
    return h(
        "details",
        { hidden: true },
        h("summary", {}, "Upload limits"),
        field("Total size in GB (optional)", {
            name: "gigabytes",
            type: "number",
            min: 0.001,
            step: "any",
        }),
        field("Number of files (optional)", { name: "fileCount", type: "number", min: 1 }),
        h(
            "p.hint",
            {},
            "By default, a link accepts 10,000 files and half your storage, up to 10 GB.",
        ),
    );
}

// Only a link that accepts uploads has upload limits. Call this when the form's role has changed.
export function showUploadLimits({ form, value: permission }) {
    const section = form.querySelector("details");
    if (!section) return;
    section.hidden = !["write", "upload"].includes(permission);
    for (const input of section.querySelectorAll("input")) input.disabled = section.hidden;
}

// Converts the link dialog's upload limit fields to the API's values.
export function uploadLimits({ gigabytes, fileCount }) {
    return {
        ...(gigabytes && { upload_limit: Math.round(Number(gigabytes) * 1e9) }),
        ...(fileCount && { upload_file_limit: Number(fileCount) }),
    };
}

export function uploadNotes(share) {
    return [
        share.upload_limit &&
        `${sizeText(share.uploaded_bytes)} of ${sizeText(share.upload_limit)} uploaded`,
        share.upload_file_limit &&
        `${share.upload_count} of ${countText(share.upload_file_limit, "file")} uploaded`,
    ];
}
