// Every command of the page, for the keyboard, menus and buttons alike.
import { state } from "./state.js";

const allCommands = new Map();
const commandOfKeys = new Map();
const isMac = /Mac|iPhone|iPad/.test(navigator.platform);

// name → { title, icon, keys: ["Ctrl+A"], isPossible(items), run(items) }. `title` may be a function of the
// items. Keys with Ctrl are those with ⌘ on a Mac. With `isEvent`, the browser tells of the keys by an event of
// its own, which runs the command.
export function defineCommands(definitions) {
    for (const [name, command] of Object.entries(definitions)) {
        allCommands.set(name, command);
        for (const keys of command.isEvent ? [] : command.keys ?? []) {
            commandOfKeys.set(keys, [...(commandOfKeys.get(keys) ?? []), name]);
        }
    }
}

function selectedItems() {
    return state.selection?.list ?? [];
}

export function isPossible(name) {
    const command = allCommands.get(name);
    return Boolean(command) && (command.isPossible?.(selectedItems()) ?? true);
}

export function run(name) {
    if (isPossible(name)) allCommands.get(name).run(selectedItems());
}

export function titleOf(name) {
    const { title } = allCommands.get(name);
    return typeof title === "function" ? title(selectedItems()) : title;
}

// Of the commands with these names, those that are possible now, as entries of a menu.
export function menuEntries(names) {
    const entries = [];
    for (const name of names) {
        if (name === null) {
            if (entries.length > 0 && entries.at(-1) !== null) entries.push(null);
        } else if (isPossible(name)) {
            const command = allCommands.get(name);
            entries.push({
                title: titleOf(name),
                icon: command.icon,
                isDanger: command.isDanger,
                keys: command.keys && keysText(command.keys[0]),
                run: () => run(name),
            });
        }
    }
    if (entries.at(-1) === null) entries.pop();
    return entries;
}

// "Ctrl+Shift+N". With Alt, the letter is that of the key, because Alt types other signs on some systems.
function keysOf(event) {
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
    Delete: "Del",
    Escape: "Esc",
};

export function keysText(keys) {
    const parts = keys.split("+").map((part) => keyNames[part] ?? part);
    if (!isMac) return parts.join("+");
    return parts.map((part) => ({ Ctrl: "⌘", Alt: "⌥", Shift: "⇧" }[part] ?? part)).join("");
}

// For the page's list of keys: [{ title, keys }]
export function commandsWithKeys() {
    return [...allCommands.values()].filter((command) => command.keys)
        .map((command) => ({
            title: command.keysTitle ?? command.title,
            keys: command.keys.map(keysText),
        }));
}

export function listenToKeys() {
    document.addEventListener("keydown", (event) => {
        const isTyping = event.target.closest?.("input, textarea, select, [contenteditable]");
        if (isTyping || event.defaultPrevented || document.querySelector("dialog[open]")) return;
        const onButton = event.target.closest?.("button, a");
        if (onButton && ["Enter", " "].includes(event.key)) return;
        if (keysOf(event) === "Ctrl+C" && String(getSelection())) return; // text that somebody has marked
        const name = commandOfKeys.get(keysOf(event))?.find(isPossible);
        if (!name) return;
        event.preventDefault();
        run(name);
    });
}
