/// The jobs that wait for the state machine, which gets one batch at a time.
struct ApplierJobQueue {
    private(set) var jobs: [ApplierJob] = []
    /// The tick in which the last batch with entries to apply began.
    private(set) var batchTick: Int?
    /// Jobs to retry at the next tick.
    private var held: [ApplierJob] = []
    private var isBusy = false
    /// Whether the store ran out of space in its last write.
    private(set) var isFull = false

    /// Whether any jobs are queued, apart from those that are held until the next tick.
    var hasJobs: Bool { !jobs.isEmpty }

    /// The number of waiting jobs, including the held ones.
    var count: Int { jobs.count + held.count }

    var isIdle: Bool { jobs.isEmpty && held.isEmpty && !isBusy }

    mutating func append(_ job: ApplierJob) { jobs.append(job) }

    /// Hands out the jobs that may run now, if there are any. The state machine is then busy until
    /// `endBatch`.
    mutating func beginBatch(at tick: Int) -> [ApplierJob]? {
        guard !isBusy, !jobs.isEmpty else { return nil }
        if !held.isEmpty {
            // Only reads run until the next tick. Writes are held back, in order.
            held += jobs.filter(\.isWriting)
            jobs.removeAll(where: \.isWriting)
            guard !jobs.isEmpty else { return nil }
        }
        isBusy = true
        for case .apply in jobs { batchTick = tick }
        defer { jobs = [] }
        return jobs
    }

    mutating func endBatch(isFull: Bool) {
        isBusy = false
        self.isFull = isFull
    }

    /// Holds the unfinished jobs of a batch, before all newer ones.
    mutating func hold(_ unfinished: [ApplierJob]) { held = unfinished + held }

    /// Queues the held jobs again, in their original order.
    mutating func retryHeld() {
        jobs = held + jobs
        held = []
    }

    mutating func dropJobs(of group: UInt64) {
        jobs.removeAll { $0.group == group }
        held.removeAll { $0.group == group }
    }
}
