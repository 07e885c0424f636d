internal import CommandLine
internal import JSON
internal import Placement
internal import Schema

/// The storage reports of all nodes, combined.
struct StorageSummary {
    private let reports: [StorageReport]
    private let silentNodes: [UInt64]

    init(_ nodes: [ClusterLook.Node]) {
        reports = nodes.compactMap { $0.report?.storage }
        silentNodes = nodes.filter { $0.report?.storage == nil }.map(\.number)
    }

    private var countedCount: Int { reports.reduce(0) { $0 + Int($1.partitionCount) } }
    /// Partitions that no node has counted. Their state is unknown.
    private var uncountedCount: Int { max(0, PlacementTable.partitionCount - countedCount) }
    private var belowTargetCount: UInt64 { reports.reduce(0) { $0 + $1.belowTargetCount } }
    var lost: [String] { Set(reports.flatMap(\.lost)).sorted() }
    private var awaitedCount: Int { reports.reduce(0) { $0 + Int($1.awaitedCount) } }
    /// The time of the oldest count.
    var checked: UInt64 {
        reports.filter { $0.partitionCount > 0 }.map(\.checked).min() ?? 0
    }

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

    /// All copies are verified, and no chunk is moving.
    var isSettled: Bool { isWell && checked != 0 && awaitedCount == 0 && missingCount == 0 }

    /// Repair can't finish without the operator.
    var needsOperator: Bool { !lost.isEmpty || !silentNodes.isEmpty || isOutOfRoom }

    /// A node lacks copies, and has no room for a chunk of the largest size.
    private var isOutOfRoom: Bool {
        reports.contains {
            $0.byteCountFree < 16 << 20 && ($0.awaitedCount > 0 || $0.missingCount ?? 0 > 0)
        }
    }

    var isWell: Bool {
        belowTargetCount == 0 && uncountedCount == 0 && lost.isEmpty && silentNodes.isEmpty
            && !isOutOfRoom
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
        let moment = checked == 0 ? "not counted yet" : "as of \(date(checked))"
        lines.append(
            isSettled
                ? "all chunks have all of their verified copies, \(moment)"
                : "chunks with too few verified copies: \(belowTargetCount), \(moment)")
        if uncountedCount > 0 {
            lines.append(
                "\(uncountedCount) of \(PlacementTable.partitionCount) partitions aren't counted yet; "
                    + "look again in a minute")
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
            ("chunks_below_target", number(belowTargetCount)),
            ("checked_at", checked == 0 ? .null : .string(date(checked))),
            ("partitions_uncounted", number(uncountedCount)),
            ("partitions_awaited", number(awaitedCount)),
            ("copies_left", number(missingCount)),
            ("seconds_left", secondsLeft.map { number($0) } ?? .null),
            ("lost", array(lost.map { JSONValue(.string($0)) })),
            ("nodes_silent", array(silentNodes.map { JSONValue(number($0)) })),
            ("is_well", .boolean(isWell)),
        ])
    }
}
