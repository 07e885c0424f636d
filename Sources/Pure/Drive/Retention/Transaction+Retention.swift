internal import KeyValue
package import Schema

// Deleted data is retained, so that a stolen token can't destroy it.
//
// 1. A removed item, version or comment leaves its table as always, and its quota is refunded. Its
//    row moves to the table `retained`, where a version keeps its references to chunks.
// 2. A retained row is dropped after `rewindTime`. The oldest rows go earlier after a purge. They
//    also go earlier, with an alert, if they exceed the quota or a disk is nearly full.
// 3. A drive on hold drops no retained row and no audit row, and can't be deleted. It also retains
//    the text of edited and deleted comments. It has a budget instead: half of it raises an alert,
//    and all of it stops writes, but never deletions.
// 4. A drive retains nothing until a command has told it the time.
// 5. The rows of one deletion are dropped in the order in which they were removed. So a folder
//    outlasts its contents.
// 6. One keystroke can replace a whole save of an editing session. So replaced saves have their own
//    limit, and push nothing out. Beyond that limit, only the later save stays, even on hold.
//    Versions that are thinned out share this limit, unless the drive is on hold.
extension Transaction {
    /// How long deleted data is retained.
    var rewindTime: UInt64 { drive.retention?.time ?? 0 }
    var isOnHold: Bool { drive.retention?.isOnHold == true }
    var isRetaining: Bool { drive.deleted == nil && (isOnHold || rewindTime > 0) }

    /// The retained bytes that belong to replaced saves (invariant 6).
    var replacedSaveByteCount: UInt64 {
        get { drive.retention?.replacedByteCount ?? 0 }
        set { drive.retention?.replacedByteCount = newValue == 0 ? nil : newValue }
    }

    func setRetention(_ set: SetRetention) throws(Failure) {
        var retention = drive.retention ?? DriveRetention(time: 0)
        if let time = set.time { retention.time = min(time, Limits.timeMax) }
        if let hold = set.hold, hold.changed > retention.holdChanged {
            (retention.isOnHold, retention.holdChanged) = (hold.isOnHold, hold.changed)
        }
        if let purged = set.purged, purged != retention.purged,
            purged > retention.purgedThrough ?? 0
        {
            retention.purged = purged
            retention.purgedCorrected = purged > time + ClockState.tolerance ? time : nil
        }
        if let evicted = set.evicted, !retention.isOnHold {
            retention.evicted = max(retention.evicted ?? 0, min(evicted, time))
        }
        drive.retention = retention
        if let account = set.erased { try beginErasure(of: account) }
        if try nextErasure() != nil { requestSweep(at: provenTime) }
    }

    // MARK: The budget of a hold

    /// How many halves of its budget a drive on hold has used, up to two (invariant 3).
    private func usedHalfCount(of row: DriveRow, quota: UInt64) -> Int {
        guard let retention = row.retention, retention.isOnHold else { return 0 }
        let quota = min(quota, .max / Limits.heldQuotaCount)
        let budget = max(quota * Limits.heldQuotaCount, limits.heldByteCountMin)
        return [budget / 2, budget].count { retention.byteCount >= $0 }
    }

    /// Refuses a write if a hold has used up its budget. The error doesn't name the hold.
    func requireHoldBudget(quota: UInt64) throws(Failure) {
        guard usedHalfCount(of: drive, quota: quota) == 2 else { return }
        throw refusal(.tooManyAbandoned, value: drive.retention?.byteCount)
    }

    func alertOfHoldBudget(since before: DriveRow) throws(Failure) {
        let count = usedHalfCount(of: drive, quota: drive.byteCountMax)
        guard count > usedHalfCount(of: before, quota: before.byteCountMax) else { return }
        try raise(Alert(kind: .holdFilling, time: time, count: drive.retention?.byteCount))
    }

    // MARK: Retaining

    /// Retains a version that is being removed. Returns false if its content is to be dropped.
    func retain(
        _ version: VersionRow, _ number: UInt64, of file: UInt64, withItemAt deleted: UInt64?
    ) throws(Failure) -> Bool {
        guard isRetaining else { return false }
        let byteCount = version.byteCountCharged + (version.fee ?? 0)
        if isReplacingSave {
            let limit = min(drive.byteCountMax / 4, limits.editing.replacedByteCountMax)
            guard replacedSaveByteCount &+ byteCount <= limit else { return false }
        }
        let isKept = try bytes(at: keys.kept(file, number)) != nil
        if isKept { try remove(keys.kept(file, number)) }
        try retain(
            .version(version), at: keys.retained(.version, file, number),
            byteCount: byteCount, withItemAt: deleted, isKept: isKept,
            isReplacedSave: isReplacingSave)
        return true
    }

