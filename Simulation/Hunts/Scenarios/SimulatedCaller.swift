internal import VirtualWorld
internal import World

/// A client that works on a cluster during faults, one request at a time.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
class SimulatedCaller: @unchecked Sendable {
    let name: String
    let cluster: SimulatedCluster
    let operationCountMax: Int
    var random: SeededGenerator
    var isStopping = false
    var answeredCount = 0
    /// Describes a wrong answer, if there was one.
    var flaw: String?
    private(set) var pending: (any CustomStringConvertible)?
    private(set) var calledAt = Instant(nanoseconds: 0)
    /// The longest wait while the cluster was healthy.
    private(set) var longestWait: Duration = .zero

    init(_ name: String, operationCountMax: Int, in cluster: SimulatedCluster) {
        (self.name, self.operationCountMax, self.cluster) = (name, operationCountMax, cluster)
        random = cluster.simulator.draws(for: name)
    }

    var simulator: Simulator { cluster.simulator }
    /// Whether two operations were answered, or all of them if the plan has fewer.
    var hasBegun: Bool { answeredCount >= min(2, operationCountMax) }
    var drawnPause: Duration { random.duration(in: .zero...(.milliseconds(40))) }

    /// Sends the next request after a pause.
    func begin() { simulator.schedule(after: drawnPause) { [self] in next() } }

    func next() {}

    func noteCall(_ request: any CustomStringConvertible) {
        (pending, calledAt) = (request, simulator.now)
        cluster.callersWaiting += 1
    }

    /// Ends the pending request, and begins the next one.
    func noteAnswer(_ text: @autoclosure () -> String) {
        simulator.annotate("\(name): \(pending, default: "") \(text())", calledAt: calledAt)
        pending = nil
        cluster.callersWaiting -= 1
        if let healedAt = cluster.healedAt {
            longestWait = max(longestWait, simulator.now - max(calledAt, healedAt))
        }
        begin()
    }
}
