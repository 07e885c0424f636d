import Raft
import Testing

@Suite struct IdentityTests {
    private func voters(_ group: Group, _ id: NodeID) -> NodeSet {
        group.replica(id).membership.configuration.incoming.voters
    }

    @Test func `a wiped voter's grant does not count`() throws {
        var group = try Group(3)
        group.elect(1)
        group.propose("a", to: 1)
        group.settle()
        // Member 3 loses everything. If its vote counted, a member without "a" could be elected.
        group.crash(1)
        try group.wipe(3, incarnation: 0x99)
        for _ in 0..<15 { group.tick(2) }
        group.run(ticks: 100)
        #expect(group.leader == nil)
        try group.restart(1)
        group.run(ticks: 60)
        #expect(group.leader != nil)
    }

    @Test func `a wiped voter's acknowledgement does not commit`() throws {
        var group = try Group(3)
        group.elect(1)
        group.run(ticks: 2)
        group.isolate(2)
        try group.wipe(3, incarnation: 0x99)
        group.propose("a", to: 1)
        for _ in 0..<5 {
            group.tick(1)
            group.settle()
        }
        #expect(group.replica(3).lastIndex >= 2)
        #expect(group.replica(1).commit == 1)
    }

    @Test func `a wiped voter comes back as a learner, then as a voter, with no operator`() throws {
        var group = try Group(3)
        group.elect(1)
        group.propose("a", to: 1)
        group.run(ticks: 2)
        try group.wipe(3, incarnation: 0x99)
        group.run(ticks: 5)
        #expect(group[1].notices.contains(.memberDistrusted(3)))
        #expect(voters(group, 1) == [1, 2])
        #expect(group.replica(1).membership.configuration.learners == [3])
        group.run(ticks: 80)
        #expect(voters(group, 1) == [1, 2, 3])
        #expect(group.replica(1).membership[3]?.incarnation == 0x99)
        #expect(group.commands(3) == ["a"])
        #expect(group.violations.isEmpty)
    }

    /// Member 3's log is rolled back below its acknowledged index, under the same incarnation.
    @Test func `a rolled-back voter is noticed, loses its vote and gets it back`() throws {
        var group = try Group(3)
        group.elect(1)
        group.run(ticks: 2)
        let backup = group[3].store
        for number in 1...5 { group.propose("\(number)", to: 1, as: ProposalID(UInt64(number))) }
        group.run(ticks: 3)
        group.crash(3)
        group[3].store = backup
        try group.restart(3)
        group.run(ticks: 5)
        #expect(group[1].notices.contains(.memberDistrusted(3)))
        #expect(voters(group, 1) == [1, 2])
        group.run(ticks: 80)
        #expect(voters(group, 1) == [1, 2, 3])
        #expect(group.commands(3) == group.commands(1))
        #expect(group.violations.isEmpty)
    }

    /// With member 2 silent, member 1 can't commit the demotion of member 3, and needs 3's vote to
    /// be elected.
    @Test func `a rolled-back voter that the quorum needs keeps its vote`() throws {
        var group = try Group(3)
        group.elect(1)
        group.run(ticks: 2)
        var backup = group[3].store
        for number in 1...5 { group.propose("\(number)", to: 1, as: ProposalID(UInt64(number))) }
        group.run(ticks: 3)
        group.isolate(2)
        group.run(ticks: 15)
        #expect(group.leader == 1)
        group.crash(3)
        backup.loss = LostLogEntries(
            through: group.replica(1).lastIndex, term: group.replica(1).term)
        group[3].store = backup
        try group.restart(3)
        group.run(ticks: 100)
        #expect(group.leader == 1)
        #expect(group.commands(3) == group.commands(1))
        #expect(!group.replica(3).abstains)
        #expect(group.violations.isEmpty)
    }

