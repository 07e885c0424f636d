internal import VirtualWorld

/// `cairn-sim chunks --seeds 1..1000`: runs many seeds.
package enum ChunksCommand {
    /// Returns whether all seeds passed. For a single seed, also prints its trace.
    package static func run(seeds: ClosedRange<UInt64>, print: (String) -> Void) -> Bool {
        let clock = ContinuousClock()
        let start = clock.now
        var coverage = ChunkStorageSimulation.CoverageCounters()
        var faults: [String: Int] = [:]
        var failedCount = 0
        for seed in seeds {
            if let (flaw, _) = StoresCommand.failure(of: seed, keepsTimeline: false, &faults) {
                failedCount += 1
                print("seed \(seed): chunks: \(flaw); `cairn-sim stores` shows the trace")
                continue
            }
            let run = ChunkStorageSimulation(seed: seed, keepsTimeline: seeds.count == 1)
            run.run()
            coverage.add(run.coverage)
            faults.merge(run.counts, uniquingKeysWith: +)
            if seeds.count == 1 { for line in run.lines { print(line) } }
            guard let flaw = run.flaw else { continue }
            failedCount += 1
            print("seed \(seed): chunks: \(flaw)")
        }
        let seconds = max((clock.now - start) / .seconds(1), 1e-9)
        print("\(coverage)")
        for (fault, count) in faults.sorted(by: { $0.key < $1.key }) {
            print("  \(fault): \(count)")
        }
        print(
            "\(seeds.count) seeds, \(failedCount) failed, \(Int(Double(seeds.count) / seconds)) "
                + "seeds/s")
        return failedCount == 0
    }
}
