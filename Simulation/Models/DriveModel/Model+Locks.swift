internal import Drive
package import Schema

// The model's locks. They are one list, and name only their items.
extension Model {
    package struct Lock: Equatable {
        package let item: UInt64
        package let token: FixedBytes<16>
        package var row: LockRow
    }

    private var liveLocks: [Lock] { locks.filter { $0.row.expires > time } }

    /// The locks that protect an item, nearest first.
    private func locks(covering number: UInt64) -> [Lock] {
        way(up: number).flatMap { above in
            liveLocks.filter { $0.item == above && (above == number || $0.row.isDeep) }
                .sorted { $0.token.description < $1.token.description }
        }
    }

    private func locks(below number: UInt64) -> [Lock] {
        liveLocks.filter { way(up: $0.item).dropFirst().contains(number) }
    }

    private func holds(_ lock: Lock) -> Bool {
        (lock.row.user == actor.user || lock.row.isBearer == true)
            && actor.locks.contains(ActorLock(token: lock.token))
    }

    func isLocked(_ number: UInt64) -> Bool {
        let locks = locks(covering: number)
        return !locks.isEmpty && !locks.contains(where: holds)
    }

    /// Notes whether a lock forbids a change, and ends the locks of items that leave their place.
    mutating func checkLocks(on kind: ChangeKind, of number: UInt64, _ item: Item) {
        guard !locks.isEmpty else { return }
        var affected: [UInt64] = []
        if [.content, .details].contains(kind) { affected.append(number) }
        if [.created, .restored, .moved].contains(kind) { affected.append(item.parent) }
        let leaving = [.moved, .trashed].contains(kind) ? items[number] : nil
        let ending = leaving == nil ? [] : locks.filter { way(up: $0.item).contains(number) }
        if let leaving { affected += [leaving.parent, number] + ending.map(\.item) }
        if affected.contains(where: isLocked) { hasViolatedLock = true }
        locks.removeAll(where: ending.contains)
    }

    /// Runs a change. A lock's refusal precedes those that the change meets afterwards.
    mutating func obeyingLocks<Result>(
        _ change: (inout Model) throws(Refusal) -> Result
    ) throws(Refusal) -> Result {
        hasViolatedLock = false
        let result: Result
        do { result = try change(&self) } catch {
            throw hasViolatedLock ? Refusal(code: .locked) : error
        }
        if hasViolatedLock { throw Refusal(code: .locked) }
        return result
    }

    // MARK: Operations

    mutating func lock(_ request: LockItem) throws(Refusal) -> DriveResult {
        let number = try lockable(request.item, byGuest: request.isBearer == true)
        locks.removeAll {
            $0.item == number && $0.token == request.token && $0.row.isBearer == true
                && request.isBearer == true
        }
        if request.isDeep, hasRestriction(below: number) { throw Refusal(code: .forbidden) }
        let others = locks(covering: number) + (request.isDeep ? locks(below: number) : [])
        guard others.allSatisfy({ $0.row.isShared && request.isShared }) else {
            throw Refusal(code: .locked)
        }
        let countMax = limits.lockCountMax - (actor.user == owner ? 0 : limits.lockCountMax / 4)
        guard others.count < limits.sharedLockCountMax, locks.count < countMax else {
            throw Refusal(code: .tooManyLocks)
        }
        if locks.contains(where: { $0.item == number && $0.token == request.token }) {
            throw Refusal(code: .malformed)
        }
        let end =
            actor.user == owner || request.isBearer == true
            ? nil : right(along: way(up: number))?.expires
        let row = LockRow(
            user: actor.user, expires: min(expiry(request.duration), end ?? .max),
            isShared: request.isShared,
            isDeep: request.isDeep, owner: request.owner, isBearer: request.isBearer)
        let lock = Lock(item: number, token: request.token, row: row)
        locks.append(lock)
        if row.isBearer != true, actor.link == nil { noteDelegator() }
        return DriveResult(item: number, lock: info(lock, on: number))
    }

    mutating func refresh(_ request: RefreshLock) throws(Refusal) -> DriveResult {
        let number = try lockable(request.item, byGuest: !actor.locks.isEmpty)
        guard let lock = locks(covering: number).first(where: holds),
            let place = locks.firstIndex(of: lock)
        else { throw Refusal(code: .noLock) }
        guard [.editor, .owner].contains(role(at: lock.item)) else {
            throw Refusal(code: .forbidden)
        }
        let end =
            actor.user == owner || lock.row.isBearer == true
            ? nil : right(along: way(up: lock.item))?.expires
        locks[place].row.expires = min(expiry(request.duration), end ?? .max)
        return DriveResult(item: number, lock: info(locks[place], on: number))
    }

    mutating func unlock(_ request: UnlockItem) throws(Refusal) -> DriveResult {
        let number = try visible(request.item)
        var named = locks(covering: number).filter { $0.token == request.token ?? $0.token }
        if request.token == nil {
            try require(.editor, at: number)
            named += locks(below: number)
        } else if named.isEmpty {
            throw Refusal(code: .noLock)
        }
        let removed = named.filter {
            role(at: $0.item) == .owner
                || ($0.row.isBearer == true
                    ? role(at: $0.item) == .editor : $0.row.user == actor.user)
        }
        if removed.isEmpty, !named.isEmpty { throw Refusal(code: .forbidden) }
        locks.removeAll(where: removed.contains)
        return DriveResult(item: number, count: UInt64(removed.count))
    }

    /// Removes the expired locks, except those that an unfinished sweep has left.
    mutating func sweepLocks(leaving rest: StoredDrive?) {
        let now = time
        locks.removeAll { $0.row.expires <= now && rest?.locks.contains($0) != true }
    }

    private func lockable(_ reference: ItemReference, byGuest: Bool) throws(Refusal) -> UInt64 {
        let number = try visible(reference)
        if way(up: number).contains(2) { throw Refusal(code: .noItem) }
        try require(.editor, at: number)
        if actor.user == 0, !byGuest { throw Refusal(code: .forbidden) }
        return number
    }

    private func expiry(_ duration: UInt64) -> UInt64 {
        time + min(max(duration, 1), limits.lockTimeMax)
    }

    // MARK: Queries

    func isRight(_ answer: DriveQueryAnswerAnswer, to query: LocksQuery) throws(Refusal) -> Bool {
        let number = try visible(ItemReference(number: query.item))
        var expected = locks(covering: number).map { info($0, on: number) }
        for child in query.wantsChildren == true ? visibleChildren(of: number) : [] {
            expected += locks(covering: child.number).filter { $0.item == child.number }
                .map { info($0, on: child.number) }
        }
        return answer == .locks(LocksAnswer(locks: expected))
    }

    private func info(_ lock: Lock, on number: UInt64) -> LockInfo {
        let way = way(up: number)
        let seen = way.prefix(through: way.firstIndex(of: lock.item) ?? 0)
            .prefix { role(at: $0) != nil }
        var row = lock.row
        if seen.last != lock.item { row.owner = nil }
        return LockInfo(
            item: number, distance: UInt32(seen.count - 1), row: row, remaining: row.expires - time,
            token: row.user == actor.user ? lock.token : nil)
    }

    func locksDifference(from stored: StoredDrive) -> String? {
        guard stored.locks.count == locks.count, locks.allSatisfy(stored.locks.contains) else {
            return "its locks are \(stored.locks), and not \(locks)"
        }
        guard let first = locks.map(\.row.expires).min(),
            stored.row?.sweepDue ?? .max > max(first, time)
        else { return nil }
        return "no sweep is scheduled for the lock that expires at \(first)"
    }
}
