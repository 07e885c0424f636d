internal import Files
internal import World

/// Decodes a body in the `aws-chunked` encoding, and verifies its signatures:
///
///     5;chunk-signature=f670…\r\nhello\r\n
///     0;chunk-signature=81f0…\r\n
///     x-amz-checksum-crc32:NhCmhg==\r\n
///     x-amz-trailer-signature:63bd…\r\n\r\n
///
/// A chunk may have any size, so its bytes are passed on before its signature is verified. But the
/// read that returns the content's last byte succeeds only if the whole body is right.
final class ChunkDecoder {
    private static let inputByteCount = 64 << 10
    private static let lineByteCountMax = 256
    private static let trailerByteCountMax = 1 << 10
    private static let signatureParameter = Array(";chunk-signature=".utf8)

    /// The fields of the trailer, without its signature. Nil until the body has ended.
    private(set) var trailer: [(name: String, value: String)]?
    private let source: any ByteSource
    private let signatures: ChunkSignatures?
    private let hasTrailer: Bool
    private let input: AlignedBuffer
    private var position = 0
    private var byteCountLeft: Int
    private var chunkByteCountLeft = 0
    private var signature: String?

    /// `byteCount` is the size of the decoded content.
    init(_ source: any ByteSource, byteCount: Int, _ signatures: ChunkSignatures?, hasTrailer: Bool)
    {
        self.source = source
        self.signatures = signatures
        self.hasTrailer = hasTrailer
        byteCountLeft = byteCount
        let pageCount = min(byteCount, Self.inputByteCount) / AlignedBuffer.alignment + 1
        input = AlignedBuffer(capacity: pageCount * AlignedBuffer.alignment)
    }

    /// Fills the buffer, unless the content ends first.
    func read(into buffer: AlignedBuffer) async throws {
        while trailer == nil, buffer.byteCountFree > 0 || byteCountLeft == 0 {
            guard chunkByteCountLeft > 0 else {
                try await beginChunk()
                continue
            }
            guard try await hasInput() else { throw Self.truncated }
            copyInput(to: buffer)
            guard chunkByteCountLeft == 0 else { continue }
            guard try await line().isEmpty else { throw Self.malformed("a chunk is too long") }
            try signatures?.verifyChunk(signature)
        }
    }

    private func copyInput(to buffer: AlignedBuffer) {
        let count = min(chunkByteCountLeft, input.byteCount - position, buffer.byteCountFree)
        input.withBytes { all in
            let bytes = all.extracting(position..<position + count)
            signatures?.add(bytes)
            _ = buffer.append(bytes)
        }
        position += count
        chunkByteCountLeft -= count
        byteCountLeft -= count
    }

    private func beginChunk() async throws {
        let line = try await line()
        let digits = line.prefix { hexValue($0) != nil }
        let rest = line.dropFirst(digits.count)
        guard let byteCount = Int(String(decoding: digits, as: UTF8.self), radix: 16),
            rest.isEmpty || rest.starts(with: Self.signatureParameter)
        else { throw Self.malformed("a chunk doesn't begin with its size") }
        guard byteCount <= byteCountLeft, byteCount > 0 || byteCountLeft == 0 else {
            throw S3Error(
                .incompleteBody, "the chunks don't add up to x-amz-decoded-content-length")
        }
        chunkByteCountLeft = byteCount
        signature = String(decoding: rest.dropFirst(Self.signatureParameter.count), as: UTF8.self)
        guard byteCount == 0 else { return }
        try signatures?.verifyChunk(signature)
        trailer = try await readTrailer()
    }

    /// Clients differ in their line ends and empty lines here, so this reads to the end of the body.
    private func readTrailer() async throws -> [(name: String, value: String)] {
        var bytes: [UInt8] = []
        while try await hasInput() {
            guard bytes.count + input.byteCount - position <= Self.trailerByteCountMax else {
                throw Self.malformed("the trailer is too long")
            }
            while position < input.byteCount { bytes.append(nextByte()) }
        }
        var fields: [(name: String, value: String)] = []
        var signature: String?
        for line in bytes.split(whereSeparator: { $0 == 0x0D || $0 == 0x0A }) {
            guard hasTrailer, let colon = line.firstIndex(of: UInt8(ascii: ":")) else {
                throw Self.malformed("there are bytes after the last chunk")
            }
            let name = String(decoding: line[..<colon], as: UTF8.self).lowercased()
            let value = trimmed(String(decoding: line[(colon + 1)...], as: UTF8.self))
            if name == "x-amz-trailer-signature" {
                signature = value
            } else {
                fields.append((name, value))
            }
        }
        if hasTrailer {
            try signatures?.verifyTrailer(fields.map { "\($0):\($1)\n" }.joined(), signature)
        }
        return fields
    }

    // MARK: Input

    /// Reads more of the body if all input is used. Returns false at the end of the body.
    private func hasInput() async throws -> Bool {
        if position < input.byteCount { return true }
        input.removeAll()
        position = 0
        try await source.read(into: input)
        return input.byteCount > 0
    }

    private func nextByte() -> UInt8 {
        defer { position += 1 }
        return input.withBytes { unsafe $0.unsafeLoad(fromByteOffset: position, as: UInt8.self) }
    }

    /// Returns the next line, without its end.
    private func line() async throws -> [UInt8] {
        var line: [UInt8] = []
        while line.last != 0x0A {
            if position == input.byteCount, try await !hasInput() { throw Self.truncated }
            guard line.count < Self.lineByteCountMax else {
                throw Self.malformed("a line between chunks is too long")
            }
            line.append(nextByte())
        }
        line.removeLast()
        guard line.popLast() == 0x0D else { throw Self.malformed("a line doesn't end in CR LF") }
        return line
    }

    private static let truncated = S3Error(
        .incompleteBody, "the body ends before its last chunk; send it again")

    private static func malformed(_ reason: String) -> S3Error {
        S3Error(.invalidRequest, "the body is not valid aws-chunked: \(reason)")
    }
}
