import Coding
import Testing

@Suite struct CRC64NVMETests {
    private func crc(_ pieces: [UInt8]...) -> UInt64 {
        var crc = CRC64NVME()
        for piece in pieces { crc.update(RawSpan(_elements: piece.span)) }
        return crc.value
    }

    @Test func `gives the published check values`() {
        #expect(crc(Array("123456789".utf8)) == 0xae8b_1486_0a79_9888)
        #expect(crc([UInt8](repeating: 0, count: 4_096)) == 0x6482_d367_eb22_b64e)
        #expect(crc([]) == 0)
    }

    @Test(arguments: 0...20) func `doesn't depend on where the input is split`(_ cut: Int) {
        let bytes = Array(100..<140 as Range<UInt8>)
        #expect(crc(Array(bytes[..<cut]), Array(bytes[cut...])) == crc(bytes))
    }
}
