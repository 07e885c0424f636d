/// Runs the seeds of a fast hunt, replays one of them, and shortens a run that fails.
package struct Hunt {
    package struct Run: Sendable {
        package var seed: UInt64
        /// How much of its workload the run does, in percent. The final checks are always whole.
        package var length = 100
        package var keepsTimeline = false

        package init(seed: UInt64) { self.seed = seed }

        /// The number of steps, if a whole run has `count`.
        package func steps(of count: Int) -> Int { (count * length + 99) / 100 }
    }

    package struct Outcome {
        package var flaw: String?
        package var counts: [String: Int]
        package var timeline: [String]

        package init(flaw: String?, counts: [String: Int], timeline: [String]) {
            (self.flaw, self.counts, self.timeline) = (flaw, counts, timeline)
        }
    }

    private let command: String
    private let body: (Run) -> Outcome

    /// `command` has the arguments of `cairn-sim` that select the hunt.
    package init(_ command: String, _ body: @escaping (Run) -> Outcome) {
        (self.command, self.body) = (command, body)
    }

    /// Returns whether all seeds have passed. A single seed is shown with its timeline. Of several,
    /// the first that fails is shortened.
    package func run(seeds: ClosedRange<UInt64>, length: Int = 100, print: (String) -> Void) -> Bool
    {
        var counts: [String: Int] = [:]
        var failures: [(run: Run, flaw: String)] = []
        for seed in seeds {
            var run = Run(seed: seed)
            (run.length, run.keepsTimeline) = (length, seeds.count == 1)
            let outcome = body(run)
            counts.merge(outcome.counts, uniquingKeysWith: +)
            if run.keepsTimeline { outcome.timeline.forEach(print) }
            guard let flaw = outcome.flaw else { continue }
            failures.append((run, flaw))
            print("seed \(seed): \(flaw)")
        }
        for (event, count) in counts.sorted(by: { $0.key < $1.key }) {
            print("  \(event): \(count)")
        }
        if seeds.count > 1, let (run, flaw) = failures.first {
            let length = shortestLength(of: run, with: flaw)
            print("To replay it: cairn-sim \(command) --seeds \(run.seed) --length \(length)")
        }
        print("\(seeds.count) seeds, \(failures.count) failed")
        return failures.isEmpty
    }

    /// The counts of an enum's cases, by their names.
    package static func counts<Case: CaseIterable>(_ count: (Case) -> Int) -> [String: Int] {
        Dictionary(uniqueKeysWithValues: Case.allCases.map { ("\($0)", count($0)) })
    }

    /// Bisects for a length at which the run still has a flaw that begins with the same words.
    private func shortestLength(of failed: Run, with flaw: String) -> Int {
        let words = flaw.prefix { !$0.isNumber }.prefix(20)
        var (run, passing, failing) = (failed, 0, failed.length)
        while failing - passing > 1 {
            run.length = (passing + failing) / 2
            if body(run).flaw?.hasPrefix(words) == true {
                failing = run.length
            } else {
                passing = run.length
            }
        }
        return failing
    }
}
