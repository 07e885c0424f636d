import KeyValue
import Raft
import Replication
import Schema
import Testing
import VirtualWorld
import World

extension ApplierTests {
    static let group: UInt64 = 1
    static let hour: UInt64 = 3_600 * 1_000_000_000

    /// The state of one node, on a lane of a virtual machine. `@unchecked Sendable`, because the
    /// object is only used on the test's thread.
    final class Subject: @unchecked Sendable {
        let simulator = Simulator(seed: 1)
        private(set) var device = InMemoryDisk()
        let machine: VirtualWorld.Machine
        private var applier: Applier?
        private var keeper: SnapshotManager?
        private var lane: VirtualLane?
        /// If true, the store fails each write as full.
        var isFull = false
        /// Whether nonblocking reads find the store's rows.
        var isCached = true
        private(set) var reader: ReplicaReader?
        /// Whether the last `read` had to wait for another lane.
        private(set) var hasHopped = false
        private var loop: VirtualLane?
        private var pairsRead: [MapPut]?
        private var indexLast = LogIndex.zero

        private let byteCountKnownMax: Int
        private let sessionCountMax: Int

        init(
            _ name: String = "a", byteCountKnownMax: Int = 1 << 20, sessionCountMax: Int = 1_000
        ) {
            self.byteCountKnownMax = byteCountKnownMax
            self.sessionCountMax = sessionCountMax
            machine = VirtualWorld.Machine(name: name, simulator: simulator)
            var conditions = InMemoryDisk.SimulationHooks()
            conditions.write = { [unowned self] () throws(StoreError) in
                if isFull { throw StoreError(.full, "simulated") }
            }
            conditions.isCached = { [unowned self] in isCached }
            device = InMemoryDisk(conditions)
            do { try machine.disk.makeFolder("snapshots") } catch { Issue.record("\(error)") }
            start()
        }

        func start() {
            boot()
            enter { applier in
                _ = try applier.open(ApplierTests.group, founding: .founding(.empty))
                if let reader = self.reader { applier.share(with: reader) }
            }
        }

        func boot() {
            machine.boot { process in
                let lane = process.makeLane("state", mayBlock: true)
                self.lane = lane
                loop = process.makeLane("loop", mayBlock: false)
                reader = ReplicaReader(node: NodeID(1), lanes: [lane], workMax: 100)
                reader?.serve([ApplierTests.group])
                applier = Applier(
                    store: MemoryStore(on: device), machine: OrderedMap(), files: machine.disk,
                    folder: "snapshots", digestInterval: 1_000, byteCountMaxAtOnce: 10_000,
                    byteCountKnownMax: byteCountKnownMax, sessionCountMax: sessionCountMax,
                    lane: lane)
                keeper = SnapshotManager(
                    files: machine.disk, folder: "snapshots", byteCountMaxAtOnce: 10_000,
                    blockByteCount: 10_000, pieceByteCountMax: 40_000, lane: lane)
            }
        }

        func enter(_ body: @escaping @Sendable (isolated Applier) throws -> Void) {
            guard let lane, let applier else { return }
            lane.run {
                do { try applier.assumeIsolated { try body($0) } } catch {
                    Issue.record("the store fails: \(error)")
                }
            }
            simulator.run(for: .seconds(10))
        }

        /// Reports come back through here, because a closure that runs on a lane can't return them.
        private(set) var outcome = Applier.Outcome()
        private var snapshotReports: [SnapshotJobResult] = []

        func carryOut(_ jobs: ApplierJob...) -> [ApplierJobResult] {
            enter { applier in
                let outcome = try applier.carryOut(jobs)
                self.outcome = outcome
            }
            return outcome.reports
        }

        func flush() {
            enter { try $0.flush() }
        }

        /// Runs snapshot jobs, including long ones, to completion.
        func keep(_ jobs: SnapshotJob...) -> [SnapshotJobResult] {
            guard let lane, let keeper else { return [] }
            snapshotReports = []
            lane.run {
                do {
                    try keeper.assumeIsolated { keeper in
                        var reports = try keeper.carryOut(jobs)
                        while keeper.isBusy { reports += try keeper.carryOut([.goOn]) }
                        self.snapshotReports = reports
                    }
                } catch {
                    Issue.record("the disk fails: \(error)")
                }
            }
            simulator.run(for: .seconds(10))
            return snapshotReports
        }

