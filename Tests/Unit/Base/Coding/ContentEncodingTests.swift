import Coding
import Testing

@Suite struct ContentEncodingTests {
    private func expand(_ body: [UInt8], _ encoding: ContentEncoding, limit: Int) -> [UInt8]? {
        var content = [UInt8](repeating: 0, count: limit)
        let count = unsafe content.withUnsafeMutableBytes { buffer in
            var output = unsafe MutableRawSpan(_unsafeBytes: buffer)
            return unsafe encoding.decompress(body.span.bytes, into: &output)
        }
        return count.map { Array(content.prefix($0)) }
    }

    @Test(arguments: ContentEncoding.allCases)
    func `a body expands only if it is whole and fits`(encoding: ContentEncoding) throws {
        let content = (0..<9_000).map { UInt8($0 % 7) }
        let compressed = unsafe encoding.compress(content.span.bytes)
        let body = try #require(compressed)
        #expect(expand(body, encoding, limit: 9_000) == content)
        #expect(expand(body, encoding, limit: 8_999) == nil)
        #expect(expand(body + body, encoding, limit: 20_000) == nil)
        for count in body.indices {
            #expect(expand(Array(body.prefix(count)), encoding, limit: 9_000) == nil)
        }
    }

    @Test func `zstd is preferred, unless the client refuses it`() {
        #expect(ContentEncoding(accepted: "gzip, br, ZSTD;q=0.5") == .zstd)
        #expect(ContentEncoding(accepted: "zstd; q=0.0, gzip") == .gzip)
        #expect(ContentEncoding(accepted: "identity, ;, x-gzip") == nil)
    }
}
