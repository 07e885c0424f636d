internal import KeyValue
internal import Schema

// What the feed keeps for rewinds, and the alert about mass changes.
//
// 1. Each change has the state of its item before the change.
// 2. The feed keeps the changes of `rewindTime`, up to `RewindLimits.changeCountMax`. The last
//    quarter of these is reserved for the owner, so other users can't push changes out.
// 3. The alert counts an item once, and ignores the items that the account has just created.
// 4. Some ransomware writes new files before it deletes the originals. So the alert offers the time
//    at which the run of changes began, and not that of the first deletion.
extension Transaction {
    /// Returns the state that a change is about to replace, and counts the change for the alert.
    func noteHistory(
        of kind: ChangeKind, _ number: UInt64, sequence: UInt64
    ) throws(Failure) -> ItemState? {
        if time - min(time, drive.changeTime ?? 0) >= limits.rewind.quietTime {
            drive.busySince = time
        }
        drive.changeTime = time
        noteClockJump(at: sequence)
        guard kind.isRewindable, kind != .created, let item = try item(number) else { return nil }
        let entry = try entry(of: number, item)
        // Sweeps have no budget. Their changes, such as those of a rewind, cause no alert.
        if hasBudget, !isReplacingSave, kind != .details, kind != .restored {
            try countForAlert(kind, entry, sequence: sequence)
        }
        return ItemState(item, entry)
    }

    /// The earliest time to which the drive can be rewound.
    var earliestRewindTime: UInt64 {
        let trimmed = corrected(drive.trimmedTime ?? 0, ofChange: drive.changeFirst &- 1)
        return max(trimmed, provenTime - min(provenTime, rewindTime))
    }

    /// Whether the feed's oldest change stays, although sync clients don't need it (invariant 2).
    /// Millions of changes can expire together, so a command trims only a few more than it adds.
    func keepsOldestChange() throws(Failure) -> Bool {
        let count = drive.changeNext - drive.changeFirst
        guard count <= limits.rewind.changeCountMax else { return false }
        if count + limits.raisedChangeCount <= changeCountBefore { return true }
        return try storedChange(drive.changeFirst).time > earliestRewindTime
    }

    /// Refuses another user's change if only the owner's part of the history is left (invariant 2).
    func checkHistory(after action: DriveOperationAction?, since before: DriveRow) throws(Failure) {
        let countMax = limits.rewind.changeCountMax / 4 * 3
        guard countMax > limits.changeCountMax, drive.changeNext - drive.changeFirst > countMax,
            !isOwner
        else { return }
        // The save of an edit can't be refused, so the edit is.
        var isChange = drive.changeNext > before.changeNext
        if case .editing(let change) = action, case .submit(let submit) = change.step {
            isChange = submit.counter != nil
        }
        guard isChange, try storedChange(drive.changeNext - 1 - countMax).time > earliestRewindTime
        else { return }
        throw refusal(.historyFull, limit: countMax)
    }

    private func countForAlert(
        _ kind: ChangeKind, _ entry: EntryRow, sequence: UInt64
    ) throws(Failure) {
        let (key, window) = (keys.recentChanges(of: actor.user), limits.rewind.alertTime)
        let length = window / 5 + 1
        let recent = try row(RecentChangesRow.self, at: key)
        var periods = recent?.periods ?? []
        periods.removeAll { max(time, $0.start) - min(time, $0.start) >= window + length }
        if entry.user == actor.user, entry.revision >= periods.first?.sequence ?? .max { return }
        if periods.last.map({ time - min(time, $0.start) >= length }) ?? true {
            var start = max(drive.busySince ?? time, time - min(time, window))
            // A run that has also written the damaged item began with ordinary work.
            if entry.saved ?? entry.created >= start { start = time }
            periods.append(
                ChangePeriod(start: time, sequence: sequence, quiet: max(start, 1) - 1, count: 0))
        }
        let childCount = kind == .trashed ? entry.folder?.childCount ?? 0 : 0
        periods[periods.count - 1].count &+= 1 + UInt64(childCount)
        try put(RecentChangesRow(periods: periods, thinned: recent?.thinned), at: key)
        let count = periods.reduce(0) { $0 &+ $1.count }
        guard count >= limits.rewind.alertCount else { return }
        var alert = Alert(kind: .massChange, time: 0)
        (alert.account, alert.device) = (actor.user, actor.device)
        (alert.count, alert.since) = (count, periods[0].quiet)
        try raise(alert)
    }
}

extension ChangeKind {
    /// Whether a rewind undoes such a change. A permanent deletion affects only the trash.
    var isRewindable: Bool {
        switch self {
        case .created, .moved, .content, .details, .trashed, .restored: true
        case .deleted, .access, .commented: false
        }
    }
}

extension ItemState {
    init(_ item: ItemRow, _ entry: EntryRow) {
        self.init(
            parent: item.parent, name: item.name, version: entry.version, modified: entry.modified,
            mode: entry.mode, type: entry.type)
    }

    func hasPlace(of item: ItemRow) -> Bool {
        parent == item.parent && name.utf8.elementsEqual(item.name.utf8)
    }

    func hasAttributes(of entry: EntryRow) -> Bool {
        modified == entry.modified && mode == entry.mode && type == entry.type
    }
}
