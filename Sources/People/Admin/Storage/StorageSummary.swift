internal import Cluster
internal import CommandLine
internal import JSON
internal import Placement
internal import Schema

/// The storage reports of all nodes, combined.
struct StorageSummary {
    private let reports: [StorageReport]
    private let silentNodes: [UInt64]
    private let failedDisks: [UInt64]
    /// The replicas that each chunk can have on the nodes that answer.
    private let replicaCount: Int
    /// Any node may have found these, also one that stores nothing.
    let lost: [String]

    init(_ all: [ClusterLook.Node]) {
        let nodes = all.filter { $0.node.row.roles.storage && !$0.isResting }
        reports = nodes.compactMap { $0.report?.storage }
        silentNodes = nodes.filter { $0.report?.storage == nil }.map(\.number)
        failedDisks = nodes.filter { $0.report?.storage?.diskFailure != nil }.map(\.number)
        let answering = nodes.filter { $0.report != nil }.map(\.node)
        replicaCount = min(answering.placementMembers.count, PlacementTable.copyCountMax)
        lost = Set(all.flatMap { $0.report?.storage?.lost ?? [] }).sorted()
    }

    /// The reports that have counted partitions under the latest placement. Counts under different
    /// placements may overlap, and so can't be added up.
    private var counts: [StorageReport] {
        func stage(_ report: StorageReport) -> (UInt64, Int) {
            (report.epoch ?? 0, report.isPlacementChanging == false ? 1 : 0)
        }
        guard let latest = reports.map(stage).max(by: <) else { return [] }
        return reports.filter {
            stage($0) == latest && $0.partitionCount > 0 && $0.isCounted(forReplicas: replicaCount)
        }
    }

    private var countedCount: Int { counts.reduce(0) { $0 + Int($1.partitionCount) } }
    /// Partitions that no node has counted. Their state is unknown.
    private var uncountedCount: Int { max(0, PlacementTable.partitionCount - countedCount) }
    /// A node may be counted twice while another doesn't answer, so the sum alone proves nothing.
    private var isCounted: Bool {
        uncountedCount == 0 && reports.allSatisfy { $0.checked != 0 || $0.diskFailure != nil }
    }

    /// When the oldest search for lost chunks began. Nil until all partitions have been searched.
    private var searched: UInt64? {
        let times = counts.map(\.searched)
        return isCounted && !times.contains(nil) ? times.compactMap(\.self).min() : nil
    }

    private var belowTargetCount: UInt64 { reports.reduce(0) { $0 + $1.belowTargetCount } }
    private var awaitedCount: Int { reports.reduce(0) { $0 + Int($1.awaitedCount) } }
    /// The time of the oldest count.
    var checked: UInt64 { isCounted ? counts.map(\.checked).min() ?? 0 : 0 }

    private var missingCount: UInt64 { reports.compactMap(\.missingCount).reduce(0, +) }
    var copiedCount: UInt64 { reports.reduce(0) { $0 + $1.repairedCount } }
    /// Nodes copy in parallel, so the slowest determines the time.
    private var secondsLeft: UInt64? { reports.compactMap(\.secondsLeft).max() }

    /// Nil if no copies are being made.
    var progressText: String? {
        guard missingCount > 0 else { return nil }
        let byteCountEach =
            reports.reduce(0) { $0 + $1.byteCount }
            / max(1, reports.reduce(0) { $0 + $1.chunkCount })
        let most = reports.compactMap(\.missingCount).max() ?? 0
        return
            "about \(missingCount) copies (\(shortByteCount(missingCount * byteCountEach))) are still to "
            + "be made, \(100 * most / missingCount) % of them by one node"
            + (secondsLeft.map { "; at the present pace that takes \(roughTime(Double($0)))" } ?? "")
    }

    enum State: String {
        /// The nodes have shown that each chunk of a file has all of its replicas.
        case healthy
        case degraded
        /// No problem is known, but the count or the search for lost chunks hasn't finished.
        case unknown
    }

    var state: State {
        if belowTargetCount > 0 || needsOperator { return .degraded }
        return searched == nil ? .unknown : .healthy
    }

