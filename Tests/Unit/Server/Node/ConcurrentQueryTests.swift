import Cluster
import Drive
import Glibc
import KeyValue
import Platform
import Raft
import Replication
import RocksDB
import Schema
import Synchronization
import TestSupport
import Testing
import World

/// Queries on real threads, against applies and flushes on RocksDB. The simulator runs one job at a
/// time, so it can't find a missing lock.
@Suite struct ConcurrentQueryTests {
    private static let group = StateMachineFactory.firstShard
    private static let drive: UInt64 = 0x1230_0000_0000_0001
    private static let actor = Actor(user: 7)

    /// One shard. Each round renames two files to its number, and saves that number in both.
    private final class Shard: Sendable {
        let reader: ReplicaReader
        let lanes: [EventLoop]
        /// The last round that is applied, and its log index.
        let progress = Mutex((round: 0, index: 0 as UInt64))
        let isOver = Atomic(false)
        private let applier: Applier

        init(in folder: String, workMax: Int, machine: any StateMachine = StateMachineFactory())
            async throws
        {
            lanes = try ["state", "flush", "queries-0", "queries-1"].map {
                try EventLoop(name: $0, mayBlock: true)
            }
            reader = ReplicaReader(node: NodeID(1), lanes: Array(lanes[2...]), workMax: workMax)
            applier = Applier(
                store: try RocksStore(in: folder + "/state"), machine: machine,
                files: try OSFileSystem(root: folder), folder: "snapshots", digestInterval: 1_000,
                byteCountMaxAtOnce: 10_000, lane: lanes[0])
            _ = try await applier.open(group, founding: .founding(.empty))
            await applier.share(with: reader)
            reader.serve([group])
            _ = try await apply(
                .openSlots(OpenSlots(first: HashSlots.slot(of: drive), slotCount: 1)))
            _ = try await apply(
                .createDrive(CreateDrive(drive: drive, owner: actor.user, byteCountMax: 1 << 30)))
        }

        private func apply(_ body: DriveCommandBody, round: Int = 0) async throws -> DriveAnswer? {
            let index = progress.withLock { $0.index } + 1
            let command = Command(
                kind: .sessionless, time: index, operation: encoded(DriveCommand(body: body))[...])
            let entry = Entry(index: LogIndex(index), term: 1, payload: .command(command.bytes))
            let reports = try await applier.carryOut([.apply(group, [entry])]).reports
            progress.withLock { $0 = (round, index) }
            guard case .applied(_, _, _, let entries)? = reports.last,
                case .done(let bytes)? = entries.last?.outcome
            else { return nil }
            return decoded(DriveAnswer.self, bytes)
        }

        func apply(_ actions: [DriveOperationAction], round: Int) async throws -> [UInt64] {
            let transaction = DriveTransaction(
                drive: drive, actor: actor, operations: actions.map { DriveOperation(action: $0) })
            let answer = try #require(try await apply(.transaction(transaction), round: round))
            try #require(answer.refused == nil)
            return answer.results.compactMap(\.item)
        }

        /// Moves the applied changes to the store, by turns in the background and at once.
        func store(round: Int) async throws {
            _ = try await applier.carryOut([round % 3 == 0 ? .writeOut : .setAside])
            lanes[1].run { [applier] in #expect(throws: Never.self) { try applier.flush() } }
        }

        func ask(_ question: DriveQueryQuestion, atLeast index: UInt64) async throws
            -> DriveQueryAnswerAnswer
        {
            let query = DriveQuery(drive: drive, actor: actor, time: index, question: question)
            let bytes = await reader.answer(
                encoded(ShardQuery(question: .drive(query))), of: group, atLeast: index)
            switch decoded(ShardQueryAnswer.self, try #require(bytes))?.answer {
            case .drive(let answer): return answer.answer
            default: return .refused(DriveError(code: .malformed))
            }
        }

        /// Ends the threads after their work, so that nothing writes to the folder later.
        func stop() async {
            for lane in lanes {
                await withCheckedContinuation { done in lane.run { done.resume() } }
                lane.stop()
            }
        }
    }

    /// The content is large enough for a blob file, which an event loop can't read.
    private static func bytes(_ round: Int) -> [UInt8] {
        Array(repeating: UInt8(truncatingIfNeeded: round), count: 3_000 + round)
    }

    private static func content(_ round: Int) -> Content {
        Content(source: .small(SmallContent(data: bytes(round))))
    }

