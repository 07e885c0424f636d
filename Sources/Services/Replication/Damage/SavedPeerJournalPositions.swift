internal import Raft
internal import Schema

/// The peers' journal positions as last saved to disk, and the schedule for saving them.
struct SavedPeerJournalPositions {
    private var marks: [NodeID: JournalMark]
    private var isSaving = false
    private var schedule = PeriodicTask()

    init(_ marks: [NodeID: JournalMark] = [:]) {
        self.marks = marks
    }

    subscript(node: NodeID) -> JournalMark? { marks[node] }

    /// Returns whether it is time to check for changed journal positions, and if so schedules the
    /// next check.
    mutating func startIfDue(at tick: Int, every intervalTicks: Int) -> Bool {
        !isSaving && schedule.startIfDue(at: tick, every: intervalTicks)
    }

    /// Starts a save. Returns false if these journal positions are saved already.
    mutating func beginSaving(_ current: [NodeID: JournalMark]) -> Bool {
        guard current != marks else { return false }
        isSaving = true
        return true
    }

    /// Ends a save of the journal positions. `saved` is nil if the write has failed.
    mutating func endSaving(_ saved: [NodeID: JournalMark]?) {
        isSaving = false
        if let saved { marks = saved }
    }
}
