// The full-screen file viewer and text editor. It is loaded on demand.
import { errorMessage, request, requestWithRetry } from "../api/request.js";
import { h, icon, iconButton, replaceKeepingFocus } from "../base/dom.js";
import { extensionOf, kindOf, sizeText } from "../base/format.js";
import { matchedWords } from "../list/search-hits.js";
import { DocumentPages, hasPages } from "./document-pages.js";
import { clearHighlights, highlightMatches, revealRange, wordPattern } from "./highlight.js";
import { highlightCode, renderMarkdown } from "./render-text.js";
import { state } from "../base/state.js";
import { isEnabled, itemButton } from "../base/commands.js";
import { numberText, t } from "../base/messages.js";
import { announce } from "../base/toasts.js";
import { trashItems } from "../actions/operations.js";
import { canWriteHere, download } from "../actions/file-commands.js";
import { api, downloadURL, scanRefusal, thumbnailURL } from "../api/client.js";
import { updateInListings } from "../list/folder-cache.js";
import { detailsOf } from "../list/details.js";
import { refreshOffice } from "../api/routes.js";
import { officeFrame } from "./office.js";
import { sheet, workbook } from "./sheet.js";

const swipeMin = 60; // pixels
const slideMilliseconds = 4000;
const shownTextByteCountMax = 1 << 20;
// Smaller files are never cold, and larger ones cost too much for a guess.
const warmedByteCounts = { min: 256 << 10, max: 64 << 20 };
const textKinds = new Set(["text", "code"]);
const otherDocuments = new Set("doc docx epub odt pages rtf".split(" "));

function isShownAsText(item) {
    const extension = extensionOf(item.name);
    const isText = textKinds.has(kindOf(item)) || item.mime_type?.startsWith("text/") ||
        ["csv", "tsv", "svg", ""].includes(extension);
    return isText && !otherDocuments.has(extension);
}

// A search result opens as pages, which can show where its words are.
function isWorkbook(item) {
    return ["xlsx", "ods"].includes(extensionOf(item.name)) && item.size < 10 << 20 &&
        !item.snippet;
}

const isPhoto = (item) => kindOf(item) === "image";

// Decodes a text file that isn't UTF-8. Returns null for binary data.
function decodeLegacyText(bytes) {
    const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.slice(0, 2).join()];
    if (!encoding && bytes.includes(0)) return null;
    return new TextDecoder(encoding ?? "windows-1252").decode(bytes);
}

// Guests have no account.
const hasAccount = () => !state.access && Boolean(state.user);

// The viewer sends the event "step" whenever it shows another file.
export class Viewer extends HTMLElement {
    #items;
    #index;
    #startsEditing;
    #canRemove = isEnabled("trash");
    #isDirty = false;
    #warming;
    #slideshow = 0; // its timer
    #rendering = new AbortController();

    constructor(items, index, startsEditing) {
        super();
        this.#items = items;
        this.#index = index;
        this.#startsEditing = startsEditing;
    }

