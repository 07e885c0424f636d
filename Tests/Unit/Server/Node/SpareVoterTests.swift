import Raft
import Schema
import Testing

@testable import Node

@Suite struct SpareVoterTests {
    @Test func `the administration page doesn't count on a halted voter or a bad disk`() {
        func spareCount(_ sentences: [[String]], unfit: NodeSet = []) -> Int {
            let problems = zip(
                [1, 2, 3] as [UInt64], sentences.map { NodeProblems(sentences: $0) })
            return NodeServer.spareCount(
                of: 1, voters: [1, 2, 3], Dictionary(uniqueKeysWithValues: problems), unfit: unfit)
        }
        #expect(spareCount([[], [], [Health.haltPrefix(of: 12)]]) == 1)
        #expect(spareCount([[], [], [Health.haltPrefix(of: 1)]]) == 0)
        #expect(spareCount([[], [], []], unfit: [NodeID(2), NodeID(3)]) == 0)
        #expect(spareCount([[]]) == -1)
    }
}
