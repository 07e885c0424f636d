import Raft
import Replication
import Testing

@Suite struct RecoveryAssessmentTests {
    static let members: [Member] = (1...5).map {
        Member(NodeID(UInt64($0)), incarnation: Incarnation(UInt64($0)))
    }

    static func report(
        _ id: NodeID, store: Incarnation? = nil, term: Term = 3, last: LogIndex,
        lastTerm: Term = 3, commit: LogIndex, damagedThrough: LogIndex = .zero
    ) throws -> RecoveryReport {
        RecoveryReport(
            id: id, incarnation: store ?? Incarnation(id.rawValue), term: term, lastIndex: last,
            lastTerm: lastTerm, commit: commit, membership: try Membership(voters: members),
            abstains: damagedThrough > 0, damagedThrough: damagedThrough)
    }

    @Test func `the latest log leads, and not merely the longest`() throws {
        let survey = try RecoveryAssessment(
            [
                Self.report(4, last: 30, lastTerm: 2, commit: 10),
                Self.report(5, last: 20, lastTerm: 3, commit: 18),
            ], givenUp: [1, 2, 3])
        #expect(survey.leader == 5)
        #expect(survey.atRisk == 19...20)
        #expect(survey.lostThrough == nil)
        #expect(survey.plan.voters.map(\.id) == [4, 5])
        #expect(survey.plan.voters.map(\.incarnation) == [4, 5])
    }

    /// Nodes 4 and 5 were rolled back, and elected one of themselves before they noticed.
    @Test func `a rolled-back member does not lead one that has committed more`() throws {
        let well = try Self.report(3, last: 30, lastTerm: 3, commit: 30)
        let back = try [4, 5].map {
            try Self.report(NodeID($0), last: 12, lastTerm: 4, commit: 12, damagedThrough: 20)
        }
        let survey = try RecoveryAssessment([well] + back, givenUp: [1, 2])
        #expect(survey.leader == 3 && survey.lostThrough == nil)
        // If the healthy member has committed less than the rolled-back nodes, it has missed
        // entries.
        let late = try Self.report(3, last: 9, lastTerm: 3, commit: 9)
        #expect(try RecoveryAssessment([late] + back, givenUp: [1, 2]).leader == 4)
    }

    @Test func `the new epoch is above every known epoch`() throws {
        let survey = try RecoveryAssessment(
            [
                Self.report(4, term: Term(epoch: 6, founder: 0), last: 20, commit: 18),
                Self.report(5, last: 20, commit: 18),
            ], givenUp: [1, 2, 3])
        #expect(survey.plan.epoch == 7)
    }

    @Test func `committed entries that no surviving log has are reported as lost`() throws {
        let survey = try RecoveryAssessment(
            [
                Self.report(4, last: 20, lastTerm: 2, commit: 20),
                Self.report(5, last: 12, lastTerm: 3, commit: 12),
            ], givenUp: [1, 2, 3])
        #expect(survey.leader == 5)
        #expect(survey.lostThrough == 20)
        // The member that has the lost entries is rebuilt, and doesn't vote until then.
        #expect(survey.plan.voters.map(\.id) == [5])
        #expect("\(survey)".contains("Entries 13 to 20 were acknowledged, and are lost."))
    }

    @Test func `a group that still has a quorum is not recovered`() throws {
        let reports = try (1...3).map { try Self.report(NodeID($0), last: 9, commit: 9) }
        #expect(throws: RecoveryAssessmentError.quorumIsLeft([1, 2, 3])) {
            try RecoveryAssessment(reports, givenUp: [4, 5])
        }
        #expect(throws: RecoveryAssessmentError.noReports) {
            try RecoveryAssessment([], givenUp: [1, 2, 3, 4, 5])
        }
    }

    /// Node 2 has the latest log, but doesn't answer this time.
    @Test func `only members that were declared lost are left out`() throws {
        let one = try Self.report(1, last: 20, commit: 18)
        let two = try Self.report(2, last: 25, commit: 18)
        #expect(try RecoveryAssessment([one, two], givenUp: [3, 4, 5]).leader == 2)
        #expect(throws: RecoveryAssessmentError.unheard([2])) {
            try RecoveryAssessment([one], givenUp: [3, 4, 5])
        }
        #expect(try RecoveryAssessment([one], givenUp: [2, 3, 4, 5]).leader == 1)
    }

    @Test func `a member whose vote doesn't count makes no quorum`() throws {
        let well = try [1, 2].map { try Self.report(NodeID($0), last: 20, commit: 20) }
        let another = try Self.report(3, store: 99, last: 5, commit: 5)
        #expect(try RecoveryAssessment(well + [another], givenUp: [4, 5]).leader == 1)
        let damaged = try Self.report(3, last: 5, commit: 5, damagedThrough: 30)
        let survey = try RecoveryAssessment(well + [damaged], givenUp: [4, 5])
        #expect(survey.plan.voters.map(\.id) == [1, 2, 3])
        #expect(survey.damagedThrough == 30)
        #expect("\(survey)".contains("Entries through 30 were on a damaged disk"))
    }
}
