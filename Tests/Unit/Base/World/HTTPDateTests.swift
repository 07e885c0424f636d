import Testing
import World

@Suite struct HTTPDateTests {
    @Test(arguments: [
        (0, "Thu, 01 Jan 1970 00:00:00 GMT"), (784_111_777, "Sun, 06 Nov 1994 08:49:37 GMT"),
        (1_709_251_199, "Thu, 29 Feb 2024 23:59:59 GMT"),
    ])
    func `a date is written and read as HTTP has it`(seconds: Int64, text: String) {
        let time = WallTime(nanosecondsSince1970: seconds * 1_000_000_000)
        #expect(time.httpText == text)
        #expect(WallTime(httpText: text) == time)
    }

    @Test(arguments: [
        "", "Thu, 30 Feb 2024 00:00:00 GMT", "Thu, 01 Foo 2024 00:00:00 GMT",
        "Thu, 01 Jan 9999 00:00:00 GMT", "Thu, 01 Jan 2024 00:00:00 CET",
    ])
    func `an invalid date is refused`(text: String) {
        #expect(WallTime(httpText: text) == nil)
    }
}
