/// Schedules the periodic checks of the groups' states: one at a time, and each group in turn.
struct StateCheckScheduler {
    private(set) var finishedCount = 0
    /// The group whose state is being checked.
    private var current: UInt64?
    private var last: UInt64 = 0
    private var schedule = PeriodicTask()
    /// The end of the pause after the check of a large state.
    private var restEndTick = 0

    /// Returns the group to check now, if a check is due. `groups` is in ascending order.
    mutating func beginIfDue(
        among groups: [UInt64], at tick: Int, every intervalTicks: Int
    ) -> UInt64? {
        guard current == nil, tick >= restEndTick, let first = groups.first,
            schedule.startIfDue(at: tick, every: intervalTicks)
        else { return nil }
        let next = groups.first { [last] in $0 > last } ?? first
        last = next
        current = next
        return next
    }

    mutating func finish(restingUntil tick: Int) {
        restEndTick = tick
        current = nil
        finishedCount += 1
    }

    mutating func cancel() { current = nil }

    /// Cancels the running check only if it is that of `group`.
    mutating func cancel(_ group: UInt64) {
        if current == group { current = nil }
    }
}
