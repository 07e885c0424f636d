internal import Replication
internal import Schema
internal import VirtualWorld
internal import World

/// Checks the dates that state machines get while all clocks are wrong, and afterwards.
///
/// 1. The date by which data is deleted is never ahead of the true date.
/// 2. No date is behind the true date by more than the run's downtime, so nothing expired revives.
/// 3. Once the operator has confirmed the corrected clocks, dates are right.
struct DateChecker {
    /// The true date minus the simulator's time. Nil until a command has been applied.
    private var epoch: UInt64?
    private var indexes: [UInt64: UInt64] = [:]
    var confirmedAt: Instant?

    /// A new cluster has to believe its first date, so clocks go wrong only after that.
    var groupCount: Int { indexes.count }

    mutating func flaw(
        of date: UInt64, _ context: DateContext, at index: UInt64, in group: UInt64, now: Instant
    ) -> String? {
        guard index > indexes[group] ?? 0 else { return nil }
        indexes[group] = index
        epoch = epoch ?? date &- now.nanoseconds
        let truth = (epoch ?? 0) &+ now.nanoseconds
        let isConfirmed = confirmedAt.map { now - $0 > .seconds(4) } ?? false
        if date - (isConfirmed ? 0 : context.unprovenTime) > truth + ClockState.tolerance {
            return
                "group \(group) believes a date that is \(Duration.nanoseconds(date - truth)) ahead"
        }
        return date + ClockState.tolerance < truth
            ? "the date of group \(group) has gone back" : nil
    }
}

extension SimulatedCluster {
    func setClocks(offBy error: Duration, for duration: Duration) {
        guard record.dates?.groupCount == groups.count else { return }
        record.dates?.confirmedAt = nil
        for node in nodes { node.machine.clock.wallOffset = error }
        simulator.schedule(after: duration) { [self] in
            for node in nodes { node.machine.clock.wallOffset = .zero }
            confirmClocks()
        }
    }

    /// The operator confirms the clocks whenever the status asks for it.
    private func confirmClocks() {
        guard nodes[0].machine.clock.wallOffset == .zero else { return }
        let date = UInt64(nodes[0].machine.clock.wallTime().nanosecondsSince1970)
        for node in nodes {
            node.host?.enter { host in
                guard host.statistics.isTimeAhead else { return }
                _ = host.confirmClock(ClockConfirmation(date: date, isForced: false))
            }
        }
        if record.isMended, record.dates?.confirmedAt == nil {
            record.dates?.confirmedAt = simulator.now
        }
        guard record.dates?.confirmedAt.map({ simulator.now - $0 < .seconds(3) }) ?? true else {
            return
        }
        simulator.schedule(after: .milliseconds(700)) { [self] in confirmClocks() }
    }
}
