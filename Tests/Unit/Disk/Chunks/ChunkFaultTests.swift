import Chunks
import Crypto
import KeyValue
import Synchronization
import Testing
import VirtualWorld
import World

/// Disk space after crashes, and disks that fail.
@Suite struct ChunkFaultTests {
    private static let content = [UInt8](repeating: 1, count: 5_000)
    private let x = id(of: content)

    /// A disk and an index that outlive their processes.
    /// `@unchecked Sendable`: a simulation runs on one thread.
    private final class Host: @unchecked Sendable {
        let machine: Machine
        let device = InMemoryDisk()
        let files: FaultyFolder

        init(seed: UInt64 = 0) {
            machine = Machine(name: "a", simulator: Simulator(seed: seed))
            files = FaultyFolder(machine.disk)
        }

        /// Opens the store, runs `body`, and cuts the power.
        func run(
            keepingIndex: Bool = true, _ body: @escaping @Sendable (ChunkStore) throws -> Void
        ) {
            machine.boot { process in
                process.makeLane("disk", mayBlock: true).run { [self] in
                    var settings = ChunkStore.Settings()
                    settings.reservedByteCount = 0
                    settings.preallocationByteCount = 16 << 10
                    #expect(throws: Never.self) {
                        try body(ChunkStore(files: files, index: MemoryStore(on: device), settings))
                    }
                }
            }
            machine.simulator.run(for: .seconds(10))
            machine.crash()
            device.losePower { keepingIndex ? $0 - 1 : 0 }
        }

