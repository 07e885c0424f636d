package import Coding
internal import Files
package import HTTP
package import Identity
package import World

/// A request's body, as the source of an upload.
package struct BodySource: ByteSource {
    private let request: Request

    package init(request: Request) { self.request = request }

    nonisolated(nonsending) package func read(into buffer: AlignedBuffer) async throws {
        try await request.read(into: buffer)
    }
}

extension Request {
    /// Bodies up to this size don't count against the client's memory budget, so they never wait
    /// for its transfers. The limit on open requests bounds their sum.
    private static let freeByteCount = 16 << 10

    /// Reads a whole body that will be parsed. `parsedByteCount` returns the most memory that the
    /// parsed form of so many bytes takes. Release the lease when that form is no longer needed.
    ///
    /// The request gives up its concurrency slot while it waits for the client. The caller's access
    /// may end meanwhile, so it is checked again, and returned with its current rights.
    package func readBody(
        byteCountMax: Int, from caller: Caller, _ ticket: AdmissionTicket,
        _ authenticator: Authenticator, parsedByteCount: (Int) -> Int
    ) async throws -> (bytes: [UInt8], lease: FairShare.Lease?, caller: Caller) {
        guard hasBody else { return ([], nil, caller) }
        ticket.endWork()
        // Reserve memory for the rest of the body in one step. Requests that each held a part could
        // deadlock.
        let expected = byteCountDeclared ?? byteCountMax
        var lease: FairShare.Lease?
        do {
            let body = try await readAll(
                byteCountMax: byteCountMax, pausingAfter: Self.freeByteCount
            ) {
                lease = try await authenticator.admission.memory.acquire(
                    2 * expected + parsedByteCount(expected), for: ticket.client)
            }
            try await ticket.beginWork()
            return (body, lease, try await authenticator.current(caller))
        } catch {
            lease?.release()
            throw error
        }
    }

    /// Nil unless the body has exactly one encoding, which the server supports.
    package var contentEncoding: ContentEncoding? {
        list("Content-Encoding").flatMap { ContentEncoding(rawValue: $0.lowercased()) }
    }

    package var acceptedEncoding: ContentEncoding? {
        list("Accept-Encoding").flatMap(ContentEncoding.init(accepted:))
    }

    /// Rejects an encoded or partial body, which would be mistaken for the content.
    package func requirePlainBody(orCompressed mayBeCompressed: Bool = false) throws {
        let codings = list("Content-Encoding")?.split { $0 == "," || $0 == " " } ?? []
        if let coding = codings.first(where: { $0.lowercased() != "identity" }),
            !mayBeCompressed || contentEncoding == nil
        {
            var error = HTTPError(
                status: 415, code: "unsupported_encoding",
                message: "the body is encoded as \(coding); send it without `Content-Encoding`")
            error.headers = [
                HeaderField("Accept-Encoding", mayBeCompressed ? "zstd, gzip" : "identity")
            ]
            throw error
        }
        guard header("Content-Range") != nil else { return }
        throw HTTPError(
            status: 400, code: "bad_range",
            message: "a request can't have a `Content-Range`; send the whole file, or its chunks")
    }
}
