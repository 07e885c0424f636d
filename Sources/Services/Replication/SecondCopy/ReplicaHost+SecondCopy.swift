internal import KeyValue
internal import Raft
internal import World

/// What the host knows about a group's second copy.
struct SecondCopy {
    /// The snapshot in the file. Nil if there is none, or it is damaged.
    var stored: SnapshotDescription?
    var isBeingWritten = false
    /// When to try again, after a copy could not be written.
    var retryTick: Int?
    /// Whether the last attempt has left no copy that the log continues.
    var hasFailed = false
    /// The log has lost entries up to this index, at the most.
    var logDamagedThrough = LogIndex.zero
    /// The index through which the state is durable.
    var flushed: LogIndex
    /// The index through which the core may compact its log.
    var released: LogIndex

    init(applied: LogIndex) { (flushed, released) = (applied, applied) }

    /// Without a file, the second copy is the log from its beginning.
    var index: LogIndex { stored?.id.index ?? .zero }

    /// Whether the copy and the log after it give the whole state.
    func reaches(_ logBase: LogIndex) -> Bool { index >= max(logBase, logDamagedThrough) }
}

/// A group with one voter has no other replica from which a damaged state could be rebuilt. So the
/// node keeps a **second copy**: a snapshot file that shares nothing with the store, and the log
/// since then.
///
/// 1. The log is compacted only up to the copy. A new copy is written when the log has grown by the
///    copy's size, or by the group's share of the journal.
/// 2. A copy replaces the previous one after it was read back. Each check of the state reads it again.
/// 3. If the disk has no space for a copy, the log is compacted all the same, and health says so.
///    That never happens while the store is damaged, because the copy may be the last intact one.
/// 4. After damage the node restarts, sets the whole store aside, and rebuilds it (`StateFolder`).
///    Rebuilding one group in place would leave the damaged file to a later compaction.
extension ReplicaHost {
    /// Takes over what the start has found.
    func adoptCopies(_ known: [UInt64: RecoveredGroupRecord], isDamagedStoreKept: Bool) {
        self.isDamagedStoreKept = isDamagedStoreKept
        for (group, record) in known { groups[group]?.copy.stored = record.source?.copy }
    }

    /// Lets the core compact its log, as far as the state and its second copy allow.
    func stateIsDurable(_ group: UInt64, through index: LogIndex) {
        guard let slot = groups[group] else { return }
        slot.copy.flushed = index
        var index = index
        if isOnlyCopy(slot) {
            beginCopyIfDue(group, slot)
            let isDamaged = isDamagedStoreKept || damaged.isOnlyCopy(group)
            let isCopyNeeded = isDamaged && slot.copy.reaches(slot.core.baseIndex)
            if isCopyNeeded || takesWrites && slot.copy.retryTick == nil {
                index = min(index, slot.copy.index)
            }
        } else if slot.copy.stored.take() != nil {
            enqueue(.removeCopy(group))
        }
        guard index >= slot.copy.released else { return }
        slot.copy.released = index
        step(group, .flushed(index))
    }

    private func isOnlyCopy(_ slot: Group) -> Bool {
        slot.ask { $0.membership }.isOnlyCopy(at: identity.node)
    }

    private func beginCopyIfDue(_ group: UInt64, _ slot: Group) {
        guard takesWrites, !slot.copy.isBeingWritten, tick >= slot.copy.retryTick ?? 0,
            !damaged.isOnlyCopy(group), isCopyDue(slot)
        else { return }
        slot.copy.isBeingWritten = true
        enqueue(.capture(group, .secondCopy))
    }

    /// Invariant 1. Each restart begins a term, and the journal lists all terms of a log.
    private func isCopyDue(_ slot: Group) -> Bool {
        let (copy, core) = (slot.copy, slot.core)
        guard copy.reaches(core.baseIndex) else { return true }
        let journalShare = (log?.journalByteCount ?? 0) / 2 / groups.count
        let limit = min(Int(clamping: copy.stored?.byteCount ?? 0), journalShare)
        return core.logByteCount(after: copy.index) > max(limit, share.keptByteCount)
            || core.hasManyTerms && copy.stored?.id.term != core.term(at: core.applied)
    }

    /// `description` is nil if the copy could not be written.
    func copyWasWritten(_ group: UInt64, _ description: SnapshotDescription?) {
        guard let slot = groups[group], slot.copy.isBeingWritten else { return }
        slot.copy.isBeingWritten = false
        slot.copy.stored = description ?? slot.copy.stored
        slot.copy.hasFailed = description == nil || !slot.copy.reaches(slot.core.baseIndex)
        // A failed attempt may fill the disk, so it isn't repeated soon.
        slot.copy.retryTick = description == nil ? tick + 10 * settings.checkTicks : nil
        stateIsDurable(group, through: slot.copy.flushed)
        if description != nil { tell(.done("group \(group) has a new second copy")) }
    }

    /// Invariant 2.
    func checkCopy(_ group: UInt64) {
        guard let slot = groups[group], isOnlyCopy(slot) else { return }
        beginCopyIfDue(group, slot)
        guard !slot.copy.isBeingWritten, let stored = slot.copy.stored else { return }
        enqueue(.checkCopy(group, stored))
    }

    func copyIsDamaged(_ group: UInt64, _ description: SnapshotDescription) {
        guard let slot = groups[group], slot.copy.stored == description else { return }
        slot.copy.stored = nil
        tell(.secondCopyDamaged(group: group))
        beginCopyIfDue(group, slot)
    }

    /// Entries that the state has applied are lost, so only a newer copy is of use.
    func renewCopyAfterLogDamage(_ group: UInt64) {
        guard let slot = groups[group], isOnlyCopy(slot) else { return }
        slot.copy.logDamagedThrough = slot.core.applied
        beginCopyIfDue(group, slot)
    }

    /// The groups that have no second copy, because it could not be written (invariant 3).
    var groupsWithoutCopy: [UInt64] {
        groupNumbers.filter { group in
            guard let slot = groups[group], slot.copy.hasFailed else { return false }
            return isOnlyCopy(slot) && !slot.copy.reaches(slot.core.baseIndex)
        }
    }

    /// The groups whose only copy is damaged.
    var groupsBeyondRepair: [UInt64] {
        damaged.onlyCopies.filter { groups[$0].map(isOnlyCopy) ?? true }.sorted()
    }

    /// Invariant 4. Returns false if the group can't be rebuilt.
    func restartToRebuild(_ group: UInt64, _ damage: ReplicaDamage, isGivenUp: Bool) -> Bool {
        guard !isDamagedStoreKept, let stateFolder, let slot = groups[group], isOnlyCopy(slot),
            slot.copy.reaches(slot.core.baseIndex)
        else { return false }
        stateLane.run { [self] in
            let isMarked = stateFolder.markDamaged(after: StoreError(.corrupt, "\(damage)"))
            enter { host in
                if isMarked { return host.fail(.damagedStore, "group \(group): \(damage)") }
                host.isDamagedStoreKept = true
                host.fence(group, damage, isGivenUp: isGivenUp)
            }
        }
        return true
    }
}
