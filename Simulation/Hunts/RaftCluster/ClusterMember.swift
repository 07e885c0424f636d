package import Raft

/// A member of the simulated cluster: its Raft core, its store, and its pending work.
package struct ClusterMember: Sendable {
    package let id: NodeID
    /// The Raft core; nil while the member is down.
    package internal(set) var replica: Replica?
    package internal(set) var store: SimulatedRaftStorage
    /// The writes that are not yet durable, in order.
    package internal(set) var writes: [Write] = []
    /// The work that waits to be applied, in order.
    package internal(set) var applies: [PendingApplyWork] = []
    package internal(set) var state: AppliedState
    package internal(set) var logReads: [LogRead] = []
    /// The snapshots to build, each given by the lowest log index that it must cover.
    package internal(set) var builds: [LogIndex] = []
    package internal(set) var snapshots: [Snapshot] = []
    /// The snapshot that the member is fetching.
    var pulling: SnapshotID?
    /// An older copy of the store, to roll back to.
    package internal(set) var copy: SimulatedRaftStorage?
    /// How often the member has started.
    package internal(set) var life: UInt64 = 0

    package enum PendingApplyWork: Hashable, Sendable {
        case entries(Entries)
        case install(SnapshotDescription)
    }

    package struct Snapshot: Hashable, Sendable {
        let id: SnapshotID
        let content: AppliedState
    }

    init(id: NodeID, store: SimulatedRaftStorage) {
        self.id = id
        self.store = store
        state = store.state
    }

    /// Discards all volatile state, as a crash does.
    mutating func lose() {
        replica = nil
        writes = []
        applies = []
        logReads = []
        builds = []
        snapshots = []
        pulling = nil
        state = store.state
    }
}

/// A message or snapshot piece in flight between two members.
package enum Packet: Hashable, Sendable {
    case message(Message)
    case piece(SnapshotPiece)

    package var from: NodeID {
        switch self {
        case .message(let message): message.from
        case .piece(let piece): piece.from
        }
    }

    package var to: NodeID {
        switch self {
        case .message(let message): message.to
        case .piece(let piece): piece.to
        }
    }

    /// The body's name, for scripts that pick packets by kind.
    package var kind: String {
        guard case .message(let message) = self else { return "piece" }
        return switch message.body {
        case .voteRequest(let request): request.isPreVote ? "pre-vote-request" : "vote-request"
        case .voteAnswer(let answer): answer.isPreVote ? "pre-vote-answer" : "vote-answer"
        case .append: "append"
        case .heartbeat: "heartbeat"
        case .acknowledge: "acknowledge"
        case .offerSnapshot: "offer"
        case .pullSnapshot: "pull"
        case .missSnapshot: "miss"
        case .campaignNow: "campaign-now"
        case .readRequest: "read-request"
        case .readAnswer: "read-answer"
        case .propose: "propose"
        case .proposalAnswer: "proposal-answer"
        }
    }
}

package struct SnapshotPiece: Hashable, Sendable {
    let from: NodeID
    let to: NodeID
    let id: SnapshotID
    let offset: UInt64
    let byteCount: UInt64
    let content: AppliedState
}

extension Packet: CustomStringConvertible {
    package var description: String {
        switch self {
        case .message(let message): "\(message)"
        case .piece(let piece):
            "\(piece.from)→\(piece.to) piece of \(piece.id) from \(piece.offset) "
                + "+\(piece.byteCount)"
        }
    }
}
