/// The jobs that wait for the snapshot lane, which gets one batch at a time, and the long jobs that
/// continue at the next tick.
struct SnapshotQueue {
    private var jobs: [SnapshotJob] = []
    private var isBusy = false
    /// Whether the snapshot manager had unfinished tasks after its last batch.
    private var hasTasks = false
    /// Groups whose state is being replaced. The installation continues at the next tick.
    private(set) var installing: Set<UInt64> = []

    var hasJobs: Bool { !jobs.isEmpty }

    /// Whether a long snapshot job may take its next step. A step may take longer than a tick, so
    /// the next one waits until the lane is free.
    var isReadyForNextPiece: Bool { hasTasks && !isBusy }

    var isIdle: Bool { jobs.isEmpty && !isBusy && !hasTasks && installing.isEmpty }

    mutating func append(_ job: SnapshotJob) { jobs.append(job) }

    /// Hands out the queued jobs, if there are any and the lane is free. The lane is then busy
    /// until `endBatch`.
    mutating func beginBatch() -> [SnapshotJob]? {
        guard !isBusy, !jobs.isEmpty else { return nil }
        isBusy = true
        defer { jobs = [] }
        return jobs
    }

    mutating func endBatch(hasMore: Bool) {
        isBusy = false
        hasTasks = hasMore
    }

    mutating func continueInstalling(_ group: UInt64) { installing.insert(group) }

    /// Removes and returns the groups whose installation has to continue, in ascending order.
    mutating func takeInstalling() -> [UInt64] {
        defer { installing = [] }
        return installing.sorted()
    }

    mutating func dropWork(of group: UInt64) {
        jobs.removeAll { $0.group == group }
        installing.remove(group)
    }
}
