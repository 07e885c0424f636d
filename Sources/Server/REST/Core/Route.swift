internal import APIModel
internal import HTTP
internal import Identity
internal import JSON

/// An operation together with its handler.
struct Route: Sendable {
    let operation: any APIOperation.Type
    let name: String
    let definition: OperationDefinition
    let run: @Sendable (RESTService, APICall) async throws -> Response

    /// `handler` is a method of the service, which returns the operation's output.
    init<Operation: APIOperation>(
        _ handler:
            @escaping @Sendable (RESTService) -> (Operation, APICall) async throws ->
            Operation.Output
    ) {
        if let list = Operation.self as? any ListOperation.Type {
            self.init(Operation.self) { service, call in
                let reader = try ListPaginator(list, call.query()) {
                    try await handler(service)(call.parameters($0), call).json
                }
                return .json(try await reader.answer(), call.responseHeaders)
            }
            return
        }
        self.init(responding: { service in
            { (input: Operation, call) in
                let output = try await handler(service)(input, call)
                let status = call.status ?? Operation.status
                return status == 204
                    ? Response(status: status, headers: call.responseHeaders)
                    : .json(output, status: status, call.responseHeaders)
            }
        })
    }

    /// `handler` makes the whole response, such as a download.
    init<Operation: APIOperation>(
        responding handler:
            @escaping @Sendable (RESTService) -> (Operation, APICall) async throws -> Response
    ) {
        self.init(Operation.self) { service, call in
            let input: Operation = try await call.input(service.authenticator)
            return try await handler(service)(input, call)
        }
    }

    private init(
        _ operation: any APIOperation.Type,
        run: @escaping @Sendable (RESTService, APICall) async throws -> Response
    ) {
        self.operation = operation
        name = operation.name
        definition = operation.definition
        self.run = run
    }

    /// The authentication that the route requires. Nil if it needs no credentials.
    var requirement: AuthRequirement? {
        let account: AuthRequirement.Accepted = [.session, .apiToken]
        return switch definition.access {
        case .anonymous: nil
        case .anyLogin: AuthRequirement([account, .restrictedSession], writes: false)
        case .twoFactorSetup: AuthRequirement([.session, .restrictedSession], writes: true)
        case .session: AuthRequirement(.session, writes: true)
        case .read: AuthRequirement(account, writes: false)
        case .write: AuthRequirement(account, writes: true)
        case .readOrLink: AuthRequirement([account, .link], writes: false)
        case .writeOrLink: AuthRequirement([account, .link], writes: true)
        case .administrator:
            AuthRequirement(account, writes: definition.method != .get, needsAdministrator: true)
        }
    }
}

/// Finds the route of a request.
struct Router: Sendable {
    private struct Entry {
        let segments: [String]
        let route: Route

        func matches(_ path: [String]) -> Bool {
            segments.count == path.count
                && zip(segments, path).allSatisfy { $0.hasPrefix("{") || $0 == $1 }
        }

        var parameterCount: Int { segments.count { $0.hasPrefix("{") } }
    }

    let routes: [Route]
    /// The routes by the first segment of their path, which is never a parameter.
    private let entries: [String: [Entry]]

    init(_ routes: [Route]) {
        self.routes = routes
        let entries = routes.map { route in
            Entry(
                segments: route.definition.path.split(separator: "/").map { String($0) },
                route: route)
        }
        self.entries = Dictionary(grouping: entries) { $0.segments[0] }
    }

    /// Returns the request's route, and the values of its path parameters.
    func route(for request: Request) throws -> (Route, [String: String]) {
        let path = Array(try request.target.names().dropFirst(2))
        var matches = entries[path.first ?? ""]?.filter { $0.matches(path) } ?? []
        // A literal path segment wins over a parameter: in `files/upload`, `upload` is not a file's
        // ID.
        guard let fewest = matches.map(\.parameterCount).min() else {
            throw HTTPError(
                status: 404, code: "not_found",
                message: "there is no \(request.target.path); "
                    + "\(API.prefix)openapi.json lists all operations")
        }
        matches.removeAll { $0.parameterCount > fewest }
        let method = request.method == "HEAD" ? "GET" : request.method
        guard let match = matches.first(where: { $0.route.definition.method.rawValue == method })
        else {
            let allowed = matches.map(\.route.definition.method.rawValue).joined(separator: ", ")
            var error = HTTPError(
                status: 405, code: "method_not_allowed",
                message: "\(request.target.path) takes \(allowed)")
            error.headers = [HeaderField("Allow", allowed)]
            throw error
        }
        var parameters: [String: String] = [:]
        for (segment, value) in zip(match.segments, path) where segment.hasPrefix("{") {
            parameters[String(segment.dropFirst().dropLast())] = value
        }
        return (match.route, parameters)
    }
}
