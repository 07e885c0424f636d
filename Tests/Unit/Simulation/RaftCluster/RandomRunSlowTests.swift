import RaftCluster
import Testing

/// A small sample of the runs that `cairn-sim raft` does for hours.
@Suite struct RandomRunSlowTests {
    @Test(arguments: 1...50 as ClosedRange<UInt64>)
    func `three members keep every rule under faults, and recover after them`(
        seed: UInt64
    ) throws {
        _ = try RandomizedRaftRun.check(seed: seed, memberCount: 3)
    }

    @Test(arguments: 1...25 as ClosedRange<UInt64>)
    func `five members keep every rule under faults`(seed: UInt64) throws {
        _ = try RandomizedRaftRun.check(seed: seed, memberCount: 5)
    }

    @Test(arguments: 1...12 as ClosedRange<UInt64>)
    func `seven members keep every rule under faults`(seed: UInt64) throws {
        _ = try RandomizedRaftRun.check(seed: seed, memberCount: 7)
    }

    /// Each of these seeds has found a bug in the core or in the model.
    @Test(
        arguments: [
            (359, 1), (410, 1), (246, 1), (284, 2), (658, 3), (13_761, 3), (26_499, 3), (298, 5),
            (10_573, 5),
        ] as [(UInt64, Int)])
    func `seeds that once failed pass`(seed: UInt64, memberCount: Int) throws {
        _ = try RandomizedRaftRun.check(seed: seed, memberCount: memberCount)
    }

    @Test func `a seed determines the whole run`() {
        func timeline() -> [String]? {
            var run = RandomizedRaftRun(seed: 7, memberCount: 3)
            run.record()
            run.run(stepCount: 300)
            return run.cluster.journal
        }
        let first = timeline()
        #expect(first?.isEmpty == false)
        #expect(first == timeline())
    }
}
