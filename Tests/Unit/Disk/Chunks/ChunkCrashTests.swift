import Chunks
import Crypto
import KeyValue
import RandomDraws
import Testing
import VirtualWorld
import World

/// Power cuts on a virtual disk, at any moment of writes, removals and recoveries.
@Suite struct ChunkCrashTests {
    /// `@unchecked Sendable`: a simulation runs on one thread.
    private final class Model: @unchecked Sendable {
        /// Nil means that the chunk was removed.
        var contents: [Digest: [UInt8]?] = [:]
        /// The changes since the last start, and when each was acknowledged. If the process died
        /// before a change was acknowledged, either outcome is correct.
        var news: [(at: Instant, id: Digest, content: [UInt8]?)] = []
        var unsure: Set<Digest> = []
        var isBroken = false

        func settle(_ process: Process) {
            for change in news {
                if process.didDo(at: change.at) {
                    contents[change.id] = .some(change.content)
                    unsure.remove(change.id)
                } else {
                    unsure.insert(change.id)
                }
            }
            news = []
        }
    }

    @Test(arguments: 0..<40 as Range<UInt64>)
    func `no power cut loses an acknowledged chunk or brings back a removed one`(seed: UInt64) {
        let simulator = Simulator(seed: seed)
        var settings = DiskSettings()
        settings.crashProbability = 0.03
        let machine = Machine(name: "a", simulator: simulator, disk: settings)
        let model = Model()
        for round in 0..<10 as Range<UInt64> {
            let process = machine.boot { process in
                process.makeLane("disk", mayBlock: true).run {
                    do { try work(machine.disk, simulator, model, seed: seed * 100 + round) } catch
                    {
                        Issue.record("seed \(seed), round \(round): \(error)")
                        model.isBroken = true
                    }
                }
            }
            simulator.run(for: .seconds(10))
            machine.crash()
            model.settle(process)
            if model.isBroken { return }
        }
    }

    private func work(
        _ disk: VirtualDisk, _ simulator: Simulator, _ model: Model, seed: UInt64
    ) throws {
        var settings = ChunkStore.Settings()
        settings.reservedByteCount = 0
        settings.preallocationByteCount = 64 << 10
        settings.volumeByteCountMax = 100_000
        settings.sliceByteCount = 4_096
        // The index is lost each time.
        let store = try ChunkStore(files: disk, index: MemoryStore(on: InMemoryDisk()), settings)
        let reader = store.reader()
        for (id, content) in model.contents where !model.unsure.contains(id) {
            let found = try reader.content(of: id)
            #expect(found == content, "seed \(seed)")
        }
        for unsure in model.unsure {
            let found = try reader.content(of: unsure)
            #expect(found.map(id) ?? unsure == unsure, "seed \(seed)")
            model.contents[unsure] = .some(found)
        }
        model.unsure = []
        var contents = Contents(draws: SeededRandom(seed: seed))
        var sliced: [UInt8]?
        for _ in 0..<20 {
            if let content = sliced {
                let outcome = try store.writeSlice()
                if outcome != .unfinished { sliced = nil }
                if outcome == .stored {
                    model.news.append((simulator.time, id(of: content), content))
                }
            } else {
                let content = contents.next(byteCountMax: 16_000)
                if try store.beginSlices(of: chunk(content), at: 0) { sliced = content }
            }
            let new = (0..<1 + contents.draws.below(4)).map { _ in contents.next(byteCountMax: 9000)
            }
            try store.write(new.map(chunk), at: 0)
            for content in new { model.news.append((simulator.time, id(of: content), content)) }
            let stored = model.contents.filter { $0.value != nil }.keys.sorted()
            if contents.draws.chance(40), !stored.isEmpty {
                let removed = contents.draws.pick(stored)
                try store.remove([removed])
                model.news.append((simulator.time, removed, nil))
                model.contents[removed] = .some(nil)
                model.unsure.insert(removed)
            }
        }
    }
}