    /// All copies are verified, and no chunk is moving.
    var isWell: Bool { state == .healthy && awaitedCount == 0 && missingCount == 0 }

    /// Repair can't finish without the operator.
    var needsOperator: Bool {
        !lost.isEmpty || !silentNodes.isEmpty || !failedDisks.isEmpty || isOutOfRoom
    }

    /// A node lacks copies, and has no room for a chunk of the largest size.
    private var isOutOfRoom: Bool {
        reports.contains {
            $0.byteCountFree < 16 << 20 && ($0.awaitedCount > 0 || $0.missingCount ?? 0 > 0)
        }
    }

    /// Nil once the count and the search have finished.
    private var unknownText: String? {
        guard searched == nil else { return nil }
        return isCounted
            ? "not known yet whether chunks are lost: the search for them hasn't finished"
            : "not known yet whether all chunks have their copies: the nodes are still counting"
    }

    /// Nil if nothing is lost.
    var lossText: String? {
        guard !lost.isEmpty else { return nil }
        let count = lost.count < 100 ? "\(lost.count)" : "at least 100"
        return
            "\(count) chunks of files have no copy that can be read. Start all nodes, and look whether "
            + "their disks are mounted. If these are lost, save the files from a backup (`cairn admin "
            + "export`, `cairn put --again`): \(lost.prefix(5).joined(separator: " "))"
    }

    /// The number of nodes with less than a tenth of their space free. Such nodes collect garbage
    /// continuously.
    var fullCount: Int {
        reports.count(where: \.isNearlyFull)
    }

    /// The advice that `cairn admin status` prints.
    var advice: [String] {
        if let lossText { return [lossText] }
        var advice: [String] = []
        if belowTargetCount > 0, silentNodes.isEmpty {
            advice.append(
                "\(belowTargetCount) chunks have too few copies, and get them by themselves; `cairn "
                    + "admin storage status` shows how it goes")
        }
        if state == .unknown, let unknownText { advice.append(unknownText + "; look again soon") }
        if fullCount > 0 {
            advice.append(
                "\(fullCount) of \(reports.count) nodes have less than a tenth of their room for files "
                    + "left; add a node, or delete files and empty the trash, which gives room back after "
                    + "about an hour")
        }
        return advice
    }

    var text: String {
        var lines: [String] = []
        if isWell {
            lines.append("all chunks have all of their verified copies, as of \(date(checked))")
        } else if isCounted {
            lines.append(
                "chunks with too few verified copies: \(belowTargetCount), as of \(date(checked))")
        } else if belowTargetCount > 0 {
            lines.append("chunks with too few verified copies: \(belowTargetCount) so far")
        }
        if let unknownText { lines.append(unknownText) }
        if !failedDisks.isEmpty {
            lines.append(
                "the disks of nodes \(failedDisks) are out of service: their copies don't count. "
                    + "Repair or replace them, and restart the nodes; `cairn admin status` has the errors"
            )
        }
        if !silentNodes.isEmpty {
            lines.append(
                "nodes \(silentNodes) don't answer: their copies count as missing. Start them again; or "
                    + "for a node that is gone for good, `cairn admin node remove NODE --dead`")
        }
        if awaitedCount > 0 {
            lines.append("\(awaitedCount) partitions are being copied to their new owners")
        }
        if isOutOfRoom {
            lines.append(
                "a full disk can't take its copies; add a node, or delete files and empty the trash"
            )
        }
        if let progressText { lines.append(progressText) }
        if let lossText { lines.append(lossText) }
        let (free, used) = (
            reports.reduce(0) { $0 + $1.byteCountFree }, reports.reduce(0) { $0 + $1.byteCount }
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
            ("partitions_awaited", number(awaitedCount)),
            ("copies_left", number(missingCount)),
            ("seconds_left", secondsLeft.map { number($0) } ?? .null),
            ("lost", array(lost.map { JSONValue(.string($0)) })),
            ("losses_searched_at", searched.map { .string(date($0)) } ?? .null),
            ("disks_failed", array(failedDisks.map { JSONValue(number($0)) })),
            ("nodes_silent", array(silentNodes.map { JSONValue(number($0)) })),
            ("is_well", .boolean(isWell)),
        ])
    }
}