        /// Whether any volume still has a part of `content`.
        func hasContent() throws -> Bool {
            try machine.disk.list(".").contains { name in
                (machine.disk.content(of: name) ?? []).count { $0 == 1 } > 400
            }
        }
    }

    /// Fails folder syncs on request.
    private final class FaultyFolder: FileSystem {
        let syncError = Mutex<FileError.Kind?>(nil)
        private let disk: VirtualDisk

        init(_ disk: VirtualDisk) { self.disk = disk }

        func syncFolder(_ path: String) throws(FileError) {
            guard let kind = syncError.withLock({ $0 }) else { return try disk.syncFolder(path) }
            throw FileError(kind: kind, operation: "sync", path: path, reason: "injected")
        }

        func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
            try disk.open(path, mode)
        }

        func rename(_ source: String, to target: String) throws(FileError) {
            try disk.rename(source, to: target)
        }

        func makeFolder(_ path: String) throws(FileError) { try disk.makeFolder(path) }
        func list(_ folder: String) throws(FileError) -> [String] { try disk.list(folder) }
        func remove(_ path: String) throws(FileError) { try disk.remove(path) }
        func byteCountFree() throws(FileError) -> Int { try disk.byteCountFree() }
    }

    @Test func `recovery frees a record that a later one supersedes`() throws {
        let host = Host()
        host.run(keepingIndex: false) { store in
            try store.write([chunk(Self.content)], at: 0)
            try store.checkpoint()
            try store.delete([(x, store.condemn([x], at: 1, until: 9)[0])], at: 2)
            try store.write([chunk(Self.content)], at: 3)
        }
        host.run { store in
            let found = try store.reader().content(of: x)
            #expect(found == Self.content)
            try store.remove([x])
            try store.purge([x])
            try store.checkpoint()
        }
        #expect(try !host.hasContent())
    }

    @Test(arguments: 0..<12 as Range<UInt64>)
    func `a hole that a power cut undoes is punched again`(seed: UInt64) throws {
        let host = Host(seed: seed)
        host.run { store in
            try store.write([chunk(Self.content)], at: 0)
            try store.checkpoint()
            try store.remove([x])
        }
        host.run { _ in }
        #expect(try !host.hasContent())
    }

    @Test(arguments: 0..<12 as Range<UInt64>)
    func `a failed write takes no space`(seed: UInt64) throws {
        let host = Host(seed: seed)
        host.run { store in
            try store.write([chunk([2])], at: 0)
            host.machine.disk.settings.syncErrorProbability = 1
            #expect(throws: ChunkError.self) { try store.write([chunk(Self.content)], at: 0) }
            host.machine.disk.settings.syncErrorProbability = 0
            try store.write([chunk([3])], at: 0)
        }
        host.run { store in
            let found = try store.reader().content(of: id(of: [2]))
            #expect(found == [2])
        }
        #expect(try !host.hasContent())
    }

    @Test(arguments: 0..<12 as Range<UInt64>)
    func `a chunk that is written after its removal has failed survives a crash`(seed: UInt64) {
        let host = Host(seed: seed)
        host.run(keepingIndex: false) { store in
            try store.write([chunk(Self.content)], at: 0)
            host.machine.disk.injectedError = { $0 == .sync ? .inputOutput : nil }
            #expect(throws: ChunkError.self) { try store.remove([x]) }
            host.machine.disk.injectedError = nil
            try store.write([chunk(Self.content)], at: 0)
        }
        host.run { store in
            let found = try store.reader().content(of: x)
            #expect(found == Self.content)
        }
    }

    @Test(arguments: [false, true])
    func
        `a replica counts again after a failed removal only when a checkpoint has synced the holes`(
            isSynced: Bool
        )
    {
        let host = Host()
        host.run { store in
            let disk = host.machine.disk
            try store.write([chunk(Self.content)], at: 0)
            disk.injectedError = { $0 == .sync ? .inputOutput : nil }
            #expect(throws: ChunkError.self) { try store.remove([x]) }
            if isSynced { disk.injectedError = nil }
            try store.checkpoint()
            disk.injectedError = nil
            try store.write([chunk(Self.content)], at: 0)
            // The failure has closed the first volume, so a new record needs a second one.
            let volumes = try disk.list(".")
            #expect(volumes.count == (isSynced ? 1 : 2))
        }
    }

    @Test(arguments: 0..<3)
    func `a bad sector costs a recovery only its own chunk`(block: Int) {
        let host = Host()
        let contents: [[UInt8]] = [[1], [2], [3]]
        host.run(keepingIndex: false) { store in
            for content in contents { try store.write([chunk(content)], at: 0) }
        }
        host.machine.disk.badSector = block * AlignedBuffer.alignment
        host.run { store in
            let found = contents.map { (try? store.reader().content(of: id(of: $0))) == $0 }
            #expect(found == [block != 0, block != 1, block != 2])
        }
    }

    @Test func `a deletion may name a chunk twice`() {
        Host().run { store in
            try store.write([chunk(Self.content)], at: 0)
            let number = try store.condemn([x], at: 1, until: 9)[0]
            try store.delete([(x, number), (x, number)], at: 2)
            #expect(store.digests == PartitionDigests())
        }
    }

    @Test func `writes resume after a failed folder sync`() {
        let host = Host()
        host.run { store in
            host.files.syncError.withLock { $0 = .tooManyOpenFiles }
            #expect(throws: ChunkError.self) { try store.write([chunk(Self.content)], at: 0) }
            host.files.syncError.withLock { $0 = nil }
            try store.write([chunk(Self.content)], at: 0)
        }
        host.run { store in
            let found = try store.reader().content(of: x)
            #expect(found == Self.content)
        }
    }

    @Test func `a disk that keeps failing is taken out of service, and still read`() {
        let host = Host()
        host.run { store in
            try store.write([chunk(Self.content)], at: 0)
            host.machine.disk.settings.syncErrorProbability = 1
            #expect(throws: ChunkError.self) { try store.write([chunk([2])], at: 0) }
            for _ in 0..<100 { store.probe() }
            host.machine.disk.settings.syncErrorProbability = 0
            #expect(store.failure != nil)
            #expect(throws: ChunkError.self) { try store.write([chunk([2])], at: 0) }
            let (found, volumes) = (try store.reader().content(of: x), try host.files.list("."))
            #expect(found == Self.content && volumes.count == 1)
        }
    }

    @Test func `bursts of errors, a full disk and a lack of descriptors leave a disk in service`() {
        let host = Host()
        host.run { store in
            let disk = host.machine.disk
            func fail(probeCount: Int) {
                for _ in 0..<40 { try? store.write([chunk([2])], at: 0) }
                for _ in 0..<probeCount { store.probe() }
            }
            for _ in 0..<5 {
                disk.settings.writeErrorProbability = 1
                fail(probeCount: 10)
                disk.settings.writeErrorProbability = 0
                for _ in 0..<10 { store.probe() }
            }
            disk.settings.writeErrorProbability = 1
            fail(probeCount: 1)
            disk.settings = DiskSettings()
            host.files.syncError.withLock { $0 = .tooManyOpenFiles }
            fail(probeCount: 100)
            host.files.syncError.withLock { $0 = nil }
            disk.settings.byteCountMax = 0
            fail(probeCount: 100)
            disk.settings = DiskSettings()
            #expect(store.failure == nil)
            try store.write([chunk([2])], at: 0)
        }
    }
}
