internal import APIModel
internal import Frontend
internal import HTTP
internal import Identity
internal import Node
internal import Platform
internal import REST
internal import Telemetry
internal import World

/// Records each request of every protocol in the metrics, the history and the access log.
final class RequestMonitor: Sendable {
    /// A request whose response is ready.
    struct Outcome {
        var record = RequestRecord()
        let trace: TraceID
        let address: String
        let began: Instant
        var status = 0
        /// The error's code, if the request failed.
        var code: String?
    }

    /// The status that nginx has made customary for a client that left before the response.
    static let clientLeftStatus = 499
    private static let seriesCountMax = 2_048
    private static let latencyBuckets = HistogramBuckets(
        .seconds, [1, 2, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 10_000].map { $0 * 1_000_000 })

    private let admitter: RequestAdmitter
    private let history: ActivityHistory
    private let traces = TraceIDGenerator(seededBy: SystemRandom())
    private let spans: SpanExporter?
    private let accessLog: Logger?
    private let logger: Logger
    private let requests: MetricFamily<Counter>
    private let latencies: MetricFamily<Histogram>
    private let received: Counter
    private let sent: Counter

    init(
        _ admitter: RequestAdmitter, _ history: ActivityHistory, registry: MetricsRegistry,
        log: Log, logsAccess: Bool, spans: SpanExporter?
    ) {
        self.admitter = admitter
        self.history = history
        self.spans = spans
        accessLog = logsAccess ? log.logger(for: "access") : nil
        logger = log.logger(for: "http")
        requests = registry.counter(
            "cairn_api_requests_total", "API requests, by operation and HTTP status.",
            labels: ["operation", "status"], childCountMax: Self.seriesCountMax)
        latencies = registry.histogram(
            "cairn_api_request_seconds",
            "Time until a response begins. Only the kind interactive is up to the server alone.",
            Self.latencyBuckets, labels: ["operation", "kind"], childCountMax: Self.seriesCountMax)
        received = registry.counter(
            "cairn_api_received_bytes_total", "Body bytes of finished API requests.")
        sent = registry.counter(
            "cairn_api_sent_bytes_total", "Body bytes of finished API responses.")
    }

    /// Runs the request, and records it once it has finished.
    func respond(to request: Request, from origin: RequestOrigin, with service: any ProtocolService)
        async
        -> Response
    {
        let trace =
            request.header("traceparent").flatMap { TraceID(traceparent: $0) } ?? traces.next()
        var outcome = Outcome(
            trace: trace, address: origin.address, began: SystemClock.shared.now())
        guard let spans else {
            return await respond(to: request, from: origin, with: service, &outcome)
        }
        var response = Response(status: 500)
        await spans.trace(trace, traceparent: request.header("traceparent")) {
            response = await respond(to: request, from: origin, with: service, &outcome)
            return (outcome.record.operation, outcome.status)
        }
        return response
    }

    private func respond(
        to request: Request, from origin: RequestOrigin, with service: any ProtocolService,
        _ outcome: inout Outcome
    ) async -> Response {
        var response: Response
        outcome.record.trace = outcome.trace.text
        do {
            response = try await service.respond(to: request, from: origin, noting: &outcome.record)
        } catch {
            let failure: ErrorResponse
            if let known = service.errorResponse(for: error, to: request, outcome.record) {
                failure = known
                await admitter.delayIfRefused(
                    request, from: origin, status: known.response.status, outcome.record)
            } else {
                let error = describe(error, outcome)
                failure =
                    service.errorResponse(for: error, to: request, outcome.record)
                    ?? ErrorResponse(error)
            }
            (response, outcome.code) = (failure.response, failure.code)
        }
        outcome.status = response.status
        count(outcome)
        request.whenFinished { [self, outcome] in finish($0, outcome) }
        response.headers.append(HeaderField("Cairn-Trace-Id", outcome.record.trace))
        if request.target.text.hasPrefix(API.prefix) {
            response.headers += request.crossOriginHeaders
        }
        return response
    }

    private func describe(_ error: any Error, _ outcome: Outcome) -> HTTPError {
        if error is ConnectionError || error is CancellationError {
            return HTTPError(
                status: Self.clientLeftStatus, code: "connection_closed",
                message: "the connection ended before the response")
        }
        logger.with(trace: outcome.trace).error(
            "request failed",
            ["operation": .text(outcome.record.operation), "reason": .text("\(error)")])
        return .internalError
    }

    private func count(_ outcome: Outcome) {
        let (record, latency) = (outcome.record, SystemClock.shared.now() - outcome.began)
        requests.child(record.operation, "\(outcome.status)").add()
        // Don't record the latency of 4xx responses, which may be delayed on purpose.
        let isTimed = !(400..<500).contains(outcome.status)
        if isTimed { latencies.child(record.operation, record.kind.rawValue).observe(latency) }
        history.add(
            status: outcome.status, latency: isTimed && record.kind == .interactive ? latency : nil)
    }

    private func finish(_ request: Request, _ outcome: Outcome) {
        received.add(UInt64(request.byteCountReceived))
        sent.add(UInt64(request.byteCountSent))
        guard let accessLog else { return }
        // The URL isn't logged, because it may contain a signature, or a public link's secrets.
        let record = outcome.record
        var fields: LogFields = [
            "operation": .text(record.operation), "status": .number(outcome.status),
            "seconds": .duration(SystemClock.shared.now() - outcome.began),
            "bytes_received": .number(request.byteCountReceived),
            "bytes_sent": .number(request.byteCountSent), "address": .text(outcome.address),
        ]
        if let user = record.user { fields.append("user", .text(user)) }
        if case .link = record.client { fields.append("guest", true) }
        if let item = record.item { fields.append("item", .text("\(item)")) }
        if let code = outcome.code { fields.append("code", .text(code)) }
        if !request.isAnswered, outcome.status != 101 { fields.append("aborted", true) }
        accessLog.with(trace: outcome.trace).record("request", fields)
    }
}
