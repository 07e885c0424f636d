// Dialogs. Escape and a click beside them close them; the focus goes back to where it was.
import { h, iconButton } from "./dom.js";
import { problemText } from "../api/request.js";

// `parts` are the content, or a function that gets `close` and gives it. Gives the dialog's element.
export function openDialog(title, parts, className = "") {
    const titleID = `dialog-title-${document.querySelectorAll("dialog").length}`;
    const dialog = h("dialog", { class: className, tabindex: "-1", "aria-labelledby": titleID });
    const close = () => dialog.close();
    const content = typeof parts === "function" ? parts(close) : parts;
    dialog.append(
        h(
            "header.dialog-head",
            {},
            h("h2", { id: titleID }, title),
            iconButton("close", "Close", close),
        ),
        h("div.dialog-body", {}, content),
    );
    let isOutside = false;
    dialog.addEventListener("pointerdown", (event) => {
        isOutside = event.target === dialog;
    });
    dialog.addEventListener("click", (event) => {
        if (isOutside && event.target === dialog) close();
    });
    dialog.addEventListener("close", () => dialog.remove());
    dialog.addEventListener("keydown", (event) => event.stopPropagation());
    document.body.append(dialog);
    dialog.showModal();
    // Rather than the button that closes.
    (dialog.querySelector(
        ".dialog-body :is([autofocus], input:not([type=hidden]), select, textarea, button)",
    ) ?? dialog).focus();
    return dialog;
}

// A form that sends once and says what went wrong. `send` gets the fields' values by their names. What can't
// be undone has a way out: `cancel`.
export function form(fields, buttonTitle, send, cancel = null) {
    const problem = h("p.field-problem", { role: "alert" });
    const button = h(`button.primary${cancel ? ".danger" : ""}`, { type: "submit" }, buttonTitle);
    return h(
        "form.form",
        {
            novalidate: true,
            onsubmit: async (event) => {
                event.preventDefault();
                if (button.ariaDisabled === "true") return;
                button.ariaDisabled = "true";
                problem.textContent = "";
                try {
                    await send(Object.fromEntries(new FormData(event.target)));
                } catch (error) {
                    problem.textContent = problemText(error);
                    const isNew = error.code !== "wrong_password";
                    const wrong = (isNew && event.target.querySelector("[name=new_password]")) ||
                        event.target.querySelector("[type=password]") ||
                        event.target.querySelector("input");
                    wrong?.select();
                }
                button.ariaDisabled = "false";
            },
        },
        fields,
        problem,
        h(
            "div.form-end",
            {},
            cancel && h("button.command", { type: "button", onclick: cancel }, "Cancel"),
            button,
        ),
    );
}

export function field(label, attributes) {
    return h(
        "label.field",
        {},
        h("span", {}, label),
        h("input", { autocomplete: "off", ...attributes }),
    );
}

// Asks for a text. `send` does the work; the dialog stays while it refuses.
export function askForText(title, label, value, buttonTitle, send) {
    const dialog = openDialog(
        title,
        (close) =>
            form([field(label, { name: "text", value })], buttonTitle, async ({ text }) => {
                await send(text.trim());
                close();
            }),
    );
    dialog.querySelector("input").select();
}

// Asks before something that can't be undone.
export function askFirst(title, text, buttonTitle, run) {
    openDialog(title, (close) => [
        h("p", {}, text),
        form([], buttonTitle, async () => {
            await run();
            close();
        }, close),
    ]);
}
