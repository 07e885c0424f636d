/// A message between two members. Messages may be lost, duplicated, delayed and reordered; each
/// part of the core explains why that is harmless.
package struct Message: Hashable, Sendable {
    package let from: NodeID
    package let to: NodeID
    /// The incarnation of the sender's store.
    package let incarnation: Incarnation
    /// The sender's current term, in every kind of message.
    package let term: Term
    package let body: Body

    package init(from: NodeID, to: NodeID, incarnation: Incarnation, term: Term, body: Body) {
        self.from = from
        self.to = to
        self.incarnation = incarnation
        self.term = term
        self.body = body
    }

    package enum Body: Hashable, Sendable {
        case voteRequest(VoteRequest)
        case voteAnswer(VoteAnswer)
        case append(Append)
        case heartbeat(Heartbeat)
        /// Acknowledges an append or a heartbeat.
        case acknowledge(Acknowledgement)
        case offerSnapshot(SnapshotDescription)
        /// Asks a member that has the snapshot for a piece of it. The piece itself travels outside
        /// the core.
        case pullSnapshot(SnapshotID, offset: UInt64)
        /// The sender doesn't have that snapshot, or no longer has it.
        case missSnapshot(SnapshotID)
        /// The leader tells its successor to campaign at once.
        case campaignNow
        case readRequest(attempt: UInt64)
        /// The leader's answer to a follower's read request: the index that must be applied for the
        /// reads to be linearizable. Nil if the sender can't tell.
        case readAnswer(attempt: UInt64, index: LogIndex?)
        case propose(ProposalID, [[UInt8]])
        case proposalAnswer(ProposalID, ProposalOutcome)
    }
}

package struct VoteRequest: Hashable, Sendable {
    /// Asks whether the sender would win, without changing any member's term.
    package let isPreVote: Bool
    /// The term that the sender wants to lead: its current term, or the next one in a pre-vote.
    package let campaignTerm: Term
    /// Numbers the sender's election attempt. Answers count only for this attempt.
    package let round: UInt64
    package let lastIndex: LogIndex
    package let lastTerm: Term
    /// The old leader asked for this campaign, so voters need not wait for its timeout.
    package let isTransfer: Bool

    package init(
        isPreVote: Bool, campaignTerm: Term, round: UInt64, lastIndex: LogIndex, lastTerm: Term,
        isTransfer: Bool
    ) {
        self.isPreVote = isPreVote
        self.campaignTerm = campaignTerm
        self.round = round
        self.lastIndex = lastIndex
        self.lastTerm = lastTerm
        self.isTransfer = isTransfer
    }
}

package struct VoteAnswer: Hashable, Sendable {
    package let isPreVote: Bool
    package let campaignTerm: Term
    package let round: UInt64
    package let isGranted: Bool

    package init(isPreVote: Bool, campaignTerm: Term, round: UInt64, isGranted: Bool) {
        self.isPreVote = isPreVote
        self.campaignTerm = campaignTerm
        self.round = round
        self.isGranted = isGranted
    }
}

package struct Append: Hashable, Sendable {
    /// The entry before the first one sent: the receiver's log must hold it.
    package let previousIndex: LogIndex
    package let previousTerm: Term
    package let entries: Entries
    package let commit: LogIndex
    /// The leader's latest heartbeat round when it sent this.
    package let round: UInt64

    package init(
        previousIndex: LogIndex, previousTerm: Term, entries: Entries, commit: LogIndex,
        round: UInt64
    ) {
        self.previousIndex = previousIndex
        self.previousTerm = previousTerm
        self.entries = entries
        self.commit = commit
        self.round = round
    }
}

package struct Heartbeat: Hashable, Sendable {
    /// The round number, which grows with each round of heartbeats within a term.
    package let round: UInt64
    /// The commit index, capped at the index that the receiver has acknowledged.
    package let commit: LogIndex
    /// The leader's own durable index.
    package let durable: LogIndex
    /// Ticks since the leader's disk last answered.
    package let diskProbeAgeTicks: Int
    /// Asks the group to become quiescent: everything is replicated, committed and acknowledged.
    package let asksQuiescence: Bool

    package init(
        round: UInt64, commit: LogIndex, durable: LogIndex, diskProbeAgeTicks: Int,
        asksQuiescence: Bool
    ) {
        self.round = round
        self.commit = commit
        self.durable = durable
        self.diskProbeAgeTicks = diskProbeAgeTicks
        self.asksQuiescence = asksQuiescence
    }
}

