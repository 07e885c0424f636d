internal import KeyValue
internal import Schema

/// One step of a rewind.
///
/// The rewind reads the feed, and stores the past state of each changed item. It then plans an
/// action for each of these items, and carries the actions out in three passes.
///
/// 1. A step plans or acts only after it has read the whole feed. So an item without a row has no
///    change to undo, and no concurrent change goes unnoticed.
/// 2. A rewind only adds. Old content becomes a new version, and newer items go to the trash.
/// 3. An item is skipped if it has a later change that the rewind must not undo. The folders above
///    such a change, or above a skipped item, don't go to the trash.
/// 4. A refusal skips its item and never fails the sweep, which would block the whole shard.
final class Rewinder {
    /// Where an item was at the rewind's time, in relation to the rewound folder.
    enum Origin {
        case inside, outside
        /// The item didn't exist, or was in the trash.
        case absent
        /// A folder above the item has been purged.
        case unknown
    }

    let rows: Transaction
    private(set) var rewind: RewindRow
    var knownOrigins: [UInt64: Origin] = [:]
    /// The folders that this step has found in their final places.
    var settledFolders: Set<UInt64> = []
    private var keptFolders: Set<UInt64> = []
    /// The item whose action is being carried out.
    var current: UInt64?

    init(_ rewind: RewindRow, in rows: Transaction) {
        self.rewind = rewind
        self.rows = rows
    }

    var hasBudget: Bool { rows.hasSweepBudget && rows.hasPageBudget }

    func advance() throws(Failure) {
        let before = (rewind: rewind, drive: rows.drive, actor: rows.actor)
        rows.actor = Actor(user: rewind.confirmedBy ?? 0)
        defer { rows.actor = before.actor }
        do throws(Failure) {
            if try readFeed() {
                try runPhase()
                // The remaining changes are the rewind's own.
                rewind.changeRead = rows.drive.changeNext - 1
            }
        } catch {
            // An action was refused halfway. The next step repeats this one without the item.
            guard case .refused(let reason) = error else { throw error }
            try rows.discardChanges()
            (rewind, rows.drive, keptFolders) = (before.rewind, before.drive, [])
            if let current, let row = try item(current), row.isPending {
                try skip(row, because: RewindSkipReason(reason))
            } else {
                rewind.phase = .failed
            }
        }
        try rows.put(rewind, at: rows.keys.rewind(rewind.number))
    }

    /// Reads a batch of changes. Returns whether it has reached the end of the feed.
    private func readFeed() throws(Failure) -> Bool {
        guard rewind.changeRead + 1 >= rows.drive.changeFirst else { throw refusal(.resync) }
        let last = rows.drive.changeNext - 1
        for _ in 0..<rows.limits.rewind.batchCount where rewind.changeRead < last {
            rewind.changeRead += 1
            let change = try rows.storedChange(rewind.changeRead)
            if change.kind.isRewindable { try note(change) }
            guard hasBudget else { return false }
        }
        return rewind.changeRead == last
    }

    private func note(_ change: ChangeRow) throws(Failure) {
        guard change.before != nil || change.kind == .created else { throw refusal(.resync) }
        let isLate = rewind.changeRead > rewind.changeLast
        let isSelected = rewind.target.selects(change)
        var row = try item(change.item)
        if row == nil, isSelected {
            let new = RewindItemRow(item: change.item, past: change.before)
            try save(new, replacing: nil)
            row = new
        }
        guard isLate || !isSelected else { return }
        try keepFolders(above: change.item)
        guard let row, row.skipped == nil, row.isDone != true else { return }
        try skip(row, because: isLate ? .changedMeanwhile : .changedByOthers)
    }

