internal import VirtualWorld

/// `cairn-sim devices --seeds 1..1000`: runs many seeds against the model server.
package enum SyncHuntCommand {
    /// Returns whether all seeds passed. It prints the history of a single seed, or of the failed
    /// seed with the shortest one.
    package static func run(
        seeds: ClosedRange<UInt64>, logsCalls: Bool = false, print: (String) -> Void
    ) -> Bool {
        var coverage = CoverageCounters<SyncHunt.Landmark>()
        var failures: [String] = []
        var shown: (seed: UInt64, history: [String])?
        for seed in seeds {
            let hunt = SyncHunt.run(seed: seed, logsCalls: logsCalls)
            let history = hunt.world.history
            coverage.add(hunt.coverage)
            if let flaw = hunt.world.flaw {
                failures.append("seed \(seed): sync: \(flaw) (\(history.count) lines)")
            } else if seeds.count > 1 {
                continue
            }
            if history.count < shown?.history.count ?? .max { shown = (seed, history) }
        }
        print("\(coverage)")
        for line in failures { print(line) }
        if let (seed, history) = shown {
            for line in history { print(line) }
            print("To replay it: cairn-sim devices --seeds \(seed)..\(seed) [--calls]")
        }
        print("\(seeds.count) seeds, \(failures.count) failed")
        return failures.isEmpty
    }
}
