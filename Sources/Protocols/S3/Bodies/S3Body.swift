internal import Coding
package import Crypto
package import Files
package import HTTP
package import World

/// The content of a request's body, in whichever form it is sent.
///
/// The read that reaches the content's end throws if a chunk's signature or an `x-amz-checksum-`
/// field is wrong. So the reader never sees a complete body that wasn't verified. But the reader
/// must verify `sha256` and `md5` itself, because uploads compute both anyway, on another thread.
package final class S3Body: ByteSource {
    /// The size of the content, if the request declares it.
    package let byteCount: Int?
    package let sha256: Digest?
    package let md5: MD5.Digest?
    /// The verified checksum, which the response repeats. Empty until the content has ended.
    package private(set) var checksumHeaders: [HeaderField] = []

    private let source: any ByteSource
    private let decoder: ChunkDecoder?
    private let checksum: BodyChecksum?
    private var byteCountRead = 0
    /// The result of the read that reached the end, or that failed.
    private var outcome: Result<Void, any Error>?

    /// With `ignoringChecksum`, an `x-amz-checksum-` field is taken to describe something else.
    package init(
        _ source: any ByteSource, _ head: RequestHead, _ payload: Payload,
        ignoringChecksum: Bool = false
    ) throws {
        self.source = source
        checksum = ignoringChecksum ? nil : try BodyChecksum.declared(by: head)
        md5 = try head.header("content-md5").map { text in
            guard let digest = Base64.decode(text).flatMap({ MD5.Digest(array: $0) }) else {
                throw S3Error(.invalidDigest, "Content-MD5 must be 16 bytes in Base64")
            }
            return digest
        }
        if case .hashed(let digest) = payload { sha256 = digest } else { sha256 = nil }
        guard case .chunked(let signatures, let hasTrailer) = payload else {
            // Otherwise the framing of the chunks would be saved as content.
            guard
                !head.contentCodings.contains(where: {
                    $0.lowercased() == RequestHead.chunkedCoding
                })
            else {
                throw S3Error(.invalidRequest, "aws-chunked needs a STREAMING x-amz-content-sha256")
            }
            byteCount = head.header("content-length").flatMap { Int($0) }
            decoder = nil
            return
        }
        guard let decoded = head.header("x-amz-decoded-content-length").flatMap({ Int($0) }),
            decoded >= 0
        else { throw S3Error(.missingContentLength, "x-amz-decoded-content-length is missing") }
        byteCount = decoded
        decoder = ChunkDecoder(source, byteCount: decoded, signatures, hasTrailer: hasTrailer)
    }

    nonisolated(nonsending) package func read(into buffer: AlignedBuffer) async throws {
        if let outcome { return try outcome.get() }
        let start = buffer.byteCount
        do {
            if let decoder {
                try await decoder.read(into: buffer)
            } else {
                try await source.read(into: buffer)
            }
            buffer.withBytes { checksum?.add($0.extracting(droppingFirst: start)) }
            byteCountRead += buffer.byteCount - start
            guard buffer.byteCountFree > 0 || byteCountRead == byteCount else { return }
            try finish()
            outcome = .success(())
        } catch {
            outcome = .failure(error)
            throw error
        }
    }

    private func finish() throws {
        guard byteCount == nil || byteCount == byteCountRead else {
            throw S3Error(.incompleteBody, "the body is not as long as declared; send it again")
        }
        guard let checksum else { return }
        if checksum.declared == nil {
            checksum.declared = decoder?.trailer?.first { $0.name == checksum.name }?.value
        }
        checksumHeaders = [try checksum.verify()]
    }

    /// Reads and fully verifies content that is known to have at most this many bytes.
    package func readAll(byteCountMax: Int) async throws -> [UInt8] {
        let pageCount = byteCountMax / AlignedBuffer.alignment + 1
        let buffer = AlignedBuffer(capacity: pageCount * AlignedBuffer.alignment)
        try await read(into: buffer)
        precondition(outcome != nil, "the content is longer than its limit")
        return try buffer.withBytes { bytes in
            if let sha256, SHA256.digest(of: bytes) != sha256 {
                throw S3Error(.contentSHA256Mismatch, "the body's SHA-256 is not as declared")
            }
            if let md5, MD5.digest(of: bytes) != md5 {
                throw S3Error(.badDigest, "the body's MD5 is not as declared")
            }
            return unsafe bytes.withUnsafeBytes { unsafe Array($0) }
        }
    }
}
