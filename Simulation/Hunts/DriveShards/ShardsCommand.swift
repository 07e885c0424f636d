/// `cairn-sim shards --seeds 1..1000`: runs many seeds.
package enum ShardsCommand {
    /// Returns whether all seeds passed. For a single seed, also prints its commands.
    package static func run(
        seeds: ClosedRange<UInt64>, usesLocks: Bool, usesParts: Bool, usesHolds: Bool,
        print: (String) -> Void
    )
        -> Bool
    {
        let clock = ContinuousClock()
        let start = clock.now
        var counts: [String: Int] = [:]
        var failedCount = 0
        for seed in seeds {
            let run = DriveSimulation(
                seed: seed, usesLocks: usesLocks, usesParts: usesParts, usesHolds: usesHolds,
                keepsTimeline: seeds.count == 1)
            let flaw = run.run()
            counts.merge(run.counts, uniquingKeysWith: +)
            for line in run.timeline ?? [] { print(line) }
            guard let flaw else { continue }
            failedCount += 1
            print("seed \(seed): \(flaw)")
        }
        let seconds = max((clock.now - start) / .seconds(1), 1e-9)
        for (event, count) in counts.sorted(by: { $0.key < $1.key }) {
            print("  \(event): \(count)")
        }
        let rate = Int(Double(counts["commands"] ?? 0) / seconds)
        print("\(seeds.count) seeds, \(failedCount) failed, \(rate) commands/s")
        return failedCount == 0
    }
}
