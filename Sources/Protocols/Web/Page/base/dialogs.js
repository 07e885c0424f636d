// Modal dialogs. Escape or a click on the backdrop closes a dialog and restores the focus.
import { h, iconButton, restoreFocus } from "./dom.js";
import { t } from "./messages.js";
import { errorMessage } from "../api/request.js";

// `parts` is the content, or a function that takes `close` and returns it. Returns the dialog
// element.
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
            iconButton("close", t("Close"), close),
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
    const opener = document.activeElement;
    dialog.addEventListener("close", () => {
        dialog.remove();
        // The browser can't return the focus to a control that was redrawn behind the dialog.
        if (!opener.isConnected && document.activeElement === document.body) restoreFocus(opener);
    });
    dialog.addEventListener("keydown", (event) => event.stopPropagation());
    document.body.append(dialog);
    dialog.showModal();
    // Focus the first control of the body instead of the close button.
    (dialog.querySelector(
        ".dialog-body :is([autofocus], input:not([type=hidden]), select, textarea, button)",
    ) ?? dialog).focus();
    return dialog;
}

// Creates a form that prevents double submission and shows errors. `send` gets the values by field
// name. With `cancel`, the form has a Cancel button and its action is styled as destructive.
export function form(fields, buttonTitle, send, cancel = null) {
    const errorText = h("p.field-error", { role: "alert" });
    const button = h(`button.primary${cancel ? ".danger" : ""}`, { type: "submit" }, buttonTitle);
    return h(
        "form.form",
        {
            novalidate: true,
            onsubmit: async (event) => {
                event.preventDefault();
                if (button.ariaDisabled === "true") return;
                button.ariaDisabled = "true";
                errorText.textContent = "";
                try {
                    await send(Object.fromEntries(new FormData(event.target)));
                } catch (error) {
                    errorText.textContent = errorMessage(error);
                    const isNew = error.code !== "wrong_password";
                    const invalidField =
                        (isNew && event.target.querySelector("[name=new_password]")) ||
                        event.target.querySelector("[type=password]") ||
                        event.target.querySelector("input");
                    invalidField?.select();
                }
                button.ariaDisabled = "false";
            },
        },
        fields,
        errorText,
        h(
            "div.form-end",
            {},
            cancel && h("button.command", { type: "button", onclick: cancel }, t("Cancel")),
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

// Prompts for one line of text. The dialog stays open if `send` throws.
export function promptForText(title, label, value, buttonTitle, send) {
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

// Asks for confirmation before an action that can't be undone.
export function confirmAction(title, text, buttonTitle, run) {
    return openDialog(title, (close) => [
        h("p", {}, text),
        form([], buttonTitle, async () => {
            await run();
            close();
        }, close),
    ]);
}
