// The editor in which several people change a text at once. It is loaded on demand.
//
// Call `load(item)`, and then add the element and its `controls` to the page.
import { assetURL } from "../assets.js";
import { h, iconButton } from "../base/dom.js";
import { extensionOf } from "../base/format.js";
import { t } from "../base/messages.js";
import { renderMarkdown } from "../viewer/render-text.js";
import { takeDraft } from "./draft-lock.js";
import { deleteDraft, saveDraft } from "./drafts.js";
import { EditingSession, randomClient } from "./session.js";
import { colourOf, SourceView } from "./source-view.js";
import { api } from "../api/client.js";
import { state } from "../base/state.js";
import { announce, showToast } from "../base/toasts.js";

const draftMilliseconds = 300;
const previewMilliseconds = 300;
const finishMilliseconds = 5000;
const avatarCountMax = 5;

function loadStyle(href) {
    if (document.querySelector(`link[href="${href}"]`)) return;
    return new Promise((onload, reject) => {
        const onerror = ({ target }) => {
            target.remove();
            reject(new Error(t("Couldn't load the editor.")));
        };
        document.head.append(h("link", { rel: "stylesheet", href, onload, onerror }));
    });
}

customElements.define(
    "cairn-editor",
    class extends HTMLElement {
        #closed = Promise.withResolvers();
        #finishing = null;
        #onsaved = null;
        #draftTimer = 0;
        #hasStoredDraft = false;
        #hasStoreFailed = false;
        #previewed = null;
        #isPreviewing = false;

        async load(item) {
            const [{ text, revision, can_edit: canEdit }] = await Promise.all([
                api("GET", `files/${item.file_id}/editing/text`),
                import(assetURL("vendor/codemirror.js")),
                loadStyle(assetURL("vendor/codemirror.css")),
                loadStyle(assetURL("editor/editor.css")),
            ]);
            const client = randomClient();
            const owner = `${state.user.user_id}/${item.file_id}`;
            const draft = await takeDraft(
                {
                    key: client,
                    owner,
                    client,
                    counter: 0,
                    revision,
                    confirmed: text,
                    sent: null,
                    queued: [],
                },
                this.#closed.promise,
            );
            this.item = item;
            this.session = new EditingSession(item.file_id, draft, canEdit, {
                selection: () => this.source.selection,
                onedit: (edit, before) => this.source.showRemote(edit, before),
                onchange: () => this.#refresh(),
            });
            this.#hasStoredDraft = this.session.hasUnsent;
            this.#build();
        }

        #build() {
            const button = (title, onclick) =>
                h("button.command", { type: "button", onclick }, title);
            this.people = h("span.editor-people", {});
            this.status = h("span.editor-status", {});
            this.problem = h("span", { role: "alert" });
            this.rescue = h(
                "span",
                {},
                button(t("Download my text"), () => this.#download()),
                button(t("Discard my changes"), () => this.session.discardUnsent()),
            );
            this.banner = h("div.editor-problem", {}, this.problem, this.rescue);
            this.pane = h("div.editor-source", {});
            const isMarkdown = ["md", "markdown"].includes(extensionOf(this.item.name));
            this.preview = h("section.editor-preview", {
                "aria-label": t("Preview"),
                tabindex: "0",
                hidden: !isMarkdown || innerWidth < 720,
            });
            const toggle = iconButton("eye", t("Show preview"), () => {
                toggle.ariaPressed = String(this.preview.hidden);
                this.preview.hidden = !this.preview.hidden;
                this.source.mirror.refresh();
                this.#refreshPreview();
            }, { hidden: !isMarkdown, "aria-pressed": !this.preview.hidden });
            this.undo = iconButton("undo", t("Undo"), () => this.source.revert("undo"));
            this.controls = [this.people, this.status, this.undo, toggle];
            this.append(this.banner, h("div.editor-panes", {}, this.pane, this.preview));
            this.addEventListener("keydown", (event) => {
                if (event.key.toLowerCase() !== "s" || !(event.ctrlKey || event.metaKey)) return;
                event.preventDefault();
                this.#onsaved ??= () => announce(t("Saved."));
                this.session.save();
            });
        }

        connectedCallback() {
            this.source = new SourceView(this.pane, this.session, this.item.name);
            this.source.mirror.focus();
            addEventListener("beforeunload", this.#warn);
            this.session.connect();
            this.#refresh();
        }

        disconnectedCallback() {
            this.finish();
        }

        // Sends and saves the remaining edits, if that is possible soon, and ends the session.
        finish() {
            return this.#finishing ??= new Promise((resolve) => {
                if (!this.source) return resolve();
                this.#onsaved = resolve;
                const canSave = this.session.canEdit && !this.session.problem;
                setTimeout(resolve, canSave ? finishMilliseconds : 0);
                queueMicrotask(() => this.session.save());
            }).then(async () => {
                this.session.close();
                removeEventListener("beforeunload", this.#warn);
                await this.#storeDraft();
                this.#closed.resolve();
                if (!this.session.hasUnsent) return;
                if (this.#hasStoreFailed) {
                    return void showToast(
                        t("Your latest changes to “{name}” couldn't be saved.", {
                            name: this.item.name,
                        }),
                        { title: t("Download my text"), run: () => this.#download() },
                        true,
                    );
                }
                showToast(
                    t(
                        "Your latest changes to “{name}” are only in this browser. Edit the file again to send them.",
                        { name: this.item.name },
                    ),
                    null,
                    true,
                );
            });
        }

        #warn = (event) => {
            this.#storeDraft();
            if (this.session.hasUnsent) event.preventDefault();
        };

        async #storeDraft() {
            const { hasUnsent, draft } = this.session;
            clearTimeout(this.#draftTimer);
            this.#draftTimer = 0;
            if (!hasUnsent && !this.#hasStoredDraft) return;
            this.#hasStoredDraft = hasUnsent;
            this.#hasStoreFailed = await (hasUnsent ? saveDraft : deleteDraft)(draft) === null;
            this.status.textContent = this.#statusText;
        }

        #refresh() {
            const { editors, hasUnsent, problem, canEdit, hasDiverged, isSaved } = this.session;
            if (!hasUnsent) this.#storeDraft();
            else this.#draftTimer ||= setTimeout(() => this.#storeDraft(), draftMilliseconds);
            if (isSaved) {
                this.#onsaved?.();
                this.#onsaved = null;
            }
            this.status.textContent = this.#statusText;
            [this.banner.hidden, this.rescue.hidden, this.undo.hidden] = [
                !problem,
                !hasUnsent,
                !canEdit,
            ];
            if (this.problem.textContent !== (problem ?? "")) this.problem.textContent = problem;
            this.source.mirror.setOption(
                "readOnly",
                !canEdit || hasDiverged || Boolean(this.#finishing),
            );
            this.source.showCursors(editors);
            this.#showPeople([
                ...new Map(editors.map((editor) => [editor.user_id, editor])).values(),
            ]);
            this.#refreshPreview();
        }

        get #statusText() {
            const { hasUnsent, problem, canEdit, isConnected } = this.session;
            if (problem) return hasUnsent ? t("Not saved") : "";
            if (!isConnected) {
                if (hasUnsent && this.#hasStoreFailed) return t("Not saved");
                return hasUnsent ? t("Offline: changes are kept here") : t("Connecting…");
            }
            if (hasUnsent) return t("Saving…");
            return canEdit ? t("All changes saved") : t("View only");
        }

        #showPeople(people) {
            const avatars = people.slice(0, avatarCountMax).map((person) => {
                const title = t("{name} is editing", { name: person.user_name });
                const [initial] = person.user_name.toUpperCase();
                return h(`span.avatar.${colourOf(person)}`, { role: "img", title }, initial);
            });
            const more = people.length - avatars.length;
            this.people.replaceChildren(...avatars, more > 0 ? `+${more}` : "");
        }

        async #refreshPreview() {
            if (this.#isPreviewing) return;
            this.#isPreviewing = true;
            while (
                this.isConnected && !this.preview.hidden && this.#previewed !== this.session.text
            ) {
                this.#previewed = this.session.text;
                const article = await renderMarkdown(this.#previewed, new AbortController().signal);
                this.preview.replaceChildren(
                    article ?? h("p.markdown", {}, t("No preview available.")),
                );
                await new Promise((resolve) => setTimeout(resolve, previewMilliseconds));
            }
            this.#isPreviewing = false;
        }

        #download() {
            const href = URL.createObjectURL(new Blob([this.session.text]));
            h("a", { href, download: this.item.name }).click();
            setTimeout(() => URL.revokeObjectURL(href), 60_000);
        }
    },
);
