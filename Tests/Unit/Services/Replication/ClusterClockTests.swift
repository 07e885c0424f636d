import Raft
import Replication
import Testing
import World

@Suite struct ClusterClockTests {
    static let second: Int64 = 1_000_000_000
    static let hour = 3600 * second
    static let today = 20_000 * 24 * hour

    private func instant(_ nanoseconds: Int64) -> Instant {
        Instant(nanoseconds: UInt64(nanoseconds))
    }

    private func date(_ nanoseconds: Int64) -> WallTime {
        WallTime(nanosecondsSince1970: nanoseconds)
    }

    /// The cluster's date, given this node's clock and the other nodes' clocks at the same instant.
    private func agreed(_ own: Int64, _ others: Int64..., of nodeCount: Int) -> Int64? {
        var clock = ClusterClock()
        for (place, other) in others.enumerated() {
            clock.hear(date(other), from: NodeID(UInt64(place) + 2), at: instant(5))
        }
        return clock.date(of: nodeCount, own: date(own), at: instant(5))?.nanosecondsSince1970
    }

    @Test func `one wrong clock out of three does not move the date`() {
        let today = Self.today
        for wrong in [today + 24 * 365 * Self.hour, today + Self.hour, 0] {
            #expect(agreed(wrong, today, today, of: 3) == today)
            #expect(agreed(today, wrong, today, of: 3) == today)
        }
    }

    @Test func `with two clocks the earlier counts, and a lone clock in a cluster doesn't`() {
        #expect(agreed(Self.today + Self.hour, Self.today, of: 3) == Self.today)
        #expect(agreed(Self.today, Self.today + Self.hour, of: 2) == Self.today)
        #expect(agreed(Self.today, of: 3) == nil)
        #expect(agreed(Self.today, of: 1) == Self.today)
    }

    @Test func `with five clocks the date is the latest that three have reached`() {
        let today = Self.today
        #expect(agreed(today, today + 1, today + 2, today + 3, today + 4, of: 5) == today + 2)
        #expect(agreed(today, today + 1, today + 2, today + 3, of: 5) == today + 1)
        #expect(agreed(today, today + 1, today + 2, of: 5) == today)
    }

    @Test func `only a majority of all nodes outvotes a clock`() {
        func plausible(_ others: Int64..., of nodeCount: Int) -> ClosedRange<Int64>? {
            var clock = ClusterClock()
            for other in others {
                clock.hear(date(other), from: NodeID(UInt64(other)), at: instant(0))
            }
            #expect(clock.plausibleDates(of: nodeCount, at: instant(Self.hour)) == nil)
            return clock.plausibleDates(of: nodeCount, at: instant(0))
        }
        #expect(plausible(10, of: 2) == nil)
        #expect(plausible(10, 20, of: 3) == 10...20)
        #expect(plausible(10, 20, of: 4) == nil)
        #expect(plausible(10, 20, 30, of: 5) == 10...30)
        #expect(plausible(10, 20, 30, 40, of: 5) == 20...30)
    }

    @Test func `a correction of the local clock does not move the peers' dates`() {
        var clock = ClusterClock()
        for node in [2, 3] as [NodeID] { clock.hear(date(Self.today), from: node, at: instant(5)) }
        let later = instant(5 + Self.second)
        let seen = clock.date(of: 3, own: date(Self.today + 3 * Self.hour), at: later)
        #expect(seen == date(Self.today + Self.second))
    }

    @Test func `a peer's date expires when it isn't refreshed`() {
        var clock = ClusterClock()
        clock.hear(date(Self.today), from: 2, at: instant(5))
        #expect(clock.date(of: 3, own: date(Self.today), at: instant(Self.hour)) == nil)
    }

    @Test func `an absurd date is ignored`() {
        #expect(agreed(Self.today, .min, .max, -1, of: 1) == Self.today)
    }

    @Test func `a group's time never goes back, and never stands still`() {
        var clock = GroupClock()
        #expect(clock.stamp(date: date(Self.today), at: instant(0)) == UInt64(Self.today))
        // All clocks were an hour ahead, and are corrected.
        let early = date(Self.today - Self.hour)
        let stamp = clock.stamp(date: early, at: instant(8 * Self.second))
        #expect(stamp == UInt64(Self.today + 7 * Self.second))
        #expect(clock.stamp(date: nil, at: instant(8 * Self.second)) == stamp)
        let reading = clock.reading(date: early, at: instant(16 * Self.second))
        #expect(reading == UInt64(Self.today + 14 * Self.second))
    }

    @Test func `a group's time continues from its last applied command`() {
        var clock = GroupClock()
        #expect(clock.stamp(date: nil, at: instant(0)) == 0, "an unknown time stays unknown")
        clock.note(UInt64(Self.today), at: instant(0))
        clock.note(UInt64(Self.today - Self.hour), at: instant(0))
        #expect(clock.stamp(date: date(0), at: instant(0)) == UInt64(Self.today))
    }
}
