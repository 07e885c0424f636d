/// `cairn-sim jobs --seeds 1..100` and `cairn-sim editing`: runs many seeds.
package enum JobsCommand {
    /// Returns whether all seeds passed. For a single seed, also prints its trace.
    package static func run(
        seeds: ClosedRange<UInt64>, hasEditors: Bool = false, print: (String) -> Void
    ) -> Bool {
        var counts: [String: Int] = [:]
        var failedCount = 0
        for seed in seeds {
            let run = JobSimulation(
                seed: seed, keepsTimeline: seeds.count == 1, hasEditors: hasEditors)
            let flaw = run.run()
            counts.merge(run.counts, uniquingKeysWith: +)
            for line in run.lines { print(line) }
            guard let flaw else { continue }
            failedCount += 1
            print("seed \(seed): \(flaw)")
        }
        for (event, count) in counts.sorted(by: { $0.key < $1.key }) {
            print("  \(event): \(count)")
        }
        print("\(seeds.count) seeds, \(failedCount) failed")
        return failedCount == 0
    }
}
