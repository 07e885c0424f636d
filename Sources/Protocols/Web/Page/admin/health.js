// Puts the response of `GET admin/status` into words. Each function returns { level, title, text },
// where `level` is "ok", "unknown", "warning" or "error".
import { durationText, timeText } from "../base/format.js";
import { plural, t } from "../base/messages.js";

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
    if (mayFail < 0) return t("Some files are unavailable until more nodes are back.");
    if (mayFail > 0) {
        const nodes = plural(mayFail, "{count} node", "{count} nodes");
        if (mayFailForData === mayFail) {
            return t("The cluster tolerates the failure of {nodes}.", { nodes });
        }
        const dataNodes = plural(mayFailForData, "{count} node", "{count} nodes");
        return t(
            "The cluster tolerates the failure of {nodes} for metadata, and of {dataNodes} for file data.",
            { nodes, dataNodes },
        );
    }
    if (nodes.length === 1) {
        return t(
            "Cairn runs on a single server, so keep a backup. Three servers can survive losing one.",
        );
    }
    return nodes.every((node) => node.reachable)
        ? t("The cluster can't tolerate a node failure. That takes at least three healthy nodes.")
        : t("The cluster can't tolerate another node failure. Bring the unreachable nodes back.");
}

export function replicaHealth({ storage, nodes }) {
    if (storage.chunks_lost > 0) {
        return {
            level: "error",
            title: plural(
                storage.chunks_lost,
                "{count} chunk unreadable",
                "{count} chunks unreadable",
            ),
            text: t(
                "Start all nodes and check their disks. “cairn admin storage lost-file list” lists the files.",
            ),
        };
    }
    if (storage.state === "unknown") {
        return {
            level: "unknown",
            title: t("Not known yet"),
            text: t("The nodes are still checking."),
        };
    }
    const text = storage.checked_at
        ? t("Last checked {time}", { time: timeText(storage.checked_at) })
        : t("The check is incomplete.");
    if (storage.state === "healthy") {
        const isAlone = nodesInService({ nodes }).length === 1;
        return {
            level: "ok",
            title: isAlone ? t("One copy of each file") : t("Fully replicated"),
            text,
        };
    }
    const title = storage.chunks_below_target > 0
        ? plural(
            storage.chunks_below_target,
            "{count} chunk under-replicated",
            "{count} chunks under-replicated",
        )
        : t("Replicas unavailable");
    return { level: "warning", title, text };
}

// Returns one entry for each region, as the argument of `backupHealth`.
export function backupSchedules(status) {
    const regions = Object.entries(status.region_backups ?? {});
    if (regions.length === 0) return [{ backups: status.backups, region: undefined }];
    return regions.map(([region, backups]) => ({ backups, region }));
}

export function backupHealth({ backups, region }) {
    if (!backups) return { level: "unknown", title: t("Unknown"), text: "" };
    const { state, last_backup: last, last_verification: verified, last_error: error } = backups;
    if (state === "off") {
        const text = region
            ? t("Turn them on with “cairn admin backup schedule set --data-region {region}”.", {
                region,
            })
            : t("Without backups, a failed disk or a mistake can destroy files permanently.");
        return { level: "unknown", title: t("Not scheduled"), text };
    }
    const verification = verified
        ? t("Verified: {time}", { time: timeText(verified.at) })
        : t("Not verified yet");
    const lastText = last
        ? t("Last good backup: {time}", { time: timeText(last.at) })
        : t("No backup yet");
    if (state === "starting") {
        return {
            level: "unknown",
            title: t("Starting"),
            text: t("The first backup isn't finished."),
        };
    }
    if (state === "healthy") {
        return { level: "ok", title: t("Up to date"), text: `${lastText}. ${verification}.` };
    }
    const titles = {
        failing: t("Failing"),
        unverified: t("Verification failed"),
        overdue: t("Overdue"),
    };
    return {
        level: backups.needs_operator ? "error" : "warning",
        title: titles[state],
        text: `${lastText}. ${
            error ? t("Error: {reason}", { reason: error.reason }) : t("See “cairn admin status”.")
        }`,
    };
}

// While a repair runs, the result also has `fraction`: the share of all replicas that are in place.
export function repairProgress({ storage, nodes }) {
    const { replicas_missing: leftCount, seconds_left: seconds } = storage;
    if (leftCount > 0) {
        const storedCount = nodes.reduce((sum, node) => sum + (node.chunks ?? 0), 0);
        return {
            level: "warning",
            title: plural(leftCount, "{count} replica to copy", "{count} replicas to copy"),
            text: seconds === null
                ? t("Estimating time left…")
                : t("Time left: {duration}", { duration: durationText(seconds) }),
            fraction: storedCount / (storedCount + leftCount),
        };
    }
    if (storage.partitions_pending > 0) {
        const text = plural(
            storage.partitions_pending,
            "{count} partition to move",
            "{count} partitions to move",
        );
        return { level: "unknown", title: t("Rebalancing"), text };
    }
    if (storage.needs_operator) {
        return {
            level: "warning",
            title: t("Waiting"),
            text: t("A node or a disk needs attention."),
        };
    }
    if (storage.state === "degraded") {
        return { level: "warning", title: t("Pending"), text: t("Repair starts automatically.") };
    }
    return {
        level: storage.state === "healthy" ? "ok" : "unknown",
        title: t("Idle"),
        text: nodesInService({ nodes }).length === 1
            ? t("A single server has no other copy to repair from.")
            : t("Lost or damaged copies are replaced automatically."),
    };
}
