/// One member of a Raft group, as a value: inputs and ticks go in, effects come out.
///
/// # The caller's manual
///
/// Create a `Replica` from a `InitialState`, which describes the store's contents. Then pass every event
/// to `step`, one input at a time, and carry out the resulting `Effects`. Several steps may fill
/// one `Effects` before it is carried out. The core never waits: keep stepping while a write, an
/// apply or a read from disk is under way.
///
/// **What to do with effects, in this order:**
/// 1. `violation`: stop this member and report it. Nothing else is in the effects.
/// 2. `writes`: hand them to the journal, in order. Each is atomic, and none may become durable
///    before those with lower numbers. When a write is durable (after the fsync), pass
///    `persisted(number)`; the last number of a batch stands for all earlier ones. If the entries
///    don't fit on the disk, make term and vote durable alone and pass `promised(number)`.
/// 3. `messages`: send them at once, in parallel with the writes. Votes and acknowledgements stay
///    inside the core until their write is `persisted`, so no message has to wait. Loss,
///    duplication and reordering are harmless. A duplicated `propose` request appears twice in the
///    log; the state machine detects that by its request id.
/// 4. `applies`: apply them in order, in another queue. They include entries of all kinds, so
///    indexes have no gaps. Pass `applied(index)` for finished entries. `SnapshotStep.install` goes
///    into the same queue, after the earlier applies.
/// 5. `logReads`, `snapshots`: in any order, in parallel with everything else.
/// 6. `answers`, `reads`: pass them to the callers. A `ready` read may be answered from the applied
///    state at once.
///
/// **Completions** may come at any later time, but in order: `persisted` numbers and `applied`
/// indexes ascend. A completion for work that has become obsolete is ignored.
///
/// **After a crash** the store may hold all, some or none of the writes that were not persisted.
/// Each write must be atomic, and all writes before it must be present. Create the `InitialState` from
/// the store, with a new seed.
///
/// **State machine.** Flush its state separately from the log, with its index, term and membership.
/// Then pass `flushed(index)`, and the core compacts the log (a `Write` with a `base`).
///
/// **Time.** Pass `tick` at equal intervals. A quiescent group (`isQuiescent`) needs no ticks.
/// Report disk probes with `disk`, more often than `diskStallTicks`. A member does not lead if its
/// disk has answered neither a probe nor a write for that long.
///
/// # Where things are
///
/// | concern | file | tests |
/// |---|---|---|
/// | votes, pre-votes, rounds, priorities, stickiness | `Replica+Election` | `ElectionTests` |
/// | windows, probing, rejection hints, lost messages | `Replica+Replication` | `ReplicationTests` |
/// | appends, conflicts, acknowledgements | `Replica+Following` | `ReplicationTests`, `CommitTests` |
/// | commit by counting, own term only; apply | `Replica+Commit` | `CommitTests` |
/// | proposals, limits, answers, forwarding | `Replica+PendingProposals` | `ProposalTests` |
/// | joint changes, promotion, demotion, removal | `Replica+Membership` | `MembershipTests` |
/// | ReadIndex, leases | `Replica+Reads` | `ReadTests` |
/// | leadership transfer, stepping down | `Replica+Transfer` | `TransferTests` |
/// | compaction, snapshots | `Replica+Snapshots` | `SnapshotTests` |
/// | wiped and rolled-back disks | `Replica+Identity` | `IdentityTests` |
/// | writes, promises, the disk's health | `Replica+Writing` | `ElectionTests`, `CommitTests` |
/// | idle groups | `Replica+Quiescence` | `QuiescenceTests` |
/// | lost quorum | `Replica+Recovery` | `RecoveryTests` |
/// | invariants | `Replica+Invariants` | all, `RandomRunsSlow`, `RandomRunSlowTests` |
///
/// # Which test covers which rule
///
/// Tests are in `Tests/Unit/Pure/Raft`, scripts in `Tests/Unit/Scripts/raft`. Cases that no scripted test
/// foresees are left to `RandomRunSlowTests` and `ExplorationSlowTests` in
/// `Tests/Unit/Simulation/RaftCluster`, and to `cairn-sim raft` and `cairn-sim explore`, whose `Checker` has
/// rules of its own.
///
/// | rule | test | script |
/// |---|---|---|
/// | a vote is durable before it is sent, one per term, across a crash | `a vote is sent only once it is durable`, `one term has one vote…`, `a second request in the term…` | vote-durable |
/// | no member leads before its own vote is durable | `no member leads before its own vote is durable…` | election |
/// | a candidate's log must be at least as up to date as the voter's | `a member whose log is behind is not elected` | up-to-date |
/// | a vote counts only in its own round | `late grants of an older round don't count` | late-grants |
/// | a refusal updates the term; a pre-vote raises no term | `a refused pre-vote updates the term`, `a pre-vote changes no member's term` | pre-vote-term |
/// | stickiness and check-quorum, partial and one-way connections | `a chain A–B–C keeps its leader…`, `a leader that nobody can hear…`, `a leader that hears nobody…`, `a follower that can't hear…` | partial-connectivity, one-way-connections |
/// | a closed connection to the leader | `a follower that loses its connection…`, `a single disconnected follower…`, `with leases a closed connection…` | lost-leader |
/// | returning and removed members don't disrupt the group | `a member that returns from a long partition…`, `a removed member that did not hear of it…`, `a candidate that is removed…` | return-from-partition, removed-candidate |
/// | no entry of an old term is committed by counting replicas | `counting waits for the term's own entry`, `an entry of an old term…` | figure-8, own-entry |
/// | only durable entries count, on leader and follower | `the leader counts itself only once…`, `a follower acknowledges only what is durable`, `an older write's completion…` | leader-durable, acknowledge-durable, pending-write |
/// | commit indexes that are stale or beyond the matching log | `a commit index beyond what matches…`, `a commit index of a message overtaken…` | stale-commit |
/// | lost, duplicated and reordered appends; gaps | `a lost append is sent again…`, `duplicated and reordered appends…`, `a gap is refused, and filled` | duplicates, gap, hints |
/// | joint quorums for commits, votes, reads | `commits in…`, `a vote in…`, `reads in a joint configuration need both halves` | both-halves, joint-vote |
/// | a configuration applies when appended, and truncation undoes it | `truncating a joint entry restores the old configuration` | truncated-joint |
/// | one change at a time, planned on the latest configuration, after a commit in the leader's term | `one change is in flight…`, `a change planned on an old…`, `no change before…` | changes, change-too-early |
/// | any leader leaves the joint state | `a replacement is one joint change`, `a new leader leaves…`, `a removed leader steps down…` | removed-leader |
/// | learners | `a learner neither votes nor campaigns…`, `a newcomer learns…`, `…is demoted, and promoted again`, `…that has proven itself…` | learner, promotion |
/// | reads are linearizable | `no read is served before…`, `an old round's answers…`, `an answer to an earlier attempt…`, `a cut-off leader serves no read…`, `a follower's request confirms…`, `a round for reads goes to…` | read-term, read-rounds, read-attempt, read-follower |
/// | leases | `a lease counts from when its round was sent…`, `…at the stated drift`, `no lease during a transfer…`, `no vote is given for one lease…`, `no lease outlives…` | leases, lease-transfer, lease-start |
/// | transfer | `the target is told only when it has flushed…`, `proposals are refused meanwhile…`, `a leader whose disk has stalled…` | transfer, disk-stall |
/// | snapshot edge cases | `a snapshot past the end…`, `…in the middle…`, `…same index and another term…`, `…less than is committed…`, `a crash between installing…` | snapshot-past-end, snapshot-over-longer-log, snapshot-resumes, snapshot-crash |
/// | compaction | `the log is compacted only up to the flushed index`, `compaction waits for reachable stragglers…`, `compaction that overtakes…` | stragglers, compaction-append |
/// | bounds | `uncommitted bytes are bounded…`, `a slow follower never makes…`, `one message never exceeds…`, `appends in flight are bounded…`, `pending reads…`, `forwarded proposals…` | overload, slow-follower, message-limit |
/// | identity | `a wiped voter's grant…`, `a wiped voter's acknowledgement…`, `a rolled-back voter…`, `in the joint configuration that demotes it…`, `a damaged log neither votes nor refuses…` | wiped-vote, wiped-voter, lost-acknowledgement, damaged |
/// | epochs | `old members that return honour the epoch`, `an old member that committed something else…`, `the appointed leader acts only once…` | recovery |
/// | idle groups, and what wakes them | `QuiescenceTests` | quiescence |
/// | witnesses | `a witness votes and holds no commands`, `priority 0 and witnesses never campaign` | witness |
///
/// # Invariants
///
/// They are checked after every step, in every build. A broken invariant is reported as a
/// `violation` and freezes the core. A trap would also stop the node's other groups, and would give
/// the simulator no information.
/// 1. Term and commit index never go back.
/// 2. One leader per term.
/// 3. Nothing at or below the commit index is truncated.
/// 4. `applied <= handedOut <= commit`, and `handedOut <= durable`.
/// 5. A leader commits only entries that are durable on a quorum of each half, and only at an entry
///    of its own term.
/// 6. At most one membership change is in flight.
package struct Replica: Hashable, Sendable {
    package let id: NodeID
    package let incarnation: Incarnation
    package let settings: Settings
    package internal(set) var share: GroupResourceBudget

    // MARK: Durable once written

    package internal(set) var term: Term
    package internal(set) var vote: NodeID?
    var hardStateChanged = false
    /// Whether the next write must record that the log now begins after the applied state.
    var owesBase = false
    /// The write that made, or will make, `term` and `vote` durable.
    var hardStateWrite = WriteSequenceNumber(0)
    var log: Log

    // MARK: Progress of this member

    package internal(set) var role = Role.follower
    /// The leader that this member follows, or itself when it leads. Nil when it hears no leader.
    package internal(set) var leader: NodeID?
    /// The member that was seen to lead this term, for invariant 2 (one leader per term). It is
    /// reset only when the term changes.
    var termLeader: NodeID?
    package internal(set) var commit: LogIndex
    /// The last index that was handed out to be applied.
    var handedOut: LogIndex
    package internal(set) var applied: LogIndex
    /// The last index that is durable in the state machine.
    var flushed: LogIndex
    var applying: [ApplyingBatch] = []
    var applyingByteCount = 0
    var awaitsLogReadToApply = false

    struct ApplyingBatch: Hashable, Sendable {
        let last: LogIndex
        let byteCount: Int
    }

    var writeLast = WriteSequenceNumber(0)
    var writePersisted = WriteSequenceNumber(0)
    /// The last write whose term and vote are durable. Never behind `writePersisted`.
    package internal(set) var writePromised = WriteSequenceNumber(0)
    /// Outgoing answers to vote requests that wait until their term and vote are durable.
    var held: [HeldMessage] = []

    struct HeldMessage: Hashable, Sendable {
        let after: WriteSequenceNumber
        let message: Message
    }

    // MARK: Time and randomness

    /// Ticks since the start.
    var now = 0
    /// Ticks that the caller missed (`Input.late`). Only leases count them.
    var lateTicks = 0
    var draws: SplitMix64
    var disk = DiskHealth(probeAgeTicks: 0)

    // MARK: Election

    /// Ticks since this member last had a reason not to campaign.
    var electionElapsedTicks = 0
    var electionTimeoutTicks = 0
    /// Ticks since a leader was heard. Votes are refused until it reaches `electionTicks`. With
    /// leases it starts at zero, because the member may have granted a lease before its restart.
    var leaderSilentTicks: Int
    /// Election rounds since the connection to the leader closed. Nil while a leader is heard or
    /// merely silent.
    var fastElectionRounds: Int?
    /// Numbers the latest election attempt. Starts at random, so that answers from before a restart
    /// don't match.
    var round: UInt64
    var ballots: [ReceivedVote] = []
    /// How often this member has searched for a leader while it may not campaign itself.
    var searchCount = 0
    let knownPeers: [NodeID]
    /// The operator's appointment to lead a new epoch, kept until its term is durable.
    var appointment: RecoveryLeaderAppointment?

    struct ReceivedVote: Hashable, Sendable {
        let voter: NodeID
        let isGranted: Bool
    }

    // MARK: Following

    /// The last index that is known to match the log of this term's leader.
    var verified: LogIndex
    /// The latest heartbeat round received from this term's leader.
    var leaderRound: UInt64 = 0
    var owesAcknowledgement = false
    var rejectionOwed: Acknowledgement.Rejection?
    /// The last acknowledgement that was sent to this term's leader.
    var acknowledged = LastAcknowledgement()

    struct LastAcknowledgement: Hashable, Sendable {
        var match = LogIndex.zero
        var round: UInt64 = 0
    }

    var loss: LostLogEntries
    var isRebuildNeeded = false
    /// Whether the member lacks the state machine's data, because it was a witness, which gets no
    /// commands.
    var lacksState = false
    var incoming: IncomingSnapshot?
    /// The part of an incoming snapshot that was already stored before the restart.
    var stored: StoredSnapshot?

    struct StoredSnapshot: Hashable, Sendable {
        let id: SnapshotID
        let byteCount: UInt64
    }

    // MARK: All roles

    var proposals = PendingProposals()
    var readers: PendingReads
    var built: BuiltSnapshot?
    /// A snapshot is being built, of this index or a later one.
    var buildingFrom: LogIndex?
    package internal(set) var isQuiescent = false
    var idleTicks = 0

    // MARK: Leading

    var peers: [Progress] = []
    var leadership = LeaderState()
    /// The transfer target that this member asked to campaign, kept until a leader is known.
    var handedTo: NodeID?

    package internal(set) var violation: InvariantViolation?
    /// The term and commit index at the end of the previous step, for invariant 1 (they never
    /// decrease).
    var termBefore: Term
    var commitBefore: LogIndex

    package init(_ restart: InitialState) throws(InvariantViolation) {
        if let flaw = restart.settings.flaw { throw InvariantViolation(flaw) }
        id = restart.id
        incarnation = restart.incarnation
        settings = restart.settings
        share = restart.settings.share
        term = restart.hardState.term
        vote = restart.hardState.vote
        log = Log(restart)
        if let flaw = log.terms.flaw {
            throw InvariantViolation("the store's log is broken: \(flaw)")
        }
        guard restart.base.index <= restart.applied.index else {
            throw InvariantViolation(
                "the log begins after \(restart.base.index), but the state holds only "
                    + "\(restart.applied.index): restore the state or wipe both")
        }
        let applied = restart.applied.index
        if !log.contains(applied, restart.applied.term) {
            log.replace(by: restart.applied)
            owesBase = true
        }
        commit = min(max(restart.hardState.commit, applied), log.last)
        handedOut = applied
        self.applied = applied
        flushed = applied
        verified = commit
        loss = restart.loss
        knownPeers = restart.knownPeers
        stored = restart.stored.map { StoredSnapshot(id: $0.id, byteCount: $0.byteCount) }
        draws = SplitMix64(seed: restart.seed)
        leaderSilentTicks = settings.usesLeases ? 0 : settings.electionTicks
        round = draws.next()
        readers = PendingReads(attempt: draws.next())
        termBefore = term
        commitBefore = commit
        if isFenced { verified = .zero }
        lacksState = log.membership(asOf: applied).membership[id]?.isWitness == true
        drawElectionTimeout()
    }

    /// Processes one input and adds the resulting work to `effects`.
    package mutating func step(_ input: Input, into effects: inout Effects) {
        guard violation == nil else { return }
        let mark = effects.mark
        take(input, &effects)
        settle(&effects)
        checkInvariants()
        if let violation {
            effects.rewind(to: mark)
            effects.violation = violation
        }
    }

    private mutating func take(_ input: Input, _ effects: inout Effects) {
        switch input {
        case .tick: tick(&effects)
        case .late(let ticks): lateTicks += ticks
        case .receive(let message): receive(message, &effects)
        case .propose(let id, let commands): propose(id, commands, &effects)
        case .changeMembership(let id, let plan): changeMembership(id, plan, &effects)
        case .transferLeadership(let id): startTransfer(to: id, &effects)
        case .read(let id): read(id, &effects)
        case .persisted(let number): persisted(number, &effects)
        case .promised(let number): promised(number, &effects)
        case .applied(let index): applied(index)
        case .flushed(let index): flushed(index, &effects)
        case .logRead(let read, let entries): logRead(read, entries, &effects)
        case .snapshotBuilt(let index, let byteCount):
            snapshotBuilt(index, byteCount: byteCount, &effects)
        case .snapshotLost(let id): snapshotLost(id)
        case .snapshotStored(let id, let byteCount):
            snapshotStored(id, byteCount: byteCount, &effects)
        case .snapshotInstalled(let id): snapshotInstalled(id, &effects)
        case .unreachable(let id): unreachable(id)
        case .disk(let health): disk = health
        case .share(let share):
            self.share = share.bounded(by: settings)
            log.measure(every: self.share.keptByteCount / 16)
        case .wake: wake(&effects)
        case .campaign: campaignWhenAsked(&effects)
        case .recover(let plan): recover(plan, &effects)
        }
    }

    /// Runs after every input: each part of the core checks the state and does the work that is
    /// due.
    private mutating func settle(_ effects: inout Effects) {
        if role == .leader {
            advanceCommit(&effects)
            continueMembership(&effects)
        }
        if role == .leader {
            continueTransfer(&effects)
            for position in peers.indices { send(to: position, &effects) }
        }
        // Forget the record of lost log entries once they are recovered. Otherwise a later term, in
        // which the log is matched against the leader's again, would look like new damage.
        if !hasMissingEntries { loss = LostLogEntries() }
        writeHardState(&effects)
        if role != .leader { acknowledge(&effects) }
        serveReads(&effects)
        handOut(&effects)
        releaseReads(&effects)
        // A node may have thousands of quiescent groups, whose entries won't be needed soon.
        log.trimCache(toByteCount: isQuiescent ? 0 : share.cachedByteCountMax)
    }

    private mutating func tick(_ effects: inout Effects) {
        now += 1
        tickSnapshots(&effects)
        guard !isQuiescent else { return }
        leaderSilentTicks += 1
        tickProposals(&effects)
        tickReads(&effects)
        if role == .leader { tickLeader(&effects) } else { tickElection(&effects) }
    }

    private mutating func receive(_ message: Message, _ effects: inout Effects) {
        guard message.to == id, message.from != id else { return }
        guard checkTerm(message, &effects) else { return }
        switch message.body {
        case .voteRequest(let request): answerVote(request, of: message, &effects)
        case .voteAnswer(let answer): count(answer, of: message, &effects)
        case .append(let append):
            follow(append, of: message, &effects)
            if append.entries.isEmpty { endIfRemoved(&effects) }
        case .heartbeat(let heartbeat): follow(heartbeat, of: message, &effects)
        case .acknowledge(let answer): handleAcknowledgement(answer, of: message, &effects)
        case .offerSnapshot(let snapshot): handleSnapshotOffer(snapshot, of: message, &effects)
        case .pullSnapshot(let id, let offset):
            servePull(id, offset: offset, to: message.from, &effects)
        case .missSnapshot(let id): missed(id, &effects)
        case .campaignNow: campaignForTransfer(message, &effects)
        case .readRequest(let attempt): readRequested(attempt, in: message, &effects)
        case .readAnswer(let attempt, let index): readAnswered(attempt, index, &effects)
        case .propose(let id, let commands):
            proposeForwarded(id, commands, from: message.from, &effects)
        case .proposalAnswer(let id, let outcome): proposalAnswered(id, outcome, &effects)
        }
    }

    /// Compares terms before any other processing. Returns whether the message should be processed.
    private mutating func checkTerm(_ message: Message, _ effects: inout Effects) -> Bool {
        if message.term > term {
            switch message.body {
            case .append, .heartbeat, .offerSnapshot:
                becomeFollower(message.term, leader: message.from, &effects)
            case .acknowledge, .voteAnswer, .campaignNow:
                // A refused pre-vote updates the term like any other answer.
                becomeFollower(message.term, leader: nil, &effects)
            // The handlers of these messages check the term themselves.
            case .voteRequest, .pullSnapshot, .missSnapshot: break
            case .readRequest, .readAnswer, .propose, .proposalAnswer: break
            }
            return true
        }
        guard message.term < term else { return true }
        switch message.body {
        case .append, .heartbeat, .offerSnapshot:
            // Either that leader doesn't know that it was replaced, or this member raised its term
            // in a failed campaign. The answer makes that leader step down, so a new election
            // follows. The answer names this term, so it is sent only if the term is durable.
            // Otherwise the leader will ask again.
            if isHardStateDurable {
                send(.acknowledge(acknowledgement(rejection: nil)), to: message.from, &effects)
            }
            return false
        case .voteRequest, .pullSnapshot, .missSnapshot: return true
        // Accept a vote answer from an older term, because its round number identifies the request.
        case .voteAnswer: return true
        // The leader answers reads and proposals whatever the sender's term is.
        case .readRequest, .propose: return true
        case .acknowledge, .campaignNow, .readAnswer, .proposalAnswer: return false
        }
    }
}

