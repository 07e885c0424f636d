internal import Drive
package import Identity
internal import Schema
internal import World

/// One page of everything below a folder.
package struct SubtreePage: Sendable {
    /// The synced folder itself, as its own parent.
    package let root: SyncedItem
    package let items: [SyncedItem]
    /// Nil on the last page. A page can be short, or even empty, without being the last.
    package let nextPage: String?
    /// The cursor for the changes since the first page.
    package let cursor: String
    /// The page is charged to the caller's share of memory for as long as it exists.
    package let memory: FairShare.Lease
}

/// One page of the changes below a folder.
package struct FolderChanges: Sendable {
    /// The synced folder itself, as its own parent.
    package let root: SyncedItem
    /// The current states of the changed items.
    package let items: [SyncedItem]
    /// The items that have left the folder, each with everything below it.
    package let gone: [ItemID]
    /// The folders whose subtrees must be listed again, because the feed doesn't describe them.
    package let relist: [ItemID]
    package let cursor: String
    package let hasMore: Bool
}

// The reading side of syncing a folder. All methods throw `folder_gone` if the folder is deleted or
// no longer shared, and `rewound` if the cluster was restored after a cursor was issued.
extension Files {
    /// The memory for one listed item: the shard's answer, the item and its JSON.
    private static let listedItemByteCount = 2 << 10

    /// Lists everything below a folder. The pages aren't a snapshot, and may repeat items. Together
    /// with the changes since their cursor, they give the whole subtree.
    package func subtree(
        of folder: ItemID, page: String? = nil, limit: Int = 2_000, isShallow: Bool = false,
        for caller: Caller
    ) async throws -> SubtreePage {
        let scope = CursorScope("subtree", [folder], for: caller)
        let count = min(max(1, limit), Limits.subtreeCountMax)
        var question = SubtreeQuery(folder: folder.number, countMax: UInt32(count))
        if isShallow { question.isShallow = true }
        if let page { question.position = try await unsealed(page, in: scope) }
        let memory = try await admission.memory.acquire(
            min(count * Self.listedItemByteCount, admission.memory.limits.perClient),
            for: caller.client)
        let answer = try await query(question, on: folder, caller)
        var nextPage: String?
        if let position = answer.position { nextPage = try await sealed(position, in: scope) }
        return SubtreePage(
            root: try await syncedRoot(answer.root, in: folder.drive, caller),
            items: try await syncedItems(answer.items, in: folder.drive, caller),
            nextPage: nextPage, cursor: try await text(of: answer.cursor, folder, caller),
            memory: memory)
    }

    /// Returns the changes below a folder since a cursor. If there are none, it waits for up to
    /// `wait`, and changes elsewhere in the drive don't end the wait. A device that waits is up to
    /// date, which the list of devices then shows.
    package func changes(
        below folder: ItemID, since cursor: String, limit: Int = 1_000, wait: Duration = .zero,
        for caller: Caller, renewal: CallerRenewal? = nil
    ) async throws -> FolderChanges {
        var caller = caller
        var answer = try await nextChanges(
            folder, folderCursor(cursor, of: folder, for: caller), limit, caller)
        if answer.isEmpty, wait > .zero {
            // The device's record is a courtesy, and the next request tries again.
            if let device = caller.device {
                try? await feed.recordSync(of: device, at: nil, for: caller)
            }
            let listener = try await DriveListener(self, for: caller, interest: .changes)
            defer { withExtendedLifetime(listener) {} }
            // Jitter keeps clients that were disconnected together from reconnecting together.
            listener.setTimeout(wait * Int(900 + authenticator.random.next() % 101) / 1_000)
            var isOver = false
            while answer.isEmpty, !isOver {
                let end = FeedCursor.Entry(drive: folder.drive, position: answer.cursor.head)
                listener.setPositions([end], for: caller)
                listener.listen(to: [folder.drive], isBehind: answer.hasMore)
                isOver = try await listener.next() == nil
                if let renewal { caller = try await renewal() }
                answer = try await nextChanges(folder, answer.cursor, limit, caller)
            }
        }
        return FolderChanges(
            root: try await syncedRoot(answer.root, in: folder.drive, caller),
            items: try await syncedItems(answer.items, in: folder.drive, caller),
            gone: answer.gone.map { ItemID(drive: folder.drive, number: $0.item) },
            relist: answer.relist.map { ItemID(drive: folder.drive, number: $0.item) },
            cursor: try await text(of: answer.cursor, folder, caller), hasMore: answer.hasMore)
    }

