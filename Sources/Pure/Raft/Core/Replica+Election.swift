/// Elections: Raft paper section 5.2, pre-vote (dissertation 9.6) and check-quorum always on.
///
/// A member that has lost contact with its leader first asks whether it would be elected
/// (pre-vote). A pre-vote raises no term. So a member that returns from a partition, or is only
/// partly reachable, doesn't disrupt the group. Members that hear a leader refuse both kinds of
/// vote.
///
/// - follower: hears a leader or waits for one. Becomes preCandidate on a timeout.
/// - preCandidate: has requested pre-votes. Becomes candidate with a quorum, and follower without
///   one.
/// - candidate: in a new term, has voted for itself; its own vote counts once it is durable.
/// - leader: until it hears of a newer term, loses its quorum, steps down or is removed.
extension Replica {
    mutating func tickElection(_ effects: inout Effects) {
        electionElapsedTicks += 1
        // A member with a full or stalled disk campaigns after all others. It is still better than
        // no leader.
        let handicapTicks = isDiskFit ? 0 : 2 * settings.electionTicks
        guard electionElapsedTicks >= electionTimeoutTicks + handicapTicks else { return }
        electionElapsedTicks = 0
        drawElectionTimeout()
        if mayCampaign { return startPreVote(&effects) }
        if leader != nil || role != .follower { becomeFollower(term, leader: nil, &effects) }
        searchLeader(&effects)
    }

    /// A learner, or a member that has lost its data, needs a leader but may not become one. The
    /// other members may be quiescent and know nothing of that. A request for a pre-vote wakes them
    /// (`answerVote`); it raises no term, and its answers don't count.
    private mutating func searchLeader(_ effects: inout Effects) {
        guard membership[id] != nil || membership.members.isEmpty else { return }
        searchCount += 1
        // Search for a leader less and less often, because there may be no member left to answer or
        // to admit this one.
        guard searchCount.nonzeroBitCount == 1 || searchCount % 64 == 0 else { return }
        let voters = Array(configuration.voters)
        requestVotes(
            of: voters.isEmpty ? knownPeers : voters, isPreVote: true, isTransfer: false,
            &effects)
    }

    /// Handles `Input.campaign`: campaigns at once, unless this member may have granted a lease.
    mutating func campaignWhenAsked(_ effects: inout Effects) {
        guard role != .leader, mayCampaign else { return }
        guard !settings.usesLeases || leaderSilentTicks >= settings.electionTicks else { return }
        startPreVote(&effects)
    }

    /// Handles the leader's `campaignNow`. Skips the pre-vote, because the other members still hear
    /// the leader.
    mutating func campaignForTransfer(_ message: Message, _ effects: inout Effects) {
        guard message.term == term, message.from == leader, role != .leader, mayCampaign else {
            return
        }
        startVote(isTransfer: true, &effects)
    }

    /// A voter may campaign. So may a member whose removal is in the log but not yet committed: its
    /// log may be the only one that can commit the removal (dissertation 4.2.2). Its own vote
    /// doesn't count then, and it steps down when the change is committed.
    var mayCampaign: Bool {
        let isVoter = membership.admits(id, incarnation) || membershipIndex <= commit
        let membership = isVoter ? membership : log.membership(asOf: commit).membership
        guard let member = membership[id], !member.isWitness, member.priority > 0 else {
            return false
        }
        return membership.admits(id, incarnation) && !abstains
            && incoming?.isInstalling != true
    }

    /// Picks a random timeout of one to two times `electionTicks`, plus a delay for lower
    /// priorities. So the preferred member usually campaigns first, and every other member still
    /// gets its turn.
    mutating func drawElectionTimeout() {
        let highest = membership.members.map(\.priority).max() ?? 0
        let steps = Int(highest) - Int(membership[id]?.priority ?? highest)
        let (least, spread) = fastElectionTicks ?? (settings.electionTicks, settings.electionTicks)
        electionTimeoutTicks =
            least + draws.next(below: spread) + steps * settings.priorityDelayTicks
    }

    /// The shortened timeout after the connection to the leader closed. It doubles with each failed
    /// round: the votes may have split, or writing a vote may take longer than a round.
    private var fastElectionTicks: (least: Int, spread: Int)? {
        guard let rounds = fastElectionRounds else { return nil }
        let least = settings.lostLeaderTicks << min(rounds, 8)
        return least < settings.electionTicks ? (least, 2 * least) : nil
    }

