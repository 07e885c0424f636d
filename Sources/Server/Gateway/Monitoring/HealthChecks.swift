internal import Assembly
internal import HTTP
internal import JSON
internal import Node
internal import World

/// The health checks for load balancers. They cost nothing, so they are public.
enum HealthChecks {
    static let descriptionPath = "/health/request"

    /// Answers a health check. Returns nil for any other request.
    static func answer(_ request: Request, of node: NodeServer) throws -> Response? {
        let path = request.target.path
        guard ["/health", "/health/live", "/health/ready"].contains(path) else { return nil }
        try requireRead(request)
        if path != "/health/live", let obstacle = node.running.readiness.obstacle {
            throw HTTPError(status: 503, code: "not_ready", message: obstacle)
        }
        return path == "/health" ? json(object([("status", .string("healthy"))])) : .text("ok\n")
    }

    /// Says how a request has arrived, so that `cairn admin doctor` can check a reverse proxy. It
    /// reads the body, because a proxy may refuse that only on the way.
    static func describe(_ request: Request, at node: NodeServer) async throws -> Response {
        var byteCount = 0
        while true {
            let buffer = AlignedBuffer(capacity: 64 << 10)
            try await request.read(into: buffer)
            if buffer.byteCount == 0 { break }
            byteCount += buffer.byteCount
            guard byteCount <= 64 << 20 else {
                throw HTTPError(status: 413, code: "too_large", message: "the body is too large")
            }
        }
        let isForwarded = ["X-Forwarded-For", "Forwarded"].contains { request.header($0) != nil }
        let isBelieved = RequestOrigin(of: request).address != request.remote.host
        let description = object([
            ("cluster", .string(node.running.cluster.hex)), ("tls", .boolean(request.isSecure)),
            ("forwarded", .boolean(isForwarded)),
            ("unheeded_proxy", isForwarded && !isBelieved ? .string(request.remote.host) : .null),
            ("upgrade", .boolean(request.header("Upgrade") != nil)),
        ])
        return json(description)
    }

    static func requireRead(_ request: Request) throws {
        guard request.method != "GET", request.method != "HEAD" else { return }
        throw HTTPError(
            status: 405, code: "method_not_allowed", message: "only GET and HEAD work here")
    }

    static func json(_ value: JSONValue, status: Int = 200) -> Response {
        Response(
            status: status, headers: [HeaderField("Content-Type", "application/json")],
            body: .bytes(Array((value.text + "\n").utf8)))
    }
}

extension Health {
    /// The health report, such as
    /// `{"status":"degraded","node":1,"parts":{"disk":"warning",…},"problems":[…]}`.
    var json: JSONValue {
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
