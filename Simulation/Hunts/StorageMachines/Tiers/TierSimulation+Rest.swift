internal import Crypto
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld

// The state that a cluster must reach without faults and users.
extension TierSimulation {
    /// Runs until `obstacle` returns nil. Some calls that a fault has hit take 30 s to time out.
    func wait(
        _ occasion: String, seconds: Int = 120, _ obstacle: ([UInt64: StorageReport]) -> String?
    ) {
        for second in 1...seconds where machines.flaw == nil {
            guard let reason = obstacle(runOneSecond()) else { return }
            simulator.annotate("waiting: \(reason)")
            if second == seconds { fail("\(seconds) s after \(occasion), \(reason)") }
        }
    }

    func rest(after occasion: String) {
        var (seconds, quietSeconds) = (0, 0)
        wait(occasion) { reports in
            if seconds % 5 == 0 { scrub() }
            if cold.loss != nil, cold.verification.map({ $0.finished != nil }) ?? true {
                cold.verify()
            }
            let reason = unfinishedWork ?? disagreement(with: reports)
            (seconds, quietSeconds) = (seconds + 1, reason == nil ? quietSeconds + 1 : 0)
            return quietSeconds < 2 ? reason ?? "the cluster doesn't stay at rest" : nil
        }
    }

    func scrub() {
        for node in machines.numbers { machines.host(node)?.run { await $0.maintenance?.verify() } }
    }

    private var unfinishedWork: String? {
        guard machines.isPlaced else { return "the placement still changes" }
        guard !cold.isRemoving else { return "the cold store isn't removed" }
        if let loss = cold.loss { return "the cold store is suspected: \(loss)" }
        for id in allNames {
            if let reason = unfinishedWork(on: id) { return "\(reason): \(ledger.describe(id))" }
        }
        guard let bucket = cold.bucket else { return nil }
        return bucket.contents.keys.count { bucket.puts[$0] == nil } == 2
            ? nil : "the cold store keeps a deletion mark"
    }

    private func unfinishedWork(on id: Digest) -> String? {
        let (holders, hasObject) = (ledger.holders(of: id), !cold.objects(of: id).isEmpty)
        guard files[id] != nil else {
            let isRetained = ledger[id].pieces.values.contains { !$0.retained.isEmpty }
            return holders.isEmpty && !hasObject && !isRetained ? nil : "garbage is left"
        }
        if isLarge(id), cold.isAccepting {
            return holders.isEmpty && hasObject ? nil : "a chunk isn't cold"
        }
        let wanted = machines.view.expectedHolders(of: id, isLarge(id) ? machines.view.code : nil)
        if holders != wanted { return "a chunk should have \(wanted)" }
        if let holder = holders.first(where: { !ledger[id, $0].intact.isNow }) {
            return "\(holder) is damaged"
        }
        for holder in holders where content(of: id).isCompressible(as: holder.kind) {
            let rows = ledger[id, holder].rows.values
            guard rows.contains(where: { $0.mark == nil && $0.place.byteCount >= $0.byteCount })
            else { continue }
            return "\(holder) isn't compressed"
        }
        return holders.first { ledger[id, $0].rows.count > 1 }.map { "\($0) is on two disks" }
    }

    private func wrongTotal(in report: StorageReport, of node: UInt64) -> String? {
        let pieces = ledger.pieces(at: node).flatMap { id, holder in
            ledger[id, holder].rows.values.map { (code: holder.code, row: $0) }
        }
        let byteCount = pieces.reduce(0) { $0 + $1.row.byteCount }
        if report.chunkCount != pieces.count || report.byteCount != byteCount { return "pieces" }
        for code in ErasureCode.allCases {
            let sizes = pieces.filter { $0.code == code }.map(\.row.byteCount)
            let totals = report.fragments.first { $0.dataCount == code.dataCount }
            guard Int(totals?.count ?? 0) == sizes.count,
                Int(totals?.byteCount ?? 0) == sizes.reduce(0, +)
            else { return "fragments" }
        }
        let storedByteCount = pieces.reduce(0) { $0 + $1.row.place.byteCount }
        if Int(report.byteCountSaved ?? 0) != byteCount - storedByteCount {
            return "compressed bytes"
        }
        if !report.disks.isEmpty,
            report.disks.reduce(0, { $0 + Int($1.byteCount) }) != storedByteCount
        {
            return "disks"
        }
        let free = disks(of: node).filter { $0.absentSince == nil }.reduce(0) {
            $0 + $1.byteCountFree()
        }
        if abs(Int(report.byteCountFree) - free) > 1 << 20 { return "free space" }
        // A node doesn't purge a piece that a file needs again, even if it can't read it.
        let keptCount = ledger.pieces(at: node).reduce(0) { count, key in
            let piece = ledger[key.id, key.holder]
            return count + (files[key.id] != nil && piece.isDamaged ? piece.retained.count : 0)
        }
        if report.deletedCount > keptCount || report.condemnedCount > 0 { return "garbage" }
        return report.awaitedCount > 0 || report.missingCount ?? 0 > 0 ? "pending repairs" : nil
    }

    private func disagreement(with reports: [UInt64: StorageReport]) -> String? {
        for node in machines.numbers {
            guard let report = reports[node] else { return "s\(node) gives no report" }
            if let problem = report.tierObstacle ?? report.diskFailure ?? report.lost.first {
                return "s\(node) reports: \(problem)"
            }
            if report.belowTargetCount > 0 { return "s\(node) reports chunks below the target" }
            if let total = wrongTotal(in: report, of: node) {
                return "s\(node) miscounts its \(total)"
            }
        }
        let objects = files.keys.flatMap(cold.objects).compactMap { cold.bucket?.puts[$0] }
        func sum(_ part: (StorageReport) -> UInt64?) -> Int {
            Int(reports.values.compactMap(part).reduce(0, +))
        }
        guard sum(\.coldCount) == objects.count, sum(\.cold?.garbageCount) == 0,
            sum(\.coldByteCount) == objects.reduce(0, { $0 + content(of: $1.id).bytes.count }),
            sum(\.cold?.storedByteCount) == objects.reduce(0, { $0 + $1.byteCount })
        else { return "the nodes miscount the objects" }
        let partitionCount = reports.values.reduce(0) { $0 + Int($1.partitionCount) }
        return partitionCount == PlacementTable.partitionCount
            ? nil : "the reports cover \(partitionCount) partitions"
    }
}
