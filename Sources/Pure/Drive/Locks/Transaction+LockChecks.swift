internal import Schema

// What locks forbid. The rules are those of WebDAV (RFC 4918), and hold for every protocol.
//
// 1. A lock protects its item's content, metadata and place, and which children a folder has. A
//    deep lock also protects everything below its folder. Shares, comments and stars aren't
//    protected.
// 2. A protected item can be changed only by an actor who holds one of the locks that cover it. To
//    hold a lock, the actor must be its user and submit its token. The drive's owner is no exception.
//    For a **bearer** lock the token is enough, because an office editor acts for several users.
// 3. Moving or trashing an item changes the place of everything below it, and ends all those locks.
//    So the ancestors of a locked item never change, and can be part of the lock's key.
// 4. An expired lock has no effect, even before a sweep has removed it.
// 5. A refusal names no item that the actor can't see.
extension Transaction {
    /// Refuses a change that a lock forbids, and ends the locks of an item that leaves its place.
    /// `item` is the item's row after the change, which isn't stored yet.
    func enforceLocks(on kind: ChangeKind, of number: UInt64, _ item: ItemRow) throws(Failure) {
        switch kind {
        case .content, .details: try requireUnlocked(walk(from: number))
        case .created, .restored: try requireUnlocked(walk(from: item.parent))
        case .moved:
            try requireUnlocked(walk(from: item.parent))
            try endLocks(within: walk(from: number))
        case .trashed: try endLocks(within: walk(from: number))
        case .deleted, .access, .commented: break
        }
    }

    /// Refuses a change to an item, or to the set of a folder's children (invariants 1 and 2).
    func requireUnlocked(_ walk: AncestorWalk) throws(Failure) {
        if let lock = try forbiddingLock(walk) { throw try locked(by: lock) }
    }

    /// Whether a lock keeps the actor from changing an item.
    func isLocked(_ walk: AncestorWalk) throws(Failure) -> Bool { try forbiddingLock(walk) != nil }

    private func forbiddingLock(_ walk: AncestorWalk) throws(Failure) -> StoredLock? {
        guard drive.lockCount != nil else { return nil }
        let locks = try locks(covering: walk.numbersFromTop)
        return locks.contains(where: isHeld) ? nil : locks.first
    }

    func isHeld(_ lock: StoredLock) -> Bool {
        (lock.row.user == actor.user || lock.row.isBearer == true)
            && actor.locks.contains { $0.token == lock.token }
    }

    /// Takes an item out of its folder as far as locks are concerned (invariant 3).
    private func endLocks(within walk: AncestorWalk) throws(Failure) {
        let path = walk.numbersFromTop
        try requireUnlocked(walk)
        try requireUnlocked(AncestorWalk(steps: Array(walk.steps.dropFirst())))
        let ending = try storedLocks(keys.locks(within: path))
        let live = ending.filter { !isOver($0.row.expires) }
        let held = try (locks(covering: path) + live).filter(isHeld)
        for lock in live where !held.contains(where: { $0.covers(lock.path) }) {
            throw try locked(by: lock)
        }
        for lock in ending { try remove(lock) }
    }

    /// The refusal because of a lock (invariant 5).
    func locked(by lock: StoredLock) throws(Failure) -> Failure {
        let walk = try walk(from: lock.item)
        guard try role(on: walk) != nil else { return refusal(.locked) }
        return refusal(.locked, item: walk.number, name: walk.isWellKnown ? "/" : walk.item.name)
    }
}
