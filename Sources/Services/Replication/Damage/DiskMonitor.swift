/// The health of a node's disk: its recent faults, and the state that the node reports.
struct DiskMonitor {
    private var history: DiskFaultHistory
    /// The state that was last reported to peers and observers.
    private(set) var reported = DiskState.well

    init(probationTicks: ClosedRange<Int>) {
        history = DiskFaultHistory(probationTicks: probationTicks)
    }

    mutating func noteDamage(at tick: Int) { history.note(.damaged, at: tick) }

    func isOnProbation(at tick: Int) -> Bool { history.state(at: tick) != .well }

    /// Updates the disk's health; call this on every tick. Returns whether the state to report to
    /// peers has changed.
    mutating func update(isStalled: Bool, isFull: Bool, at tick: Int) -> Bool {
        history.note(isStalled ? .slow : nil, at: tick)
        let state = isFull ? DiskState.full : history.state(at: tick)
        defer { reported = state }
        return state != reported
    }
}
