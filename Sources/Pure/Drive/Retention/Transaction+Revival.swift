internal import KeyValue
internal import Schema

// Bringing a permanently deleted tree back into the trash.
//
// 1. The tree is rebuilt in the folder of deleted items, a batch with each command. So users see
//    all of it or nothing. Meanwhile no item is swept, and no retained row is dropped.
// 2. Items keep their numbers, revisions, details and denials, and the versions and comments that
//    were deleted with them. Their shares, links and stars don't return.
// 3. The quota never refuses a revival.
extension Transaction {
    enum Revival {
        /// The item is in the tree or in the trash.
        case done
        /// The caller has to ask again in a later command.
        case pending
        case lost
    }

    /// Revives the deleted tree that contains an item, as far as this command's budget allows.
    func revive(_ number: UInt64) throws(Failure) -> Revival {
        func isLive() throws(Failure) -> Bool {
            guard try item(number) != nil else { return false }
            return try !walk(from: number).isDoomed
        }
        guard try !isLive() else { return .done }
        // A tree that is partly swept has to be swept completely first.
        try sweepItems()
        guard try !isLive() else { return .done }
        guard drive.retention?.revival == nil, try item(number) == nil, hasSweepBudget else {
            return .pending
        }
        guard var top = try revivable(number) else { return .lost }
        for _ in 0..<limits.depthMax {
            guard let parent = top.item?.item.parent, parent != WellKnownItem.doomed else { break }
            if try item(parent) != nil, try walk(from: parent).isDoomed { return .pending }
            guard let above = try revivable(parent) else { break }
            top = above
        }
        try relink(top, isTop: true)
        requestSweep(at: provenTime)
        try continueRevival()
        return try isLive() ? .done : .pending
    }

    func continueRevival() throws(Failure) {
        for _ in 0..<limits.sweptItemCount {
            guard let position = drive.retention?.revival, hasSweepBudget, hasPageBudget else {
                return
            }
            let walk = try walk(from: position.item)
            let children = keys.retainedChildren(of: walk.number)
            if let after = position.after {
                let last = try reviveRows(of: walk, after: after)
                drive.retention?.revival?.after = last
            } else if let child = try numbers(behind: children, countMax: 1).first {
                try remove(keys.retainedChild(child, of: walk.number))
                if let row = try revivable(child) { try relink(row, isTop: false) }
            } else if walk.item.parent != WellKnownItem.doomed {
                drive.retention?.revival?.item = walk.item.parent
            } else {
                try finishRevival(of: walk, begun: position.begun)
            }
        }
    }

    /// A retained item, unless its current version has been dropped.
    private func revivable(_ number: UInt64) throws(Failure) -> RetainedRow? {
        let row = try row(RetainedRow.self, at: keys.retained(.item, number))
        guard let version = row?.item?.entry.version else { return row }
        return try retainedVersion(version, of: number) == nil ? nil : row
    }

    /// Recreates an item without its children, versions and comments.
    private func relink(_ row: RetainedRow, isTop: Bool) throws(Failure) {
        guard let record = row.item else { throw damaged("an item", keys.retainedOrder(row)) }
        var (item, entry) = (record.item, record.entry)
        let number = entry.item
        try removeRetained(row, at: keys.retained(.item, number))
        if isTop {
            item.deleted =
                item.deleted ?? TrashMark(time: row.deleted, user: 0, parent: item.parent)
            item.parent = WellKnownItem.doomed
        } else {
            item.name = try freeName(item.name, in: item.parent, .rename)
        }
        // A conflicted copy has taken the denials of its original with it.
        item.accessOf = nil
        item.grantCount = try reviveDenials(on: number)
        entry.hasAccess = item.grantCount == nil ? nil : true
        (entry.aging, entry.hasStars, entry.commentCount) = (nil, nil, nil)
        (entry.textArrival, entry.vectors) = (nil, nil)
        if let shape = entry.folder {
            entry.folder = .empty
            entry.folder?.changeLast = shape.changeLast
        }
        drive.itemCount += 1
        try link(number, item, entry)
        if let details = record.details {
            try putDetails(details, of: number, before: DetailsRow())
        }
        let begun = drive.retention?.revival?.begun ?? time
        drive.retention?.revival = RevivalPosition(begun: begun, item: number, after: [])
    }

