// The tags in a file's details, and those that similar files suggest.
import { h, icon, replaceKeepingFocus } from "../base/dom.js";
import { t } from "../base/messages.js";
import { announce, showError } from "../base/toasts.js";
import { hasRoute } from "../api/routes.js";
import { api } from "../api/client.js";

export function tagsSection(item) {
    const section = h("section.tags", { "aria-label": t("Tags") });
    const path = `files/${item.file_id}`;
    const isEditable = item.permissions.includes("write");
    let tags = item.tags ?? [];
    let suggested = [];
    let saving = Promise.resolve();

    async function save(tag, isAdded) {
        try {
            // A request replaces all tags, and another user may have changed them.
            const others = ((await api("GET", path)).tags ?? []).filter((other) => other !== tag);
            const saved = await api("PATCH", path, { tags: isAdded ? [...others, tag] : others });
            tags = saved.tags ?? [];
            announce(isAdded ? t("Tag added.") : t("Tag removed."));
            show();
        } catch (error) {
            showError(t("Couldn't change the tags."), error);
        }
    }

    function button(tag, isAdded) {
        const attributes = {
            type: "button",
            "aria-label": isAdded ? t("Add tag {tag}", { tag }) : t("Remove tag {tag}", { tag }),
            onclick: () => (saving = saving.then(() => save(tag, isAdded))),
        };
        return isAdded
            ? h("button.tag.suggested", attributes, icon("plus"), tag)
            : h("button.tag", attributes, tag, icon("close"));
    }

    function show() {
        const offered = suggested.filter((tag) => !tags.includes(tag));
        section.hidden = tags.length + offered.length === 0;
        replaceKeepingFocus(section, [
            ...(tags.length > 0 ? [h("h3", {}, t("Tags"))] : []),
            ...tags.map((tag) => (isEditable ? button(tag, false) : h("span.tag", {}, tag))),
            ...(offered.length > 0 ? [h("h3", {}, t("Suggested tags"))] : []),
            ...offered.map((tag) => button(tag, true)),
        ]);
    }

    show();
    if (
        isEditable && item.text?.state === "searchable" && hasRoute("GET files/{}/suggested-tags")
    ) {
        // The details are complete without suggestions, so a failure isn't shown.
        api("GET", `${path}/suggested-tags`).then((answer) => {
            suggested = answer.tags;
            show();
        }, () => {});
    }
    return section;
}
