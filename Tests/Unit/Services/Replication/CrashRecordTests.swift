import Raft
import Testing
import VirtualWorld
import World

// The crash record is internal to the module.
@testable import Replication

@Suite struct CrashRecordTests {
    private let machine = VirtualWorld.Machine(name: "a", simulator: Simulator(seed: 1))

    /// Starts a node with entries 1 to 5 in the log of group 1, none of them applied.
    private func start() -> CrashLoopDetector {
        var restart = InitialState(id: NodeID(1), incarnation: Incarnation(1), seed: 1)
        restart.lastIndex = 5
        return CrashLoopDetector(in: machine.disk, [1: restart])
    }

    /// Runs a node once. It dies either inside the state machine, or after that has returned.
    private func live(through last: LogIndex, diesInside: Bool = true) {
        var record = start()
        for index in 1...last {
            record.willApply(index, of: 1)
            if index < last || !diesInside { record.didApply() }
        }
    }

    @Test func `three crashes at one entry halt its group, until a clean stop`() {
        for _ in 0..<3 {
            #expect(start().halts.isEmpty)
            live(through: 3)
        }
        var record = start()
        #expect(record.halts == [1: 3] && start().halts == [1: 3])
        record.allowRetry()
        #expect(start().halts.isEmpty)
        live(through: 3)
        #expect(start().halts == [1: 3])
    }

    @Test func `crashes at other moments halt nothing`() {
        for _ in 0..<5 { live(through: 3, diesInside: false) }
        #expect(start().halts.isEmpty)
        for last in [3, 3, 4, 3, 3, 2, 3] as [LogIndex] { live(through: last) }
        #expect(start().halts.isEmpty)
    }
}
