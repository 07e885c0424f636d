import Crypto
import Testing

@Suite struct LegacyHashTests {
    /// The examples of RFC 1321 and RFC 3174.
    @Test func `MD5 and SHA-1 give the standards' digests, in pieces and in a reused context`() {
        var md5 = MD5()
        var sha1 = SHA1()
        for _ in 0..<2 {
            for piece in [bytes("a"), [], bytes("bc")] {
                md5.update(RawSpan(_elements: piece.span))
                sha1.update(RawSpan(_elements: piece.span))
            }
            let found = [md5.finish().hex, sha1.finish().hex]
            #expect(found[0] == "900150983cd24fb0d6963f7d28e17f72")
            #expect(found[1] == "a9993e364706816aba3e25717850c26c9cd0d89d")
        }
    }

    @Test func `a digest is parsed only from the right number of hexadecimal digits`() {
        let text = "900150983cd24fb0d6963f7d28e17f72"
        #expect(MD5.Digest(hex: text.uppercased())?.array == bytes(hex: text))
        for wrong in ["", text + "0", text + "g", "g" + text.dropFirst()] {
            #expect(MD5.Digest(hex: wrong) == nil)
        }
    }
}
