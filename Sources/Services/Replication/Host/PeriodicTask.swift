/// The schedule of a task that runs at most once in a number of ticks. The first run is due at once.
struct PeriodicTask {
    private var dueTick = 0

    /// Returns whether the task is due, and if so schedules its next run.
    mutating func startIfDue(at tick: Int, every intervalTicks: Int) -> Bool {
        guard tick >= dueTick else { return false }
        dueTick = tick + intervalTicks
        return true
    }
}
