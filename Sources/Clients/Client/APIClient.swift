internal import APIModel
package import JSON

/// A blocking client for a cluster's REST API.
///
/// If a gateway is down or frozen, the client fails over to the next one. Requests that change
/// something carry an idempotency key, so the client can retry them after a broken connection.
///
/// `@unchecked Sendable`: each client has one user at a time.
package final class APIClient: @unchecked Sendable {
    let connection: HTTPConnection
    /// Carries the health checks of a gateway that leaves `connection` waiting.
    lazy var probeConnection = HTTPConnection(authority: login.authority, progress: .init())
    let login: Login
    /// The gateway in use comes first.
    var gateways: [String]
    let folder = UserConfigFolder()
    /// When a request last checked the list of gateways.
    var gatewaysChecked: ContinuousClock.Instant?
    private(set) var isLearning = false
    /// Reports a slow request to the user. Set only for interactive commands.
    private(set) var reportWait: ((_ gateway: String, _ isColdStoreDown: Bool) -> Void)?
    /// Called for the first list that lacks the items of a failed region.
    package var reportPartialList: (() -> Void)?
    /// The error from an outage that `refreshGateways` ran into. The next request fails with it,
    /// instead of waiting as long again.
    private var knownOutage: Refused?
    /// How many more seconds this client waits for virus scans. Many held files share them.
    var scanWaitCount = 10
    package var supervision = Supervision.command
    /// The cached result of `sharedItems`.
    var knownSharedItems: [API.IncomingShare]?
    /// The cached result of `knownVaults`.
    var cachedVaults: KnownVaults?
    /// The roots of the vaults that this client has verified, by their paths.
    var vaultRoots: [String: RemoteItem] = [:]

    var link: PublicLinkSession? { login.link }
    /// False for the guest of a public link.
    package var isLoggedIn: Bool { link == nil }

    private static let gatewayCountMax = 1_000

    package init(
        _ login: Login, progress: HTTPConnection.ByteCounters = .init()
    ) throws {
        self.login = login
        gateways = [login.gateway]
        connection = HTTPConnection(
            authority: login.authority, token: login.token, progress: progress)
        let known = Self.alternatives(
            to: login.gateway, in: folder.gateways(knownTo: login.gateway).list)
        gateways += known
        if preferredGateway != nil, !known.isEmpty { gateways.swapAt(0, 1) }
    }

    /// A gateway that holds the user's drive. The stored list then names the login's gateway second.
    private var preferredGateway: String? {
        let known = folder.gateways(knownTo: login.gateway).list
        return known.dropFirst().first == login.gateway ? known.first : nil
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

    /// Fetches the current addresses of the other gateways, for failover.
    package func refreshGateways() {
        if !folder.gateways(knownTo: login.gateway).isFresh { fetchGateways() }
    }

    /// Like `refreshGateways`, even if the known list is recent.
    package func fetchGateways() {
        guard link == nil else { return }
        isLearning = true
        defer { isLearning = false }
        let answer: API.Gateways
        do { answer = try call(API.ListGateways()) } catch {
            if reportWait != nil, let refusal = error as? Refused, refusal.code == "no_leader" {
                knownOutage = refusal
            }
            return
        }
        var others = Self.alternatives(to: login.gateway, in: answer.urls)
        // This client may have no route to the nodes' own addresses, so the choice is tried first.
        let earlier = preferredGateway.flatMap {
            $0 == gateways[0] && others.contains($0) ? $0 : nil
        }
        if let chosen = answer.nearest.filter(others.contains).randomElement() ?? earlier,
            isQuick(chosen)
        {
            others = [chosen, login.gateway] + others.filter { $0 != chosen }
        }
        folder.remember(others, knownTo: login.gateway)
        useGateways(answer.urls)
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
        if let outage = knownOutage.take() { throw outage }
        var request = HTTPConnection.Request(method, "")
        request.headers = headers + (link?.headers ?? [])
        if !login.token.isEmpty { request.headers.append("Authorization: Bearer \(login.token)") }
        if method != "GET" {
            request.headers.append("Idempotency-Key: \(key ?? Self.newIdempotencyKey())")
        }
        request.body = body
        let response = try send(request, to: path, sink: sink)
        if response.headers["cairn-partial"] != nil { reportPartialList.take()?() }
        return response
    }

    static func newIdempotencyKey() -> String {
        String(UInt128.random(in: 0 ... .max), radix: 16)
    }

    func nextGateway() { gateways.append(gateways.removeFirst()) }

    static func checked(
        _ response: HTTPConnection.Response
    ) throws -> HTTPConnection.Response {
        guard !(200..<300).contains(response.status) else { return response }
        if response.status == 400, response.body.starts(with: "This port needs HTTPS".utf8) {
            throw Refused(
                status: 400, code: "needs_https", description: "begin the address with https://")
        }
        throw Refused((try? value(of: response))?["error"], status: response.status)
    }
}
