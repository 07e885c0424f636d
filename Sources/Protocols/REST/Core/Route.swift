internal import APIModel
internal import HTTP
internal import Identity

/// An operation together with its handler.
final class Route: Sendable {
    let operation: any APIOperation.Type
    let name: String
    let definition: OperationDefinition
    /// The authentication that the route requires. Nil if it needs no credentials.
    let requirement: AuthRequirement?
    let mayBePartial: Bool
    let isCompressible: Bool
    let run: @Sendable (RESTService, APICall) async throws -> Response

    /// `handler` is a method of the service, which returns the operation's output.
    convenience init<Operation: APIOperation>(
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
        let usualStatus = Operation.status
        self.init(responding: { service in
            { (input: Operation, call) in
                let output = try await handler(service)(input, call)
                let status = call.status ?? usualStatus
                return status == 204
                    ? Response(status: status, headers: call.responseHeaders)
                    : .json(output, status: status, call.responseHeaders)
            }
        })
    }

    /// `handler` is that of an operation without output.
    convenience init<Operation: APIOperation>(
        _ handler: @escaping @Sendable (RESTService) -> (Operation, APICall) async throws -> Void
    ) where Operation.Output == API.NoContent {
        self.init(responding: { service in
            { (input: Operation, call) in
                try await handler(service)(input, call)
                return Response(
                    status: call.status ?? Operation.status, headers: call.responseHeaders)
            }
        })
    }

    /// `handler` makes the whole response, such as a download.
    convenience init<Operation: APIOperation>(
        responding handler:
            @escaping @Sendable (RESTService) -> (Operation, APICall) async throws -> Response
    ) {
        self.init(Operation.self) { service, call in
            let input: Operation = try await call.input(service.authenticator)
            return try await handler(service)(input, call)
        }
    }

    private init<Operation: APIOperation>(
        _ operation: Operation.Type,
        run: @escaping @Sendable (RESTService, APICall) async throws -> Response
    ) {
        self.operation = operation
        name = operation.name
        definition = operation.definition
        requirement = Self.requirement(of: operation.definition)
        mayBePartial = operation is any PartialList.Type
        isCompressible = Operation.Output.self is any Compressible.Type
        self.run = run
    }

    private static func requirement(of definition: OperationDefinition) -> AuthRequirement? {
        let account: AuthRequirement.Accepted = [.session, .apiToken]
        return switch definition.access {
        case .anonymous: nil
        case .anyLogin: AuthRequirement([account, .restrictedSession], writes: false)
        case .twoFactorSetup: AuthRequirement([.session, .restrictedSession], writes: true)
        case .session: AuthRequirement(.session, writes: true)
        case .recentLogin: AuthRequirement(.session, writes: true, needsRecentLogin: true)
        case .read: AuthRequirement(account, writes: false)
        case .write: AuthRequirement(account, writes: true)
        case .readOrLink: AuthRequirement([account, .link], writes: false)
        case .writeOrLink: AuthRequirement([account, .link], writes: true)
        case .administrator where definition.needsRecentLogin:
            AuthRequirement(
                .session, writes: true, needsAdministrator: true, needsRecentLogin: true)
        case .administrator: AuthRequirement(account, writes: false, needsAdministrator: true)
        }
    }
}

/// Finds the route of a request.
struct Router: Sendable {
    /// The routes that share a path, apart from the names of its parameters.
    private final class Resource: Sendable {
        /// The segments of the path. Nil stands for a parameter.
        let pattern: [String?]
        let entries: [Entry]

        init(_ pattern: [String?], _ routes: [Route]) {
            self.pattern = pattern
            entries = routes.map { Entry($0) }
        }

        var parameterCount: Int { pattern.count { $0 == nil } }

        func matches(_ path: ArraySlice<String>) -> Bool {
            guard pattern.count == path.count else { return false }
            for index in 1..<pattern.count {
                if let name = pattern[index], name != path[path.startIndex + index] { return false }
            }
            return true
        }
    }

    private struct Entry {
        let route: Route
        let method: String
        let parameters: [(index: Int, name: String)]

        init(_ route: Route) {
            self.route = route
            method = route.definition.method.rawValue
            parameters = route.definition.path.split(separator: "/").enumerated()
                .filter { $1.hasPrefix("{") }.map { ($0, String($1.dropFirst().dropLast())) }
        }
    }

    let routes: [Route]
    /// The resources by the first segment of their path, which is never a parameter. Those with the
    /// fewest parameters come first, because a literal segment wins over a parameter: in
    /// `files/upload`, `upload` is not a file's ID.
    private let resources: [String?: [Resource]]

    init(_ routes: [Route]) {
        self.routes = routes
        let byPattern = Dictionary(grouping: routes) { route -> [String?] in
            route.definition.path.split(separator: "/").map { $0.hasPrefix("{") ? nil : String($0) }
        }
        // Of two paths with as many parameters, the one with the earlier literal segment wins.
        func rank(_ resource: Resource) -> [Int] {
            [resource.parameterCount] + resource.pattern.map { $0 == nil ? 1 : 0 }
        }
        let all = byPattern.map { Resource($0, $1) }
            .sorted { rank($0).lexicographicallyPrecedes(rank($1)) }
        resources = Dictionary(grouping: all) { $0.pattern[0] }
    }

    /// Returns the request's route, and the values of its path parameters.
    func route(for request: Request) throws -> (Route, [String: String]) {
        let path = try request.target.names().dropFirst(2)
        let method = request.method == "HEAD" ? "GET" : request.method
        var allowed: [String] = []
        var parameterCount: Int?
        for resource in resources[path.first] ?? [] where resource.matches(path) {
            if let parameterCount, resource.parameterCount > parameterCount { break }
            for entry in resource.entries where entry.method == method {
                var parameters: [String: String] = [:]
                for (index, name) in entry.parameters {
                    parameters[name] = path[path.startIndex + index]
                }
                return (entry.route, parameters)
            }
            parameterCount = resource.parameterCount
            allowed += resource.entries.map(\.method)
        }
        throw Self.refusal(of: request, allowed: allowed.joined(separator: ", "))
    }

    private static func refusal(of request: Request, allowed: String) -> HTTPError {
        guard !allowed.isEmpty else {
            return HTTPError(
                status: 404, code: "not_found",
                message: "there is no \(request.target.path); "
                    + "\(API.prefix)openapi.json lists all operations")
        }
        var error = HTTPError(
            status: 405, code: "method_not_allowed",
            message: "\(request.target.path) takes \(allowed)")
        error.headers = [HeaderField("Allow", allowed)]
        return error
    }
}