// MARK: - Shared helpers

extension Replica {
    package var membership: Membership { log.membership.membership }
    /// The index that a `MembershipPlan` must name as `plannedOn`.
    package var membershipIndex: LogIndex { log.membership.index }
    package var lastIndex: LogIndex { log.last }
    package var lastTerm: Term { log.lastTerm }
    package var durableIndex: LogIndex { log.durable }
    package var baseIndex: LogIndex { log.base.index }
    /// The size of the entries held in memory.
    package var windowByteCount: Int { log.window.byteCount }

    package func term(at index: LogIndex) -> Term? { log.term(at: index) }

    /// The metadata to store with a state that is flushed, or a snapshot that is built, at this
    /// index.
    package func base(at index: LogIndex) -> LogBase? { log.base(at: index) }

    var configuration: Configuration { membership.configuration }

    /// Whether this member is a witness, which votes but holds neither commands nor state.
    package var isWitness: Bool { membership[id]?.isWitness ?? false }

    /// Whether this member holds the state, according to its own membership.
    package var holdsState: Bool { membership[id]?.isWitness == false }

    /// Whether the current term is from a later recovery from quorum loss (a newer epoch) than the
    /// membership. That recovery may have excluded this member.
    var isFenced: Bool { term.epoch > membership.epoch }