    /// Lists the files in the trash that were deleted below a folder.
    package func deletedFiles(below folder: ItemID, _ page: PageRequest, for caller: Caller)
        async throws -> ResultPage<DeletedFile>
    {
        let scope = CursorScope("deleted", [folder], for: caller)
        var question = DeletedFilesQuery(
            folder: folder.number, countMax: UInt32(clamping: page.limit))
        if let text = page.cursor, !text.isEmpty {
            question.position = try await unsealed(text, in: scope)
        }
        let answer = try await query(question, on: folder, caller)
        var result = ResultPage(
            elements: answer.files.map { DeletedFile($0, isOwn: folder.drive == caller.drive) })
        if let position = answer.position { result.cursor = try await sealed(position, in: scope) }
        return result
    }

    /// Records that a device has synced a folder up to a cursor, for the list of devices.
    package func recordSync(
        of device: UInt64, in folder: ItemID, at cursor: String, for caller: Caller
    ) async throws {
        let cursor = try await folderCursor(cursor, of: folder, for: caller)
        let isOwnFeed = folder.drive == caller.drive && cursor.sequence == cursor.head.sequence
        try await feed.recordSync(of: device, at: isOwnFeed ? cursor.head : nil, for: caller)
    }

    private func syncedRoot(_ info: SyncedItemInfo?, in drive: DriveID, _ caller: Caller)
        async throws -> SyncedItem
    {
        guard let info else { throw ServiceError.unexpectedAnswer }
        var budget = DigestBudget(settings)
        return try await syncedItem(info, in: drive, &budget, caller)
    }

    /// Reads past changes that don't concern the folder, for a bounded number of pages.
    func nextChanges(
        _ folder: ItemID, _ cursor: FolderCursor, _ limit: Int, _ caller: Caller
    ) async throws -> FolderChangesAnswer {
        var answer = FolderChangesAnswer(cursor: cursor)
        for _ in 0..<32 {
            let question = FolderChangesQuery(
                folder: folder.number, cursor: answer.cursor, countMax: UInt32(clamping: limit))
            answer = try await query(question, on: folder, caller)
            guard answer.isEmpty, answer.hasMore else { break }
        }
        return answer
    }

    func query<Question: DriveQuestion>(_ question: Question, on folder: ItemID, _ caller: Caller)
        async throws -> Question.Answer
    {
        do { return try await query(question, in: folder.drive, caller) } catch let error
            as DriveError where error.code == .noDrive
        { throw DriveError(code: .folderGone, item: folder.number) }
    }

    // MARK: Cursors

    /// Opens a cursor of a synced folder. The shard must still check its `head`.
    func folderCursor(_ text: String, of folder: ItemID, for caller: Caller) async throws
        -> FolderCursor
    {
        try await unsealed(text, in: CursorScope("folder", [folder], for: caller))
    }

    private func text(of cursor: FolderCursor, _ folder: ItemID, _ caller: Caller) async throws
        -> String
    {
        try await sealed(cursor, in: CursorScope("folder", [folder], for: caller))
    }

    private func sealed(_ value: some Message, in scope: CursorScope) async throws -> String {
        try await withHistory(cursor(at: value.encoded(), in: scope) ?? "")
    }

    private func unsealed<Value: Message>(_ text: String, in scope: CursorScope) async throws
        -> Value
    {
        guard let bytes = try await position(of: withoutHistory(text), in: scope),
            let value = decoded(Value.self, bytes)
        else { throw DriveError(code: .cursorInvalid) }
        return value
    }
}

extension FolderChangesAnswer {
    var isEmpty: Bool { items.isEmpty && gone.isEmpty && relist.isEmpty && isRootChanged != true }
    var hasMore: Bool { cursor.sequence < cursor.head.sequence }
}
