internal import APIModel
internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import JSON

/// One request with its caller, and the parts of the response that aren't in its body.
final class APICall {
    let request: Request
    let origin: RequestOrigin
    /// The authenticated caller, or a guest if the operation needs no credentials.
    var caller: Caller
    /// An HTTP status that replaces the operation's usual one.
    var status: Int?
    var responseHeaders: [HeaderField] = []
    let ticket: AdmissionTicket
    /// The memory reserved for a large JSON body of the request or the response.
    var bodyMemory: FairShare.Lease?
    private(set) var hasWaited = false
    private let pathParameters: [String: String]

    init(
        _ request: Request, _ origin: RequestOrigin, _ caller: Caller,
        _ pathParameters: [String: String], _ ticket: AdmissionTicket
    ) {
        self.ticket = ticket
        self.request = request
        self.origin = origin
        self.caller = caller
        self.pathParameters = pathParameters
    }

    /// The query without the parameters that are credentials.
    func query() throws -> [(name: String, value: String)] {
        try request.target.queryItems().filter { !["link", "key", "signature"].contains($0.name) }
    }

    func parameters<Operation: APIOperation>(_ query: [(name: String, value: String)]) throws
        -> Operation
    {
        try Operation(path: pathParameters, query: query, header: request.list)
    }

    /// Reads the operation's parameters and JSON body, and the request's idempotency key.
    func input<Operation: APIOperation>(_ authenticator: Authenticator) async throws -> Operation {
        let definition = Operation.definition
        var input: Operation = try parameters(query())
        if definition.method != .get { try refuseUnknownSafeguards(of: Operation.self) }
        var body: [UInt8] = []
        if definition.rawBodies.isEmpty, definition.method != .get {
            body = try await readBody(
                isAnonymous: definition.access == .anonymous, authenticator)
            if definition.access == .administrator { try caller.requireAdministrator() }
            if definition.needsRecentLogin {
                try await authenticator.requireRecentLogin(of: caller)
            }
            try input.read(body: Self.json(body), .reject)
        }
        if definition.acceptsIdempotencyKey, let text = request.header("Idempotency-Key"),
            !text.isEmpty
        {
            // The idempotency key covers the request's content. A streamed body's checksum is added
            // once it is known.
            let headers = ["If-Match", "If-None-Match"].map { request.list($0) ?? "" }
            let content = ([request.method, request.target.text] + headers).map { Array($0.utf8) }
            caller.request = authenticator.idempotencyKey(
                text, content: content + [body], for: caller)
        }
        return input
    }

    /// Refuses a condition or a checksum that the operation wouldn't apply.
    private func refuseUnknownSafeguards<Operation: APIOperation>(of _: Operation.Type) throws {
        func isUnknown(_ name: String) -> Bool {
            request.header(name) != nil
                && !Operation.fields.contains { $0.description.name == name }
        }
        let advice = "\(API.prefix)openapi.json lists the ones that it takes"
        // HTTP allows ignoring `If-Unmodified-Since` if `If-Match` is present.
        let conditions = [
            "If-None-Match", request.header("If-Match") == nil ? "If-Unmodified-Since" : "If-Match",
        ]
        if let name = conditions.first(where: isUnknown) {
            throw Precondition.invalid(
                "this operation can't apply the condition `\(name)`; \(advice)")
        }
        if let name = ["Repr-Digest", "Content-Digest", "Content-MD5"].first(where: isUnknown) {
            throw HTTPError(
                status: 400, code: "bad_hash",
                message: "this operation can't verify the checksum `\(name)`; \(advice)")
        }
    }

    /// Releases the request's concurrency slot. Call this before a long wait.
    func releaseRequestSlot() {
        hasWaited = true
        ticket.endWork()
    }

    /// Parses an item's id. `root` stands for the root of the caller's own drive.
    func item(_ id: String) throws -> ItemID {
        if id == "root" { return .root(of: caller.drive) }
        guard let item = ItemID(id) else {
            throw HTTPError(
                status: 404, code: "no_item", message: "\(id) is not a file or folder id")
        }
        return item
    }
}

extension Response {
    static func json(_ value: some JSONWritable, status: Int = 200, _ headers: [HeaderField] = [])
        -> Response
    {
        var writer = JSONWriter()
        value.write(to: &writer)
        writer.endLine()
        return Response(
            status: status,
            headers: [
                HeaderField("Content-Type", "application/json"),
                HeaderField("Cache-Control", "no-store"),
            ] + headers,
            body: .bytes(writer.bytes))
    }
}
