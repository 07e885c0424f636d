// Creates DOM elements. User input only ever becomes text nodes and attributes, so markup in a file
// name is never interpreted.

// Creates an element, as in `h("button.quiet", { type: "button", onclick: save }, "Save")`.
export function h(selector, ...parts) {
    const [tag, ...classes] = selector.split(".");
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

let scriptPolicy;

// Trusted Types require a policy for the URL of a worker. Pass only string literals.
export function trustedScriptURL(url) {
    scriptPolicy ??= globalThis.trustedTypes?.createPolicy("workers", {
        createScriptURL: (trusted) => trusted,
    });
    return scriptPolicy?.createScriptURL(url) ?? url;
}

const focusable = "button, a[href], input, select, textarea";

// Replaces an element's children. The focus moves to the control at the same position, or to
// `fallback`.
export function replaceKeepingFocus(element, children, fallback = null) {
    const index = [...element.querySelectorAll(focusable)].indexOf(document.activeElement);
    element.replaceChildren(...children);
    if (index < 0) return;
    const remaining = [...element.querySelectorAll(focusable)];
    (remaining[Math.min(index, remaining.length - 1)] ?? fallback ?? defaultFocusTarget()).focus();
}

export function topDialog() {
    return [...document.querySelectorAll("dialog[open]")].at(-1);
}

// Returns the element that gets the focus when no other should have it.
export function defaultFocusTarget() {
    return topDialog() ?? document.querySelector(".grid") ?? document.body;
}

// The icons are SVG paths in a 20 × 20 box, with a stroke width of 1.5.
const iconShapes = {
    folder:
        "M2.5 15V5.2A1.2 1.2 0 0 1 3.7 4h3.9l2 2.2h6.7a1.2 1.2 0 0 1 1.2 1.2V15a1.2 1.2 0 0 1-1.2 1.2H3.7A1.2 1.2 0 0 1 2.5 15z",
    file:
        "M11.5 2.8H5.7a1.2 1.2 0 0 0-1.2 1.2v12a1.2 1.2 0 0 0 1.2 1.2h8.6a1.2 1.2 0 0 0 1.2-1.2V6.8zM11.5 2.8v4h4",
    text:
        "M11.5 2.8H5.7a1.2 1.2 0 0 0-1.2 1.2v12a1.2 1.2 0 0 0 1.2 1.2h8.6a1.2 1.2 0 0 0 1.2-1.2V6.8zM11.5 2.8v4h4M7.5 10.5h5M7.5 13.5h3.5",
    sheet:
        "M11.5 2.8H5.7a1.2 1.2 0 0 0-1.2 1.2v12a1.2 1.2 0 0 0 1.2 1.2h8.6a1.2 1.2 0 0 0 1.2-1.2V6.8zM11.5 2.8v4h4M7.3 9.8h5.4v4.7H7.3zM7.3 12.1h5.4M10 9.8v4.7",
    code:
        "M11.5 2.8H5.7a1.2 1.2 0 0 0-1.2 1.2v12a1.2 1.2 0 0 0 1.2 1.2h8.6a1.2 1.2 0 0 0 1.2-1.2V6.8zM11.5 2.8v4h4M8.7 10l-1.9 2 1.9 2M11.3 10l1.9 2-1.9 2",
    image:
        "M3.7 4h12.6a1.2 1.2 0 0 1 1.2 1.2v9.6a1.2 1.2 0 0 1-1.2 1.2H3.7a1.2 1.2 0 0 1-1.2-1.2V5.2A1.2 1.2 0 0 1 3.7 4zM2.7 14l4.1-4.2 3.4 3.4 2.2-2.1 4.9 4.3M13.6 7.6h.01",
    video:
        "M3.7 4h12.6a1.2 1.2 0 0 1 1.2 1.2v9.6a1.2 1.2 0 0 1-1.2 1.2H3.7a1.2 1.2 0 0 1-1.2-1.2V5.2A1.2 1.2 0 0 1 3.7 4zM8.4 7.4v5.2l4.2-2.6z",
    audio:
        "M7.5 14.7V4.6l8-1.6v10M7.5 14.7a2.2 2.2 0 1 1-4.4 0 2.2 2.2 0 0 1 4.4 0zM15.5 13a2.2 2.2 0 1 1-4.4 0 2.2 2.2 0 0 1 4.4 0z",
    archive:
        "M3 4h14v3.4H3zM4.2 7.4v7.4A1.2 1.2 0 0 0 5.4 16h9.2a1.2 1.2 0 0 0 1.2-1.2V7.4M8.2 10.4h3.6",
    pin: "M6.5 3h7M8 3v5l-3 3.5h10L12 8V3M10 11.5V17",
    plus: "M10 4.5v11M4.5 10h11",
    minus: "M4.5 10h11",
    newFolder:
        "M17.5 9V7.4a1.2 1.2 0 0 0-1.2-1.2H9.6L7.6 4H3.7a1.2 1.2 0 0 0-1.2 1.2V15a1.2 1.2 0 0 0 1.2 1.2H10M15 12v5M12.5 14.5h5",
    upload:
        "M10 13V4M6.2 7.6L10 3.8l3.8 3.8M3.5 13v2a1.5 1.5 0 0 0 1.5 1.5h10a1.5 1.5 0 0 0 1.5-1.5v-2",
    download:
        "M10 3.8v9M6.2 9.2l3.8 3.8 3.8-3.8M3.5 13v2a1.5 1.5 0 0 0 1.5 1.5h10a1.5 1.5 0 0 0 1.5-1.5v-2",
    search: "M13.9 13.9L17 17M15 9a6 6 0 1 1-12 0 6 6 0 0 1 12 0z",
    more: "M4.5 10h.01M10 10h.01M15.5 10h.01",
    close: "M5 5l10 10M15 5L5 15",
    check: "M4 10.5l4 4 8-9",
    right: "M7.8 5l5 5-5 5",
    left: "M12.2 5l-5 5 5 5",
    down: "M5 7.8l5 5 5-5",
    up: "M5 12.2l5-5 5 5",
    star: "M10 2.9l2.2 4.5 4.9.7-3.5 3.4.8 4.9L10 14.1l-4.4 2.3.8-4.9L2.9 8.1l4.9-.7z",
    bell:
        "M5.4 8.2a4.6 4.6 0 0 1 9.2 0c0 3.6 1.6 5.6 1.6 5.6H3.8s1.6-2 1.6-5.6zM8.4 16.4a1.9 1.9 0 0 0 3.2 0",
    clock: "M17.2 10a7.2 7.2 0 1 1-14.4 0 7.2 7.2 0 0 1 14.4 0zM10 5.8V10l2.8 1.8",
    people:
        "M10.4 7a2.9 2.9 0 1 1-5.8 0 2.9 2.9 0 0 1 5.8 0zM2.2 16.2a5.3 5.3 0 0 1 10.6 0M12.6 4.3a2.9 2.9 0 0 1 0 5.4M14.4 11.9a5.3 5.3 0 0 1 3.4 4.3",
    link:
        "M8.4 11.6a3.2 3.2 0 0 0 4.6 0l2.8-2.8a3.2 3.2 0 0 0-4.6-4.6l-1 1M11.6 8.4a3.2 3.2 0 0 0-4.6 0l-2.8 2.8a3.2 3.2 0 0 0 4.6 4.6l1-1",
    trash:
        "M3.5 5.5h13M8 5.5V3.8h4v1.7M5 5.5l.7 10a1.3 1.3 0 0 0 1.3 1.2h6a1.3 1.3 0 0 0 1.3-1.2l.7-10M8.4 8.8v4.6M11.6 8.8v4.6",
    settings:
        "M3 6h7M14 6h3M14 6a2 2 0 1 1-4 0 2 2 0 0 1 4 0zM3 14h3M10 14h7M10 14a2 2 0 1 1-4 0 2 2 0 0 1 4 0z",
    info: "M17.2 10a7.2 7.2 0 1 1-14.4 0 7.2 7.2 0 0 1 14.4 0zM10 9.2v4.3M10 6.5h.01",
    list: "M7 5.5h10M7 10h10M7 14.5h10M3.5 5.5h.01M3.5 10h.01M3.5 14.5h.01",
    calendar: "M3.5 4.5h13v12h-13zM3.5 8.5h13M6.8 2.8v3.2M13.2 2.8v3.2",
    tiles: "M3.5 3.5h5v5h-5zM11.5 3.5h5v5h-5zM3.5 11.5h5v5h-5zM11.5 11.5h5v5h-5z",
    lock: "M5.2 9h9.6v7.5H5.2zM7 9V6.5a3 3 0 0 1 6 0V9",
    eye: "M2 10s3-5 8-5 8 5 8 5-3 5-8 5-8-5-8-5zM12.3 10a2.3 2.3 0 1 1-4.6 0 2.3 2.3 0 0 1 4.6 0z",
    pencil:
        "M4 16l.8-3.5L13.3 4a1.3 1.3 0 0 1 1.9 0l.8.8a1.3 1.3 0 0 1 0 1.9l-8.5 8.5zM11.8 5.5l2.7 2.7",
    move:
        "M2.5 15V5.2A1.2 1.2 0 0 1 3.7 4h3.9l2 2.2h6.7a1.2 1.2 0 0 1 1.2 1.2V15a1.2 1.2 0 0 1-1.2 1.2H3.7A1.2 1.2 0 0 1 2.5 15zM7 11.2h6M10.8 9l2.2 2.2-2.2 2.2",
    copy: "M7.2 7.2h9.3v9.3H7.2zM4.5 12.8h-1V3.5h9.3v1",
    shortcut: "M12 3.5l4.5 4.3L12 12M16.3 7.8H10a5.5 5.5 0 0 0-5.5 5.5v3.2",
    undo: "M7.5 4L3.8 7.7l3.7 3.7M4 7.7h7.6a4.4 4.4 0 0 1 0 8.8H8",
    pause: "M7 5v10M13 5v10",
    play: "M6.5 4.5v11l9-5.5z",
    warning: "M10 3.2L18 16.8H2zM10 8.2v4M10 14.4h.01",
    keyboard: "M2.5 5.5h15v9h-15zM5.5 8.5h.01M8.5 8.5h.01M11.5 8.5h.01M14.5 8.5h.01M6.5 11.7h7",
    theme: "M10 2.8a7.2 7.2 0 1 0 0 14.4zM10 2.8a7.2 7.2 0 0 1 0 14.4",
    leave:
        "M8 3.5H4.7a1.2 1.2 0 0 0-1.2 1.2v10.6a1.2 1.2 0 0 0 1.2 1.2H8M12.5 6.5L16 10l-3.5 3.5M16 10H7.5",
    server: "M3.5 4h13v5h-13zM3.5 11h13v5h-13zM6.5 6.5h.01M6.5 13.5h.01",
    menu: "M3.5 6h13M3.5 10h13M3.5 14h13",
};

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
            stone.setAttribute(name, value);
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
