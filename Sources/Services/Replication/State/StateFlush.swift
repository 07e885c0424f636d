/// Tracks whether the state needs a flush, and the flush in progress. Only one runs at a time.
struct StateFlush {
    /// Whether the state has changes that no flush has taken yet.
    private(set) var isDirty = false
    /// Whether the store ran out of space in its last flush.
    private(set) var isFull = false
    /// True from when the applied changes are frozen for a flush until that flush ends.
    private var isRunning = false
    /// The groups in the running flush, except those whose cores were dropped since.
    private var groups: Set<UInt64> = []

    var isIdle: Bool { !isDirty && !isRunning }

    mutating func markDirty() { isDirty = true }

    /// Starts a flush. Returns false if one is running already.
    mutating func begin() -> Bool {
        guard !isRunning else { return false }
        isRunning = true
        isDirty = false
        return true
    }

    mutating func cover(_ groups: Set<UInt64>) { self.groups = groups }

    func covers(_ group: UInt64) -> Bool { groups.contains(group) }

    mutating func forget(_ group: UInt64) { groups.remove(group) }

    mutating func succeeded() {
        isRunning = false
        isFull = false
    }

    mutating func failed(isOutOfSpace: Bool) {
        isRunning = false
        guard isOutOfSpace else { return }
        isFull = true
        isDirty = true
    }
}
