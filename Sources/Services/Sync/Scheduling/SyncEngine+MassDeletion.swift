internal import Reconcile
internal import World

extension SyncEngine {
    /// The stop that the local deletions call for, if any.
    func massDeletion() -> SyncStop? {
        guard !scanner.missing.entries.isEmpty else { return nil }
        let recentCount = recentlyDeletedCount
        guard scanner.missing.entries.count + recentCount >= settings.massDeletionCountMin else {
            return nil
        }
        let confirmed = Set(saved.confirmedDeletions)
        let pendingCount = pendingDeletions().count { !confirmed.contains($0) }
        let deletedCount = pendingCount + recentCount
        guard pendingCount > 0, deletedCount >= settings.massDeletionCountMin else { return nil }
        let totalCount =
            recentCount
            + countSyncedFiles(below: trees.root, limit: 2 * deletedCount, except: confirmed)
        return 2 * deletedCount > totalCount
            ? .massDeletion(deletedCount: deletedCount, totalCount: totalCount) : nil
    }

    /// The files outside `.git` that were deleted here and are still on the server.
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
                && gitLocation(of: id) == nil
        }
    }

    /// Remembers how many files a deletion on the server takes. Call it before it is completed.
    func noteRemoteDeletion(of id: SyncID, confirmed: Set<SyncID>) {
        guard gitLocation(of: id) == nil else { return }
        let count = countSyncedFiles(below: id, limit: .max, except: confirmed)
        guard count > 0 else { return }
        work.deletedFileCount += count
        let time = lane.clock.wallTime()
        saved.recentDeletions.removeAll { !isRecent($0) }
        if let last = saved.recentDeletions.last, !time.isLater(than: last.time, by: .seconds(10)) {
            saved.recentDeletions[saved.recentDeletions.count - 1].fileCount += count
        } else {
            saved.recentDeletions.append(SavedState.Deletions(time: time, fileCount: count))
        }
    }

    private var recentlyDeletedCount: Int {
        let count = saved.recentDeletions.filter(isRecent).reduce(0) { $0 + $1.fileCount }
        return isWatching ? count : max(count, work.deletedFileCount)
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
                stack += trees.children(of: id, on: .remote).filter { $0 != top }
            } else if record.synced != nil, !except.contains(id) {
                count += 1
            }
        }
        return count
    }
}