    /// Shortens the election timeout, because the connection to the leader's node has closed.
    ///
    /// When a process dies, all its connections close at once, long before its silence would be
    /// noticed. Members that also lost their connection vote for this one. Members that still hear
    /// the leader refuse, and one heartbeat restores the normal timeout.
    ///
    /// Leases forbid this, because they rely on votes being refused for as long as a lease may
    /// last.
    mutating func handleLeaderDisconnect() {
        guard !settings.usesLeases, fastElectionRounds == nil else { return }
        fastElectionRounds = 0
        leaderSilentTicks = max(leaderSilentTicks, settings.electionTicks)
        electionElapsedTicks = 0
        drawElectionTimeout()
    }

    /// Restores the normal election timeout, because a leader was heard.
    mutating func restoreElectionTimeout() {
        guard fastElectionRounds != nil else { return }
        fastElectionRounds = nil
        drawElectionTimeout()
    }

    private mutating func startPreVote(_ effects: inout Effects) {
        becomeFollower(term, leader: nil, &effects)
        role = .preCandidate
        noteRole(&effects)
        fastElectionRounds? += 1
        startRound()
        ballots.append(ReceivedVote(voter: id, isGranted: true))
        if configuration.outcome(ballot) == .won {
            startVote(isTransfer: false, &effects)
        } else {
            requestVotes(
                of: configuration.voters, isPreVote: true, isTransfer: false, &effects)
        }
    }

    private mutating func startVote(isTransfer: Bool, _ effects: inout Effects) {
        becomeFollower(term.next, leader: nil, &effects)
        role = .candidate
        vote = id
        noteRole(&effects)
        startRound()
        let own = VoteAnswer(isPreVote: false, campaignTerm: term, round: round, isGranted: true)
        // Votes may be requested while this member's own vote is being written. The other votes are
        // binding even if this member crashes before it counts them.
        requestVotes(
            of: configuration.voters, isPreVote: false, isTransfer: isTransfer, &effects)
        sendWhenDurable(.voteAnswer(own), to: id, &effects)
    }

    private mutating func startRound() {
        round &+= 1
        ballots.removeAll(keepingCapacity: true)
        electionElapsedTicks = 0
        drawElectionTimeout()
    }

    private mutating func requestVotes(
        of voters: some Sequence<NodeID>, isPreVote: Bool, isTransfer: Bool,
        _ effects: inout Effects
    ) {
        let request = VoteRequest(
            isPreVote: isPreVote, campaignTerm: isPreVote ? term.next : term, round: round,
            lastIndex: log.last, lastTerm: log.lastTerm, isTransfer: isTransfer)
        for voter in voters where voter != id {
            send(.voteRequest(request), to: voter, &effects)
        }
    }

    // MARK: Voting

    mutating func answerVote(
        _ request: VoteRequest, of message: Message, _ effects: inout Effects
    ) {
        // The sender has lost contact with the leader, so wake up and watch the leader too.
        if isQuiescent { wake(&effects) }
        guard !abstains(from: request) else { return }
        func answer(_ isGranted: Bool) -> Message.Body {
            .voteAnswer(
                VoteAnswer(
                    isPreVote: request.isPreVote, campaignTerm: request.campaignTerm,
                    round: request.round, isGranted: isGranted))
        }
        // Leader stickiness applies to votes and pre-votes, and leases depend on it. A leader that
        // asked for a transfer has given up its lease.
        let hearsLeader = role == .leader || leaderSilentTicks < settings.electionTicks
        if hearsLeader && !request.isTransfer {
            return send(answer(false), to: message.from, &effects)
        }
        let isUpToDate =
            (request.lastTerm, request.lastIndex) >= (log.lastTerm, log.last)
        if request.isPreVote {
            return send(
                answer(request.campaignTerm > term && isUpToDate), to: message.from, &effects)
        }
        if request.campaignTerm > term {
            becomeFollower(request.campaignTerm, leader: nil, &effects)
        }
        // A vote is granted again to the same candidate in this term, because the first answer may
        // be lost. The answer always waits until the vote is durable.
        let isFree = vote == nil || vote == message.from
        let isGranted =
            request.campaignTerm == term && isFree && isUpToDate
            && !abstains(from: request)
            && (leader == nil || vote == message.from)
        if isGranted {
            if role != .follower { becomeFollower(term, leader: nil, &effects) }
            if vote == nil {
                vote = message.from
                hardStateChanged = true
            }
            electionElapsedTicks = 0
        }
        sendWhenDurable(answer(isGranted), to: message.from, &effects)
    }

