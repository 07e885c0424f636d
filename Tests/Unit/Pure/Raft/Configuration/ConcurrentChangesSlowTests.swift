import Raft
import Testing

/// Explores every run of a small cluster in which two leaders each have a change that the other
/// doesn't know.
@Suite struct ConcurrentChangesSlowTests {
    typealias Rule = MembershipModel.Rule

    // The first two tests show that the search finds known bugs.

    @Test func `single changes before the leader's own commit split the cluster`() throws {
        let rule = Rule(isJoint: false, waitsForOwnCommit: false)
        var model = try MembershipModel(rule: rule, voters: [0, 1, 2, 3], termMax: 3)
        #expect(model.search().conflict != nil)
    }

    @Test func `a joint state that needs only its incoming half splits the cluster`() throws {
        let rule = Rule(isJoint: true, voterCountMax: 2, asksOutgoingHalf: false)
        var model = try MembershipModel(rule: rule, voters: [0, 1, 2], termMax: 2)
        #expect(model.search().conflict != nil)
    }

    /// The state counts are those of a complete search. A lower count means that the model has lost
    /// a step.
    @Test(
        arguments: [
            (Rule(isJoint: true), [0, 1, 2, 3], 3, 329_905),
            (Rule(isJoint: true, voterCountMax: 2), [0, 1, 2], 2, 34_719),
            (Rule(isJoint: true, voterCountMax: 2), [0, 1, 2, 3], 2, 60_978),
            (Rule(isJoint: false), [0, 1, 2, 3], 3, 108_496),
        ] as [(Rule, NodeSet, Int, Int)])
    func `no run under our rules commits two histories`(
        rule: Rule, voters: NodeSet, termMax: Int, stateCount: Int
    ) throws {
        var model = try MembershipModel(rule: rule, voters: voters, termMax: termMax)
        let outcome = model.search()
        #expect(outcome.conflict == nil)
        #expect(outcome.stateCount == stateCount)
    }
}
