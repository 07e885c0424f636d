internal import Assembly
internal import HTTP
internal import Node
internal import Platform
internal import Synchronization
internal import Telemetry

/// Answers HTTP requests. The web page and the simple health checks are public, and the protocols
/// are for users.
actor HTTPRouter: RequestHandler {
    private let node: NodeServer
    private let services: ServiceTable
    private let page: WebPageSource
    private let monitor: RequestMonitor
    private let loop: EventLoop
    private let requests: MetricFamily<Counter>
    private lazy var apiRequests = requests.child("api")

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe loop.asUnownedSerialExecutor()
    }

    init(
        _ node: NodeServer, _ services: ServiceTable, _ page: WebPageSource,
        _ monitor: RequestMonitor,
        registry: MetricsRegistry,
        on loop: EventLoop
    ) {
        self.node = node
        self.services = services
        self.page = page
        self.monitor = monitor
        self.loop = loop
        requests = registry.counter(
            "cairn_http_requests_total", "Requests by path: api, web, health or other.",
            labels: ["path"])
    }

    func answer(_ request: Request) throws -> Response? {
        if services.service(for: request) != nil {
            apiRequests.add()
            node.running.storage.countRequest()
            return nil
        }
        let path = String(request.target.path)
        if let response = try HealthChecks.answer(request, of: node) {
            requests.child("health").add()
            return response
        }
        if path == HealthChecks.descriptionPath { return nil }
        if WebPage.has(path[...]) {
            requests.child("web").add()
            return try page.known?.answer(request, editor: page.editor)
        }
        requests.child("other").add()
        if path == "/metrics" || path == "/health/deep" {
            throw HTTPError(
                status: 404, code: "not_found",
                message: "\(path) is served only at the address of --metrics-listen")
        }
        if WebPage.wantsHTML(request) {
            return try page.known?.answer(request, editor: page.editor)
        }
        throw HTTPError(status: 404, code: "not_found", message: "there is nothing at \(path)")
    }

    /// Handles the requests that need asynchronous work.
    func respond(to request: Request) async throws -> Response {
        guard let service = services.service(for: request) else {
            if request.target.path == HealthChecks.descriptionPath {
                return try await HealthChecks.describe(request, at: node)
            }
            return try await page.read().answer(request, editor: page.editor)
        }
        return await monitor.respond(to: request, from: RequestOrigin(of: request), with: service)
    }
}

/// Provides the web page: the embedded one, or one from a developer's source folder.
actor WebPageSource {
    private let folder: String?
    private let isCompressed = Atomic(false)
    private let lane: EventLoop
    private let editorOrigin = Mutex<WebOrigin?>(nil)

    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    /// `lane` is the executor that reads the page's files, so it must allow blocking.
    init(folder: String?, on lane: EventLoop) {
        self.folder = folder
        self.lane = lane
    }

    /// The web page, or nil if `read` has to make it. The embedded page is compressed at
    /// its first request, and a source folder is read at each request.
    nonisolated var known: WebPage? { isCompressed.load(ordering: .acquiring) ? .builtIn : nil }

    /// The office editor, which the page may show in a frame.
    nonisolated var editor: WebOrigin? {
        get { editorOrigin.withLock { $0 } }
        set { editorOrigin.withLock { $0 = newValue } }
    }

    func read() throws -> WebPage {
        if let folder { return try WebPage(folder: folder) }
        defer { isCompressed.store(true, ordering: .releasing) }
        return .builtIn
    }
}