    connectedCallback() {
        this.name = h("h2", {});
        this.position = h("span.viewer-position", {});
        this.actions = h("div.viewer-actions", {});
        this.stage = h("div.viewer-stage", {
            tabindex: "0",
            "aria-label": t("Content"),
            role: "region",
        });
        this.details = h("aside.details", { "aria-label": t("Details"), hidden: true });
        const back = iconButton("left", t("Previous"), () => this.#go(-1));
        const next = iconButton("right", t("Next"), () => this.#go(1));
        back.classList.add("viewer-back");
        next.classList.add("viewer-next");
        back.hidden = next.hidden = this.#items.length < 2;
        this.dialog = h(
            "dialog.viewer",
            { "aria-label": this.item.name },
            h(
                "header",
                {},
                iconButton("close", t("Close"), () => this.canLeave() && this.dialog.close()),
                this.name,
                this.position,
                this.actions,
            ),
            h(
                "div.viewer-body",
                {},
                h("div.viewer-main", {}, this.stage, back, next),
                this.details,
            ),
        );
        this.dialog.addEventListener("keydown", (event) => this.#handleKey(event));
        this.#listenToSwipes();
        this.dialog.addEventListener("cancel", (event) => {
            if (!this.canLeave()) event.preventDefault();
        });
        this.dialog.addEventListener("close", () => this.remove());
        addEventListener("beforeunload", this.#warn);
        this.append(this.dialog);
        this.dialog.showModal();
        this.stage.focus();
        this.#show();
        this.#warm(1);
    }

    disconnectedCallback() {
        removeEventListener("beforeunload", this.#warn);
        clearTimeout(this.#warming);
        clearInterval(this.#slideshow);
        this.#rendering.abort();
        clearHighlights();
    }

    #warn = (event) => {
        if (this.#isDirty) event.preventDefault();
    };

    #listenToSwipes() {
        let start = null;
        this.stage.addEventListener("touchstart", ({ touches }) => {
            start = touches.length === 1 ? touches[0] : null;
        }, { passive: true });
        this.stage.addEventListener("touchend", ({ target, changedTouches: [end] }) => {
            if (!start || visualViewport.scale > 1) return;
            const [x, y] = [end.clientX - start.clientX, end.clientY - start.clientY];
            start = null;
            const isSwipe = Math.abs(x) > swipeMin && Math.abs(x) > 2 * Math.abs(y);
            const isForStage = !target.closest("textarea, video, audio, .enlarged, cairn-editor") &&
                this.stage.scrollWidth <= this.stage.clientWidth;
            if (isSwipe && isForStage && this.#items.length > 1) this.#go(x < 0 ? 1 : -1);
        });
    }

    get item() {
        return this.#items[this.#index];
    }

    canLeave() {
        if (!this.#isDirty) return true;
        this.alert.textContent = t("Save or discard your changes first.");
        return false;
    }

    #go(step, isSlide = false) {
        const items = this.#items;
        if (!this.canLeave()) return;
        if (!isSlide) this.#stopSlideshow();
        this.#index = (this.#index + step + items.length) % items.length;
        this.#show();
        this.#warm(step);
        announce(`${this.item.name}, ${this.position.textContent}`);
        this.dispatchEvent(new Event("step"));
    }

    // Brings the next file back from the cold store, once the user stays on this one.
    #warm(step) {
        const items = this.#items;
        const next = items.at((this.#index + step) % items.length);
        const { min, max } = warmedByteCounts;
        clearTimeout(this.#warming);
        if (!hasAccount() || next === this.item || !(next.size >= min && next.size <= max)) return;
        const warm = () => request("POST", `files/${next.file_id}/warm`).catch(() => {});
        this.#warming = setTimeout(warm, 300);
    }

    #handleKey(event) {
        event.stopPropagation();
        // Browsers close a dialog when Escape is pressed twice, whatever `cancel` says.
        if (event.key === "Escape" && !this.canLeave()) event.preventDefault();
        if (event.target.closest("textarea, video, audio, input, .details")) return;
        if (this.stage.querySelector("cairn-editor, iframe")) return;
        if (event.key === "Delete" && this.#canRemove) this.#remove();
        const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
        if (step && this.#items.length > 1) this.#go(step);
    }

    // Moves the file to the trash and shows the next one.
    #remove() {
        const { item } = this;
        if (!this.canLeave()) return;
        this.#stopSlideshow();
        trashItems([item]);
        this.#items.splice(this.#index, 1);
        if (this.#items.length === 0) return this.dialog.close();
        this.#index %= this.#items.length;
        this.#show();
        this.dispatchEvent(new Event("step"));
    }

    async #show() {
        const { item } = this;
        this.#isDirty = false;
        this.#rendering.abort();
        this.name.textContent = this.dialog.ariaLabel = item.name;
        this.position.textContent = this.#items.length > 1
            ? t("{part} of {total}", {
                part: numberText(this.#index + 1),
                total: numberText(this.#items.length),
            })
            : "";
        this.alert = h("span.viewer-alert", { role: "alert" });
        this.actions.replaceChildren(
            ...[
                this.alert,
                isPhoto(item) && this.#items.some((other) => other !== item && isPhoto(other)) &&
                this.#slideshowButton(),
                itemButton("share", item),
                iconButton("download", t("Download"), () => download([item])),
                this.#canRemove && iconButton("trash", t("Move to trash"), () => this.#remove()),
                !state.guest &&
                iconButton("info", t("Details and comments"), () => this.#toggleDetails()),
            ].filter(Boolean),
        );
        this.#showDetails();
        const kind = kindOf(item);
        const source = downloadURL(item);
        const refusal = item.scan && await scanRefusal(item);
        if (this.item !== item) return;
        const isOffice = !refusal && !["image", "video", "audio", "pdf"].includes(kind) &&
            !isShownAsText(item);
        if (isOffice && this.#startsEditing) return this.#editInOffice(item);
        if (isOffice) this.#offerOffice(item, this.alert);
        if (refusal) this.#fill(h("div.viewer-none", {}, icon("warning"), h("p", {}, refusal)));
        else if (kind === "image" && item.mime_type !== "image/svg+xml") {
            // The server converts the formats that this browser can't show.
            const converted = thumbnailURL(item, "large");
            const sources = /hei[cf]|tiff/.test(item.mime_type)
                ? [converted, source]
                : [source, converted];
            const image = h("img", {
                src: sources.shift(),
                alt: item.name,
                onerror: () => {
                    if (sources.length > 0) image.src = sources.shift();
                    else if (this.item === item) this.#showLoadFailure();
                },
                onclick: () => this.stage.classList.toggle("enlarged"),
            });
            this.#fill(image);
        } else if (kind === "video") {
            this.#fill(h("video", {
                src: source,
                controls: true,
                autoplay: true,
                onerror: () => this.#showLoadFailure(),
            }));
        } else if (kind === "audio") {
            this.#fill(
                icon("audio"),
                h("audio", {
                    src: source,
                    controls: true,
                    autoplay: true,
                    onerror: () => this.#showLoadFailure(),
                }),
            );
        } else if (isWorkbook(item)) await this.#showWorkbook(item, source);
        else if (hasPages(item)) await this.#showPages(item);
        else if (isShownAsText(item)) await this.#showText(item, source);
        else this.#showNoPreview();
    }

    // `alert` tells this showing of the file from a later one.
    async #offerOffice(item, alert) {
        const [office, canWrite] = await Promise.all([
            refreshOffice(),
            state.permissionLoaded.then(canWriteHere),
        ]);
        const extension = extensionOf(item.name);
        if (this.alert !== alert || ![...office.edit, ...office.view].includes(extension)) return;
        // Outside a folder, only the server knows whether the user may edit.
        const mayEdit = state.guest
            ? state.guest.permission === "write"
            : state.place.kind !== "folder" || canWrite;
        const isEditable = mayEdit && office.edit.includes(extension);
        this.actions.prepend(
            h(
                "button.command",
                { type: "button", onclick: () => this.#editInOffice(item) },
                icon(isEditable ? "pencil" : "eye"),
                h("span", {}, isEditable ? t("Edit") : t("Open in editor")),
            ),
        );
    }

    async #editInOffice(item) {
        this.#startsEditing = false;
        // The editor saves when its last user has left.
        const done = async () => {
            this.#fill();
            Object.assign(item, await api("GET", `files/${item.file_id}`).catch(() => null));
            if (this.item === item) this.#show();
        };
        const editing = new AbortController();
        try {
            const { parts, start } = await officeFrame(item, done, editing.signal);
            if (this.item !== item || !this.isConnected) return editing.abort();
            this.#rendering.abort();
            this.#rendering = editing;
            // The page's policy names the editor that was set when the page was loaded.
            addEventListener("securitypolicyviolation", () => {
                this.alert.textContent = t("Reload the page to use the editor.");
            }, { signal: editing.signal });
            this.alert.textContent = "";
            this.actions.replaceChildren(
                this.alert,
                h("button.primary", { type: "button", onclick: done }, t("Done")),
            );
            this.#fill(...parts);
            start();
        } catch (error) {
            if (this.item !== item) return;
            if (!this.stage.hasChildNodes()) this.#showNoPreview();
            this.alert.textContent = errorMessage(error);
        }
    }

    #slideshowButton() {
        const [name, title] = this.#slideshow
            ? ["pause", t("Stop slideshow")]
            : ["play", t("Slideshow")];
        const button = iconButton(name, title, () => {
            if (this.#slideshow) this.#stopSlideshow();
            else {
                this.#slideshow = setInterval(() => this.#nextSlide(), slideMilliseconds);
                button.replaceWith(this.#slideshowButton());
            }
            this.stage.focus();
        }, { "data-slideshow": true });
        return button;
    }

    #nextSlide() {
        let step = 1;
        const count = this.#items.length;
        while (step < count && !isPhoto(this.#items[(this.#index + step) % count])) step += 1;
        this.#go(step, true);
    }

    #stopSlideshow() {
        clearInterval(this.#slideshow);
        this.#slideshow = 0;
        this.actions.querySelector("[data-slideshow]")?.replaceWith(this.#slideshowButton());
    }

    #toggleDetails() {
        this.#stopSlideshow();
        this.details.hidden = !this.details.hidden;
        if (this.details.hidden) this.stage.focus();
        this.#showDetails();
    }

    async #showDetails() {
        const { item, details } = this;
        if (details.hidden) return details.replaceChildren();
        // Restoring a version changes the file that is shown.
        const reload = async () => {
            if (!this.canLeave()) return;
            Object.assign(item, await api("GET", `files/${item.file_id}`).catch(() => null));
            this.#show();
        };
        const content = await detailsOf(item.file_id, reload, () => this.#toggleDetails());
        if (this.item === item) replaceKeepingFocus(details, content);
    }

    #fill(...parts) {
        this.stage.className = `viewer-stage is-${kindOf(this.item)}`;
        this.stage.replaceChildren(...parts);
        this.stage.scrollTo(0, 0);
        clearHighlights();
        // Restore the focus if the focused element was removed.
        if (!this.contains(document.activeElement)) this.stage.focus();
    }

    // Shows why a file failed to load: its format, or the connection.
    async #showLoadFailure() {
        const { item } = this;
        await api("GET", "me").catch(() => {}); // finds out whether the server is reachable
        if (this.item !== item) return;
        this.#showNoPreview(
            state.isConnected ? undefined : t("This file isn't available offline."),
        );
    }

    #showNoPreview(reason = t("No preview available.")) {
        const { item } = this;
        this.#fill(
            h(
                "div.viewer-none",
                {},
                icon(kindOf(item)),
                h("p", {}, reason),
                h(
                    "button.primary",
                    { type: "button", onclick: () => download([item]) },
                    icon("download"),
                    t("Download {size}", { size: sizeText(item.size) }),
                ),
            ),
        );
    }

    async #showWorkbook(item, source) {
        this.#fill(h("p.hint.delayed", { role: "status" }, t("Preparing the preview…")));
        try {
            const [{ readWorkbook }, response] = await Promise.all([
                import("./workbook.js"),
                fetch(source),
            ]);
            const sheets = await readWorkbook(await response.arrayBuffer());
            if (this.item === item) this.#fill(workbook(sheets));
        } catch {
            // The server may still print the file, and otherwise says what is wrong with it.
            if (this.item === item) await this.#showPages(item);
        }
    }

    // A search result opens at the page that contains its words.
    async #showPages(item) {
        const { signal } = this.#rendering = new AbortController();
        const pages = new DocumentPages(item, matchedWords(item), this.stage, signal);
        this.#fill(h("p.hint.delayed", { role: "status" }, t("Preparing the preview…")));
        try {
            const parts = await pages.open();
            if (signal.aborted) return;
            this.#fill(...parts);
            pages.start();
        } catch (error) {
            if (signal.aborted) return;
            if (error.isOutage) this.#showLoadFailure();
            else this.#showNoPreview(errorMessage(error));
        }
    }

    async #showText(item, source) {
        if (item.size > shownTextByteCountMax) {
            return this.#showNoPreview(
                t("This file is too large to preview."),
            );
        }
        try {
            const response = await fetch(source);
            if (!response.ok) throw { message: t("Couldn't load this file. Try again.") };
            const bytes = new Uint8Array(await response.arrayBuffer());
            if (this.item !== item) return;
            try {
                const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
                const text = decoder.decode(bytes);
                return void this.#fillText(item, text, response.headers.get("ETag"));
            } catch {
                // Such a text can't be edited, because saving would change its encoding.
                const text = decodeLegacyText(bytes);
                if (text === null) this.#showNoPreview();
                else this.#fillReadOnly(item, text);
            }
        } catch (error) {
            if (this.item !== item) return;
            if (error instanceof TypeError) this.#showLoadFailure(); // a network error
            else this.#showNoPreview(errorMessage(error));
        }
    }

    #fillReadOnly(item, text) {
        const plain = h("pre.text", {}, text);
        this.#fill(plain);
        this.#format(item, text, plain);
    }

