internal import Cluster
internal import CommandLine
internal import JSON
internal import Schema

extension StorageSummary {
    /// Describes the progress of chunk repair. Nil if no repair is in progress.
    var progressText: String? {
        guard missingCount > 0 else { return nil }
        let byteCountEach =
            reports.reduce(0) { $0 + $1.byteCount }
            / max(1, reports.reduce(0) { $0 + $1.chunkCount })
        let most = reports.compactMap(\.missingCount).max() ?? 0
        return
            "about \(missingCount) replicas (\(shortByteCount(missingCount * byteCountEach))) "
            + "remain to be copied, \(100 * most / missingCount)% of them to one node"
            + (secondsLeft.map { "; at this rate that takes \(approximateDuration(Double($0)))" }
                ?? "")
    }

    /// Says which checks of the chunks are unfinished. Nil once the search for lost chunks has
    /// finished.
    private var unknownText: String? {
        guard searched == nil else { return nil }
        return isCounted
            ? "not known yet whether chunks are lost: the search for them hasn't finished"
            : "not known yet whether any chunks lack replicas: the nodes are still counting"
    }

    /// Describes the lost chunks. Nil if there are none.
    var lossText: String? {
        guard !lost.isEmpty else { return nil }
        let count = lost.count < 100 ? "\(lost.count)" : "at least 100"
        return
            "\(count) chunks of files have no readable replica. Start all nodes, and check that "
            + "their disks are mounted. With a cold store, run `cairn admin cold verify`. "
            + "`cairn admin storage lost-file list` lists the files. Scheduled backups bring them back by "
            + "themselves. Otherwise upload them again with `cairn put --force`. The chunks include "
            + "\(lost.prefix(5).joined(separator: " "))"
    }

    /// The advice that `cairn admin status` prints.
    var advice: [String] {
        if let lossText { return [lossText] }
        var advice: [String] = []
        if belowTargetCount > 0, silentNodes.isEmpty {
            advice.append(
                "\(belowTargetCount) chunks are under-replicated, and are being repaired; `cairn "
                    + "admin storage status` shows the progress")
        }
        if state == .unknown, let unknownText { advice.append(unknownText + "; check again soon") }
        if fullCount > 0 {
            advice.append(
                "\(fullCount) of \(reports.count) nodes have less than 10% of their space free; "
                    + "add a node, or delete files and empty the trash, which frees space after "
                    + "about an hour")
        }
        return advice
    }

    var text: String {
        var lines: [String] = []
        if isWell {
            let state =
                reports.count == 1 ? "stored, on one node and without replicas" : "fully replicated"
            lines.append("all chunks are \(state), as of \(date(checked))")
        } else if isCounted {
            lines.append(
                "under-replicated chunks: \(belowTargetCount), as of \(date(checked))")
        } else if belowTargetCount > 0 {
            lines.append("under-replicated chunks: \(belowTargetCount) so far")
        }
        if let unknownText { lines.append(unknownText) }
        if !failedDisks.isEmpty {
            lines.append(
                "disks of nodes \(failedDisks) are out of service: their replicas don't count. "
                    + "Repair or replace them, and restart the nodes; `cairn admin status` has "
                    + "the errors"
            )
        }
        if !silentNodes.isEmpty {
            lines.append(
                "nodes \(silentNodes) are unreachable: their replicas count as missing. Start "
                    + "them, or remove a permanently lost node with `cairn admin node remove "
                    + "NODE --dead`")
        }
        if awaitedCount > 0 {
            lines.append("\(awaitedCount) partitions are being copied to their new owners")
        }
        if isOutOfSpace {
            lines.append(
                "a full disk can't store its replicas; add a node, or delete files and empty the "
                    + "trash"
            )
        }
        if let progressText { lines.append(progressText) }
        if let lossText { lines.append(lossText) }
        let (free, used) = (
            reports.reduce(0) { $0 + $1.byteCountFree },
            reports.reduce(0) { $0 + $1.byteCountOnDisk }
        )
        lines.append("\(shortByteCount(used)) used on all disks, \(shortByteCount(free)) free")
        return lines.joined(separator: "\n")
    }

    var json: JSONValue {
        object([
            ("state", .string(state.rawValue)),
            (
                "chunks_below_target",
                isCounted || belowTargetCount > 0 ? number(belowTargetCount) : .null
            ),
            ("checked_at", checked == 0 ? .null : .string(date(checked))),
            ("partitions_uncounted", number(uncountedCount)),
            ("partitions_pending", number(awaitedCount)),
            ("replicas_missing", number(missingCount)),
            ("seconds_left", secondsLeft.map { number($0) } ?? .null),
            ("lost", array(lost.map { JSONValue(.string($0)) })),
            ("losses_searched_at", searched.map { .string(date($0)) } ?? .null),
            ("disks_failed", array(failedDisks.map { JSONValue(number($0)) })),
            ("nodes_unreachable", array(silentNodes.map { JSONValue(number($0)) })),
            ("healthy", .boolean(isWell)),
        ])
    }
}
