// The dialog for picking a folder.
import { h, icon } from "../base/dom.js";
import { openDialog, promptForText } from "../base/dialogs.js";
import { t } from "../base/messages.js";
import { insertItems, pathTo } from "../list/folder-cache.js";
import { errorMessage } from "../api/request.js";
import { api } from "../api/client.js";
import { state } from "../base/state.js";
import { refreshTeams } from "../navigation/sidebar.js";

// This entry lists the folders that others share with the user. It can't be picked itself.
const shared = { file_id: "shared", name: t("Shared with me"), type: "folder" };

// Returns the items in a folder, and the path to it.
async function contentsOf(id) {
    if (id === shared.file_id) {
        const { items } = await api("GET", "shared-with-me?limit=1000");
        return [items.filter((item) => !item.is_team), [shared]];
    }
    // Sorting by type lists folders first.
    const [response, path] = await Promise.all([
        api("GET", `folders/${id}/contents?sort=type&limit=1000`),
        pathTo(id),
    ]);
    if (path.length > 0 || state.access) return [response.items, path];
    await refreshTeams();
    const teams = state.teams.filter(({ permission }) => ["write", "owner"].includes(permission))
        .map(({ display_name: name, root_folder_id }) => ({
            file_id: root_folder_id,
            name,
            type: "folder",
            is_team: true,
        }));
    return [[...response.items, ...teams, shared], path];
}

// Calls `run` with the ID and name of the highlighted folder, or else of the open one. The IDs in
// `excluded` are not listed.
export function pickFolder(title, buttonTitle, start, excluded, run) {
    const breadcrumbs = h("p.picker-path", {});
    const list = h("div.picker", { role: "listbox", "aria-label": t("Folders"), tabindex: "0" });
    const button = h("button.primary", {
        type: "button",
        onclick: () => {
            dialog.close();
            const chosen = folders[active];
            run(chosen?.file_id ?? folder, chosen?.name ?? name);
        },
    });
    const createButton = h("button.command", {
        type: "button",
        onclick: () =>
            promptForText(t("New folder"), t("Name"), "", t("Create"), async (name) => {
                const created = await api("POST", "folders", { name, parent_folder_id: folder });
                insertItems([created]);
                open(created.file_id);
            }),
    }, t("New folder"));
    let [folder, name, folders, active] = [start, t("Files"), [], -1];
    const dialog = openDialog(
        title,
        [breadcrumbs, list, h("div.form-end", {}, createButton, button)],
        "picker-dialog",
    );

    const activate = (wanted) => {
        active = Math.min(folders.length - 1, wanted);
        button.textContent = buttonTitle(folders[active]?.name ?? name);
        button.disabled = (folders[active]?.file_id ?? folder) === shared.file_id;
        [...list.children].forEach((option, index) => {
            option.ariaSelected = String(index === active);
            if (index === active) option.scrollIntoView({ block: "nearest" });
        });
        if (active >= 0) list.setAttribute("aria-activedescendant", `folder-${active}`);
        else list.removeAttribute("aria-activedescendant");
    };
    const open = async (id) => {
        folder = id;
        createButton.disabled = id === shared.file_id;
        let path = [];
        try {
            const [items, found] = await contentsOf(id);
            if (folder !== id) return;
            path = found;
            folders = items.filter((item) => item.type === "folder" && !excluded.has(item.file_id));
            list.replaceChildren(...folders.map((item, index) =>
                h(
                    "div.option",
                    {
                        role: "option",
                        id: `folder-${index}`,
                        onclick: () => open(item.file_id),
                    },
                    icon(item === shared ? "people" : item.is_team ? "team" : "folder"),
                    item.name,
                    icon("right"),
                )
            ));
            if (folders.length === 0) {
                list.append(
                    h(
                        "div.option.none",
                        { role: "option", "aria-disabled": true },
                        t("No subfolders"),
                    ),
                );
            }
        } catch (error) {
            list.replaceChildren(
                h(
                    "div.option.none",
                    { role: "option", "aria-disabled": true },
                    errorMessage(error),
                ),
            );
        }
        name = path.at(-1)?.name ?? t("Files");
        const steps = [{ file_id: "root", name: t("Files") }, ...path];
        breadcrumbs.replaceChildren(...steps.flatMap((step, index) =>
            [
                index > 0 && icon("right"),
                h("button.quiet", { type: "button", onclick: () => open(step.file_id) }, step.name),
            ].filter(Boolean)
        ));
        activate(-1);
    };
    list.addEventListener("keydown", (event) => {
        const { key } = event;
        if (key === "ArrowDown") activate(active + 1);
        else if (key === "ArrowUp") activate(Math.max(-1, active - 1));
        else if (["Enter", "ArrowRight"].includes(key) && folders[active]) {
            open(folders[active].file_id);
        } else if (["Backspace", "ArrowLeft"].includes(key)) {
            breadcrumbs.querySelector("button:nth-last-of-type(2)")?.click();
        } else return;
        event.preventDefault();
    });
    list.focus();
    open(start);
    return dialog;
}
