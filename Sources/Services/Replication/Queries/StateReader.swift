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
package final class StateReader: Sendable {
    private struct Registry {
        var states: [UInt64: SharedGroupState] = [:]
        var served: Set<UInt64> = []
        var isClosed = false
    }

    let node: NodeID
    private let registry = Mutex(Registry())
    private let lanes: [any Lane]
    /// The number of queries that each blocking lane runs or has queued.
    private let queueLengths: Mutex<[Int]>
    private let workMax: Int

    /// The limit for one blocking lane's queue.
    private static let queueLengthMax = 1_024

    /// `workMax` is the number of rows that a query may read on its caller's lane.
    package init(node: NodeID, lanes: [any Lane], workMax: Int) {
        self.node = node
        self.lanes = lanes
        self.workMax = workMax
        queueLengths = Mutex(lanes.map { _ in 0 })
    }

    /// Answers from the local replica's state, which includes at least the entry at `index`. The
    /// task resumes on its own lane.
    ///
    /// Returns nil if there is no such state, the store fails, or too many queries wait. The caller
    /// then queries the host.
    package func answer(_ query: [UInt8], of group: UInt64, atLeast index: UInt64) async -> [UInt8]?
    {
        guard let state = state(of: group) else { return nil }
        switch state.answer(query, atLeast: index, workMax: workMax) {
        case .answered(let answer): return answer
        case .unavailable: return nil
        case .wouldBlock: break
        }
        guard let place = joinShortestQueue() else { return nil }
        return await withCheckedContinuation { continuation in
            lanes[place].run { [self] in
                let outcome = self.state(of: group)?.answer(query, atLeast: index, workMax: nil)
                queueLengths.withLock { $0[place] -= 1 }
                continuation.resume(returning: outcome?.answer)
            }
        }
    }

    private func state(of group: UInt64) -> SharedGroupState? {
        registry.withLock { $0.served.contains(group) ? $0.states[group] : nil }
    }

    private func joinShortestQueue() -> Int? {
        queueLengths.withLock { lengths in
            guard let shortest = lengths.min(), shortest < Self.queueLengthMax,
                let place = lengths.firstIndex(of: shortest)
            else { return nil }
            lengths[place] += 1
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
