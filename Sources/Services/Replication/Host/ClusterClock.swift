package import Raft
internal import Schema
package import World

/// The cluster's date: the latest date that a majority of the nodes' clocks have reached. A single
/// wrong clock can't move it past the next correct one.
///
/// Each node sends its date every `HostSettings.dateTicks`. It is kept as the distance to this
/// node's monotonic clock, so corrections of the wall clock don't affect it.
package struct ClusterClock: Sendable {
    /// A peer's date expires after this time, because monotonic clocks drift apart.
    private static let memory: Duration = .seconds(600)

    private struct PeerClock {
        /// The peer's date minus this node's monotonic clock, in nanoseconds.
        var ahead: Int64
        var at: Instant
    }

    private var heard: [NodeID: PeerClock] = [:]

    package init() {}

    package mutating func hear(_ date: WallTime, from node: NodeID, at now: Instant) {
        // Ignore an absurd date from a peer, which could cause an overflow.
        guard 0...Int64.max / 2 ~= date.nanosecondsSince1970 else { return }
        heard[node] = PeerClock(ahead: date.nanosecondsSince1970 - Int64(now.nanoseconds), at: now)
    }

    package mutating func forget(_ node: NodeID) { heard[node] = nil }

    /// The date of a cluster of `nodeCount` nodes, including this one. Nil while too few dates are
    /// known to detect a wrong clock. With at least two dates but no majority, the earliest counts:
    /// late expiry does less harm than early expiry.
    package func date(of nodeCount: Int, own: WallTime, at now: Instant) -> WallTime? {
        var dates = [own.nanosecondsSince1970]
        for clock in heard.values where now - clock.at < Self.memory {
            dates.append(clock.ahead + Int64(now.nanoseconds))
        }
        guard dates.count >= min(2, nodeCount) else { return nil }
        dates.sort()
        let place = max(0, dates.count - (nodeCount / 2 + 1))
        return WallTime(nanosecondsSince1970: dates[place])
    }

    /// The dates against which no majority stands, as distances to the monotonic clock. Nil if the
    /// peers whose dates are known aren't a majority.
    package func plausibleDates(of nodeCount: Int, at now: Instant) -> ClosedRange<Int64>? {
        let dates = heard.values.filter { now - $0.at < Self.memory }.map(\.ahead).sorted()
        let majority = max(nodeCount, dates.count) / 2 + 1
        return dates.count < majority ? nil : dates[dates.count - majority]...dates[majority - 1]
    }
}

/// The time of one group, with which its leader stamps commands.
///
/// 1. The time never goes back, and advances at no less than 7/8 of real time. So sessions still
///    expire after a clock that was ahead has been corrected.
/// 2. Otherwise it is the date on which the nodes agree.
package struct GroupClock: Sendable {
    /// Nanoseconds since 1970; 0 while unknown.
    private var time: UInt64 = 0
    private var at = Instant(nanoseconds: 0)

    package init() {}

    /// Advances the clock to the group's time after a command was applied.
    package mutating func note(_ time: UInt64, at now: Instant) {
        guard time > least(at: now) else { return }
        (self.time, at) = (time, now)
    }

    /// Returns the time for a new command. A result of 0 means no stamp: the command doesn't
    /// advance the group's time.
    package mutating func stamp(date: WallTime?, at now: Instant) -> UInt64 {
        (time, at) = (reading(date: date, at: now), now)
        return time
    }

    /// The time that `stamp` would return.
    package func reading(date: WallTime?, at now: Instant) -> UInt64 {
        max(date?.stored ?? 0, least(at: now))
    }

    private func least(at now: Instant) -> UInt64 {
        guard time > 0 else { return 0 }
        return time + UInt64(max(0, (now - at).nanoseconds)) / 8 * 7
    }
}

/// A node's `ClockState`, which advances with its monotonic clock.
struct ProvenClock: Sendable {
    private(set) var state = ClockState.unknown
    private var at = Instant(nanoseconds: 0)

    func reading(date: WallTime?, at now: Instant) -> ClockState {
        state.advanced(
            by: UInt64(max(0, (now - at).nanoseconds)),
            clock: date?.stored)
    }

    mutating func note(_ other: ClockState, at now: Instant) {
        guard other.isLater(than: reading(date: nil, at: now)) else { return }
        (state, at) = (other, now)
    }
}
