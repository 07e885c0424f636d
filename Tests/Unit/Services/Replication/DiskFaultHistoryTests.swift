import Replication
import Testing

@Suite struct DiskFaultHistoryTests {
    private var record = DiskFaultHistory(probationTicks: 10...35)

    /// Reports a stall during these ticks, and a healthy disk right after them.
    private mutating func stall(_ ticks: ClosedRange<Int>) {
        for tick in ticks { record.note(.slow, at: tick) }
        record.note(nil, at: ticks.upperBound + 1)
    }

    @Test func `a disk without faults is healthy`() {
        #expect(record.state(at: 0) == .well)
    }

    @Test mutating func `after a fault a disk counts as bad for a while`() {
        stall(100...105)
        #expect(record.state(at: 105) == .slow)
        #expect(record.state(at: 114) == .slow)
        #expect(record.state(at: 115) == .well)
    }

    @Test mutating func `each new fault doubles the probation, up to the limit`() {
        stall(100...105)
        stall(110...110)
        #expect(record.state(at: 129) == .slow)
        #expect(record.state(at: 130) == .well)
        stall(140...140)  // soon after the previous probation has ended
        #expect(record.state(at: 174) == .slow)
        #expect(record.state(at: 175) == .well)
    }

    @Test mutating func `the probation resets once the disk was healthy for as long`() {
        stall(100...100)
        stall(105...105)
        stall(200...200)
        #expect(record.state(at: 209) == .slow)
        #expect(record.state(at: 210) == .well)
    }

    @Test mutating func `a lasting fault counts only once`() {
        stall(100...500)
        #expect(record.state(at: 509) == .slow)
        #expect(record.state(at: 510) == .well)
    }
}
