internal import Raft
internal import VirtualWorld

/// One seeded run of a cluster, with work and faults. In a final phase without faults, the cluster
/// must elect a leader and answer all requests.
package struct RandomizedRaftRun: Sendable {
    package let seed: UInt64
    package private(set) var cluster: Cluster
    package private(set) var stepCount = 0

    private var draws: SeededGenerator
    private let profile: RandomizedRunProfile
    private let founderCount: Int
    private var nextID: UInt64 = 1
    private var nextIncarnation: UInt64 = 1_000
    /// Members whose disks can't be written for a while.
    private var stalled: Set<NodeID> = []
    private var full: Set<NodeID> = []
    /// Members that lost all or part of their disk and aren't repaired yet. There are never more
    /// than the group can tolerate.
    private var impaired: Set<NodeID> = []
    private var asked: [PendingRequest] = []

    private struct PendingRequest: Sendable {
        enum ProposalOrRead: Sendable {
            case proposal(ProposalID)
            case read(ReadID)
        }
        let question: ProposalOrRead
        let member: NodeID
        let life: UInt64
    }

    /// The report of a failed seed.
    package struct Failure: Error, Sendable, CustomStringConvertible {
        package let seed: UInt64
        package let memberCount: Int
        package let rule: String
        /// The latest events, ending with the failure.
        package let timeline: [String]

        package var description: String {
            timeline.suffix(80).joined(separator: "\n")
                + "\nseed \(seed) members \(memberCount): \(rule)"
                + "\nreproduce: cairn-sim raft --seeds \(seed)..\(seed) --members \(memberCount)"
        }
    }

    /// Runs a seed. If it fails, runs it again to record the timeline.
    package static func check(
        seed: UInt64, memberCount: Int, stepCount: Int = 1_200
    ) throws(Failure) -> RandomizedRaftRun {
        var run = RandomizedRaftRun(seed: seed, memberCount: memberCount)
        run.run(stepCount: stepCount)
        guard let rule = run.cluster.failure else { return run }
        var again = RandomizedRaftRun(seed: seed, memberCount: memberCount)
        again.record()
        again.run(stepCount: stepCount)
        var timeline = again.cluster.journal ?? []
        timeline += again.cluster.members.map {
            "\($0.replica.map { "\($0)" } ?? "\($0.id) is down, \($0.store.hardState)")"
        }
        throw Failure(seed: seed, memberCount: memberCount, rule: rule, timeline: timeline)
    }

    package init(seed: UInt64, memberCount: Int) {
        self.seed = seed
        draws = SeededGenerator(seed: seed)
        profile = RandomizedRunProfile(&draws)
        founderCount = memberCount
        cluster = Cluster(settings: profile.settings, seed: seed)
        let isWitnessed = profile.hasWitness && memberCount > 2
        let founders = (1...memberCount).map { number in
            Member(
                NodeID(UInt64(number)), incarnation: Incarnation(UInt64(number)),
                isWitness: isWitnessed && number == memberCount,
                priority: profile.hasPriorities ? UInt8(1 + number % 3) : 1)
        }
        guard let membership = try? Membership(voters: founders) else {
            preconditionFailure("founders are voters, each once")
        }
        for founder in founders {
            cluster.add(
                founder.id, incarnation: founder.incarnation ?? .void, membership: membership)
            cluster.start(founder.id)
        }
        for number in memberCount + 1...memberCount + 2 {
            let id = NodeID(UInt64(number))
            cluster.add(id, incarnation: Incarnation(UInt64(number)))
            cluster.start(id)
        }
    }

    /// Turns on the recording of events in `cluster.journal`.
    package mutating func record() { cluster.journal = [] }

    package mutating func run(stepCount: Int) {
        for _ in 0..<stepCount where cluster.failure == nil {
            self.stepCount += 1
            act()
            // The network's capacity is limited, so drop the oldest packets.
            while cluster.packets.count > 300 { cluster.drop(0) }
        }
        if cluster.failure == nil { checkLiveness() }
    }

    // MARK: One event

    private mutating func act() {
        var point = Int.random(in: 0..<profile.total, using: &draws)
        for (action, weight) in profile.weights {
            if point < weight { return perform(action) }
            point -= weight
        }
    }

    private mutating func perform(_ action: RandomizedRunProfile.Action) {
        let id = anyone()
        switch action {
        case .deliver: deliver()
        case .double: if let place = anyPacket() { cluster.duplicate(place) }
        case .drop: if let place = anyPacket() { cluster.drop(place) }
        case .persist:
            if full.contains(id), draws.chance(0.7) {
                cluster.promise(id)
            } else if !stalled.contains(id) {
                cluster.persist(id, count: Bool.random(using: &draws) ? 1 : .max)
            }
        case .apply: cluster.apply(id, count: Bool.random(using: &draws) ? 1 : .max)
        case .tick: tick()
        case .tickOne: cluster.step(id, .tick)
        case .propose: propose(at: Bool.random(using: &draws) ? anyLeader() ?? id : id)
        case .read: read(at: Bool.random(using: &draws) ? anyLeader() ?? id : id)
        case .logRead: cluster.answerLogRead(id)
        case .build: cluster.buildSnapshot(id, fails: draws.chance(0.1))
        case .flush: cluster.flush(id)
        case .crash:
            let writeCount = cluster[id]?.writes.count ?? 0
            cluster.crash(id, keeping: Int.random(in: 0...writeCount, using: &draws))
        case .start: cluster.start(id)
        case .cut:
            let other = anyone()
            cluster.cut(from: id, to: other)
            if Bool.random(using: &draws) { cluster.cut(from: other, to: id) }
        case .isolate:
            for other in cluster.members where other.id != id {
                cluster.cut(from: id, to: other.id)
                cluster.cut(from: other.id, to: id)
            }
        case .heal: cluster.heal()
        case .stall: if stalled.remove(id) == nil { stalled.insert(id) }
        case .impair: impair(id)
        case .change: change()
        case .transfer:
            if let leader = cluster.leader {
                cluster.step(
                    leader, .transferLeadership(to: Bool.random(using: &draws) ? id : nil))
            }
        case .campaign: cluster.step(id, .campaign)
        case .unreachable: cluster.step(anyone(), .unreachable(id))
        case .fill: if full.remove(id) == nil { full.insert(id) }
        }
    }

    private mutating func anyone() -> NodeID {
        cluster.members[Int.random(in: cluster.members.indices, using: &draws)].id
    }

    /// Picks a member that believes it leads. The member may be a stale leader, which is intended.
    private mutating func anyLeader() -> NodeID? {
        cluster.members.filter { $0.replica?.role == .leader }.randomElement(using: &draws)?.id
    }

    private mutating func anyPacket() -> Int? {
        cluster.packets.isEmpty ? nil : Int.random(in: cluster.packets.indices, using: &draws)
    }

    private mutating func deliver() {
        guard !cluster.packets.isEmpty else { return }
        let isInOrder = !draws.chance(profile.reorderChance)
        cluster.deliver(isInOrder ? 0 : Int.random(in: cluster.packets.indices, using: &draws))
    }

    private mutating func tick() {
        for member in cluster.members {
            if !stalled.contains(member.id) {
                let isFull = full.contains(member.id)
                cluster.step(
                    member.id, .disk(DiskHealth(probeAgeTicks: 0, takesWrites: !isFull)))
            }
            cluster.step(member.id, .tick)
        }
    }

    // MARK: Work

    @discardableResult
    private mutating func propose(at id: NodeID) -> ProposalID? {
        guard let member = cluster[id], member.replica != nil else { return nil }
        let proposal = ProposalID(fresh())
        let count = Int.random(in: 1...4, using: &draws)
        let commands = (0..<count).map { place in
            let number = proposal.rawValue << 8 | UInt64(place)
            let padding = Int.random(in: 0...profile.paddingMax, using: &draws)
            return (0..<8).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
                + [UInt8](repeating: 0, count: padding)
        }
        asked.append(PendingRequest(question: .proposal(proposal), member: id, life: member.life))
        cluster.step(id, .propose(proposal, commands))
        return proposal
    }

    private mutating func read(at id: NodeID) {
        guard let member = cluster[id], let replica = member.replica,
            replica.membership[id]?.isWitness != true
        else { return }
        let read = ReadID(fresh())
        asked.append(PendingRequest(question: .read(read), member: id, life: member.life))
        cluster.step(id, .read(read))
    }

    private mutating func fresh() -> UInt64 {
        defer { nextID += 1 }
        return nextID
    }

    // MARK: Membership and lost disks

    /// The leader, if no membership change is in progress and no member is impaired.
    private var settledLeader: Replica? {
        guard let leader = cluster.leader, let replica = cluster[leader]?.replica,
            !replica.membership.configuration.isJoint, replica.membership.target == nil,
            replica.membershipIndex <= replica.commit
        else { return nil }
        for member in cluster.members {
            let index = member.replica?.membershipIndex ?? .zero
            guard index <= replica.membershipIndex else { return nil }
            guard
                member.store.entries.allSatisfy({ entry in
                    if case .membership = entry.payload {
                        return entry.index <= replica.membershipIndex
                    }
                    return true
                })
            else { return nil }
            guard
                member.writes.allSatisfy({
                    $0.entries.allSatisfy {
                        if case .membership = $0.payload { false } else { true }
                    }
                })
            else { return nil }
        }
        return replica
    }

    private mutating func noteRepairs() {
        guard let leader = settledLeader else { return }
        impaired = impaired.filter { id in
            guard let member = cluster[id] else { return false }
            if member.store.loss.through > .zero { return true }
            guard let known = leader.membership[id] else { return false }
            return known.incarnation != member.store.incarnation
        }
    }

    private mutating func impair(_ id: NodeID) {
        noteRepairs()
        guard let leader = settledLeader, !impaired.contains(id) else { return }
        let voters = leader.membership.configuration.voters
        let lostCount = voters.count { impaired.contains($0) }
        guard !voters.contains(id) || lostCount < (voters.count - 1) / 2 else { return }
        // Don't damage disks in a group with a witness (a voter without data): an entry that it has
        // acknowledged may exist on only one other disk.
        guard voters.allSatisfy({ leader.membership[$0]?.isWitness == false }) else { return }
        cluster.crash(id)
        impaired.insert(id)
        if Bool.random(using: &draws), let member = cluster[id], !member.store.entries.isEmpty {
            let first = member.store.entries.randomElement(using: &draws)?.index ?? .zero
            cluster.damage(id, from: first)
        } else {
            nextIncarnation += 1
            cluster.wipe(id, incarnation: Incarnation(nextIncarnation))
        }
    }

    private mutating func change() {
        noteRepairs()
        guard let leader = settledLeader, impaired.isEmpty else { return }
        let known = leader.membership
        // Skip groups with a witness (a voter without data): it could be left as the only voter
        // with an entry, and then no member could lead.
        guard known.members.allSatisfy({ !$0.isWitness }) else { return }
        var voters: [Member] = []
        var learners: [Member] = []
        for member in cluster.members {
            let described =
                known[member.id] ?? Member(member.id, priority: profile.hasPriorities ? 2 : 1)
            switch Int.random(in: 0..<10, using: &draws) {
            case 0..<6: voters.append(described)
            case 6..<8: learners.append(described)
            default: break
            }
        }
        // Sometimes base the membership change on an old configuration, which must be refused.
        let plannedOn = draws.chance(0.1) ? .zero : leader.membershipIndex
        let plan = MembershipPlan(plannedOn: plannedOn, voters: voters, learners: learners)
        cluster.step(leader.id, .changeMembership(ProposalID(fresh()), plan))
    }

    // MARK: The fault-free phase

    /// Ends all faults. A leader must then be elected, commit a new entry, and bring all members up
    /// to date.
    private mutating func checkLiveness() {
        cluster.note("peace")
        cluster.heal()
        stalled = []
        full = []
        for member in cluster.members {
            cluster.start(member.id)
            cluster.step(member.id, .wake)
        }
        let electionTicks = profile.settings.electionTicks
        guard wait(ticks: 60 * electionTicks, until: { $0.cluster.leader != nil && $0.isSettled })
        else { return cluster.break("(liveness) no settled leader") }
        // Simulate a backlog of callers: propose until the leader accepts no more.
        while let leader = cluster.leader, place(of: propose(at: leader)) != nil {}
        guard writeSucceeds() else { return cluster.break("(liveness) no write succeeds") }
        guard wait(ticks: 60 * electionTicks, until: { $0.isLevel }) else {
            return cluster.break("(liveness) the members don't become level")
        }
        guard wait(ticks: 20 * electionTicks, until: { $0.hanging == nil }) else {
            return cluster.break("(liveness) \(hanging ?? "") is left hanging")
        }
        leaveLeaderAlone()
    }

    /// Proposes at the current leader, and retries after a refusal, which doesn't count as
    /// progress.
    private mutating func writeSucceeds() -> Bool {
        var proposal: ProposalID?
        for _ in 0..<20 {
            if place(of: proposal) == nil { proposal = cluster.leader.flatMap { propose(at: $0) } }
            if wait(ticks: profile.settings.electionTicks, until: { $0.isCommitted(proposal) }) {
                return true
            }
        }
        return false
    }

    private func isCommitted(_ proposal: ProposalID?) -> Bool {
        guard let (index, term) = place(of: proposal) else { return false }
        let committed = cluster.checker.committed.dropFirst(Int(index.rawValue) - 1)
        return committed.first?.term == term
    }

    /// The proposal's position in the leader's log. Nil if it was refused or lost.
    private func place(of proposal: ProposalID?) -> (index: LogIndex, term: Term)? {
        guard let proposal, case .appended(let index, let term) = cluster.checker.outcomes[proposal]
        else { return nil }
        return (index, term)
    }

    /// A leader without connections has to step down by itself, unless its group is quiescent.
    private mutating func leaveLeaderAlone() {
        guard profile.settings.quiescenceTicks == 0, let leader = cluster.leader,
            let replica = cluster[leader]?.replica,
            replica.membership.configuration.voters.count > 1
        else { return }
        for other in cluster.members { cluster.cut(from: other.id, to: leader) }
        let silenceTicks = 2 * profile.settings.electionTicks
        guard wait(ticks: silenceTicks, until: { $0.cluster[leader]?.replica?.role != .leader })
        else { return cluster.break("(liveness) member \(leader) hears nobody, and leads on") }
    }

    /// A request without an answer, although its member has not restarted since.
    private var hanging: String? {
        for asked in asked where cluster[asked.member]?.life == asked.life {
            switch asked.question {
            case .proposal(let id) where cluster.checker.outcomes[id] == nil:
                return "\(id) at member \(asked.member)"
            case .read(let id) where cluster.checker.readOutcomes[id] == nil:
                return "\(id) at member \(asked.member)"
            default: break
            }
        }
        return nil
    }

    private var isSettled: Bool {
        guard let leader = cluster.leader, let replica = cluster[leader]?.replica else {
            return false
        }
        return replica.term(at: replica.commit) == replica.term
            && !replica.membership.configuration.isJoint
    }

    /// Whether all members of the leader's configuration have applied its whole log.
    private var isLevel: Bool {
        guard let leader = cluster.leader, let replica = cluster[leader]?.replica,
            replica.commit == replica.lastIndex
        else { return false }
        return replica.membership.members.allSatisfy { member in
            cluster[member.id]?.replica?.applied == replica.commit
        }
    }

    private mutating func wait(ticks: Int, until isDone: (RandomizedRaftRun) -> Bool) -> Bool {
        for _ in 0..<ticks {
            if cluster.failure != nil || isDone(self) { return true }
            for _ in 0..<min(cluster.packets.count, 400) { cluster.deliver(0) }
            for member in cluster.members {
                cluster.persist(member.id)
                cluster.apply(member.id)
                cluster.answerLogRead(member.id)
                cluster.buildSnapshot(member.id)
            }
            tick()
        }
        return false
    }
}
