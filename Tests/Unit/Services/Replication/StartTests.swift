import Journal
import KeyValue
import Raft
@testable import Replication
import Schema
import Synchronization
import Testing
import VirtualWorld
import World

/// Tests for the startup of a node that is a group's only member, on a virtual machine.
@Suite struct StartTests {
    static let group: UInt64 = 7

    /// `@unchecked Sendable`, because the object is only used on the test's thread.
    final class Subject: ResponseReceiver, @unchecked Sendable {
        let machine: VirtualWorld.Machine
        private(set) var device = InMemoryDisk()
        private(set) var startCount = 0
        private(set) var failures: [NodeFailure] = []
        private(set) var notices: [NodeEvent] = []
        private(set) var answers: [Answer] = []
        /// If false, the log keeps only the entries that the state doesn't have yet.
        private let keepsLog: Bool
        /// If set, the store opens, but fails each write with this error.
        var fault: StoreError.Kind?
        private let simulator = Simulator(seed: 1)
        private let network: VirtualNetwork
        /// Retains the host, which has no other owner.
        private var host: ReplicaHost?

        init(keepsLog: Bool = true) {
            self.keepsLog = keepsLog
            machine = VirtualWorld.Machine(name: "a", simulator: simulator)
            network = VirtualNetwork(simulator: simulator)
            var conditions = InMemoryDisk.SimulationHooks()
            conditions.write = { [unowned self] () throws(StoreError) in
                if let fault { throw StoreError(fault, "simulated") }
            }
            device = InMemoryDisk(conditions)
        }

        /// Starts the node, after killing its running process, if any.
        func boot(isNew: Bool = false) throws {
            machine.kill()
            host = nil
            var setup = NodeSetup(
                identity: NodeIdentity(
                    cluster: ClusterID(high: 1, low: 1), node: 1, incarnation: 1),
                endpoint: Endpoint(host: "a", port: 7000),
                groups: [StartTests.group: try Membership(voters: [Member(1, incarnation: 1)])],
                store: StoreID(high: 1, low: 1), isNew: isNew)
            setup.journal.segmentByteCount = 8 << 20
            if !keepsLog { setup.settings.raft.keptByteCount = 0 }
            setup.settings.checkTicks = 20
            var error: NetworkError?
            machine.boot { process in
                do throws(NetworkError) {
                    _ = try Node.start(
                        setup,
                        openStore: { [unowned self] () throws(StoreError) in try openStore() },
                        machine: OrderedMap(), world: process.world(on: network),
                        whenStarted: { [unowned self] host in
                            self.host = host
                            startCount += 1
                        },
                        whenFailed: { [unowned self] in failures.append($0) },
                        whenNoticed: { [unowned self] in notices.append($0) })
                } catch let thrown {
                    error = thrown
                }
            }
            if let error { throw error }
            simulator.run(for: .seconds(12))
        }

        func openSessions(_ count: Int) {
            for ticket in 0..<UInt64(count) {
                host?.enter { $0.openSession(StartTests.group, ticket: ticket, client: self) }
            }
            simulator.run(for: .seconds(12))
        }

        func removeGroup() {
            host?.enter { host in
                host.removeGroup(StartTests.group, evenIfMember: true) { refusal in
                    #expect(refusal == nil)
                }
            }
            simulator.run(for: .seconds(12))
        }

        func findLogDamaged() throws {
            let index = LogIndex(try logBase().rawValue + 1)
            host?.enter { $0.handleCorruptEntries(StartTests.group, from: index) }
            simulator.run(for: .seconds(12))
        }

        func logBase() throws -> LogIndex {
            let base = Mutex<LogIndex?>(nil)
            host?.enter { host in
                let index = host.groups[StartTests.group]?.core.baseIndex
                base.withLock { $0 = index }
            }
            simulator.run(for: .seconds(1))
            return try #require(base.withLock { $0 })
        }

