// The search field, and the filters above its results.
import { h, icon } from "../base/dom.js";
import { defineCommands } from "../base/commands.js";
import { hasRoute } from "../api/routes.js";
import { state } from "../base/state.js";

const throttleMilliseconds = 60; // the minimum time between searches while typing
const dayMilliseconds = 86_400_000;

const searchInput = h("input", {
    type: "search",
    name: "q",
    placeholder: "Search",
    "aria-label": "Search",
    enterkeyhint: "search",
});
export const searchForm = h(
    "form.search",
    { role: "search", hidden: true },
    icon("search"),
    searchInput,
    h("kbd", { "aria-hidden": "true" }, "/"),
);
export const searchFilters = h("div.filters", { hidden: true });

// Each filter has a title, and the parameters that it adds to the query.
const kindFilters = {
    "": ["Any type", {}],
    folders: ["Folders", { type: "folder" }],
    images: ["Images", { mime: "image/" }],
    videos: ["Videos", { mime: "video/" }],
    audio: ["Audio", { mime: "audio/" }],
    documents: ["PDFs", { mime: "application/pdf" }],
};
const timeFilters = {
    "": ["Any time", 0],
    day: ["Last 24 hours", 1],
    week: ["Last 7 days", 7],
    month: ["Last 30 days", 30],
    year: ["Last 12 months", 365],
};

let previousPlace = null; // Escape returns to this place
const filterValues = { kind: "", time: "", folder: "" };
const folderOption = h("option", { value: "folder" });

// `go(place, isReplaced)` shows the results.
export function setUpSearch(go) {
    let timer = 0;
    let searched = 0;
    const search = () => {
        clearTimeout(timer);
        searched = performance.now();
        const text = searchInput.value.trim();
        if (!text) return leave();
        if (state.place.kind !== "search") {
            previousPlace = state.place;
            folderOption.hidden = !previousPlace.id || previousPlace.id === "root";
            folderOption.textContent = `In “${document.querySelector("main").dataset.dropName}”`;
        }
        go({ kind: "search", query: queryOf(text) }, state.place.kind === "search");
    };
    const leave = () => {
        clearTimeout(timer);
        searchInput.value = "";
        if (state.place.kind === "search") go(previousPlace ?? { kind: "folder", id: "root" });
    };
    const choice = (name, filters, label) =>
        h("select", {
            "aria-label": label,
            onchange: (event) => {
                filterValues[name] = event.target.value;
                search();
            },
        }, Object.entries(filters).map(([value, [title]]) => h("option", { value }, title)));
    const everywhere = choice("folder", { "": ["Anywhere"] }, "Location");
    everywhere.append(folderOption);
    searchFilters.append(
        everywhere,
        choice("kind", kindFilters, "Type"),
        choice("time", timeFilters, "Modified"),
    );
    searchInput.addEventListener("input", () => {
        clearTimeout(timer);
        timer = setTimeout(search, searched + throttleMilliseconds - performance.now());
    });
    searchForm.addEventListener("submit", (event) => {
        event.preventDefault();
        search();
        document.querySelector(".grid").focus();
    });
    searchInput.addEventListener("keydown", (event) => {
        if (event.key === "Escape") {
            event.preventDefault();
            leave();
            document.querySelector(".grid").focus();
        } else if (event.key === "ArrowDown") {
            event.preventDefault();
            document.querySelector(".grid").focus();
            state.selection?.only(0);
        }
    });
    defineCommands({
        search: {
            title: "Search",
            icon: "search",
            keys: ["/", "Ctrl+F"],
            isEnabled: () => !searchForm.hidden,
            run: () => searchInput.select(),
        },
    });
}

function queryOf(text) {
    const days = timeFilters[filterValues.time][1];
    const since = days
        ? { modified_after: new Date(Date.now() - days * dayMilliseconds).toISOString() }
        : {};
    const where = filterValues.folder && !folderOption.hidden
        ? { folder_id: previousPlace.id }
        : {};
    return String(
        new URLSearchParams({ q: text, ...kindFilters[filterValues.kind][1], ...since, ...where }),
    );
}

export function showSearch() {
    searchForm.hidden = !hasRoute("GET search") || Boolean(state.guest);
    searchFilters.hidden = state.place.kind !== "search";
    if (state.place.kind !== "search") searchInput.value = "";
    else if (document.activeElement !== searchInput) {
        searchInput.value = new URLSearchParams(state.place.query).get("q") ?? "";
    }
}
