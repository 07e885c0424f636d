internal import KeyValue
internal import Schema

// The drive of a deleted account.
//
// 1. After the deletion, all access is refused.
// 2. First its files are deleted, as if by a user. This also ends their shares, and lets garbage
//    collection delete their chunks.
// 3. The other rows are removed when all deliveries have arrived, and the drive's own row last.
extension Transaction {
    func deleteDrive() throws(Failure) {
        guard !isOnHold else { throw refusal(.onHold) }
        guard drive.deleted == nil else { return }
        drive.deleted = time
        drive.retention?.revival = nil
        drive.jobQueues = []
        requestSweep(at: provenTime)
    }

    func sweepDeletedDrive() throws(Failure) {
        try sweepUploads(expiredBefore: .max)
        for folder in [WellKnownItem.root, WellKnownItem.trash] {
            try removeAccess(ofWellKnown: folder)
            while hasSweepBudget, let child = try firstChild(of: folder) {
                _ = try doom(walk(from: child))
            }
        }
        try sweepItems()
        try sweepRetained()
        try sweepManifests()
        sweepWanted = nil
        guard try !hasContents() else { return try setSweepDue(provenTime) }
        guard drive.deliveryCount == nil else {
            // Invariant 3: wait for deliveries.
            return try setSweepDue(provenTime + 1_000_000_000)
        }
        let left = try firstRows(countMax: limits.sweptRowCount)
        for key in left { try remove(key) }
        guard left.isEmpty else { return try setSweepDue(provenTime) }
        try setSweepDue(nil)
        try remove(keys.drive)
        isDriveGone = true
    }

    private func removeAccess(ofWellKnown number: UInt64) throws(Failure) {
        guard var item = try item(number) else { return }
        try removeAccess(of: number, item)
        guard item.grantCount != nil else { return }
        item.grantCount = nil
        try putItem(item, number)
    }

    private func hasContents() throws(Failure) -> Bool {
        var isFound = false
        for prefix in [
            keys.entries(of: WellKnownItem.root), keys.entries(of: WellKnownItem.trash),
            keys.entries(of: WellKnownItem.doomed), keys.table(.doomed), keys.table(.expiring),
            keys.table(.retained),
        ] where !isFound {
            isFound = try !rows(behind: prefix, countMax: 1).isEmpty
        }
        return isFound
    }

    /// Returns up to `countMax` of the drive's keys in order, leaving out the key of the drive row
    /// itself.
    private func firstRows(countMax: Int) throws(Failure) -> [[UInt8]] {
        let prefix = Array(keys.drive.dropLast())
        var rows: [[UInt8]] = []
        try scan(prefix) { (rest, _) throws(Failure) in
            if rest != [DriveKeys.Table.drive.rawValue] { rows.append(prefix + rest) }
            return rows.count < countMax
        }
        return rows
    }
}
