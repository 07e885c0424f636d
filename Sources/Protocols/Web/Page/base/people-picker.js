// A field for choosing users and groups, with suggestions. Chosen people appear as chips.
// A person is { recipient, title, detail }, where `recipient` is the API's name.
import { h, iconButton, setAttributes } from "./dom.js";
import { t } from "./messages.js";
import { api } from "../api/client.js";
import { announce } from "./toasts.js";

export function avatar(name) {
    return h("span.avatar", { "aria-hidden": "true" }, [...name][0].toUpperCase());
}

async function findPeople(text) {
    const { items, groups } = await api("GET", `users?q=${encodeURIComponent(text)}`);
    return [
        ...items.map(({ user_id, name, display_name }) => ({
            recipient: `user:${user_id}`,
            title: display_name,
            detail: name,
        })),
        ...groups.map((recipient) => ({
            recipient,
            title: recipient.slice(recipient.indexOf(":") + 1),
            detail: recipient.startsWith("group:")
                ? t("Group")
                : t("Everyone with this address domain"),
        })),
    ];
}

// Finds the one person that a typed name means. Anyone can be called "Ben Miller", so it never guesses.
async function resolve(text) {
    const isSame = (name) => name.toLowerCase() === text.toLowerCase();
    const matches = (await findPeople(text)).filter(({ recipient, title, detail }) =>
        isSame(title) || isSame(recipient.startsWith("user:") ? detail : recipient)
    );
    if (matches.length > 1) {
        throw {
            message: t("“{text}” fits several people or groups. Choose one from the list.", {
                text,
            }),
        };
    }
    // The server also knows email addresses, and says what is wrong with other names.
    return matches[0] ?? { recipient: text, title: text, detail: "" };
}

export class PeoplePicker {
    #chosen = [];
    #suggested = [];
    #active = -1;
    #chips = h("ul.chips", { "aria-label": t("Chosen people") });
    #list = h("div.suggestions", { id: "people", role: "listbox", "aria-label": t("Suggestions") });

    constructor(label) {
        this.input = h("input", {
            role: "combobox",
            placeholder: label,
            "aria-label": label,
            "aria-controls": "people",
            "aria-autocomplete": "list",
            autocomplete: "off",
            autocapitalize: "none",
            oninput: () => this.#suggest(),
            onkeydown: (event) => this.#handleKey(event),
            onblur: () => this.#show([]),
        });
        this.element = h("div.people-picker", {}, this.#chips, this.input, this.#list);
        this.#show([]);
    }

    // Returns the API's names of the chips, and of the typed names, which commas separate.
    async recipients() {
        const typed = await Promise.all(this.#typedNames().map(resolve)).catch((error) => {
            this.#suggest();
            throw error;
        });
        return [...new Set([...this.#chosen, ...typed].map(({ recipient }) => recipient))];
    }

    clear() {
        this.input.value = "";
        this.#choose([]);
    }

    #typedNames() {
        return this.input.value.split(/[,;]/).map((name) => name.trim()).filter(Boolean);
    }

    async #suggest() {
        const { value } = this.input;
        const text = value.split(/[,;]/).at(-1).trim();
        this.#activate(-1);
        const found = text ? await findPeople(text).catch(() => []) : [];
        if (value !== this.input.value || document.activeElement !== this.input) return;
        const isNew = ({ recipient }) =>
            !this.#chosen.some((other) => other.recipient === recipient);
        this.#show(found.filter(isNew).slice(0, 6));
    }

    #show(people) {
        this.#suggested = people;
        this.#list.hidden = people.length === 0;
        this.input.ariaExpanded = String(people.length > 0);
        this.#list.replaceChildren(...people.map((person, index) =>
            h(
                "div.option",
                {
                    role: "option",
                    id: `person-${index}`,
                    onmousedown: (event) => event.preventDefault(), // the field keeps the focus
                    onclick: () => this.#accept(person),
                },
                avatar(person.title),
                h("span", {}, person.title),
                person.detail !== person.title && h("span.hint", {}, person.detail),
            )
        ));
        this.#activate(-1);
    }

    #activate(active) {
        this.#active = active;
        [...this.#list.children].forEach((option, index) => {
            option.ariaSelected = String(index === active);
        });
        setAttributes(this.input, {
            "aria-activedescendant": active < 0 ? null : `person-${active}`,
        });
    }

    // Replaces the last typed name with a chip.
    #accept(person) {
        this.input.value = this.input.value.replace(/[^,;]*$/, "");
        this.#choose([...this.#chosen, person]);
        announce(t("{name} added.", { name: person.title }));
    }

    #choose(people) {
        this.#chosen = people;
        this.#show([]);
        this.#chips.replaceChildren(...people.map((person) =>
            h(
                "li.chip",
                { title: person.detail },
                avatar(person.title),
                h("span", {}, person.title),
                iconButton("close", t("Remove {name}", { name: person.title }), () => {
                    this.#choose(this.#chosen.filter((other) => other !== person));
                    this.input.focus();
                }),
            )
        ));
    }

    #handleKey(event) {
        const { key } = event;
        const count = this.#suggested.length;
        if (key === "Backspace" && !this.input.value) this.#choose(this.#chosen.slice(0, -1));
        else if (count === 0) return;
        else if (key === "ArrowDown") this.#activate((this.#active + 1) % count);
        else if (key === "ArrowUp") this.#activate((this.#active > 0 ? this.#active : count) - 1);
        else if (key === "Escape") this.#show([]);
        else if (key === "Enter" && this.#active >= 0) this.#accept(this.#suggested[this.#active]);
        else return;
        event.preventDefault();
    }
}
