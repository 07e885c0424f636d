internal import Crypto
package import Identity
internal import Schema
internal import World

/// The contents of "Shared with me", and the synced folders that need attention.
package struct WatchedFolders: Sendable {
    package let name: String
    package let shares: [(id: ItemID, name: String)]
    /// A hash of `name` and `shares`.
    package let fingerprint: String
    /// The folders whose feeds may have changes, or would fail.
    package fileprivate(set) var changed: Set<ItemID> = []
    /// When the first of the shares expires.
    fileprivate let expires: WallTime?

    fileprivate init(_ folder: ShareFolder) throws {
        let all = try folder.shares
        (name, shares) = (folder.name, all.map { ($0.id, $0.name) })
        expires = all.compactMap(\.expires).min()
        // No name contains a slash.
        let text = Array(
            ([folder.name] + all.map { "\($0.id)/\($0.name)" }).joined(separator: "/").utf8)
        fingerprint = unsafe SHA256.digest(of: text.span.bytes).hex
    }
}

// One wait for all the folders of a client that syncs the user's whole tree.
//
// 1. The list of shares comes from the caller's own lists, so it doesn't depend on sharers' drives.
// 2. A feed is read again only after a command in its drive, or if the caller's rights may differ.
// 3. No drive reports that an account has joined a group, or that a share has expired. So the wait
//    looks at the caller and the clock every few seconds.
extension Files {
    private static let callerCheckInterval = Duration.seconds(5)
    /// A wake-up delays later ones by this much for each feed that it has read.
    private static let pausePerFolder = Duration.milliseconds(10)

    /// Returns when a folder may have changed since its cursor, when the list of shares doesn't have
    /// the fingerprint `shareList`, or after about `wait`.
    package func watch(
        _ folders: [ItemID: String?], shareList: String?, wait: Duration, for caller: Caller,
        renewal: CallerRenewal
    ) async throws -> WatchedFolders {
        var caller = caller
        var cursors: [ItemID: FolderCursor] = [:]
        for case (let id, let text?) in folders {
            cursors[id] = try? await folderCursor(text, of: id, for: caller)
        }
        // The order is fixed, so that a simulated run can be repeated.
        let byDrive = Dictionary(
            grouping: cursors.keys.sorted { $0.number < $1.number }, by: \.drive)
        let drives = byDrive.keys.sorted { $0.rawValue < $1.rawValue }
        let listener =
            wait > .zero ? try await DriveListener(self, for: caller, interest: .changes) : nil
        defer { withExtendedLifetime(listener) {} }
        // Jitter keeps clients that were disconnected together from reconnecting together.
        var timeLeft = wait * Int(900 + authenticator.random.next() % 101) / 1_000
        var (last, readCount, isDue) = (nil as WatchedFolders?, 0, true)
        while true {
            // Nil stands for all drives.
            var woken: Set<DriveID>?
            if let listener {
                if isDue { listener.setTimeout(min(timeLeft, Self.callerCheckInterval)) }
                listener.listen(to: drives + Sharing.shareLists(of: caller))
                let changed = try await listener.next(
                    twiceIn: DriveListener.interval + Self.pausePerFolder * readCount)
                isDue = changed == nil
                if isDue { timeLeft -= Self.callerCheckInterval }
                let before = caller.actor
                caller = try await renewal()
                if let last, caller.actor == before,
                    last.expires.map({ $0 > clock.wallTime() }) != false
                {
                    woken = changed ?? []
                }
            }
            var answer: WatchedFolders
            if let last, woken?.isDisjoint(with: Sharing.shareLists(of: caller)) == true {
                answer = last
            } else {
                answer = try WatchedFolders(await possiblyEmptyShareFolder(for: caller))
            }
            let due = drives.filter { woken?.contains($0) != false }.compactMap { byDrive[$0] }
            try await advance(&cursors, of: due, caller)
            if cursors.count < folders.count {
                answer.changed = Set(folders.keys).subtracting(cursors.keys)
            }
            guard timeLeft > .zero, answer.changed.isEmpty, answer.fingerprint == shareList else {
                return answer
            }
            if last == nil, let device = caller.device {
                try? await feed.recordSync(of: device, at: nil, for: caller)
            }
            (last, readCount) = (answer, due.joined().count)
            guard !due.isEmpty else { continue }
            // The first folder of a drive was read first, so it has the earliest position.
            let ends = byDrive.compactMap { drive, ids in
                cursors[ids[0]].map { FeedCursor.Entry(drive: drive, position: $0.head) }
            }
            listener?.setPositions(ends, for: caller)
        }
    }

    /// Moves cursors to the ends of their feeds, and removes those that meet a change or an error.
    /// Each group has the folders of one drive, and at least one.
    private func advance(
        _ cursors: inout [ItemID: FolderCursor], of groups: [[ItemID]], _ caller: Caller
    ) async throws {
        @Sendable func end(of id: ItemID, from cursor: FolderCursor?) async throws -> FolderCursor?
        {
            guard let cursor else { return nil }
            do {
                let answer = try await nextChanges(id, cursor, 1, caller)
                return answer.isEmpty && !answer.hasMore ? answer.cursor : nil
            } catch let error as DriveError where error.serviceError.kind != .unavailable {
                return nil
            }
        }
        let ends = try await concurrently(groups) { [cursors] ids -> [FolderCursor?] in
            do {
                // A drive that doesn't answer is asked only once.
                let first = try await end(of: ids[0], from: cursors[ids[0]])
                return try await [first]
                    + concurrently(Array(ids.dropFirst())) {
                        try await end(of: $0, from: cursors[$0])
                    }
            } catch { return ids.map { _ in nil } }
        }
        try Task.checkCancellation()
        for (id, cursor) in zip(groups.joined(), ends.joined()) { cursors[id] = cursor }
    }
}
