internal import Journal
package import KeyValue
internal import Raft
internal import Schema
package import World

extension Node {
    /// Loads the newest states that a stopped node's files give, without starting the node. It
    /// changes `world.files`, which must be a copy. Call this on `lane`.
    ///
    /// Returns the states, and the reasons why they may lack some changes.
    package static func salvage(
        _ setup: NodeSetup, openStore: @escaping @Sendable () throws(StoreError) -> any Store,
        machine: any StateMachine, world: World, on lane: any Lane
    ) throws -> (applier: Applier, gaps: [String]) {
        var gaps: [String] = []
        var (writer, known): (LogWriter?, [UInt64: RecoveredGroupRecord]) = (nil, [:])
        do { (writer, known, _) = try LogWriter.open(setup, world: world, lane: lane) } catch {
            gaps.append("the log can't be read (\(error))")
        }
        // The store may have damage that only a read would find, so it is the second choice.
        let stateFolder = StateFolder(files: world.files, openStore: openStore)
        let snapshots = SnapshotFolder(path: snapshotFolder, files: world.files)
        let isAlone = known.values.allSatisfy { $0.source != nil || $0.absence != nil }
        if !known.isEmpty, isAlone, known.canDoWithoutStore(snapshots) {
            _ = stateFolder.markDamaged(after: StoreError(.corrupt, "unused"))
        } else {
            stateFolder.removeDamageMark()
        }
        // A copy is better than an older state, even if the log doesn't continue it.
        for group in snapshots.groupsWithCopies {
            guard let copy = snapshots.describeCopy(group) else { continue }
            known[group, default: RecoveredGroupRecord()].source = RebuildSource(
                logFrom: copy.id.index, copy: copy)
        }
        let applier = Applier(
            store: try stateFolder.open(isNew: false) { true }.store, machine: machine,
            files: world.files, folder: snapshotFolder,
            digestInterval: setup.settings.digestInterval,
            byteCountMaxAtOnce: setup.settings.snapshotByteCountPerTick,
            versionMax: setup.versions.max, lane: lane)
        let found = try applier.assumeIsolated { [known] in try $0.open(known).found }
        for (group, state) in found.sorted(by: { $0.key < $1.key }) {
            do {
                try writer?.assumeIsolated {
                    try $0.replay(group, after: state.applied, in: applier)
                }
            } catch { gaps.append("the last changes of group \(group) are missing (\(error))") }
        }
        return (applier, gaps)
    }
}

extension LogWriter {
    /// Applies the rest of a group's log, whether or not it is known to be committed.
    fileprivate func replay(_ group: UInt64, after applied: LogBase, in applier: Applier) throws {
        var next = applied.index.rawValue + 1
        while let last = journal.state(of: group)?.lastIndex, next <= last {
            let stored = try journal.read(group: group, from: next, byteCountMax: 4 << 20).entries
            let entries = stored.compactMap { entry in
                LogEntryKind(rawValue: UInt32(entry.kind)).map {
                    LogEntry(term: entry.term, kind: $0, payload: entry.payload)
                }
            }
            guard !entries.isEmpty, entries.count == stored.count else {
                throw RestoreError.damagedLog(group: group, index: next)
            }
            _ = try applier.assumeIsolated { [next] in
                try $0.replay(group, entries, first: next, through: .max)
            }
            next += UInt64(entries.count)
        }
        // A start has cut a damaged log short, and has recorded how long it was.
        guard let log = journal.state(of: group), log.isTrusted,
            decoded(GroupHardState.self, log.hardState.opaque)?.damagedThrough ?? 0 < next
        else {
            throw RestoreError.damagedLog(group: group, index: next)
        }
    }
}
