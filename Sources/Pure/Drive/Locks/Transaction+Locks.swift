internal import KeyValue
internal import Schema

// Taking, refreshing, removing and listing locks.
//
// 1. Two unexpired locks cover the same item only if both are shared.
// 2. Locks cost no quota. Their number is limited, and a quarter of it is reserved for the owner.
// 3. A lock is no change of its item: it doesn't appear in the feed, and no ETag depends on it.
extension Transaction {
    func lock(_ request: LockItem) throws(Failure) -> DriveResult {
        let walk = try lockable(request.item, isBearer: request.isBearer == true)
        let path = walk.numbersFromTop
        let earlier = try storedLocks(keys.locks(on: path)).first {
            $0.token == request.token && $0.row.isBearer == true && request.isBearer == true
        }
        if let earlier { try remove(earlier) }
        let isDeep = try entry(of: walk).kind == .folder && request.isDeep
        if isDeep { try requireMayEdit(allBelow: walk, withTrash: false) }
        let overlapping = try locks(covering: path) + (isDeep ? locks(below: path) : [])
        if let other = overlapping.first(where: { !request.isShared || !$0.row.isShared }) {
            throw try locked(by: other)
        }
        guard overlapping.count < limits.sharedLockCountMax else {
            throw refusal(.tooManyLocks, limit: UInt64(limits.sharedLockCountMax))
        }
        let countMax = limits.lockCountMax - (isOwner ? 0 : limits.lockCountMax / 4)
        guard drive.lockCount ?? 0 < countMax else {
            throw refusal(.tooManyLocks, limit: UInt64(countMax))
        }
        let expires = try expiry(after: request.duration, on: walk, isBearer: request.isBearer)
        let row = LockRow(
            user: actor.user, expires: expires, isShared: request.isShared,
            isDeep: request.isDeep, owner: request.owner, isBearer: request.isBearer,
            lastSaved: earlier?.row.lastSaved, replacesUntil: earlier?.row.replacesUntil)
        let lock = StoredLock(path: path, token: request.token, row: row)
        guard try bytes(at: keys.lock(lock)) == nil else { throw refusal(.malformed) }
        try put(lock, isNew: true)
        if row.isBearer != true, actor.link == nil { try noteDelegator() }
        return DriveResult(item: walk.number, lock: try info(lock, on: walk))
    }

    func refresh(_ request: RefreshLock) throws(Failure) -> DriveResult {
        let walk = try lockable(request.item, isBearer: !actor.locks.isEmpty)
        guard var lock = try locks(covering: walk.numbersFromTop).first(where: isHeld) else {
            throw refusal(.noLock, item: walk.number)
        }
        // An editor of only one file must not prolong a lock on the folder around it.
        let top = try self.walk(from: lock.item)
        guard try role(on: top)?.includes(.editor) == true else {
            throw refusal(.forbidden, item: walk.number)
        }
        lock.row.expires = try expiry(after: request.duration, on: top, isBearer: lock.row.isBearer)
        try put(lock, isNew: false)
        return DriveResult(item: walk.number, lock: try info(lock, on: walk))
    }

    func unlock(_ request: UnlockItem) throws(Failure) -> DriveResult {
        let walk = try visible(request.item)
        let path = walk.numbersFromTop
        var named = try locks(covering: path)
        if let token = request.token {
            named.removeAll { $0.token != token }
            guard !named.isEmpty else { throw refusal(.noLock, item: walk.number) }
        } else {
            try require(.editor, on: walk)
            named += try locks(below: path)
        }
        var count: UInt64 = 0
        for lock in named where try mayRemove(lock) {
            try remove(lock)
            count += 1
        }
        guard count > 0 || named.isEmpty else { throw refusal(.forbidden, item: walk.number) }
        return DriveResult(item: walk.number, count: count)
    }

    func locks(_ query: LocksQuery) throws(Failure) -> LocksAnswer {
        let walk = try visible(query.item)
        let path = walk.numbersFromTop
        var answer = LocksAnswer()
        for lock in try locks(covering: path) { answer.locks.append(try info(lock, on: walk)) }
        guard query.wantsChildren == true else { return answer }
        for lock in try locks(below: path) where lock.path.count == path.count + 1 {
            guard try isVisible(lock.item, in: walk) else { continue }
            answer.locks.append(info(lock, on: lock.item, distance: 0))
        }
        return answer
    }

    /// Resolves an item that the actor may lock. Guests can have only bearer locks, because they all
    /// are user 0.
    private func lockable(_ reference: ItemReference, isBearer: Bool) throws(Failure)
        -> AncestorWalk
    {
        let walk = try visible(reference)
        guard walk.isInTree else { throw refusal(.noItem, item: walk.number) }
        try require(.editor, on: walk)
        guard actor.user != 0 || isBearer else { throw refusal(.forbidden, item: walk.number) }
        return walk
    }

    private func mayRemove(_ lock: StoredLock) throws(Failure) -> Bool {
        let role = try role(on: walk(from: lock.item))
        if lock.row.isBearer == true { return role?.includes(.editor) == true }
        return role == .owner || lock.row.user == actor.user
    }

    /// A user's lock lasts no longer than their share.
    private func expiry(
        after duration: UInt64, on walk: AncestorWalk, isBearer: Bool?
    ) throws(Failure) -> UInt64 {
        let latest = time + min(max(duration, 1), limits.lockTimeMax)
        let end = try isOwner || isBearer == true ? nil : grantedRight(on: walk)?.expires
        return min(latest, end ?? .max)
    }

    /// Describes a lock that covers an item.
    private func info(_ lock: StoredLock, on walk: AncestorWalk) throws(Failure) -> LockInfo {
        var distance = 0
        while walk.steps.count - distance > lock.path.count,
            try role(on: AncestorWalk(steps: Array(walk.steps[(distance + 1)...]))) != nil
        {
            distance += 1
        }
        var info = info(lock, on: walk.number, distance: distance)
        // The holder's description may reveal something about a folder that the actor can't see.
        if walk.steps.count - distance > lock.path.count { info.row.owner = nil }
        return info
    }

    private func info(_ lock: StoredLock, on item: UInt64, distance: Int) -> LockInfo {
        LockInfo(
            item: item, distance: UInt32(distance), row: lock.row,
            remaining: lock.row.expires - min(time, lock.row.expires),
            token: lock.row.user == actor.user ? lock.token : nil)
    }
}
