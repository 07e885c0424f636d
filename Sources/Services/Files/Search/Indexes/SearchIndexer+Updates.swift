internal import Identity
internal import Schema
internal import Storage
internal import TextIndex
internal import World

// How an index follows its drive.
//
// 1. The index applies the current state of each changed item, and then commits its new position.
//    After a crash it repeats the page.
// 2. A new index, or one that the feed can't continue, starts at the end of the feed. It then
//    compares its rows with all items of the drive, while it follows the feed. Only texts that
//    differ are read.
// 3. The feed doesn't name the descendants of a deleted folder, so a comparison removes them.
// 4. A text that can't be read for long is skipped, and a later comparison tries again.
// 5. The words of removed texts are erased after `erasureDelay`, because that rewrites the index.
// 6. If the drive chooses another language, its index is built again.
extension SearchIndexer {
    enum UpdateOutcome {
        case hasMore
        /// `due` is the time of the next comparison or erasure.
        case current(due: Instant?)
        case removed
    }

    /// An index and the cursor of its next commit.
    private struct Update {
        let drive: DriveID
        var stored: [UInt8]?
        var cursor: IndexCursor
        /// When the work for the next commit began.
        var began: Instant
        var changes: [IndexChange] = []
        /// How many texts `changes` removes from the index.
        var droppedCount = 0
    }

    /// A search waits for a commit, so commits are kept short.
    private static let commitByteCount = 1 << 20
    /// Removing a text from an index takes about as long as adding it.
    private static let commitDroppedCount = 8
    private static let erasureDelay = Duration.seconds(6 * 3_600)
    private static let textCountAtOnce = 16
    private static let comparedRowCountMax = 2_000

    /// Applies one page of changes, and one page of a running comparison.
    func update(_ drive: DriveID) async throws -> UpdateOutcome {
        guard let store, layout?.keeps(drive) == true else { return try remove(drive) }
        do {
            let stored = try store.cursor(of: drive.rawValue)
            guard let stored, let cursor = decoded(IndexCursor.self, stored) else {
                return try await startOver(drive, after: stored)
            }
            do {
                return try await advance(
                    Update(drive: drive, stored: stored, cursor: cursor, began: now))
            } catch let error as DriveError where error.code == .resync || error.code == .rewound {
                return try await startOver(drive, after: store.cursor(of: drive.rawValue))
            }
        } catch let error as DriveError where error.code == .noDrive {
            return try remove(drive)
        }
    }

    private func remove(_ drive: DriveID) throws -> UpdateOutcome {
        try store?.remove(drive.rawValue)
        return .removed
    }

    /// Begins the comparison of invariant 2.
    private func startOver(_ drive: DriveID, after stored: [UInt8]?) async throws -> UpdateOutcome {
        let head = try await changes(of: drive, after: nil)
        let cursor = IndexCursor(
            position: head.position, compared: 0,
            isIncomplete: true, isStale: stored != nil, hasOrphans: false, lacksText: false)
        try store?.apply(
            [], cursor: encoded(cursor), after: stored, to: drive.rawValue,
            ownLanguage: head.language)
        return .hasMore
    }

    private func advance(_ start: Update) async throws -> UpdateOutcome {
        var update = start
        let page = try await changes(of: update.drive, after: update.cursor.position)
        guard try store?.ownLanguage(of: update.drive.rawValue) == page.language else {
            try store?.remove(update.drive.rawValue)
            return .hasMore
        }
        update.cursor.position.head = page.position.head
        try await apply(page.entries, to: &update)
        update.cursor.position = page.position
        if let due = comparisonDue(of: update), due <= now {
            update.cursor.compared = 0
            (update.cursor.hasOrphans, update.cursor.lacksText) = (false, false)
        }
        try await commit(&update)
        if let last = update.cursor.compared { try await compare(after: last, &update) }
        if page.hasMore || update.cursor.compared != nil { return .hasMore }
        let gap = "a file's content can't be read; check `cairn admin storage status`"
        setProblem(update.cursor.lacksText ? gap : nil, of: update.drive)
        let erasureDue = try erase(in: update.drive)
        if let erasureDue, erasureDue <= now {
            await yieldToUsers(afterWorkSince: update.began)
            return .hasMore
        }
        return .current(due: [comparisonDue(of: update), erasureDue].compactMap(\.self).min())
    }

    /// Does a step of invariant 5 if one is due. Returns the time of the next one.
    private func erase(in drive: DriveID) throws -> Instant? {
        guard let store else { return nil }
        var due = drives[drive]?.erasureDue
        if let time = due, time <= now, try store.eraseRemovedWords(in: drive.rawValue) {
            due = nil
        }
        due = try store.hasRemovedWords(in: drive.rawValue) ? due ?? now + Self.erasureDelay : nil
        drives[drive]?.erasureDue = due
        return due
    }

    private func changes(of drive: DriveID, after position: IndexPosition?) async throws
        -> IndexChangesAnswer
    {
        try await files.query(
            IndexChangesQuery(position: position), in: drive, Caller(indexing: drive))
    }

    // MARK: Comparing

    private func comparisonDue(of update: Update) -> Instant? {
        guard update.cursor.compared == nil, update.cursor.hasOrphans || update.cursor.lacksText
        else { return nil }
        guard let state = drives[update.drive], let last = state.comparedAt else { return now }
        return last + .seconds(update.cursor.hasOrphans ? 60 : 5 << min(state.gapCount, 9))
    }

