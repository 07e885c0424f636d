import Raft
@testable import Replication
import Synchronization
import Testing
import VirtualWorld
import World

/// Tests with a leader that takes commands, and a follower without callers. A tick lasts a second.
@Suite final class DelayedApplyTests {
    private static let group = LostLeaderTests.group

    private let simulator = Simulator(seed: 1)
    private let leader: (machine: VirtualWorld.Machine, host: ReplicaHost)
    private let follower: (machine: VirtualWorld.Machine, host: ReplicaHost)

    init() throws {
        let network = VirtualNetwork(simulator: simulator)
        var settings = HostSettings()
        settings.tick = .seconds(1)
        settings.delayedEntryCountMax = 3
        leader = try LostLeaderTests.start(1, on: simulator, network, settings: settings)
        follower = try LostLeaderTests.start(2, on: simulator, network, settings: settings)
        simulator.run(for: .milliseconds(60_100))
    }

    /// Commits one command, and returns how many entries the follower hasn't applied afterwards.
    private func commit() -> Int {
        let caller = LostLeaderTests.Caller()
        leader.host.enter { $0.openSession(Self.group, ticket: 1, client: caller) }
        simulator.run(for: .milliseconds(50))
        #expect(caller.answers.count == 1)
        return lag
    }

    private var lag: Int { applied(on: leader.host) - applied(on: follower.host) }

    private func applied(on host: ReplicaHost) -> LogIndex {
        let index = Mutex(LogIndex.zero)
        host.enter { host in index.withLock { $0 = host.groups[Self.group]?.core.applied ?? .zero }
        }
        simulator.run(for: .milliseconds(1))
        return index.withLock { $0 }
    }

    @Test func `the first command is applied at once, and later ones in bounded batches`() {
        #expect((0..<6).map { _ in commit() } == [0, 1, 2, 3, 0, 1])
    }

    @Test func `no command waits for longer than a tick`() {
        #expect([commit(), commit()] == [0, 1])
        simulator.run(for: .seconds(1))
        #expect(lag == 0)
    }

    @Test func `a read does not wait for the next tick`() {
        #expect([commit(), commit()] == [0, 1])
        let reader = LostLeaderTests.Caller()
        follower.host.enter { $0.query(Self.group, [], ticket: 1, client: reader) }
        simulator.run(for: .milliseconds(50))
        #expect(reader.answers.count == 1)
        #expect(lag == 0)
    }
}
