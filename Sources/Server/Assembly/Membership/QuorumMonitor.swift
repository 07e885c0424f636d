package import Raft
package import World

/// Reports groups that have had no leader for a while, with the nodes that they need, and reports
/// when they have one again. Each is reported once.
package struct QuorumMonitor {
    /// One of this node's replicas.
    package struct Group {
        let number: UInt64
        let isLed: Bool
        let voters: NodeSet

        package init(_ number: UInt64, isLed: Bool, voters: NodeSet) {
            self.number = number
            self.isLed = isLed
            self.voters = voters
        }
    }

    /// How long a group may have no leader before it is reported. It spans several elections.
    package static let patience: Duration = .seconds(5)

    private var since: [UInt64: Instant] = [:]
    /// The groups that are reported as having no leader.
    private(set) var leaderless: Set<UInt64> = []

    package init() {}

    /// Returns the messages to log. `reached` contains this node and the nodes that are connected
    /// to it.
    package mutating func look(
        _ groups: [Group], reached: NodeSet, at now: Instant
    ) -> [String] {
        var notes: [String] = []
        for group in groups.sorted(by: { $0.number < $1.number }) {
            if group.isLed || group.voters.isEmpty {
                since[group.number] = nil
                if leaderless.remove(group.number) != nil {
                    notes.append("group \(group.number) has a leader again")
                }
                continue
            }
            let begin = since[group.number] ?? now
            since[group.number] = begin
            guard now - begin >= Self.patience, leaderless.insert(group.number).inserted else {
                continue
            }
            let missing = group.voters.subtracting(reached)
            notes.append(
                "group \(group.number) has no leader: it needs \(group.voters.count / 2 + 1) of its "
                    + "nodes \(group.voters), of which "
                    + (missing.isEmpty ? "all are" : "\(missing) are not") + " reachable from here")
        }
        return notes
    }
}
