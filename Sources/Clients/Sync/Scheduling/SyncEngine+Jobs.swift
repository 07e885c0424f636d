internal import World

/// The work on large files, and on many files, which runs beside the passes.
struct Jobs {
    /// A job receives the epoch in which it started, and ends early when the epoch changes.
    typealias Job = @Sendable (isolated SyncEngine, _ epoch: Int) async -> Void

    /// Huge files have separate queues, so that smaller files don't wait for them.
    enum Queue: Int, CaseIterable {
        case smallHashes, hash, hugeHash, transfer, hugeTransfer

        static let hugeByteCountMin = 32 << 20

        var width: Int {
            switch self {
            case .smallHashes, .hash, .hugeHash: 1
            case .transfer: 4
            case .hugeTransfer: 2
            }
        }
    }

    var epoch = 0
    var waiting = [ArraySlice<Job>](repeating: [], count: Queue.allCases.count)
    var workerCounts = [Int](repeating: 0, count: Queue.allCases.count)

    var workerCount: Int { workerCounts.reduce(0, +) }
    var isIdle: Bool { workerCount == 0 }
}

extension SyncEngine {
    /// The number of requests that one batch or one transfer has in flight.
    static let requestWidth = 4

    func enqueue(in queue: Jobs.Queue, _ job: @escaping Jobs.Job) {
        jobs.waiting[queue.rawValue].append(job)
        guard jobs.workerCounts[queue.rawValue] < queue.width else { return }
        jobs.workerCounts[queue.rawValue] += 1
        Task(executorPreference: lane) { await self.drain(queue) }
    }

    private func drain(_ queue: Jobs.Queue) async {
        while let job = jobs.waiting[queue.rawValue].popFirst() {
            await job(self, jobs.epoch)
            // The results of a long queue are collected, so that they share a commit.
            expectWork(at: now + .milliseconds(250))
        }
        jobs.waiting[queue.rawValue] = []
        jobs.workerCounts[queue.rawValue] -= 1
        expectWork(at: now)
    }

    func cancelJobs() {
        jobs.epoch += 1
        for queue in Jobs.Queue.allCases { jobs.waiting[queue.rawValue] = [] }
        work.transferring = []
        work.progress = [:]
        scanner.hashing = []
    }

    func checkEpoch(_ epoch: Int) throws {
        guard epoch == jobs.epoch, !schedule.isStopping else { throw Interruption.cancelled }
    }

    /// Runs one request for each input, a few at a time. `start` and `finish` run on the engine.
    func runRequests<Input, Output: Sendable>(
        for inputs: [Input], start: (Input) throws -> @Sendable () async throws -> Output,
        finish: (Input, Result<Output, any Error>) throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: (Int, Result<Output, any Error>).self) { group in
            for (index, input) in inputs.enumerated() {
                if index >= Self.requestWidth, let (done, result) = try await group.next() {
                    try finish(inputs[done], result)
                }
                let request = try start(input)
                group.addTask(executorPreference: lane) {
                    do {
                        return (index, .success(try await request()))
                    } catch {
                        return (index, .failure(error))
                    }
                }
                await Task.yield()
            }
            while let (done, result) = try await group.next() { try finish(inputs[done], result) }
        }
    }

    /// Splits elements into batches that fit one request each.
    func batches<Element>(
        of elements: [Element], size: (Element) -> (count: Int, byteCount: Int)
    ) -> [[Element]] {
        var batches: [[Element]] = []
        var total = (count: 0, byteCount: 0)
        for element in elements {
            let size = size(element)
            total = (total.count + size.count, total.byteCount + size.byteCount)
            if batches.isEmpty || total.count > settings.batchCountMax
                || total.byteCount > SyncLimits.batchByteCountMax
            {
                batches.append([])
                total = size
            }
            batches[batches.count - 1].append(element)
        }
        return batches
    }
}
