// Creates DOM elements. User input only ever becomes text nodes and attributes, so markup in a file
// name is never interpreted.
import { iconShapes } from "./icon-shapes.js";

// Creates an element, as in `h("button.quiet", { type: "button", onclick: save }, "Save")`.
/** @type {<S extends string>(selector: S, ...parts: any[]) => ElementFor<S>} */
export function h(selector, ...parts) {
    const [tag, ...classes] = selector.split(".");
    /** @type {any} */
    const element = document.createElement(tag);
    if (classes.length > 0) element.className = classes.join(" ");
    for (const part of parts) {
        if (part?.constructor === Object) setAttributes(element, part);
        else appendPart(element, part);
    }
    return element;
}

function appendPart(element, part) {
    if (part === null || part === undefined || part === false) return;
    if (Array.isArray(part)) part.forEach((item) => appendPart(element, item));
    else element.append(part);
}

// An `on…` function becomes a listener, and false removes an attribute. `style` is set through the
// CSSOM, because the Content Security Policy forbids style attributes.
export function setAttributes(element, attributes) {
    for (const [name, value] of Object.entries(attributes)) {
        if (name.startsWith("on")) element.addEventListener(name.slice(2), value);
        else if (name === "style") {
            for (const [key, text] of Object.entries(value)) element.style.setProperty(key, text);
        } else if (name === "value" || name === "checked") element[name] = value;
        else if (value === null || value === undefined) element.removeAttribute(name);
        else if (name.startsWith("aria-")) element.setAttribute(name, String(value));
        else if (value === false) element.removeAttribute(name);
        else element.setAttribute(name, value === true ? "" : String(value));
    }
}

const focusable = "button, a[href], input, select, textarea";

// The control that has taken the place of each control that `replaceKeepingFocus` has removed.
const successors = new WeakMap();

const nameOf = (control) => control.ariaLabel ?? control.textContent;

// Replaces an element's children. The focus moves to the control with the same name, or else to the
// one at the same position, or to `fallback`.
export function replaceKeepingFocus(element, children, fallback = null) {
    const before = [...element.querySelectorAll(focusable)];
    const focused = document.activeElement;
    element.replaceChildren(...children);
    const after = [...element.querySelectorAll(focusable)];
    const named = Map.groupBy(after, nameOf);
    before.forEach((control, index) => {
        const namesakes = named.get(nameOf(control));
        const samePosition = after[Math.min(index, after.length - 1)];
        const successor = namesakes?.length === 1 ? namesakes[0] : samePosition ?? fallback;
        if (!control.isConnected) successors.set(control, successor);
    });
    if (before.includes(focused)) restoreFocus(focused);
}

// Browsers drop a click if the page replaces the control between the press and the release.
export function keepClicksAcrossUpdates() {
    const controlOf = (event) => {
        const isPlain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey;
        return isPlain ? event.target.closest?.("button, a[href]") : null;
    };
    let pressed = null;
    addEventListener("mousedown", (event) => pressed = controlOf(event), { capture: true });
    addEventListener("mouseup", (event) => {
        const released = controlOf(event);
        if (pressed?.isConnected === false && released && nameOf(released) === nameOf(pressed)) {
            released.click();
        }
        pressed = null;
    });
}

// Focuses a control, or the one that has replaced it.
export function restoreFocus(control) {
    while (control && !control.isConnected) control = successors.get(control);
    (control ?? defaultFocusTarget()).focus();
}

export function topDialog() {
    return [...document.querySelectorAll("dialog[open]")].at(-1);
}

// Returns the element that gets the focus when no other should have it.
export function defaultFocusTarget() {
    return topDialog() ?? document.querySelector(".grid") ?? document.body;
}

const svgNamespace = "http://www.w3.org/2000/svg";

export function icon(name) {
    const svg = document.createElementNS(svgNamespace, "svg");
    const shape = document.createElementNS(svgNamespace, "path");
    svg.setAttribute("viewBox", "0 0 20 20");
    svg.setAttribute("class", `icon icon-${name}`);
    svg.setAttribute("aria-hidden", "true");
    shape.setAttribute("d", iconShapes[name]);
    svg.append(shape);
    return svg;
}

// Cairn's logo is three stacked stones.
export function logo() {
    const svg = document.createElementNS(svgNamespace, "svg");
    svg.setAttribute("viewBox", "0 0 20 20");
    svg.setAttribute("class", "logo");
    svg.setAttribute("aria-hidden", "true");
    for (
        const [x, y, width, height] of [[10, 15.6, 8, 3.1], [10.6, 9.4, 5.6, 2.5], [
            9.6,
            4.4,
            3.4,
            1.9,
        ]]
    ) {
        const stone = document.createElementNS(svgNamespace, "ellipse");
        for (const [name, value] of Object.entries({ cx: x, cy: y, rx: width, ry: height })) {
            stone.setAttribute(name, String(value));
        }
        svg.append(stone);
    }
    return svg;
}

// Creates a button with only an icon. `title` is its accessible name and its tooltip.
export function iconButton(name, title, onclick, attributes = {}) {
    return h("button.icon-button", {
        type: "button",
        title,
        "aria-label": title,
        onclick,
        ...attributes,
    }, icon(name));
}

export function outlinedButton(title, onclick) {
    return h("button.command.outlined", { type: "button", onclick }, title);
}
