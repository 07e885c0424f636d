/// The leader's side of replication: sending entries to each member, and handling the responses.
///
/// A member is probed until it accepts an append, then sent batches without waiting for answers, up
/// to `inflightByteCountMax`. Lost messages are noticed by heartbeat rounds: each response reports
/// how much of the log has arrived, and each round remembers how far it had been sent when the
/// round began. Entries that are no longer in memory are read from disk one message at a time, so a
/// slow member costs the leader one message of memory, never a growing queue.
extension Replica {
    func position(of member: NodeID) -> Int? { peers.firstIndex { $0.id == member } }

    /// Updates `peers` to match the membership. Members that stay keep their progress.
    mutating func trackMembers() {
        let membership = membership
        peers.removeAll { membership[$0.id] == nil }
        for member in membership.members where member.id != id && position(of: member.id) == nil {
            var peer = Progress(id: member.id, isWitness: member.isWitness, next: log.last + 1)
            // Assume that the peer has the store incarnation that the membership names, until an
            // answer names another one.
            peer.incarnation = member.incarnation
            peers.append(peer)
        }
        peers.sort { $0.id < $1.id }
    }

    // MARK: Sending

    /// Sends the entries that this member lacks, as far as its window allows.
    ///
    /// This is a hot path. It reads single fields, because a copy of a peer would share its
    /// window's storage, and the next change would then copy that storage.
    mutating func send(to position: Int, _ effects: inout Effects) {
        while peers[position].mayReceive(settings) {
            let next = peers[position].next
            let previous = next - 1
            guard let previousTerm = log.term(at: previous) else {
                return needSnapshot(position, reaching: next, &effects)
            }
            guard next <= log.last else {
                // There are no new entries. Send an empty append to update the commit index, or as
                // a probe.
                let sent = peers[position].commitSent
                if peers[position].mode == .probe || (sent < commit && sent < peers[position].match)
                {
                    append([], byteCount: 0, after: previous, previousTerm, to: position, &effects)
                }
                return
            }
            guard next >= log.window.first else { return readLog(for: position, &effects) }
            let (entries, byteCount) = log.window.entries(
                from: next, through: log.last, byteCountMax: settings.messageByteCountMax)
            append(
                entries, byteCount: byteCount, after: previous, previousTerm, to: position, &effects
            )
        }
    }

    /// Sends a last message, with the commit index, to a member that is about to be removed.
    mutating func sendLast(to position: Int, _ effects: inout Effects) {
        let previous = peers[position].next - 1
        guard peers[position].mode == .replicate, let term = log.term(at: previous) else { return }
        append([], byteCount: 0, after: previous, term, to: position, &effects)
    }

    private mutating func append(
        _ entries: Entries, byteCount: Int, after previous: LogIndex, _ previousTerm: Term,
        to position: Int, _ effects: inout Effects
    ) {
        let message = Append(
            previousIndex: previous, previousTerm: previousTerm,
            entries: peers[position].isWitness ? Self.withheld(entries) : entries, commit: commit,
            round: leadership.round)
        send(.append(message), to: peers[position].id, &effects)
        peers[position].commitSent = commit
        idleTicks = 0
        if peers[position].mode == .probe {
            peers[position].isPaused = true
        } else if let last = entries.last?.index {
            peers[position].inflight.add(through: last, byteCount: byteCount)
            peers[position].next = last + 1
        }
    }

    /// The entries without their commands, as a witness receives them.
    private static func withheld(_ entries: Entries) -> Entries {
        Entries(
            entries.map { entry in
                guard case .command = entry.payload else { return entry }
                return Entry(index: entry.index, term: entry.term, payload: .withheld)
            })
    }

    private mutating func readLog(for position: Int, _ effects: inout Effects) {
        peers[position].awaitsLogRead = true
        effects.logReads.append(
            LogRead(
                purpose: .send(to: peers[position].id), first: peers[position].next,
                last: min(log.window.first - 1, log.last),
                byteCountMax: settings.messageByteCountMax))
    }

