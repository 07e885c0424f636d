// Shows the office editor in a frame. The editor loads and saves the file itself, through WOPI.
import { api } from "../api/client.js";
import { h } from "../base/dom.js";

// Returns the elements to show, and a function that starts the editor once they are shown.
// `onclose` is called when the user closes the document in the editor.
export async function officeFrame(item, onclose, signal) {
    const { url, ...fields } = await api("POST", `files/${item.file_id}/office`);
    const { origin } = new URL(url);
    const frame = h("iframe.office", {
        name: "office",
        title: item.name,
        allow: "clipboard-read; clipboard-write; fullscreen",
    });
    // A form keeps the token out of addresses and logs.
    const form = h(
        "form",
        {
            method: "post",
            action: `${url}&lang=${document.documentElement.lang}`,
            target: "office",
            hidden: true,
        },
        Object.entries(fields).map(([name, value]) => h("input", { type: "hidden", name, value })),
    );
    addEventListener("message", ({ source, origin: sender, data }) => {
        if (source !== frame.contentWindow || sender !== origin) return;
        if (String(data).includes('"UI_Close"')) onclose();
        if (String(data).includes('"App_LoadingStatus"')) {
            frame.contentWindow.postMessage('{"MessageId":"Host_PostmessageReady"}', origin);
        }
    }, { signal });
    return { parts: [frame, form], start: () => form.submit() };
}
