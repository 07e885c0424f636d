internal import APIModel
internal import Glibc
package import JSON

/// A blocking client for a cluster's REST API.
///
/// If a gateway can't be reached, the client fails over to the next one. Requests that change
/// something carry an idempotency key, so the client can retry them after a broken connection.
///
/// `@unchecked Sendable`: each client has one user at a time.
package final class APIClient: @unchecked Sendable {
    let connection: HTTPConnection
    let login: Login
    private(set) var gateways: [String]
    let folder = UserConfigFolder()
    /// When a supervised request last checked the list of gateways.
    var gatewaysChecked: ContinuousClock.Instant?
    private(set) var isLearning = false
    /// Reports a slow request to the user. Set only for interactive commands.
    private var reportWait: ((_ gateway: String, _ isColdStoreDown: Bool) -> Void)?
    /// The error from an outage that `refreshGateways` ran into. The next request fails with it,
    /// instead of waiting as long again.
    private var knownOutage: Refused?
    /// How many more seconds this client waits for virus scans. Many held files share them.
    private var scanWaitCount = 10
    /// If set, requests follow these limits and give up soon, for a caller that retries by itself.
    package var supervision: Supervision?
    /// The cached result of `sharedItems`.
    var knownSharedItems: [API.IncomingShare]?
    /// The cached result of `knownVaults`.
    var cachedVaults: KnownVaults?
    /// The roots of the vaults that this client has verified, by their paths.
    var vaultRoots: [String: RemoteItem] = [:]

    var link: PublicLinkSession? { login.link }
    /// False for the guest of a public link.
    package var isLoggedIn: Bool { link == nil }

    /// The maximum number of attempts for a request when gateways fail.
    private static let attemptCountMax = 8
    private static let gatewayCountMax = 1_000

    package init(
        _ login: Login, progress: HTTPConnection.ByteCounters = .init()
    ) throws {
        self.login = login
        gateways = [login.gateway]
        gateways += Self.alternatives(
            to: login.gateway, in: folder.gateways(knownTo: login.gateway).list)
        connection = try HTTPConnection(authority: login.authority, progress: progress)
    }

    /// Makes the client call `report` once if a request has had no answer for a few seconds, and
    /// give up sooner when the cluster has no quorum. Transfers don't do that, since they are
    /// expensive to restart.
    package func failFast(
        reportingWaits report: @escaping (_ gateway: String, _ isColdStoreDown: Bool) -> Void
    ) {
        var hasReported = false
        reportWait = { gateway, isColdStoreDown in
            if !hasReported { report(gateway, isColdStoreDown) }
            hasReported = true
        }
    }

    private static let silentTime = Duration.seconds(4)
    /// How long to wait for a quorum. A Raft election ends well within this time.
    private static let quorumTime = Duration.seconds(8)

    /// Fetches the current addresses of the other gateways, for failover.
    package func refreshGateways() {
        if !folder.gateways(knownTo: login.gateway).isFresh { fetchGateways() }
    }

    /// Like `refreshGateways`, even if the known list is recent.
    package func fetchGateways() {
        guard link == nil else { return }
        isLearning = true
        defer { isLearning = false }
        let urls: [String]
        do { urls = try call(API.ListGateways()).urls } catch {
            if reportWait != nil, let refusal = error as? Refused, refusal.code == "no_leader" {
                knownOutage = refusal
            }
            return
        }
        folder.remember(Self.alternatives(to: login.gateway, in: urls), knownTo: login.gateway)
        useGateways(urls)
    }

    func useGateways(_ urls: [String]) {
        let known = Self.alternatives(to: login.gateway, in: urls)
        gateways = gateways.filter { $0 == login.gateway || known.contains($0) }
        for url in known.prefix(Self.gatewayCountMax) where !gateways.contains(url) {
            gateways.append(url)
        }
    }

    /// A client that has logged in over HTTPS never sends its token over plain HTTP.
    package static func alternatives(to gateway: String, in urls: [String]) -> [String] {
        func isSecure(_ url: String) -> Bool { url.lowercased().hasPrefix("https://") }
        return urls.filter { $0 != gateway && (isSecure($0) || !isSecure(gateway)) }
    }

    /// An error response from the server.
    package struct Refused: Error, CustomStringConvertible {
        package let status: Int
        package let code: String
        package let description: String
    }

    /// Whether every further request would get this error too.
    package static func affectsAllRequests(_ error: any Error) -> Bool {
        let kind = (error as? HTTPConnection.Failure)?.kind
        let refusal = error as? Refused
        return kind == .notConnected || kind == .untrusted || refusal?.status == 401
            || refusal?.code == "no_leader"
    }

    // MARK: Requests

    package static func value(of response: HTTPConnection.Response) throws -> JSONValue {
        guard !response.body.isEmpty else { return JSONValue(.null) }
        return try JSONValue(
            parsing: response.body, limits: JSONLimits(byteCountMax: 64 << 20, depthMax: 32))
    }

    /// `path` is relative to `/api/v1/`. Throws `Refused` for any status but 2xx. With a `sink`,
    /// the caller handles a broken connection, since it knows how much has arrived.
    ///
    /// Each call has an `Idempotency-Key` of its own, which its retries keep. A caller that repeats
    /// a request itself passes the same `key` each time.
    package func send(
        _ method: String, _ path: String, _ body: HTTPConnection.Body = .none,
        _ headers: [String] = [], key: String? = nil, to sink: (([UInt8]) -> Bool)? = nil
    ) throws -> HTTPConnection.Response {
        if let supervision {
            return try send(request(method, body, headers, key: key), to: path, supervision)
        }
        if let outage = knownOutage.take() { throw outage }
        var request = request(method, body, headers, key: key)
        // A 503 response explains an outage better than a connection error, so keep it to report.
        var unavailable: HTTPConnection.Response?
        let start = ContinuousClock.now
        func reportIfSlow() {
            guard start.duration(to: .now) > Self.silentTime else { return }
            reportWait?(gateways[0], unavailable.map(Self.awaitsColdStore) ?? false)
        }
        connection.whileWaiting = reportWait == nil ? nil : reportIfSlow
        defer { connection.whileWaiting = nil }
        for attempt in 1... {
            request.url = "\(gateways[0])/api/v1/\(path)"
            let isLast = attempt == Self.attemptCountMax
            let result = Result { () throws(HTTPConnection.Failure) in
                try sendWithinLimit(request, to: sink)
            }
            switch result {
            // The gateway has no leader, or is about to stop.
            case .success(let response)
            where response.status != 503 || isLast || Self.isSameEverywhere(response):
                // A gateway is down, perhaps permanently, and new gateways may have been added.
                if attempt > 1, !isLearning { fetchGateways() }
                return try Self.checked(response)
            case .success(let response): unavailable = response
            case .failure(let error):
                let mayTryAgain =
                    error.kind == .notConnected || error.kind == .broken && sink == nil
                if isLast, error.kind == .notConnected, let unavailable {
                    return try Self.checked(unavailable)
                }
                guard mayTryAgain, !isLast else { throw error }
            }
            // Give up only after trying every gateway, because a single one may be cut off from the
            // others.
            if reportWait != nil, attempt >= gateways.count, let unavailable,
                Self.awaitsColdStore(unavailable)
                    || start.duration(to: .now) > Self.quorumTime
                        && Self.code(of: unavailable) == "no_leader"
            {
                return try Self.checked(unavailable)
            }
            nextGateway()
            if attempt % gateways.count == 0 { usleep(500_000) }
        }
        preconditionFailure("the last attempt ends the loop")
    }

    /// Makes a request with the login's credentials. The caller sets its URL.
    func request(
        _ method: String, _ body: HTTPConnection.Body, _ headers: [String], key: String?
    ) -> HTTPConnection.Request {
        var request = HTTPConnection.Request(method, "")
        request.headers = headers + (link?.headers ?? [])
        if !login.token.isEmpty { request.headers.append("Authorization: Bearer \(login.token)") }
        if method != "GET" {
            request.headers.append("Idempotency-Key: \(key ?? Self.newIdempotencyKey())")
        }
        request.body = body
        return request
    }

    /// Sends a request, and waits while the account is over its rate limit. Even the lowest limit
    /// allows one request a minute.
    private func sendWithinLimit(
        _ request: HTTPConnection.Request, to sink: (([UInt8]) -> Bool)?
    ) throws(HTTPConnection.Failure) -> HTTPConnection.Response {
        var response = try connection.send(request, to: sink)
        for _ in 0..<120 {
            if scanWaitCount > 0, Self.awaitsScan(response) {
                scanWaitCount -= 1
            } else {
                guard response.status == 429,
                    ["too_many_requests", "too_many_uploads"].contains(Self.code(of: response))
                else { break }
            }
            usleep(1_000_000)
            response = try connection.send(request, to: sink)
        }
        return response
    }

    private static func code(of response: HTTPConnection.Response) -> String? {
        (try? value(of: response))?["error"]?["code"]?.string
    }

    /// Whether every gateway would answer with this 503, so that failing over is pointless.
    static func isSameEverywhere(_ response: HTTPConnection.Response) -> Bool {
        awaitsScan(response) || response.status == 503 && code(of: response) == "cluster_read_only"
    }

    private static func awaitsColdStore(_ response: HTTPConnection.Response) -> Bool {
        code(of: response) == "cold_store_unavailable"
    }

    /// Whether a file is held until its virus scan.
    private static func awaitsScan(_ response: HTTPConnection.Response) -> Bool {
        response.status == 503 && code(of: response) == "scan_pending"
    }

    static func newIdempotencyKey() -> String {
        String(UInt128.random(in: 0 ... .max), radix: 16)
    }

    func nextGateway() { gateways.append(gateways.removeFirst()) }

    static func checked(
        _ response: HTTPConnection.Response
    ) throws -> HTTPConnection.Response {
        guard !(200..<300).contains(response.status) else { return response }
        throw Refused((try? value(of: response))?["error"], status: response.status)
    }
}
