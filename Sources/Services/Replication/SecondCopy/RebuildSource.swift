internal import Raft
internal import World

/// What a starting node has, apart from its store, of a group of which it is the only voter.
struct RebuildSource: Sendable {
    /// All entries after this index can be read. Nil if the end of the log may be missing.
    let logFrom: LogIndex?
    /// The second copy, if the log continues it. Only its first block was read.
    let copy: SnapshotDescription?
}

extension [UInt64: RecoveredGroupRecord] {
    /// Whether all groups that no other node has can be rebuilt without the store, and lose nothing.
    /// This reads their second copies.
    func canDoWithoutStore(_ folder: SnapshotFolder) -> Bool {
        var byteCount: UInt64 = 0
        for (group, record) in sorted(by: { $0.key < $1.key }) {
            guard let source = record.source, source.logFrom != .zero else { continue }
            guard let copy = source.copy, folder.isIntact(copy, copyOf: group) else { return false }
            byteCount += copy.byteCount
        }
        return byteCount == 0
            || (try? SnapshotFolder.hasSpace(for: byteCount, in: folder.files)) == true
    }
}

extension Applier {
    /// Replaces a state that the log can't continue by its second copy, if that is intact.
    func installCopy(of group: UInt64, replacing applied: LogBase, from source: RebuildSource?)
        throws -> LogBase?
    {
        guard let copy = source?.copy, let logFrom = source?.logFrom, applied.index < logFrom,
            folder.isIntact(copy, copyOf: group)
        else { return nil }
        try beginInstalling(group, copy)
        installing[group] = SnapshotInstallation(
            description: copy, path: folder.copy(group), isSecondCopy: true)
        while try !goOnInstalling(group, byteCountMax: byteCountMaxAtOnce) {}
        damaged.remove(group)
        return copy.base
    }
}
