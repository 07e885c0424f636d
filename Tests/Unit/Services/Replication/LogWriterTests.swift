import Journal
import Raft
import Schema
import Synchronization
import Testing
import VirtualWorld
import World

// A core's initial state is built from parts that are internal to the module.
@testable import Replication

/// Tests for a group's log when its node restarts, or its replica is abandoned.
@Suite struct LogWriterTests {
    static let group: UInt64 = 7

    /// The journal of one node on a virtual machine. `@unchecked Sendable`, because the object is
    /// only used on the test's thread.
    final class Subject: @unchecked Sendable {
        let simulator = Simulator(seed: 1)
        let machine: VirtualWorld.Machine
        let members: Membership
        private let segmentCountMax: Int
        private let network: VirtualNetwork
        private var writer: LogWriter?
        private var lane: VirtualLane?
        private var number = WriteSequenceNumber(0)
        private var begun: InitialState?

        init(segmentCountMax: Int = 4) throws {
            self.segmentCountMax = segmentCountMax
            machine = VirtualWorld.Machine(name: "a", simulator: simulator)
            network = VirtualNetwork(simulator: simulator)
            members = try Membership(
                voters: (1...3).map { Member(NodeID($0), incarnation: Incarnation($0)) })
            start(isNew: true)
        }

        private func start(isNew: Bool) {
            machine.boot { process in
                var setup = NodeSetup(
                    identity: NodeIdentity(
                        cluster: ClusterID(high: 1, low: 1), node: 1, incarnation: 1),
                    endpoint: Endpoint(host: "a", port: 7000),
                    groups: [LogWriterTests.group: members], store: StoreID(high: 1, low: 1),
                    isNew: isNew)
                setup.journal.segmentByteCount = 256 << 10
                setup.journal.batchByteCountMax = 64 << 10
                setup.journal.segmentCountMax = self.segmentCountMax
                let world = process.world(on: network)
                let lane = process.makeLane("journal", mayBlock: true)
                self.lane = lane
                lane.run { [self, setup] in
                    do { writer = try LogWriter.open(setup, world: world, lane: lane).0 } catch {
                        Issue.record("\(error)")
                    }
                }
            }
            simulator.run(for: .seconds(1))
        }

        func enter(_ body: @escaping @Sendable (isolated LogWriter) throws -> Void) {
            guard let lane, let writer else { return }
            lane.run {
                do { try writer.assumeIsolated { try body($0) } } catch { Issue.record("\(error)") }
            }
            simulator.run(for: .seconds(1))
        }

        /// The initial state that a new core would get now, with no entries applied since the
        /// founding.
        func begin() -> InitialState? {
            let found = GroupStartupState(applied: .founding(members), stored: nil)
            enter { [self] log in
                begun = try log.begin([LogWriterTests.group: found])[LogWriterTests.group]
            }
            return begun
        }

        func restart() -> InitialState? {
            machine.kill()
            start(isNew: false)
            return begin()
        }

        /// Writes entries of one term, and replaces all entries from the first index on.
        func write(_ indexes: ClosedRange<UInt64>, term: Term, commit: LogIndex = .zero) {
            number = number.next
            var write = Write(
                number: number, base: nil, truncateFrom: LogIndex(indexes.lowerBound),
                entries: indexes.map {
                    Raft.Entry(index: LogIndex($0), term: term, payload: .command([1, 2, 3]))
                }[...])
            write.hardState = Raft.HardState(term: term, vote: nil, commit: commit)
            let groupWrite = GroupLogWrite(
                group: LogWriterTests.group, incarnation: 1, loss: LostLogEntries(), write: write)
            enter { log in
                let unwritten = try log.write([groupWrite])
                #expect(unwritten.places.isEmpty)
            }
        }
    }

    @Test func `a log is reopened as it was written`() throws {
        let subject = try Subject()
        _ = subject.begin()
        subject.write(1...3, term: 1, commit: 2)
        let restart = try #require(subject.restart())
        #expect(restart.lastIndex == 3 && restart.hardState.commit == 2)
        #expect(restart.loss.through == 0 && restart.incarnation == 1)
    }

    /// The remaining log has no gap, but is not a prefix of any leader's log.
    @Test func `a log with a lost write is not trusted`() throws {
        let subject = try Subject()
        _ = subject.begin()
        subject.write(1...3, term: 1)
        subject.machine.disk.play(.loses, in: "journal")
        subject.write(2...3, term: 2)
        subject.write(4...5, term: 2, commit: 5)
        let restart = try #require(subject.restart())
        #expect(restart.lastIndex == 0 && restart.hardState.commit == 0)
        #expect(restart.loss.through == 5 && restart.loss.isOfFormerStore)
        #expect(restart.incarnation != 1)
        #expect(subject.restart()?.loss == restart.loss)
    }

