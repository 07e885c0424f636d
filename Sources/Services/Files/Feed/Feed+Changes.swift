package import Identity
internal import Schema
internal import World

/// Checks the caller's credentials again. During a wait, a session may end and an account may leave
/// a group.
package typealias CallerRenewal = @Sendable () async throws -> Caller

// The change feed, which sync clients follow, and the activity log.
extension Feed {
    package func changes(_ request: ChangesRequest, for caller: Caller) async throws -> ChangePage {
        try await firstRead(request, for: caller).page()
    }

    /// Returns as soon as there is a change that the caller can see, or without any after `timeout`.
    package func waitForChanges(
        _ request: ChangesRequest, timeout: Duration, for caller: Caller, renewal: CallerRenewal
    ) async throws -> ChangePage {
        let listener = try await DriveListener(files, for: caller, interest: .changes)
        defer { withExtendedLifetime(listener) {} }
        if case .now = request.start { return try await changes(request, for: caller) }
        // Jitter keeps clients that were disconnected together from reconnecting together.
        listener.setTimeout(timeout * Int(800 + files.authenticator.random.next() % 201) / 1_000)
        var reader = try await firstRead(request, for: caller)
        var listenerCount = 0
        // Changes that the caller can't see never end the wait, however many there are.
        while reader.changes.isEmpty {
            listener.setPositions(reader.cursor.entries, for: reader.caller)
            listener.listen(to: reader.watchedDrives, isBehind: reader.hasMore)
            listenerCount = files.fanOut.listenerCount(of: request.drive ?? caller.drive)
            let changed = try await listener.next()
            reader.caller = try await renewal()
            reader.skip(to: listener.positions)
            try await reader.read(changed: changed)
            if changed == nil { break }
        }
        var page = try await reader.page()
        // A change wakes all clients of a drive together. A random backoff spreads their next
        // requests to about a hundred per second.
        if let drive = reader.changes.first?.item.drive {
            listenerCount = max(listenerCount, files.fanOut.listenerCount(of: drive))
        }
        page.backoff = Int(
            files.authenticator.random.next() % UInt64(min(listenerCount / 100, 60) + 1))
        return page
    }

    private func firstRead(_ request: ChangesRequest, for caller: Caller) async throws -> FeedReader
    {
        var reader = try await FeedReader(files, request, for: caller)
        let start = reader.cursor.entries[0]
        if case .now = request.start {} else { try await reader.read() }
        if let device = request.device ?? caller.device, start.drive == caller.drive {
            // Return the changes even if recording the device's sync fails. The next request
            // records it again.
            try? await recordSync(of: device, at: start.position, for: caller)
        }
        return reader
    }

    /// Watches a change feed from now on. A nil `drive` means the caller's own drive and all items
    /// shared with the caller.
    package func watchChanges(
        in drive: DriveID?, for caller: Caller, renewal: @escaping CallerRenewal
    ) async throws -> ChangeWatcher {
        let listener = try await DriveListener(files, for: caller, interest: .signal)
        let reader = try await FeedReader(
            files, ChangesRequest(from: .now, drive: drive), for: caller)
        return ChangeWatcher(reader, listener, renewal)
    }

    /// Lists the changes to an item and its children, newest first. Without an item, it lists the
    /// changes in the caller's own drive.
    package func activity(of item: ItemID?, _ page: PageRequest, for caller: Caller) async throws
        -> ResultPage<ItemChange>
    {
        let drive = item?.drive ?? caller.drive
        let scope = CursorScope("activity", [item?.description ?? "all"], for: caller)
        let question = ActivityQuery(
            item: item?.number, before: try await files.number(of: page.cursor, in: scope),
            countMax: UInt32(clamping: page.limit))
        let found = try await files.query(question, in: drive, caller)
        return ResultPage(
            elements: found.changes.map { ItemChange($0, in: drive) },
            cursor: try await files.cursor(atNumber: found.before, in: scope))
    }
}

/// Tells a client when to read its feed. It counts against the caller's limit on watchers
/// (`Admission.watchers`).
package struct ChangeWatcher: Sendable {
    private var reader: FeedReader
    private let listener: DriveListener
    private let renewal: CallerRenewal

    /// Shares and sessions expire without any command, so an idle watcher checks them at this
    /// interval.
    private static let checkInterval = Duration.seconds(300)

    fileprivate init(
        _ reader: FeedReader, _ listener: DriveListener, _ renewal: @escaping CallerRenewal
    ) {
        self.reader = reader
        self.listener = listener
        self.renewal = renewal
        listener.setPositions(reader.cursor.entries, for: reader.caller)
        listener.listen(to: reader.watchedDrives)
        listener.setTimeout(Self.checkInterval)
    }

    /// Returns after a change that the caller can see. Every command in the caller's own drive counts,
    /// since it may have added a notification. Throws if the caller has lost access.
    package mutating func next() async throws {
        while true {
            let changed = try await listener.next()
            let isVisible = listener.takeVisibleChange()
            if isVisible, changed?.isEmpty == true { return }
            let isOwn = listener.takeNotification(of: reader.caller.drive)
            if changed == nil { listener.setTimeout(Self.checkInterval) }
            reader.caller = try await renewal()
            reader.skip(to: listener.positions)
            try await reader.read(changed: changed)
            listener.setPositions(reader.cursor.entries, for: reader.caller)
            listener.listen(to: reader.watchedDrives, isBehind: reader.hasMore)
            if isOwn || isVisible || !reader.changes.isEmpty { return }
        }
    }
}
