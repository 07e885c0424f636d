internal import Reconcile
internal import World

extension SyncEngine {
    /// The stop that the local deletions call for, if any. Each drive counts by itself.
    func massDeletion() -> SyncStop? {
        guard mayBeMassDeletion(scanner.missing.entries.count) else { return nil }
        let recent = recentlyDeletedCounts
        let confirmed = Set(saved.confirmedDeletions)
        let pending = Dictionary(
            grouping: pendingDeletions().filter { !confirmed.contains($0) }, by: \.drive)
        for (drive, ids) in pending.sorted(by: { $0.key < $1.key }) {
            let recentCount = recent[drive] ?? 0
            let deletedCount = ids.count + recentCount
            guard deletedCount >= settings.massDeletionCountMin else { continue }
            let totalCount =
                recentCount
                + countSyncedFiles(
                    below: top(ofDriveOf: ids[0]), limit: 2 * deletedCount, except: confirmed)
            if 2 * deletedCount > totalCount {
                return .massDeletion(deletedCount: deletedCount, totalCount: totalCount)
            }
        }
        return nil
    }

    func mayBeMassDeletion(_ count: Int) -> Bool {
        count > 0
            && count + (recentlyDeletedCounts.values.max() ?? 0) >= settings.massDeletionCountMin
    }

    private func top(ofDriveOf id: SyncID) -> SyncID {
        let lineage = sequence(first: id) { self.trees[$0].remote?.item.place.parent }.prefix(2048)
        return Array(lineage).last { $0.drive == id.drive } ?? id
    }

    /// The files outside `.git` that were deleted here, and that the user may delete on the server.
    func pendingDeletions() -> [SyncID] {
        let outOfScope = Set(trees.outOfScope)
        let sizes = sizesOfUnhashedFiles()
        return scanner.missing.entries.keys.sorted().filter { id in
            let record = trees[id]
            guard record.local == nil, record.remote != nil, let synced = record.synced else {
                return false
            }
            return synced.kind != .folder && !sizes.contains(synced.content.byteCount)
                && scanner.missing.entries[id]?.needsSecondLook == false && !outOfScope.contains(id)
                && gitLocation(of: id) == nil && mayRemove(deletedLineage(of: id).last ?? id)
        }
    }

    /// Remembers how many files a deletion on the server takes. Call it before it is completed.
    func noteRemoteDeletion(of id: SyncID, confirmed: Set<SyncID>) {
        guard gitLocation(of: id) == nil else { return }
        let count = countSyncedFiles(below: id, limit: .max, except: confirmed)
        guard count > 0 else { return }
        work.deletedFileCounts[id.drive, default: 0] += count
        let time = lane.clock.wallTime()
        saved.recentDeletions.removeAll { !isRecent($0) }
        if let last = saved.recentDeletions.last, last.drive == id.drive,
            !time.isLater(than: last.time, by: .seconds(10))
        {
            saved.recentDeletions[saved.recentDeletions.count - 1].fileCount += count
        } else {
            saved.recentDeletions.append(
                SavedState.Deletions(time: time, drive: id.drive, fileCount: count))
        }
    }

    private var recentlyDeletedCounts: [UInt64: Int] {
        let counts = Dictionary(
            saved.recentDeletions.filter(isRecent).map { ($0.drive, $0.fileCount) },
            uniquingKeysWith: +)
        return isWatching ? counts : counts.merging(work.deletedFileCounts, uniquingKeysWith: max)
    }

    private func isRecent(_ deletions: SavedState.Deletions) -> Bool {
        let (time, window) = (lane.clock.wallTime(), settings.massDeletionWindow)
        return !time.isLater(than: deletions.time, by: window)
            && !deletions.time.isLater(than: time, by: window)
    }

    /// Counts the synced files in a remote subtree, apart from `.git` and ignored items, until the count reaches `limit`.
    private func countSyncedFiles(below top: SyncID, limit: Int, except: Set<SyncID> = []) -> Int {
        var count = 0
        var stack = [top]
        while count < limit, let id = stack.popLast() {
            let record = trees[id]
            if !scanner.ignoreText.isEmpty, id != trees.root,
                let path = pathText(of: id, on: .remote),
                scanner.ignoreRules.skips(path, isFolder: record.remote?.item.kind == .folder)
            {
                continue
            }
            if id == trees.root || record.remote?.item.kind == .folder {
                guard record.remote?.item.place.name != ".git" else { continue }
                stack += trees.children(of: id, on: .remote).filter {
                    $0 != top && $0.drive == top.drive
                }
            } else if record.synced != nil, !except.contains(id) {
                count += 1
            }
        }
        return count
    }
}
