import JSON
import Testing

@Suite struct WriterTests {
    /// The long strings make the buffer grow, within a run of plain bytes and within escapes.
    @Test(arguments: [0, 1, 997, 998, 999, 1_000, 40_000, 100_000])
    func `every character is escaped as in a value's text`(plainCount: Int) {
        let scalars = (0...0x2100).compactMap { Unicode.Scalar($0 as UInt32) }
        let text =
            String(repeating: "x", count: plainCount) + String(String.UnicodeScalarView(scalars))
        var writer = JSONWriter()
        writer.write(text)
        let bytes = writer.bytes
        #expect(bytes == Array(JSONValue(.string(text)).text.utf8))
    }

    /// The writer checks eight bytes at a time.
    @Test(arguments: [7, 8, 9, 16, 19])
    func `a single character is escaped at every position`(count: Int) {
        for scalar in (0...0xff as ClosedRange<UInt8>).map({ Unicode.Scalar($0) }) {
            for position in 0..<count {
                var scalars = [Unicode.Scalar](repeating: "x", count: count)
                scalars[position] = scalar
                let text = String(String.UnicodeScalarView(scalars))
                var writer = JSONWriter()
                writer.write(text)
                let bytes = writer.bytes
                #expect(bytes == Array(JSONValue(.string(text)).text.utf8))
            }
        }
    }

    @Test(arguments: [0, 9, 10, 99, 100, -1, -10, Int.max, Int.min])
    func `an integer is written in decimal`(number: Int) {
        var writer = JSONWriter()
        writer.write(number)
        let bytes = writer.bytes
        #expect(bytes == Array(String(number).utf8))
    }
}
