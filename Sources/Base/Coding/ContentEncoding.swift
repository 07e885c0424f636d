/// The compression of an HTTP body, in the order of preference.
package enum ContentEncoding: String, CaseIterable, Sendable {
    case zstd
    case gzip

    private static let sampleByteCount = 64 << 10

    /// The preferred encoding among those that an `Accept-Encoding` header names.
    package init?(accepted header: String) {
        let names = header.lowercased().filter { !$0.isWhitespace }.split(separator: ",")
            .map { $0.split(separator: ";") }
            .filter { !$0.contains { $0.hasPrefix("q=") && Double($0.dropFirst(2)) == 0 } }
            .compactMap(\.first)
        guard let found = Self.allCases.first(where: { names.contains($0.rawValue[...]) }) else {
            return nil
        }
        self = found
    }

    /// Whether a sample from the middle of the content compresses well.
    package static func isWorthCompressing(_ content: RawSpan) -> Bool {
        let count = min(content.byteCount, sampleByteCount)
        let start = (content.byteCount - count) / 2
        return zstd.compress(content.extracting(start..<start + count)) != nil
    }

    /// Returns nil unless compression saves an eighth. Long content is first judged by a sample.
    package func compress(_ content: RawSpan) -> [UInt8]? {
        if content.byteCount > 4 * Self.sampleByteCount, !Self.isWorthCompressing(content) {
            return nil
        }
        let body: [UInt8]
        switch self {
        case .zstd:
            guard var compressor = try? Compressor(level: 1) else { return nil }
            body = compressor.compress(content)
        case .gzip: body = Gzip.compressed(unsafe content.withUnsafeBytes { unsafe Array($0) })
        }
        return body.count <= content.byteCount * 7 / 8 ? body : nil
    }

    /// Compresses each part into a zstd frame of its own, so that the size of one part reveals
    /// nothing about the content of another. Returns nil unless that saves an eighth.
    package static func zstdFrames(of parts: [(head: [UInt8], content: [UInt8])]) -> [UInt8]? {
        let step = parts.count / 8 + 1
        let isPromising = stride(from: 0, to: parts.count, by: step).contains { index in
            let content = parts[index].content
            return unsafe isWorthCompressing(content.span.bytes)
        }
        guard isPromising, var compressor = try? Compressor(level: 1) else { return nil }
        var (body, byteCount) = ([] as [UInt8], 0)
        for (head, content) in parts {
            let part = head + content
            body += unsafe compressor.compress(part.span.bytes)
            byteCount += part.count
        }
        return body.count <= byteCount * 7 / 8 ? body : nil
    }

    /// The content's size, if the start of a body states it. The statement may be false.
    package func statedByteCount(in start: RawSpan) -> Int? {
        self == .zstd ? Decompressor.statedByteCount(in: start) : nil
    }

    /// Returns the content's size, or nil if the untrusted body is corrupt or exceeds `output`.
    package func decompress(_ body: RawSpan, into output: inout MutableRawSpan) -> Int? {
        guard self == .zstd else { return Gzip.decompress(body, into: &output) }
        var decompressor = Decompressor()
        return try? decompressor.decompress(body, into: &output)
    }
}
