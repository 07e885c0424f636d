internal import APIModel
package import Chunking
package import Client
package import Reconcile
package import Sync
internal import Synchronization

/// A synced folder on a cluster, reached through the REST API.
///
/// 1. The long poll, uploads, downloads and small requests have separate connections, so that none
///    waits for another.
/// 2. A call tries each gateway, and then fails. Its caller decides when to try again.
/// 3. Only an error that a Cairn server has named says anything about the folder or its items.
///    Every other failure is `.unavailable`, and so is an answer that can't be right.
package final class RESTSyncServer: SyncServer {
    package var root: SyncID { folder.root }

    let folder: RemoteFolderID
    let device: String?
    let connections: ServerConnections
    let uploads = Mutex(UploadRecords())
    let direct = Mutex(DirectRecords())
    private let polls = Mutex(Polls())

    private struct Polls {
        var waiting: [Interruption] = []
        /// An interruption came while no call was waiting. It applies to the next one, which may
        /// have been about to begin.
        var isInterrupted = false
    }

    private static let waitSecondsMax = 480
    /// These limits keep a hostile server from filling the memory with endless lists.
    private static let chunkCountMax = 1 << 23
    private static let childPageCountMax = 100
    private static let versionPageCountMax = 20
    private static let deletedPageCountMax = 2_000

    /// Uses no network. The limits are in bytes per second, for all connections together.
    package convenience init(
        _ login: Login, folder: String, device: String?, upLimit: Int? = nil, downLimit: Int? = nil
    ) throws {
        try self.init(
            ServerConnections(login, device: device, upLimit: upLimit, downLimit: downLimit),
            folder: folder, device: device)
    }

    init(_ connections: ServerConnections, folder: String, device: String?) throws {
        guard let folder = RemoteFolderID(folder) else {
            throw ServerError(.invalid, "'\(folder)' is not a folder's id")
        }
        (self.connections, self.folder, self.device) = (connections, folder, device)
    }

    // MARK: Items

    package func tree(below id: SyncID, page: String?) async throws -> TreePage {
        let operation = API.GetSubtree { ($0.folder, $0.page) = (folder.text(id), page) }
        let answer: API.Subtree
        do { answer = try await connections.call(operation, .listing) } catch let error
            as ServerError where error.kind == .folderGone && id != root
        {
            throw ServerError(.notFound, "the folder was deleted while it was listed")
        }
        try ServerError.require(answer.nextPage == nil || answer.nextPage != page, "a page repeats")
        return TreePage(
            items: try answer.items.map(folder.item),
            nextPage: try answer.nextPage.map(Self.cursor),
            cursor: try Self.cursor(answer.cursor),
            root: id == root ? try answer.root.map(folder.rootItem) : nil)
    }

    package func children(of id: SyncID) async throws -> [ServerItem]? {
        var operation = API.GetSubtree { ($0.folder, $0.isShallow) = (folder.text(id), true) }
        var items: [ServerItem] = []
        for _ in 0..<Self.childPageCountMax {
            let answer: API.Subtree
            do { answer = try await connections.call(operation, .listing) } catch let error
                as ServerError where error.kind != .unavailable
            {
                return nil
            }
            items += try answer.items.map(folder.item).filter { $0.item.place.parent == id }
            guard let next = answer.nextPage else {
                return items
                    + (id == root ? try answer.root.map { [try folder.rootItem($0)] } ?? [] : [])
            }
            operation.page = next
        }
        return nil
    }

    package func changes(since cursor: String, wait: Duration) async throws -> ChangePage {
        var operation = API.ListChanges { $0.folder = folder.text(root) }
        (operation.selection.cursor, operation.selection.limit) = (cursor, 1_000)
        guard wait > .zero else {
            return try page(await connections.call(operation, .listing), after: cursor)
        }
        (operation.wait, operation.keepsAlive) = (Self.seconds(of: wait), true)
        return try await poll(operation, for: wait).map { try page($0, after: cursor) }
            ?? ChangePage(items: [], gone: [], cursor: cursor, hasMore: false)
    }

    static func seconds(of wait: Duration) -> Int {
        Int(min((wait / .seconds(1)).rounded(.up), Double(waitSecondsMax)))
    }

    /// Sends a long poll. Returns nil if it was interrupted.
    func poll<Operation: APIOperation>(_ operation: Operation, for wait: Duration) async throws
        -> Operation.Output?
    {
        let interruption = Interruption()
        polls.withLock { polls in
            if polls.isInterrupted { interruption.trigger() }
            polls.isInterrupted = false
            polls.waiting.append(interruption)
        }
        defer { polls.withLock { $0.waiting.removeAll { $0 === interruption } } }
        do {
            return try await withTaskCancellationHandler {
                try await connections.call(
                    operation, .poll(.seconds(Self.seconds(of: wait)), interruption))
            } onCancel: {
                interruption.trigger()
            }
        } catch  where interruption.isTriggered {
            return nil
        }
    }

    package func interruptWaiting() {
        polls.withLock { polls in
            polls.isInterrupted = polls.waiting.isEmpty
            for interruption in polls.waiting { interruption.trigger() }
        }
    }

    package func isShared(drive: UInt64) async throws -> Bool {
        do {
            let shared = try await connections.call(API.ListSharedByMe(), .listing)
            guard shared.items.isEmpty, !shared.hasMore else { return true }
            let own = try await connections.call(API.ListShares(), .listing)
            let synced = API.ListShares { $0.item = folder.text(root) }
            return try await connections.call(synced, .listing).owner.id != own.owner.id
        } catch let error as ServerError where error.kind == .forbidden || error.kind == .notFound {
            return true
        }
    }

    package func sharing(of id: SyncID) async throws -> ServerSharing? {
        do {
            let operation = API.ListShares { $0.item = folder.text(id) }
            let list = try await connections.call(operation, .listing)
            guard !list.isTruncated else { return nil }
            var sharing = ServerSharing()
            for share in list.items where share.permission != .upload {
                let source = try folder.id(share.item)
                if share.permission == .denied {
                    sharing.hidden.append(source)
                } else {
                    sharing.shared.append(source)
                }
            }
            return sharing
        } catch let error as ServerError where error.kind == .forbidden || error.kind == .notFound {
            return nil
        }
    }

    package func reportSynced(cursor: String) async throws {
        guard let device else { return }
        let operation = API.ListChanges {
            $0.folder = folder.text(root)
            ($0.selection.cursor, $0.selection.device, $0.selection.limit) = (cursor, device, 1)
        }
        _ = try await connections.call(operation, .listing)
    }

    private func page(_ answer: API.Changes, after cursor: String) throws -> ChangePage {
        guard let items = answer.items, let gone = answer.gone else {
            throw ServerError.invalidAnswer("the changes aren't those of a folder")
        }
        try ServerError.require(!answer.hasMore || answer.cursor != cursor, "a page repeats")
        let page = ChangePage(
            items: try items.map(folder.item), gone: try gone.map(folder.id),
            relist: try (answer.relist ?? []).map(folder.id),
            cursor: try Self.cursor(answer.cursor), hasMore: answer.hasMore,
            root: try answer.root.map(folder.rootItem))
        try ServerError.require(!page.gone.contains(root), "the folder has left itself")
        return page
    }

    private static func cursor(_ text: String) throws -> String {
        try ServerError.require(
            (1...8_192).contains(text.utf8.count), "a cursor has a wrong length")
        return text
    }

    // MARK: Content

    package func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        let delivered = await fetchDirectly(ranges)
        let left = zip(ranges, delivered).filter { $1 == nil }.map(\.0)
        var fetched = try await fetchFromGateway(left)[...]
        return delivered.map { $0.map { .success($0) } ?? fetched.removeFirst() }
    }

    private func fetchFromGateway(_ ranges: [VersionRange]) async throws
        -> [Result<[UInt8], ServerError>]
    {
        guard !ranges.isEmpty else { return [] }
        let operation = API.FetchFiles {
            $0.ranges = ranges.map { wanted in
                API.FileRange {
                    ($0.id, $0.version) = (folder.text(wanted.id), Int(clamping: wanted.version))
                    ($0.offset, $0.size) = (wanted.range.lowerBound, wanted.range.count)
                    $0.digest = wanted.digest
                }
            }
        }
        let byteCount = ranges.reduce(0) { $0 + $1.range.count }
        let purpose = ServerConnections.Purpose.download(byteCount, rangeCount: ranges.count)
        return try await connections.run(purpose) { client, headers in
            try Self.parts(of: client.send(operation, headers: headers).body, ranges)
        }
    }

    private static func parts(
        of body: [UInt8], _ ranges: [VersionRange]
    ) throws -> [Result<[UInt8], ServerError>] {
        var rest = body[...]
        let parts = try ranges.map { wanted -> Result<[UInt8], ServerError> in
            guard let header = API.FetchHeader(rest),
                header.byteCount <= rest.count - API.FetchHeader.encodedByteCount
            else { throw ServerError.invalidAnswer("a download ends early") }
            let bytes = rest.dropFirst(API.FetchHeader.encodedByteCount).prefix(header.byteCount)
            rest = rest[bytes.endIndex...]
            guard header.status == 200 else {
                return .failure(ServerError(status: header.status, body: Array(bytes)))
            }
            try ServerError.require(bytes.count <= wanted.range.count, "a range is too long")
            return .success(Array(bytes))
        }
        try ServerError.require(rest.isEmpty, "a download is too long")
        return parts
    }

    package func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        guard version > 0 else { return [] }
        var operation = API.ListFileChunks { $0.id = folder.text(id) }
        (operation.version, operation.paging.limit) = (Int(clamping: version), 1_000)
        var (chunks, offset) = ([] as [ChunkInfo], 0)
        while true {
            let page: API.FileChunks
            do { page = try await connections.call(operation, .chunkList) } catch let error
                as ServerError where error.kind == .forbidden
            {
                throw ServerError(.notFound, "a viewer can read only the current version")
            }
            for chunk in page.chunks.items {
                try ServerError.require(
                    chunk.offset == offset
                        && (1...SyncLimits.chunkByteCountMax).contains(chunk.size)
                        && chunks.count < Self.chunkCountMax, "a chunk has a wrong place or size")
                chunks.append(ChunkInfo(hash: chunk.hash, byteCount: chunk.size))
                offset += chunk.size
            }
            operation.paging.cursor = page.chunks.cursor
            let isLast = page.chunks.cursor == nil
            try ServerError.require(
                page.version == version
                    && (isLast ? offset == page.size : !page.chunks.items.isEmpty),
                "the chunks don't add up to the file")
            if isLast { return chunks }
        }
    }

    package func deletedFiles() async throws -> [Sync.DeletedFile] {
        var operation = API.ListDeletedFiles {
            ($0.folder, $0.paging.limit) = (folder.text(root), 1_000)
        }
        var files: [Sync.DeletedFile] = []
        for _ in 0..<Self.deletedPageCountMax {
            let page = try await connections.call(operation, .listing)
            files += page.items.prefix(1_000).map {
                .init(byteCount: $0.size, fingerprints: Array($0.fingerprints.prefix(2)))
            }
            guard let cursor = page.cursor else { break }
            operation.paging.cursor = cursor
        }
        return files
    }

    package func versions(of id: SyncID) async throws -> [ServerVersion] {
        var operation = API.ListVersions { ($0.file, $0.paging.limit) = (folder.text(id), 1_000) }
        var versions: [ServerVersion] = []
        for _ in 0..<Self.versionPageCountMax {
            let page = try await connections.call(operation, .listing).page
            for version in page.items {
                guard let number = UInt64(version.id), let digest = version.digest,
                    number < versions.last?.number ?? .max
                else {
                    throw ServerError.invalidAnswer("a version is out of order, or has no digest")
                }
                let name = version.deviceName.map(Self.computer) ?? version.savedByName ?? ""
                versions.append(
                    ServerVersion(
                        number: number, content: .init(digest: digest, byteCount: version.size),
                        saved: version.saved,
                        device: SyncDevice(
                            id: printable(version.device ?? "", countMax: 64),
                            name: printable(name, countMax: 64))))
            }
            guard let cursor = page.cursor else { break }
            operation.paging.cursor = cursor
        }
        return versions
    }
}