    /// Later versions have taken over the charge for bytes of removed ones. These bytes are stored
    /// anyway, so they don't count as retained.
    func discountRetained(_ versions: [UInt64], of file: UInt64, by byteCount: UInt64)
        throws(Failure)
    {
        var left = isRetaining ? byteCount : 0
        for number in versions where left > 0 {
            let key = keys.retained(.version, file, number)
            guard var row = try row(RetainedRow.self, at: key) else { continue }
            let discount = min(left, row.byteCount - min(row.byteCount, row.version?.fee ?? 0))
            left -= discount
            row.byteCount -= discount
            drive.retention?.byteCount &-= discount
            if row.isReplacedSave == true { replacedSaveByteCount &-= discount }
            try put(row, at: key)
        }
    }

    /// Retains a comment that is being removed or edited.
    func retain(
        _ comment: CommentRow, _ number: UInt64, on item: UInt64, withItemAt deleted: UInt64? = nil
    ) throws(Failure) {
        guard deleted == nil ? isOnHold : isRetaining else { return }
        try retain(
            .comment(comment),
            at: keys.retained(.comment, item, number, drive.retention?.sequenceNext ?? 0),
            byteCount: comment.fee ?? 0, withItemAt: deleted)
    }

    /// Retains an item that is being removed. Its denials come last, so that they outlast it.
    func retain(_ item: ItemRow, _ entry: EntryRow, deleted: UInt64) throws(Failure) {
        guard isRetaining else { return }
        let (number, details) = (entry.item, try details(of: entry))
        let hasDetails = details != DetailsRow()
        try retain(
            .item(ItemRecord(item: item, entry: entry, details: hasDetails ? details : nil)),
            at: keys.retained(.item, number),
            byteCount: MetadataFee.item + (hasDetails ? MetadataFee.details(details) : 0),
            withItemAt: deleted)
        if item.parent != WellKnownItem.doomed {
            try put(bytes: [], at: keys.retainedChild(number, of: item.parent))
        }
        for grant in try inheritedDenials(on: number) where grant.role == .denied {
            try retain(
                .grant(grant), at: keys.retained(.grant, number) + (grant.principal.keyBytes ?? []),
                byteCount: MetadataFee.row, withItemAt: deleted)
        }
    }

    private func retain(
        _ record: DriveRecordRow, at key: [UInt8], byteCount: UInt64, withItemAt deleted: UInt64?,
        isKept: Bool = false, isReplacedSave: Bool = false
    ) throws(Failure) {
        guard var retention = drive.retention else { return }
        var row = RetainedRow(
            deleted: deleted ?? time, sequence: retention.sequenceNext,
            byteCount: min(byteCount, .max - retention.byteCount), isWithItem: deleted != nil,
            isKept: isKept ? true : nil, record: DriveRecord(row: record))
        retention.sequenceNext += 1
        retention.byteCount += row.byteCount
        retention.oldest = min(retention.oldest ?? .max, row.deleted)
        drive.retention = retention
        if isReplacedSave {
            row.isReplacedSave = true
            replacedSaveByteCount &+= row.byteCount
        }
        try put(row, at: key)
        try put(
            bytes: Array(key[DriveKeys.prefixByteCount...]), at: keys.retainedOrder(row),
            isNew: true)
        if let chunks = row.chunks { try addReferences(chunks, from: key) }
        for manifest in row.manifests { try countRetained(in: manifest, isAdded: true) }
    }

    /// Removes a retained row. The caller takes over a version's share of its manifests.
    func removeRetained(_ row: RetainedRow, at key: [UInt8]) throws(Failure) {
        if row.isReplacedSave == true { replacedSaveByteCount &-= row.byteCount }
        drive.retention?.byteCount &-= row.byteCount
        try remove(key)
        try remove(keys.retainedOrder(row))
        if let chunks = row.chunks { try dropReferences(chunks, from: key) }
        for manifest in row.manifests { try countRetained(in: manifest, isAdded: false) }
        if let record = row.item, record.item.parent != WellKnownItem.doomed {
            try remove(keys.retainedChild(record.entry.item, of: record.item.parent))
        }
    }

    private func countRetained(in number: UInt64, isAdded: Bool) throws(Failure) {
        var manifest = try manifest(number)
        let before = manifest.retainedCount ?? 0
        manifest.retainedCount = isAdded ? before + 1 : before > 1 ? before - 1 : nil
        try put(manifest, at: keys.manifest(number))
    }

    // MARK: Reading

    /// An item that is live, awaits the sweep, or is retained.
    func itemOrRetained(_ number: UInt64) throws(Failure) -> (item: ItemRow, entry: EntryRow)? {
        if let item = try item(number) { return (item, try entry(of: number, item)) }
        let record = try row(RetainedRow.self, at: keys.retained(.item, number))?.item
        return record.map { ($0.item, $0.entry) }
    }

