package import Crypto

/// The form of a request's body, as `x-amz-content-sha256` names it.
package enum Payload {
    case unsigned
    /// A plain body with this SHA-256.
    case hashed(Digest)
    /// A body in the `aws-chunked` encoding.
    case chunked(ChunkSignatures?, hasTrailer: Bool)

    static let unsignedName = "UNSIGNED-PAYLOAD"

    init(_ name: String, signatures: () -> ChunkSignatures) throws {
        if let hash = Digest(hex: name) {
            self = .hashed(hash)
            return
        }
        switch name {
        case Self.unsignedName: self = .unsigned
        case "STREAMING-UNSIGNED-PAYLOAD-TRAILER": self = .chunked(nil, hasTrailer: true)
        case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD": self = .chunked(signatures(), hasTrailer: false)
        case "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER":
            self = .chunked(signatures(), hasTrailer: true)
        default:
            throw S3Error(
                .invalidArgument,
                "x-amz-content-sha256 must be a SHA-256, UNSIGNED-PAYLOAD or a form of STREAMING")
        }
    }
}

extension RequestHead {
    static let chunkedCoding = "aws-chunked"

    var contentCodings: [String] {
        header("content-encoding")?.fields(separatedBy: ",").map(trimmed) ?? []
    }
}
