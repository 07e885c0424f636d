internal import VirtualWorld

/// `cairn-sim tiers --seeds 1..1000`: runs many seeds of `TierSimulation`.
package enum TiersCommand {
    /// Returns whether all seeds passed. For a single seed, also prints its trace.
    package static func run(seeds: ClosedRange<UInt64>, print: (String) -> Void) -> Bool {
        var counts: [String: Int] = [:]
        var failedCount = 0
        for seed in seeds {
            let run = TierSimulation(seed: seed, keepsTimeline: seeds.count == 1)
            run.run()
            counts.merge(run.machines.counts, uniquingKeysWith: +)
            run.simulator.trace.lines.forEach(print)
            guard let flaw = run.machines.flaw else { continue }
            failedCount += 1
            print("seed \(seed): tiers: \(flaw)")
        }
        for (event, count) in counts.sorted(by: { $0.key < $1.key }) {
            print("  \(event): \(count)")
        }
        print("\(seeds.count) seeds, \(failedCount) failed")
        return failedCount == 0
    }
}
