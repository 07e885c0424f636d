// Which routes the servers have. During an upgrade, and before a feature is there, the page hides what needs
// a route that is missing.
import { request } from "./request.js";
import { remember, remembered, update } from "../base/state.js";

let knownRoutes = new Set(remembered("routes", []));

// "GET folders/{}/zip"; the names of parameters don't matter. Places without a route are always there.
export function hasRoute(route) {
    return !route || knownRoutes.has(route);
}

// Gives whether something has changed since the last visit.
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
    remember("routes", routes);
    update({ routeCount: routes.length });
    return isNew;
}
