internal import KeyValue
package import Raft
internal import Synchronization
package import World

/// Answers queries from a node's replicas on any number of threads, beside the `Applier`.
///
/// A query runs on its caller's lane, which may be an event loop. If it would wait for the disk or
/// the applier there, or take long, it starts again on one of a few blocking lanes. Long
/// queries, such as searches, have lanes of their own, so that they delay only each other.
///
/// 1. A query sees the state after a whole entry (`SharedGroupState`).
/// 2. A group is read only while the host has its replica in service, and while its state isn't
///    being replaced.
/// 3. Errors aren't reported here. The caller repeats the query through the host, which does that.
package final class ReplicaReader: Sendable {
    private struct Registry {
        var states: [UInt64: SharedGroupState] = [:]
        var served: Set<UInt64> = []
        var isClosed = false
    }

    private struct Job {
        let query: [UInt8]
        let group: UInt64
        let index: UInt64
        let number: UInt64
    }

    private struct Queues {
        typealias Waiter = (whenDone: @Sendable ([UInt8]?) -> Void, deadline: Instant?)

        /// The number of queries that each blocking lane runs or has queued.
        var lengths: [Int]
        var waiters: [UInt64: Waiter] = [:]
        var numberLast: UInt64 = 0
    }

    let node: NodeID
    private let registry = Mutex(Registry())
    private let lanes: [any Lane]
    private let queues: Mutex<Queues>
    private let workMax: Int
    /// How many queries in a row have needed a blocking lane.
    private let missCount = Atomic<UInt>(0)

    /// After this many misses the caches are cold, and most queries go to a blocking lane at once.
    private static let missCountMax: UInt = 8
    /// The limit for one blocking lane's queue.
    private static let queueLengthMax = 1_024

    /// `workMax` is the number of rows that a query may read on its caller's lane.
    package init(node: NodeID, lanes: [any Lane], workMax: Int) {
        self.node = node
        self.lanes = lanes
        self.workMax = workMax
        queues = Mutex(Queues(lengths: lanes.map { _ in 0 }))
    }

    /// Answers from the local replica's state, which includes at least the entry at `index`. The
    /// task resumes on its own lane.
    ///
    /// Returns nil if there is no such state, the store fails, too many queries wait, the deadline
    /// passes, or the task is cancelled. The caller then queries the host.
    package func answer(
        _ query: [UInt8], of group: UInt64, atLeast index: UInt64, until deadline: Instant? = nil
    ) async -> [UInt8]? {
        guard let state = state(of: group) else { return nil }
        let misses = missCount.load(ordering: .relaxed)
        if misses < Self.missCountMax || misses % 8 == 0 {
            switch state.answer(query, atLeast: index, in: .inMemory(workMax: workMax)) {
            case .answered(let answer):
                if misses > 0 { missCount.store(0, ordering: .relaxed) }
                return answer
            case .unavailable: return nil
            case .wouldBlock: break
            }
        }
        missCount.wrappingAdd(1, ordering: .relaxed)
        let job = Job(query: query, group: group, index: index, number: nextNumber())
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                start(job, until: deadline) { continuation.resume(returning: $0) }
                if Task.isCancelled { finish(job.number, with: nil) }
            }
        } onCancel: {
            finish(job.number, with: nil)
        }
    }

    /// Answers on the blocking lanes only. `whenDone` is called once, on any thread.
    func answer(
        _ query: [UInt8], of group: UInt64, atLeast index: UInt64, until deadline: Instant,
        whenDone: @escaping @Sendable ([UInt8]?) -> Void
    ) {
        let job = Job(query: query, group: group, index: index, number: nextNumber())
        start(job, until: deadline, whenDone)
    }

    private func nextNumber() -> UInt64 {
        queues.withLock { queues in
            queues.numberLast += 1
            return queues.numberLast
        }
    }

    private func start(
        _ job: Job, until deadline: Instant?, _ whenDone: @escaping @Sendable ([UInt8]?) -> Void
    ) {
        queues.withLock { $0.waiters[job.number] = (whenDone, deadline) }
        run(job, isLong: false)
    }

    private func run(_ job: Job, isLong: Bool) {
        guard let place = joinShortestQueue(isLong: isLong) else {
            return finish(job.number, with: nil)
        }
        lanes[place].run { [self] in
            let isAwaited = queues.withLock { $0.waiters[job.number] != nil }
            let outcome = (isAwaited ? state(of: job.group) : nil)?.answer(
                job.query, atLeast: job.index, in: isLong ? .long : .short(workMax: 4 * workMax))
            queues.withLock { $0.lengths[place] -= 1 }
            switch outcome {
            case .answered(let answer): finish(job.number, with: answer)
            case .wouldBlock where !isLong: run(job, isLong: true)
            default: finish(job.number, with: nil)
            }
        }
    }

    private func finish(_ number: UInt64, with answer: [UInt8]?) {
        queues.withLock { $0.waiters.removeValue(forKey: number) }?.whenDone(answer)
    }

    /// Releases the tasks whose deadline has passed, for example because the disk hangs.
    package func expire(at now: Instant) {
        let late = queues.withLock {
            $0.waiters.filter { $0.value.deadline.map { $0 <= now } == true }.keys
        }
        for number in late.sorted() { finish(number, with: nil) }
    }

    private func state(of group: UInt64) -> SharedGroupState? {
        registry.withLock { $0.served.contains(group) ? $0.states[group] : nil }
    }

    /// Short queries use the first half of the lanes, and long ones the second.
    private func joinShortestQueue(isLong: Bool) -> Int? {
        let places = isLong ? lanes.count / 2..<lanes.count : 0..<max(1, lanes.count / 2)
        return queues.withLock { queues in
            let lengths = queues.lengths[places]
            guard let shortest = lengths.min(), shortest < Self.queueLengthMax,
                let place = lengths.firstIndex(of: shortest)
            else { return nil }
            queues.lengths[place] += 1
            return place
        }
    }

    /// Sets the groups whose replicas are in service.
    package func serve(_ groups: [UInt64]) {
        registry.withLock { $0.served = Set(groups) }
    }

    /// Refuses all further queries, and releases the store.
    func close() {
        registry.withLock { $0 = Registry(isClosed: true) }
    }

    func register(_ state: SharedGroupState?, of group: UInt64) {
        registry.withLock { if !$0.isClosed { $0.states[group] = state } }
    }
}
