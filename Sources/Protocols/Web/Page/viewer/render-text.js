// Renders Markdown and highlights source code. Other users wrote the text, so it may be hostile:
//
// 1. The parsers run in a worker with a timeout, because crafted input can keep them busy for hours.
// 2. DOMPurify keeps only the listed tags and attributes. Nothing runs, loads or takes the page's styles.
// 3. Links must lead to a website or an email address, and open in a new tab.
import { assetURL, workerURL } from "../assets.js";
import { h, setAttributes } from "../base/dom.js";

const timeoutMilliseconds = 10_000;
const highlightedLengthMax = 200_000;
const sanitizerOptions = {
    ALLOWED_TAGS: ("a b blockquote br code dd del details dl dt em h2 h3 h4 h5 h6 hr i kbd li ol " +
        "p pre s span strong sub summary sup table tbody td th thead tr ul").split(" "),
    ALLOWED_ATTR: ["align", "data-token", "href", "start", "title"],
    ADD_URI_SAFE_ATTR: ["align", "data-token", "start"],
    ALLOWED_URI_REGEXP: /^(?:https?:\/\/|mailto:)/i,
    ALLOW_ARIA_ATTR: false,
    ALLOW_DATA_ATTR: false,
    RETURN_DOM_FRAGMENT: true,
};

// Returns an element, or null if the text can't be rendered. `signal` stops the work.
export async function renderMarkdown(text, signal) {
    const content = await render(text, "markdown", signal);
    for (const link of content?.querySelectorAll("a[href]") ?? []) {
        setAttributes(link, { target: "_blank", rel: "noopener noreferrer" });
    }
    return content && h("article.markdown", {}, content);
}

// Returns the content for a `pre` element, or null if the text can't be highlighted.
export async function highlightCode(text, extension, signal) {
    return text.length > highlightedLengthMax ? null : await render(text, extension, signal);
}

async function render(text, language, signal) {
    try {
        const [html] = await Promise.all([
            convertInWorker(text, language, signal),
            import(assetURL("vendor/purify.js")),
        ]);
        // In unsupported browsers, DOMPurify returns its input unsanitized.
        if (html === null || !globalThis.DOMPurify.isSupported) return null;
        return globalThis.DOMPurify.sanitize(html, sanitizerOptions);
    } catch {
        return null; // a library could not be loaded
    }
}

function convertInWorker(text, language, signal) {
    const worker = new Worker(workerURL("viewer/render-worker.js"), { type: "module" });
    return new Promise((resolve) => {
        const giveUp = () => resolve(null);
        worker.addEventListener("message", ({ data }) => resolve(data));
        worker.addEventListener("error", giveUp);
        signal.addEventListener("abort", giveUp);
        setTimeout(giveUp, timeoutMilliseconds);
        worker.postMessage({ text, language });
    }).finally(() => worker.terminate());
}
