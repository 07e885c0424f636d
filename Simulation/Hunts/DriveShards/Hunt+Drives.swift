package import HuntRunner

extension Hunt {
    package static var shards: Hunt {
        Hunt("shards") { run in
            let simulation = DriveSimulation(
                seed: run.seed, usesLocks: run.seed % 4 == 1, usesParts: run.seed % 4 == 2,
                usesHolds: run.seed % 4 == 3,
                keepsTimeline: run.keepsTimeline)
            let flaw = simulation.run(stepCount: run.steps(of: DriveSimulation.stepCount))
            return Outcome(
                flaw: flaw, counts: simulation.counts, timeline: simulation.timeline ?? [])
        }
    }

    package static var rewinds: Hunt {
        Hunt("rewinds") { run in
            let simulation = RewindSimulation(seed: run.seed)
            var flaw: String?
            do { try simulation.run(rewindCount: run.steps(of: 5)) } catch { flaw = "\(error)" }
            return Outcome(flaw: flaw, counts: simulation.counts, timeline: simulation.timeline)
        }
    }
}