    /// Sends entries that were read from disk for a slow member, without caching them.
    mutating func logReadToSend(
        _ read: LogRead, to member: NodeID, _ entries: Entries, _ effects: inout Effects
    ) {
        guard role == .leader, let position = position(of: member), peers[position].awaitsLogRead
        else {
            return
        }
        peers[position].awaitsLogRead = false
        guard peers[position].next == read.first, peers[position].mayReceive(settings) else {
            return
        }
        guard isCurrent(entries, from: read.first) else {
            // The entries were compacted during the read, or are unreadable. A snapshot covers
            // them.
            return needSnapshot(position, reaching: read.first, &effects)
        }
        guard let previousTerm = log.term(at: read.first - 1) else {
            return needSnapshot(position, reaching: read.first, &effects)
        }
        let byteCount = entries.reduce(0) { $0 + $1.byteCount }
        guard byteCount <= settings.messageByteCountMax else {
            return fail("\(read) returned \(byteCount) bytes")
        }
        append(
            entries, byteCount: byteCount, after: read.first - 1, previousTerm, to: position,
            &effects)
    }

    /// Whether entries that were read from disk still match this log.
    func isCurrent(_ entries: Entries, from first: LogIndex) -> Bool {
        guard !entries.isEmpty else { return false }
        var expected = first
        for entry in entries {
            guard entry.index == expected, log.term(at: expected) == entry.term else {
                return false
            }
            expected += 1
        }
        return true
    }

    /// Starts a new round by sending heartbeats to all peers, or only to the fastest quorum.
    mutating func startHeartbeatRound(
        _ effects: inout Effects, asksQuiescence: Bool = false, toFastestOnly: Bool = false
    ) {
        leadership.round += 1
        noteRound()
        if !toFastestOnly, leadership.roundToRank == nil {
            leadership.roundToRank = leadership.round
        }
        for position in peers.indices where !toFastestOnly || peers[position].isAmongFastest {
            if peers[position].roundAcknowledged >= peers[position].checkpoint.round {
                peers[position].checkpoint = Progress.Checkpoint(
                    round: leadership.round, match: peers[position].match,
                    sent: peers[position].mode == .replicate ? peers[position].next - 1 : .zero)
            }
            let heartbeat = Heartbeat(
                round: leadership.round, commit: min(commit, peers[position].match),
                durable: log.durable, diskProbeAgeTicks: diskStallTicks,
                asksQuiescence: asksQuiescence)
            send(.heartbeat(heartbeat), to: peers[position].id, &effects)
        }
    }

    /// Records when a round was sent, for leases. The first round of each tick is enough.
    private mutating func noteRound() {
        guard settings.usesLeases, leadership.rounds.last?.sentAtTick != leaseClock else { return }
        let oldest = leaseClock - settings.electionTicks
        leadership.rounds.removeAll { $0.sentAtTick < oldest }
        leadership.rounds.append(
            LeaderState.HeartbeatRound(number: leadership.round, sentAtTick: leaseClock))
    }

    // MARK: Acknowledgements

    mutating func handleAcknowledgement(
        _ answer: Acknowledgement, of message: Message, _ effects: inout Effects
    ) {
        guard role == .leader, let position = position(of: message.from) else { return }
        checkIncarnation(of: position, message.incarnation, &effects)
        // Ignore an answer that is ahead of everything that this leader has sent.
        guard max(answer.match, answer.received) <= log.last,
            answer.round <= leadership.round
        else { return }
        peers[position].silentTicks = 0
        peers[position].diskProbeAgeTicks = answer.diskProbeAgeTicks
        // A stale rejection must not repeat the probe, or probes and rejections would trigger each
        // other.
        if answer.rejection == nil { peers[position].isPaused = false }
        let round = max(peers[position].roundAcknowledged, answer.round)
        peers[position].roundAcknowledged = round
        noteLoss(answer, position, &effects)
        if let rejection = answer.rejection {
            handleRejection(position, rejection)
        } else if peers[position].mode == .probe && answer.received + 1 >= peers[position].next {
            peers[position].replicate(from: answer.received + 1)
        }
        peers[position].advance(to: answer.match)
        if peers[position].mode == .snapshot
            && peers[position].match >= peers[position].snapshotFloor
            && log.term(at: peers[position].match) != nil
        {
            peers[position].replicate(from: peers[position].match + 1)
        }
        noteFastestQuorum()
        extendLease()
        if isQuiescent && peers[position].match < log.last { wake(&effects) }
    }