    /// A version that is live or retained.
    func retainedVersion(_ number: UInt64, of file: UInt64) throws(Failure) -> VersionRow? {
        if let live = try row(VersionRow.self, at: keys.version(file, number)) { return live }
        return try row(RetainedRow.self, at: keys.retained(.version, file, number))?.version
    }

    // MARK: Dropping

    /// When the next retained row may have to be dropped.
    var retentionDue: UInt64? {
        guard let retention = drive.retention, let oldest = retention.oldest, !isOnHold else {
            return nil
        }
        return dropReason(deleted: oldest) == nil ? oldest + retention.time : provenTime
    }

    private enum DropReason { case expired, purged, overQuota, diskFull }

    private func dropReason(deleted: UInt64) -> DropReason? {
        guard let retention = drive.retention, !retention.isOnHold else { return nil }
        if drive.deleted != nil || deleted + retention.time <= provenTime { return .expired }
        if let purged = retention.purgedThrough, deleted <= purged { return .purged }
        // The limit leaves space for everything that a full drive can contain.
        let quota = min(drive.byteCountMax, Limits.driveByteCountMax)
        let byteCount = retention.byteCount - min(retention.byteCount, replacedSaveByteCount)
        if byteCount > quota + min(quota, limits.metadataGraceMax) { return .overQuota }
        if let evicted = retention.evicted, deleted <= evicted { return .diskFull }
        return nil
    }

    /// Drops a batch of the oldest retained rows (invariant 2).
    func sweepRetained() throws(Failure) {
        guard let due = retentionDue, due <= provenTime, drive.retention?.revival == nil else {
            return
        }
        var evictedByteCount: UInt64?
        let batch = try rows(
            behind: keys.table(.retainedOrder), countMax: limits.sweptItemCount + 1)
        drive.retention?.oldest = nil
        for (place, order) in batch.enumerated() {
            let key = keys.table(.retained) + order.value
            guard let row = try row(RetainedRow.self, at: key) else {
                throw damaged("a retained row", key)
            }
            guard place < limits.sweptItemCount, hasSweepBudget,
                let reason = dropReason(deleted: row.deleted)
            else {
                drive.retention?.oldest = row.deleted
                break
            }
            try removeRetained(row, at: key)
            if let version = row.version {
                // Only data beyond the limit slows down uploads, so releasing a hold never does.
                try dropContent(of: version, by: reason == .overQuota ? maker(of: version) : nil)
            }
            guard reason != .expired else { continue }
            let lost = max(drive.retention?.lost ?? 0, row.deleted)
            drive.retention?.lost = lost
            if reason != .purged { evictedByteCount = (evictedByteCount ?? 0) &+ row.byteCount }
        }
        guard let evictedByteCount else { return }
        var alert = Alert(kind: .hiddenDataDropped, time: time)
        alert.count = evictedByteCount
        try raise(alert)
    }

    /// The first rows whose keys begin with `prefix`. Their keys lack the prefix.
    func rows(behind prefix: [UInt8], after start: [UInt8]? = nil, countMax: Int) throws(Failure)
        -> [Pair]
    {
        var rows: [Pair] = []
        try scan(prefix, after: start?[...]) { (rest, value) throws(Failure) in
            rows.append(Pair(key: Array(rest), value: value))
            return rows.count < countMax
        }
        return rows
    }
}

extension DriveRetention {
    init(time: UInt64) {
        self.init(
            time: min(time, Limits.timeMax), isOnHold: false, holdChanged: 0, byteCount: 0,
            sequenceNext: 1)
    }
}

extension RetainedRow {
    package var version: VersionRow? { if case .version(let row) = record.row { row } else { nil } }
    package var item: ItemRecord? { if case .item(let row) = record.row { row } else { nil } }
    var manifests: [UInt64] { [version?.manifest, version?.text?.manifest].compactMap(\.self) }
    var chunks: ChunkList? { version?.chunks.flatMap { ChunkList($0) } }
}

extension DriveKeys {
    /// After the kind, the key continues like that of the live row.
    func retained(_ kind: RecordKind, _ numbers: UInt64...) -> [UInt8] {
        var key = table(.retained)
        key.append(UInt8(truncatingIfNeeded: kind.rawValue))
        for number in numbers { key.append(ordered: number) }
        return key
    }

    func retainedOrder(_ row: RetainedRow) -> [UInt8] {
        var key = table(.retainedOrder)
        key.append(fixed: row.deleted)
        key.append(ordered: row.sequence)
        return key
    }

    func retainedChildren(of folder: UInt64) -> [UInt8] {
        var key = table(.retainedChild)
        key.append(ordered: folder)
        return key
    }

    func retainedChild(_ child: UInt64, of folder: UInt64) -> [UInt8] {
        var key = retainedChildren(of: folder)
        key.append(ordered: child)
        return key
    }
}