package struct Acknowledgement: Hashable, Sendable {
    /// The latest heartbeat round the sender has seen from this leader.
    package let round: UInt64
    /// The last index that is durable at the sender and known to match the leader's log.
    package let match: LogIndex
    /// The last index that is known to match the leader's log, whether durable or not.
    package let received: LogIndex
    /// The last index that is durable at the sender, whether it matches or not.
    package let durable: LogIndex
    package let diskProbeAgeTicks: Int
    package let rejection: Rejection?

    /// The append did not match. The sender's log may agree with the leader's up to the hint, but
    /// not between the hint and the rejected index.
    package struct Rejection: Hashable, Sendable {
        /// The refused append's previous index.
        package let previousIndex: LogIndex
        package let hintIndex: LogIndex
        package let hintTerm: Term

        package init(previousIndex: LogIndex, hintIndex: LogIndex, hintTerm: Term) {
            self.previousIndex = previousIndex
            self.hintIndex = hintIndex
            self.hintTerm = hintTerm
        }
    }

    package init(
        round: UInt64, match: LogIndex, received: LogIndex, durable: LogIndex,
        diskProbeAgeTicks: Int,
        rejection: Rejection? = nil
    ) {
        self.round = round
        self.match = match
        self.received = received
        self.durable = durable
        self.diskProbeAgeTicks = diskProbeAgeTicks
        self.rejection = rejection
    }
}

extension Message: CustomStringConvertible {
    /// Formats as `1→2 term 3 append 7/2 +2 [8/3 command(5), 9/3 empty] commit 7 round 4`.
    package var description: String { "\(from)→\(to) term \(term) \(body)" }
}

extension Message.Body: CustomStringConvertible {
    package var description: String {
        switch self {
        case .voteRequest(let request):
            "\(request.isPreVote ? "pre-vote" : "vote")? term \(request.campaignTerm) "
                + "round \(request.round) last \(request.lastIndex)/\(request.lastTerm)"
                + (request.isTransfer ? " transfer" : "")
        case .voteAnswer(let answer):
            "\(answer.isPreVote ? "pre-vote" : "vote") \(answer.isGranted ? "granted" : "refused") "
                + "term \(answer.campaignTerm) round \(answer.round)"
        case .append(let append):
            "append \(append.previousIndex)/\(append.previousTerm) +\(append.entries.count) "
                + "[\(append.entries.text)] commit \(append.commit) round \(append.round)"
        case .heartbeat(let heartbeat):
            "heartbeat round \(heartbeat.round) commit \(heartbeat.commit) "
                + "durable \(heartbeat.durable)"
                + (heartbeat.asksQuiescence ? " quiesce" : "")
        case .acknowledge(let answer):
            "acknowledge round \(answer.round) match \(answer.match) "
                + "received \(answer.received) durable \(answer.durable)"
                + (answer.rejection.map {
                    " rejects \($0.previousIndex) hint \($0.hintIndex)/\($0.hintTerm)"
                } ?? "")
        case .offerSnapshot(let snapshot): "offer snapshot \(snapshot)"
        case .pullSnapshot(let id, let offset): "pull snapshot \(id) from \(offset)"
        case .missSnapshot(let id): "miss snapshot \(id)"
        case .campaignNow: "campaign now"
        case .readRequest(let attempt): "read? attempt \(attempt)"
        case .readAnswer(let attempt, let index):
            "read attempt \(attempt) \(index.map { "at \($0)" } ?? "refused")"
        case .propose(let id, let commands): "propose \(id) ×\(commands.count)"
        case .proposalAnswer(let id, let outcome): "proposal \(id) \(outcome)"
        }
    }
}
