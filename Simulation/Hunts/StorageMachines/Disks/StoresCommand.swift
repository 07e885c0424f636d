internal import VirtualWorld

/// `cairn-sim stores --seeds 1..1000`: runs one chunk store and one storage node with many seeds.
package enum StoresCommand {
    /// The number of chunk stores that a seed runs, each with faults and settings of its own.
    private static let roundCount = 4

    /// Returns whether all seeds passed. For a single seed, also prints the trace of its failure.
    package static func run(seeds: ClosedRange<UInt64>, print: (String) -> Void) -> Bool {
        var counts: [String: Int] = [:]
        var failedCount = 0
        for seed in seeds {
            guard let (flaw, lines) = failure(of: seed, keepsTimeline: seeds.count == 1, &counts)
            else { continue }
            failedCount += 1
            lines.forEach(print)
            print("seed \(seed): stores: \(flaw)")
        }
        for (event, count) in counts.sorted(by: { $0.key < $1.key }) {
            print("  \(event): \(count)")
        }
        print("\(seeds.count) seeds, \(failedCount) failed")
        return failedCount == 0
    }

    /// Runs a seed, and returns its first flaw with the trace that leads to it.
    static func failure(
        of seed: UInt64, keepsTimeline: Bool, _ counts: inout [String: Int]
    ) -> (flaw: String, lines: [String])? {
        func lines(_ simulator: Simulator) -> [String] {
            keepsTimeline ? simulator.trace.lines : []
        }
        for round in 0..<roundCount {
            let run = ChunkStoreSimulation(seed: seed, round: round, keepsTimeline: keepsTimeline)
            run.run()
            counts.merge(run.counts, uniquingKeysWith: +)
            if let flaw = run.flaw { return ("chunk store: \(flaw)", lines(run.simulator)) }
        }
        let run = StorageNodeSimulation(seed: seed, keepsTimeline: keepsTimeline)
        run.run()
        counts.merge(run.counts, uniquingKeysWith: +)
        return run.flaw.map { ("storage node: \($0)", lines(run.simulator)) }
    }
}
