internal import Crypto

/// Encrypts or decrypts one version of one file: a header with the file's key, and then chunks of
/// 32 KiB that are sealed one by one with AES-GCM.
///
/// 1. A chunk is bound to its header and its position, but the format has no mark for the last
///    one. So a file that is cut between two chunks looks whole.
/// 2. An upload reads a file twice, and needs the same ciphertext each time. So a nonce is the HMAC
///    of its chunk under a random key. A chunk that has changed meanwhile gets another nonce.
package struct FileCipher: Sendable {
    package static let headerByteCount = 68
    package static let chunkByteCount = 32 << 10
    private static let overhead = Nonce.byteCount + Tag.byteCount
    package static let sealedChunkByteCount = chunkByteCount + overhead

    package let header: [UInt8]
    private let contentKey: SecretBytes
    private let nonceKey: SecretBytes

    /// Makes the cipher for new content.
    package init(key: VaultKey) throws {
        contentKey = try .random(byteCount: 32)
        nonceKey = try .random(byteCount: 32)
        var cipher = try AESGCM(key: key.encryption)
        header = cipher.sealed(
            [UInt8](repeating: 0xff, count: 8) + contentKey.array,
            nonce: try Random.bytes(count: Nonce.byteCount), associatedData: [])
    }

    /// Makes the cipher for a stored file, from its first `headerByteCount` bytes.
    package init(header: [UInt8], key: VaultKey) throws {
        var cipher = try AESGCM(key: key.encryption)
        guard header.count == Self.headerByteCount,
            let payload = cipher.opened(header[...], associatedData: [])
        else { throw VaultError.damaged("the file's header doesn't decrypt") }
        self.header = header
        contentKey = SecretBytes(Array(payload[8...]))
        nonceKey = try .random(byteCount: 32)
    }

    // MARK: Sizes

    package static func ciphertextByteCount(ofPlaintext byteCount: Int) -> Int {
        headerByteCount + byteCount + (byteCount + chunkByteCount - 1) / chunkByteCount * overhead
    }

    /// Some programs end a file with an empty chunk, which is accepted.
    package static func plaintextByteCount(ofCiphertext byteCount: Int) throws -> Int {
        let (count, rest) = (max(byteCount, 0) - headerByteCount).quotientAndRemainder(
            dividingBy: sealedChunkByteCount)
        guard rest == 0 || rest >= overhead else {
            throw VaultError.damaged("the file is truncated")
        }
        return count * chunkByteCount + max(0, rest - overhead)
    }

    /// Where a chunk begins in the stored file.
    package static func offset(ofChunk index: Int) -> Int {
        headerByteCount + index * sealedChunkByteCount
    }

    // MARK: Chunks

    /// Encrypts consecutive chunks. Only a file's last chunk may be short.
    package func encrypt(_ plaintext: [UInt8], firstChunk: Int = 0) throws -> [UInt8] {
        var cipher = try AESGCM(key: contentKey)
        var output: [UInt8] = []
        output.reserveCapacity(Self.ciphertextByteCount(ofPlaintext: plaintext.count))
        for start in stride(from: 0, to: plaintext.count, by: Self.chunkByteCount) {
            let chunk = Array(plaintext[start...].prefix(Self.chunkByteCount))
            let position = associatedData(ofChunk: firstChunk + start / Self.chunkByteCount)
            let nonce = nonceKey.code(of: position + chunk).array.prefix(Nonce.byteCount)
            output += cipher.sealed(chunk, nonce: Array(nonce), associatedData: position)
        }
        return output
    }

    /// Decrypts consecutive chunks. Only a file's last chunk may be short.
    package func decrypt(_ ciphertext: ArraySlice<UInt8>, firstChunk: Int = 0) throws -> [UInt8] {
        var cipher = try AESGCM(key: contentKey)
        var output: [UInt8] = []
        output.reserveCapacity(ciphertext.count)
        var (rest, index) = (ciphertext, firstChunk)
        while !rest.isEmpty {
            let sealed = rest.prefix(Self.sealedChunkByteCount)
            guard let chunk = cipher.opened(sealed, associatedData: associatedData(ofChunk: index))
            else {
                throw VaultError.damaged(
                    "the file doesn't decrypt at byte \(index * Self.chunkByteCount)")
            }
            output += chunk
            (rest, index) = (rest[sealed.endIndex...], index + 1)
        }
        return output
    }

    /// Returns a range of the stored file. `read` returns ranges of the plaintext, which has
    /// `byteCount` bytes.
    package func ciphertext(
        in range: Range<Int>, ofPlaintext byteCount: Int, read: (Range<Int>) throws -> [UInt8]
    ) throws -> [UInt8] {
        let size = Self.sealedChunkByteCount
        let first = max(0, range.lowerBound - Self.headerByteCount) / size
        let end = (max(0, range.upperBound - Self.headerByteCount) + size - 1) / size
        let plain = (first * Self.chunkByteCount..<end * Self.chunkByteCount)
        let chunks = try encrypt(read(plain.clamped(to: 0..<byteCount)), firstChunk: first)
        let (bytes, start) =
            first == 0 ? (header + chunks, 0) : (chunks, Self.offset(ofChunk: first))
        return Array(bytes[range.lowerBound - start..<range.upperBound - start])
    }

    private func associatedData(ofChunk index: Int) -> [UInt8] {
        (0..<8).map { UInt8(truncatingIfNeeded: index >> (56 - 8 * $0)) }
            + header[..<Nonce.byteCount]
    }
}

extension AESGCM {
    /// Returns the nonce, the ciphertext and the tag.
    fileprivate mutating func sealed(
        _ plaintext: [UInt8], nonce: [UInt8], associatedData: [UInt8]
    ) -> [UInt8] {
        var bytes = plaintext
        var span = bytes.mutableSpan
        var raw = unsafe span.mutableBytes
        let tag = seal(
            &raw, nonce: Nonce(bytes: .init { nonce[$0] }),
            header: RawSpan(_elements: associatedData.span))
        return nonce + bytes + (0..<Tag.byteCount).map { tag.bytes[$0] }
    }

    fileprivate mutating func opened(_ sealed: ArraySlice<UInt8>, associatedData: [UInt8])
        -> [UInt8]?
    {
        guard sealed.count >= Nonce.byteCount + Tag.byteCount else { return nil }
        let end = sealed.endIndex - Tag.byteCount
        let nonce = Nonce(bytes: .init { sealed[sealed.startIndex + $0] })
        let tag = Tag(bytes: .init { sealed[end + $0] })
        var bytes = Array(sealed[sealed.startIndex + Nonce.byteCount..<end])
        do {
            var span = bytes.mutableSpan
            var raw = unsafe span.mutableBytes
            try open(&raw, tag: tag, nonce: nonce, header: RawSpan(_elements: associatedData.span))
        } catch { return nil }
        return bytes
    }
}
