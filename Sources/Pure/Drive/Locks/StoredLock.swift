internal import KeyValue
internal import Schema

/// A lock's row, with the parts of its key.
struct StoredLock {
    /// The locked item and its ancestors, beginning with the root.
    let path: [UInt64]
    let token: FixedBytes<16>
    var row: LockRow

    var item: UInt64 { path.last ?? 0 }

    /// Whether the lock protects the item at the end of a path from the root.
    func covers(_ other: [UInt64]) -> Bool { row.isDeep ? other.starts(with: path) : other == path }
}

extension AncestorWalk {
    /// The numbers of the item's ancestors and of the item itself, from the top down.
    var numbersFromTop: [UInt64] { steps.reversed().map(\.number) }
}

extension DriveKeys {
    /// The prefix of the locks on an item and on everything below it.
    func locks(within path: some Sequence<UInt64>) -> [UInt8] {
        var key = table(.lock)
        for number in path { key.append(ordered: number) }
        return key
    }

    /// The prefix of the locks on an item itself. No item has the number 0, so it ends the path.
    func locks(on path: some Sequence<UInt64>) -> [UInt8] { locks(within: path) + [0] }

    func lock(_ lock: StoredLock) -> [UInt8] { locks(on: lock.path) + lock.token.array }
}

extension Transaction {
    /// The locks whose keys have a prefix, including expired ones.
    func storedLocks(_ prefix: [UInt8]) throws(Failure) -> [StoredLock] {
        guard drive.lockCount != nil else { return [] }
        var locks: [StoredLock] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            let key = prefix + rest
            var reader = KeyReader(key[DriveKeys.prefixByteCount...])
            var path: [UInt64] = []
            while let number = reader.ordered(), number != 0 { path.append(number) }
            guard let token = reader.bytes(16), reader.isAtEnd else { throw damaged("a lock", key) }
            locks.append(
                StoredLock(
                    path: path, token: FixedBytes(array: Array(token)),
                    row: try decode(LockRow.self, value, at: key)))
            return true
        }
        return locks
    }

    /// The unexpired locks that protect an item, nearest first.
    func locks(covering path: [UInt64]) throws(Failure) -> [StoredLock] {
        guard drive.lockCount != nil else { return [] }
        var locks: [StoredLock] = []
        for (place, number) in path.enumerated().reversed() {
            if knownLocks[number] == nil {
                knownLocks[number] = try storedLocks(keys.locks(on: path[...place]))
            }
            let found = knownLocks[number] ?? []
            locks += found.filter { !isOver($0.row.expires) && $0.covers(path) }
        }
        return locks
    }

    /// The unexpired locks on the items below a folder.
    func locks(below path: [UInt64]) throws(Failure) -> [StoredLock] {
        try storedLocks(keys.locks(within: path)).filter {
            $0.path.count > path.count && !isOver($0.row.expires)
        }
    }

    func put(_ lock: StoredLock, isNew: Bool) throws(Failure) {
        try put(lock.row, at: keys.lock(lock), isNew: isNew)
        knownLocks[lock.item] = nil
        if isNew { drive.lockCount = (drive.lockCount ?? 0) + 1 }
        drive.lockExpiry = min(drive.lockExpiry ?? .max, lock.row.expires)
        requestSweep(at: lock.row.expires)
    }

    func remove(_ lock: StoredLock) throws(Failure) {
        try remove(keys.lock(lock))
        knownLocks[lock.item] = nil
        drive.lockCount = drive.lockCount.flatMap { $0 > 1 ? $0 - 1 : nil }
        if drive.lockCount == nil { drive.lockExpiry = nil }
    }

    /// Removes expired locks, and finds the time at which the next one expires.
    func sweepLocks() throws(Failure) {
        guard isOver(drive.lockExpiry) else { return }
        var next: UInt64?
        for lock in try storedLocks(keys.table(.lock)) {
            if isOver(lock.row.expires), hasSweepBudget {
                try remove(lock)
            } else {
                next = min(next ?? .max, lock.row.expires)
            }
        }
        drive.lockExpiry = next
    }
}
