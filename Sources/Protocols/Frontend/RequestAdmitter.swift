package import HTTP
package import Identity
internal import Synchronization

/// Admission control for the requests of all protocols. A client has one allowance, whichever
/// protocols it uses.
package final class RequestAdmitter: Sendable {
    /// Responses below this size don't count against the client's memory budget. The limit on open
    /// requests bounds their sum.
    private static let freeResponseByteCount = 16 << 10

    package let authenticator: Authenticator
    private let gate: RequestGate
    private let isDrained: @Sendable () -> Bool
    private let uploads = Atomic(0)

    package init(_ authenticator: Authenticator, isDrained: @escaping @Sendable () -> Bool) {
        self.authenticator = authenticator
        self.isDrained = isDrained
        gate = RequestGate(authenticator.admission)
    }

    /// The number of requests that are uploading files or chunks.
    package var uploadCount: Int { uploads.load(ordering: .relaxed) }

    /// Rejects requests on a drained node. It is in no Raft group, so they would wait until their
    /// deadline.
    package func requireService() throws {
        guard isDrained() else { return }
        throw HTTPError(
            status: 503, code: "node_drained",
            message: "this server is out of service; use another server of the cluster")
    }

    /// Waits for the client's turn, authenticates the request, and runs its handler.
    ///
    /// `credentials` only say whose turn to wait for. The handler's concurrency slot ends when it
    /// returns, or when it first waits for the request's body.
    package func serve(
        _ request: Request, with credentials: Credentials, noting record: inout RequestRecord,
        authenticate: () async throws -> Caller,
        handle: (Caller, AdmissionTicket) async throws -> Response
    ) async throws -> Response {
        try requireService()
        let presumed = gate.presumedClient(of: credentials)
        record.client = presumed
        let ticket = try await gate.open(for: presumed)
        request.whenFinished { _ in ticket.close() }
        request.whenReadingBody = { ticket.endWork() }
        defer { ticket.endWork() }
        try await ticket.beginWork()
        // The client may have left while the request waited.
        try Task.checkCancellation()

        var caller = try await remembering(credentials, authenticate)
        record.client = caller.client
        record.user = caller.account == .guest ? nil : caller.name
        try await ticket.confirm(caller.client)
        if caller.client != presumed {
            // It has waited for a slot again, as long as the client's other requests wanted.
            let wasAdministrator = caller.isAdministrator
            caller = try await authenticator.current(caller)
            if wasAdministrator { try caller.requireAdministrator() }
        }

        let isUpload = record.kind == .upload
        if isUpload { uploads.add(1, ordering: .relaxed) }
        defer { if isUpload { uploads.subtract(1, ordering: .relaxed) } }
        let response = try await AdmissionTicket.$current.withValue(ticket) {
            try await handle(caller, ticket)
        }
        try await charge(response, of: request, to: ticket)
        return response
    }

    private func remembering(_ credentials: Credentials, _ authenticate: () async throws -> Caller)
        async throws -> Caller
    {
        guard !credentials.isEmpty else {
            return try await authenticate()
        }
        do {
            let caller = try await authenticate()
            gate.remember(credentials, as: caller.client)
            return caller
        } catch {
            // Revoked credentials must not use up the resource allowance of their former owner.
            if let kind = ServiceError(error)?.kind, kind == .unauthenticated || kind == .notFound {
                gate.remember(credentials, as: nil)
            }
            throw error
        }
    }

    /// Counts a response against the client's memory budget until the client has read it. The
    /// request keeps its concurrency slot while it waits for memory, so the client can't pile up
    /// more. The response to a write is always sent.
    private func charge(_ response: Response, of request: Request, to ticket: AdmissionTicket)
        async throws
    {
        guard case .bytes(let bytes) = response.body, bytes.count > Self.freeResponseByteCount
        else { return }
        let responses = authenticator.admission.responses
        do {
            let lease = try await responses.acquire(
                min(bytes.count, responses.limits.perClient), for: ticket.client)
            request.whenFinished { _ in lease.release() }
        } catch {
            if request.isRead { throw error }
        }
    }

    /// Delays the error response to a client that causes many of them. Some 4xx errors don't count,
    /// because clients routinely provoke them to learn what exists or has changed.
    package func delayIfRefused(
        _ request: Request, from origin: RequestOrigin, status: Int, _ record: RequestRecord
    ) async {
        let isRefusal =
            switch status {
            case 409, 412, 416: false
            case 404: record.user == nil || !request.isRead
            case 405: record.user == nil || request.method != "MKCOL"
            default: (400..<500).contains(status)
            }
        guard isRefusal else { return }
        await gate.delayRefusal(to: record.client ?? .address(network(of: origin.address)))
    }
}

extension Request {
    /// Whether the method never changes anything.
    fileprivate var isRead: Bool {
        switch method {
        case "GET", "HEAD", "PROPFIND", "REPORT", "SEARCH": true
        default: false
        }
    }
}
