internal import APIModel
internal import Client
internal import Sync
internal import Synchronization

/// The connections of a `RESTSyncServer`, and how long each kind of request may take.
final class ServerConnections: TransferConnections {
    enum Purpose: Sendable {
        case listing
        /// A read in a mount may wait for a chunk list or a download, so these time out soonest.
        case chunkList
        case download(Int, rangeCount: Int)
        /// A change, with this many bytes of content.
        case write(Int)
        case poll(Duration, Interruption)
    }

    let nodes: DirectNodes
    private let login: Login
    /// The connections to storage nodes, which are made when they are first needed.
    private let direct = Mutex<ClientPool?>(nil)
    private let requests: ClientPool
    private let uploads: ClientPool
    private let downloads: ClientPool
    private let poll: ClientPool
    private let headers: [String]
    private let upLimit: BandwidthLimit?
    private let downLimit: BandwidthLimit?
    /// The latest time at which no gateway could be reached.
    private let outage = Mutex<(time: ContinuousClock.Instant, error: ServerError)?>(nil)

    private let uploadMeter = TransferMeter()
    private let downloadMeter = TransferMeter()

    /// A request with more content than this uses the connections for transfers.
    private static let smallByteCountMax = 128 << 10

    init(_ login: Login, device: String?, upLimit: Int?, downLimit: Int?) throws {
        func pool(_ count: Int) throws -> ClientPool {
            try ClientPool(login, connectionCount: count, refreshesGateways: false)
        }
        (requests, uploads, downloads, poll) = (try pool(4), try pool(6), try pool(4), try pool(1))
        (self.login, nodes) = (login, DirectNodes(login))
        headers = device.map { ["Cairn-Device: \($0)"] } ?? []
        self.upLimit = upLimit.map { BandwidthLimit(bytesPerSecond: $0) }
        self.downLimit = downLimit.map { BandwidthLimit(bytesPerSecond: $0) }
    }

    func call<Operation: APIOperation>(_ operation: Operation, _ purpose: Purpose) async throws
        -> Operation.Output
    {
        try await run(purpose) { try $0.call(operation, headers: $1) }
    }

    /// Runs `body` on a connection's thread, with the headers to send. Throws `ServerError`.
    func run<Value: Sendable>(
        _ purpose: Purpose, _ body: @escaping @Sendable (APIClient, [String]) throws -> Value
    ) async throws -> Value {
        let (queued, supervision) = (ContinuousClock.now, supervision(for: purpose))
        return try await pool(for: purpose).run { [self] client in
            // Requests that have waited through an outage don't each wait for a timeout in turn.
            if let known = outage.withLock({ $0 }), known.time > queued { throw known.error }
            client.supervision = supervision
            let meter = meter(for: purpose)
            meter?.meter.begin(total: meter?.total ?? 0)
            defer { meter?.meter.end(byteCount: meter?.byteCount ?? 0) }
            do { return try body(client, headers) } catch {
                let converted = ServerError(error)
                let kind = (error as? HTTPConnection.Failure)?.kind
                if kind == .notConnected || kind == .timedOut {
                    outage.withLock { $0 = (.now, converted) }
                }
                throw converted
            }
        }
    }

    func run<Value: Sendable>(
        sending byteCount: Int, _ request: @escaping @Sendable (APIClient, [String]) throws -> Value
    ) async throws -> Value {
        try await run(.write(byteCount), request)
    }

    /// Ten requests to storage nodes run at once, for all transfers together.
    func runDirectly<Value: Sendable>(_ request: @escaping @Sendable (APIClient) throws -> Value?)
        async -> Value?
    {
        let pool = direct.withLock { [login] pool in
            pool = pool ?? (try? ClientPool(login, connectionCount: 10, refreshesGateways: false))
            return pool
        }
        let limits = supervision(for: .listing)
        return try? await pool?.run { client in
            client.supervision = limits
            return try request(client)
        }
    }

    /// The bytes that the unfinished requests of large transfers have moved so far.
    var inFlightByteCount: Int {
        uploadMeter.inFlight(total: uploads.progress.sent.load(ordering: .relaxed))
            + downloadMeter.inFlight(total: downloads.progress.received.load(ordering: .relaxed))
    }

    private func meter(for purpose: Purpose) -> (meter: TransferMeter, total: Int, byteCount: Int)?
    {
        switch purpose {
        case .download(let byteCount, _) where byteCount > Self.smallByteCountMax:
            (downloadMeter, downloads.progress.received.load(ordering: .relaxed), byteCount)
        case .write(let byteCount) where byteCount > Self.smallByteCountMax:
            (uploadMeter, uploads.progress.sent.load(ordering: .relaxed), byteCount)
        default: nil
        }
    }

    private func pool(for purpose: Purpose) -> ClientPool {
        switch purpose {
        case .download(let byteCount, _) where byteCount > Self.smallByteCountMax: downloads
        case .write(let byteCount) where byteCount > Self.smallByteCountMax: uploads
        case .poll: poll
        default: requests
        }
    }

    private func supervision(for purpose: Purpose) -> Supervision {
        var supervision = Supervision(silenceMax: .seconds(8))
        (supervision.upLimit, supervision.downLimit) = (upLimit, downLimit)
        switch purpose {
        case .listing: supervision.silenceMax = .seconds(15)
        case .chunkList: supervision.failoverSilenceMax = .seconds(4)
        case .download(let byteCount, let rangeCount):
            supervision.failoverSilenceMax = .seconds(4)
            // Each range has a header, and may be an error instead.
            supervision.responseByteCountMax = byteCount + (rangeCount + 16) * 4_096
        case .write: supervision.silenceMax = .seconds(30)
        case .poll(let wait, let interruption):
            supervision.silenceMax = wait + .seconds(10)
            supervision.interruption = interruption
        }
        return supervision
    }
}

/// Estimates how many of the bytes that a pool has moved in total belong to unfinished requests.
private final class TransferMeter: Sendable {
    private let state = Mutex((requestCount: 0, finishedByteCount: 0))

    func begin(total: Int) {
        state.withLock {
            if $0.requestCount == 0 { $0.finishedByteCount = total }
            $0.requestCount += 1
        }
    }

    func end(byteCount: Int) {
        state.withLock { $0 = ($0.requestCount - 1, $0.finishedByteCount + byteCount) }
    }

    func inFlight(total: Int) -> Int {
        state.withLock { $0.requestCount == 0 ? 0 : max(0, total - $0.finishedByteCount) }
    }
}
