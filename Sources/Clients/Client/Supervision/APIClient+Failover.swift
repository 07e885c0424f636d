internal import Glibc
internal import JSON

// Failover: a request goes to one gateway after the other, until its `RetryPolicy` gives up.
//
// 1. A retry keeps the request's idempotency key. So it is safe even if the first attempt was
//    executed, as after a broken connection or a proxy's 502 or 504.
// 2. A silent gateway is frozen only if it doesn't answer a health check either. Otherwise it is
//    slow, and the request waits up to `silenceMax`. So does a request with no other gateway to try.
extension APIClient {
    private static let attemptCountMax = 8
    private static let retryTime = Duration.milliseconds(1_500)
    /// A silence of this length leads to a health check, which may take as long again. The server's
    /// keep-alive bytes come more often, so an idle long poll needs no checks.
    private static let probeTime = Duration.seconds(3)
    /// After this time, an interactive command says that it is waiting.
    private static let reportTime = Duration.seconds(4)
    /// How long to wait for a quorum. A Raft election ends well within this time.
    private static let quorumTime = Duration.seconds(8)
    private static let gatewayCheckInterval = Duration.seconds(3_600)

    func send(_ request: HTTPConnection.Request, to path: String, sink: (([UInt8]) -> Bool)?) throws
        -> HTTPConnection.Response
    {
        var request = request
        let (start, isPatient) = (ContinuousClock.now, supervision.retries == .patient)
        // A 503 response explains an outage better than a connection error, so keep it to report.
        var unavailable: HTTPConnection.Response?
        // So does a new certificate, as after a restore, when the other nodes are gone.
        var untrusted: HTTPConnection.Failure?
        var dead: Set<String> = []
        var firstFailure: ContinuousClock.Instant?
        gateways = UnreachableNodes.movedToEnd(of: gateways)
        for attempt in 1... {
            let gateway = gateways[0]
            (request.url, request.supervision) = ("\(gateway)/api/v1/\(path)", supervision)
            if gateways.count > 1, let silence = supervision.failoverSilenceMax {
                request.supervision.silenceMax = silence
            }
            let result = Result { () throws(HTTPConnection.Failure) in
                try sendWithinLimit(request, to: sink)
            }
            var isConnected = true
            switch result {
            case .success(let response) where !isWorthRetrying(response):
                if response.status < 300 { checkGateways(hasFailedOver: attempt > 1) }
                return try Self.checked(response)
            case .success(let response): unavailable = response
            case .failure(let error):
                // In another network, a node's private address may belong to a stranger.
                isConnected =
                    error.kind != .notConnected
                    && (error.kind != .untrusted || gateway == login.gateway)
                if !isConnected { UnreachableNodes.insert(gateway) }
                if isConnected, error.kind == .untrusted { untrusted = error }
                let isCutShort = error.kind == .broken || error.kind == .timedOut
                let mayRetry = isPatient ? isCutShort && sink == nil : error.kind != .interrupted
                guard mayRetry || !isConnected else { throw error }
                if !isPatient, error.kind != .broken { dead.insert(gateway) }
            }
            if attempt == 1 { useKnownGateways() }
            nextGateway()
            let failedAt = firstFailure ?? .now
            firstFailure = failedAt
            let isOver =
                isPatient
                ? attempt == Self.attemptCountMax
                : failedAt + Self.retryTime <= .now || gateways.allSatisfy(dead.contains)
            if isOver {
                if let untrusted, unavailable == nil { throw untrusted }
                return try Self.checked((isConnected ? nil : unavailable) ?? result.get())
            }
            if let reportWait, let unavailable {
                let (time, code) = (start.duration(to: .now), Self.code(of: unavailable))
                let awaitsColdStore = code == "cold_store_unavailable"
                if time > Self.reportTime { reportWait(gateway, awaitsColdStore) }
                // Every gateway is tried first, because a single one may be cut off from the others.
                if attempt >= gateways.count,
                    awaitsColdStore || time > Self.quorumTime && code == "no_leader"
                {
                    return try Self.checked(unavailable)
                }
            }
            while dead.contains(gateways[0]) { nextGateway() }
            if attempt % gateways.count == 0 { usleep(isPatient ? 500_000 : 200_000) }
        }
        preconditionFailure("the retry policy ends the loop")
    }

