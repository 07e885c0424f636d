internal import Frontend
internal import HTTP
internal import Identity
internal import JSON

// Reads JSON bodies within the client's share of memory.
extension APICall {
    private static let bodyByteCountMax = 1 << 20
    /// The size limit for the body of an unauthenticated request. It counts against no account's
    /// memory budget, so it must be small. Logins are far smaller.
    private static let anonymousBodyByteCountMax = 4 << 10
    /// The limit on JSON values in a body. A parsed value takes up to `bytesPerValue` of memory,
    /// though its text may have only two bytes.
    private static let valueCountMax = 1 << 16
    private static let bytesPerValue = 96

    func readBody(isAnonymous: Bool, _ authenticator: Authenticator) async throws -> [UInt8] {
        let body = try await request.readBody(
            byteCountMax: isAnonymous ? Self.anonymousBodyByteCountMax : Self.bodyByteCountMax,
            from: caller, ticket, authenticator, parsedByteCount: Self.parsedByteCount(ofJSON:))
        (bodyMemory, caller) = (body.lease, body.caller)
        return body.bytes
    }

    /// The most memory that the parsed form of this many bytes of JSON takes.
    static func parsedByteCount(ofJSON byteCount: Int) -> Int {
        min(byteCount / 2, valueCountMax) * bytesPerValue
    }

    /// Parses JSON from a request. No bytes count as an empty object.
    static func json(_ bytes: [UInt8]) throws -> JSONValue {
        guard !bytes.isEmpty else { return object([]) }
        let limits = JSONLimits(
            byteCountMax: bodyByteCountMax, depthMax: 16, valueCountMax: valueCountMax,
            limitsMarks: true)
        do {
            return try JSONValue(parsing: bytes, limits: limits)
        } catch { throw HTTPError(status: 400, code: "bad_json", message: "\(error)") }
    }
}
