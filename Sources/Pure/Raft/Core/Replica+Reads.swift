/// Linearizable reads without writing to the log: dissertation section 6.4.
///
/// The leader notes its commit index. A round of heartbeats then shows that it was still the leader
/// after the reads arrived: a quorum of each half must answer that round or a later one. Reads that
/// arrive meanwhile share the next round. The leader serves no read before it has committed an
/// entry of its own term, since it doesn't know the commit index until then.
///
/// Two shortcuts save messages, and neither trusts a clock:
/// - A follower's request shows its term after its reads arrived, as an answer to a round would.
///   So the leader answers at once if the two of them are a quorum.
/// - A round for reads goes only to the quorum that answered the last full round first. If one of
///   those members stays silent, the next regular heartbeat confirms the reads.
///
/// With leases (`Settings.usesLeases`) a round that a quorum has answered confirms the leadership
/// until `Settings.leaseTicks` after the round was **sent**: all members that answered refuse votes
/// for longer than that. This trusts clocks to differ by at most `clockDriftPercent`, and the
/// caller to report missed ticks (`Input.late`).
struct PendingReads: Hashable, Sendable {
    enum ReadOrigin: Hashable, Sendable {
        case local(ReadID)
        case remote(NodeID, attempt: UInt64)
    }

    /// Reads that aren't yet waiting for a heartbeat round, and haven't been forwarded to the
    /// leader.
    fileprivate var waiting: [ReadOrigin] = []
    /// Reads that wait for the leader's current heartbeat round.
    fileprivate var confirming: [ReadOrigin] = []
    fileprivate var round: UInt64 = 0
    fileprivate var index = LogIndex.zero
    /// Reads that this follower has forwarded to the leader. Each attempt has its own number.
    /// Numbers start at random, so that answers from before a restart don't match.
    fileprivate var asked: [ReadOrigin] = []
    fileprivate var attempt: UInt64
    /// The number of the first request to the leader for the currently forwarded reads. An answer
    /// to this or any later attempt is accepted. Otherwise reads would never finish if a round trip
    /// took longer than the retry interval.
    fileprivate var attemptFirst: UInt64 = 0
    fileprivate var attemptTicks = 0
    /// Confirmed reads whose index is not applied yet. Indexes ascend at a leader. At a follower
    /// they may not, because the answers can come from two leaders.
    fileprivate var unapplied: [ConfirmedRead] = []
    fileprivate struct ConfirmedRead: Hashable, Sendable {
        let id: ReadID
        let index: LogIndex
    }

    init(attempt: UInt64) { self.attempt = attempt }

    var count: Int { waiting.count + confirming.count + asked.count + unapplied.count }

    var isEmpty: Bool {
        waiting.isEmpty && confirming.isEmpty && asked.isEmpty && unapplied.isEmpty
    }
}

extension Replica {
    mutating func read(_ id: ReadID, _ effects: inout Effects) {
        guard readers.count < settings.pendingReadCountMax else {
            return effects.reads.append(
                ReadAnswer(
                    id: id, outcome: .overloaded(countMax: settings.pendingReadCountMax)))
        }
        // A member without the state can't serve reads, whatever its applied index is.
        guard leader != nil, holdsState else {
            return effects.reads.append(ReadAnswer(id: id, outcome: .refused(leader: leader)))
        }
        if isQuiescent { wake(&effects) }
        readers.waiting.append(.local(id))
    }

    mutating func readRequested(_ attempt: UInt64, in message: Message, _ effects: inout Effects) {
        let member = message.from
        guard role == .leader, readers.count < settings.pendingReadCountMax else {
            return send(.readAnswer(attempt: attempt, index: nil), to: member, &effects)
        }
        if isQuiescent { wake(&effects) }
        if commit >= leadership.termStart, confirmsLeadership(message) {
            return send(.readAnswer(attempt: attempt, index: commit), to: member, &effects)
        }
        readers.waiting.append(.remote(member, attempt: attempt))
    }

    /// Whether the sender of a message was in this leader's term, and forms a quorum with it.
    private func confirmsLeadership(_ message: Message) -> Bool {
        guard message.term == term, let position = position(of: message.from),
            peers[position].incarnation == message.incarnation
        else { return false }
        return isQuorum { $0.id == message.from }
    }

    /// Whether this leader and the trusted voters among the chosen peers are a quorum.
    private func isQuorum(_ isChosen: (Progress) -> Bool) -> Bool {
        quorumValue(own: 1) { isChosen($0) ? 1 : 0 } > 0
    }

    /// Advances the pending reads as far as possible.
    mutating func serveReads(_ effects: inout Effects) {
        // This member may have become a witness since the reads arrived.
        if isWitness && !readers.isEmpty { refuseReads(&effects) }
        guard !readers.waiting.isEmpty || !readers.confirming.isEmpty else { return }
        guard role == .leader else { return forwardReads(&effects) }
        confirmRound(&effects)
        guard !readers.waiting.isEmpty, readers.confirming.isEmpty,
            commit >= leadership.termStart
        else { return }
        swap(&readers.waiting, &readers.confirming)
        readers.index = commit
        if holdsLease { return finishRound(&effects) }
        startHeartbeatRound(&effects, toFastestOnly: isQuorum(\.isAmongFastest))
        readers.round = leadership.round
        // Confirm the reads at once if this member alone is a quorum.
        confirmRound(&effects)
    }

