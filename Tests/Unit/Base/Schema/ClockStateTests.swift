import Schema
import Testing

@Suite struct ClockStateTests {
    private let hour: UInt64 = 3_600_000_000_000
    private var day: UInt64 { 24 * hour }
    private var today: UInt64 { 20_000 * day }
    private var start: ClockState { ClockState(offset: 0, proven: today, step: 0, stepDue: 0) }

    @Test func `each step is believed only after its own three days`() {
        var state = start
        for hours in 0...160 as ClosedRange<UInt64> {
            let clock = today + hours * hour + (hours < 70 ? 10 : 400) * day
            state = state.advanced(by: hours == 0 ? 0 : hour, clock: clock)
            let days: UInt64 = hours < 70 ? 10 : hours < 72 ? 400 : hours < 144 ? 390 : 0
            #expect(state.unprovenTime(at: clock) == days * day)
        }
    }

    @Test func `a server that runs only by day stays less than two weeks behind`() {
        var state = start
        for hours in 0..<(24 * 365) as Range<UInt64> where hours % 24 < 8 {
            let clock = today + hours * hour
            state = state.advanced(by: hours == 0 ? 0 : hour, clock: clock)
            #expect(state.proven <= clock && state.unprovenTime(at: clock) < 14 * day)
        }
    }

    @Test func `the date goes back behind the proven date only by force`() {
        let (time, clock) = (today + 365 * day, today - day)
        #expect(start.confirming(clock, at: time, isForced: false).date(at: time) == today)
        let forced = start.confirming(clock, at: time, isForced: true)
        #expect(forced.date(at: time) == clock && forced.isLater(than: start))
    }
}
