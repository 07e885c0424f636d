/// The leader's view of one other member's replication progress.
///
/// Invariants: `match < next`; `match` only grows while the member is trusted; nothing is in
/// flight while probing.
struct Progress: Hashable, Sendable {
    enum Mode: Hashable, Sendable {
        /// The leader doesn't know where the logs agree. It sends one message at a time, and each
        /// answer moves `next`. Leads to `replicate` when an append is accepted, to `snapshot`
        /// below the base.
        case probe
        /// The logs agree up to `next - 1`, if nothing got lost: messages follow each other without
        /// waiting. Back to `probe` on a rejection.
        case replicate
        /// The member needs compacted entries, and gets no appends until it has a snapshot. Leads
        /// to `replicate` when it acknowledges an index that the log still reaches.
        case snapshot
    }

    let id: NodeID
    let isWitness: Bool
    /// The incarnation of the member's store, from its last message. Nil until the first message.
    var incarnation: Incarnation?
    /// The member has lost entries that it had acknowledged. Its acknowledgements don't count until
    /// the group has made it a learner.
    var isRolledBack = false

    var mode = Mode.probe
    /// The last index that is durable on the member and matches the leader's log.
    var match = LogIndex.zero
    /// The next entry to send.
    var next: LogIndex
    /// A probe is in flight. The next heartbeat's answer clears this, so that a lost probe is
    /// repeated.
    var isPaused = false
    var inflight = InflightWindow()
    /// Entries for this member are being read from disk.
    var awaitsLogRead = false
    /// The highest commit index that was sent to the member.
    var commitSent = LogIndex.zero

    /// The latest heartbeat round that the member has answered.
    var roundAcknowledged: UInt64 = 0
    /// Whether the member was in the first quorum that answered the last full round.
    var isAmongFastest = false
    /// How much the member had acknowledged, and had been sent, when round `checkpoint.round`
    /// began. An answer to that round or a later one that reports less shows a loss.
    var checkpoint = Checkpoint()
    struct Checkpoint: Hashable, Sendable {
        var round: UInt64 = 0
        var match = LogIndex.zero
        var sent = LogIndex.zero
    }

    /// Ticks since the last message from the member.
    var silentTicks = 0
    var diskProbeAgeTicks = 0

    /// Ticks for which the member has kept up, or stayed behind, without interruption.
    var keptUpTicks = 0
    var behindTicks = 0
    /// The member needs a snapshot that reaches at least this index.
    var snapshotFloor = LogIndex.zero
    /// Ticks since a snapshot was last offered to the member.
    var offerTicks = 0

    init(id: NodeID, isWitness: Bool, next: LogIndex) {
        self.id = id
        self.isWitness = isWitness
        self.next = next
    }

    /// Starts probing at `next - 1` for the index where the logs agree.
    mutating func probe(from next: LogIndex) {
        mode = .probe
        self.next = next
        isPaused = false
        awaitsLogRead = false
        inflight.removeAll()
    }

    mutating func replicate(from next: LogIndex) {
        mode = .replicate
        self.next = next
        isPaused = false
        inflight.removeAll()
    }

    mutating func advance(to match: LogIndex) {
        guard match > self.match else { return }
        self.match = match
        next = max(next, match + 1)
        inflight.free(through: match)
    }

    /// Forgets what was known about the member's log, because the member has a new one.
    mutating func restart(from next: LogIndex) {
        match = .zero
        checkpoint = Checkpoint()
        roundAcknowledged = 0
        keptUpTicks = 0
        probe(from: next)
    }

    func mayReceive(_ settings: Settings) -> Bool {
        switch mode {
        case .probe: !isPaused && !awaitsLogRead
        case .replicate: !awaitsLogRead && !inflight.isFull(settings)
        case .snapshot: false
        }
    }
}

extension Progress: CustomStringConvertible {
    /// Formats as `2: replicate match 7 next 9 inflight 1`.
    var description: String {
        "\(id): \(mode) match \(match) next \(next) inflight \(inflight.count)"
            + (isPaused ? " paused" : "") + (isRolledBack ? " rolled back" : "")
            + (incarnation.map { " \($0)" } ?? "") + " silent \(silentTicks)"
    }
}
