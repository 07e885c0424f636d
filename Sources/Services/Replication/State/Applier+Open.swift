internal import KeyValue
package import Raft
internal import Schema
internal import World

/// A group's stored state at the time when its core is created.
package struct GroupStartupState: Sendable {
    let applied: LogBase
    /// True if the store had a later state, which is damaged or gone.
    var isLost = false
    var isFromSecondCopy = false
    /// The part of an incoming snapshot that is already on disk.
    let stored: SnapshotPart?

    struct SnapshotPart: Sendable {
        let id: SnapshotID
        let byteCount: UInt64
    }
}

extension Applier {
    /// Opens the groups that the journal knows, and groups that are only in the store because the
    /// journal has lost them. Reports the groups whose state is damaged. Deletes the remains of
    /// removed groups.
    func open(_ known: [UInt64: RecoveredGroupRecord], isStoreLost: Bool = false) throws
        -> (found: [UInt64: GroupStartupState], damages: [(group: UInt64, damage: ReplicaDamage)])
    {
        try folder.make()
        var found: [UInt64: GroupStartupState] = [:]
        var damages: [(UInt64, ReplicaDamage)] = []
        for group in (known.keys + (try storedGroups(besides: Array(known.keys)))).sorted() {
            let known = known[group]
            if known?.absence != nil {
                // Check for rows before deleting them, because usually none are left, and a full
                // disk refuses writes.
                if try hasRows(group) { try remove(group) }
                try folder.removeAll(of: group)
            }
            guard known?.absence != .removed else { continue }
            let founding = known?.founding ?? .founding(.empty)
            var (applied, damage) = try open(group, founding: founding)
            let copied = try installCopy(of: group, replacing: applied, from: known?.source)
            if let copied { (applied, damage) = (copied, nil) }
            if let damage { damages.append((group, damage)) }
            found[group] = GroupStartupState(
                applied: applied, isLost: damage != nil || isStoreLost && applied == founding,
                isFromSecondCopy: copied != nil,
                stored: try folder.recoverIncoming(group))
        }
        return (found, damages)
    }

    /// The groups that have rows in the store, except `known` groups. Rows of known groups aren't
    /// read here, so that a damaged row affects only its own group when that is opened.
    private func storedGroups(besides known: [UInt64]) throws(StoreError) -> [UInt64] {
        var groups: [UInt64] = []
        var lower: [UInt8]? = []
        for upper in known.sorted().map({ GroupKeys(group: $0).all }) + [nil] {
            while let from = lower {
                lower = nil
                do throws(StoreError) {
                    try store.scan(KeyRange(from: from, to: upper?.lower)) { key, _ in
                        let group = [UInt8](copying: key).bigEndian(at: 0)
                        groups.append(group)
                        lower = GroupKeys(group: group).all.upper
                        return false
                    }
                } catch {
                    // A group that neither the journal nor the store can identify is completely
                    // lost.
                    guard error.kind == .corrupt else { throw error }
                }
            }
            lower = upper?.upper
        }
        return groups
    }

    private func hasRows(_ group: UInt64) throws(StoreError) -> Bool {
        var hasRows = false
        do throws(StoreError) {
            try store.scan(GroupKeys(group: group).all) { _, _ in
                hasRows = true
                return false
            }
        } catch {
            guard error.kind == .corrupt else { throw error }
            return true
        }
        return hasRows
    }

    /// Deletes a group's whole state.
    func remove(_ number: UInt64) throws(StoreError) {
        foundings[number] = nil
        try wipe(number)
        groups[number] = nil
        damaged.remove(number)
    }

    /// Opens a group at the end of its stored state, or at its founding. An interrupted replacement
    /// by a snapshot is completed first, or abandoned if the snapshot is incomplete. A damaged
    /// state is ignored but kept until `clear`, since there may be no other copy.
    package func open(_ number: UInt64, founding: LogBase) throws -> (LogBase, ReplicaDamage?) {
        foundings[number] = founding
        do {
            if let group = try stored(number) {
                groups[number] = group
                noteTime(of: group)
                return (group.base, nil)
            }
            return (try wipe(number), nil)
        } catch let error as StoreError where error.kind == .corrupt {
            damaged.insert(number)
            groups[number] = founded(number)
            return (founded(number).base, .stateUnreadable(reason: error.reason))
        }
    }

    /// Deletes a damaged state, once it is certain that the group can do without it.
    func clear(_ number: UInt64) throws(StoreError) {
        guard damaged.contains(number) else { return }
        try wipe(number)
        damaged.remove(number)
    }

    /// Loads a group's stored state. Returns nil if an interrupted replacement can't be finished,
    /// so the rows aren't a valid state.
    private func stored(_ number: UInt64) throws -> Group? {
        let keys = GroupKeys(group: number)
        if let row = try store.read(keys.replacement) {
            guard let offer = decoded(StateReplacement.self, row)?.snapshot,
                let base = LogBase(offer.start)
            else { return nil }
            let description = SnapshotDescription(base: base, byteCount: offer.byteCount)
            try beginInstalling(number, description)
            while try !goOnInstalling(number, byteCountMax: byteCountMaxAtOnce) {}
            return groups[number]
        }
        guard let row = try store.read(keys.applied) else { return founded(number) }
        guard let applied = decoded(AppliedState.self, row),
            let group = Group(keys, applied, on: store)
        else {
            throw StoreError(.corrupt, "the applied index of group \(number) can't be decoded")
        }
        return group
    }

    private func founded(_ number: UInt64) -> Group {
        Group(
            GroupKeys(group: number), founding: foundings[number] ?? .founding(.empty), on: store)
    }

    /// Durably deletes a group's state in one write. The new state has only the founding
    /// membership, which no entry contains.
    @discardableResult
    private func wipe(_ number: UInt64) throws(StoreError) -> LogBase {
        var batch = WriteBatch()
        batch.removeAll(in: GroupKeys(group: number).all)
        try store.write(batch)
        try store.flush()
        installing[number] = nil
        let group = founded(number)
        groups[number] = group
        return group.base
    }

    /// Called after the group's Raft core was dropped for a repair. Reports the log position from
    /// which the next core starts.
    func retire(_ number: UInt64, isWiped: Bool) throws(StoreError) {
        if isWiped || groups[number] == nil || installing[number] != nil {
            try wipe(number)
        } else {
            try store.flush()
        }
        damaged.remove(number)
        guard let base = groups[number]?.base else { return }
        outcome.reports.append(.retired(number, applied: base))
    }
}
