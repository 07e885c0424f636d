import Raft
import Testing

// The gate is a part of the host.
@testable import Replication

/// Entry 1 is committed, and the leader of term 1 has appended a decision to skip it as entry 2.
@Suite struct EntryGateTests {
    private let request = Command(kind: .sessionless, operation: [1, 2, 3]).bytes

    private func gate() throws -> CommittedEntryGate {
        let skip = Command(kind: .skip, number: 1).bytes
        let decision = try #require(
            SkipEntryDecision(Raft.Entry(index: 2, term: 1, payload: .command(skip))))
        let entry = Raft.Entry(index: 1, term: 1, payload: .command(request))
        return CommittedEntryGate(decisions: [decision], waiting: [[entry]])
    }

    /// A core whose log ends with an entry 2 of the given term.
    private func core(lastTerm: Term, commit: LogIndex) throws -> Replica {
        let members = try Membership(
            voters: (1...3).map { Member(NodeID($0), incarnation: Incarnation($0)) })
        var restart = InitialState(
            id: NodeID(1), incarnation: Incarnation(1), seed: 1, membership: members)
        restart.runs = [TermRun(first: 1, term: 1)]
        if lastTerm > 1 { restart.runs.append(TermRun(first: 2, term: lastTerm)) }
        restart.lastIndex = 2
        restart.hardState = Raft.HardState(term: lastTerm, vote: nil, commit: commit)
        return try Replica(restart)
    }

    @Test func `an entry waits for its decision to commit, and leaves as a refusal`() throws {
        var gate = try gate()
        let early = gate.release(by: try core(lastTerm: 1, commit: 1))
        #expect(early.isEmpty)
        let released = gate.release(by: try core(lastTerm: 1, commit: 2))
        let refusal = try #require(Command.skipping(request))
        #expect(released.map(\.payload) == [.command(refusal)])
    }

    @Test func `a decision that a new leader has overwritten skips nothing`() throws {
        var gate = try gate()
        let released = gate.release(by: try core(lastTerm: 2, commit: 2))
        #expect(released.map(\.payload) == [.command(request)])
        #expect(!gate.isNeeded)
    }
}
