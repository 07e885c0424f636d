import Coding
import Testing

@Suite struct Base64Tests {
    @Test(
        arguments: [
            ([], ""), ([0xfb], "+w=="), ([0xff, 0xfe], "//4="), ([0xfb, 0xff, 0xbf], "+/+/"),
        ] as [([UInt8], String)])
    func `the standard form has its own last two letters, and padding`(bytes: [UInt8], text: String)
    {
        #expect(Base64.encode(bytes) == text)
        #expect(Base64.decode(text) == bytes)
    }
}