    @Test func `a member that lost uncommitted entries votes again once it has a later term`()
        throws
    {
        var group = try Group(3)
        group.elect(1)
        group.run(ticks: 2)
        let last = group.replica(1).lastIndex
        group.crash(3)
        group[3].store.loss = LostLogEntries(
            through: LogIndex(last.rawValue + 5), term: group.replica(1).term)
        try group.restart(3)
        group.run(ticks: 20)
        #expect(group.replica(3).abstains)
        group.step(1, .transferLeadership(to: 2))
        group.run(ticks: 20)
        #expect(group.leader == 2)
        #expect(!group.replica(3).abstains)
    }

    @Test func `a readmitted voter votes, whatever its damaged store had promised`()
        throws
    {
        var group = try Group(3)
        group.elect(1)
        group.run(ticks: 2)
        try group.damage(3, through: 500, incarnation: 0x99)
        group.run(ticks: 2)
        #expect(group.replica(3).abstains)
        group.run(ticks: 80)
        #expect(voters(group, 1) == [1, 2, 3])
        #expect(!group.replica(3).abstains)
        group.crash(1)
        group.run(ticks: 60)
        #expect(group.leader != nil)
        #expect(group.violations.isEmpty)
    }

    @Test func `a member knows when it has the only replica of the group's data`() throws {
        var group = try Group(2, settings: SnapshotTests.compacting)
        group.elect(1)
        for number in 1...5 { group.propose("\(number)", to: 1, as: ProposalID(UInt64(number))) }
        group.run(ticks: 3)
        group.flush(1)
        group.settle()
        #expect(group.replica(1).isCopied == true && group.replica(2).isCopied == true)
        // Member 2 has discarded a damaged state, and waits for a snapshot.
        group.crash(2)
        var store = Group.Store(id: 2, incarnation: 0x22, membership: .empty)
        store.loss = LostLogEntries(
            through: group.replica(1).lastIndex, term: group.replica(1).term)
        group[2].store = store
        try group.restart(2)
        group.isLost = { if case .pullSnapshot = $0.body { true } else { false } }
        #expect(group.replica(2).isCopied == nil)
        group.run(ticks: 60)
        #expect(group.leader == 1 && group.replica(1).isCopied == false)
        group.isLost = { _ in false }
        group.run(ticks: 80)
        #expect(group.replica(1).isCopied == true)
    }

    @Test func `an ordinary restart is not taken for a lost disk`() throws {
        var group = try Group(3)
        group.elect(1)
        for number in 1...5 { group.propose("\(number)", to: 1, as: ProposalID(UInt64(number))) }
        group.run(ticks: 3)
        for _ in 0..<5 {
            group.crash(3)
            try group.restart(3)
            group.run(ticks: 5)
        }
        #expect(!group[1].notices.contains(.memberDistrusted(3)))
        #expect(voters(group, 1) == [1, 2, 3])
        #expect(group.replica(3).commit == group.replica(1).commit)
    }

    @Test func `answers out of order are not taken for a lost disk`() throws {
        var group = try Group(3)
        group.elect(1)
        group.run(ticks: 3)
        group.propose("a", to: 1)
        group.propose("b", to: 1, as: 2)
        while group.deliver(where: { $0.to == 2 }) || group.persist(2) {}
        let answers = group.network.filter { $0.from == 2 }
        #expect(answers.count == 2)
        for answer in answers.reversed() { group.step(1, .receive(answer)) }
        #expect(!group[1].notices.contains(.memberDistrusted(2)))
    }

    /// While the member is being demoted, the old half of the joint configuration still lists it.
    @Test func `in the joint configuration that demotes it, neither incarnation votes`()
        throws
    {
        var group = try Group(3)
        group.elect(1)
        group.run(ticks: 2)
        try group.wipe(3, incarnation: 0x99)
        group.isolate(2)
        for _ in 0..<4 {
            group.tick(1)
            group.settle()
        }
        let membership = group.replica(1).membership
        #expect(membership.configuration.isJoint)
        #expect(!membership.admits(3, 0x33) && !membership.admits(3, 0x99))
        #expect(group.replica(1).commit < group.replica(1).membershipIndex)
    }
}
