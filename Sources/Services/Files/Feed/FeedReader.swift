internal import Drive
internal import Identity
internal import Schema
internal import World

/// Advances a cursor through the feeds of its drives.
///
/// 1. A drive that has shared something with the caller joins the cursor at the end of its feed. Its
///    shared items are then reported, and the client lists them. So no change in between is missed.
/// 2. A drive leaves the cursor when it refuses its feed. Its shared items are reported as deleted.
/// 3. Where single changes can't be reported, the drive gets a `rescan`. A sharer can't make the
///    caller's own cursor invalid.
/// 4. One read makes a bounded number of queries.
struct FeedReader: Sendable {
    private let files: Files
    private let request: ChangesRequest
    var caller: Caller
    private(set) var cursor = FeedCursor(entries: [])
    private var shared = SharedDrives()
    /// The results of the last read.
    private(set) var changes: [ItemChange] = []
    private(set) var hasMore = false
    private(set) var isPartial = false
    /// The number of extra pages that this read may fetch to skip changes that the caller can't
    /// see.
    private var sparePageCount = 0

    /// A feed that starts at a given time starts this many nanoseconds earlier, since the shards'
    /// clocks differ a little.
    private static let timeMargin: UInt64 = 2_000_000_000

    init(_ files: Files, _ request: ChangesRequest, for caller: Caller) async throws {
        self.files = files
        self.request = request
        self.caller = caller
        switch request.start {
        case .now: try await begin(since: nil)
        case .time(let time):
            try await begin(since: time.stored - min(time.stored, Self.timeMargin))
        case .beginning:
            let drive = request.drive ?? caller.drive
            cursor.entries = [FeedCursor.Entry(drive: drive, position: FeedPosition(sequence: 0))]
        case .cursor(let text):
            cursor = try await files.feedCursor(text, drive: request.drive, for: caller)
        }
    }

    /// The drives whose commands may give this reader something to report.
    var watchedDrives: [DriveID] {
        let followed = cursor.entries.map(\.drive)
        guard request.drive == nil else { return followed }
        let idle = shared.drives.filter { !followed.contains($0) }
        return followed + idle.prefix(FeedCursor.sharedDriveCountMax)
            + Sharing.shareLists(of: caller).dropFirst()
    }

    func page() async throws -> ChangePage {
        ChangePage(
            changes: changes,
            cursor: try await files.text(of: cursor, drive: request.drive, for: caller),
            hasMore: hasMore, isPartial: isPartial)
    }

    private mutating func begin(since: UInt64?) async throws {
        try await listShares()
        let first = request.drive ?? caller.drive
        cursor.entries = [
            FeedCursor.Entry(drive: first, position: try await position(in: first, since: since))
        ]
        guard request.drive == nil else { return }
        try await addSharedDrives(since: since)
        for place in cursor.entries.indices.dropFirst() {
            let known = shared[cursor.entries[place].drive].filter {
                $0.shared.stored < since ?? .max
            }
            cursor.remember(known.map(\.item.number), at: place, files.settings)
        }
    }

    /// Skips the changes that `FeedFanOut` has dealt with.
    mutating func skip(to positions: [DriveID: FeedPosition]) {
        for (place, entry) in cursor.entries.enumerated() {
            if let position = positions[entry.drive] { cursor.entries[place].position = position }
        }
    }

    /// Reads the next changes. If `changed` is given, only those drives can have new changes.
    mutating func read(changed: Set<DriveID>? = nil) async throws {
        (changes, hasMore, sparePageCount) = ([], false, 16)
        var changed = changed
        // If only other users' drives that the cursor already follows have changed, the caller's
        // "shared with me" lists needn't be read again.
        let foreign = cursor.entries.map(\.drive).filter { $0 != caller.drive }
        if changed?.isSubset(of: foreign) != true {
            changed = nil
            try await listShares()
            if request.drive == nil { try await addSharedDrives(since: nil) }
        }
        var place = 0
        while place < cursor.entries.count {
            if changed?.contains(cursor.entries[place].drive) == false {
                place += 1
            } else if changes.count >= request.limit {
                hasMore = true
                return
            } else if place == 0 {
                try await readFeed(at: place)
                place += 1
            } else if try await readSharedDrive(at: place) {
                place += 1
            } else {
                cursor.entries.remove(at: place)
            }
        }
    }

    private mutating func listShares() async throws {
        guard request.drive != caller.drive else { return }
        shared = try await files.sharedDrives(for: caller)
    }

