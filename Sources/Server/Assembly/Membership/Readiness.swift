package import Raft
package import Replication
internal import Synchronization
package import World

/// Whether a node is ready. Load balancers use this to route requests, and operators to decide
/// whether to stop the next node.
package final class Readiness: Sendable {
    private struct State {
        var obstacle: String? = "the node is starting; wait a moment"
        var checkedAt: Instant
    }

    /// The maximum age of a readiness check: several check intervals. An older result is stale,
    /// because the process may have been paused since.
    package static let checkAgeMax: Duration = .seconds(2)

    /// The not-ready reason that a drained node reports.
    package static let drained =
        "the node is drained, and serves nothing; `cairn admin node undrain` brings it back"

    private let clock: any Clock
    private let state: Mutex<State>

    /// The reason why the node isn't ready, or nil if it is.
    package var obstacle: String? {
        let now = clock.now()
        return state.withLock { state in
            guard state.obstacle == nil, now - state.checkedAt > Self.checkAgeMax else {
                return state.obstacle
            }
            return "the node was paused, and is checking its status; wait a moment"
        }
    }

    package init(by clock: any Clock) {
        self.clock = clock
        state = Mutex(State(checkedAt: clock.now()))
    }

    /// Records the result of a check. Returns whether the node changed between ready and not ready.
    package func set(_ obstacle: String?) -> Bool {
        let now = clock.now()
        return state.withLock { state in
            defer { state = State(obstacle: obstacle, checkedAt: now) }
            return (state.obstacle == nil) != (obstacle == nil)
        }
    }

    /// The reason why the node's groups aren't ready, or nil if they are. `home` lists the groups
    /// that the node should have, and whether it votes in each. It is empty until the node has read
    /// the cluster's tables.
    package static func obstacle(
        _ statuses: [GroupStatus], in home: [UInt64: Bool], through committed: [UInt64: LogIndex]
    ) -> String? {
        guard !home.isEmpty else {
            return "the node does not know its groups yet; wait a moment"
        }
        for group in home.keys.sorted() {
            let status = statuses.first { $0.group == group }
            let obstacle = Self.obstacle(
                group, status, votes: home[group] == true, through: committed[group] ?? .max)
            if let obstacle { return obstacle }
        }
        return nil
    }

    static func leaderless(_ group: UInt64) -> String {
        "group \(group) has no known leader; check that a majority of its nodes is running and reachable"
    }

    /// Returns why a group isn't ready on this node, or nil if it is. It is ready if its leader is
    /// known, and the local replica votes if it should and has applied what was committed a moment
    /// ago. Under load the very latest entries are never applied yet.
    private static func obstacle(
        _ group: UInt64, _ status: GroupStatus?, votes: Bool, through committed: LogIndex
    ) -> String? {
        guard let status else { return "group \(group) is not here yet; wait a moment" }
        guard status.leader != nil else { return leaderless(group) }
        guard status.isVoter || !votes else {
            return "group \(group) is being copied to this node, or has been removed from it; "
                + "`cairn admin raft show \(group)` shows which"
        }
        // A group that has halted at a crashing log entry must not take the node's other groups out
        // of service.
        guard status.haltedAt == nil else { return nil }
        guard status.applied > .zero, status.applied >= committed, !status.abstains else {
            return "group \(group) is catching up; wait a moment"
        }
        return nil
    }
}