    /// Whether this member neither grants nor refuses votes, because its log can't be trusted.
    package var abstains: Bool {
        isFenced || isRebuildNeeded || hasMissingEntries
    }

    /// Whether lost entries are still missing. Uncommitted entries may never come back; an entry of
    /// a later term then proves that nothing is missing.
    private var hasMissingEntries: Bool {
        let reached = min(verified, log.durable)
        guard reached < loss.through else { return false }
        if loss.isOfFormerStore, isAdmittedByName { return false }
        guard let term = log.term(at: reached) else { return true }
        return !loss.isCovered(byLogEndingAt: reached, term)
    }

    /// Whether the committed membership names this member's incarnation as a voter.
    private var isAdmittedByName: Bool {
        let committed = log.membership(asOf: commit).membership
        return committed[id]?.incarnation == incarnation && committed.admits(id, incarnation)
    }

    func abstains(from request: VoteRequest) -> Bool {
        isFenced || isRebuildNeeded
            || hasMissingEntries
                && !loss.isCovered(byLogEndingAt: request.lastIndex, request.lastTerm)
    }

    func send(_ body: Message.Body, to other: NodeID, _ effects: inout Effects) {
        effects.messages.append(message(body, to: other))
    }

    func message(_ body: Message.Body, to other: NodeID) -> Message {
        Message(from: id, to: other, incarnation: incarnation, term: term, body: body)
    }

