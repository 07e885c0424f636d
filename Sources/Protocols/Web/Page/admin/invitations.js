// Invites a list of people at once.
import { api } from "../api/client.js";
import { errorMessage } from "../api/request.js";
import { form, openDialog } from "../base/dialogs.js";
import { h } from "../base/dom.js";
import { t } from "../base/messages.js";

// Parses "Ben Miller <ben@example.org>" or "ben@example.org". The username is the address's first part.
function personOf(line) {
    const email = /[^\s<>]+@[^\s<>]+/.exec(line)?.[0];
    if (!email) throw { message: t("“{line}” has no email address.", { line }) };
    const title = line.replace(email, "").replace(/[<>"]/g, "").trim();
    const name = email.split("@")[0].toLowerCase().replace(/[^a-z\d._-]/g, "-");
    return { name, email, ...title && { display_name: title } };
}

async function invite(person) {
    try {
        const { login_link: link, mailed_to: address } = await api("POST", "admin/users", person);
        return `${person.email} (${person.name}): ${address ? t("invited by email") : link}`;
    } catch (error) {
        return `${person.email}: ${errorMessage(error)}`;
    }
}

export function inviteSeveral(onchanged) {
    const list = h(
        "label.field",
        {},
        h("span", {}, t("One person on each line")),
        h("textarea", { name: "people", rows: 8, placeholder: t("Ben Miller <ben@example.org>") }),
    );
    openDialog(
        t("Invite several people"),
        (close) =>
            form([list], t("Invite"), async ({ people }) => {
                const lines = people.split("\n").map((line) => line.trim()).filter(Boolean);
                if (lines.length === 0) throw { message: t("Enter at least one address.") };
                const results = [];
                for (const person of lines.map(personOf)) results.push(await invite(person));
                close();
                onchanged();
                openDialog(t("Invitations"), [
                    h(
                        "p",
                        {},
                        t("If a person has a link here, send it to them. It won't be shown again."),
                    ),
                    h("textarea", {
                        readonly: true,
                        rows: 10,
                        "aria-label": t("Results"),
                        value: results.join("\n"),
                    }),
                ]);
            }),
    );
}