    async #fillText(item, text, etag) {
        this.#fillReadOnly(item, text.replace(/^\uFEFF/, ""));
        const startsEditing = this.#startsEditing;
        const { signal } = this.#rendering;
        const canWrite = await state.permissionLoaded.then(canWriteHere);
        if (signal.aborted || !hasAccount() && !canWrite) return;
        const editAlone = () => this.#edit(item, text, etag);
        const edit = hasAccount() ? () => this.#editTogether(item) : editAlone;
        // Outside a folder, only the server knows whether the user may edit.
        const isReader = state.place.kind === "folder" && !canWrite;
        this.actions.prepend(
            h(
                "button.command",
                { type: "button", onclick: edit },
                icon(isReader ? "eye" : "pencil"),
                h("span", {}, isReader ? t("Follow live") : t("Edit")),
            ),
        );
        this.#startsEditing = false;
        if (startsEditing) edit();
    }

    async #editTogether(item) {
        this.#rendering.abort();
        const { signal } = this.#rendering = new AbortController();
        try {
            await import("../editor/editor.js");
            const editor = h("cairn-editor");
            await editor.load(item);
            if (signal.aborted) return editor.finish();
            const done = async () => {
                await editor.finish();
                this.#show();
            };
            this.alert.textContent = "";
            this.actions.replaceChildren(
                ...editor.controls,
                h("button.primary", { type: "button", onclick: done }, t("Done")),
            );
            this.#fill(editor);
        } catch (error) {
            if (signal.aborted) return;
            this.alert.textContent = errorMessage(error);
        }
    }

    // The plain text stays on the screen until the formatted text is ready.
    async #format(item, text, plain) {
        const { signal } = this.#rendering = new AbortController();
        const extension = extensionOf(item.name);
        if (["md", "markdown"].includes(extension)) {
            plain.classList.add("delayed");
            const article = await renderMarkdown(text, signal);
            if (signal.aborted) return;
            if (article) plain.replaceWith(article);
            else this.alert.textContent = t("Couldn't format this file. Showing plain text.");
        } else if (["csv", "tsv"].includes(extension)) plain.replaceWith(sheet(text, extension));
        else if (kindOf(item) === "code") {
            const code = await highlightCode(text, extension, signal);
            if (code && !signal.aborted) plain.replaceChildren(code);
        }
        if (signal.aborted) return;
        revealRange(highlightMatches(this.stage, wordPattern(matchedWords(item))), this.stage);
    }

    // A guest's editor. The server rejects the save if another user has saved the file meanwhile.
    #edit(item, text, etag) {
        const byteOrderMark = text.startsWith("\uFEFF") ? "\uFEFF" : "";
        // A text area turns every line end into LF. Saving restores that of the first line.
        const lineEnd = text.match(/\r\n?|\n/)?.[0] ?? "\n";
        const editor = h("textarea.editor", {
            value: text.slice(byteOrderMark.length),
            "aria-label": item.name,
            spellcheck: "false",
        });
        const initialValue = editor.value;
        this.#rendering.abort();
        const leave = () => this.#show();
        const save = async () => {
            if (editor.readOnly) return;
            editor.readOnly = true; // text that is typed during the request would be lost
            this.alert.textContent = "";
            try {
                const edited = byteOrderMark + editor.value.replaceAll("\n", lineEnd);
                const body = new Blob([this.#isDirty ? edited : text], { type: item.mime_type });
                const saved = await requestWithRetry("PUT", `files/${item.file_id}/content`, {
                    body,
                    access: state.access,
                    headers: etag ? { "If-Match": etag } : {},
                });
                Object.assign(item, saved);
                updateInListings(saved.file_id, saved);
                if (editor.isConnected) leave();
                announce(t("Saved."));
            } catch (error) {
                this.alert.textContent = error.code === "changed"
                    ? t("Someone else has changed this file. Save again to overwrite their version; it stays in the version history.")
                    : errorMessage(error);
                if (error.code === "changed") etag = null;
                editor.readOnly = false;
            }
        };
        editor.addEventListener("input", () => {
            this.#isDirty = editor.value !== initialValue;
        });
        editor.addEventListener("keydown", (event) => {
            if (event.key.toLowerCase() !== "s" || !(event.ctrlKey || event.metaKey)) return;
            event.preventDefault();
            save();
        });
        this.actions.replaceChildren(
            this.alert,
            h("button.command", { type: "button", onclick: leave }, t("Discard")),
            h("button.primary", { type: "button", onclick: save }, t("Save")),
        );
        this.#fill(editor);
        editor.focus();
        editor.setSelectionRange(0, 0);
    }
}

customElements.define("cairn-viewer", Viewer);
