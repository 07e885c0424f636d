/// The `cairn-sim run` command.
package enum RunCommand {
    package struct RunOptions: Sendable {
        package var seeds: ClosedRange<UInt64>
        /// If nil, the scenario files run first, and then all scenarios in turn.
        package var scenario: String?
        package var keepsGoing = false
        /// Shortens the generated plans.
        package var isBrief = false
        /// Prints a line for each run.
        package var printsDigests = false
        /// Gets a line after each run.
        package var progress: @Sendable (String) -> Void = { _ in }
        /// The limit in real time. Nil for no limit.
        package var durationMax: Duration?

        package init(seeds: ClosedRange<UInt64>) {
            self.seeds = seeds
        }
    }

    /// Runs seeds in order until one fails, none is left, or the time is up.
    package static func run(
        _ order: RunOptions, from catalog: ScenarioCatalog, print: (String) -> Void
    ) throws(ScenarioCatalogError) -> SimulationRunsSummary {
        let clock = ContinuousClock()
        let start = clock.now
        var summary = SimulationRunsSummary()
        /// Runs a plan, and returns whether to continue.
        func run(_ plan: NamedSimulationPlan) -> Bool {
            let report = SimulationRun.report(of: plan.plan)
            summary.duration = clock.now - start
            order.progress(
                "seed \(plan.plan.seed): \(plan.plan.nodeCount) nodes, \(plan.plan.faults.count) faults, "
                    + "\(report.operationCount) requests, \(report.flaw == nil ? "clean" : "FAILED")\n"
            )
            if order.printsDigests {
                print("\(plan.plan.seed) \(plan.scenario) \(report.digestText)\n")
            }
            if let failure = summary.add(report, of: plan) {
                print(failure.text)
                if !order.keepsGoing { return false }
            }
            return order.durationMax.map { summary.duration < $0 } ?? true
        }
        if order.scenario == nil {
            for file in catalog.files {
                guard run(NamedSimulationPlan(file)) else { return summary }
            }
        }
        for seed in order.seeds {
            var plan = try catalog.plan(seed, of: order.scenario)
            if order.isBrief { plan = plan.brief }
            guard run(plan) else { break }
        }
        return summary
    }
}
