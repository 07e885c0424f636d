package import HuntRunner

extension Hunt {
    package static func jobs(hasEditors: Bool) -> Hunt {
        Hunt(hasEditors ? "editing" : "jobs") { run in
            let simulation = JobSimulation(
                seed: run.seed, keepsTimeline: run.keepsTimeline, hasEditors: hasEditors)
            let flaw = simulation.run(stepCount: run.steps(of: 150))
            return Outcome(flaw: flaw, counts: simulation.counts, timeline: simulation.lines)
        }
    }
}
