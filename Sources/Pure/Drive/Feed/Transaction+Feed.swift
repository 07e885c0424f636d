internal import KeyValue
package import Schema

// The change feed.
//
// 1. Sequences are counted from 1, without gaps, from `changeFirst` to before `changeNext`.
// 2. The last `Limits.changeCountMax` changes are kept, and older ones that a rewind may need.
// 3. Each folder records the latest change below it, because clients detect changes by the ETags of
//    folders. Writing every ancestor would make small changes expensive. So changes are *raised* to
//    the ancestors in batches, and answers add the changes that aren't raised yet.
// 4. Actors other than the owner see each change with the item's current name and folder, never
//    those from before it was shared. A client that has read all changes knows where every item is.
// 5. A restore or a rollback makes the feed reuse sequences, but at later times. So a cursor names
//    the time of its change, and a cursor from a discarded history is refused as `rewound`.
extension Transaction {
    /// Appends a change to the feed. Returns its sequence number, which is the item's new revision.
    /// It refuses changes that a lock forbids, so it must be called before an item is moved.
    func record(
        _ kind: ChangeKind, _ number: UInt64, _ item: ItemRow, parentBefore: UInt64? = nil,
        version: UInt64? = nil, principal: Principal? = nil
    ) throws(Failure) -> UInt64 {
        if drive.lockCount != nil { try enforceLocks(on: kind, of: number, item) }
        let sequence = drive.changeNext
        drive.changeNext += 1
        switch kind {
        case .access, .moved, .trashed, .deleted: requestUploadCheck()
        default: break
        }
        let folder = kind == .access ? item.parent : parentBefore ?? 0
        let above = try folder == 0 ? nil : [UInt8](packing: walk(from: folder).steps.map(\.number))
        try put(
            ChangeRow(
                kind: kind, item: number, parent: item.parent, name: item.name, time: time,
                user: actor.user, device: actor.device, parentBefore: parentBefore,
                version: version, principal: principal, ancestorsBefore: above,
                before: noteHistory(of: kind, number, sequence: sequence)),
            at: keys.change(sequence), isNew: true)
        return sequence
    }

    /// Trims the feed and propagates changes to ancestors at the end of a command (invariants 2 and
    /// 3).
    func finishFeed() throws(Failure) {
        // A change must be propagated to its ancestor folders before it is trimmed from the feed.
        let countMax = min(limits.raisedChangeCount, limits.changeCountMax / 2)
        if drive.changeNext - 1 - (drive.changeRaised ?? 0) >= countMax {
            for (folder, change) in try changesToRaise().sorted(by: { $0.key < $1.key }) {
                guard let item = try item(folder) else { continue }
                var entry = try entry(of: folder, item)
                entry.folder?.changeLast = change
                try putEntry(entry, item)
            }
            drive.changeRaised = drive.changeNext - 1
        }
        while drive.changeNext - drive.changeFirst > limits.changeCountMax, try !keepsOldestChange()
        {
            try trimOldestChange()
        }
    }

    /// For each folder, the latest change below it that hasn't been propagated to it yet. If an
    /// item has since left a folder, that folder has a later change of its own.
    func changesToRaise() throws(Failure) -> [UInt64: UInt64] {
        var latest: [UInt64: UInt64] = [:]
        var sequence = drive.changeNext - 1
        while sequence > drive.changeRaised ?? 0 {
            let change = try storedChange(sequence)
            for start in [change.parent, change.parentBefore] {
                var next = start ?? 0
                // Stop at a folder that was already visited: it and its ancestors have a later
                // change.
                while next != 0, latest[next] == nil, let item = try item(next) {
                    // An item leaves the trash without a change there, which would lose this one.
                    if next == WellKnownItem.trash, change.kind == .access { break }
                    latest[next] = sequence
                    next = item.parent
                }
            }
            sequence -= 1
        }
        return latest
    }

    /// Updates the folders in an answer with changes below them that haven't been propagated to
    /// their rows yet (invariant 3).
    func raiseChanges(in items: inout [ItemInfo]) throws(Failure) {
        let latest = try changesToRaise()
        for place in items.indices {
            if let change = latest[items[place].entry.item] {
                items[place].entry.folder?.changeLast = change
            }
        }
    }

    func changes(_ query: ChangesQuery) throws(Failure) -> ChangesAnswer {
        try requireFeed(sharedItem: query.sharedItem)
        let last = drive.changeNext - 1
        if query.after == ChangesQuery.end.after, query.countMax == 0 {
            let sequence = try query.since.map(lastChange(before:)) ?? last
            return ChangesAnswer(
                sequenceSeen: sequence, sequenceLast: last, timeSeen: try timeOfChange(sequence))
        }
        if let seen = query.timeSeen { try requireChange(query.after, at: seen) }
        guard query.after < drive.changeNext, query.after + 1 >= drive.changeFirst else {
            throw refusal(.resync, value: query.after, limit: drive.changeFirst)
        }
        let countMax = min(Int(query.countMax), limits.pageCountMax)
        var changes: [Change] = []
        var sequence = query.after + 1
        var (paths, pathByteCount) = ([:] as [UInt64: String], 0)
        while changes.count < countMax, sequence < drive.changeNext,
            sequence - query.after <= limits.pageCountMax, pathByteCount < limits.pathsByteCountMax,
            sequence == query.after + 1 || hasPageBudget
        {
            let change = try storedChange(sequence)
            if let visible = try visibleChange(change) {
                let path = query.wantsPaths == true ? try path(of: visible, &paths) : nil
                pathByteCount += path?.utf8.count ?? 0
                changes.append(Change(sequence: sequence, change: visible, path: path))
            }
            sequence += 1
        }
        return ChangesAnswer(
            changes: changes, sequenceSeen: sequence - 1, sequenceLast: last,
            timeSeen: try timeOfChange(sequence - 1))
    }

