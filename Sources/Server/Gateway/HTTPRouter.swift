internal import APIModel
internal import HTTP
internal import JSON
internal import Platform
internal import Node
internal import REST
internal import Telemetry
internal import World

/// Answers HTTP requests. The web page, health checks and metrics are public, and the API is for
/// users.
actor HTTPRouter: RequestHandler {
    private let node: NodeServer
    private let api: RESTService
    private let page: WebPageSource
    private let registry: MetricsRegistry
    private let loop: EventLoop
    private let requests: MetricFamily<Counter>
    private static let paths = ["/health/live", "/health/ready", "/health/deep", "/metrics"]

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe loop.asUnownedSerialExecutor()
    }

    init(
        _ node: NodeServer, _ api: RESTService, _ page: WebPageSource, registry: MetricsRegistry,
        on loop: EventLoop
    ) {
        self.node = node
        self.api = api
        self.page = page
        self.registry = registry
        self.loop = loop
        requests = registry.counter(
            "cairn_http_requests_total", "Requests by path: those that are known, and others.",
            labels: ["path"])
    }

    func answer(_ request: Request) throws -> Response? {
        let path = String(request.target.path)
        if path.hasPrefix(API.prefix) {
            requests.child("api").add()
            node.storage.countRequest()
            return nil
        }
        if WebPage.has(path[...]) {
            requests.child("web").add()
            return try page.known?.answer(request)
        }
        guard Self.paths.contains(path) else {
            requests.child("other").add()
            if WebPage.wantsHTML(request) { return try page.known?.answer(request) }
            throw HTTPError(
                status: 404, code: "not_found", message: "there is nothing at \(path)")
        }
        requests.child(path).add()
        guard request.method == "GET" || request.method == "HEAD" else {
            throw HTTPError(
                status: 405, code: "method_not_allowed", message: "only GET and HEAD work here")
        }
        switch path {
        case "/health/live": return .text("ok\n")
        case "/health/ready":
            if let obstacle = node.readiness.obstacle {
                throw HTTPError(status: 503, code: "not_ready", message: obstacle)
            }
            return .text("ok\n")
        default: return nil
        }
    }

    /// Handles the requests that need asynchronous work.
    func respond(to request: Request) async throws -> Response {
        if request.target.path.hasPrefix(API.prefix) {
            return try await api.respond(to: request, from: RequestOrigin(of: request))
        }
        guard Self.paths.contains(String(request.target.path)) else {
            return try await page.read().answer(request)
        }
        if request.target.path == "/health/deep" {
            let health = await node.health()
            return Response(
                status: health.state == .failing ? 503 : 200,
                headers: [HeaderField("Content-Type", "application/json")],
                body: .bytes(Array((health.json.text + "\n").utf8)))
        }
        await node.refreshMetrics()
        var bytes: [UInt8] = []
        registry.write(to: &bytes)
        return Response(
            headers: [HeaderField("Content-Type", MetricsRegistry.contentType)], body: .bytes(bytes)
        )
    }
}

/// Provides the web page: the embedded one, or one from a developer's source folder.
actor WebPageSource {
    /// The page, or nil if it is reloaded for each request.
    nonisolated let known: WebPage?
    private let folder: String
    private let lane: EventLoop

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// `lane` must allow blocking.
    init(folder: String?, on lane: EventLoop) {
        self.folder = folder ?? ""
        self.lane = lane
        known = folder == nil ? .builtIn : nil
    }

    func read() throws -> WebPage { try known ?? WebPage(folder: folder) }
}

extension Health {
    /// The health report, such as
    /// `{"status":"degraded","node":1,"parts":{"disk":"warning",…},"problems":[…]}`.
    fileprivate var json: JSONValue {
        object([
            ("status", .string(state.rawValue)), ("node", number(node)),
            (
                "parts",
                object(
                    Self.parts.map { part in
                        let worst = problems.filter { $0.part == part }.map(\.severity).max()
                        return (part, .string(worst?.name ?? "healthy"))
                    }
                ).content
            ),
            (
                "problems",
                array(
                    problems.map { problem in
                        object([
                            ("part", .string(problem.part)),
                            ("severity", .string(problem.severity.name)),
                            ("message", .string(problem.message)),
                        ])
                    })
            ),
        ])
    }
}
