internal import KeyValue
internal import Schema

/// A transaction on a slot's rows, for one step of a move.
///
/// A slot moves from one shard to another while it is served. At the source it goes
///
///     serving → leaving → frozen → clearing → moved
///        ↖_________↙_________↙       (the move is given up)
///
/// and at the destination
///
///     nothing, or moved → importing → serving
///                             ↘ clearing → moved       (the move is given up)
///
/// While the slot leaves, all its rows are copied in the order of their keys, and each changed row
/// gets a note. Then the rows with notes are copied, as they are by then, until few notes are left.
/// The slot is frozen only while these last rows are copied.
///
/// 1. Two shards never serve a slot at once: the destination begins after the source has stopped
///    and the slot table names the destination.
/// 2. The destination knows the copy's progress, and each batch says between which two positions it
///    belongs. So a late or repeated batch changes nothing, and two leaders may drive the same
///    move.
/// 3. Notes are numbered from 1 in each move. A row that changed after it was copied has a later
///    note, so after the last note the destination has what the source has.
/// 4. A step names its move. A slot takes part in moves with growing numbers only. Steps of earlier
///    moves change nothing, and neither do steps that would undo a finished move. An aborted move's
///    number is kept, so a delayed first step can't restart the move.
/// 5. Rows that belong to the shard, not to a drive, aren't copied: references to chunks, due
///    sweeps and the index of job queues follow from the copied rows.
///
/// To find out whether a chunk is referenced, all shards are asked one after another. Meanwhile a
/// slot may move from a shard that wasn't asked yet to one that was. So the answers count only if
/// the slot table has the same epoch before the first and after the last of them, which
/// `ChunkReferenceCheck` checks. The source drops rows only after the switch, and the destination has
/// all of them before it.
final class SlotTransaction: TypedRows {
    typealias Refusal = DriveError

    private let slot: UInt32
    private let limits: Limits
    private let ancestors: AncestorCache?

    /// Reads aren't limited, because a step of a slot move must never be refused. Each step limits
    /// its own work to one batch of rows.
    func countRead() {}
    private var row: SlotRow?
    let state: any StoreReader
    let changes = ChangedRows()
    let coder = RowCoder()

    init(
        _ slot: UInt32, _ limits: Limits, on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) {
        guard slot < HashSlots.count else { throw refusal(.malformed) }
        self.slot = slot
        self.limits = limits
        self.ancestors = ancestors
        self.state = state
        row = try slotRow(slot, in: state, ancestors)
    }

    func finish() throws(Failure) -> (DriveAnswer, Transaction.Changes) {
        guard let row else { throw refusal(.slotElsewhere, value: UInt64(slot)) }
        return (DriveAnswer(slot: row), Transaction.Changes(changes, ancestors))
    }

    private func put(_ row: SlotRow) throws(Failure) {
        if row.isServed != self.row?.isServed { ancestors?.removeAll() }
        ancestors?.remove(slot: slot)
        self.row = row
        changes.put(DriveKeys.slot(slot), try encode(row))
    }

    // MARK: Steps

    func take(_ step: StepSlot) throws(Failure) {
        let known = row?.move ?? 0
        switch (step.step, row?.state) {
        case (.leave, .serving) where step.move > known && row?.hasNotes == false:
            try put(
                SlotRow(
                    state: .leaving, move: step.move, other: step.other, noteFirst: 1, noteNext: 1))
        case (.freeze, .leaving) where step.move == known: try change { $0.state = .frozen }
        case (.handOver, .frozen) where step.move == known: try change { $0.state = .clearing }
        case (.keep, .leaving) where step.move == known,
            (.keep, .frozen) where step.move == known:
            try change { row in
                row.state = .serving
                row.other = nil
            }
        // Invariant 4: remember an aborted slot move's number, so that a delayed step can't restart
        // it.
        case (.keep, .serving) where step.move > known: try change { $0.move = step.move }
        case (.takeIn, nil),
            (.takeIn, .moved) where step.move > known:
            try put(
                SlotRow(
                    state: .importing, move: step.move, other: step.other, noteFirst: 1,
                    noteNext: 1, position: .start))
        case (.serve, .importing)
        where step.move == known && row?.position?.hasAllKeys == true:
            try put(
                SlotRow(state: .serving, move: step.move, noteFirst: 1, noteNext: 1))
        case (.giveUp, .importing) where step.move == known:
            try change { row in
                row.state = .clearing
                row.position = nil
            }
        // Invariant 4: remember an aborted slot move's number, so that a delayed step can't restart
        // it.
        case (.giveUp, nil):
            try put(
                SlotRow(
                    state: .moved, move: step.move, other: step.other, noteFirst: 1, noteNext: 1))
        case (.giveUp, .moved) where step.move > known,
            (.giveUp, .clearing) where step.move > known:
            try change { row in
                row.move = step.move
                row.other = step.other
            }
        case (.clear, _): try clear(step)
        default: break
        }
    }

