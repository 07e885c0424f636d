// The registry of commands, shared by keyboard shortcuts, menus and buttons.
import { state } from "./state.js";
import { h, icon } from "./dom.js";
import { t } from "./messages.js";

const allCommands = new Map();
const commandsByShortcut = new Map();
const isMac = /Mac|iPhone|iPad/.test(navigator.platform);

// `definitions` maps names to { title, icon, keys: ["Ctrl+A"], isEnabled(items), run(items) }.
// `title` may be a function of the items. Ctrl stands for ⌘ on a Mac. With `isEvent`, a browser
// event such as "paste" runs the command instead of the shortcut.
export function defineCommands(definitions) {
    for (const [name, command] of Object.entries(definitions)) {
        allCommands.set(name, command);
        for (const keys of command.isEvent ? [] : command.keys ?? []) {
            commandsByShortcut.set(keys, [...(commandsByShortcut.get(keys) ?? []), name]);
        }
    }
}

function selectedItems() {
    return state.selection?.list ?? [];
}

export function isEnabled(name) {
    return isEnabledFor(name, selectedItems());
}

function isEnabledFor(name, items) {
    const command = allCommands.get(name);
    return Boolean(command) && (command.isEnabled?.(items) ?? true);
}

export function run(name) {
    if (isEnabled(name)) allCommands.get(name).run(selectedItems());
}

// Returns a button that runs a command on one item, selected or not, or null if it doesn't apply.
export function itemButton(name, item, selector = "button.command") {
    if (!isEnabledFor(name, [item])) return null;
    const command = allCommands.get(name);
    const onclick = () => command.run([item]);
    return h(
        selector,
        { type: "button", onclick },
        icon(command.icon),
        h("span", {}, command.title),
    );
}

export function titleOf(name) {
    const { title } = allCommands.get(name);
    return typeof title === "function" ? title(selectedItems()) : title;
}

// Returns menu entries for the named commands that are enabled. A null name is a separator.
// The commands apply to the selection, or else to `items`.
export function menuEntries(names, items = null) {
    const targets = () => items ?? selectedItems();
    const entries = [];
    for (const name of names) {
        if (name === null) {
            if (entries.length > 0 && entries.at(-1) !== null) entries.push(null);
        } else if (isEnabledFor(name, targets())) {
            const command = allCommands.get(name);
            entries.push({
                title: titleOf(name),
                icon: command.icon,
                isDanger: command.isDanger,
                keys: command.keys && shortcutText(command.keys[0]),
                run: () => isEnabledFor(name, targets()) && command.run(targets()),
            });
        }
    }
    if (entries.at(-1) === null) entries.pop();
    return entries;
}

// Returns a shortcut such as "Ctrl+Shift+N". With Alt it uses the physical key, because Alt types
// other characters on some systems.
function shortcutOf(event) {
    const parts = [];
    if (event.ctrlKey || event.metaKey) parts.push("Ctrl");
    if (event.altKey) parts.push("Alt");
    const { key } = event;
    if (event.shiftKey && (key.length > 1 || /[a-z]/i.test(key))) parts.push("Shift");
    parts.push(
        event.altKey ? event.code.replace(/^Key/, "") : key.length === 1 ? key.toUpperCase() : key,
    );
    return parts.join("+");
}

const keyNames = {
    ArrowUp: "↑",
    ArrowDown: "↓",
    ArrowLeft: "←",
    ArrowRight: "→",
    Delete: t("Del"),
    Escape: t("Esc"),
    Enter: t("Enter"),
    Backspace: t("Backspace"),
    Ctrl: isMac ? "⌘" : t("Ctrl"),
    Alt: isMac ? "⌥" : "Alt",
    Shift: isMac ? "⇧" : t("Shift"),
};

export function shortcutText(keys) {
    return keys.split("+").map((part) => keyNames[part] ?? part).join(isMac ? "" : "+");
}

// Returns [{ title, keys }] for the "Keyboard shortcuts" dialog.
export function listShortcuts() {
    return [...allCommands.values()].filter((command) => command.keys)
        .map((command) => ({
            title: command.shortcutTitle ?? command.title,
            keys: command.keys.map(shortcutText),
        }));
}

export function listenForShortcuts() {
    document.addEventListener("keydown", (event) => {
        const isTyping = event.target.closest?.("input, textarea, select, [contenteditable]");
        if (isTyping || event.defaultPrevented || document.querySelector("dialog[open]")) return;
        const onButton = event.target.closest?.("button, a");
        if (onButton && ["Enter", " "].includes(event.key)) return;
        if (shortcutOf(event) === "Ctrl+C" && String(getSelection())) return; // copy the selected text instead
        const name = commandsByShortcut.get(shortcutOf(event))?.find(isEnabled);
        if (!name) return;
        event.preventDefault();
        run(name);
    });
}