    private func path(of change: ChangeRow, _ known: inout [UInt64: String]) throws(Failure)
        -> String?
    {
        let folder = change.kind == .trashed ? change.parentBefore : change.parent
        guard let folder, try item(folder) != nil, try walk(from: folder).isInTree else {
            return nil
        }
        let above = try path(of: folder, &known)
        return above.isEmpty ? change.name : above + "/" + change.name
    }

    /// Finds the first kept change from a time on, by bisection. Times never decrease along the feed.
    func firstChange(since time: UInt64) throws(Failure) -> UInt64 {
        var (low, high) = (drive.changeFirst, drive.changeNext)
        while low < high {
            let middle = low + (high - low) / 2
            if try dateOfChange(middle) ?? 0 < time { low = middle + 1 } else { high = middle }
        }
        return low
    }

    private func lastChange(before time: UInt64) throws(Failure) -> UInt64 {
        let low = try firstChange(since: time)
        // Changes that were trimmed from the feed may also be later than the requested time.
        guard low > drive.changeFirst || drive.changeFirst <= 1 else {
            throw refusal(.resync, value: low - 1, limit: drive.changeFirst)
        }
        return max(low, 1) - 1
    }

    /// The time of a change. Nil if it hasn't happened yet, or was trimmed from the feed. Sequence
    /// 0 is the drive's creation.
    func timeOfChange(_ sequence: UInt64) throws(Failure) -> UInt64? {
        sequence == 0 ? drive.created : try row(ChangeRow.self, at: keys.change(sequence))?.time
    }

    /// Refuses a cursor unless its change is known to be part of this drive's history (invariant
    /// 5).
    private func requireChange(_ sequence: UInt64, at seen: UInt64) throws(Failure) {
        try requireHistory(FeedPosition(sequence: sequence, time: seen))
        guard sequence == 0 || sequence >= drive.changeFirst else {
            throw refusal(.resync, value: sequence, limit: drive.changeFirst)
        }
    }

    /// Refuses the feed unless the actor is the owner, or has a grant or a usable link.
    func requireFeed(sharedItem: UInt64?) throws(Failure) {
        if isOwner { return }
        if let token = actor.link?.token, try usableLink(token) != nil { return }
        if let sharedItem, try isSeen(sharedItem) { return }
        guard try !isExcludedByPolicy(), try hasGrant() else { throw refusal(.noDrive) }
    }

    /// Whether a grant gives the actor access to an item that isn't deleted. The search is
    /// bounded, so an actor with very many ended grants needs a `sharedItem`.
    private func hasGrant() throws(Failure) -> Bool {
        var (isFound, seenCount) = (false, 0)
        for principal in actor.principals where !isFound {
            try forEachGrant(to: principal) { (grant, number) throws(Failure) in
                guard grant.role != .denied, seenCount < limits.searchedGrantCountMax
                else { return false }
                seenCount += 1
                if grant.givesAccess, !isOver(grant.expires), try item(number) != nil {
                    isFound = try !walk(from: number).isDoomed
                }
                return !isFound
            }
        }
        return isFound
    }

    /// The change as it is shown to an actor who may see the item (invariant 4).
    func shown(_ change: ChangeRow) throws(Failure) -> ChangeRow {
        var change = change
        (change.ancestorsBefore, change.before) = (nil, nil)
        guard !isOwner, let item = try self.item(change.item) else { return change }
        (change.name, change.parent, change.principal) = (item.name, item.parent, nil)
        if let before = change.parentBefore, try !isSeen(before) { change.parentBefore = nil }
        return change
    }

    /// The change as the actor may see it. An item that the actor has lost access to appears as
    /// gone; other invisible items give nil.
    func visibleChange(_ change: ChangeRow) throws(Failure) -> ChangeRow? {
        guard !isOwner else { return try shown(change) }
        let item = try self.item(change.item)
        if item != nil, try isVisible(change.item) { return try shown(change) }
        guard try hasLostAccess(of: change, item) else { return nil }
        return ChangeRow(
            kind: .deleted, item: change.item, parent: 0, name: "", time: change.time, user: 0)
    }

    /// Whether the actor could see the item before this change and can't any more: the item was
    /// shared with them, or was in a folder that they still see.
    private func hasLostAccess(of change: ChangeRow, _ item: ItemRow?) throws(Failure) -> Bool {
        switch change.kind {
        case .moved, .trashed:
            if let before = change.parentBefore, try isSeen(before) { return true }
            guard item?.grantCount ?? 0 > 0 else { return false }
            return try !rights(on: change.item).isEmpty
        case .access:
            if let principal = change.principal, isActor(principal) { return true }
            return try isSeen(change.parent)
        case .created, .content, .details, .restored, .commented, .deleted: return false
        }
    }

    private func isSeen(_ number: UInt64) throws(Failure) -> Bool {
        guard try self.item(number) != nil else { return false }
        return try isVisible(number)
    }

    func isActor(_ principal: Principal) -> Bool {
        switch principal.kind {
        case .user: principal.number == actor.user
        case .group: actor.groups.contains { $0.group == principal.number }
        case .domain: actor.domain.map { Principal.domain($0).keyBytes } == principal.keyBytes
        case .link: false
        }
    }
}

extension ChangesQuery {
    /// This query only finds the end of the feed.
    package static let end = ChangesQuery(after: .max, countMax: 0)
}
