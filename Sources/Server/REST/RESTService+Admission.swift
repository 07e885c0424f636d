internal import APIModel
internal import Files
package import HTTP
internal import Identity
internal import Synchronization

// Passes each request through admission control and to its handler.
extension RESTService {
    /// Responses below this size don't count against the client's memory budget. The limit on open
    /// requests bounds their sum.
    private static let freeResponseByteCount = 16 << 10

    final class UploadCounter: Sendable { let count = Atomic(0) }

    /// The number of requests that are uploading files or chunks.
    package var uploadCount: Int { uploads.count.load(ordering: .relaxed) }

    package func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response {
        do {
            return try await dispatch(request, origin, &record)
        } catch {
            let error = HTTPError.translating(error)
            if let refusal = error as? HTTPError, Self.isRefusal(refusal, of: request, record) {
                await gate.delayRefusal(to: record.client ?? .address(network(of: origin.address)))
            }
            throw error
        }
    }

    /// Whether an error counts as a refused request. Some 4xx errors don't, because clients
    /// routinely provoke them to learn what exists or has changed.
    private static func isRefusal(_ error: HTTPError, of request: Request, _ record: RequestRecord)
        -> Bool
    {
        switch error.status {
        case 409, 412, 416: false
        case 404: record.user == nil || !["GET", "HEAD"].contains(request.method)
        default: (400..<500).contains(error.status)
        }
    }

    private func dispatch(
        _ request: Request, _ origin: RequestOrigin, _ record: inout RequestRecord
    ) async throws -> Response {
        if let response = request.preflightResponse { return response }
        let (route, parameters) = try Self.router.route(for: request)
        record.operation = route.name
        record.kind = route.definition.rawBodies.isEmpty ? .interactive : .upload
        record.item = (parameters["file_id"] ?? parameters["folder_id"]).flatMap { ItemID($0) }
        if let refusal = Self.refusal(ofBodyOf: request) { return refusal }
        try requireService()
        let credentials =
            try await signedCredentials(of: request, from: origin)
            ?? (route.requirement == nil
                ? Credentials(from: origin.address) : Credentials(of: request, from: origin))
        let presumed = gate.presumedClient(of: credentials)
        record.client = presumed
        let ticket = try await gate.open(for: presumed)
        request.whenFinished { _ in ticket.close() }
        request.whenReadingBody = { ticket.endWork() }
        defer { ticket.endWork() }
        try await ticket.beginWork()
        // The client may have left while the request waited.
        try Task.checkCancellation()

        var caller = try await authenticate(
            credentials, needing: route.requirement,
            firstRead: firstRead(of: request, parameters, record))
        record.client = caller.client
        record.user = caller.account == .guest ? nil : caller.name
        try await ticket.confirm(caller.client)
        caller.device = request.header("Cairn-Device").flatMap { UInt64($0, radix: 16) }

        let call = APICall(request, origin, caller, parameters, ticket)
        let isUpload = record.kind == .upload
        if isUpload { uploads.count.add(1, ordering: .relaxed) }
        defer {
            if isUpload { uploads.count.subtract(1, ordering: .relaxed) }
            call.bodyMemory?.release()
            if call.hasWaited { record.kind = .wait }
        }
        let response = Self.compressed(
            try await AdmissionTicket.$current.withValue(ticket) {
                try await route.run(self, call)
            },
            for: request)
        try await charge(response, to: call, mayRefuse: route.definition.method == .get)
        return response
    }

    /// A request that reads an item begins with a query of its drive, and so does a large upload.
    private func firstRead(
        of request: Request, _ parameters: [String: String], _ record: RequestRecord
    ) -> FirstRead? {
        let isLarge =
            record.kind == .upload
            && request.byteCountDeclared ?? 0 > files.settings.smallByteCountMax
        guard request.method == "GET" || request.method == "HEAD" || isLarge else { return nil }
        if let item = record.item { return .drive(item.drive) }
        return parameters["file_id"] ?? parameters["folder_id"] == "root" ? .ownDrive : nil
    }

    private func authenticate(
        _ credentials: Credentials, needing requirement: AuthRequirement?, firstRead: FirstRead?
    ) async throws -> Caller {
        guard let requirement else {
            return try await authenticator.admitGuest(from: credentials.address)
        }
        do {
            let caller = try await authenticator.admit(
                credentials, needing: requirement, firstRead: firstRead)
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
    private func charge(_ response: Response, to call: APICall, mayRefuse: Bool) async throws {
        guard case .bytes(let bytes) = response.body, bytes.count > Self.freeResponseByteCount
        else { return }
        let responses = authenticator.admission.responses
        do {
            let lease = try await responses.acquire(
                min(bytes.count, responses.limits.perClient), for: call.ticket.client)
            call.request.whenFinished { _ in lease.release() }
        } catch {
            if mayRefuse { throw error }
        }
    }
}