    private func change(_ body: (inout SlotRow) -> Void) throws(Failure) {
        guard var row else { return }
        body(&row)
        try put(row)
    }

    // MARK: Clearing

    /// Deletes a batch of the slot's rows, beginning with its log of changed rows. These deletions
    /// aren't logged.
    private func clear(_ step: StepSlot) throws(Failure) {
        guard var row else { return }
        let end: UInt64
        switch row.state {
        case .serving, .clearing: end = row.noteNext
        case .leaving where step.move == row.move, .frozen where step.move == row.move:
            end = min(row.noteNext - 1, step.note ?? 0) + 1
        case .leaving, .frozen, .importing, .moved: return
        }
        var left = limits.clearedRowCount
        while row.noteFirst < end, left > 0 {
            changes.remove(DriveKeys.note(slot, row.noteFirst))
            row.noteFirst += 1
            left -= 1
        }
        if row.state == .clearing, !row.hasNotes, left > 0 {
            var keys = try keys(countMax: left)[...]
            let isLast = keys.count < left
            // Removing a manifest page also removes up to a thousand chunk reference rows.
            while changes.count < limits.clearedRowCount, let key = keys.popFirst() {
                try replace(key, with: nil)
            }
            if isLast, keys.isEmpty { row.state = .moved }
        }
        try put(row)
    }

    private func keys(countMax: Int) throws(Failure) -> [[UInt8]] {
        var keys: [[UInt8]] = []
        for range in DriveKeys.ranges(of: slot) {
            try Failure.rethrowing { () throws(StoreError) in
                try changes.scan(range, descending: false, over: state) { key, _ in
                    guard keys.count < countMax else { return false }
                    keys.append([UInt8](copying: key))
                    return true
                }
            }
        }
        return keys
    }

    // MARK: Importing

    /// Imports a batch of a moving slot's rows, if it starts where the previous batch ended
    /// (invariant 2).
    func take(_ piece: ImportRows) throws(Failure) {
        guard var row, row.state == .importing, row.move == piece.move,
            row.position == piece.from
        else { return }
        let ranges = DriveKeys.ranges(of: slot)
        for pair in piece.rows {
            guard ranges.contains(where: { $0.contains(pair.key) }) else {
                throw refusal(.malformed)
            }
            try replace(pair.key, with: pair.value)
        }
        row.position = piece.to
        try put(row)
    }

    /// Replaces a row, and updates the shard's rows that are derived from it (invariant 5).
    private func replace(_ key: [UInt8], with value: [UInt8]?) throws(Failure) {
        let old = try bytes(at: key)
        guard let place = DriveKeys.RowLocation(key) else { throw damaged("a key", key) }
        switch place.table {
        case .version, .page, .part, .retained:
            let (before, after) = (try chunks(old, place, key), try chunks(value, place, key))
            try before?.forEachID { (id) throws(Failure) in
                changes.remove(DriveKeys.reference(to: id, from: key))
            }
            try after?.forEachID { (id) throws(Failure) in
                changes.put(DriveKeys.reference(to: id, from: key), [])
            }
        case .drive:
            let keys = DriveKeys(drive: place.drive)
            if let old {
                let row = try decode(DriveRow.self, old, at: key)
                if let due = row.sweepDue { changes.remove(keys.sweep(at: due)) }
                for key in keys.index(of: row.jobQueues) { changes.remove(key) }
            }
            if let value {
                let row = try decode(DriveRow.self, value, at: key)
                if let due = row.sweepDue { changes.put(keys.sweep(at: due), []) }
                for key in keys.index(of: row.jobQueues) { changes.put(key, []) }
            }
        default: break
        }
        if let value { changes.put(key, value) } else { changes.remove(key) }
    }

    private func chunks(
        _ value: [UInt8]?, _ place: DriveKeys.RowLocation, _ key: [UInt8]
    ) throws(Failure) -> ChunkList? {
        guard let value else { return nil }
        let bytes =
            switch place.table {
            case .page: try decode(ManifestPage.self, value, at: key).chunks as [UInt8]?
            case .retained: try decode(RetainedRow.self, value, at: key).version?.chunks
            case .part: try decode(PartRow.self, value, at: key).chunks
            default: try decode(VersionRow.self, value, at: key).chunks
            }
        guard let bytes else { return nil }
        guard let chunks = ChunkList(bytes) else { throw damaged("chunks", key) }
        return chunks
    }
}

extension SlotPosition {
    static let start = SlotPosition(hasAllKeys: false, note: 0)
}
