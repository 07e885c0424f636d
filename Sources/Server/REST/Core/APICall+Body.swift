internal import HTTP
internal import Identity
internal import JSON
internal import World

// Reads JSON bodies within the client's share of memory.
extension APICall {
    private static let bodyByteCountMax = 1 << 20
    /// The size limit for the body of an unauthenticated request. It counts against no account's
    /// memory budget, so it must be small. Logins are far smaller.
    private static let anonymousBodyByteCountMax = 4 << 10
    /// Bodies up to this size don't count against the client's memory budget, so they never wait
    /// for its transfers. The limit on open requests bounds their sum.
    private static let freeByteCount = 16 << 10
    /// The limit on JSON values in a body. A parsed value takes up to `bytesPerValue` of memory,
    /// though its text may have only two bytes.
    private static let valueCountMax = 1 << 16
    private static let bytesPerValue = 96

    /// Reads the whole body. The request gives up its concurrency slot while it waits for the
    /// client.
    func readBody(isAnonymous: Bool, charging memory: FairShare) async throws -> [UInt8] {
        guard request.hasBody else { return [] }
        let limit = isAnonymous ? Self.anonymousBodyByteCountMax : Self.bodyByteCountMax
        ticket.endWork()
        // Reserve memory for the rest of the body in one step. Requests that each held a part could
        // deadlock.
        let expected = request.byteCountDeclared ?? limit
        let body = try await request.readAll(byteCountMax: limit, pausingAfter: Self.freeByteCount)
        {
            let parsed = Self.parsedByteCount(ofJSON: expected)
            bodyMemory = try await memory.acquire(2 * expected + parsed, for: ticket.client)
        }
        try await ticket.beginWork()
        return body
    }

    /// The most memory that the parsed form of this many bytes of JSON takes.
    static func parsedByteCount(ofJSON byteCount: Int) -> Int {
        min(byteCount / 2, valueCountMax) * bytesPerValue
    }

    /// Parses JSON from a request. No bytes count as an empty object.
    static func json(_ bytes: [UInt8]) throws -> JSONValue {
        guard !bytes.isEmpty else { return object([]) }
        let limits = JSONLimits(
            byteCountMax: bodyByteCountMax, depthMax: 16, valueCountMax: valueCountMax)
        do {
            return try JSONValue(parsing: bytes, limits: limits)
        } catch { throw HTTPError(status: 400, code: "bad_json", message: "\(error)") }
    }
}