    /// Adds drives that have begun to share items with the caller to the cursor (invariant 1).
    /// Drives that are already followed keep their positions.
    private mutating func addSharedDrives(since: UInt64?) async throws {
        let followed = Set(cursor.entries.map(\.drive))
        let new = shared.drives.filter { !followed.contains($0) }
        let freeCount = FeedCursor.sharedDriveCountMax + 1 - cursor.entries.count
        isPartial = !shared.isComplete || new.count > freeCount
        for drive in new.prefix(FeedCursor.sharedDriveCountMax)
        where cursor.entries.count <= FeedCursor.sharedDriveCountMax {
            do {
                let position = try await position(in: drive, since: since)
                cursor.entries.append(FeedCursor.Entry(drive: drive, position: position))
            } catch let error as DriveError where error.code == .noDrive || error.code == .resync {
                // Skip this drive. Either its share was revoked and the "shared with me" list is
                // stale, or the drive is added to the cursor later, at the end of its feed.
            }
        }
    }

    // MARK: Feeds

    private func position(in drive: DriveID, since: UInt64?) async throws -> FeedPosition {
        var query = ChangesQuery.end
        query.since = since
        let answer = try await queryFeed(query, in: drive)
        return FeedPosition(sequence: answer.sequenceSeen, time: answer.timeSeen)
    }

    private func queryFeed(_ query: ChangesQuery, in drive: DriveID) async throws -> ChangesAnswer {
        var query = query
        query.sharedItem = shared[drive].last?.item.number
        return try await files.query(query, in: drive, caller)
    }

    private mutating func readFeed(at place: Int) async throws {
        let drive = cursor.entries[place].drive
        while true {
            let position = cursor.entries[place].position
            let query = ChangesQuery(
                after: position.sequence, countMax: UInt32(clamping: request.limit - changes.count),
                timeSeen: position.time, wantsPaths: true)
            let answer = try await queryFeed(query, in: drive)
            // Leave out the requesting device's own changes. Compare the user too, because another
            // account can claim any device id.
            let others = answer.changes.filter {
                request.device == nil || $0.change.device != request.device
                    || $0.change.user != caller.account.rawValue
            }
            changes += others.map { ItemChange($0, in: drive) }
            cursor.entries[place].position = FeedPosition(
                sequence: answer.sequenceSeen, time: answer.timeSeen)
            guard answer.sequenceSeen < answer.sequenceLast else { return }
            guard changes.count < request.limit, sparePageCount > 0 else {
                hasMore = true
                return
            }
            sparePageCount -= 1
        }
    }

    // MARK: Shares

    /// Reads the feed of a drive that shares items with the caller. Returns whether the drive stays
    /// in the cursor.
    private mutating func readSharedDrive(at place: Int) async throws -> Bool {
        let drive = cursor.entries[place].drive
        do {
            do { try await readFeed(at: place) } catch let error as DriveError
                where error.code == .resync
            {
                cursor.entries[place].position = try await position(in: drive, since: nil)
                report(.rescan, .root(of: drive))
            }
        } catch let error as DriveError where error.code == .noDrive {
            try await compareShares(with: [], at: place)
            return cursor.entries[place].shares != .listed([])
        }
        try await compareShares(with: shared[drive], at: place)
        return true
    }

    /// Reports the shares that have begun or ended, as far as the page has room.
    private mutating func compareShares(with shares: [IncomingShare], at place: Int) async throws {
        let (entry, current) = (cursor.entries[place], shares.map(\.item.number))
        guard !entry.shares.matches(current) else { return }
        guard changes.count < request.limit else {
            hasMore = true
            return
        }
        guard case .listed(var known) = entry.shares,
            cursor.canList(current.count, at: place, files.settings)
        else {
            report(.rescan, .root(of: entry.drive))
            return cursor.remember(current, at: place, files.settings)
        }
        for number in known.filter({ !current.contains($0) })
            + current.filter({ !known.contains($0) })
        {
            guard changes.count < request.limit else {
                hasMore = true
                break
            }
            let id = ItemID(drive: entry.drive, number: number)
            let share = shares.first { $0.item == id }
            try await report(id, sharedAs: share)
            known = share == nil ? known.filter { $0 != number } : known + [number]
        }
        cursor.entries[place].shares = .listed(known.sorted())
    }

    /// Reports a share that has begun, or has ended if `share` is nil. The item's own drive decides
    /// whether the caller has access.
    private mutating func report(_ id: ItemID, sharedAs share: IncomingShare?) async throws {
        var item: Item?
        do { item = try await files.item(id, for: caller) } catch let error as DriveError
            where error.code == .noItem || error.code == .noDrive
        {}
        let last = changes.last { $0.item == id }?.kind
        if let share, let item, item.trashed == nil, last != .shared {
            changes.append(
                ItemChange(
                    kind: .shared, item: id, parent: item.parent, name: item.name,
                    path: "/" + item.name, version: item.file?.version, time: share.shared,
                    user: share.sharedBy))
        } else if share == nil, item == nil, last != .deleted {
            report(.deleted, id)
        }
    }

    private mutating func report(_ kind: ItemChange.Kind, _ item: ItemID) {
        changes.append(ItemChange(kind: kind, item: item, time: files.clock.wallTime()))
    }
}
