/// The leader's state, apart from its peers' progress. It is reset whenever a member becomes
/// leader.
struct LeaderState: Hashable, Sendable {
    /// Index of the leader's first entry. Nothing is known to be committed until this one is.
    var termStart = LogIndex.zero
    var ticks = 0

    /// The latest heartbeat round. `rounds` has the send times of rounds that may still matter.
    var round: UInt64 = 0
    var rounds: [HeartbeatRound] = []
    /// A round that went to all members, until a quorum has answered it.
    var roundToRank: UInt64?
    struct HeartbeatRound: Hashable, Sendable {
        let number: UInt64
        let sentAtTick: Int
    }
    /// When the latest round that a quorum has answered was sent.
    var leaseStartTick: Int?

    /// The size of the uncommitted entries, tracked per batch.
    private(set) var uncommittedByteCount = 0
    private var uncommitted: [Batch] = []
    private var uncommittedHead = 0
    private struct Batch: Hashable, Sendable {
        let last: LogIndex
        let byteCount: Int
    }

    /// Whether a membership change may be ready for its next step.
    var checksMembership = true
    /// The leader's last log index at each of its two latest checks of whether new members keep up
    /// with the log.
    var lastBefore = LogIndex.zero
    var lastNow = LogIndex.zero

    var transfer: Transfer?
    struct Transfer: Hashable, Sendable {
        let target: NodeID
        var elapsedTicks = 0
        var isTargetTold = false
    }
    /// No lease is valid, because a member was asked to campaign in this term and may do so at any
    /// time.
    var isLeaseVoid = false

    mutating func noteUncommitted(through last: LogIndex, byteCount: Int) {
        guard byteCount > 0 else { return }
        uncommitted.append(Batch(last: last, byteCount: byteCount))
        uncommittedByteCount += byteCount
    }

    mutating func noteCommitted(through index: LogIndex) {
        while uncommittedHead < uncommitted.count, uncommitted[uncommittedHead].last <= index {
            uncommittedByteCount -= uncommitted[uncommittedHead].byteCount
            uncommittedHead += 1
        }
        if uncommittedHead == uncommitted.count {
            uncommitted.removeAll(keepingCapacity: true)
            uncommittedHead = 0
        } else if uncommittedHead > 64 && uncommittedHead * 2 > uncommitted.count {
            uncommitted.removeFirst(uncommittedHead)
            uncommittedHead = 0
        }
    }
}