    private func runPhase() throws(Failure) {
        if rewind.phase != .planning, rewind.started == nil { rewind.started = rows.time }
        let batch = try items(after: rewind.cursor)
        for row in batch {
            // Later passes plan too, in order to list the items that have changed since.
            if row.action == nil, rewind.phase == .planning || row.skipped != nil {
                try plan(row)
            } else if row.isPending, row.action?.phase == rewind.phase {
                guard try carryOut(row) else { return }
            }
            rewind.cursor = row.item
            guard hasBudget else { return }
        }
        guard batch.count < rows.limits.rewind.batchCount else { return }
        rewind.cursor = 0
        rewind.phase =
            switch rewind.phase {
            case .planning: rewind.confirmedBy == nil ? .ready : .restoring
            case .restoring: .movingOut
            case .movingOut: .trashing
            default: .done
            }
    }

    // MARK: Rows

    func item(_ number: UInt64) throws(Failure) -> RewindItemRow? {
        try rows.row(at: rows.keys.rewindItem(rewind.number, number))
    }

    func items(after number: UInt64) throws(Failure) -> [RewindItemRow] {
        let prefix = rows.keys.rewindItems(rewind.number)
        let start = rows.keys.rewindItem(rewind.number, number)[prefix.count...]
        var found: [RewindItemRow] = []
        try rows.scan(prefix, after: start) { (rest, value) throws(Failure) in
            found.append(try rows.decode(RewindItemRow.self, value, at: prefix + rest))
            return found.count < rows.limits.rewind.batchCount
        }
        return found
    }

    func save(_ row: RewindItemRow, replacing old: RewindItemRow?) throws(Failure) {
        if let old { rewind.counts.add(-1, for: old) }
        rewind.counts.add(1, for: row)
        try rows.put(row, at: rows.keys.rewindItem(rewind.number, row.item), isNew: old == nil)
        if row.skipped != nil { try keepFolders(above: row.item) }
    }

    func skip(_ row: RewindItemRow, because reason: RewindSkipReason) throws(Failure) {
        var skipped = row
        skipped.skipped = reason
        try save(skipped, replacing: row)
    }

    /// Protects the folders above an item from the trash (invariant 3).
    private func keepFolders(above number: UInt64) throws(Failure) {
        guard try rows.item(number) != nil else { return }
        for step in try rows.walk(from: number).steps.dropFirst().dropLast()
        where keptFolders.insert(step.number).inserted {
            try rows.put(bytes: [], at: rows.keys.keptFolder(rewind.number, step.number))
        }
    }

    func isKept(_ folder: UInt64) throws(Failure) -> Bool {
        try rows.bytes(at: rows.keys.keptFolder(rewind.number, folder)) != nil
    }
}

extension RewindTarget {
    var isSelective: Bool { user != nil || device != nil }

    fileprivate func selects(_ change: ChangeRow) -> Bool {
        (user == nil || user == change.user) && (device == nil || device == change.device)
    }
}

extension RewindItemRow {
    var isPending: Bool { action != nil && skipped == nil && isDone != true }
}

extension RewindAction {
    /// The trash comes last, because a newer folder may contain items that have to leave it first.
    var phase: RewindPhase {
        switch self {
        case .restore, .revert, .move: .restoring
        case .moveOut: .movingOut
        case .trash: .trashing
        }
    }
}

extension RewindCounts {
    static let zero = RewindCounts(
        restored: 0, reverted: 0, moved: 0, trashed: 0, skipped: 0, done: 0)

    mutating func add(_ count: Int64, for row: RewindItemRow) {
        guard let action = row.action else { return }
        let count = UInt64(bitPattern: count)
        guard row.skipped == nil else { return skipped &+= count }
        if row.isDone == true { done &+= count }
        switch action {
        case .restore: restored &+= count
        case .revert: reverted &+= count
        case .move, .moveOut: moved &+= count
        case .trash: trashed &+= count
        }
    }
}

extension RewindSkipReason {
    init(_ error: DriveError) {
        self =
            switch error.code {
            case .locked: .locked
            case .noItem: .purged
            default: .limit
            }
    }
}