    /// A write of one entry, or of none.
    private static func write(
        _ number: UInt64, _ index: UInt64?, _ state: Raft.HardState
    ) -> GroupLogWrite {
        var write = Write(number: WriteSequenceNumber(number))
        if let index {
            let bytes = [UInt8](repeating: 1, count: 40 << 10)
            let entry = Raft.Entry(
                index: LogIndex(index), term: state.term, payload: .command(bytes))
            write = Write(number: WriteSequenceNumber(number), entries: [entry])
        }
        write.hardState = state
        return GroupLogWrite(group: group, incarnation: 1, loss: LostLogEntries(), write: write)
    }

    @Test func `a start finds a decision to skip behind more entries than one read returns`() throws
    {
        let subject = try Subject(segmentCountMax: 16)
        _ = subject.begin()
        subject.enter { log in
            let state = Raft.HardState(term: 1, vote: nil, commit: .zero)
            for index in 1...30 as ClosedRange<UInt64> {
                _ = try log.write([Self.write(index, index, state)])
            }
            let skip = Command(kind: .skip, number: 1).bytes
            let entry = Raft.Entry(index: 31, term: 1, payload: .command(skip))
            let write = Write(number: WriteSequenceNumber(31), entries: [entry])
            _ = try log.write([
                GroupLogWrite(
                    group: Self.group, incarnation: 1, loss: LostLogEntries(), write: write)
            ])
        }
        let restart = try #require(subject.restart())
        try #require(restart.lastIndex == 31)
        subject.enter { log in
            let decisions = try log.decisions(of: Self.group, restart)
            #expect(decisions.map(\.target) == [1])
        }
    }

    @Test(arguments: [false, true])
    func `a full disk stores term and vote, and earlier entries don't undo them`(
        isFreed: Bool
    ) throws {
        let subject = try Subject()
        _ = subject.begin()
        let lastIndex = Mutex<UInt64>(0)
        subject.machine.disk.settings.byteCountMax = 0
        subject.enter { log in
            var index: UInt64 = 1
            let before = Raft.HardState(term: 1, vote: nil, commit: .zero)
            while try log.write([Self.write(index, index, before)]).places.isEmpty { index += 1 }
            var state = before
            state.commit = LogIndex(index)
            let entry = Self.write(index, index, state)
            let vote = Self.write(
                index + 1, nil, Raft.HardState(term: 2, vote: 3, commit: LogIndex(index)))
            let left = try log.write([entry, vote])
            #expect(left.places == [0, 1])
            #expect(left.promised.map(\.number) == [WriteSequenceNumber(index + 1)])
            lastIndex.withLock { $0 = index }
        }
        subject.machine.disk.settings.byteCountMax = 1 << 30
        var last = lastIndex.withLock { $0 } - 1
        if isFreed {
            last += 1
            subject.enter { [last] log in
                let state = Raft.HardState(term: 1, vote: nil, commit: LogIndex(last))
                let left = try log.write([Self.write(last, last, state)])
                #expect(left.places.isEmpty)
            }
        }
        let restart = try #require(subject.restart())
        #expect(restart.hardState.term == 2 && restart.hardState.vote == 3)
        #expect(restart.hardState.commit == (isFreed ? LogIndex(last) : 0))
        #expect(restart.lastIndex == LogIndex(last))
    }

    @Test func `records of removed groups are dropped, but their numbers stay used`() throws {
        let subject = try Subject()
        _ = subject.begin()
        subject.enter { log in
            for group in [11, 12, 13] as [UInt64] {
                _ = try log.carryOut(.create(group, .founding(subject.members), 1))
            }
            for group in [11, 12] as [UInt64] { _ = try log.carryOut(.remove(group, .removed)) }
            // The node has rejoined one of the groups in the meantime.
            _ = try log.carryOut(.create(12, .founding(.empty), 2))
            _ = try log.carryOut(.forget([11, 12], through: 12))
            _ = try log.carryOut(.forget([], through: 5))
        }
        _ = subject.restart()
        subject.enter { log in
            let known = try log.known([7, 11, 12, 13, RemovedGroups.recordNumber], hasPeers: true)
            #expect(known.keys.sorted() == [7, 12, 13])
            let removed = log.removed(among: known)
            #expect(removed.numbers.isEmpty && removed.through == 12)
        }
    }

    @Test func `entries that only the state covers are recorded before it is wiped`() throws {
        let subject = try Subject()
        _ = subject.begin()
        subject.write(1...3, term: 1)
        subject.enter { _ = try $0.carryOut(.note(Self.group, 3, 1, isNeeded: true)) }
        #expect(subject.restart()?.loss.through == 0)
        subject.enter { _ = try $0.carryOut(.note(Self.group, 1000, 2, isNeeded: false)) }
        let restart = try #require(subject.restart())
        #expect(restart.loss.through == 1000 && restart.lastIndex == 3)
    }
}