    private mutating func confirmRound(_ effects: inout Effects) {
        guard !readers.confirming.isEmpty, roundConfirmed >= readers.round else { return }
        finishRound(&effects)
    }

    private mutating func finishRound(_ effects: inout Effects) {
        for reader in readers.confirming {
            switch reader {
            case .local(let id):
                readers.unapplied.append(PendingReads.ConfirmedRead(id: id, index: readers.index))
            case .remote(let member, let attempt):
                send(.readAnswer(attempt: attempt, index: readers.index), to: member, &effects)
            }
        }
        readers.confirming.removeAll(keepingCapacity: true)
    }

    /// The latest heartbeat round that a quorum has answered (in joint consensus, of both the old
    /// and the new voters).
    private var roundConfirmed: UInt64 {
        quorumValue(own: leadership.round, \.roundAcknowledged)
    }

    /// The highest value that a quorum has reached, of this leader and its trusted voters.
    private func quorumValue(own: UInt64, _ value: (Progress) -> UInt64) -> UInt64 {
        let membership = membership
        return membership.configuration.committedIndex { [peers, id] voter in
            if voter == id { return LogIndex(own) }
            guard let peer = peers.first(where: { $0.id == voter }), peer.counts(in: membership)
            else { return .zero }
            return LogIndex(value(peer))
        }.rawValue
    }

    /// Records the first quorum that answers a full round.
    mutating func noteFastestQuorum() {
        guard let round = leadership.roundToRank, roundConfirmed >= round else { return }
        leadership.roundToRank = nil
        for position in peers.indices {
            peers[position].isAmongFastest =
                peers[position].roundAcknowledged >= round
                && peers[position].counts(in: membership)
        }
    }

    /// Answers the confirmed reads whose index is now applied.
    mutating func releaseReads(_ effects: inout Effects) {
        guard !readers.unapplied.isEmpty else { return }
        let applied = applied
        for read in readers.unapplied where read.index <= applied {
            effects.reads.append(ReadAnswer(id: read.id, outcome: .ready(read.index)))
        }
        readers.unapplied.removeAll { $0.index <= applied }
    }

    // MARK: Leases

    mutating func extendLease() {
        guard settings.usesLeases else { return }
        let confirmed = roundConfirmed
        guard let round = leadership.rounds.last(where: { $0.number <= confirmed }) else { return }
        leadership.leaseStartTick = max(leadership.leaseStartTick ?? 0, round.sentAtTick)
    }

    package var holdsLease: Bool {
        guard settings.usesLeases, role == .leader, leadership.transfer == nil,
            !leadership.isLeaseVoid, let start = leadership.leaseStartTick
        else { return false }
        return leaseClock - start < settings.leaseTicks
    }

    /// Ticks since the start, including the ticks that the caller missed.
    var leaseClock: Int { now + lateTicks }

    // MARK: At a follower

    private mutating func forwardReads(_ effects: inout Effects) {
        guard readers.asked.isEmpty, let leader, leader != id else { return }
        swap(&readers.asked, &readers.waiting)
        readers.attemptFirst = readers.attempt &+ 1
        requestReadIndex(leader, &effects)
    }

    private mutating func requestReadIndex(_ leader: NodeID, _ effects: inout Effects) {
        readers.attempt &+= 1
        readers.attemptTicks = 0
        send(.readRequest(attempt: readers.attempt), to: leader, &effects)
    }

    mutating func readAnswered(
        _ attempt: UInt64, _ index: LogIndex?, _ effects: inout Effects
    ) {
        let age = readers.attempt &- attempt
        guard age <= readers.attempt &- readers.attemptFirst, !readers.asked.isEmpty else {
            return
        }
        for case .local(let id) in readers.asked {
            if let index {
                readers.unapplied.append(PendingReads.ConfirmedRead(id: id, index: index))
            } else {
                effects.reads.append(ReadAnswer(id: id, outcome: .refused(leader: leader)))
            }
        }
        readers.asked.removeAll(keepingCapacity: true)
    }

    mutating func tickReads(_ effects: inout Effects) {
        guard !readers.asked.isEmpty, let leader, leader != id else { return }
        readers.attemptTicks += 1
        // The request or its answer was lost, so retry as a new attempt.
        if readers.attemptTicks >= max(2, settings.electionTicks / 2) {
            requestReadIndex(leader, &effects)
        }
    }

    /// Refuses pending reads after the leader has changed or is lost, so that their callers retry.
    mutating func refuseReads(_ effects: inout Effects) {
        for reader in readers.waiting + readers.confirming + readers.asked {
            switch reader {
            case .local(let id):
                effects.reads.append(ReadAnswer(id: id, outcome: .refused(leader: nil)))
            case .remote(let member, let attempt):
                send(.readAnswer(attempt: attempt, index: nil), to: member, &effects)
            }
        }
        // Refuse confirmed reads too: a removed member gets no more entries, so they would wait
        // forever.
        for read in readers.unapplied {
            effects.reads.append(ReadAnswer(id: read.id, outcome: .refused(leader: nil)))
        }
        readers.waiting.removeAll(keepingCapacity: true)
        readers.confirming.removeAll(keepingCapacity: true)
        readers.asked.removeAll(keepingCapacity: true)
        readers.unapplied.removeAll(keepingCapacity: true)
    }
}
