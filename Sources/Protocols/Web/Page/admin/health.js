// Puts the response of `GET admin/status` into words. Each function returns { level, title, text },
// where `level` is "ok", "unknown", "warning" or "error".
import { countText, durationText, timeText } from "../base/format.js";

// Returns the nodes that aren't drained. A drained node has no work, so it may be switched off.
function nodesInService({ nodes }) {
    return nodes.filter((node) => node.state !== "drained");
}

export function overallHealth(status) {
    const text = status.level === "unknown" ? "" : faultToleranceText(status);
    return { level: status.level, title: status.summary, text };
}

function faultToleranceText(status) {
    const { failure_tolerance: mayFail, file_data_failure_tolerance: mayFailForData } = status;
    const nodes = nodesInService(status);
    if (mayFail < 0) return "Some files are unavailable until more nodes are back.";
    if (mayFail > 0) {
        const text = `The cluster tolerates the failure of ${countText(mayFail, "node")}`;
        if (mayFailForData === mayFail) return `${text}.`;
        return `${text} for metadata, and of ${countText(mayFailForData, "node")} for file data.`;
    }
    if (nodes.length === 1) {
        return "Cairn runs on a single server, so keep a backup. Three servers can survive losing one.";
    }
    return nodes.every((node) => node.reachable)
        ? "The cluster can't tolerate a node failure. That takes at least three healthy nodes."
        : "The cluster can't tolerate another node failure. Bring the unreachable nodes back.";
}

export function replicaHealth({ storage, nodes }) {
    if (storage.chunks_lost > 0) {
        return {
            level: "error",
            title: `${countText(storage.chunks_lost, "chunk")} unreadable`,
            text:
                "Start all nodes and check their disks. “cairn admin storage lost-file list” lists the files.",
        };
    }
    if (storage.state === "unknown") {
        return { level: "unknown", title: "Not known yet", text: "The nodes are still checking." };
    }
    const text = storage.checked_at
        ? `Last checked ${timeText(storage.checked_at)}`
        : "The check is incomplete.";
    if (storage.state === "healthy") {
        const isAlone = nodesInService({ nodes }).length === 1;
        return { level: "ok", title: isAlone ? "One copy of each file" : "Fully replicated", text };
    }
    const title = storage.chunks_below_target > 0
        ? `${countText(storage.chunks_below_target, "chunk")} under-replicated`
        : "Replicas unavailable";
    return { level: "warning", title, text };
}

// Returns one entry for each region, as the argument of `backupHealth`.
export function backupSchedules(status) {
    const regions = Object.entries(status.region_backups ?? {});
    if (regions.length === 0) return [{ backups: status.backups, suffix: "" }];
    return regions.map(([region, backups]) => ({ backups, region, suffix: ` in ${region}` }));
}

export function backupHealth({ backups, region }) {
    if (!backups) return { level: "unknown", title: "Unknown", text: "" };
    const { state, last_backup: last, last_verification: verified, last_error: error } = backups;
    if (state === "off") {
        const flag = region ? ` --data-region ${region}` : "";
        const text = `Turn them on with “cairn admin backup schedule set${flag}”.`;
        return { level: "unknown", title: "Not scheduled", text };
    }
    const verification = verified ? `Verified: ${timeText(verified.at)}` : "Not verified yet";
    const lastText = last ? `Last good backup: ${timeText(last.at)}` : "No backup yet";
    if (state === "starting") {
        return { level: "unknown", title: "Starting", text: "The first backup isn't finished." };
    }
    if (state === "healthy") {
        return { level: "ok", title: "Up to date", text: `${lastText}. ${verification}.` };
    }
    const titles = { failing: "Failing", unverified: "Verification failed", overdue: "Overdue" };
    return {
        level: backups.needs_operator ? "error" : "warning",
        title: titles[state],
        text: `${lastText}. ${error ? `Error: ${error.reason}` : "See “cairn admin status”."}`,
    };
}

// While a repair runs, the result also has `fraction`: the share of all replicas that are in place.
export function repairProgress({ storage, nodes }) {
    const { replicas_missing: leftCount, seconds_left: seconds } = storage;
    if (leftCount > 0) {
        const storedCount = nodes.reduce((sum, node) => sum + (node.chunks ?? 0), 0);
        return {
            level: "warning",
            title: `${countText(leftCount, "replica")} to copy`,
            text: seconds === null
                ? "Estimating time left…"
                : `Time left: ${durationText(seconds)}`,
            fraction: storedCount / (storedCount + leftCount),
        };
    }
    if (storage.partitions_pending > 0) {
        const text = `${countText(storage.partitions_pending, "partition")} to move`;
        return { level: "unknown", title: "Rebalancing", text };
    }
    if (storage.needs_operator) {
        return { level: "warning", title: "Waiting", text: "A node or a disk needs attention." };
    }
    if (storage.state === "degraded") {
        return { level: "warning", title: "Pending", text: "Repair starts automatically." };
    }
    return {
        level: storage.state === "healthy" ? "ok" : "unknown",
        title: "Idle",
        text: nodesInService({ nodes }).length === 1
            ? "A single server has no other copy to repair from."
            : "Lost or damaged copies are replaced automatically.",
    };
}
