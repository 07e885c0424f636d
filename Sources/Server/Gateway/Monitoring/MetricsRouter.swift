internal import Frontend
internal import HTTP
internal import Identity
internal import Node
internal import Platform
internal import Telemetry

/// Answers at the operators' address: metrics and health checks, without credentials.
actor MetricsRouter: RequestHandler {
    private let node: NodeServer
    private let admitter: RequestAdmitter
    private let admission: Admission
    private let registry: MetricsRegistry
    private let loop: EventLoop

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe loop.asUnownedSerialExecutor()
    }

    init(
        _ node: NodeServer, _ admitter: RequestAdmitter, _ admission: Admission,
        registry: MetricsRegistry,
        on loop: EventLoop
    ) {
        self.node = node
        self.admitter = admitter
        self.admission = admission
        self.registry = registry
        self.loop = loop
    }

    func respond(to request: Request) async throws -> Response {
        if let response = try HealthChecks.answer(request, of: node) { return response }
        let path = request.target.path
        guard path == "/metrics" || path == "/health/deep" else {
            throw HTTPError(
                status: 404, code: "not_found",
                message: "this address serves only /metrics and /health")
        }
        try HealthChecks.requireRead(request)
        if path == "/health/deep" {
            let health = await node.health()
            return HealthChecks.json(health.json, status: health.state == .failing ? 503 : 200)
        }
        await node.refreshMetrics()
        refreshAdmissionMetrics()
        registry.gauge(
            "cairn_api_uploads_in_progress", "Requests that are uploading files or chunks."
        ).set(admitter.uploadCount)
        var bytes: [UInt8] = []
        registry.write(to: &bytes)
        return Response(
            headers: [HeaderField("Content-Type", MetricsRegistry.contentType)], body: .bytes(bytes)
        )
    }

    private func refreshAdmissionMetrics() {
        let labels = ["resource"]
        let used = registry.gauge(
            "cairn_admission_used", "The amount of each resource that clients hold.", labels: labels
        )
        let limit = registry.gauge(
            "cairn_admission_limit", "The amount that all clients together may hold.",
            labels: labels)
        let waiting = registry.gauge(
            "cairn_admission_waiting", "Requests that wait for each resource.", labels: labels)
        let refused = registry.counter(
            "cairn_admission_refusals_total", "Requests refused for lack of each resource.",
            labels: labels)
        for share in admission.shares {
            let (name, usage) = (String(share.name.map { $0 == " " ? "_" : $0 }), share.usage)
            used.child(name).set(usage.held)
            limit.child(name).set(share.limits.total)
            waiting.child(name).set(usage.waitingCount)
            refused.child(name).advance(to: UInt64(usage.refusedCount))
        }
    }
}
