import HuntRunner
import StorageMachines
import Testing

@Suite struct StoreSimulationTests {
    @Test func `one chunk store and one storage node keep their promises under disk faults`() {
        var lines: [String] = []
        let hasPassed = Hunt.stores.run(seeds: 1...30) { lines.append($0) }
        #expect(hasPassed, "\(lines.joined(separator: "\n"))")
    }
}
