internal import World

/// Fires when the delayed commit notifications are due (`Peer.holdsBack`).
struct CommitTimer {
    private let timer: (any LaneTimer)?
    private var isArmed = false

    init(_ timer: (any LaneTimer)? = nil) {
        self.timer = timer
    }

    /// Arms the timer for delayed commit notifications. Does nothing if it is armed already, so
    /// that later messages don't postpone it.
    mutating func arm(after delay: Duration) {
        guard !isArmed else { return }
        isArmed = true
        timer?.arm(after: delay)
    }

    mutating func fired() { isArmed = false }

    func disarm() { timer?.disarm() }
}