        /// The digest of the state in the store.
        func digest() throws -> StateDigest {
            let row = try MemoryStore(on: device).read(GroupKeys(group: StartTests.group).applied)
            return StateDigest(try AppliedState(decoding: try #require(row)).digest)
        }

        func answered(_ ticket: UInt64, _ answer: Answer) { answers.append(answer) }

        func isNoticed(_ isIt: (NodeEvent) -> Bool) -> Bool { notices.contains(where: isIt) }

        /// Opens the store. The store is empty if its folder was moved aside.
        private func openStore() throws(StoreError) -> any Store {
            do throws(FileError) {
                try machine.disk.makeFolder(Node.stateFolder)
                device.wipe()
                fault = nil
            } catch {
                guard error.kind == .exists else { throw StoreError(.failed, "\(error)") }
            }
            return MemoryStore(on: device)
        }
    }

    @Test func `a store whose damage aborts a start is set aside at the next`() throws {
        let subject = Subject()
        try subject.boot(isNew: true)
        #expect(subject.startCount == 1)
        // The row with the group's applied index can't be read or overwritten.
        let applied = GroupKeys(group: Self.group).applied
        let row = KeyRange(from: applied, to: applied + [0])
        #expect(subject.device.damage(.unreadable, in: row) { _ in 0 } == applied)
        subject.fault = .corrupt
        try subject.boot()
        #expect(subject.startCount == 1)
        #expect(subject.failures.count == 1)
        try subject.boot()
        #expect(subject.startCount == 2)
        #expect(subject.failures.count == 1)
        #expect(subject.isNoticed { if case .storeSetAside = $0 { true } else { false } })
    }

    @Test func `a node that has removed a group starts on a full disk`() throws {
        let subject = Subject()
        try subject.boot(isNew: true)
        subject.openSessions(1)
        subject.removeGroup()
        subject.fault = .full
        try subject.boot()
        #expect(subject.startCount == 2)
    }

    private static let copy = "\(Node.snapshotFolder)/\(group).copy"

    @Test(arguments: ["silent", "applied row", "whole store"])
    func `a damaged state is rebuilt from its second copy and the log`(_ damage: String) throws {
        let subject = Subject(keepsLog: false)
        try subject.boot(isNew: true)
        subject.openSessions(100)
        // These are too few for a new copy.
        subject.openSessions(3)
        let (before, keys) = (try subject.digest(), GroupKeys(group: Self.group))
        #expect(try subject.logBase() > .zero)
        switch damage {
        case "silent":
            #expect(subject.device.damage(.silent, in: keys.state) { _ in 0 } != nil)
            subject.openSessions(0)
            #expect(subject.failures.map(\.kind) == [.damagedStore])
        case "applied row":
            let row = KeyRange(from: keys.applied, to: keys.applied + [0])
            #expect(subject.device.damage(.unreadable, in: row) { _ in 0 } != nil)
        default: try subject.machine.disk.remove(Node.stateFolder)
        }
        try subject.boot()
        #expect(subject.isNoticed { if case .rebuiltFromCopy = $0 { true } else { false } })
        #expect(subject.startCount == 2)
        #expect(try subject.digest() == before)
    }

    @Test func `a damaged second copy is found and written again`() throws {
        let subject = Subject(keepsLog: false)
        try subject.boot(isNew: true)
        subject.openSessions(100)
        let (intact, digest) = (subject.machine.disk.content(of: Self.copy), try subject.digest())
        subject.machine.disk.flipBit(8 * (try #require(intact).count - 1), of: Self.copy)
        subject.openSessions(0)
        #expect(subject.isNoticed { if case .secondCopyDamaged = $0 { true } else { false } })
        try subject.machine.disk.remove(Node.stateFolder)
        try subject.boot()
        #expect(try subject.digest() == digest)
    }

    @Test func `damage to the log after the second copy causes a newer copy`() throws {
        let subject = Subject(keepsLog: false)
        try subject.boot(isNew: true)
        subject.openSessions(100)
        subject.openSessions(3)
        let before = subject.machine.disk.content(of: Self.copy)
        try subject.findLogDamaged()
        #expect(subject.machine.disk.content(of: Self.copy) != before)
    }

    @Test func `the last copy of a state is not discarded because of damage`() throws {
        let subject = Subject(keepsLog: false)
        try subject.boot(isNew: true)
        subject.openSessions(100)
        #expect(subject.answers.count == 100)

        // No command hits this damage, so the group stays in service.
        let keys = GroupKeys(group: Self.group)
        #expect(subject.device.damage(.silent, in: keys.state) { _ in 0 } != nil)
        subject.machine.kill()
        try subject.machine.disk.remove(Self.copy)
        try subject.boot()
        subject.openSessions(1)
        #expect(
            subject.isNoticed {
                if case .onlyCopyDamaged(Self.group, _, isGivenUp: false) = $0 {
                    true
                } else {
                    false
                }
            })
        guard case .opened? = subject.answers.last else {
            Issue.record("\(String(describing: subject.answers.last))")
            return
        }

        let image = subject.device.image

        // This damage prevents opening the group. Nothing is changed, and the group resumes once
        // the disk is repaired.
        let row = KeyRange(from: keys.applied, to: keys.applied + [0])
        #expect(subject.device.damage(.unreadable, in: row) { _ in 0 } != nil)
        for count in 1...2 {
            try subject.boot()
            #expect(subject.startCount == 2)
            #expect(subject.failures.count == count)
            #expect(subject.failures.last?.description.contains("no other node") == true)
        }
        subject.device.restore(image)
        try subject.boot()
        #expect(subject.startCount == 3)
        subject.openSessions(1)
        guard case .opened? = subject.answers.last else {
            Issue.record("\(String(describing: subject.answers.last))")
            return
        }
        #expect(subject.failures.count == 2)
    }

    @Test(arguments: [false, true])
    func `the last copy is rebuilt from its log only if the log is complete`(
        _ isStoreGone: Bool
    ) throws {
        let subject = Subject()
        try subject.boot(isNew: true)
        subject.openSessions(100)
        let sessions = Set(subject.answers.map { "\($0)" })
        #expect(sessions.count == 100)

        let applied = GroupKeys(group: Self.group).applied
        let row = KeyRange(from: applied, to: applied + [0])
        let disk = subject.machine.disk
        if isStoreGone {
            subject.machine.kill()
            try disk.remove(Node.stateFolder)
        } else {
            #expect(subject.device.damage(.unreadable, in: row) { _ in 0 } != nil)
        }
        let segments = try disk.list(Node.journalFolder).map { "\(Node.journalFolder)/\($0)" }
        let segment = try #require(
            segments.max { (disk.content(of: $0)?.count ?? 0) < (disk.content(of: $1)?.count ?? 0) }
        )
        let written = try #require(disk.content(of: segment)).enumerated().filter { $1 != 0 }
        let bit = written[written.count / 2].offset * 8
        disk.flipBit(bit, of: segment)
        for count in 1...2 {
            try subject.boot()
            #expect(subject.startCount == 1)
            #expect(subject.failures.count == count)
            #expect(subject.failures.last?.description.contains("no other node") == true)
        }

        disk.flipBit(bit, of: segment)
        try subject.boot()
        #expect(subject.startCount == 2)
        subject.openSessions(1)
        let last = try #require(subject.answers.last)
        guard case .opened = last else {
            Issue.record("\(last)")
            return
        }
        #expect(!sessions.contains("\(last)"))
    }
}