    /// Returns the number of the item's grants.
    private func reviveDenials(on number: UInt64) throws(Failure) -> UInt32? {
        // The grants of a file with conflicted copies have stayed.
        if try hasConflictedCopies(number) { try removeAllGrants(on: number) }
        let prefix = keys.retained(.grant, number)
        let denials = try rows(behind: prefix, countMax: .max)
        for pair in denials {
            let row = try decode(RetainedRow.self, pair.value, at: prefix + pair.key)
            guard case .grant(let grant) = row.record.row else { throw damaged("a grant", prefix) }
            try removeRetained(row, at: prefix + pair.key)
            try putGrant(grant, on: number)
            wantsDelegationCheck = true
            drive.grantCount = (drive.grantCount ?? 0) + 1
        }
        return denials.isEmpty ? nil : UInt32(clamping: denials.count)
    }

    /// Revives a batch of an item's versions and comments. Returns the key of the last examined row
    /// if more may follow.
    private func reviveRows(of walk: AncestorWalk, after: [UInt8]) throws(Failure) -> [UInt8]? {
        var entry = try entry(of: walk)
        let start = keys.table(.retained) + after
        for kind in [RecordKind.version, .comment] where kind.rawValue >= after.first ?? 0 {
            let prefix = keys.retained(kind, walk.number)
            let batch = try rows(
                behind: prefix,
                after: start.starts(with: prefix) ? Array(start[prefix.count...]) : nil,
                countMax: limits.sweptFileCount)
            for pair in batch {
                let row = try decode(RetainedRow.self, pair.value, at: prefix + pair.key)
                guard row.isWithItem else { continue }
                var reader = KeyReader(pair.key[...])
                guard let number = reader.ordered() else { throw damaged("a number", prefix) }
                try removeRetained(row, at: prefix + pair.key)
                try revive(row, number, in: &entry)
            }
            guard batch.count == limits.sweptFileCount, let last = batch.last else { continue }
            try putEntry(entry, walk.item)
            return prefix[DriveKeys.prefixByteCount...] + last.key
        }
        if entry.version ?? 0 > 1 {
            // The oldest versions may have been dropped.
            try recharge(walk.number, afterRemoving: [0])
            try setAging(agingVersions(of: entry, countMax: 0).next, of: &entry)
        }
        try putEntry(entry, walk.item)
        return nil
    }

    private func revive(_ row: RetainedRow, _ number: UInt64, in entry: inout EntryRow)
        throws(Failure)
    {
        switch row.record.row {
        case .version(let version):
            drive.byteCountUsed += version.byteCountCharged
            replaceFee(nil, with: version.fee)
            try put(version, number, of: entry.item)
            if row.isKept == true { try put(bytes: [], at: keys.kept(entry.item, number)) }
        case .comment(let comment):
            replaceFee(nil, with: comment.fee)
            try put(comment, at: keys.comment(entry.item, number))
            entry.commentCount = (entry.commentCount ?? 0) + 1
        default: throw damaged("a retained row", keys.retainedOrder(row))
        }
    }

    private func finishRevival(of walk: AncestorWalk, begun: UInt64) throws(Failure) {
        let entry = try entry(of: walk)
        var item = walk.item
        let parent = item.deleted.take()?.parent ?? WellKnownItem.root
        item.trashed = TrashMark(time: time, user: drive.owner, parent: parent)
        item.parent = WellKnownItem.trash
        try relink(walk.number, walk.item, entry, as: item, entry)
        drive.retention?.revival = nil
        if entry.folder?.childCount ?? 0 > 0 {
            let position = nextArrival
            drive.textLast = position
            drive.retention?.reindexed = position
        }
        // Workers have dropped the jobs that they found while the tree was hidden.
        guard begun != time else { return }
        for kind in [JobKind.scan, .text, .thumbnail, .embed, .ocr] where queue(of: kind).isEnabled
        {
            changeQueue(kind) { ($0.backfill, $0.due) = (0, min($0.due ?? .max, time)) }
        }
    }
}
