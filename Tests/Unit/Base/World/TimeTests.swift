import Testing
import World

@Suite struct TimeTests {
    @Test func `an instant and a duration add up and subtract exactly`() {
        let start = Instant(nanoseconds: 5)
        #expect(start + .seconds(3600) - start == .seconds(3600))
        #expect(start + .nanoseconds(-5) == Instant(nanoseconds: 0))
        #expect(start - (start + .milliseconds(2)) == .milliseconds(-2))
        #expect(start < start + .nanoseconds(1))
    }

    @Test func `fractions of seconds are kept to the nanosecond`() {
        for (given, kept) in [
            ("", ""), (".5", ".500"), (".000001", ".000001"), (".0000000019", ".000000001"),
        ] {
            let time = WallTime(text: "2026-11-21T20:15:03\(given)Z")
            #expect(time?.preciseText == "2026-11-21T20:15:03\(kept)Z")
        }
    }

    @Test func `dates in other RFC 3339 forms are parsed, up to the largest that fits`() {
        let second = WallTime(nanosecondsSince1970: 1_795_292_103 * 1_000_000_000)
        for text in [
            "2026-11-21T20:15:03Z", "2026-11-21t20:15:03.000z", "2026-11-21T22:15:03+02:00",
        ] {
            #expect(WallTime(text: text) == second, "\(text)")
        }
        #expect(WallTime(text: "2262-04-11T23:47:15Z") != nil)
        for text in [
            "2262-04-11T23:47:17Z", "4628-04-22T21:59:15Z", "1969-12-31T23:59:59Z", "2026-11",
            "2026-02-29T00:00:00Z",
        ] {
            #expect(WallTime(text: text) == nil, "\(text)")
        }
    }
}
