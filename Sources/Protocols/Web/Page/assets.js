// The addresses of the files that aren't imported by name: workers, style sheets and libraries.
// This module is in the top folder, as the bundles are, so `path` means the same before and after
// bundling.
export function assetURL(path) {
    // A page that was opened offline comes from `/kept/`; see `service-worker.js`.
    return new URL(path, import.meta.url.replace("/kept/", "/web/")).href;
}

let scriptPolicy;

// Trusted Types require a policy for the URL of a worker. Pass only string literals.
export function workerURL(path) {
    scriptPolicy ??= globalThis.trustedTypes?.createPolicy("workers", {
        createScriptURL: assetURL,
    });
    return scriptPolicy?.createScriptURL(path) ?? assetURL(path);
}
