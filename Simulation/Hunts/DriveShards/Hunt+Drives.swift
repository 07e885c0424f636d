package import HuntRunner

extension Hunt {
    package static func shards(usesLocks: Bool, usesParts: Bool, usesHolds: Bool) -> Hunt {
        let flags = [(" --locks", usesLocks), (" --parts", usesParts), (" --holds", usesHolds)]
        return Hunt("shards" + flags.filter(\.1).map(\.0).joined()) { run in
            let simulation = DriveSimulation(
                seed: run.seed, usesLocks: usesLocks, usesParts: usesParts, usesHolds: usesHolds,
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
