internal import Chunking
internal import Client
internal import Platform
internal import Reconcile
internal import Sync
internal import Synchronization

/// The remote folder, through whichever login is current. The login is read again after each refusal
/// or outage, so `cairn login` revives a running client, also with a new address or certificate.
///
/// No call uses a login before it is known to belong to the pairing's account.
final class LoginFollowingServer: SyncServer {
    let root: SyncID
    private let pairing: Pairing
    /// Set if the folder also holds the shares.
    private let shares: ShareNumbers?
    private let readLogin: @Sendable () throws -> Login
    private let lane: EventLoop
    private let current = Mutex<
        (server: any SyncServer, connections: ServerConnections, digest: String)?
    >(nil)
    /// The digest of the login that the server has refused last.
    private let refused = Mutex("")

    init(_ pairing: Pairing, shares: ShareNumbers?, login: @escaping @Sendable () throws -> Login)
        throws
    {
        (self.pairing, self.shares) = (pairing, shares)
        readLogin = login
        lane = try EventLoop(name: "login", mayBlock: true)
        guard let folder = RemoteFolderID(pairing.remoteID) else {
            throw SyncClientError(
                "the state of \(pairing.path) is damaged; run `cairn sync forget` and sync it again"
            )
        }
        root = folder.root
    }

    var inFlightByteCount: Int {
        current.withLock { $0?.connections }?.inFlightByteCount ?? 0
    }

    private func use<Result>(_ body: (any SyncServer) async throws -> Result) async throws -> Result
    {
        let server =
            if let known = current.withLock({ $0?.server }) { known } else { try await reconnect() }
        do { return try await body(server) } catch let error as ServerError
            where error.kind == .unauthenticated || error.kind == .unavailable
        {
            if error.kind == .unauthenticated,
                let digest = current.withLock({ $0?.server === server ? $0?.digest : nil })
            {
                refused.withLock { $0 = digest }
            }
            // Only a refused request is certain to have had no effect, so only that is repeated.
            guard let next = try? await reconnect(), next !== server,
                error.kind == .unauthenticated
            else { throw error }
            return try await body(next)
        }
    }

    private func reconnect() async throws -> any SyncServer {
        try await withCheckedThrowingContinuation { continuation in
            lane.run { continuation.resume(with: Result { try self.connect() }) }
        }
    }

    /// A service prefers its token, which outlasts the session. It tries each if the other fails.
    private func chooseLogin() throws -> Login {
        let session = try readLogin()
        guard let token = ServiceToken.current, session.name == pairing.account,
            session.isSameCluster(as: pairing.gateway)
        else { return session }
        var lasting = session
        lasting.token = token
        return refused.withLock { $0 } == lasting.digest ? session : lasting
    }

    private func connect() throws -> any SyncServer {
        let login: Login
        do { login = try chooseLogin() } catch { throw ServerError(.unauthenticated, "\(error)") }
        if let known = current.withLock({ $0 }), known.digest == login.digest {
            return known.server
        }
        let own: RESTSyncServer
        do {
            if login.digest != pairing.loginDigest { try pairing.verify(login) }
            own = try RESTSyncServer(
                login, folder: pairing.remoteID,
                device: pairing.deviceID.isEmpty ? nil : pairing.deviceID,
                upLimit: pairing.upLimit, downLimit: pairing.downLimit)
        } catch {
            let isRefused = error is SyncClientError || (error as? APIClient.Refused)?.status == 401
            if isRefused { refused.withLock { $0 = login.digest } }
            throw ServerError(isRefused ? .unauthenticated : .unavailable, "\(error)")
        }
        let server: any SyncServer =
            shares.map { CombinedServer(own: own, source: own, numbers: $0) } ?? own
        let previous = current.withLock {
            exchange(&$0, with: (server, own.connections, login.digest))
        }?.server
        // Nothing could end the long poll of the previous login later.
        previous?.interruptWaiting()
        return server
    }

    func tree(below folder: SyncID, page: String?) async throws -> TreePage {
        try await use { try await $0.tree(below: folder, page: page) }
    }

    func children(of folder: SyncID) async throws -> [ServerItem]? {
        try await use { try await $0.children(of: folder) }
    }

    func changes(since cursor: String, wait: Duration) async throws -> ChangePage {
        try await use { try await $0.changes(since: cursor, wait: wait) }
    }

    func commit(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    {
        try await use { try await $0.commit(changes, key: key, cursor: cursor) }
    }

    func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]? {
        try await use { try await $0.outcomes(ofCommit: key, cursor: cursor) }
    }

    func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        try await use { try await $0.fetch(ranges) }
    }

    func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        try await use { try await $0.chunks(of: id, version: version) }
    }

    func versions(of id: SyncID) async throws -> [ServerVersion] {
        try await use { try await $0.versions(of: id) }
    }

    func deletedFiles() async throws -> [DeletedFile] {
        try await use { try await $0.deletedFiles() }
    }

    func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) async throws -> PendingUpload {
        try await use { try await $0.beginUpload(of: chunks, replacing: id) }
    }

    func uploadChunk(_ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String)
        async throws
    {
        try await use { try await $0.uploadChunk(bytes, chunk, at: index, of: upload) }
    }

    func uploadChunks(_ bytes: [UInt8], _ chunks: [ChunkInfo], at index: Int, of upload: String)
        async throws
    {
        try await use { try await $0.uploadChunks(bytes, chunks, at: index, of: upload) }
    }

    func unconfirmedChunks(of upload: String) async throws -> [Int] {
        try await use { try await $0.unconfirmedChunks(of: upload) }
    }

    func cancelUpload(_ upload: String) async throws {
        try await use { try await $0.cancelUpload(upload) }
    }

    func isShared(drive: UInt64) async throws -> Bool {
        try await use { try await $0.isShared(drive: drive) }
    }

    func sharing(of id: SyncID) async throws -> ServerSharing? {
        try await use { try await $0.sharing(of: id) }
    }

    func reportSynced(cursor: String) async throws {
        try await use { try await $0.reportSynced(cursor: cursor) }
    }

    var warning: String? { current.withLock { $0?.server }?.warning }

    func retryShares() { current.withLock { $0?.server }?.retryShares() }

    func interruptWaiting() { current.withLock { $0?.server }?.interruptWaiting() }
}
