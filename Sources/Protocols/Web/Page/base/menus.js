// Popup menus, operated by mouse or by arrows, letters and Escape. On narrow screens they are
// bottom sheets.
import { h, icon } from "./dom.js";

// `entries` are { title, icon, keys, run, isChecked, isDanger }, or null for a separator. `at` is
// an element or a mouse event.
export function openMenu(entries, at) {
    const origin = document.activeElement;
    const items = [];
    const close = () => menu.hidePopover();
    const menu = h(
        "div.menu",
        { role: "menu", popover: "auto", tabindex: "-1" },
        entries.map((entry, index) => {
            if (!entry) {
                const isUseful = index > 0 && entries[index - 1] && entries[index + 1];
                return isUseful && h("div.menu-line", { role: "separator" });
            }
            const role = entry.isChecked === undefined ? "menuitem" : "menuitemradio";
            const item = h(
                `div.menu-item${entry.isDanger ? ".danger" : ""}`,
                {
                    role,
                    tabindex: "-1",
                    "aria-checked": entry.isChecked ?? null,
                    onclick: () => {
                        close();
                        entry.run();
                    },
                },
                entry.icon ? icon(entry.icon) : h("span.icon"),
                h("span.menu-title", {}, entry.title),
                entry.isChecked && icon("check"),
                entry.keys && h("kbd", { "aria-hidden": "true" }, entry.keys),
            );
            items.push(item);
            return item;
        }),
    );
    menu.addEventListener("keydown", (event) => {
        event.stopPropagation();
        moveInMenu(items, event, close);
    });
    menu.addEventListener("pointermove", (event) => event.target.closest(".menu-item")?.focus());
    menu.addEventListener("contextmenu", (event) => event.preventDefault());
    menu.addEventListener("toggle", (event) => {
        if (event.newState !== "closed") return;
        if (menu.contains(document.activeElement) || document.activeElement === document.body) {
            origin?.focus();
        }
        menu.remove();
    });
    // A menu outside an open modal dialog would be inert.
    (origin.closest("dialog") ?? document.querySelector("main")).append(menu);
    const first = items.find((item) => item.ariaChecked === "true") ?? items[0];
    const show = () => {
        if (!menu.isConnected) return;
        menu.togglePopover(true);
        positionMenu(menu, at);
        first?.focus({ preventScroll: true });
    };
    show();
    if (at.type !== "contextmenu") return;
    // Firefox takes the release of the button that opened the menu for a click outside it.
    addEventListener("pointerup", show, { once: true });
    addEventListener("pointerdown", () => removeEventListener("pointerup", show), { once: true });
}

function moveInMenu(items, event, close) {
    const { key } = event;
    const current = items.indexOf(document.activeElement);
    const letters = key.length === 1 && key !== " ";
    let next = null;
    if (key === "ArrowDown") next = (current + 1) % items.length;
    else if (key === "ArrowUp") next = (current + items.length - 1) % items.length;
    else if (key === "Home") next = 0;
    else if (key === "End") next = items.length - 1;
    else if (key === "Tab") close();
    else if (key === "Enter" || key === " ") items[current]?.click();
    else if (letters) {
        const order = items.map((_, index) => (current + 1 + index) % items.length);
        next = order.find((index) =>
            items[index].textContent.toLowerCase().startsWith(key.toLowerCase())
        );
    } else return;
    event.preventDefault();
    if (next !== null) items[next]?.focus();
}

// Positions the menu at the pointer or below the element, inside the viewport.
function positionMenu(menu, at) {
    const isElement = at instanceof Element;
    const box = isElement
        ? at.getBoundingClientRect()
        : { left: at.clientX, bottom: at.clientY, top: at.clientY, right: at.clientX };
    const { offsetWidth: width, offsetHeight: height } = menu;
    const left = Math.max(8, Math.min(box.left, innerWidth - width - 8));
    const isBelow = box.bottom + height + 12 <= innerHeight;
    const top = isBelow
        ? box.bottom + (isElement ? 4 : 0)
        : Math.max(8, Math.min(box.top, innerHeight - 8) - height);
    menu.style.left = `${left}px`;
    menu.style.top = `${top}px`;
}