    /// Every change of term and of leader goes through here.
    mutating func becomeFollower(
        _ newTerm: Term, leader newLeader: NodeID?, _ effects: inout Effects
    ) {
        if role == .leader { endLeadership(&effects) }
        let isNews = role != .follower || newTerm != term || newLeader != leader
        if newTerm > term {
            term = newTerm
            vote = nil
            termLeader = nil
            hardStateChanged = true
            verified = isFenced ? .zero : commit
            leaderRound = 0
            acknowledged = LastAcknowledgement()
            owesAcknowledgement = false
            rejectionOwed = nil
            loseProposals(&effects)
        }
        role = .follower
        ballots.removeAll(keepingCapacity: true)
        if newLeader != leader { refuseReads(&effects) }
        leader = newLeader
        isQuiescent = false
        noteSuccessor(&effects)
        if isNews { noteRole(&effects) }
    }

    func noteRole(_ effects: inout Effects) {
        effects.notices.append(.roleChanged(role, term, leader: leader))
    }

    /// Records a broken invariant. Only the first violation is kept, because later ones may be its
    /// consequences.
    mutating func fail(_ text: String) {
        if violation == nil {
            violation = InvariantViolation("member \(id) term \(term) \(role): \(text)")
        }
    }
}

extension Effects {
    /// The length of each list of effects, for undoing a step that broke an invariant.
    fileprivate struct EffectCounts {
        let counts: [8 of Int]
    }

