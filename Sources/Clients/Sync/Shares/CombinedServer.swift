package import Chunking
package import Reconcile
import Synchronization
import World

/// The user's drive and everything that is shared with the user, as one tree. The shares are in a
/// read-only folder at the top, as in WebDAV.
///
/// 1. Each id names its drive, and so does each commit's key and each upload's id. The ids of the
///    own drive are unchanged.
/// 2. The cursor holds the position in every feed, so this type keeps no state that matters.
/// 3. A share leaves the tree only on evidence: the list lacks it, or its drive refuses the user.
///    A drive that doesn't answer fails the whole call.
/// 4. A share can't be renamed, moved or deleted.
package final class CombinedServer: SyncServer {
    package var root: SyncID { own.root }
    let own: any SyncServer
    let source: any ShareSource
    let numbers: ShareNumbers
    /// Whether the shares that couldn't be opened have had another try since this process began,
    /// or since `retryShares`.
    let hasRetried = Mutex(false)
    let lacksShares = Mutex(false)
    private let servers = Mutex<[UInt64: any SyncServer]>([:])

    static let sharesFolder = SyncID(1, in: SyncID.driveMax)

    /// `own.interruptWaiting` must also end the waiting of `source`.
    package init(own: any SyncServer, source: any ShareSource, numbers: ShareNumbers) {
        (self.own, self.source, self.numbers) = (own, source, numbers)
    }

    func server(of drive: UInt64) throws -> any SyncServer {
        guard drive != 0 else { return own }
        guard let id = numbers.id(of: drive) else { throw ServerError(.notFound, "no such share") }
        return try servers.withLock { servers in
            let server = try servers[drive] ?? source.server(ofShare: id)
            servers[drive] = server
            return server
        }
    }

    /// Calls a drive. The end of a share concerns only its own items.
    private func call<Result>(_ drive: UInt64, _ body: (any SyncServer) async throws -> Result)
        async throws -> Result
    {
        do { return try await body(server(of: drive)) } catch let error as ServerError
            where error.kind == .folderGone && drive != 0
        {
            throw ServerError(.conflict, "it is no longer shared with you")
        }
    }

    // MARK: Ids

    func id(_ id: SyncID, in drive: UInt64) throws -> SyncID {
        let combined = SyncID(id.rawValue, in: drive)
        guard combined.withoutDrive == id else {
            throw ServerError(.unavailable, "an id is too large")
        }
        return combined
    }

    /// An item of a drive, as the combined tree has it.
    func item(_ found: ServerItem, of feed: CombinedPosition.Feed) throws -> ServerItem {
        var item = found
        item.id = try id(found.id, in: feed.drive)
        item.item.place.parent = try id(found.item.place.parent, in: feed.drive)
        if feed.drive != 0, try found.id == server(of: feed.drive).root {
            item.item.place = SyncItem.Place(parent: Self.sharesFolder, name: feed.name)
        }
        return item
    }

    /// Splits a text such as `KEY-3`. Without a number at its end, it is for the own drive.
    private static func split(key: String) -> (key: String, drive: UInt64) {
        let parts = key.split(separator: "-")
        return parts.count == 2 ? (String(parts[0]), UInt64(parts[1]) ?? 0) : (key, 0)
    }

    private static func split(upload: String) -> (upload: String, drive: UInt64) {
        (String(upload.drop { $0 != " " }.dropFirst()), UInt64(upload.prefix { $0 != " " }) ?? 0)
    }

    // MARK: Commits

    package func commit(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    {
        let (key, drive) = Self.split(key: key)
        guard let feed = try CombinedPosition(cursor).feeds.first(where: { $0.drive == drive }),
            let cursor = feed.cursor
        else {
            return changes.map { _ in .refused(ServerError(.forbidden, "it isn't shared with you"))
            }
        }
        let top = try server(of: drive).root
        let sent = changes.map {
            ServerChange(Self.action($0.action, in: drive, top), isJoined: $0.isJoined)
        }
        do {
            return try await call(drive) { try await $0.commit(sent, key: key, cursor: cursor) }.map
            { try outcome($0, of: feed) }
        } catch let error as ServerError where error.kind == .conflict {
            return changes.map { _ in .refused(error) }
        }
    }

    package func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]? {
        let (key, drive) = Self.split(key: key)
        // An ended share tells nothing, which mustn't look like a server that has lost the commit.
        guard let feed = try CombinedPosition(cursor).feeds.first(where: { $0.drive == drive }),
            let cursor = feed.cursor
        else { return [] }
        do {
            return try await server(of: drive).outcomes(ofCommit: key, cursor: cursor)?.map {
                try outcome($0, of: feed)
            }
        } catch let error as ServerError where error.endsShare && drive != 0 {
            return []
        }
    }

    private func outcome(_ outcome: ChangeOutcome, of feed: CombinedPosition.Feed) throws
        -> ChangeOutcome
    {
        guard case .applied(let applied?) = outcome else { return outcome }
        return .applied(try item(applied, of: feed))
    }

    /// A change in the ids of its drive. The drive refuses whatever lies outside the share.
    private static func action(_ action: ServerChange.Action, in drive: UInt64, _ top: SyncID)
        -> ServerChange.Action
    {
        func target(_ item: SyncItem) -> SyncItem {
            var item = item
            item.place.parent =
                item.place.parent == sharesFolder ? top : item.place.parent.withoutDrive
            return item
        }
        func source(_ source: ContentSource?) -> ContentSource? {
            switch source {
            case .upload(let upload): .upload(split(upload: upload).upload)
            case .version(let id, let version): .version(of: id.withoutDrive, version)
            case .bytes, nil: source
            }
        }
        return switch action {
        case .create(let item, let content, let restoring):
            .create(
                target(item), source: source(content),
                restoring: restoring?.drive == drive ? restoring?.withoutDrive : nil)
        case .update(let id, let revision, let item, let content):
            .update(id.withoutDrive, revision: revision, to: target(item), source: source(content))
        case .trash(let id, let revision): .trash(id.withoutDrive, revision: revision)
        }
    }

    // MARK: Content

    package func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        var results = [Result<[UInt8], ServerError>](
            repeating: .failure(ServerError(.notFound, "no such version")), count: ranges.count)
        for (drive, indices) in Dictionary(grouping: ranges.indices, by: { ranges[$0].id.drive })
            .sorted(by: { $0.key < $1.key })
        {
            let part = indices.map {
                VersionRange(
                    id: ranges[$0].id.withoutDrive, version: ranges[$0].version,
                    range: ranges[$0].range, digest: ranges[$0].digest)
            }
            for (index, result) in zip(indices, try await call(drive) { try await $0.fetch(part) })
            { results[index] = result }
        }
        return results
    }

    package func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        try await call(id.drive) { try await $0.chunks(of: id.withoutDrive, version: version) }
    }

    package func versions(of id: SyncID) async throws -> [ServerVersion] {
        try await call(id.drive) { try await $0.versions(of: id.withoutDrive) }
    }

    /// Only the own drive's. A rejoin holds all unknown items of a share.
    package func deletedFiles() async throws -> [DeletedFile] { try await own.deletedFiles() }

    /// An id whose item number is zero names only the drive.
    package func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) async throws
        -> PendingUpload
    {
        let (drive, replaced) = (
            id?.drive ?? 0, id?.withoutDrive.rawValue == 0 ? nil : id?.withoutDrive
        )
        var upload = try await call(drive) {
            try await $0.beginUpload(of: chunks, replacing: replaced)
        }
        upload.id = "\(drive) \(upload.id)"
        return upload
    }

    package func uploadChunk(_ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String)
        async throws
    {
        try await uploadChunks(bytes, [chunk], at: index, of: upload)
    }

    package func uploadChunks(
        _ bytes: [UInt8], _ chunks: [ChunkInfo], at index: Int, of upload: String
    ) async throws {
        let (upload, drive) = Self.split(upload: upload)
        try await call(drive) { try await $0.uploadChunks(bytes, chunks, at: index, of: upload) }
    }

    package func unconfirmedChunks(of upload: String) async throws -> [Int] {
        let (upload, drive) = Self.split(upload: upload)
        return try await call(drive) { try await $0.unconfirmedChunks(of: upload) }
    }

    package func cancelUpload(_ upload: String) async throws {
        let (upload, drive) = Self.split(upload: upload)
        try await call(drive) { try await $0.cancelUpload(upload) }
    }

    package func isShared(drive: UInt64) async throws -> Bool {
        guard drive == 0 || numbers.id(of: drive) != nil else { return false }
        return try await server(of: drive).isShared(drive: 0)
    }

    package func sharing(of item: SyncID) async throws -> ServerSharing? {
        let drive = item.drive
        guard let found = try await server(of: drive).sharing(of: item.withoutDrive) else {
            return nil
        }
        return try ServerSharing(
            shared: found.shared.map { try id($0, in: drive) },
            hidden: found.hidden.map { try id($0, in: drive) })
    }

    package func reportSynced(cursor: String) async throws {
        guard let cursor = try CombinedPosition(cursor).feeds[0].cursor else { return }
        try await own.reportSynced(cursor: cursor)
    }

    package func interruptWaiting() { own.interruptWaiting() }

    package func retryShares() { hasRetried.withLock { $0 = false } }

    package var warning: String? {
        guard lacksShares.withLock({ $0 }) else { return nil }
        return "New shares are missing, because this folder has had too many. Leave those that you "
            + "don't need, run `cairn sync forget`, and sync it again."
    }
}

extension ServerError {
    /// Whether a share's drive has refused the user, as opposed to not answering.
    var endsShare: Bool { kind == .folderGone || kind == .forbidden }
}
