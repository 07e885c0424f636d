internal import Crypto

/// Verifies the signatures of a body's chunks. Each covers the one before it, and the first covers
/// the request's. So no chunk can be changed, moved or left out.
package final class ChunkSignatures {
    private var hmac: HMAC
    private var chunk = SHA256()
    private let context: String
    private var previous: Digest

    init(key: SecretBytes, timestamp: String, scope: String, seed: Digest) {
        hmac = HMAC(key: key)
        context = "\n\(timestamp)\n\(scope)\n"
        previous = seed
    }

    /// Adds bytes to the current chunk.
    func add(_ bytes: RawSpan) { chunk.update(bytes) }

    /// Ends the current chunk.
    func verifyChunk(_ signature: String?) throws {
        try verify(signature, kind: "-PAYLOAD", of: emptyHash + "\n" + chunk.finish().hex)
    }

    /// `trailer` has a line `name:value` for each field.
    func verifyTrailer(_ trailer: String, _ signature: String?) throws {
        try verify(signature, kind: "-TRAILER", of: SHA256.digest(ofText: trailer).hex)
    }

    private func verify(_ signature: String?, kind: String, of hashes: String) throws {
        let expected = hmac.code(
            ofText: SignatureV4.algorithm + kind + context + previous.hex + "\n" + hashes)
        guard let given = signature.flatMap({ Digest(hex: $0) }),
            given.isEqual(inConstantTimeTo: expected)
        else {
            throw S3Error(
                .signatureDoesNotMatch, "the signature of a chunk doesn't match; send it again")
        }
        previous = expected
    }
}
