internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks that each rewind is due and counts its items, and that no row outlives its rewind.
    func auditRewinds() throws(Failure) {
        var rewinds = try rows.storedRewinds()
        if rewinds.isEmpty != (rows.drive.rewindDue == nil) { report("rewinds are wrongly due") }
        for table in [DriveKeys.Table.rewindItem, .keptFolder] {
            try forEach(table) { (key, value, fullKey) throws(Failure) in
                let number = key.ordered()
                guard let place = rewinds.firstIndex(where: { $0.number == number }) else {
                    return report("a row of no rewind: \(fullKey)")
                }
                guard table == .rewindItem else { return }
                let row = try rows.decode(RewindItemRow.self, value, at: fullKey)
                rewinds[place].counts.add(-1, for: row)
                if row.isPending, rewinds[place].phase == .done {
                    report("a finished rewind has left out \(row.item)")
                }
            }
        }
        for rewind in rewinds where rewind.phase != .expired && rewind.counts != .zero {
            report("rewind \(rewind.number) has miscounted by \(rewind.counts)")
        }
    }
}
