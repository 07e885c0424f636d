internal import Schema

extension ConsistencyChecker {
    /// Checks that the drive counts its locks and will sweep them, and that each key has the
    /// current ancestors of its item. A deleted drive loses its items before its locks.
    func auditLocks() throws(Failure) {
        var count: UInt32 = 0
        try forEach(.lock) { (_, _, _) throws(Failure) in count += 1 }
        if count != rows.drive.lockCount ?? 0 {
            report("\(count) locks, but \(rows.drive.lockCount ?? 0) are counted")
        }
        guard rows.drive.deleted == nil else { return }
        for lock in try rows.storedLocks(rows.keys.table(.lock)) {
            guard try rows.item(lock.item) != nil, case let walk = try rows.walk(from: lock.item),
                walk.isInTree, walk.numbersFromTop == lock.path
            else {
                report("a lock has stayed at the former place of \(lock.item)")
                continue
            }
            if rows.drive.lockExpiry ?? .max > lock.row.expires || rows.drive.sweepDue == nil {
                report("the lock on \(lock.item) wouldn't be swept")
            }
        }
    }
}