    /// Whether another gateway may answer differently. A patient request has already waited out 429.
    private func isWorthRetrying(_ response: HTTPConnection.Response) -> Bool {
        switch response.status {
        case 429: supervision.retries == .brief
        case 502, 504: true
        case 503: !["scan_pending", "cluster_read_only"].contains(Self.code(of: response))
        default: false
        }
    }

    /// Sends a request. A patient one waits for a virus scan, and while the account is over its rate
    /// limit. Even the lowest limit allows one request a minute.
    private func sendWithinLimit(
        _ request: HTTPConnection.Request, to sink: (([UInt8]) -> Bool)?
    ) throws(HTTPConnection.Failure) -> HTTPConnection.Response {
        var probed = ContinuousClock.now
        func isDead(after silence: Duration) -> Bool {
            if silence > Self.reportTime { reportWait?(gateways[0], false) }
            guard min(silence, probed.duration(to: .now)) >= Self.probeTime,
                request.supervision.silenceMax > Self.probeTime * 2
            else { return false }
            defer { probed = .now }
            return isGatewayFrozen()
        }
        var response = try connection.send(request, to: sink, isDead: isDead)
        for seconds in 0..<120 where supervision.retries == .patient {
            guard response.status == 429 || response.status == 503 else { break }
            let code = Self.code(of: response)
            if code == "scan_pending", scanWaitCount > 0 {
                scanWaitCount -= 1
            } else if code != "too_many_requests", code != "too_many_uploads" {
                break
            }
            if .seconds(seconds) > Self.reportTime { reportWait?(gateways[0], false) }
            usleep(1_000_000)
            response = try connection.send(request, to: sink, isDead: isDead)
        }
        return response
    }

    /// Checks the current gateway's health over a second connection (2). Any answer shows life.
    private func isGatewayFrozen() -> Bool {
        useKnownGateways()
        guard let other = UnreachableNodes.movedToEnd(of: Array(gateways.dropFirst())).first else {
            return false
        }
        if UnreachableNodes.contains(other) {
            guard checkHealth(of: other) == nil else {
                UnreachableNodes.insert(other)
                return false
            }
            UnreachableNodes.remove(other)
        }
        guard checkHealth(of: gateways[0])?.kind == .timedOut else { return false }
        UnreachableNodes.insert(gateways[0])
        return true
    }

    /// Whether a gateway answers at once, and has proved with its certificate that it is one.
    func isQuick(_ gateway: String) -> Bool {
        gateway.hasPrefix("https://") && !UnreachableNodes.contains(gateway)
            && checkHealth(of: gateway, within: .milliseconds(200)) == nil
    }

    private func checkHealth(of gateway: String, within time: Duration = probeTime)
        -> HTTPConnection.Failure?
    {
        var request = HTTPConnection.Request("GET", "\(gateway)/health/live")
        request.supervision.silenceMax = time
        do { _ = try probeConnection.send(request) } catch { return error }
        return nil
    }

    private static func code(of response: HTTPConnection.Response) -> String? {
        (try? value(of: response))?["error"]?["code"]?.string
    }

    /// Adds the gateways that other connections have learned of.
    private func useKnownGateways() {
        useGateways(gateways + folder.gateways(knownTo: login.gateway).list)
    }

    /// Asks for the cluster's gateways after a failover, because one may have been removed and others
    /// may be new. A client with brief retries runs for a long time, so it also asks now and then.
    private func checkGateways(hasFailedOver: Bool) {
        guard !isLearning else { return }
        guard supervision.retries == .brief else {
            if hasFailedOver { fetchGateways() }
            return
        }
        let isDue = gatewaysChecked.map { $0 + Self.gatewayCheckInterval < .now } ?? true
        guard isDue || hasFailedOver else { return }
        gatewaysChecked = .now
        let before = supervision
        supervision = Supervision(silenceMax: .seconds(1))
        refreshGateways()
        supervision = before
    }
}