    fileprivate var mark: EffectCounts {
        EffectCounts(counts: [
            writes.count, messages.count, applies.count, logReads.count, answers.count, reads.count,
            snapshots.count, notices.count,
        ])
    }

    fileprivate mutating func rewind(to mark: EffectCounts) {
        writes.removeSubrange(mark.counts[0]...)
        messages.removeSubrange(mark.counts[1]...)
        applies.removeSubrange(mark.counts[2]...)
        logReads.removeSubrange(mark.counts[3]...)
        answers.removeSubrange(mark.counts[4]...)
        reads.removeSubrange(mark.counts[5]...)
        snapshots.removeSubrange(mark.counts[6]...)
        notices.removeSubrange(mark.counts[7]...)
    }
}

/// A SplitMix64 random generator (Steele, Lea, Flood 2014). It has one word of state, and is good
/// enough to spread timeouts.
struct SplitMix64: Hashable, Sendable {
    private var state: UInt64

    init(seed: UInt64) { state = seed }

    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var word = state
        word = (word ^ (word >> 30)) &* 0xBF58_476D_1CE4_E5B9
        word = (word ^ (word >> 27)) &* 0x94D0_49BB_1331_11EB
        return word ^ (word >> 31)
    }

    mutating func next(below bound: Int) -> Int { Int(next() % UInt64(bound)) }
}
