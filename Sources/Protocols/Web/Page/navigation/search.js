// The search field, and the filters above its results.
import { h, icon } from "../base/dom.js";
import { defineCommands } from "../base/commands.js";
import { numberText, t } from "../base/messages.js";
import { hasRoute } from "../api/routes.js";
import { incompleteText } from "../list/search-hits.js";
import { searchFiltersOf } from "./search-filters.js";
import { state } from "../base/state.js";
import { go } from "./go.js";

const throttleMilliseconds = 60; // the minimum time between searches while typing

const searchInput = h("input", {
    type: "search",
    name: "q",
    placeholder: t("Search"),
    "aria-label": t("Search"),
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
export const searchNotice = h("p.search-notice", { role: "status" });

let previousPlace = null; // Escape returns to this place
let previousFolder = null; // { id, name } if that place is a folder
let shownFilters = [];

export function setUpSearch() {
    let timer = 0;
    let searched = 0;
    // A filter replaces the parameters in `names` by its own `parameters`.
    const search = ({ isTyped = false, names = [], parameters = {} } = {}) => {
        clearTimeout(timer);
        searched = performance.now();
        const text = searchInput.value.trim();
        if (!text) return leave();
        const isSearching = state.place.kind === "search";
        if (!isSearching) {
            const { id } = previousPlace = state.place;
            const name = document.querySelector("main").dataset.dropName;
            previousFolder = id && id !== "root" ? { id, name } : null;
        }
        const query = new URLSearchParams(state.place.query);
        for (const name of names) query.delete(name);
        for (const entry of Object.entries({ q: text, ...parameters })) query.set(...entry);
        go({ kind: "search", query: String(query), isTyped }, isSearching);
    };
    const leave = () => {
        clearTimeout(timer);
        searchInput.value = "";
        if (state.place.kind === "search") go(previousPlace ?? { kind: "folder", id: "root" });
    };
    searchFilters.addEventListener("change", ({ target }) => {
        const selects = [...searchFilters.querySelectorAll("select")];
        const index = selects.findIndex((select) => select === target);
        const { names, choices } = shownFilters[index];
        search({ names, parameters: choices[selects[index].selectedIndex].parameters });
    });
    searchInput.addEventListener("input", () => {
        clearTimeout(timer);
        const delay = searched + throttleMilliseconds - performance.now();
        timer = setTimeout(() => search({ isTyped: true }), delay);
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
            title: t("Search"),
            icon: "search",
            keys: ["/", "Ctrl+F"],
            isEnabled: () => !searchForm.hidden,
            run: () => searchInput.select(),
        },
    });
}

// Shows the facets in the filters, and why results may be missing. Call this after the listing has
// changed.
export function showSearchSummary() {
    const { place, listing } = state;
    const isSearching = place.kind === "search";
    // The previous summary stays until the results have arrived, like the previous rows.
    if (isSearching && !listing.isLoaded && shownFilters.length > 0) return;
    const response = isSearching && listing.firstPage || {};
    const notice = incompleteText(response);
    if (searchNotice.textContent !== notice) searchNotice.textContent = notice;
    shownFilters = isSearching
        ? searchFiltersOf(new URLSearchParams(place.query), response.facets, previousFolder)
        : [];
    shownFilters.forEach(showFilter);
}

function showFilter({ label, choices, chosen }, index) {
    const select = searchFilters.querySelectorAll("select")[index] ??
        searchFilters.appendChild(h("select", { "aria-label": label }));
    const titles = choices.map(({ title, count }) =>
        count ? `${title} (${numberText(count)})` : title
    );
    // Replacing the options would disturb a user who is choosing one.
    if (String(titles) !== String([...select.options].map((option) => option.text))) {
        select.replaceChildren(...titles.map((title) => h("option", {}, title)));
    }
    if (select.selectedIndex !== chosen) select.selectedIndex = chosen;
}

export function showSearchForm() {
    searchForm.hidden = !hasRoute("GET search") || Boolean(state.guest);
}

// Call this only when the place changes, because it replaces the text in the field.
export function showSearch() {
    showSearchForm();
    searchFilters.hidden = state.place.kind !== "search";
    if (state.place.kind !== "search") searchInput.value = "";
    else if (document.activeElement !== searchInput) {
        searchInput.value = new URLSearchParams(state.place.query).get("q") ?? "";
    }
}
