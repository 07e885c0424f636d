internal import Frontend
internal import HTTP
internal import Identity
internal import XML

// Reads XML and writes listings, both within the client's share of memory.
extension DAVService {
    private static let xmlLimits = XMLLimits(byteCountMax: 128 << 10, nodeCountMax: 2_048)
    private static let bytesPerNode = 300
    /// A listing up to this size is sent in one piece. A longer one is streamed in such parts.
    private static let partByteCount = 512 << 10
    /// A streamed listing holds a part, its copy for the connection, and a page of entries.
    private static let streamByteCount = 4 * partByteCount

    /// Returns nil if the request has no body.
    func readXML(_ call: DAVCall) async throws -> XMLElement? {
        let limits = Self.xmlLimits
        let (bytes, lease, caller) = try await call.request.readBody(
            byteCountMax: limits.byteCountMax, from: call.caller, call.ticket, authenticator
        ) { $0 + limits.nodeCountMax * Self.bytesPerNode }
        (call.bodyMemory, call.caller) = (lease, caller)
        return bytes.isEmpty ? nil : try XMLElement(parsing: bytes, limits: limits)
    }

    /// Answers with the elements of all pages that `next` returns.
    ///
    /// A client takes an entry that is missing from a listing as deleted. So an error after the
    /// first part closes the connection, and neither the XML nor the HTTP body gets its end.
    func multistatus<Element>(
        _ call: DAVCall, next: @escaping () async throws -> [Element]?,
        write: @escaping (Element, Multistatus) throws -> Void
    ) async throws -> Response {
        let body = Multistatus()
        var page: ArraySlice<Element> = []
        /// Returns whether the listing is complete.
        func writePart() async throws -> Bool {
            while body.xml.byteCount < Self.partByteCount {
                if let element = page.popFirst() {
                    try write(element, body)
                } else if let elements = try await next() {
                    page = elements[...]
                } else {
                    return true
                }
            }
            return false
        }
        if try await writePart() { return body.response() }
        let ticket = call.ticket
        let lease = try await authenticator.admission.responses.acquire(
            Self.streamByteCount, for: ticket.client)
        call.request.whenFinished { _ in lease.release() }
        return .stream(status: 207, headers: Response.xmlHeaders) { [authenticator] writer in
            var isComplete = false
            while !isComplete {
                try await writer.write(body.xml.takeBytes())
                // Each part waits for the client's turn, like a request of its own.
                try await ticket.beginWork()
                defer { ticket.endWork() }
                // `next` reads with the groups that the caller had at the start.
                let earlier = call.caller
                call.caller = try await authenticator.rechecked(earlier)
                guard call.caller.hasGroups(of: earlier) else {
                    throw DAVError(403, "forbidden", "your groups have changed; try again")
                }
                isComplete = try await writePart()
            }
            try await writer.write(body.finish())
        }
    }
}
