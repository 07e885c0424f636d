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

    /// Returns nil unless compression saves an eighth. Long content is first judged by a sample.
    package func compress(_ content: RawSpan) -> [UInt8]? {
        let middle = content.byteCount / 2
        if middle > 2 * Self.sampleByteCount,
            compress(content.extracting(middle..<middle + Self.sampleByteCount)) == nil
        {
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

    /// Returns the content's size, or nil if the untrusted body is corrupt or exceeds `output`.
    package func decompress(_ body: RawSpan, into output: inout MutableRawSpan) -> Int? {
        guard self == .zstd else { return Gzip.decompress(body, into: &output) }
        var decompressor = Decompressor()
        return try? decompressor.decompress(body, into: &output)
    }
}
