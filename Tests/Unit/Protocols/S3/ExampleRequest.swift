import Files
import HTTP
import S3
import World

/// A request that is signed with the credentials of Amazon's published test vectors.
struct ExampleRequest {
    static let time = WallTime(text: "2013-05-24T00:00:00Z")!
    static let credential = "AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request"

    var method = "GET"
    var path = "/test.txt"
    var query: [RequestHead.Parameter] = []
    var headers = ["host": "examplebucket.s3.amazonaws.com"]
    var secret = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"
    /// The age of the request when it arrives.
    var seconds: Int64 = 0

    func head() throws -> RequestHead {
        try RequestHead(
            method: method, path: path[...], prefix: "", query: query,
            headers: headers.map { HeaderField($0, $1) })
    }

    /// Adds the fields, and declares that `signature` covers all.
    mutating func sign(_ fields: [String: String], as signature: String) {
        headers.merge(fields) { $1 }
        headers["x-amz-date"] = "20130524T000000Z"
        let names = headers.keys.sorted().joined(separator: ";")
        headers["Authorization"] =
            "AWS4-HMAC-SHA256 Credential=\(Self.credential), SignedHeaders=\(names), "
            + "Signature=\(signature)"
    }

    func verify() async throws -> Payload {
        let now = Self.time.nanosecondsSince1970 + seconds * 1_000_000_000
        return try await Signature(of: head(), at: WallTime(nanosecondsSince1970: now))
            .verify(head(), keys: SigningKeyCache()) { secret }
    }

    /// The code with which the changed request is refused, or nil.
    func refusal(_ change: (inout ExampleRequest) -> Void = { _ in }) async -> S3Error.Code? {
        var request = self
        change(&request)
        return await code { _ = try await request.verify() }
    }
}

func code(of body: () async throws -> Void) async -> S3Error.Code? {
    do { try await body() } catch { return S3Error(error)?.code ?? .internalError }
    return nil
}

extension S3Body {
    /// Reads exactly the declared number of bytes, in small steps, and never asks for more.
    func content() async throws -> [UInt8] {
        var content: [UInt8] = []
        repeat {
            let buffer = AlignedBuffer(capacity: 4_096)
            let padding = max(0, 4_096 - max(1, (byteCount ?? .max) - content.count))
            buffer.appendZeros(byteCount: padding)
            try await read(into: buffer)
            content += buffer.withBytes {
                unsafe $0.withUnsafeBytes { unsafe Array($0[padding...]) }
            }
            if buffer.byteCountFree > 0 { break }
        } while content.count != byteCount
        return content
    }
}
