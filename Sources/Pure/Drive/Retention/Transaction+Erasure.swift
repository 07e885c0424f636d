internal import KeyValue
internal import Schema

// Removing an erased account's addresses from a drive's audit rows.
//
// 1. An unfinished erasure has a row with the key of the last audit row that it has examined.
// 2. It waits while the drive is on hold.
extension Transaction {
    func beginErasure(of account: UInt64) throws(Failure) {
        guard account != 0, drive.auditNext != nil || drive.downloadNext != nil else { return }
        try put(bytes: [], at: keys.table(.erasure) + [UInt8](fixed: account))
    }

    func nextErasure() throws(Failure) -> Pair? {
        guard drive.retention != nil, !isOnHold else { return nil }
        return try rows(behind: keys.table(.erasure), countMax: 1).first
    }

    func sweepErasures() throws(Failure) {
        guard let erasure = try nextErasure(), hasSweepBudget else { return }
        let (key, last) = (keys.table(.erasure) + erasure.key, erasure.value)
        for table in [DriveKeys.Table.audit, .download] where table.rawValue >= last.first ?? 0 {
            let prefix = keys.table(table)
            let batch = try rows(
                behind: prefix, after: last.first == table.rawValue ? Array(last[1...]) : nil,
                countMax: limits.sweptItemCount)
            for pair in batch {
                var row = try decode(DriveAuditRow.self, pair.value, at: prefix + pair.key)
                guard [UInt8](fixed: row.user) == erasure.key, row.address != nil else { continue }
                row.address = nil
                try put(row, at: prefix + pair.key)
            }
            guard batch.count == limits.sweptItemCount, let end = batch.last else { continue }
            return try put(bytes: [table.rawValue] + end.key, at: key)
        }
        try remove(key)
    }
}
