internal import KeyValue
internal import Schema

// Listing the files that were deleted below a synced folder. Each entry of the trash is treated as
// if it were in its former place, so the usual checks of a listing apply.
extension Transaction {
    func deletedFiles(_ query: DeletedFilesQuery) throws(Failure) -> DeletedFilesAnswer {
        let root = try syncedFolder(query.folder, seenAt: nil)
        let prefix = keys.entries(of: WellKnownItem.trash)
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        var (open, trashed) = ([] as [OpenFolder], query.position?.trashed)
        if let position = query.position, let first = position.folders.unpackedNumbers.first,
            let top = try formerPlace(of: first, inside: root)
        {
            open = try openFolders(position.folders, after: position.after, seenAt: .max, in: top)
        }
        var items: [SyncedItemInfo] = []
        repeat {
            if !open.isEmpty {
                try listChildren(&open, into: &items, countMax: countMax)
            } else if let next = try rows(behind: prefix, after: trashed, countMax: 1).first {
                trashed = next.key
                let entry = try decode(EntryRow.self, next.value, at: prefix + next.key)
                guard let top = try formerPlace(of: entry.item, inside: root) else { continue }
                items.append(try syncedItem(at: top))
                if entry.kind == .folder { open = [OpenFolder(place: top)] }
            } else {
                return DeletedFilesAnswer(files: items.filter { $0.kind == .file })
            }
        } while items.count < countMax && hasPageBudget
        let position = DeletedFilesPosition(
            trashed: trashed, folders: [UInt8](packing: open.map(\.place.walk.number)),
            after: open.last?.after)
        return DeletedFilesAnswer(files: items.filter { $0.kind == .file }, position: position)
    }

    /// Finds an entry of the trash if it would be inside the folder, were it put back.
    private func formerPlace(
        of number: UInt64, inside folder: VisiblePlace
    ) throws(Failure) -> VisiblePlace? {
        guard try item(number)?.trashed != nil else { return nil }
        let steps = try formerWalk(of: walk(from: number)).steps
        if let depth = steps.firstIndex(where: { $0.number == folder.walk.number }) {
            return try descend(steps[..<depth], from: folder)
        }
        // A former ancestor may be permanently deleted, but every item was below the drive's root.
        return try isOwner && folder.walk.isWellKnown ? descend(steps[...], from: folder) : nil
    }
}
