import Chunks
import Crypto
import KeyValue
import RandomDraws
import Testing
import VirtualWorld
import World

/// Emptying and removing volumes, on a virtual disk.
@Suite struct RetirementTests {
    /// `@unchecked Sendable`: a simulation runs on one thread.
    private final class Host: @unchecked Sendable {
        let machine: Machine
        let contents: [[UInt8]]
        var device = InMemoryDisk()
        var retired: [String] = []

        /// The first four chunks are deleted at time 7.
        init(seed: UInt64) {
            machine = Machine(name: "a", simulator: Simulator(seed: seed))
            var draws = Contents(draws: SeededRandom(seed: seed))
            contents = (0..<12).map { _ in draws.next(byteCountMax: 9_000) }
            run { [self] store in
                try store.write(contents.map(chunk), at: 0)
                let ids = contents[..<4].map(id)
                let numbers = try store.condemn(ids, at: 1, until: 9)
                try store.delete(zip(ids, numbers).map { (id: $0, number: $1) }, at: 7)
                try store.checkpoint()
                retired = try machine.disk.list(".")
            }
        }

        /// Opens the store, runs `body`, and cuts the power. The index loses what wasn't flushed.
        func run(_ body: @escaping @Sendable (ChunkStore) throws -> Void) {
            machine.boot { process in
                process.makeLane("disk", mayBlock: true).run { [self] in
                    var settings = ChunkStore.Settings()
                    settings.reservedByteCount = 0
                    settings.preallocationByteCount = 16 << 10
                    settings.volumeByteCountMax = 40_000
                    #expect(throws: Never.self) {
                        let store = try ChunkStore(
                            files: machine.disk, index: MemoryStore(on: device), settings)
                        try store.retire(volumesNamed: retired)
                        try body(store)
                    }
                }
            }
            machine.simulator.run(for: .seconds(10))
            machine.crash()
            device.losePower { _ in 0 }
        }

        func expectAllChunks(in store: ChunkStore) throws {
            for (number, content) in contents.enumerated() {
                let found = try store.reader().read(id(of: content), evenIfDeleted: number < 4) {
                    AlignedBuffer(capacity: $0)
                }
                #expect(found?.matchesHash == true, "chunk \(number)")
            }
        }

        func expectFinished(_ store: ChunkStore) throws {
            var stepCount = 0
            while try store.continueRetirement(at: 8) != .finished, stepCount < 100 {
                stepCount += 1
            }
            #expect(store.byteCountToRetire == nil)
            #expect(try Set(machine.disk.list(".")).isDisjoint(with: retired))
            try expectAllChunks(in: store)
        }
    }

    @Test func `chunks move to new volumes, and deleted ones stay deleted`() {
        let host = Host(seed: 1)
        #expect(host.retired.count > 1)
        host.run { store in
            #expect(store.byteCountToRetire == host.contents.reduce(0) { $0 + $1.count })
            try host.expectFinished(store)
        }
        host.run { store in
            try host.expectAllChunks(in: store)
            #expect(store.digests.count == 8)
            #expect(try store.deleted(before: 7).isEmpty)
            #expect(try Set(store.deleted(before: 8)) == Set(host.contents[..<4].map(id)))
        }
    }

    @Test(arguments: 0..<10)
    func `a power cut after any step loses no chunk`(stepCount: Int) {
        let host = Host(seed: UInt64(stepCount))
        host.run { store in
            for _ in 0..<stepCount { _ = try store.continueRetirement(at: 8) }
        }
        host.run { store in
            try host.expectAllChunks(in: store)
            try host.expectFinished(store)
        }
        host.run { try host.expectAllChunks(in: $0) }
    }

    @Test(arguments: 0..<20 as Range<UInt64>)
    func `a power cut up to the removal of the volumes loses no chunk`(seed: UInt64) {
        let host = Host(seed: seed)
        host.machine.disk.settings.crashProbability = 0.05
        for _ in 0..<4 {
            host.device = InMemoryDisk()
            host.run { try host.expectFinished($0) }
        }
        host.machine.disk.settings.crashProbability = 0
        host.device = InMemoryDisk()
        host.run { try host.expectFinished($0) }
    }

    @Test(arguments: 0..<40 as Range<UInt64>)
    func `a power cut within a move loses no chunk, even if the index is lost`(seed: UInt64) {
        let host = Host(seed: seed)
        host.machine.disk.settings.crashProbability = 0.05
        // The third step moves the deleted chunks. Without the index, they count as stored.
        for stepCount in [3, 1, 1] {
            host.run { store in
                try host.expectAllChunks(in: store)
                for _ in 0..<stepCount { _ = try store.continueRetirement(at: 8) }
            }
            host.device = InMemoryDisk()
        }
        host.machine.disk.settings.crashProbability = 0
        host.run { try host.expectFinished($0) }
    }

    @Test func `the retired volumes of an empty store aren't missing afterwards`() {
        let host = Host(seed: 1)
        host.run { store in
            try store.remove(host.contents.map(id))
            try store.purge(host.contents.map(id))
            host.retired = try host.machine.disk.list(".")
        }
        host.run { store in while try store.continueRetirement(at: 8) != .finished {} }
        host.run { #expect($0.missingVolumes.isEmpty) }
    }

    @Test func `a chunk that is deleted during a pass isn't lost`() {
        let host = Host(seed: 2)
        host.run { store in
            let ids = host.contents[..<4].map(id)
            try store.write(host.contents[..<4].map(chunk), at: 8)
            _ = try store.continueRetirement(at: 8)
            let numbers = try store.condemn(ids, at: 8, until: 20)
            try store.delete(zip(ids, numbers).map { (id: $0, number: $1) }, at: 9)
            try host.expectFinished(store)
        }
    }

    @Test func `a damaged chunk keeps the volumes until it is replaced`() {
        let host = Host(seed: 3)
        host.run { store in
            let last = host.contents[11]
            let file = try host.machine.disk.open(host.retired.last ?? "", OpenMode(.mustExist))
            let end = try file.byteCount()
            try file.writeZeros(end - ChunkBuffer.capacity(for: last.count)..<end)
            let steps = try (0..<20).map { _ in try store.continueRetirement(at: 8) }
            #expect(steps.contains(.blocked(by: [id(of: last)])) && !steps.contains(.finished))
            try store.write([chunk(last)], at: 8, areReplaced: true)
            try host.expectFinished(store)
        }
    }
}
