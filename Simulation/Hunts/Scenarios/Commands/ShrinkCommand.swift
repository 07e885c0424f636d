/// The `cairn-sim shrink` command.
package enum ShrinkCommand {
    /// The scenario file of the smallest plan found that fails as `plan` does. Nil if `plan`
    /// passes.
    package static func scenario(
        of plan: NamedSimulationPlan, durationMax: Duration?, say: (String) -> Void
    ) -> String? {
        let clock = ContinuousClock()
        let start = clock.now
        guard let flaw = SimulationRun.report(of: plan.plan).flaw else { return nil }
        say("seed \(plan.plan.seed) of \(plan.scenario): \(flaw)\n")
        let shrinker = PlanShrinker(
            plan.plan,
            failure: { candidate in
                let report = SimulationRun.report(of: candidate)
                return report.flaw?.checker == flaw.checker ? report : nil
            },
            mayGoOn: { durationMax.map { clock.now - start < $0 } ?? true })
        guard var shrinker else { return nil }
        shrinker.shrink()
        say("\(shrinker.runCount) smaller plans tried\n")
        let left = SimulationRun.report(of: shrinker.plan).flaw
        return "# \(left.map { "\($0)" } ?? "")\n" + shrinker.plan.text
    }
}
