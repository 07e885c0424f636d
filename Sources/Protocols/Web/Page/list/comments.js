// The comments on an item, in threads.
import { api } from "../api/client.js";
import { h, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { announce } from "../base/toasts.js";
import { state } from "../base/state.js";
import { confirmAction, form } from "../base/dialogs.js";
import { timeText } from "../base/format.js";
import { openMenu } from "../base/menus.js";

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
export function threadsOf(comments) {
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
            change("POST", "", { text, reply_to: thread[0].comment_id }, "Reply added.");
        const reply = h("button.quiet", {
            type: "button",
            onclick: () => editInPlace(reply, "Reply", "", send),
        }, "Reply");
        return h("li", {}, thread.map(commentRow), canComment && reply);
    };
    const commentRow = ({ comment_id: id, user_id, user_name, text, created_at, changed_at }) => {
        const body = h("p.comment", {}, text);
        const isOwn = user_id === state.user?.user_id;
        const save = (text) => change("PATCH", `/${id}`, { text }, "Comment saved.");
        const remove = () => change("DELETE", `/${id}`, undefined, "Comment deleted.");
        const actions = [
            isOwn &&
            { title: "Edit", icon: "pencil", run: () => editInPlace(body, "Save", text, save) },
            (isOwn || item.permissions.includes("owner")) && {
                title: "Delete",
                icon: "trash",
                isDanger: true,
                run: () => confirmAction("Delete this comment?", text, "Delete", remove),
            },
        ].filter(Boolean);
        const head = h(
            "div.comment-head",
            {},
            h("strong", {}, user_name),
            h("span.hint", {}, timeText(created_at), changed_at && " (edited)"),
            canComment && actions.length > 0 && iconButton(
                "more",
                `Actions for the comment by ${user_name}`,
                (event) => openMenu(actions, event.currentTarget),
                { "aria-haspopup": "menu" },
            ),
        );
        return [head, body];
    };
    const add = (text) => change("POST", "", { text }, "Comment added.");
    const section = h(
        "section",
        {},
        h("h3", {}, "Comments"),
        list,
        canComment && commentForm("Comment", "", add),
    );
    await show();
    return canComment || list.children.length > 0 ? section : null;
}

function commentForm(action, value, send) {
    const input = h("textarea", {
        name: "text",
        value,
        rows: 2,
        "aria-label": action === "Save" ? "Comment text" : action,
        placeholder: action === "Comment" ? "Add a comment" : null,
        onkeydown: ({ key, ctrlKey, metaKey }) => {
            if (key === "Enter" && (ctrlKey || metaKey)) input.form.requestSubmit();
        },
    });
    return form([input], action, async ({ text }) => {
        if (!text.trim()) throw { message: "Enter a comment." };
        await send(text.trim());
        input.value = "";
    });
}

// Shows a form in place of an element.
function editInPlace(element, action, value, send) {
    const editor = commentForm(action, value, send);
    const cancel = () => {
        editor.replaceWith(element);
        element.focus();
    };
    editor.querySelector(".form-end").prepend(
        h("button.command", { type: "button", onclick: cancel }, "Cancel"),
    );
    element.replaceWith(editor);
    editor.querySelector("textarea").focus();
}
