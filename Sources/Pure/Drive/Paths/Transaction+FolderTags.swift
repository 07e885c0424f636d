internal import KeyValue
package import Schema

/// The result of `changesToRaise` for one state of a drive's feed.
struct UnraisedChanges {
    let changeNext: UInt64
    let latest: [UInt64: UInt64]
    /// The number of rows that were read for the result. A hit counts as many.
    let readRowCount: Int
}

/// Computes the tags of folders, for one actor and one state of the drive.
///
/// 1. A folder's tag changes with every change below the folder. Sync clients skip a folder whose
///    tag they know.
/// 2. For the owner, nothing else changes it, except a restore from a backup: that starts a new
///    epoch, because it reuses sequence numbers.
/// 3. For other actors it also changes with their role, with their groups, and with the next of their
///    grants to expire. These decide what they see, but leave no change below the folder.
struct FolderTags {
    fileprivate let latest: [UInt64: UInt64]
    fileprivate let base: UInt64

    func raise(_ entry: inout EntryRow) {
        if let change = latest[entry.item] { entry.folder?.changeLast = change }
    }

    func stamp(for role: AccessRole) -> UInt64 {
        base ^ UInt64(AccessRole.owner.rawValue - role.rawValue) << 32
    }
}

extension Transaction {
    func folderTags(epoch: UInt64) throws(Failure) -> FolderTags {
        // The stamp adds each folder's own role, so the hash mustn't depend on a folder.
        let anywhere = VisiblePlace(walk: AncestorWalk(steps: []), role: .viewer)
        return FolderTags(
            latest: try cachedChangesToRaise(),
            base: try epoch ^ rightsHash(in: anywhere))
    }

    /// Clients poll the tags of drives that seldom change, so queries share this result.
    private func cachedChangesToRaise() throws(Failure) -> [UInt64: UInt64] {
        guard let ancestors, queryWorkMax != nil, changes.isEmpty else {
            return try changesToRaise()
        }
        if let known = ancestors.unraisedChanges(in: keys.id), known.changeNext == drive.changeNext
        {
            try countReads(known.readRowCount)
            return known.latest
        }
        let countBefore = readRowCount
        let found = UnraisedChanges(
            changeNext: drive.changeNext, latest: try changesToRaise(),
            readRowCount: readRowCount - countBefore)
        ancestors.put(found, in: keys.id)
        return found.latest
    }

    /// Refuses the command unless the conditions hold for a file or folder that the actor can see.
    func require(
        _ conditions: [FileCondition], of walk: AncestorWalk, epoch: UInt64
    ) throws(Failure) {
        var entry = try entry(of: walk)
        var stamp: UInt64?
        if entry.kind == .folder, conditions.contains(where: { !$0.tags.isEmpty }) {
            let tags = try folderTags(epoch: epoch)
            tags.raise(&entry)
            stamp = try role(on: walk).map(tags.stamp)
        }
        let tag = entry.tag(stamp: stamp)
        guard conditions.allSatisfy({ $0.holds(for: tag) }) else {
            throw refusal(.changed, item: walk.number, name: walk.item.name)
        }
    }
}

extension EntryRow {
    /// The tag of a file, or of a folder whose `changeLast` is up to date.
    package func tag(stamp: UInt64?) -> FileTag {
        guard let folder else { return tag }
        return FileTag(item: item, version: folder.changeLast ?? 0, saved: stamp ?? 0)
    }
}

extension FileCondition {
    /// Whether the condition holds for an item with this tag. Nil stands for no item.
    package func holds(for tag: FileTag?) -> Bool {
        (tag.map { isAny || tags.contains($0) } ?? false) != isNegated
    }
}
