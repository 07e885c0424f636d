// Tracks which API routes the server offers. The page hides features whose routes are missing, for
// example during an upgrade.
import { request } from "./request.js";
import { loadPreference, savePreference, state, update } from "../base/state.js";

let knownRoutes = new Set(loadPreference("routes", []));

// Returns whether the server offers a route, written like "GET folders/{}/zip", without parameter
// names. Returns true if no route is given, and on the first visit until the routes have loaded.
export function hasRoute(route) {
    return !route || knownRoutes.size === 0 || knownRoutes.has(route);
}

// There are no formats while the editor is off or down.
export async function refreshOffice() {
    const office = await request("GET", "office", { access: state.access })
        .catch(() => ({ edit: [], view: [] }));
    update({ office });
    return office;
}

// Returns whether the routes have changed since the last visit.
export async function refreshRoutes() {
    const { paths } = await request("GET", "openapi.json");
    const routes = Object.entries(paths).flatMap(([path, methods]) =>
        Object.keys(methods)
            .map((method) =>
                `${method.toUpperCase()} ${path.slice("/api/v1/".length).replace(/\{\w+\}/g, "{}")}`
            )
    );
    const isNew = routes.length !== knownRoutes.size ||
        routes.some((route) => !knownRoutes.has(route));
    knownRoutes = new Set(routes);
    savePreference("routes", routes);
    update({ routeCount: routes.length });
    return isNew;
}
