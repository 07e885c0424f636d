package import Identity
internal import KeyValue
internal import Schema
package import World

// Search, starred items and recent files. They cover the caller's own drive and the drives that
// share items with the caller. Each drive checks access as it answers, so a revocation hides its
// items at once.
extension Search {
    /// One request makes at most this many queries for items.
    private static let searchQueryCountMax = 24
    /// A page ends early once its item paths total this many bytes.
    static let pagePathsByteCountMax = 512 << 10
    /// The list of recent files has no cursor, so it is refused once its paths total this many bytes.
    private static let recentPathsByteCountMax = 1 << 20

    static func pathByteCount(of items: [Item]) -> Int {
        items.reduce(0) { $0 + ($1.path?.utf8.count ?? 0) }
    }

    package func find(_ filter: SearchFilter, _ page: PageRequest, for caller: Caller)
        async throws
        -> SearchResults
    {
        var anywhere = filter
        anywhere.folder = nil
        guard anywhere != SearchFilter() else {
            throw ServiceError(.invalid, "search_empty", "give words to search for, or a filter")
        }
        var question = try Self.question(for: filter)
        question.user = try await account(filter.modifiedBy, caller)?.rawValue
        let owner = try await account(filter.owner, caller)
        // A shard refuses a search without any condition.
        if owner != nil { question.modifiedMin = question.modifiedMin ?? 0 }
        let scope = CursorScope("search", filter.parameters, for: caller)
        return try await collect(
            page, in: scope, only: filter.folder?.drive, ownedBy: owner, caller
        ) {
            (question.countMax, question.cursor) = ($0, $1)
            return .search(question)
        }
    }

    package func starred(_ page: PageRequest, for caller: Caller) async throws -> ResultPage<Item> {
        let found = try await collect(page, in: CursorScope("starred", [], for: caller), caller) {
            .stars(StarsQuery(countMax: $0, cursor: $1))
        }
        var items = found.items
        for place in items.indices { items[place].isStarred = true }
        return ResultPage(
            elements: items, cursor: found.cursor,
            total: found.cursor == nil ? found.countSoFar : nil)
    }

    static func question(for filter: SearchFilter) throws -> SearchQuery {
        try Feed.require(filter.text, "the search text", byteCountMax: 1_024)
        try Feed.require(filter.tag, "the tag", byteCountMax: 64)
        try Feed.require(filter.type, "the type", byteCountMax: 126)
        try Feed.require(filter.mediaType, "the media type", byteCountMax: 127)
        var question = SearchQuery(
            text: filter.text, tag: filter.tag, modifiedMin: filter.modifiedAfter?.stored,
            modifiedMax: filter.modifiedBefore?.stored, byteCountMin: filter.byteCountMin,
            byteCountMax: filter.byteCountMax, countMax: 0, folder: filter.folder?.number)
        if let type = filter.type {
            question.kind = type == "folder" ? .folder : .file
            switch type {
            case "file", "folder": break
            case "application", "audio", "font", "image", "text", "video":
                question.type = type + "/"
            case _ where type.contains("/"):
                question.type = type.hasSuffix("*") ? String(type.dropLast()) : type
            default: question.nameExtension = type.hasPrefix(".") ? String(type.dropFirst()) : type
            }
        }
        question.type = filter.mediaType ?? question.type
        return question
    }

    func account(_ user: String?, _ caller: Caller) async throws -> AccountID? {
        guard let user else { return nil }
        if user == "me" { return caller.account }
        if let number = UInt64(user) { return AccountID(rawValue: number) }
        let (principal, _) = try await files.directory.principal(user)
        guard principal.kind == .user, let number = principal.number else {
            throw ServiceError(.invalid, "bad_query", "\(user) is not a user; give a user's name")
        }
        return AccountID(rawValue: number)
    }

    // MARK: Lists that span drives

