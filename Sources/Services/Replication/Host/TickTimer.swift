internal import World

/// Counts the host's ticks. On an idle node the timer is armed for several ticks at once, which is
/// a **pause**.
struct TickTimer {
    private(set) var tick = 0
    private var timer: (any LaneTimer)?
    private var armedAt = Instant(nanoseconds: 0)
    private var armedTicks = 1

    init(_ timer: (any LaneTimer)? = nil) {
        self.timer = timer
    }

    var isPaused: Bool { armedTicks > 1 }

    mutating func arm(ticks: Int, of length: Duration, at now: Instant) {
        armedAt = now
        armedTicks = ticks
        timer?.arm(after: length * ticks)
    }

    func disarm() { timer?.disarm() }

    /// Counts the ticks that the timer was armed for, and ends any pause.
    mutating func fired() {
        tick += armedTicks
        armedTicks = 1
    }

    /// The current tick at `now`, while the timer is paused on an idle node.
    func tickInPause(of length: Duration, at now: Instant) -> Int {
        let rested = (now - armedAt).nanoseconds / length.nanoseconds
        return tick + Int(max(0, min(rested, Int64(armedTicks))))
    }

    /// Counts the ticks that have elapsed when an idle node's timer pause ends early. The caller
    /// then arms the timer again.
    mutating func interruptPause(of length: Duration, at now: Instant) {
        tick = tickInPause(of: length, at: now)
    }
}
