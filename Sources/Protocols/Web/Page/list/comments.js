// The comments on an item, in threads.
import { api } from "../api/client.js";
import { h, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { announce, showError } from "../base/toasts.js";
import { state } from "../base/state.js";
import { confirmAction, form } from "../base/dialogs.js";
import { timeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";
import { t } from "../base/messages.js";

// The fields with unsent text, which outlasts a viewer that closes at the end of a session. Another
// user's login reloads the page.
const unsentInputs = new Map();

async function allComments(path) {
    const comments = [];
    for (let query = ""; query !== null;) {
        const page = await api("GET", `${path}?limit=200${query}`);
        comments.push(...page.items);
        query = page.has_more ? `&cursor=${encodeURIComponent(page.cursor)}` : null;
    }
    return comments;
}

// Groups comments, which are in the order of their creation, under the first one of their thread. The
// replies to a deleted comment stay together.
function threadsOf(comments) {
    const threads = new Map(); // by the ID of each of their comments
    for (const comment of comments) {
        const first = comment.reply_to ?? comment.comment_id;
        if (!threads.has(first)) threads.set(first, []);
        threads.get(first).push(comment);
        threads.set(comment.comment_id, threads.get(first));
    }
    return [...new Set(threads.values())];
}

export async function commentsSection(item) {
    const path = `files/${item.file_id}/comments`;
    const canComment = item.permissions.includes("comment") && !item.trashed_at;
    const list = h("ul.threads", {});
    const show = async () => {
        const threads = threadsOf(await allComments(path));
        replaceKeepingFocus(
            list,
            threads.map(threadRow),
            section.querySelector(":scope > form textarea"),
        );
    };
    const change = async (method, below, body, outcome) => {
        await api(method, path + below, body);
        await show();
        announce(outcome);
    };
    const threadRow = (thread) => {
        const send = (text) =>
            change("POST", "", { text, reply_to: thread[0].comment_id }, t("Reply added."));
        const reply = h("button.quiet", {
            type: "button",
            onclick: () => editInPlace(reply, `${path}/${id}/reply`, t("Reply"), "", send),
        }, t("Reply"));
        const { comment_id: id, resolved_by_name: resolver, text } = thread[0];
        const toggle = h("button.quiet", {
            type: "button",
            onclick: () =>
                change("PATCH", `/${id}`, { is_resolved: !resolver }, t("Comment saved."))
                    .catch((error) => showError(t("Couldn't save the change."), error)),
        }, resolver ? t("Reopen") : t("Resolve"));
        const parts = [
            thread.map(commentRow),
            canComment && h("div.thread-actions", {}, !resolver && reply, toggle),
        ];
        const summary = h("summary", {}, t("Resolved by {name}: {text}", { name: resolver, text }));
        return h("li", {}, resolver ? h("details.resolved", {}, summary, parts) : parts);
    };
    const commentRow = ({ comment_id: id, user_id, user_name, text, created_at, changed_at }) => {
        const body = h(
            "p.comment",
            {},
            text.split(/((?<![\w.-])@\w[\w.-]*\w)/).map((part, index) =>
                index % 2 ? h("strong", {}, part) : part
            ),
        );
        const isOwn = user_id === state.user?.user_id;
        const save = (text) => change("PATCH", `/${id}`, { text }, t("Comment saved."));
        const remove = () => change("DELETE", `/${id}`, undefined, t("Comment deleted."));
        const actions = [
            isOwn &&
            {
                title: t("Edit"),
                icon: "pencil",
                run: () => editInPlace(body, `${path}/${id}`, t("Save"), text, save),
            },
            (isOwn || item.permissions.includes("owner")) && {
                title: t("Delete"),
                icon: "trash",
                isDanger: true,
                run: () => confirmAction(t("Delete this comment?"), text, t("Delete"), remove),
            },
        ].filter(Boolean);
        const head = h(
            "div.comment-head",
            {},
            h("strong", {}, user_name),
            h("span.hint", {}, timeText(created_at), changed_at && [" ", t("(edited)")]),
            canComment && actions.length > 0 && iconButton(
                "more",
                t("Actions for the comment by {name}", { name: user_name }),
                (event) => openMenu(actions, event.currentTarget),
                { "aria-haspopup": "menu" },
            ),
        );
        return [head, body];
    };
    const add = (text) => change("POST", "", { text }, t("Comment added."));
    const section = h(
        "section",
        {},
        h("h3", {}, t("Comments")),
        list,
        canComment && commentForm(path, t("Comment"), "", add),
    );
    await show();
    return canComment || list.children.length > 0 ? section : null;
}

function commentForm(draftKey, action, value, send) {
    const input = h("textarea", {
        name: "text",
        value: unsentInputs.get(draftKey)?.value ?? value,
        rows: 2,
        "aria-label": action === t("Save") ? t("Comment text") : action,
        placeholder: action === t("Comment")
            ? t("Add a comment. Type @ to mention someone.")
            : null,
        oninput: ({ target }) => unsentInputs.set(draftKey, target),
        onkeydown: ({ key, ctrlKey, metaKey }) => {
            if (key === "Enter" && (ctrlKey || metaKey)) input.form.requestSubmit();
        },
    });
    return form([input, mentionChoices(input)], action, async ({ text }) => {
        if (!text.trim()) throw { message: t("Enter a comment.") };
        await send(text.trim());
        unsentInputs.delete(draftKey);
        input.value = "";
    });
}

// Offers the users whose names fit the word after an "@".
function mentionChoices(input) {
    const choices = h("div.mentions", {});
    input.addEventListener("input", async () => {
        const { value, selectionStart: end } = input;
        const typed = /(?<!\S)@(\S+)$/.exec(value.slice(0, end))?.[1];
        const found = typed &&
            await api("GET", `users?q=${encodeURIComponent(typed)}`).catch(() => null);
        if (value !== input.value) return;
        const choose = (name) => {
            input.setRangeText(`${name} `, end - typed.length, end, "end");
            input.focus();
            choices.replaceChildren();
        };
        choices.replaceChildren(
            ...(found?.items ?? []).slice(0, 4).map(({ name, display_name: title }) =>
                h(
                    "button.command",
                    { type: "button", onclick: () => choose(name) },
                    h("span", {}, title),
                    h("span.hint", {}, `@${name}`),
                )
            ),
        );
    });
    return choices;
}

// Shows a form in place of an element.
function editInPlace(element, draftKey, action, value, send) {
    const editor = commentForm(draftKey, action, value, send);
    const cancel = () => {
        unsentInputs.delete(draftKey);
        editor.replaceWith(element);
        element.focus();
    };
    editor.querySelector(".form-end").prepend(
        h("button.command", { type: "button", onclick: cancel }, t("Cancel")),
    );
    element.replaceWith(editor);
    editor.querySelector("textarea").focus();
}