    /// Fills a page from one drive after another: first the caller's own, then the others in
    /// ascending order. `question` builds each drive's query from a number of items and a position
    /// in the drive.
    private func collect(
        _ page: PageRequest, in scope: CursorScope, only: DriveID? = nil,
        ownedBy owner: AccountID? = nil, _ caller: Caller,
        question: (UInt32, [UInt8]?) -> DriveQueryQuestion
    ) async throws -> SearchResults {
        var caller = caller
        if only != nil { caller.skippedRegions = nil }
        var place = SearchPosition(drive: only ?? caller.drive)
        if let bytes = try await files.position(of: page.cursor, in: scope) {
            place = try SearchPosition(bytes)
        }
        var items: [Item] = []
        var following: (drives: ArraySlice<DriveID>, isComplete: Bool) = ([], only != nil)
        for _ in 0..<Self.searchQueryCountMax where items.count < page.limit {
            guard Self.pathByteCount(of: items) < Self.pagePathsByteCountMax else { break }
            if owner == nil || owner == place.drive.owner {
                let asked = question(UInt32(clamping: page.limit - items.count), place.inDrive)
                let found = try await found(asked, in: place.drive, mayBeGone: only == nil, caller)
                items += found.items.map { Item(found: $0, in: place.drive) }
                place.count += found.items.count
                place.inDrive = found.cursor
                if found.cursor != nil { continue }
            }
            if following.drives.isEmpty, !following.isComplete {
                let start = place.drive == caller.drive ? nil : place.drive
                let shared = try await files.sharedDrives(after: start, for: caller)
                let wanted = shared.drives.filter {
                    // If the list of sharing drives is incomplete, keep its last drive even if the
                    // owner filter excludes it, because the next part of the list begins there.
                    owner == nil || owner == $0.owner
                        || !shared.isComplete && $0 == shared.drives.last
                }
                following = (wanted[...], shared.isComplete)
            }
            guard let next = following.drives.popFirst() else {
                return SearchResults(items: items, cursor: nil, countSoFar: place.count)
            }
            place.drive = next
        }
        return SearchResults(
            items: items, cursor: try await files.cursor(at: place.bytes, in: scope),
            countSoFar: place.count)
    }

    func found(
        _ question: DriveQueryQuestion, in drive: DriveID, mayBeGone: Bool, _ caller: Caller
    ) async throws -> SearchAnswer {
        do {
            guard case .found(let found) = try await files.query(question, in: drive, caller) else {
                throw ServiceError.unexpectedAnswer
            }
            return found
        } catch let error as DriveError where error.code == .noDrive && mayBeGone {
            return SearchAnswer()
        }
    }

    // MARK: Recent files

    /// Lists the files that the caller has saved most recently, newest first. It looks at the latest
    /// part of each drive's feed.
    package func recentFiles(limit: Int, for caller: Caller) async throws -> [(
        file: Item, saved: WallTime
    )] {
        let shared = try await files.sharedDrives(for: caller)
        let drives = [caller.drive] + shared.drives.prefix(FeedCursor.sharedDriveCountMax)
        var recent: [(file: Item, saved: WallTime)] = []
        for drive in drives {
            var question = ActivityQuery(
                user: caller.account.rawValue, countMax: UInt32(clamping: limit),
                sharedItem: shared[drive].last?.item.number, wantsSavedFiles: true)
            var seen: Set<UInt64> = []
            for _ in 0..<(drive == caller.drive ? 10 : 2) where seen.count < limit {
                let page: ActivityAnswer
                do {
                    page = try await files.query(question, in: drive, caller)
                } catch let
                    error
                    as DriveError where error.code == .noDrive
                { break }
                for change in page.changes where seen.insert(change.change.item).inserted {
                    guard let info = change.info else { continue }
                    recent.append(
                        (Item(found: info, in: drive), WallTime(stored: change.change.time)))
                }
                guard Self.pathByteCount(of: recent.map { $0.file }) < Self.recentPathsByteCountMax
                else {
                    throw ServiceError(
                        .invalid, "bad_query",
                        "the paths of these files are too long for one answer; lower `limit`")
                }
                guard let before = page.before else { break }
                question.before = before
            }
            recent = Array(recent.sorted { $0.saved > $1.saved }.prefix(limit))
        }
        return recent
    }
}

/// The position at which a search over several drives resumes.
private struct SearchPosition {
    var drive: DriveID
    /// The position within the drive, or nil at its beginning.
    var inDrive: [UInt8]?
    /// The number of results that earlier pages have returned.
    var count = 0

    var bytes: [UInt8] {
        [UInt8](fixed: drive.rawValue) + [UInt8](fixed: UInt64(count)) + (inDrive ?? [])
    }
}

extension SearchPosition {
    init(_ bytes: [UInt8]) throws {
        var reader = KeyReader(bytes[...])
        guard let drive = reader.fixed(), let count = reader.fixed() else {
            throw DriveError(code: .cursorInvalid)
        }
        self.init(
            drive: DriveID(rawValue: drive),
            inDrive: reader.isAtEnd ? nil : Array(bytes.dropFirst(16)),
            count: Int(clamping: count))
    }
}

extension Item {
    /// Converts a search result. The shard returns the path of the item's folder, so the item's
    /// name is appended.
    init(found info: ItemInfo, in drive: DriveID) {
        self.init(info, in: drive)
        let folder = info.path ?? ""
        path = (folder.isEmpty ? "/" : "/\(folder)/") + info.name
    }
}