    /// Detects losses: compares an answer with what the member was sent, and had acknowledged,
    /// before the answered round.
    private mutating func noteLoss(
        _ answer: Acknowledgement, _ position: Int, _ effects: inout Effects
    ) {
        let checkpoint = peers[position].checkpoint
        guard answer.round >= checkpoint.round, answer.rejection == nil else { return }
        if answer.durable < checkpoint.match {
            return noteRollback(position, durable: answer.durable, &effects)
        }
        guard peers[position].mode == .replicate, answer.received < checkpoint.sent else { return }
        // A message was lost, or the member has restarted and verifies its log again.
        let match = peers[position].match
        if answer.received >= match {
            peers[position].replicate(from: answer.received + 1)
        } else {
            peers[position].probe(from: match + 1)
        }
        // Answers that are still in flight must not make the resent entries look lost.
        peers[position].checkpoint.round = leadership.round + 1
        peers[position].checkpoint.sent = .zero
    }

    /// Handles a rejected append: searches for the index where the logs agree, one term at a time.
    private mutating func handleRejection(_ position: Int, _ rejection: Acknowledgement.Rejection) {
        let peer = peers[position]
        // A rejection is stale if the member has since acknowledged that index.
        guard rejection.previousIndex > peer.match, rejection.previousIndex <= log.last else {
            return
        }
        switch peer.mode {
        case .snapshot: return
        case .probe: guard rejection.previousIndex + 1 == peer.next else { return }
        case .replicate: guard rejection.previousIndex < peer.next else { return }
        }
        let agreeing = log.terms.lastIndex(
            withTermAtMost: rejection.hintTerm, upTo: rejection.hintIndex)
        let next = min(rejection.previousIndex, max(agreeing, log.base.index) + 1)
        if rejection.hintIndex < log.base.index {
            // The two logs may agree only in the compacted part, and then the follower needs a
            // snapshot.
            peers[position].probe(from: max(peer.match, rejection.hintIndex) + 1)
        } else {
            peers[position].probe(from: max(peer.match + 1, next))
        }
    }

    mutating func unreachable(_ member: NodeID) {
        if member == leader { return handleLeaderDisconnect() }
        guard role == .leader, let position = position(of: member) else { return }
        peers[position].isAmongFastest = false
        guard peers[position].mode == .replicate else { return }
        peers[position].probe(from: peers[position].match + 1)
        // Pause appends until the member answers again. Heartbeats are enough until then.
        peers[position].isPaused = true
    }

    /// The leader's view of the other members, for status pages and plans; empty unless this member
    /// leads.
    package var memberStatuses: [MemberStatus] {
        let membership = membership
        return peers.map { peer in
            MemberStatus(
                id: peer.id, match: peer.match, silentTicks: peer.silentTicks,
                keptUpTicks: peer.keptUpTicks, needsSnapshot: peer.mode == .snapshot,
                isDistrusted: peer.isDistrusted(in: membership))
        }
    }

    /// Whether another voter also has the group's data. A follower knows that its leader has the
    /// data. A leader knows it after its first answers, and returns nil until then.
    package var isCopied: Bool? {
        let membership = membership
        if membership.isOnlyCopy(at: id) { return false }
        guard role == .leader else { return leader == nil ? nil : true }
        let isCopied = peers.contains {
            configuration.isVoter($0.id) && membership[$0.id]?.isWitness == false
                && $0.mode != .snapshot && $0.match >= log.base.index && $0.match > .zero
                && !$0.isDistrusted(in: membership)
        }
        return isCopied || leadership.ticks >= settings.electionTicks ? isCopied : nil
    }

    /// Advances the leader's timers for each peer.
    mutating func tickPeers(_ effects: inout Effects) {
        for position in peers.indices { tickOffer(position, &effects) }
        updateCatchUpStatus()
    }
}

package struct MemberStatus: Hashable, Sendable {
    package let id: NodeID
    /// The last matching index that is durable on the member.
    package let match: LogIndex
    package let silentTicks: Int
    /// Ticks for which the member has kept up.
    package let keptUpTicks: Int
    package let needsSnapshot: Bool
    package let isDistrusted: Bool
}
