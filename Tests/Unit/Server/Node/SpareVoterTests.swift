import Raft
import Schema
import Testing

@testable import Node

@Suite struct SpareVoterTests {
    @Test func `the administration page doesn't count on a halted voter or a bad disk`() {
        func spareCount(_ halts: [[UInt64]], unfit: NodeSet = []) -> Int {
            let problems = zip(
                [1, 2, 3] as [UInt64],
                halts.map { groups in
                    NodeProblems(
                        problems: groups.map {
                            HealthProblem(
                                part: "replicas", severity: .high, message: "", haltedGroup: $0)
                        })
                })
            return NodeServer.spareCount(
                of: 1, voters: [1, 2, 3], Dictionary(uniqueKeysWithValues: problems), unfit: unfit)
        }
        #expect(spareCount([[], [], [12]]) == 1)
        #expect(spareCount([[], [], [1]]) == 0)
        #expect(spareCount([[], [], []], unfit: [NodeID(2), NodeID(3)]) == 0)
        #expect(spareCount([[]]) == -1)
    }
}