        /// Verifies and installs the received snapshot. Returns nil if it is refused.
        func install(_ description: SnapshotDescription) -> ApplierJobResult? {
            guard case .verified? = keep(.verify(group, description)).first else { return nil }
            var report = carryOut(.install(group, description)).first
            while case .installing? = report { report = carryOut(.goOnInstalling(group)).first }
            return report
        }

        func entry(_ command: Command, in term: Term = 1) -> Raft.Entry {
            indexLast += 1
            return Raft.Entry(index: indexLast, term: term, payload: .command(command.bytes))
        }

        func apply(_ command: Command, in term: Term = 1) -> Sessions.Outcome? {
            let entry = entry(command, in: term)
            guard case .applied(_, _, _, let entries)? = carryOut(.apply(group, [entry])).first
            else { return nil }
            return entries.last?.outcome
        }

        func open(time: UInt64 = 0) -> UInt64 {
            guard case .opened(let session) = apply(Command(kind: .openSession, time: time)) else {
                return 0
            }
            return session
        }

        func request(
            _ session: UInt64, _ number: UInt64, time: UInt64 = 0, _ steps: MapStepAction...
        ) -> Sessions.Outcome? {
            request(session, number, time: time, steps: steps)
        }

        func request(
            _ session: UInt64, _ number: UInt64, time: UInt64 = 0, steps: [MapStepAction]
        ) -> Sessions.Outcome? {
            apply(Self.request(session, number, time: time, steps))
        }

        static func request(
            _ session: UInt64, _ number: UInt64, time: UInt64 = 0, _ steps: [MapStepAction]
        ) -> Command {
            let transaction = MapTransaction(steps: steps.map { MapStep(action: $0) })
            return Command(
                kind: .request, time: time, session: session, number: number,
                operation: encoded(transaction)[...])
        }

        func value(_ key: [UInt8]) throws -> [UInt8]? {
            _ = carryOut(.writeOut)
            return try MemoryStore(on: device).read([0, 0, 0, 0, 0, 0, 0, 1, 2] + key)
        }

        func answer(_ query: MapQuery) -> MapPairs? {
            let job = ApplierJob.query(
                ApplierTests.group, ReadTicket(number: 1), encoded(query))
            guard case .answered(_, let bytes)? = carryOut(job).first else { return nil }
            return decoded(MapPairs.self, bytes)
        }

        /// Queries through the `ReplicaReader`, from an event loop.
        func read(_ query: MapQuery, atLeast index: UInt64 = 0) -> [MapPut]? {
            guard let loop, let reader else { return nil }
            Task(executorPreference: loop) {
                let crossingCount = self.simulator.crossingCount
                let bytes = await reader.answer(encoded(query), of: group, atLeast: index)
                self.hasHopped = self.simulator.crossingCount > crossingCount
                self.pairsRead = bytes.flatMap { decoded(MapPairs.self, $0) }?.pairs
            }
            simulator.run(for: .seconds(10))
            return pairsRead
        }

        func audit() throws -> StateDigestAudit? {
            _ = carryOut(.writeOut)
            return try StateDigestAudit(of: ApplierTests.group, in: MemoryStore(on: device))
        }
    }

    static func put(_ key: [UInt8], _ value: [UInt8]) -> MapStepAction {
        .put(MapPut(key: key, value: value))
    }

    static func expect(_ key: [UInt8], _ value: [UInt8]?) -> MapStepAction {
        .expect(MapExpect(key: key, value: value))
    }

    static let isDone = Sessions.Outcome.done(encoded(MapOutcome(isDone: true, values: [])))

    func filled(_ name: String) -> Subject {
        let subject = Subject(name)
        let session = subject.open()
        for number in 1...50 as ClosedRange<UInt64> {
            _ = subject.request(
                session, number, Self.put([UInt8(number)], Array(repeating: 7, count: 4000)))
        }
        return subject
    }
}
