// Renders the cluster's status: overall health, replicas, repair, disk usage, backups and the nodes.
import { h, icon } from "../base/dom.js";
import { sizeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";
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
const groupNames = { control: t("accounts and settings"), map: t("key-value store") };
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
            card(t("Copies of files"), replicaHealth(status)),
            card(t("Repair"), repairProgress(status)),
            card(t("Disk usage"), diskUsage(status.nodes)),
            ...backupSchedules(status).map((one) =>
                card(
                    one.region ? t("Backups in {region}", { region: one.region }) : t("Backups"),
                    backupHealth(one),
                )
            ),
        ),
        ...renderTiers(status.tiers),
        h("h2", {}, t("Nodes")),
        h(
            "p.hint",
            {},
            t("A node is a server that runs Cairn."),
            hasLeaders &&
                [" ", t("A leader coordinates changes. If it fails, the others elect a new one.")],
        ),
        hasLeaders && clusterPicture(status),
        table(
            t("Nodes"),
            columns([t("Node"), t("Status"), t("Disk usage"), t("Leader for"), t("Problems")]),
            status.nodes.map(nodeRow).map(columns),
        ),
    ].filter(Boolean);
}

// Draws the nodes in their zones. The table below has the same facts for screen readers.
function clusterPicture(status) {
    const tile = (node) => {
        const { level, fraction } = diskUsage([node]);
        return h(
            `div.card.level-${level}`,
            {},
            h("p.card-value", {}, icon("server"), node.name),
            nodeState(node),
            fraction !== undefined && h("progress", { max: 1, value: fraction }),
            node.led_group_count > 0 &&
                h(
                    "p.hint",
                    {},
                    plural(node.led_group_count, "Leads {count} group", "Leads {count} groups"),
                ),
        );
    };
    const zones = [...Map.groupBy(status.nodes, (node) => node.zone)];
    return h(
        "div.zones",
        { "aria-hidden": true },
        zones.map(([zone, nodes]) =>
            h(
                "div.zone",
                {},
                h("p.hint", {}, zone ? t("Zone {zone}", { zone }) : t("No zone")),
                nodes.map(tile),
            )
        ),
    );
}

export function card(name, { level, title, text, fraction = undefined }) {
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
    if (reporting.length === 0) return { level: "unknown", title: t("Unknown"), text: "" };
    const used = reporting.reduce((sum, node) => sum + node.bytes, 0);
    const capacity = reporting.reduce((sum, node) => sum + node.bytes_free, used);
    const fraction = capacity > 0 ? used / capacity : 1;
    return {
        level: fraction > 0.9 ? "warning" : "ok",
        title: t("{part} of {total}", { part: sizeText(used), total: sizeText(capacity) }),
        text: reporting.length < nodes.length
            ? t("On {part} of {total} nodes", { part: reporting.length, total: nodes.length })
            : t("Includes all copies. Files up to 16 kB aren't counted."),
        fraction,
    };
}

function nodeRow(node) {
    const { level, title, fraction } = diskUsage([node]);
    const label = t("Disk usage of {name}", { name: node.name });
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
    if (!isReached && state !== "drained") return badge("error", t("Unreachable"));
    if (state !== "active") return badge("unknown", capitalized(state));
    return problems.length > 0 ? badge("warning", t("Degraded")) : badge("ok", t("Online"));
}

function ledGroupsText({ led_groups: groups, led_group_count: count }) {
    const names = groups.slice(0, listedGroupCountMax).map(({ group, kind }) =>
        kind === "shard" ? t("file metadata (shard {group})", { group }) : groupNames[kind]
    );
    const rest = count > names.length
        ? " " + t("and {count} more", { count: count - names.length })
        : "";
    return capitalized(names.join(", ") || "–") + rest;
}

function capitalized(text) {
    return text.charAt(0).toUpperCase() + text.slice(1);
}
