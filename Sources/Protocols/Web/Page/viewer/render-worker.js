// Converts Markdown and source code to HTML, with marked and Prism. The result is untrusted until
// `render-text.js` has sanitized it.
//
// The worker gets one message, { text, language }, and replies with the HTML or with null.

async function highlight(code, language) {
    // Without these options, Prism would answer this worker's messages itself.
    globalThis.Prism ??= { manual: true, disableWorkerMessageHandler: true };
    await import("../vendor/prism.js");
    const { languages, hooks } = globalThis.Prism;
    // Prism's table of languages also holds a few functions.
    if (!Object.hasOwn(languages, language) || typeof languages[language] !== "object") return null;
    if (!hooks.all.wrap.includes(markToken)) hooks.add("wrap", markToken);
    return globalThis.Prism.highlight(code, languages[language], language);
}

// The sanitizer allows no classes, because a document could imitate the page with them.
function markToken(token) {
    token.attributes = { "data-token": token.classes.slice(1).join(" ") };
    token.classes = [];
}

async function markdownToHTML(text) {
    await import("../vendor/marked.js");
    const { marked } = globalThis;
    const renderer = new marked.Renderer();
    const options = { ...marked.defaults, headerIds: false, mangle: false, renderer };
    // Loading an image would send a request in the reader's name, so images become links.
    renderer.image = (url, title, label) => renderer.link(url, title, label || "Image");
    renderer.checkbox = (isChecked) => (isChecked ? "☑ " : "☐ ");
    const tokens = marked.lexer(text, options);
    const codeBlocks = [];
    marked.walkTokens(tokens, (token) => {
        // Demote Markdown headings, because the page has its own h1.
        if (token.type === "heading") token.depth = Math.min(6, token.depth + 1);
        if (token.type === "code" && token.lang) codeBlocks.push(token);
    });
    for (const block of codeBlocks) {
        const html = await highlight(block.text, languageOf(block.lang.split(/\s/)[0]));
        if (html !== null) Object.assign(block, { text: html, escaped: true });
    }
    return marked.parser(tokens, options);
}

// These file extensions are not among Prism's own aliases.
const languagesByExtension = new Map(Object.entries({
    cc: "cpp",
    cfg: "ini",
    h: "c",
    mjs: "javascript",
    mk: "makefile",
    pl: "perl",
    proto: "protobuf",
    rs: "rust",
    sh: "bash",
}));

function languageOf(name) {
    return languagesByExtension.get(name.toLowerCase()) ?? name.toLowerCase();
}

addEventListener("message", async ({ data: { text, language } }) => {
    const html = language === "markdown"
        ? markdownToHTML(text)
        : highlight(text, languageOf(language));
    postMessage(await html.catch(() => null));
});
