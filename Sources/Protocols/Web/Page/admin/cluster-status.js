// Renders the cluster's status: overall health, replicas, repair, disk usage, backups and the nodes.
import { h, icon } from "../base/dom.js";
import { sizeText } from "../base/format.js";
import {
    backupHealth,
    backupSchedules,
    overallHealth,
    repairProgress,
    replicaHealth,
} from "./health.js";
import { table } from "./table.js";
import { renderTiers } from "./tiers.js";
import { api } from "../api/client.js";
import { errorMessage } from "../api/request.js";

const levelIcons = { ok: "check", unknown: "clock", warning: "warning", error: "warning" };
const groupNames = { control: "accounts and settings", map: "key-value store" };
const listedGroupCountMax = 4;
const leaderColumn = 3;

export function clusterStatus() {
    const element = h("section", {});
    const refresh = async () => {
        const parts = await api("GET", "admin/status")
            .then(renderClusterStatus, (error) => [h("p", {}, errorMessage(error))]);
        const hadFocus = element.contains(document.activeElement);
        element.replaceChildren(...parts);
        if (hadFocus) element.querySelector(".table")?.focus({ preventScroll: true });
    };
    return { element, refresh };
}

function renderClusterStatus(status) {
    const { level, title, text } = overallHealth(status);
    // A single node leads all Raft groups, so its table needs no column for leaderships.
    const hasLeaders = status.nodes.length > 1;
    const columns = (cells) => hasLeaders ? cells : cells.toSpliced(leaderColumn, 1);
    return [
        h(
            `div.status-banner.level-${level}`,
            {},
            icon(levelIcons[level]),
            h("div", {}, h("h2", {}, title), h("p", {}, text)),
        ),
        h(
            "div.cards",
            {},
            card("Copies of files", replicaHealth(status)),
            card("Repair", repairProgress(status)),
            card("Disk usage", diskUsage(status.nodes)),
            ...backupSchedules(status).map((one) =>
                card(`Backups${one.suffix}`, backupHealth(one))
            ),
        ),
        ...renderTiers(status.tiers),
        h("h2", {}, "Nodes"),
        h(
            "p.hint",
            {},
            "A node is a server that runs Cairn.",
            hasLeaders && " A leader coordinates changes. If it fails, the others elect a new one.",
        ),
        table(
            "Nodes",
            columns(["Node", "Status", "Disk usage", "Leader for", "Problems"]),
            status.nodes.map(nodeRow).map(columns),
        ),
    ];
}

function card(name, { level, title, text, fraction = undefined }) {
    return h(
        `div.card.level-${level}`,
        {},
        h("h3", {}, name),
        h("p.card-value", {}, title),
        fraction !== undefined && h("progress", { max: 1, value: fraction, "aria-label": name }),
        h("p.hint", {}, text),
    );
}

// The capacity is what the chunks use plus what is free, so other data on a disk doesn't count.
function diskUsage(nodes) {
    const reporting = nodes.filter((node) => node.bytes !== null);
    if (reporting.length === 0) return { level: "unknown", title: "Unknown", text: "" };
    const used = reporting.reduce((sum, node) => sum + node.bytes, 0);
    const capacity = reporting.reduce((sum, node) => sum + node.bytes_free, used);
    const fraction = capacity > 0 ? used / capacity : 1;
    return {
        level: fraction > 0.9 ? "warning" : "ok",
        title: `${sizeText(used)} of ${sizeText(capacity)}`,
        text: reporting.length < nodes.length
            ? `On ${reporting.length} of ${nodes.length} nodes`
            : "Includes all copies. Files up to 16 kB aren't counted.",
        fraction,
    };
}

function nodeRow(node) {
    const { level, title, fraction } = diskUsage([node]);
    const label = `Disk usage of ${node.name}`;
    return [
        node.name,
        nodeState(node),
        fraction === undefined ? "–" : h(
            `div.disk-usage.level-${level}`,
            {},
            title,
            h("progress", { max: 1, value: fraction, "aria-label": label }),
        ),
        ledGroupsText(node),
        node.problems.length > 0
            ? h("ul", {}, node.problems.map((problem) => h("li", {}, capitalized(problem))))
            : "–",
    ];
}

function nodeState({ state, reachable: isReached, problems }) {
    const badge = (level, text) => h(`span.node-state.level-${level}`, {}, text);
    if (!isReached && state !== "drained") return badge("error", "Unreachable");
    if (state !== "active") return badge("unknown", capitalized(state));
    return problems.length > 0 ? badge("warning", "Degraded") : badge("ok", "Online");
}

function ledGroupsText({ led_groups: groups, led_group_count: count }) {
    const names = groups.slice(0, listedGroupCountMax).map(({ group, kind }) =>
        kind === "shard" ? `file metadata (shard ${group})` : groupNames[kind]
    );
    const rest = count > names.length ? ` and ${count - names.length} more` : "";
    return capitalized(names.join(", ") || "–") + rest;
}

function capitalized(text) {
    return text.charAt(0).toUpperCase() + text.slice(1);
}
