internal import Chunking
internal import Reconcile
internal import Sync
internal import VirtualWorld

/// Carries the requests of one process to the model server.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ModelConnection: SyncServer, @unchecked Sendable {
    let root = ModelServer.root

    private let server: ModelServer
    private let device: Device
    private(set) var interruptionCount = 0
    /// The device's files when the last listing began, which is just after a scan.
    private var scanned = FolderSnapshot()
    /// The files of a device that is joining. It reads the feed while it waits for their hashes.
    private var joining: [FolderSnapshot] = []

    init(to server: ModelServer, from device: Device) {
        self.server = server
        self.device = device
    }

    func tree(below folder: SyncID, page: String?) async throws -> TreePage {
        if page == nil { scanned = device.snapshot }
        return try await send { try $0.tree(below: folder, page: page) }
    }

    func changes(since cursor: String, wait: Duration) async throws -> ChangePage {
        let interruptions = interruptionCount
        let page = try await page(after: cursor)
        guard wait > .zero, page.cursor == cursor, interruptions == interruptionCount else {
            return page
        }
        if try server.position(of: cursor) == server.state.log.count {
            await Self.wait(for: [server], atMost: wait)
        }
        return try await self.page(after: cursor)
    }

    private func page(after cursor: String) async throws -> ChangePage {
        try await send { [self] server in
            if joining.contains(where: server.hasLookalike) { device.world.hasLookalikes = true }
            return try server.changes(since: cursor)
        }
    }

    static func wait(for servers: [ModelServer], atMost time: Duration) async {
        // A checked continuation would complain when a run ends before the wait does.
        unsafe await withUnsafeContinuation { (continuation: UnsafeContinuation<Void, Never>) in
            var waiting = unsafe Optional(continuation)
            let wake: () -> Void = { unsafe waiting.take()?.resume() }
            for server in servers { server.waiters.append(wake) }
            servers[0].simulator.schedule(after: time, wake)
        }
    }

    func isShared(drive: UInt64) async throws -> Bool { !server.sharedFolders.isEmpty }

    func sharing(of id: SyncID) async throws -> ServerSharing? {
        // This request names only an item, so the end of its share makes it unknown.
        do { return try await send { $0.sharing(of: id) } } catch let error as ServerError
            where error.kind == .folderGone
        {
            return nil
        }
    }

    func deletedFiles() async throws -> [DeletedFile] {
        // A user may edit a lookalike between the scan and the answer.
        joining = [scanned, device.snapshot]
        return try await send { [device, before = joining] server in
            if (before + [device.snapshot]).contains(where: server.hasLookalike) {
                device.world.hasLookalikes = true
            }
            return server.deletedFiles()
        }
    }

    func commit(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    {
        joining = []
        return try await send { [device] server in
            let texts = changes.map { $0.text(naming: server.path) }
            let outcomes = try server.commit(
                changes, key: key, cursor: cursor, by: device.settings.device)
            for (text, outcome) in zip(texts, outcomes) {
                device.note("commits: \(text) -> \(outcome.text)")
            }
            return outcomes
        }
    }

    func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]? {
        try await send { try $0.outcomes(ofCommit: key, cursor: cursor) }
    }

    func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        joining = []
        return try await send { try $0.fetch(ranges) }
    }

    func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        try await send { try $0.version(version, of: id).chunks }
    }

    func versions(of id: SyncID) async throws -> [ServerVersion] {
        try await send { try $0.versions(of: id) }
    }

    func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) async throws -> PendingUpload {
        try await send { try $0.beginUpload(of: chunks, replacing: id) }
    }

    func uploadChunk(_ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String)
        async throws
    {
        try await send { try $0.uploadChunk(bytes, at: index, of: upload) }
    }

    func cancelUpload(_ upload: String) async throws {
        try await send { $0.uploads[upload] = nil }
    }

    func reportSynced(cursor: String) async throws {
        joining = []
        try await send { _ in }
    }

    func interruptWaiting() {
        interruptionCount += 1
        server.wakeWaiters()
    }

    private func send<Answer: Sendable>(_ request: @escaping (ModelServer) throws -> Answer)
        async throws -> Answer
    {
        try await device.send { [server, device] answer in
            answer(
                Result {
                    if let kind = server.refusal { throw ServerError(kind, "refused: \(kind)") }
                    return try server.acting(as: device) {
                        guard server.role(on: ModelServer.root) != .hidden else {
                            throw ServerError(.folderGone, "it is no longer shared")
                        }
                        return try request(server)
                    }
                })
        }
    }
}

/// Gives one process the team drive, which is the only share.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ModelShares: ShareSource, @unchecked Sendable {
    private let own: ModelConnection
    private let drives: [String: ModelServer]
    private let device: Device

    init(
        beside own: ModelConnection, _ model: ModelServer, _ team: ModelServer, from device: Device
    ) {
        (self.own, drives, self.device) = (own, ["": model, "team": team], device)
    }

    func server(ofShare id: String) -> any SyncServer {
        ModelConnection(to: drives[id]!, from: device)
    }

    func watch(_ cursors: [(id: String, cursor: String)], known: String?, wait: Duration)
        async throws -> ShareList
    {
        let interruptionCount = own.interruptionCount
        let first: ShareList = try await device.send { [self] in $0(.success(list(cursors))) }
        guard wait > .zero, first.changed.isEmpty, first.fingerprint == known else { return first }
        if case let now = list(cursors), now.changed.isEmpty, now.fingerprint == known,
            own.interruptionCount == interruptionCount
        {
            await ModelConnection.wait(for: [drives[""]!, drives["team"]!], atMost: wait)
        }
        return try await device.send { [self] in $0(.success(list(cursors))) }
    }

    private func list(_ cursors: [(id: String, cursor: String)]) -> ShareList {
        let team = drives["team"]!
        let isListed = team.acting(as: device) { team.role(on: ModelServer.root) != .hidden }
        let changed = cursors.filter { id, cursor in
            drives[id]!.acting(as: device) { drives[id]!.hasNews(since: cursor) }
        }
        return ShareList(
            name: SyncWorld.sharesFolder, shares: isListed ? [("team", "team")] : [],
            fingerprint: "\(isListed)", changed: Set(changed.map(\.id)))
    }
}
