// The sections of the administration page for background jobs and search indexes.
import { errorMessage } from "../api/request.js";
import { h } from "../base/dom.js";
import { durationText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
import { table } from "./table.js";
import { api } from "../api/client.js";

const kindNames = {
    scan: t("Virus scan"),
    mail: t("Email"),
    push: t("Push notifications"),
    text: t("Text extraction"),
    thumbnail: t("Thumbnails"),
    edit: t("Edited texts"),
    embed: t("Embeddings"),
    ocr: t("Text recognition"),
    maintenance: t("Maintenance"),
};

// Returns { element, refresh }. A slow response is awaited before the next request is sent.
export function backgroundJobs() {
    const element = h("div.panel-sections", {});
    let isLoading = false;
    const refresh = async () => {
        if (isLoading) return;
        isLoading = true;
        try {
            const { jobs, search_indexes } = await api("GET", "admin/jobs");
            const tables = () => [...element.querySelectorAll(".table")];
            const focused = tables().indexOf(document.activeElement);
            element.replaceChildren(jobsSection(jobs), indexesSection(search_indexes));
            tables()[focused]?.focus({ preventScroll: true });
        } catch (error) {
            element.replaceChildren(jobsSection(null, errorMessage(error)));
        }
        isLoading = false;
    };
    return { element, refresh };
}

function jobsSection(jobs, problem = t("Unknown, because a shard doesn't answer.")) {
    const title = h("h2", {}, t("Background jobs"));
    if (!jobs) return h("section", {}, title, h("p.hint", {}, problem));
    return h(
        "section",
        {},
        title,
        jobs.some(({ dead }) => dead > 0) && h(
            "p.hint",
            {},
            t("Dead jobs have failed too often. See “cairn admin job list”, and then “retry”."),
        ),
        table(
            t("Background jobs"),
            [t("Kind"), t("Running"), t("Waiting"), t("Dead"), t("Longest wait"), t("Blocked by")],
            jobs.map(jobsRow),
        ),
    );
}

function jobsRow({ kind, running, waiting, dead, backfilling_drives: drives, due, obstacles }) {
    const seconds = due && waiting + drives > 0 ? (Date.now() - Date.parse(due)) / 1000 : 0;
    return [
        kindNames[kind] ?? kind,
        String(running),
        drives > 0
            ? plural(
                drives,
                "{waiting}, and older files in {count} drive",
                "{waiting}, and older files in {count} drives",
                { waiting },
            )
            : String(waiting),
        dead > 0 ? h("span.node-state.level-warning", {}, String(dead)) : "0",
        seconds >= 1 ? durationText(seconds) : "–",
        obstacles.length > 0 ? h("ul", {}, obstacles.map((text) => h("li", {}, text))) : "–",
    ];
}

function indexesSection(indexes) {
    const row = ({ name, behind, lag_milliseconds: lag }) => {
        if (behind === null) return [name, t("Unknown"), t("Unknown")];
        return [name, String(behind), lag >= 1000 ? durationText(lag / 1000) : t("Up to date")];
    };
    return h(
        "section",
        {},
        h("h2", {}, t("Search indexes")),
        h("p.hint", {}, t("The lag is how long a change has waited to be indexed.")),
        table(t("Search indexes"), [t("Node"), t("Drives behind"), t("Lag")], indexes.map(row)),
    );
}
