// The dialog that asks for a folder.
import { h, icon } from "../base/dom.js";
import { openDialog } from "../base/dialogs.js";
import { pathTo } from "../list/folder-cache.js";
import { problemText } from "../api/request.js";
import { ask } from "../api/client.js";

// `run` gets the id and the name of the folder that is marked, or else of the open one. `excluded` are ids that can't be entered.
export function chooseFolder(title, buttonTitle, start, excluded, run) {
    const crumbs = h("p.chooser-path", {});
    const list = h("div.chooser", { role: "listbox", "aria-label": "Folders", tabindex: "0" });
    const button = h("button.primary", {
        type: "button",
        onclick: () => {
            dialog.close();
            const chosen = folders[active];
            run(chosen?.file_id ?? folder, chosen?.name ?? name);
        },
    });
    let [folder, name, folders, active] = [start, "Files", [], -1];
    const dialog = openDialog(
        title,
        [crumbs, list, h("div.form-end", {}, button)],
        "chooser-dialog",
    );

    const activate = (place) => {
        active = Math.min(folders.length - 1, place);
        button.textContent = `${buttonTitle} “${folders[active]?.name ?? name}”`;
        [...list.children].forEach((option, index) => {
            option.ariaSelected = String(index === active);
            if (index === active) option.scrollIntoView({ block: "nearest" });
        });
        if (active >= 0) list.setAttribute("aria-activedescendant", `folder-${active}`);
        else list.removeAttribute("aria-activedescendant");
    };
    const open = async (id) => {
        folder = id;
        let path = [];
        try {
            // Folders come first in this order.
            const [answer, found] = await Promise.all([
                ask("GET", `folders/${id}/contents?sort=type&limit=1000`),
                pathTo(id),
            ]);
            if (folder !== id) return;
            path = found;
            folders = answer.items.filter((item) =>
                item.type === "folder" && !excluded.has(item.file_id)
            );
            list.replaceChildren(...folders.map((item, place) =>
                h(
                    "div.option",
                    {
                        role: "option",
                        id: `folder-${place}`,
                        onclick: () => open(item.file_id),
                    },
                    icon("folder"),
                    item.name,
                    icon("right"),
                )
            ));
            if (folders.length === 0) {
                list.append(
                    h(
                        "div.option.none",
                        { role: "option", "aria-disabled": true },
                        "No folders in here",
                    ),
                );
            }
        } catch (problem) {
            list.replaceChildren(
                h(
                    "div.option.none",
                    { role: "option", "aria-disabled": true },
                    problemText(problem),
                ),
            );
        }
        name = path.at(-1)?.name ?? "Files";
        const steps = [{ file_id: "root", name: "Files" }, ...path];
        crumbs.replaceChildren(...steps.flatMap((step, place) =>
            [
                place > 0 && icon("right"),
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
            crumbs.querySelector("button:nth-last-of-type(2)")?.click();
        } else return;
        event.preventDefault();
    });
    list.focus();
    open(start);
    return dialog;
}