    private static func check(_ shard: Shard, file: UInt64) async throws {
        let (known, index) = shard.progress.withLock { $0 }
        let list = ListQuery(
            folder: WellKnownItem.root, order: .name, isDescending: false, countMax: 10)
        guard case .list(let page) = try await shard.ask(.list(list), atLeast: index),
            case .manifest(let manifest) = try await shard.ask(
                .manifest(ManifestQuery(item: file, page: 0)), atLeast: index)
        else { throw Refused() }
        let listed = Int(try #require(page.items.first?.entry.version))
        try #require(listed >= known)
        try #require(page.items.map(\.name) == ["a \(listed)", "b \(listed)"])
        try #require(page.items.allSatisfy { $0.entry.byteCount == UInt64(3_000 + listed) })
        let read = Int(manifest.version)
        try #require(read >= listed)
        try #require(manifest.info?.name == "a \(read)")
        try #require(manifest.data == bytes(read))
    }

    private struct Refused: Error {}

    private static func write(to shard: Shard, files: [UInt64]) async throws {
        for round in 2...200 {
            let actions = zip(files, ["a", "b"]).flatMap { file, name -> [DriveOperationAction] in
                [
                    .move(
                        MoveItem(
                            item: ItemReference(number: file), name: "\(name) \(round)",
                            onClash: .refuse)),
                    .save(
                        SaveFile(
                            item: ItemReference(number: file), baseVersion: UInt64(round - 1),
                            content: content(round))),
                ]
            }
            _ = try await shard.apply(actions, round: round)
            if round % 7 == 0 { try await shard.store(round: round) }
        }
    }

    /// Without a budget of work, every query reads a snapshot.
    @Test(arguments: [1_000, 0])
    func `queries on several threads see whole commands, and never an older state`(workMax: Int)
        async throws
    {
        let folder = try ScratchFolder()
        defer { withExtendedLifetime(folder) {} }
        let shard = try await Shard(in: folder.path, workMax: workMax)
        let creates = ["a 1", "b 1"].map { name in
            DriveOperationAction.create(
                CreateItem(
                    parent: ItemReference(number: WellKnownItem.root), name: name, kind: .file,
                    onClash: .refuse,
                    content: Self.content(1)))
        }
        let files = try await shard.apply(creates, round: 1)
        let loops = try (0..<3).map { try EventLoop(name: "loop-\($0)") }
        try await withThrowingTaskGroup { readers in
            defer { shard.isOver.store(true, ordering: .relaxed) }
            for loop in loops {
                readers.addTask(executorPreference: loop) {
                    repeat {
                        try await Self.check(shard, file: files[0])
                        try #require(loop.isCurrent)
                    } while !shard.isOver.load(ordering: .relaxed)
                }
            }
            try await Self.write(to: shard, files: files)
            shard.isOver.store(true, ordering: .relaxed)
            try await readers.waitForAll()
        }
        for loop in loops { loop.stop() }
        await shard.stop()
    }

    @Test(.timeLimit(.minutes(2)), arguments: [false, true])
    func `a query behind a hung disk ends at its deadline, or when it is cancelled`(
        isCancelled: Bool
    ) async throws {
        let folder = try ScratchFolder()
        defer { withExtendedLifetime(folder) {} }
        let shard = try await Shard(in: folder.path, workMax: 0)
        for lane in shard.lanes[2...] {
            lane.run { while !shard.isOver.load(ordering: .relaxed) { usleep(1_000) } }
        }
        let list = ListQuery(
            folder: WellKnownItem.root, order: .name, isDescending: false, countMax: 9)
        let query = DriveQuery(drive: Self.drive, actor: Self.actor, time: 1, question: .list(list))
        let deadline = Instant(nanoseconds: 1)
        let task = Task {
            await shard.reader.answer(
                encoded(ShardQuery(question: .drive(query))), of: Self.group, atLeast: 0,
                until: deadline)
        }
        let stopping = Task {
            while (try? await Task.sleep(for: .milliseconds(10))) != nil {
                if isCancelled { task.cancel() } else { shard.reader.expire(at: deadline) }
            }
        }
        #expect(await task.value == nil)
        stopping.cancel()
        shard.isOver.store(true, ordering: .relaxed)
        await shard.stop()
    }

    /// Every query is long, and pauses until it is released, or for a minute.
    private final class PausingMachine: StateMachine {
        let isPaused = Atomic(false)
        let isReleased = Atomic(false)
        private let base = StateMachineFactory()

        func apply(
            _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
            to state: inout MutableStateMachineView
        ) throws(StoreError) -> [UInt8] {
            try base.apply(operation, index: index, time: time, to: &state)
        }

        func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
            -> [UInt8]
        {
            guard state.workMax == nil else { throw .wouldBlock }
            isPaused.store(true, ordering: .relaxed)
            for _ in 0..<6_000 where !isReleased.load(ordering: .relaxed) { usleep(10_000) }
            isPaused.store(false, ordering: .relaxed)
            return try base.answer(query, from: state)
        }
    }

    @Test func `a long query delays no command, and keeps its snapshot`() async throws {
        let folder = try ScratchFolder()
        defer { withExtendedLifetime(folder) {} }
        let machine = PausingMachine()
        let shard = try await Shard(in: folder.path, workMax: 1_000, machine: machine)
        let list = ListQuery(
            folder: WellKnownItem.root, order: .name, isDescending: false, countMax: 9)
        let task = Task { try await shard.ask(.list(list), atLeast: 0) }
        while !machine.isPaused.load(ordering: .relaxed) {
            try await Task.sleep(for: .milliseconds(5))
        }
        let create = CreateItem(
            parent: ItemReference(number: WellKnownItem.root), name: "a", kind: .folder,
            onClash: .refuse)
        _ = try await shard.apply([.create(create)], round: 1)
        try await shard.store(round: 3)
        let isStillPaused = machine.isPaused.load(ordering: .relaxed)
        #expect(isStillPaused)
        machine.isReleased.store(true, ordering: .relaxed)
        guard case .list(let answer) = try await task.value else { throw Refused() }
        #expect(answer.items.isEmpty)
        await shard.stop()
    }
}
