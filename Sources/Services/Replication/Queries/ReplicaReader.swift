internal import KeyValue
package import Raft
internal import Synchronization
package import World

/// Answers queries from a node's replicas on any number of threads, beside the `Applier`.
///
/// A query runs on its caller's lane, which may be an event loop. If it would wait for the disk or
/// the applier there, or take long, it starts again on one of a few blocking lanes.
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

    private struct Queues {
        typealias Waiter = (continuation: CheckedContinuation<[UInt8]?, Never>, deadline: Instant?)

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
        switch state.answer(query, atLeast: index, workMax: workMax) {
        case .answered(let answer): return answer
        case .unavailable: return nil
        case .wouldBlock: break
        }
        guard let (place, number) = joinShortestQueue() else { return nil }
        return await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                queues.withLock { $0.waiters[number] = (continuation, deadline) }
                if Task.isCancelled { finish(number, with: nil) }
                lanes[place].run { [self] in
                    let isAwaited = queues.withLock { $0.waiters[number] != nil }
                    let state = isAwaited ? self.state(of: group) : nil
                    let outcome = state?.answer(query, atLeast: index, workMax: nil)
                    queues.withLock { $0.lengths[place] -= 1 }
                    finish(number, with: outcome?.answer)
                }
            }
        } onCancel: {
            finish(number, with: nil)
        }
    }

    private func finish(_ number: UInt64, with answer: [UInt8]?) {
        let waiter = queues.withLock { $0.waiters.removeValue(forKey: number) }
        waiter?.continuation.resume(returning: answer)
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

    private func joinShortestQueue() -> (place: Int, number: UInt64)? {
        queues.withLock { queues in
            guard let shortest = queues.lengths.min(), shortest < Self.queueLengthMax,
                let place = queues.lengths.firstIndex(of: shortest)
            else { return nil }
            queues.lengths[place] += 1
            queues.numberLast += 1
            return (place, queues.numberLast)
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
