// Handles keyboard, mouse and touch input on the grid, which moves the cursor and selects items.
import { state } from "../base/state.js";

const typeAheadMilliseconds = 900;

// `run` runs a command by name. `openMenu` opens the context menu of an item or of the folder.
export function listenToGrid(grid, run, openMenu) {
    const { element } = grid;
    element.addEventListener("keydown", (event) => {
        if (event.target !== element) return;
        element.classList.add("by-keyboard");
        if (moveByKey(grid, event) || typeAhead(grid, event)) {
            event.preventDefault();
            event.stopPropagation();
        }
    });
    element.addEventListener("keyup", ({ key }) => {
        if (key === "Tab") element.classList.add("by-keyboard");
    });
    element.addEventListener("pointerdown", () => element.classList.remove("by-keyboard"));
    element.addEventListener("click", (event) => click(grid, event, run, openMenu));
    element.addEventListener("dblclick", (event) => {
        if (itemElement(event) && !event.target.closest("button, input, .select-box")) run("open");
    });
    element.addEventListener("contextmenu", (event) => {
        if (event.target.closest("input")) return;
        event.preventDefault();
        isOpenedByTap = false;
        const found = itemElement(event);
        const { selection, listing } = state;
        if (isMenuKey(event)) {
            if (selection.count === 0 && selection.cursor >= 0) selection.only(selection.cursor);
            return openMenu(event, selection.count > 0);
        }
        if (found) {
            const index = Number(found.dataset.index);
            if (!selection.has(listing.items[index])) selection.only(index);
        } else selection.clear();
        openMenu(event, Boolean(found));
    });
}

// The menu key's event targets the focused element, which is the whole grid.
export function isMenuKey(event) {
    return event.type === "contextmenu" && event.button !== 2 &&
        event.target.getAttribute("role") === "grid";
}

function itemElement(event) {
    return event.target.closest("[data-index]");
}

// A tap that opens an item also selects it, but doesn't start a selection.
let isOpenedByTap = false;

function click(grid, event, run, openMenu) {
    const { selection } = state;
    const found = itemElement(event);
    if (event.target.closest(".head, input")) return;
    if (!found) return selection.clear();
    const index = Number(found.dataset.index);
    if (event.target.closest(".more-button")) {
        isOpenedByTap = false;
        if (!selection.has(state.listing.items[index])) selection.only(index);
        grid.element.focus({ preventScroll: true }); // the focus returns here when the menu closes
        return openMenu(event, true);
    }
    if (isOpenedByTap) selection.clear();
    isOpenedByTap = false;
    const isOnCheckbox = event.target.closest(".select-box");
    if (event.shiftKey) selection.extend(index);
    else if (event.ctrlKey || event.metaKey || isOnCheckbox) selection.toggle(index);
    // A tap opens an item. After a checkbox or a long press has started a selection, a tap selects.
    else if (event.pointerType === "touch") {
        if (selection.count > 0) selection.toggle(index);
        else {
            selection.only(index);
            isOpenedByTap = true;
            run("open");
        }
    } else selection.only(index);
}

function moveByKey(grid, event) {
    const { selection, listing } = state;
    const { key } = event;
    if (event.altKey || listing.count === 0) return false;
    if (key === " " && !typeAheadText) {
        if (selection.cursor >= 0) selection.toggle(selection.cursor);
        return true;
    }
    const { layout, visibleLineCount } = grid;
    const lineSteps = {
        ArrowUp: -1,
        ArrowDown: 1,
        PageUp: -visibleLineCount,
        PageDown: visibleLineCount,
    };
    const steps = { Home: -Infinity, End: Infinity };
    if (layout.perLine > 1) Object.assign(steps, { ArrowLeft: -1, ArrowRight: 1 });
    if (!(key in steps) && !(key in lineSteps)) return false;
    let next = selection.cursor + steps[key];
    if (selection.cursor < 0) next = key === "End" ? Infinity : 0;
    else if (key in lineSteps) next = layout.move(selection.cursor, lineSteps[key]);
    const index = Math.max(0, Math.min(listing.count - 1, next));
    if (event.shiftKey) selection.extend(index);
    else if (event.ctrlKey || event.metaKey) selection.move(index);
    else selection.only(index);
    grid.reveal(index);
    return true;
}

let typeAheadText = "";
let typeAheadTimer = 0;

// Typing jumps to the next item whose name starts with the text. In the timeline, "2019" jumps to
// that year.
function typeAhead(grid, event) {
    const { key } = event;
    const isText = key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey;
    if (!isText || (!typeAheadText && ["/", "?", " "].includes(key))) return false;
    clearTimeout(typeAheadTimer);
    typeAheadTimer = setTimeout(() => {
        typeAheadText = "";
    }, typeAheadMilliseconds);
    const { selection, listing } = state;
    // Repeating a letter cycles through its matches.
    const isNext = typeAheadText === "" || typeAheadText === key.toLowerCase();
    typeAheadText = isNext ? key.toLowerCase() : typeAheadText + key.toLowerCase();
    const start = Math.max(0, selection.cursor) + (isNext && selection.cursor >= 0 ? 1 : 0);
    for (let step = 0; step < listing.count; step += 1) {
        const index = (start + step) % listing.count;
        const item = listing.items[index];
        const isYear = state.view === "timeline" && item?.photo_at.startsWith(typeAheadText);
        if (isYear || item?.name.toLowerCase().startsWith(typeAheadText)) {
            selection.only(index);
            grid.reveal(index);
            break;
        }
    }
    return true;
}