    private func compare(after last: UInt64, _ update: inout Update) async throws {
        let (drive, position) = (update.drive, update.cursor.position)
        let page = try await files.query(
            IndexItemsQuery(after: last, position: position), in: drive, Caller(indexing: drive))
        update.cursor.position.head = page.head
        let rows =
            try store?.items(of: drive.rawValue, after: last, countMax: Self.comparedRowCountMax)
            ?? []
        // Both lists are complete up to this item.
        let end = min(
            page.last ?? .max, rows.dropFirst(Self.comparedRowCountMax - 1).last?.id ?? .max)
        let present = Set(page.entries.map(\.item))
        for row in rows where row.id <= end && !present.contains(row.id) {
            try await add(.remove(item: row.id), dropsText: row.hasText, to: &update)
        }
        try await apply(page.entries.filter { $0.item <= end }, to: &update)
        update.cursor.compared = end == .max ? nil : end
        if end == .max {
            (update.cursor.isIncomplete, update.cursor.isStale) = (false, false)
            let (gapCount, now) = (drives[drive]?.gapCount ?? 0, now)
            drives[drive]?.gapCount = update.cursor.lacksText ? gapCount + 1 : 0
            drives[drive]?.comparedAt = now
        }
        try await commit(&update)
    }

    // MARK: Applying

    /// Brings the items' rows and texts up to date. The caller commits the last of the changes.
    private func apply(_ entries: [IndexEntry], to update: inout Update) async throws {
        var unread: ArraySlice<IndexEntry> = []
        var embedded: ArraySlice<IndexEntry> = []
        for entry in entries {
            let known = try store?.item(entry.item, of: update.drive.rawValue)
            guard let parent = entry.parent else {
                guard let known else { continue }
                if known.isFolder { update.cursor.hasOrphans = true }
                try await add(.remove(item: entry.item), dropsText: known.hasText, to: &update)
                continue
            }
            let item = IndexedItem(
                id: entry.item, parent: parent, isFolder: entry.stamp == nil,
                version: entry.stamp ?? 0, hasText: known?.hasText ?? false, model: known?.model)
            if item != known {
                let dropsText = item.hasText && item.version != known?.version
                try await add(.put(item), dropsText: dropsText, to: &update)
            }
            if !item.isFolder, item.version != known?.version || !item.hasText {
                unread.append(entry)
            }
            if entry.model != nil, entry.model != item.model || item.version != known?.version {
                embedded.append(entry)
            }
        }
        var byteCount = 0
        while !unread.isEmpty {
            let batch = Array(unread.prefix(Self.textCountAtOnce))
            unread = unread.dropFirst(batch.count)
            for (entry, text) in zip(batch, try await texts(of: batch, in: update.drive)) {
                guard let text else {
                    update.cursor.lacksText = true
                    continue
                }
                update.changes.append(.text(item: entry.item, version: entry.stamp ?? 0, text))
                byteCount += text.count
                guard byteCount >= Self.commitByteCount else { continue }
                try await commit(&update)
                byteCount = 0
            }
        }
        try await addVectors(of: embedded, to: &update)
    }

    /// Vectors come after the texts, because the index keeps them only with their text.
    private func addVectors(of entries: ArraySlice<IndexEntry>, to update: inout Update)
        async throws
    {
        var (rest, byteCount) = (entries, 0)
        while !rest.isEmpty {
            let batch = Array(rest.prefix(Self.textCountAtOnce))
            rest = rest.dropFirst(batch.count)
            let rows = try await concurrently(batch) { [files, drive = update.drive] entry in
                do {
                    let id = ItemID(drive: drive, number: entry.item)
                    return try await files.search.vectors(of: id, for: Caller(indexing: drive))
                        .vectors
                } catch let error as DriveError where [.noItem, .notAFile].contains(error.code) {
                    return VectorsRow?.none
                }
            }
            for case (let entry, let row?) in zip(batch, rows) {
                let origin = row.origin
                update.changes.append(
                    .vectors(
                        item: entry.item, version: origin.stamp, model: origin.model, row.values))
                byteCount += row.values.count
            }
            guard byteCount >= Self.commitByteCount else { continue }
            try await commit(&update)
            byteCount = 0
        }
    }

    private func add(_ change: IndexChange, dropsText: Bool, to update: inout Update) async throws {
        update.changes.append(change)
        if dropsText { update.droppedCount += 1 }
        guard update.droppedCount >= Self.commitDroppedCount else { return }
        try await commit(&update)
    }

    /// Returns nil in place of a text that is skipped (invariant 4).
    private func texts(of entries: [IndexEntry], in drive: DriveID) async throws -> [[UInt8]?] {
        let maySkip = drives[drive]?.failureCount ?? 0 >= 3
        return try await concurrently(entries) { [files] entry in
            do {
                let found = try await files.text(
                    of: ItemID(drive: drive, number: entry.item), version: entry.version,
                    as: .processing,
                    for: Caller(indexing: drive))
                return Array(found.text.utf8)
            } catch let error as DriveError where [.noItem, .noVersion].contains(error.code) {
                // A later change or a rollback has removed the version, and the index will learn so.
                return []
            } catch is StorageError where maySkip {
                return nil
            }
        }
    }

    private func commit(_ update: inout Update) async throws {
        let cursor = encoded(update.cursor)
        guard cursor != update.stored || !update.changes.isEmpty else { return }
        try store?.apply(
            update.changes, cursor: cursor, after: update.stored, to: update.drive.rawValue)
        (update.stored, update.changes, update.droppedCount) = (cursor, [], 0)
        await yieldToUsers(afterWorkSince: update.began)
        update.began = now
    }
}

extension Caller {
    /// Reads with the owner's rights, but without using the owner's share of the gateway.
    fileprivate init(indexing drive: DriveID) {
        self.init(actingAsOwnerOf: drive)
        isBackground = true
        actor.ignoresScan = true
    }
}