    mutating func count(
        _ answer: VoteAnswer, of message: Message, _ effects: inout Effects
    ) {
        // Ignore answers to an earlier round, or to a candidacy that is over.
        guard answer.round == round,
            role == (answer.isPreVote ? .preCandidate : .candidate),
            answer.campaignTerm == (answer.isPreVote ? term.next : term)
        else { return }
        // Ignore a vote from a store that the membership doesn't name: after a disk wipe, the voter
        // has forgotten its earlier votes.
        guard message.from == id || membership.admits(message.from, message.incarnation) else {
            return
        }
        guard ballot(of: message.from) == nil else { return }
        ballots.append(ReceivedVote(voter: message.from, isGranted: answer.isGranted))
        switch configuration.outcome(ballot) {
        case .pending: break
        case .lost: becomeFollower(term, leader: nil, &effects)
        case .won where answer.isPreVote: startVote(isTransfer: false, &effects)
        // Don't lead before this member's own vote is durable, even if the other votes suffice. A
        // leader that loses its term in a crash could be elected twice in that term.
        case .won where ballot(of: id) == nil: break
        case .won: becomeLeader(&effects)
        }
    }

    private func ballot(of voter: NodeID) -> Bool? {
        ballots.first { $0.voter == voter }?.isGranted
    }

    private var ballot: (NodeID) -> Bool? { ballot(of:) }

    // MARK: Leading

    mutating func becomeLeader(_ effects: inout Effects) {
        // The leader's first entry commits all earlier entries, and so establishes the commit
        // index.
        lead(with: .empty, &effects)
    }

    mutating func lead(with first: Payload, _ effects: inout Effects) {
        role = .leader
        fastElectionRounds = nil
        refuseReads(&effects)
        leader = id
        termLeader = id
        ballots.removeAll(keepingCapacity: true)
        peers.removeAll(keepingCapacity: true)
        leadership = LeaderState()
        leadership.termStart = log.last + 1
        leadership.noteUncommitted(
            through: log.last, byteCount: log.window.byteCount(from: commit + 1))
        noteRole(&effects)
        leadership.lastBefore = log.last
        leadership.lastNow = log.last
        trackMembers()
        appendOwn(first, &effects)
        // Update the peers again, because the leader's first entry may change the membership.
        trackMembers()
        startHeartbeatRound(&effects)
    }

    mutating func endLeadership(_ effects: inout Effects) {
        if leadership.transfer?.isTargetTold == true {
            handedTo = leadership.transfer?.target
        } else {
            endTransfer(succeeded: false, &effects)
        }
        loseProposals(&effects)
        refuseReads(&effects)
        peers.removeAll(keepingCapacity: true)
        leadership = LeaderState()
        electionElapsedTicks = 0
        verified = commit
        isQuiescent = false
    }

    /// Steps down voluntarily, which leaves the term without a leader.
    mutating func stepDown(_ reason: Notice.StepDownReason, _ effects: inout Effects) {
        effects.notices.append(.leadershipGivenUp(reason))
        becomeFollower(term, leader: nil, &effects)
        drawElectionTimeout()
    }

    /// Whether the leader has recently heard from a quorum of voters that haven't lost their data.
    /// In joint consensus, both the old and the new voters need a quorum.
    func hearsQuorum(of configuration: Configuration) -> Bool {
        let membership = membership
        let limit = settings.electionTicks
        let outcome = configuration.outcome { [peers, id] voter in
            if voter == id { return true }
            guard let peer = peers.first(where: { $0.id == voter }) else { return false }
            return peer.silentTicks < limit && peer.counts(in: membership)
        }
        return outcome == .won
    }

    mutating func tickLeader(_ effects: inout Effects) {
        for position in peers.indices {
            peers[position].silentTicks += 1
            peers[position].diskProbeAgeTicks += 1
        }
        // Check-quorum: a leader that can't hear a quorum can't commit either, and others may have
        // long elected a successor.
        guard hearsQuorum(of: configuration) else { return stepDown(.quorumLost, &effects) }
        leadership.ticks += 1
        tickTransfer(&effects)
        guard role == .leader else { return }
        tickPeers(&effects)
        if leadership.ticks % settings.heartbeatTicks == 0 { startHeartbeatRound(&effects) }
        tickQuiescence(&effects)
    }
}
