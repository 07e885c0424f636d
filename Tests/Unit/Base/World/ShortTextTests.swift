import Testing
import World

struct ShortTextTests {
    @Test func `numbers are written as the standard library writes them`() {
        let powers =
            (0..<64).map { UInt64(1) << $0 } + sequence(first: 1) { $0 < .max / 10 ? $0 * 10 : nil }
        for number in powers.flatMap({ [$0 - 1, $0, $0 + 1] }) + [.max, 0xfedc_ba98_7654_3210] {
            var text = ShortText()
            text.append(hexadecimal: number)
            text.append("-")
            text.append(decimal: number)
            #expect(text.string == "\(String(number, radix: 16))-\(number)")
        }
    }

    @Test(arguments: [
        (Int64.min, "1970-01-01T00:00:00Z"), (1, "1970-01-01T00:00:00.000000001Z"),
        (1_000, "1970-01-01T00:00:00.000001Z"), (100_000_000, "1970-01-01T00:00:00.100Z"),
        (.max, "2262-04-11T23:47:16.854775807Z"),
    ])
    func `a time has as many groups of digits as it needs`(nanoseconds: Int64, text: String) {
        #expect(WallTime(nanosecondsSince1970: nanoseconds).preciseText == text)
    }
}
